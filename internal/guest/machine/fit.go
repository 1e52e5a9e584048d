package machine

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"github.com/micacloud/mica/internal/aws/customtype"
)

// Lose records something that is not kept.
func (m *Machine) Lose(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(m.Lost, text) {
		m.Lost = append(m.Lost, text)
	}
}

// Size returns the size of the machine's custom instance type.
func (m *Machine) Size() customtype.Size {
	return customtype.Size{VCPUs: m.CPUs, MemoryMiB: m.MemoryMiB, Arch: m.Arch}
}

// RootBus returns the bus of all the instance's disks. The guest can boot only if it has the driver, so the bus follows the
// boot disk.
func (m *Machine) RootBus() string {
	switch {
	case len(m.Disks) > 0 && (m.Disks[0].Bus == BusVirtio || m.Disks[0].Bus == BusSCSI):
		return m.Disks[0].Bus
	case m.Arch == "arm64":
		return BusVirtio
	}
	return BusSATA
}

// Fit changes what an instance cannot have, and records each change in Lost. It fails if no instance can replace the machine.
func (m *Machine) Fit() error {
	if len(m.Disks) == 0 {
		return errors.New("the machine has no disk to copy; a disk on a passed-through controller cannot be imported")
	}
	if m.MemoryMiB < customtype.MinMemoryMiB {
		m.Lose("The memory grows from %d MiB to the minimum of %d MiB.", m.MemoryMiB, customtype.MinMemoryMiB)
		m.MemoryMiB = customtype.MinMemoryMiB
	}
	if id, err := uuid.Parse(m.UUID); err == nil && id != uuid.Nil && id != uuid.Max {
		m.UUID = id.String()
	} else {
		m.UUID = ""
		m.Lose("The source gives no system UUID, so the guest sees a new UUID. To choose it, set the tag mica:uuid.")
	}

	if m.TPM && !m.UEFI {
		m.TPM = false
		m.Lose("The TPM is removed, because it needs UEFI.")
	} else if m.TPM {
		m.Lose("The TPM starts empty. Suspend BitLocker or other encryption that uses it, or have the recovery key ready.")
	}
	m.fitInterfaces()
	return m.fitDisks()
}

// loseArguments notes custom arguments of QEMU.
func (m *Machine) loseArguments(text string) {
	m.Lose("Custom QEMU arguments are dropped.")
	if strings.Contains(text, "applesmc") {
		m.Lose("The Apple SMC device is removed, so macOS will probably not boot.")
	}
}

var physicalDisk = regexp.MustCompile(`^/dev/(disk/by-|(sd[a-z]|nvme\d)[^/]*$)`)

func (m *Machine) fitDisks() (err error) {
	for _, d := range m.Disks {
		if d.Problem != "" {
			err = errors.Join(err, fmt.Errorf("the disk %s %s, or leave it out with --skip-disk %s", d.Name, d.Problem, d.Name))
		}
		if physicalDisk.MatchString(d.Path) {
			m.Lose("The physical disk %s is copied whole into a volume. To leave it out, pass --skip-disk %s.", d.Path, d.Name)
		}
		if d.Bus != m.RootBus() {
			m.Lose("The disk %s moves from %s to %s, so the guest needs that driver and may name the disk differently.", d.Name, d.Bus, m.RootBus())
		}
	}
	return err
}

func (m *Machine) fitInterfaces() {
	if len(m.Interfaces) == 0 {
		m.Lose("The machine has no network interface, and the instance gets one.")
		m.Interfaces = []Interface{{}}
		return
	}
	model := "virtio"
	if m.RootBus() == BusSATA {
		model = "e1000e"
	}
	m.Lose("PCI addresses change, and with them interface names such as ens18. Have the guest match its interfaces by MAC address.")

	for n := range m.Interfaces {
		nic := &m.Interfaces[n]
		if nic.Model != model {
			m.Lose("Interface %d changes from %s to %s.", n, cmp.Or(nic.Model, "the default model"), model)
		}
		switch mac, err := net.ParseMAC(nic.MAC); {
		case nic.MAC == "":
			m.Lose("Interface %d gets a new MAC address, because the source names none.", n)
		case err != nil || len(mac) != 6 || mac[0]&1 != 0 || mac[0] == 0x06 || mac[0] == 0xfe || slices.Max(mac) == 0:
			m.Lose("Interface %d gets a new MAC address, because %s is invalid or has the reserved prefix 06 or fe.", n, nic.MAC)
			nic.MAC = ""
		default:
			nic.MAC = mac.String()
		}
	}
}

// The sentences that several sources share.
const (
	lostPinning    = "CPU pinning, CPU limits, NUMA nodes and huge pages are dropped."
	lostSound      = "The sound card is removed."
	lostSMBIOS     = "SMBIOS strings other than the UUID, such as the serial number, are dropped."
	lostLocalTime  = "The hardware clock changes from local time to UTC."
	lostDevice     = "The host device %s is removed. `mica host device` can grant a device of a Mica host."
	lostShare      = "The shared folder %s is removed."
	lostSerial     = "The disk %s gets a new serial number, which changes its name in /dev/disk/by-id."
	lostFirewall   = "The firewall rules are not copied."
	lostLinkDown   = "Interface %d is disconnected in the source, but will be connected."
	lostWatchdog   = "The watchdog is removed, because its action is %s and an instance's watchdog can only reset."
	lostCPUModel   = "The CPU model changes from %s to that of the Mica host."
	lostBootDevice = "The machine boots from a host device, which is not copied. The instance may have no system to boot."
	// LostSnapshots is for a machine or a disk with snapshots.
	LostSnapshots = "Snapshots stay on the source. The instance gets the current content of each disk."
)

var errContainer = errors.New("it is a container, which has no kernel or boot disk; launch an instance and copy the container's data into it")

func architecture(name string) (string, error) {
	switch name {
	case "", "x86_64", "i686":
		return "x86_64", nil
	case "aarch64":
		return "arm64", nil
	}
	return "", fmt.Errorf("its architecture is %s, and instances are x86_64 or arm64", name)
}
