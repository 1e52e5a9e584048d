package imagestore

import (
	"bytes"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// descriptorText returns a file of testdata after replacing pairs of texts.
func descriptorText(t *testing.T, name string, pairs ...string) []byte {
	t.Helper()
	b, err := os.ReadFile("testdata/" + name + ".ovf")
	require.NoError(t, err)
	for n := 0; n < len(pairs); n += 2 {
		if !bytes.Contains(b, []byte(pairs[n])) {
			t.Fatalf("%s does not contain %q", name, pairs[n])
		}
		b = bytes.ReplaceAll(b, []byte(pairs[n]), []byte(pairs[n+1]))
	}
	return b
}

func TestOVFDescriptors(t *testing.T) {
	data, root, empty := describedDisk{file: "file%20server-disk1.vmdk"}, describedDisk{file: "file%20server-disk2.vmdk.gz"}, describedDisk{capacity: 3 << 30}
	vsphere, box := []describedDisk{root, data, empty}, []describedDisk{{file: "100% desk-disk001.vmdk"}, {file: "100% desk-disk002.vmdk"}}
	modern := Appliance{Windows: true, BootMode: BootUEFI, SecureBoot: true, TPM: true}
	const end = "</VirtualHardwareSection>"
	for _, c := range []struct {
		reason string
		text   []byte
		want   descriptor
	}{
		{"disks are ordered by controller and port", descriptorText(t, "vsphere"), descriptor{modern, vsphere}},
		{"the boot order comes first", descriptorText(t, "vsphere", end, end+`<vmw:BootOrderSection vmw:instanceId="8" vmw:type="disk"/>`),
			descriptor{modern, []describedDisk{data, root, empty}}},
		{"a BIOS has no TPM, and Darwin is not Windows", descriptorText(t, "vsphere", `"efi"`, `"bios"`, "windows2019srv_64Guest", "darwin19_64Guest"),
			descriptor{Appliance{BootMode: BootBIOS}, vsphere}},
		{"only CIM's number names the system", descriptorText(t, "vsphere", `ovf:id="1" vmw:osType="windows2019srv_64Guest"`, `ovf:id="103"`),
			descriptor{modern, vsphere}},
		{"vCloud wraps its machine", descriptorText(t, "vsphere", "<VirtualSystem ", "<VirtualSystemCollection><VirtualSystem ",
			"</VirtualSystem>", "</VirtualSystem></VirtualSystemCollection>"), descriptor{modern, vsphere}},
		{"VirtualBox", descriptorText(t, "virtualbox"), descriptor{Appliance{Windows: true, BootMode: BootUEFI, TPM: true}, box}},
		{"Linux on virtio, exported on a Windows host", descriptorText(t, "virtualbox", "Windows11_64", "Debian_64", "AHCI", "VirtioSCSI", `<Firmware type="EFI"/>`, ""),
			descriptor{Appliance{Virtio: true}, box}},
		{"Mica's own export stays on virtio", []byte(ovf), descriptor{Appliance{Virtio: true}, []describedDisk{{file: "disk.vmdk"}}}},
	} {
		if got, err := parseDescriptor(bytes.NewReader(c.text)); err != nil || !reflect.DeepEqual(*got, c.want) {
			t.Errorf("%s: got %+v (%v), want %+v", c.reason, got, err, c.want)
		}
	}
}

// bootableRaw returns a disk with a boot signature.
func bootableRaw(size int) []byte {
	b := make([]byte, size)
	copy(b[510:], "\x55\xaa")
	return b
}

func TestAnOVAWithSeveralDisks(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img")
	iso := append(make([]byte, 32768), "\x01CD001"...)
	s := open(t)
	info, err := s.Import(t.Context(), bytes.NewReader(tarred(t,
		member{"._file server.ovf", []byte("macOS")}, member{"file server.ovf", descriptorText(t, "vsphere")},
		member{"file server-disk1.vmdk", bytes.Repeat([]byte("data"), 2<<20/4)}, // no partition table
		member{"file server-disk2.vmdk.gz", gzipped(t, bootableRaw(1<<20))},
		member{"tools.iso", iso}, member{"file server-file1.nvram", []byte("variables")},
	)), Options{Bootable: true, AllDisks: true})
	require.NoError(t, err)
	if info.VirtualSize != 1<<20 || info.BootMode != BootUEFI || !info.Appliance.Windows || len(info.Appliance.Data) != 2 {
		t.Fatalf("the root disk: %+v, %+v", info, info.Appliance)
	}
	for n, want := range []int64{2 << 20, 3 << 30} {
		if got, err := s.Get(info.Appliance.Data[n].Digest); err != nil || got.VirtualSize != want {
			t.Errorf("data disk %d: %+v (%v), want %d bytes", n+1, got, err, want)
		}
	}
	if all, err := os.ReadDir(s.imageDir()); err != nil || len(all) != 3 {
		t.Errorf("the store has %v (%v), want three images", all, err)
	}
}

func TestOVAsThatAreRefused(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img")
	first, second := member{"100% desk-disk001.vmdk", bootableRaw(1 << 20)}, member{"100% desk-disk002.vmdk", bootableRaw(2 << 20)}
	box := func(pairs ...string) member { return member{"desk.ovf", descriptorText(t, "virtualbox", pairs...)} }
	all := Options{AllDisks: true}
	for _, c := range []struct {
		want    string
		opt     Options
		members []member
	}{
		{"several disks", Options{}, []member{box(), first, second}},
		{"but no OVF descriptor", all, []member{first, second}},
		{"which is not in the archive", all, []member{box(), first}},
		{"which is not in the archive", all, []member{box(second.name, "/etc/passwd"), first, second}},
		{"describes 2 machines", all, []member{box("</VirtualSystem>", "</VirtualSystem><VirtualSystem/>"), first, second}},
		{"split into chunks", all, []member{box(`ovf:id="file2"`, `ovf:id="file2" ovf:chunkSize="1000"`), first, second}},
		{"only the changes", all, []member{box(`ovf:fileRef="file2"`, `ovf:fileRef="file2" ovf:parentRef="vmdisk1"`), first, second}},
		{"not valid XML", all, []member{box("</Envelope>", ""), first, second}},
		{"exceeds the limit", all, []member{box(`"2097152" ovf:diskId="vmdisk2" ovf:fileRef="file2"`, `"9000000000000000000" ovf:diskId="vmdisk2"`), first}},
		{"exceeds the limit", Options{AllDisks: true, MaxFile: 5 << 19}, []member{box(), first, {second.name, gzipped(t, bootableRaw(2<<20))}}},
		{"only a descriptor", all, []member{box(), first, {second.name, []byte(vmdkText("monolithicFlat", `RW 2048 FLAT "/nonexistent" 0`))}}},
	} {
		s := open(t)
		if _, err := s.Import(t.Context(), bytes.NewReader(tarred(t, c.members...)), c.opt); !refused(err) || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want %q", err, c.want)
		}
		if left := leftovers(t, s); len(left) > 0 {
			t.Errorf("%s: left behind: %v", c.want, left)
		}
	}
}
