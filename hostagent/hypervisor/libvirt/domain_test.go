package libvirt

import (
	"encoding/xml"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/test/require"
)

func goldenSpecs() map[string]hypervisor.Spec {
	plain := hypervisor.Spec{
		Instance: "i-0123456789abcdef0", Epoch: 3, VCPUs: 2, MemoryMiB: 1024, Accel: hypervisor.TCG,
		Disks: []hypervisor.Disk{{
			Path: "/var/lib/mica/volumes/vol-0aaaaaaaaaaaaaaaa.qcow2", Format: "qcow2", Serial: "vol0aaaaaaaaaaaaaaaa",
			Backing: &hypervisor.Disk{Path: "/var/lib/mica/images/sha256-00ff.qcow2", Format: "qcow2"},
		}},
		NICs:          []hypervisor.NIC{{Tap: "tap6789abcdef0", MAC: "02:11:22:33:44:55"}},
		ConsoleSocket: "/run/mica/consoles/i-0123456789abcdef0.sock",
		ConsoleLog:    "/var/lib/mica/instances/i-0123456789abcdef0/console.log",
	}
	full := plain
	full.Accel, full.VNC = hypervisor.KVM, true
	full.Disks = append([]hypervisor.Disk{}, plain.Disks[0], hypervisor.Disk{Path: "/var/lib/mica/volumes/vol-0bbbbbbbbbbbbbbbb.raw", Format: "raw"})
	full.NICs = append([]hypervisor.NIC{}, plain.NICs[0], hypervisor.NIC{Tap: "tap6789abcdef1", MAC: "02:11:22:33:44:56"})
	full.MaxNICs = 4
	uefi := plain
	uefi.UEFI = &hypervisor.UEFI{Code: "/usr/share/OVMF/OVMF_CODE_4M.secboot.fd", Variables: "/var/lib/mica/volumes/vol-0aaaaaaaaaaaaaaaa.vars", SMM: true}
	uefi.UEFI.TPM = "/var/lib/mica/volumes/vol-0aaaaaaaaaaaaaaaa.tpm"
	tuned := full
	tuned.VNC, tuned.VCPUs, tuned.Threads, tuned.IOThreads, tuned.MaxNICs = false, 8, 2, 2, 0
	tuned.NICs = []hypervisor.NIC{{Tap: "tap6789abcdef0", MAC: "02:11:22:33:44:55", Queues: 8}}
	tuned.Host = hypervisor.Host{Emulator: "/usr/bin/qemu-system-x86_64", CPU: "AuthenticAMD 25-1-1", Nested: true}
	windows := plain
	windows.Accel, windows.HyperV = hypervisor.KVM, true
	arm := plain
	arm.Host, arm.Threads = hypervisor.Host{Arch: cpuarch.ARM64}, 1
	arm.UEFI = &hypervisor.UEFI{Code: "/usr/share/AAVMF/AAVMF_CODE.fd", Variables: uefi.UEFI.Variables}
	board := arm
	board.Accel, board.VNC, board.MaxNICs, board.Host.GuestCPUs = hypervisor.KVM, true, 2, "4-7"
	board.UEFI = &hypervisor.UEFI{Code: arm.UEFI.Code, Variables: arm.UEFI.Variables, TPM: uefi.UEFI.TPM}
	dedicated, burstable := plain, plain
	dedicated.Threads, dedicated.IOThreads, dedicated.Tuning = 2, 1, hypervisor.Tuning{SharedCPUs: "4-5"}
	dedicated.Pinning = &hypervisor.Pinning{Node: 1, VCPUs: []int{6, 7}, PageKiB: 1 << 20}
	burstable.Burstable, burstable.Tuning = true, hypervisor.Tuning{SharedCPUs: "0-1,4-5", Shares: 25}
	return map[string]hypervisor.Spec{
		"dedicated": dedicated, "burstable": burstable,
		"tcg": plain, "kvm-two-disks-two-nics-vnc": full, "uefi": uefi, "kvm-amd-threads-queues": tuned,
		"arm64-tcg": arm, "arm64-kvm-vnc-tpm": board,
		"kvm-windows": windows,
	}
}

// TestEveryDeviceOnAPort names a kind of device that would take a spare PCIe port, which is meant for an
// interface or a volume, or that would be in another slot after a migration.
func TestEveryDeviceOnAPort(t *testing.T) {
	for name, spec := range goldenSpecs() {
		text, err := DomainXML("mica", spec)
		require.NoError(t, err)
		var d libvirtxml.Domain
		require.NoError(t, d.Unmarshal(text))
		all := reflect.ValueOf(d.Devices).Elem()
		for i := range all.NumField() {
			var alone libvirtxml.DomainDeviceList
			reflect.ValueOf(&alone).Elem().Field(i).Set(all.Field(i))
			b, err := xml.Marshal(alone)
			require.NoError(t, err)
			kind := all.Type().Field(i).Name
			if !strings.Contains(string(b), `="virtio"`) {
				continue
			}
			if usedRootPorts(&alone) == 0 {
				t.Errorf("%s: onPorts does not count %s", name, kind)
			}
			slot := &libvirtxml.DomainAddress{PCI: &libvirtxml.DomainAddressPCI{Bus: new(uint(i))}}
			addressOf(all.Field(i)).Set(reflect.ValueOf(slot))
			moved, err := inheritHardware("mica", &d, spec)
			require.NoError(t, err)
			if addressOf(reflect.ValueOf(moved.Devices).Elem().Field(i)).Interface() != slot {
				t.Errorf("%s: inherit does not keep the address of %s", name, kind)
			}
		}
	}
}

// addressOf returns the field Address of a device, or of the first of a list.
func addressOf(devices reflect.Value) reflect.Value {
	if devices.Kind() == reflect.Slice {
		devices = devices.Index(0)
	}
	return reflect.Indirect(devices).FieldByName("Address")
}

func TestDomainXML(t *testing.T) {
	for name, spec := range goldenSpecs() {
		t.Run(name, func(t *testing.T) {
			got, err := DomainXML("mica", spec)
			require.NoError(t, err)
			file := filepath.Join("testdata", name+".xml")
			if os.Getenv("MICA_UPDATE") != "" {
				require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
			}
			want, err := os.ReadFile(file)
			require.NoError(t, err)
			if diff := cmp.Diff(string(want), got); diff != "" {
				t.Errorf("domain XML (-golden +got; run with MICA_UPDATE=1 if it is meant):\n%s", diff)
			}
			if _, err := exec.LookPath("xmllint"); err == nil { // virt-xml-validate needs it
				if out, err := exec.Command("virt-xml-validate", file, "domain").CombinedOutput(); err != nil {
					t.Errorf("virt-xml-validate: %v\n%s", err, out)
				}
			}
		})
	}
}

// Every file of a backing chain has an explicit format, and the last has an empty backingStore. Otherwise libvirt would
// probe the file, and a guest could make it open any host file.
func TestNoDiskIsProbed(t *testing.T) {
	spec := goldenSpecs()["tcg"]
	spec.Disks[0].Backing.Backing = &hypervisor.Disk{Path: "/deeper", Format: "raw"}
	xml, err := DomainXML("mica", spec)
	require.NoError(t, err)
	if got := strings.Count(xml, "<format type="); got != 2 {
		t.Errorf("%d formats in the chain, want 2:\n%s", got, xml)
	}
	if got := strings.Count(xml, "<backingStore></backingStore>"); got != 1 {
		t.Errorf("%d chain ends, want 1:\n%s", got, xml)
	}
	if got := strings.Count(xml, `relabel="no"`); got != 2 {
		t.Errorf("%d shared files keep their owner, want 2:\n%s", got, xml)
	}
}

func TestDomainXMLRefusesWhatCannotBeNamed(t *testing.T) {
	for _, c := range []struct {
		reason, instance string
		epoch            int64
	}{
		{"epoch 0 is nobody's", "i-0123456789abcdef0", 0},
		{"an id that would break out of the XML", `i-"/><x`, 1},
		{"an id with a path in it", "i-../../etc", 1},
	} {
		if _, err := DomainXML("mica", hypervisor.Spec{Instance: c.instance, Epoch: c.epoch}); err == nil {
			t.Error(c.reason)
		}
	}
}

func TestMetadataIsReadBack(t *testing.T) {
	out, err := metadataXML(bootElement{Instance: "i-0123456789abcdef0", Epoch: 42, TPM: "/volumes/a&b.tpm"})
	require.NoError(t, err)
	e, err := parseMetadata(out)
	if err != nil || e.Instance != "i-0123456789abcdef0" || e.Epoch != 42 || e.TPM != "/volumes/a&b.tpm" {
		t.Fatalf("read back %+v %v from %s", e, err, out)
	}
	for _, bad := range []string{"", "<boot/>", `<boot instance="i-1" epoch="0"/>`, `<boot instance="i-1" epoch="x"/>`} {
		if _, err := parseMetadata(bad); err == nil {
			t.Errorf("%q was taken for ours", bad)
		}
	}
}

// TestRebootsAreBursts checks that resets in quick succession count as one reboot, unless another reboot was requested
// between them.
func TestRebootsAreBursts(t *testing.T) {
	at := func(s float64) time.Time { return time.Unix(1000, 0).Add(time.Duration(s * float64(time.Second))) }
	var c rebootHistory
	for _, step := range []struct {
		at    float64
		asked bool
		n     int
		began float64
	}{
		{at: 0, n: 1, began: 0},
		{at: 0.5, n: 1, began: 0},
		{at: 3.4, n: 1, began: 0},
		{at: 7, n: 2, began: 7},
		{at: 8, asked: true, n: 3, began: 8},
		{at: 8.2, n: 3, began: 8},
	} {
		if step.asked {
			c = c.endBurst()
		}
		if c = c.add(at(step.at)); c.n != step.n || !c.burstStart.Equal(at(step.began)) {
			t.Errorf("a reset at %v: %d reboots, the last at %v; want %+v", step.at, c.n, c.burstStart, step)
		}
	}
}
