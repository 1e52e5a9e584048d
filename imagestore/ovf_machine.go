package imagestore

import (
	"archive/tar"
	"bufio"
	"cmp"
	"encoding/hex"
	"fmt"
	"io"
	"net"
	"path"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/guest/machine"
)

// DescribeMachine returns the settings of an exported VM, from its OVF descriptor (an XML file). name is the
// descriptor, a folder that holds it, or an OVA archive. The disks are not read, and are listed in the order in which
// PrepareDisk returns them.
func DescribeMachine(name string) (*machine.Machine, error) {
	file, _, err := OpenSource(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	buffered := bufio.NewReaderSize(file, probeSize)
	start, _ := buffered.Peek(probeSize) // the tar reader below reports a file that is too short
	var in io.Reader = buffered
	if packed := detectPacking(start); packed != "" && packed != packedTar && packed != packedZip {
		var done func()
		if in, done, err = decompress(packed, buffered); err != nil {
			return nil, err
		}
		defer done()
	}

	for archive := tar.NewReader(in); ; {
		member, err := archive.Next()
		if err != nil {
			return nil, refuse("contents", "%s is not a tar archive with an OVF descriptor (%v)", name, err)
		}
		if !isDescriptor(path.Base(member.Name)) {
			continue
		}
		d, err := parseDescriptor(archive)
		if err != nil {
			return nil, refuseDescriptor(err)
		}
		return d.machine(), nil
	}
}

// machine converts the descriptor to a description that is independent of OVF.
func (d *descriptor) machine() *machine.Machine {
	s := d.system
	m := &machine.Machine{
		Name: cmp.Or(strings.TrimSpace(s.Name), s.ID), Arch: "x86_64", CPUs: 1, MemoryMiB: 1024, UUID: s.Machine.UUID,
		Windows: d.Windows, UEFI: d.BootMode == BootUEFI, SecureBoot: d.SecureBoot, TPM: d.TPM,
	}
	if strings.HasPrefix(s.OS.VMware, "arm") || strings.HasSuffix(s.OS.VirtualBox, "_arm64") {
		m.Arch, m.UEFI = "arm64", true
	}
	for n, disk := range d.disks {
		m.Disks = append(m.Disks, machine.Disk{Name: fmt.Sprint("disk", n), Path: disk.file, Bytes: disk.capacity, Bus: s.bus(disk)})
	}
	for _, item := range s.Hardware[0].Items {
		item.addTo(m)
	}

	// VirtualBox writes MAC addresses in its own XML section instead of the hardware items, and without colons.
	n := 0
	for _, a := range s.Machine.Adapters {
		if mac, err := hex.DecodeString(a.MAC); isTrue(a.Enabled) && n < len(m.Interfaces) && err == nil {
			m.Interfaces[n].MAC = cmp.Or(m.Interfaces[n].MAC, net.HardwareAddr(mac).String())
			n++
		}
	}
	if len(s.Properties) > 0 {
		m.Lose("The guest does not get the OVF properties, with which some appliances configure themselves.")
	}
	return m
}

// bus returns the kind of controller that a disk is attached to.
func (s *ovfSystem) bus(d describedDisk) string {
	switch kind := strings.ToLower(s.item(d.controller).ResourceSubType); {
	case strings.Contains(kind, "virtio") && strings.Contains(kind, "scsi"):
		return machine.BusSCSI
	case strings.Contains(kind, "virtio") || s.Info == micaExportInfo:
		return machine.BusVirtio
	case strings.Contains(kind, "ahci"):
		return machine.BusSATA
	default:
		return cmp.Or(kind, "ide")
	}
}

// addTo adds a hardware item to the machine, according to its ResourceType.
func (i ovfItem) addTo(m *machine.Machine) {
	quantity := strings.TrimSpace(i.VirtualQuantity)
	switch strings.TrimSpace(i.ResourceType) {
	case "3": // processors
		m.CPUs, _ = strconv.Atoi(quantity) // an invalid count becomes 0, which matches no instance type
	case "4": // memory
		words := map[string]string{"": "byte*2^20", "megabytes": "byte*2^20", "mb": "byte*2^20", "gigabytes": "byte*2^30"}
		units := strings.ToLower(strings.TrimSpace(i.AllocationUnits))
		if size, ok := (ovfDisk{Capacity: quantity, Units: cmp.Or(words[units], units)}).capacityBytes(nil); ok {
			m.MemoryMiB = int(size >> 20)
		} else {
			m.Lose("The memory size %q is not understood. Choose a size with --type.", quantity+" "+units)
		}
	case "10": // network adapter
		m.Interfaces = append(m.Interfaces, machine.Interface{MAC: i.Address, Model: strings.ToLower(i.ResourceSubType), Bridge: i.Connection})
	case "14", "15", "16": // floppy, CD and DVD drives
		if i.HostResource != "" {
			m.Lose("The CD or floppy disk %s is not copied.", resourceID(i))
		}
	case "35": // sound card
		m.Lose("The sound card is removed.")
	}
}
