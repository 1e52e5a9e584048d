package hostdev

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// Devices of the captured host.
const (
	card     = "0000:81:00.0"
	nvme     = "0000:01:00.0"
	nic      = "0000:00:04.0"
	xhci     = "0000:00:12.0"
	stick    = "0403:6001:ZIGBEE01"
	sataDisk = "/dev/disk/by-id/ata-QEMU_HARDDISK_ONTHECARD"
	nvmeDisk = "/dev/disk/by-id/nvme-QEMU_NVMe_Ctrl_SPAREDISK"
)

// directories abbreviate the paths in a test's changes.
var directories = strings.NewReplacer(
	"$CARD", "sys/devices/pci0000:80/0000:80:00.0/0000:81:00",
	"$NVME", "sys/devices/pci0000:00/0000:00:11.0/0000:01:00",
	"$PART", "sys/devices/virtual/nvme-subsystem/nvme-subsys0/nvme0n1/nvme0n1p1",
	"$NIC", "sys/devices/pci0000:00/0000:00:04.0/virtio3/net/enp0s4",
	"$USB", "sys/devices/pci0000:00/0000:00:12.0/usb1",
)

// capturedHost builds the directory tree of testdata/debian13.txt, and then applies changes in the same format.
// A link's target that starts with / is in the tree. "-PATH" removes a path.
func capturedHost(t *testing.T, changes ...string) Linux {
	t.Helper()
	captured, err := os.ReadFile("testdata/debian13.txt")
	require.NoError(t, err)
	l := Linux{Root: t.TempDir(), addresses: func(string) ([]net.Addr, error) { return nil, nil }}
	for _, line := range append(strings.Split(string(captured), "\n"), changes...) {
		if line == "" || line[0] == '#' {
			continue
		}
		name, rest, _ := strings.Cut(directories.Replace(line), " ")
		path := l.path(strings.TrimPrefix(name, "-"))
		err := os.MkdirAll(filepath.Dir(path), 0o755)
		switch target, isLink := strings.CutPrefix(rest, "-> "); {
		case name[0] == '-':
			err = os.RemoveAll(path)
		case isLink && target[0] == '/':
			err = errors.Join(err, os.RemoveAll(path), os.Symlink(l.path(target), path))
		case isLink:
			err = errors.Join(err, os.RemoveAll(path), os.Symlink(target, path))
		case rest == "":
			err = os.MkdirAll(path, 0o755)
		default:
			err = errors.Join(err, os.WriteFile(path, []byte(strings.ReplaceAll(strings.TrimPrefix(rest[1:], " "), "|", "\n")+"\n"), 0o644))
		}
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return l
}

func list(t *testing.T, l Linux) map[string]Device {
	t.Helper()
	all, err := l.List()
	require.NoError(t, err)
	byID := map[string]Device{}
	for _, d := range all {
		if _, twice := byID[d.Report.Id]; twice {
			t.Errorf("two devices have the ID %s", d.Report.Id)
		}
		if _, err := proto.Marshal(d.Report); err != nil {
			t.Errorf("%s cannot be reported: %v", d.Report.Id, err)
		}
		byID[d.Report.Id] = d
	}
	return byID
}

func TestTheCapturedHost(t *testing.T) {
	all, err := capturedHost(t).List()
	require.NoError(t, err)
	var got []string
	for _, r := range Reports(all) {
		got = append(got, strings.TrimSpace(fmt.Sprintf("%s %s node=%d parents=%v %s", r.Kind, r.Id, r.NumaNode, r.Parents, r.Refusal)))
	}
	want := []string{
		"disk " + sataDisk + " node=1 parents=[0000:81:00.0]",
		"disk " + nvmeDisk + " node=-1 parents=[0000:01:00.0]",
		"disk /dev/vda node=-1 parents=[0000:00:01.0] the host uses it: /dev/vda is mounted at /",
		"disk /dev/vdb node=-1 parents=[0000:00:02.0] it has no name in /dev/disk/by-id, so Mica cannot recognize it after a reboot",
		"pci 0000:00:01.0 node=-1 parents=[] the host uses it: /dev/vda is mounted at /",
		"pci 0000:00:02.0 node=-1 parents=[]",
		"pci 0000:00:03.0 node=-1 parents=[]",
		"pci 0000:00:04.0 node=-1 parents=[] the host uses it: the network interface enp0s4 is up",
		"pci 0000:00:05.0 node=-1 parents=[]",
		"pci 0000:00:12.0 node=-1 parents=[]",
		"pci 0000:01:00.0 node=-1 parents=[]",
		"pci 0000:81:00.0 node=1 parents=[]",
		"usb " + stick + " node=-1 parents=[0000:00:12.0]",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("devices (-want +got):\n%s", diff)
	}
}

func bootDevice(d Device) *agentpb.BootDevice {
	return &agentpb.BootDevice{Kind: d.Report.Kind, Id: d.Report.Id, Identity: d.Report.Identity}
}

func TestFind(t *testing.T) {
	l := capturedHost(t)
	all := list(t, l)
	for _, c := range []struct {
		want     hypervisor.HostDevice
		overlaps []string
	}{
		{hypervisor.HostDevice{ID: card, PCI: []string{card, "0000:81:00.1"}, MMIOMiB: 1, AddressBits: 39, NUMANode: 1}, []string{card, sataDisk}},
		{hypervisor.HostDevice{ID: stick, USB: hypervisor.USBAddress{Bus: 1, Device: 2}, NUMANode: -1}, []string{stick, xhci}},
		{hypervisor.HostDevice{ID: nvmeDisk, Disk: nvmeDisk, Serial: "SPAREDISK", LogicalBlock: 512, PhysicalBlock: 512, NUMANode: -1},
			[]string{nvmeDisk, nvme}},
	} {
		got, overlaps, err := Find(l, bootDevice(all[c.want.ID]))
		got.USB.Connection = 0 // see TestAReconnectionWithTheSameNumberIsNoticed
		if err != nil || !cmp.Equal(got, c.want) || !slices.Equal(overlaps, c.overlaps) {
			t.Errorf("got %+v, %v, %v; want %+v, %v", got, overlaps, err, c.want, c.overlaps)
		}
	}

	for _, c := range []struct {
		reason, id string
		changes    []string
		want       error
	}{
		{"another card is in the slot", card, []string{"$CARD.0/device = 0x2923"}, ErrReplaced},
		{"another maker's card with the same chip", card, []string{"$CARD.0/subsystem_vendor = 0x1043"}, ErrReplaced},
		{"the group has grown", nvme, []string{"$CARD.1/iommu_group -> /sys/kernel/iommu_groups/10"}, ErrReplaced},
		{"another disk has the name", nvmeDisk, []string{"run/udev/data/b259:1 = E:ID_SERIAL_SHORT=OTHER"}, ErrReplaced},
		{"another stick of the same model", stick, []string{"$USB/1-1/serial = ZIGBEE02"}, ErrMissing},
		{"the host has started to use it", nvmeDisk, []string{"$PART/holders/md0/"}, ErrRefused},
		{"libvirt has bound it", card, []string{"$CARD.0/driver -> /sys/bus/pci/drivers/vfio-pci"}, nil},
	} {
		if _, _, err := Find(capturedHost(t, c.changes...), bootDevice(all[c.id])); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", c.reason, err, c.want)
		}
	}
}

// A mount in a container is in no table that List reads.
func TestAnExclusiveUserIsFoundAtTheStart(t *testing.T) {
	l := capturedHost(t)
	l.openExclusive = func(path string) error {
		if path == l.path("dev/nvme0n1") {
			return syscall.EBUSY
		}
		return nil
	}
	all := list(t, l)
	for id, want := range map[string]error{nvmeDisk: ErrRefused, nvme: ErrRefused, card: nil} {
		if _, _, err := Find(l, bootDevice(all[id])); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", id, err, want)
		}
	}
}

func TestTheHostsOwnDisksAndTheirControllersAreRefused(t *testing.T) {
	const zfs = "run/udev/data/b259:2 = E:ID_FS_TYPE=zfs_member|E:ID_FS_LABEL=tank"
	for _, c := range []struct {
		changes []string
		want    string // empty: not refused
	}{
		{[]string{"proc/self/mountinfo = 40 29 259:2 / /srv rw - ext4 /dev/root rw"}, "/dev/nvme0n1p1 is mounted at /srv"},
		{[]string{"proc/self/mountinfo = 40 29 0:45 / /srv rw shared:9 - bcachefs /dev/vdb:/dev/nvme0n1p1 rw"}, "is mounted at /srv"},
		{[]string{"sys/fs/btrfs/5e2c/devices/nvme0n1p1 -> /$PART"}, "btrfs"},
		{[]string{"proc/swaps = Filename Type Size Used Priority|/dev/nvme0n1p1 partition 8188 0 -2"}, "is swap space"},
		{[]string{"$PART/holders/dm-0/dm/name = vg-root"}, "is part of vg-root"},
		{[]string{"$PART/holders/md127/"}, "is part of md127"},
		{[]string{zfs, "proc/spl/kstat/zfs/tank/state = ONLINE"}, "the imported ZFS pool tank"},
		{[]string{zfs}, ""}, // a guest's pool
		{[]string{"var/lib/ceph/osd/ceph-3/block.db -> ../../../../../dev/nvme0n1p1"}, "Ceph OSD"},
		{[]string{"var/lib/ceph/9f1c/osd.3/block -> /dev/nvme0n1"}, "Ceph OSD"},
		{[]string{"sys/block/loop0/loop/backing_file = /dev/nvme0n1"}, "loop device"},
		{[]string{"etc/fstab = UUID=11111111-2222-3333-4444-555555555555 /srv ext4 nofail 0 2"}, "/etc/fstab"},
		{[]string{"etc/fstab = # /dev/nvme0n1p1 /srv ext4 nofail 0 2|#/dev/nvme0n1p1 /srv"}, ""},
		{[]string{"etc/crypttab = data " + nvmeDisk + "-part1 none"}, "/etc/crypttab"},
	} {
		all := list(t, capturedHost(t, c.changes...))
		for _, id := range []string{nvmeDisk, nvme} {
			if got := all[id].Report.Refusal; !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
				t.Errorf("%s with %q: the refusal is %q, want %q", id, c.changes, got, c.want)
			}
		}
		if got := all[card].Report.Refusal; got != "" {
			t.Errorf("another controller is refused with %q: %s", c.changes, got)
		}
	}
}

func TestNothingIsOfferedWithoutAMountTable(t *testing.T) {
	if all, err := capturedHost(t, "-proc/self/mountinfo").List(); err == nil || len(all) > 0 {
		t.Errorf("got %d devices and the error %v", len(all), err)
	}
}

// secondStick is another USB device of the stick's model.
func secondStick(serial string) []string {
	return []string{"sys/bus/usb/devices/1-2 -> /$USB/1-2", "$USB/1-2/idVendor = 0403", "$USB/1-2/idProduct = 6001",
		"$USB/1-2/busnum = 1", "$USB/1-2/devnum = 3", "$USB/1-2/serial = " + serial}
}

// attachedDisk is a disk sdb below a directory.
func attachedDisk(dir string, more ...string) []string {
	return append([]string{"sys/block/sdb -> /" + dir + "/block/sdb", dir + "/block/sdb/device -> ../..", dir + "/block/sdb/size = 2048",
		dir + "/block/sdb/dev = 8:16", "dev/sdb =", "dev/disk/by-id/scsi-1 -> ../../sdb"}, more...)
}

func TestOtherRefusals(t *testing.T) {
	const down, vga = "$NIC/operstate = down", "$CARD.1/boot_vga = 1"
	hiddenUSBLink := []string{"$USB/1-1/1-1:1.0/net/", "sys/bus/usb/devices/1-1:1.0 -> /$USB/1-1/1-1:1.0"}
	for _, c := range []struct {
		id      string
		changes []string
		want    string // empty: not refused
	}{
		{nic, []string{down}, ""},
		{nic, []string{down, "$NIC/flags = 0x1002"}, ""},
		{nic, []string{down, "$NIC/flags = 0x1003"}, "enp0s4 is up"}, // its cable is out
		{nic, []string{"$NIC/operstate = unknown", "$NIC/flags = 0x1003"}, "enp0s4 is up"},
		{nic, []string{"-$NIC", "sys/bus/virtio/devices/virtio3 -> /sys/devices/pci0000:00/0000:00:04.0/virtio3"}, "another network namespace"},
		{stick, hiddenUSBLink, "another network namespace"},
		{xhci, hiddenUSBLink, "another network namespace"},
		{nic, []string{down, "$NIC/upper_br0/"}, "enp0s4 carries br0"},
		{card, []string{"$CARD.1/net/"}, "another network namespace"},
		{card, []string{vga}, "the host's screen"},
		{card, []string{vga, "$CARD.1/driver -> /sys/bus/pci/drivers/vfio-pci"}, ""},
		{card, []string{"-$CARD.0/iommu_group", "-$CARD.1/iommu_group"}, "no IOMMU group"},
		{card, []string{"sys/kernel/iommu_groups/12/name = vfio-noiommu"}, "no IOMMU group"},
		{card, []string{"sys/devices/pci0000:80/0000:80:00.0/iommu_group -> /sys/kernel/iommu_groups/12"}, ""}, // its root port
		{card, []string{"sys/devices/pci0000:00/0000:00:1f.0/iommu_group -> /sys/kernel/iommu_groups/12"}, "chipset"},
		{xhci, []string{"sys/devices/pci0000:00/0000:00:12.0/iommu_group -> /sys/kernel/iommu_groups/12", vga}, "the host's screen"},
		{stick, secondStick("ZIGBEE02"), ""},
		{stick, secondStick("ZIGBEE01"), "several USB devices"},
		{stick, attachedDisk("$USB/1-1/1-1:1.0/host1", "proc/swaps = /dev/sdb partition"), "/dev/sdb is swap space"},
		{xhci, attachedDisk("$USB/1-1/1-1:1.0/host1", "proc/swaps = /dev/sdb partition"), "/dev/sdb is swap space"},
		{"/dev/disk/by-id/scsi-1", attachedDisk("sys/devices/platform/host2/session1/target2:0:0"), "network storage"},
		{sataDisk, attachedDisk("$CARD.0/ata2", "run/udev/data/b8:16 = E:ID_MODEL=QEMU_HARDDISK|E:ID_SERIAL_SHORT=ONTHECARD"), "cannot tell them apart"},
		{"/dev/vdb", []string{"dev/disk/by-id/lvm-pv-uuid-x -> ../../vdb"}, "no name in /dev/disk/by-id"},
	} {
		d, found := list(t, capturedHost(t, c.changes...))[c.id]
		if got := d.Report.GetRefusal(); !found || !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s with %q: found %t, the refusal is %q, want %q", c.id, c.changes, found, got, c.want)
		}
	}
}

func TestAnInterfaceWithAnAddressIsRefused(t *testing.T) {
	l := capturedHost(t, "$NIC/operstate = down")
	for address, refused := range map[string]bool{"10.0.2.15": true, "fe80::1": false} {
		l.addresses = func(string) ([]net.Addr, error) { return []net.Addr{&net.IPNet{IP: net.ParseIP(address)}}, nil }
		if r := list(t, l)[nic].Report; (r.Refusal != "") != refused || !r.Network {
			t.Errorf("with the address %s: %v", address, r)
		}
	}
}

func TestVirtualFunctionsAndMediatedDevices(t *testing.T) {
	const vf, uuid = "0000:01:00.1", "4b20d080-1b54-4048-85b3-a6a62d165c01"
	const kind = "$CARD.1/mdev_supported_types/i915-GVTg_V5_4"
	all := list(t, capturedHost(t,
		"$NVME.0/sriov_numvfs = 1", "sys/bus/pci/devices/"+vf+" -> /$NVME.1", "$NVME.1/physfn -> ../"+nvme, "$NVME.1/class = 0x010802",
		"$NVME.1/iommu_group -> /sys/kernel/iommu_groups/13",
		"$CARD.1/class = 0x030000", kind+"/device_api = vfio-pci", "$CARD.1/"+uuid+"/mdev_type -> /"+kind,
		"sys/bus/mdev/devices/"+uuid+" -> /$CARD.1/"+uuid))
	if r := all[vf].Report; !r.VirtualFunction || r.Refusal != "" || !slices.Equal(r.Parents, []string{nvme}) {
		t.Errorf("the virtual function: %v", r)
	}
	if d := all[uuid]; d.Guest.MDev != uuid || !d.Report.Gpu || d.Report.Product != "i915-GVTg_V5_4" || d.Report.Refusal != "" ||
		d.Report.NumaNode != 1 || !slices.Equal(d.Report.Parents, []string{card}) {
		t.Errorf("the mediated device: %v", d.Report)
	}
	for _, parent := range []string{nvme, card} {
		if got := all[parent].Report.Refusal; !strings.Contains(got, "is divided into") {
			t.Errorf("%s has the refusal %q", parent, got)
		}
	}
}

// A guest can rewrite a USB device's strings. They reach terminals, XML and protocol buffers.
func TestADevicesStringsAreCleaned(t *testing.T) {
	l := capturedHost(t, "$USB/1-1/serial = a b:<\xff>", "$USB/1-1/product = \x1b[2J\xc3|"+strings.Repeat("x", 300))
	const id = "0403:6001:a_b____"
	if r := list(t, l)[id].Report; r == nil || r.Description != ("QEMU [2J " + strings.Repeat("x", 300))[:maxText] {
		t.Errorf("got %v", r)
	}
	if got, err := l.USBAddresses(id); err != nil || len(got) != 1 {
		t.Errorf("its addresses: %v, %v", got, err)
	}
}

func TestAReconnectionWithTheSameNumberIsNoticed(t *testing.T) {
	l := capturedHost(t)
	dir := l.path(directories.Replace("$USB/1-1"))
	before := list(t, l)[stick].Guest.USB
	require.NoError(t, errors.Join(os.Rename(dir, dir+".old"), os.CopyFS(dir, os.DirFS(dir+".old"))))
	if after, err := l.USBAddresses(stick); err != nil || len(after) != 1 || after[0] == before || after[0].Device != before.Device {
		t.Errorf("the address was %v and is %v (error: %v)", before, after, err)
	}
}

// A FIFO stands for an attribute whose read the kernel blocks.
func TestAHungUSBDeviceHidesNoOtherDevice(t *testing.T) {
	l := capturedHost(t, "-$USB/1-1/serial")
	serial := l.path(directories.Replace("$USB/1-1/serial"))
	require.NoError(t, syscall.Mkfifo(serial, 0o600))
	defer func() { _ = os.WriteFile(serial, nil, 0o600) }() // ends the read
	lookup := make(chan error, 1)
	go func() {
		_, err := l.USBAddresses(stick)
		lookup <- err
	}()
	if all := list(t, l); all[card].Report == nil || all[stick].Report != nil {
		t.Errorf("got the card %v and the stick %v, want only the card", all[card].Report, all[stick].Report)
	}
	if <-lookup == nil {
		t.Error("the stick is reported as disconnected, so its guest would lose it")
	}
}
