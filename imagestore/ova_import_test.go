package imagestore

import (
	"bytes"
	"os"
	"path/filepath"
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

// wide converts ASCII to UTF-16 with a byte order mark.
func wide(text []byte) []byte {
	out := []byte{0xff, 0xfe}
	for _, c := range text {
		out = append(out, c, 0)
	}
	return out
}

func TestOVFDescriptors(t *testing.T) {
	data, root, empty := describedDisk{file: "file%20server-disk1.vmdk"}, describedDisk{file: "file%20server-disk2.vmdk.gz"}, describedDisk{capacity: 3 << 30}
	vsphere, box := []describedDisk{root, data, empty}, []describedDisk{{file: "100% desk-disk001.vmdk"}, {file: "100% desk-disk002.vmdk"}}
	modern := Appliance{Windows: true, BootMode: BootUEFI, SecureBoot: true, TPM: true}
	old := []describedDisk{{file: "old.vmdk"}}
	const end = "</VirtualHardwareSection>"
	options := func(list string) string {
		return "<DeploymentOptionSection>" + list + "</DeploymentOptionSection><VirtualSystem "
	}
	withOptions := func(list string) []byte {
		return descriptorText(t, "vsphere", "<VirtualSystem ", options(list), "<Item>\n", `<Item ovf:configuration="medium large">`,
			`ovf:value="3"/>`, `ovf:value="3"><Value ovf:configuration="small" ovf:value="1"/></Property>`)
	}
	type image struct {
		Appliance
		disks []describedDisk
	}
	for _, c := range []struct {
		reason string
		text   []byte
		want   image
	}{
		{"disks are ordered by controller and port", descriptorText(t, "vsphere"), image{modern, vsphere}},
		{"the boot order comes first", descriptorText(t, "vsphere", end, end+`<vmw:BootOrderSection vmw:instanceId="8" vmw:type="disk"/>`),
			image{modern, []describedDisk{data, root, empty}}},
		{"a BIOS has no TPM, and Darwin is not Windows", descriptorText(t, "vsphere", `"efi"`, `"bios"`, "windows2019srv_64Guest", "darwin19_64Guest"),
			image{Appliance{BootMode: BootBIOS}, vsphere}},
		{"only CIM's number names the system", descriptorText(t, "vsphere", `ovf:id="1" vmw:osType="windows2019srv_64Guest"`, `ovf:id="103"`),
			image{modern, vsphere}},
		{"vCloud wraps its machine", descriptorText(t, "vsphere", "<VirtualSystem ", "<VirtualSystemCollection><VirtualSystem ",
			"</VirtualSystem>", "</VirtualSystem></VirtualSystemCollection>"), image{modern, vsphere}},
		{"VirtualBox", descriptorText(t, "virtualbox"), image{Appliance{Windows: true, BootMode: BootUEFI, TPM: true}, box}},
		{"Linux on virtio, exported on a Windows host", descriptorText(t, "virtualbox", "Windows11_64", "Debian_64", "AHCI", "VirtioSCSI", `<Firmware type="EFI"/>`, ""),
			image{Appliance{Virtio: true}, box}},
		{"OVF 0.9", descriptorText(t, "legacy"), image{Appliance{Windows: true}, old}},
		{"OVF 0.9 spells InstanceId differently", descriptorText(t, "legacy", "PIIX4", "virtio"), image{Appliance{Windows: true, Virtio: true}, old}},
		{"an item names a file", descriptorText(t, "legacy", "/disk/vmdisk1", "ovf:/file/file1"), image{Appliance{Windows: true}, old}},
		{"an item names no disk", descriptorText(t, "legacy", "/disk/vmdisk1", ""), image{Appliance{Windows: true}, old}},
		{"no item is a disk", descriptorText(t, "legacy", ">17<", ">1<"), image{Appliance{Windows: true}, old}},
		{"Latin-1", descriptorText(t, "legacy", `"1.0"`, `"1.0" encoding="ISO-8859-1"`, "WindowsXP", "B\xfcro"), image{Appliance{Windows: true}, old}},
		{"UTF-16", wide(descriptorText(t, "legacy", `"1.0"`, `"1.0" encoding="UTF-16"`)), image{Appliance{Windows: true}, old}},
		{"an item has only a size", descriptorText(t, "vsphere", "<rasd:HostResource>ovf:/disk/vmdisk3</rasd:HostResource>",
			"<rasd:AllocationUnits>byte*1024*1024</rasd:AllocationUnits><rasd:VirtualQuantity>3072</rasd:VirtualQuantity>"), image{modern, vsphere}},
		{"each item of an empty disk is a disk", descriptorText(t, "vsphere", "disk/vmdisk1", "disk/vmdisk3"),
			image{modern, []describedDisk{root, empty, empty}}},
		{"an empty disk is not the root", descriptorText(t, "vsphere", end, end+`<vmw:BootOrderSection vmw:instanceId="7" vmw:type="disk"/>`),
			image{modern, []describedDisk{root, empty, data}}},
		{"the default option has its own disks and sizes", withOptions(`<Configuration ovf:id="large"/><Configuration ovf:id="small" ovf:default="true"/>`),
			image{modern, []describedDisk{root, {capacity: 1 << 30}}}},
		{"the first option is the default", withOptions(`<Configuration ovf:id="large"/><Configuration ovf:id="small"/>`), image{modern, vsphere}},
		{"an option changes an item", descriptorText(t, "vsphere", "<VirtualSystem ", options(`<Configuration ovf:id="lean"/>`), end,
			`<Item ovf:configuration="lean"><rasd:HostResource>ovf:/file/file3</rasd:HostResource><rasd:InstanceID>8</rasd:InstanceID></Item>`+end),
			image{modern, []describedDisk{root, {file: "tools.iso"}, empty}}},
		{"Mica's own export stays on virtio", []byte(ovfTemplate), image{Appliance{Virtio: true}, []describedDisk{{file: "disk.vmdk"}}}},
	} {
		d, err := parseDescriptor(bytes.NewReader(c.text))
		if err != nil {
			t.Fatalf("%s: %v", c.reason, err)
		}
		got := image{Appliance: d.Appliance}
		for _, disk := range d.disks { // only a machine needs the controller, and the capacity of a file
			disk.controller = ""
			if disk.file != "" {
				disk.capacity = 0
			}
			got.disks = append(got.disks, disk)
		}
		if !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v, want %+v", c.reason, got, c.want)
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
		{"chunk 000000001 of", all, []member{box(), first, {second.name + ".000000000", second.content}, {second.name + ".000000002", second.content}}},
		{"chunk 000000001 of", all, []member{box(`ovf:id="file2"`, `ovf:id="file2" ovf:size="2097153" ovf:chunkSize="2097152"`), first,
			{second.name + ".000000000", second.content}}},
		{"twice", all, []member{{"d.000000000", first.content}, {"d.000000000", first.content}}},
		{"another archive", all, []member{{"d.000000000", tarred(t, first)}}},
		{"the same file", all, []member{box(`ovf:fileRef="file2"`, `ovf:fileRef="file1"`), first}},
		// A descriptor is not dropped, even if the archive has only one disk.
		{"not valid XML", all, []member{box("</Envelope>", ""), first}},
		{"describes 2 machines", all, []member{box("</VirtualSystem>", "</VirtualSystem><VirtualSystem/>"), first}},
		{"several descriptors", all, []member{box(), {"other.ovf", descriptorText(t, "legacy")}, first}},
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

func TestAChunkedDiskIsJoined(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img")
	raw := bootableRaw(1 << 20)
	copy(raw[len(raw)-3:], "end")
	s, ovf := open(t), member{"old.ovf", descriptorText(t, "legacy", `ovf:id="file1"`, `ovf:id="file1" ovf:chunkSize="500"`)}
	whole, err := s.Import(t.Context(), bytes.NewReader(raw), Options{})
	require.NoError(t, err)

	packed := gzipped(t, raw) // compression comes before the split
	for reason, archive := range map[string][]byte{
		"one chunk":    tarred(t, ovf, member{"old.vmdk.000000000", raw}),
		"compressed":   tarred(t, ovf, member{"old.vmdk.000000000", packed[:500]}, member{"old.vmdk.000000001", packed[500:]}),
		"in any order": zipped(t, member{"old.vmdk.000000001", raw[500:]}, member{"old.vmdk.000000000", raw[:500]}, ovf),
	} {
		info, err := s.Import(t.Context(), bytes.NewReader(archive), Options{Bootable: true, AllDisks: true})
		if err != nil || info.Digest != whole.Digest || info.Appliance == nil || !info.Appliance.Windows {
			t.Errorf("%s: got %+v (%v), want Windows with the disk %s", reason, info, err, whole.Digest)
		}
	}
	if all, err := os.ReadDir(s.imageDir()); err != nil || len(all) != 1 {
		t.Errorf("the store has %v (%v), want one image", all, err)
	}
}

// folder writes files into a new directory.
func folder(t *testing.T, files ...member) string {
	dir := t.TempDir()
	for _, f := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, f.name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, f.name), f.content, 0o600))
	}
	return dir
}

func TestAnOVFFolder(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img")
	root, opt := bootableRaw(1<<20), Options{Bootable: true, AllDisks: true}
	dir := folder(t, member{"vm.ovf", descriptorText(t, "vsphere", `"file%20server-disk1`, `"disks/file%20server-disk1`)},
		member{"disks/file server-disk1.vmdk", bytes.Repeat([]byte("data"), 2<<20/4)}, member{"unrelated.raw", root},
		member{"file server-disk2.vmdk.gz.000000000", root[:600]}, member{"file server-disk2.vmdk.gz.000000001", root[600:]})

	s := open(t)
	byFile, err := s.ImportFile(t.Context(), filepath.Join(dir, "vm.ovf"), opt)
	require.NoError(t, err)
	if byFile.VirtualSize != 1<<20 || !byFile.Appliance.Windows || len(byFile.Appliance.Data) != 2 {
		t.Errorf("the root disk: %+v, %+v", byFile, byFile.Appliance)
	}
	if byFolder, err := s.ImportFile(t.Context(), dir, opt); err != nil || byFolder.Source != byFile.Source {
		t.Errorf("the folder has the source %s (%v), and its descriptor %s", byFolder.Source, err, byFile.Source)
	}
}

func TestOVFFoldersThatAreRefused(t *testing.T) {
	ovf, disk := member{"vm/old.ovf", descriptorText(t, "legacy")}, member{"old.vmdk", bootableRaw(1 << 20)}
	linked := folder(t, ovf, disk)
	require.NoError(t, os.Symlink("../old.vmdk", filepath.Join(linked, "vm", "old.vmdk")))
	for _, c := range []struct{ want, dir, sha256 string }{
		{"copy all files", folder(t, ovf), ""},
		{"copy all files", folder(t, member{ovf.name, descriptorText(t, "legacy", "old.vmdk", "../old.vmdk")}, disk), ""},
		{"copy all files", linked, ""},
		{"contains 2 OVF descriptors", folder(t, ovf, member{"vm/new.ovf", ovf.content}), ""},
		{"not valid XML", folder(t, member{ovf.name, []byte("<Envelope>")}), ""},
		{"omit the checksum", folder(t, ovf, member{"vm/old.vmdk", disk.content}), strings.Repeat("0", 64)},
	} {
		_, err := open(t).ImportFile(t.Context(), filepath.Join(c.dir, "vm"), Options{AllDisks: true, SHA256: c.sha256})
		if !refused(err) || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}

	// An upload or a URL has only the descriptor.
	if _, err := open(t).Import(t.Context(), bytes.NewReader(ovf.content), Options{Bootable: true}); !refused(err) || !strings.Contains(err.Error(), "with tar") {
		t.Errorf("a descriptor without its folder: %v", err)
	}
}
