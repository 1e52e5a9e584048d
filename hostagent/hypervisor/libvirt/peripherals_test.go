package libvirt

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/test/require"
)

// withPeripherals returns a spec with compatible hardware, a screen, some data disks and a CD in the second drive.
func withPeripherals(s hypervisor.Spec, dataDisks int) hypervisor.Spec {
	s.VNC, s.Peripherals = true, hypervisor.Peripherals{Tablet: true, Compatible: true, CDDrives: true}
	s.Disks = slices.Clone(s.Disks[:1])
	for n := range dataDisks {
		s.Disks = append(s.Disks, hypervisor.Disk{Path: fmt.Sprintf("/volumes/%d.qcow2", n), Format: "qcow2", Serial: fmt.Sprint("vol", n), Hotplugged: n == 0})
	}
	s.Disks = append(s.Disks, hypervisor.Disk{Path: "/volumes/cd.qcow2", Format: "qcow2", Serial: hypervisor.CDSerials[1]})
	return s
}

func parsedDomain(t *testing.T, s hypervisor.Spec) *libvirtxml.Domain {
	t.Helper()
	var d libvirtxml.Domain
	text, err := DomainXML("mica", s)
	if err == nil {
		err = d.Unmarshal(text)
	}
	require.NoError(t, err)
	return &d
}

// diskLayout describes each disk as "name/bus", followed by its place in the boot order.
func diskLayout(d *libvirtxml.Domain) string {
	var out []string
	for _, disk := range d.Devices.Disks {
		text := disk.Target.Dev + "/" + disk.Target.Bus
		if disk.Boot != nil {
			text += fmt.Sprint("#", disk.Boot.Order)
		}
		out = append(out, text)
	}
	return strings.Join(out, " ")
}

func TestBusesAndBootOrder(t *testing.T) {
	plain := goldenSpecs()["tcg"]
	rescue, arm := withPeripherals(plain, 0), withPeripherals(plain, 0)
	rescue.Compatible, rescue.BootCD = false, true
	arm.Compatible, arm.Host.Arch, arm.UEFI = false, cpuarch.ARM64, &hypervisor.UEFI{}
	for want, spec := range map[string]hypervisor.Spec{
		"sda/sata#1 vda/virtio sdb/sata sdc/sata sdd/sata sdg/sata sde/sata#2 sdf/sata#3": withPeripherals(plain, 5),
		"vda/virtio#3 sde/sata#1 sdf/sata#2":                                              rescue,
		"vda/virtio#1 sde/scsi sdf/scsi#2":                                                arm,
	} {
		if got := diskLayout(parsedDomain(t, spec)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// A guest that migrates or wakes up keeps the devices that it booted with, whatever its new spec says.
func TestPeripheralsAreInherited(t *testing.T) {
	plain := goldenSpecs()["tcg"]
	booted := withPeripherals(plain, 2)
	booted.BootCD = true
	theirs, other := parsedDomain(t, booted), booted
	other.Peripherals = hypervisor.Peripherals{}
	got, err := inheritHardware("mica", theirs, other)
	require.NoError(t, err)
	if diskLayout(got) != diskLayout(theirs) || len(got.Devices.Inputs) != 1 || got.Devices.Interfaces[0].Model.Type != "e1000e" {
		t.Errorf("it has the disks %s and the devices %+v", diskLayout(got), got.Devices)
	}
	other.Disks = other.Disks[:len(other.Disks)-1]
	if _, err := inheritHardware("mica", theirs, other); err == nil {
		t.Error("a guest was taken without its CD")
	}

	upgraded := plain
	upgraded.VNC, upgraded.Peripherals = true, booted.Peripherals
	if got, err = inheritHardware("mica", parsedDomain(t, plain), upgraded); err != nil || len(got.Devices.Inputs) > 0 || diskLayout(got) != "vda/virtio#1" {
		t.Errorf("a guest of the previous release got new devices: %v", err)
	}
}

// QEMU accepts more disks than one SATA controller has ports for, with all spare PCIe ports, and a drive changes its medium.
func TestQEMUTakesPeripherals(t *testing.T) {
	_, r := ownRig(t)
	s := withPeripherals(r.spec(1), 12)
	s.MaxDisks, s.MaxNICs = 16, 15
	newDisk := r.newDisk()
	for n := range s.Disks[1:] {
		s.Disks[n+1].Path = newDisk(t).Path
	}
	require.NoError(t, r.Start(t.Context(), s))
	cd := s.Disks[len(s.Disks)-1]
	for _, want := range []hypervisor.DeviceState{hypervisor.Up, hypervisor.Gone, hypervisor.Gone, hypervisor.Up} {
		require.NoError(t, r.Plug(t.Context(), s.Instance, 1, cd, want))
		if disks := r.guest(t).Disks; disks[cd.Serial] != want || disks[hypervisor.CDSerials[0]] != hypervisor.Gone {
			t.Fatalf("the CD should be %v, and the disks are %v", want, disks)
		}
	}
}

// Linux numbers SCSI drives by target, but the LUNs of one target in the reverse order in which QEMU reports them.
func TestSCSIDrivesAreTargets(t *testing.T) {
	spec := goldenSpecs()["arm64-tcg"]
	spec.CDDrives = true
	for n, drive := range parsedDomain(t, spec).Devices.Disks[1:] {
		if a := drive.Address; a == nil || *a.Drive.Target != uint(n) || *a.Drive.Unit != 0 {
			t.Errorf("drive %d is not LUN 0 of target %[1]d", n)
		}
	}
}

// An encrypted CD in Ceph has both of its secrets in the drive, and an ejected CD leaves neither behind.
func TestAnEncryptedCDInCeph(t *testing.T) {
	spec := withPeripherals(goldenSpecs()["tcg"], 0)
	cd := &spec.Disks[1]
	cd.Path, cd.Format, cd.Passphrase, cd.Ceph = "pool/vol-1", "raw", "secret", &hypervisor.Ceph{Config: "/etc/ceph/ceph.conf", User: "mica", Key: "key"}
	disks := parsedDomain(t, spec).Devices.Disks
	drive := disks[len(disks)-1]
	if s := drive.Source; isEmptyDrive(drive) || s.Network.Name != cd.Path || s.Network.Auth == nil || s.Encryption == nil || drive.ReadOnly == nil {
		t.Fatalf("the drive is %+v", drive)
	}
	if text, err := new(withMedium(drive, hypervisor.Disk{})).Marshal(); err != nil || strings.Contains(text, "secret") || strings.Contains(text, "source") {
		t.Errorf("the empty drive is %s, %v", text, err)
	}
	guest := hypervisor.Guest{}
	text, err := DomainXML("mica", spec)
	if err == nil {
		err = readDevices(text, &guest)
	}
	if err != nil || guest.Disks[cd.Serial] != hypervisor.Up || guest.Disks[hypervisor.CDSerials[0]] != hypervisor.Gone {
		t.Errorf("the guest has %v, %v", guest.Disks, err)
	}
}
