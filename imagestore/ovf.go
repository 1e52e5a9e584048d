package imagestore

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/bounded"
)

// maxDescriptor is the size of the largest OVF descriptor that is read. License texts make some a few hundred KiB.
const maxDescriptor = 4 << 20

// maxDescriptorElements is ten times what an appliance with hundreds of properties has.
const maxDescriptorElements = 20_000

// Appliance is what the descriptor of an OVA says about its machine.
type Appliance struct {
	Windows    bool
	BootMode   string // BootBIOS or BootUEFI; empty if the descriptor does not say
	SecureBoot bool   // only with BootUEFI
	TPM        bool   // only with BootUEFI
	Virtio     bool   // the root disk is on a virtio controller
	// Data describes the disks after the root, in order. It is filled in only with Options.AllDisks.
	Data []Info
}

// descriptor is the part of an OVF descriptor (DMTF DSP0243) that an import uses.
type descriptor struct {
	Appliance
	disks []describedDisk // the boot disk first
}

// describedDisk is a file in the archive, or an empty disk with a capacity.
type describedDisk struct {
	file     string
	capacity int64
}

// The types below name elements without their namespaces, which differ between OVF 1 and 2.

type ovfEnvelope struct {
	Files []struct {
		ID        string `xml:"id,attr"`
		Href      string `xml:"href,attr"`
		ChunkSize string `xml:"chunkSize,attr"`
	} `xml:"References>File"`
	Disks []ovfDisk `xml:"DiskSection>Disk"`
	ovfCollection
}

type ovfCollection struct {
	Systems     []ovfSystem     `xml:"VirtualSystem"`
	Collections []ovfCollection `xml:"VirtualSystemCollection"`
}

type ovfDisk struct {
	ID       string `xml:"diskId,attr"`
	File     string `xml:"fileRef,attr"`
	Parent   string `xml:"parentRef,attr"`
	Capacity string `xml:"capacity,attr"`
	Units    string `xml:"capacityAllocationUnits,attr"`
}

type ovfSystem struct {
	Info string
	OS   struct {
		ID          string `xml:"id,attr"`
		VMware      string `xml:"osType,attr"`
		VirtualBox  string `xml:"OSType"`
		Description string
	} `xml:"OperatingSystemSection"`
	Hardware   []ovfHardware `xml:"VirtualHardwareSection"` // alternatives for different hypervisors
	Properties []ovfSetting  `xml:"ProductSection>Property"`
	// BootOrder is VMware's extension, and Machine is VirtualBox's.
	BootOrder []struct {
		Item string `xml:"instanceId,attr"`
	} `xml:"BootOrderSection"`
	Machine struct {
		Firmware ovfKind `xml:"Hardware>Firmware"`
		TPM      ovfKind `xml:"Hardware>TrustedPlatformModule"`
	}
}

type ovfHardware struct {
	Items       []ovfItem    `xml:"Item"`
	Storage     []ovfItem    `xml:"StorageItem"`
	Config      []ovfSetting `xml:"Config"`
	ExtraConfig []ovfSetting `xml:"ExtraConfig"`
}

type ovfItem struct {
	InstanceID, Parent, Address, AddressOnParent string
	ResourceType, ResourceSubType, HostResource  string
}

type ovfSetting struct {
	Key   string `xml:"key,attr"`
	Value string `xml:"value,attr"`
}

type ovfKind struct {
	Type string `xml:"type,attr"`
}

// resourceDisk is CIM's ResourceType of a hard disk.
const resourceDisk = "17"

// parseDescriptor reads a descriptor with exactly one machine. encoding/xml expands no entities and opens nothing.
func parseDescriptor(r io.Reader) (*descriptor, error) {
	var e ovfEnvelope
	text, err := io.ReadAll(io.LimitReader(r, maxDescriptor))
	if err == nil {
		err = bounded.UnmarshalXML(text, maxDescriptorElements, &e)
	}
	if err != nil {
		return nil, fmt.Errorf("it is not valid XML of at most %d MiB (%.100s)", maxDescriptor>>20, err)
	}
	systems := e.all()
	switch {
	case len(systems) > 1:
		return nil, fmt.Errorf("it describes %d machines, and an image is one machine", len(systems))
	case len(systems) == 0 || len(systems[0].Hardware) == 0:
		return nil, errors.New("it describes no machine")
	}
	s := &systems[0]
	d := &descriptor{Appliance: s.appliance()}
	disks, err := s.disks()
	if err != nil {
		return nil, err
	}
	var seen []string
	for _, item := range disks {
		id := path.Base(strings.TrimSpace(item.HostResource)) // ovf:/disk/ID, or /disk/ID
		if slices.Contains(seen, id) {                        // listed for each of several deployment options
			continue
		}
		disk, err := e.disk(id, s.Properties)
		if err != nil {
			return nil, err
		}
		seen, d.disks = append(seen, id), append(d.disks, disk)
	}
	// Mica's exports name an IDE controller for other hypervisors, but their guests may have only virtio drivers.
	d.Virtio = strings.Contains(strings.ToLower(s.item(disks[0].Parent).ResourceSubType), "virtio") || s.Info == exportedByMica
	return d, nil
}

func (c *ovfCollection) all() []ovfSystem {
	out := slices.Clone(c.Systems)
	for _, inner := range c.Collections {
		out = append(out, inner.all()...)
	}
	return out
}

// item returns the hardware item with an instance ID, or the zero value.
func (s *ovfSystem) item(id string) ovfItem {
	for _, item := range s.Hardware[0].Items {
		if item.InstanceID == id {
			return item
		}
	}
	return ovfItem{}
}

// disks returns the machine's disks: first those in its boot order, then the others by controller and port. Kinds of
// controllers keep the order in which their disks are listed.
func (s *ovfSystem) disks() ([]ovfItem, error) {
	h := s.Hardware[0]
	listed := slices.DeleteFunc(slices.Concat(h.Items, h.Storage), func(i ovfItem) bool { return strings.TrimSpace(i.ResourceType) != resourceDisk })
	switch {
	case len(listed) == 0:
		return nil, errors.New("its machine has no disk")
	case len(listed) > 4*MaxDisks: // deployment options repeat a disk
		return nil, fmt.Errorf("its machine has more than %d disks", MaxDisks)
	}
	positions, kinds := map[ovfItem][]int{}, []string{}
	for _, disk := range listed {
		controller, boots := s.item(disk.Parent), len(s.BootOrder)
		if !slices.Contains(kinds, controller.ResourceType) {
			kinds = append(kinds, controller.ResourceType)
		}
		for n, entry := range s.BootOrder {
			if entry.Item == disk.InstanceID {
				boots = min(boots, n)
			}
		}
		bus, _ := strconv.Atoi(controller.Address) // both are optional
		port, _ := strconv.Atoi(disk.AddressOnParent)
		positions[disk] = []int{boots, slices.Index(kinds, controller.ResourceType), bus, port}
	}
	slices.SortStableFunc(listed, func(a, b ovfItem) int { return slices.Compare(positions[a], positions[b]) })
	return listed, nil
}

// disk resolves the ID of a disk to its file, or to the capacity of an empty disk.
func (e *ovfEnvelope) disk(id string, properties []ovfSetting) (describedDisk, error) {
	at := slices.IndexFunc(e.Disks, func(d ovfDisk) bool { return d.ID == id })
	if at < 0 {
		return describedDisk{}, fmt.Errorf("it does not define the disk %.80q", id)
	}
	d := e.Disks[at]
	if d.Parent != "" {
		return describedDisk{}, fmt.Errorf("the disk %.80q contains only the changes to another disk", id)
	}
	if d.File == "" {
		capacity, ok := d.bytes(properties)
		if !ok {
			return describedDisk{}, fmt.Errorf("the empty disk %.80q has no valid capacity", id)
		}
		return describedDisk{capacity: capacity}, nil
	}
	for _, f := range e.Files {
		switch {
		case f.ID != d.File || f.Href == "":
		case f.ChunkSize != "":
			return describedDisk{}, fmt.Errorf("the file %.80q is split into chunks", f.Href)
		default:
			return describedDisk{file: path.Base(f.Href)}, nil
		}
	}
	return describedDisk{}, fmt.Errorf("it does not name the file of the disk %.80q", id)
}

// byteUnits matches the units of a capacity, such as "byte * 2^30". The default is bytes.
var byteUnits = regexp.MustCompile(`^(?:byte(?:\*2\^(\d\d?))?)?$`)

// bytes returns the disk's capacity, which may be the default value of a property.
func (d ovfDisk) bytes(properties []ovfSetting) (int64, bool) {
	text := d.Capacity
	for _, p := range properties {
		if d.Capacity == "${"+p.Key+"}" {
			text = p.Value
		}
	}
	n, err := strconv.ParseInt(text, 10, 64)
	units := byteUnits.FindStringSubmatch(strings.ReplaceAll(d.Units, " ", ""))
	if err != nil || n <= 0 || units == nil {
		return 0, false
	}
	shift, _ := strconv.Atoi(units[1])
	return n << shift, n <= math.MaxInt64>>shift
}

// is reports whether a member of the archive is the disk's file. An href is a URL, but VirtualBox does not escape it.
func (d describedDisk) is(member string) bool {
	unescaped, err := url.PathUnescape(d.file)
	return d.file != "" && (member == d.file || err == nil && member == unescaped)
}

// windowsIDs are the values of CIM_OperatingSystem.OSType from Windows 2000 to Windows 7. Descriptors of later versions
// name the system.
var windowsIDs = strings.Fields("58 67 69 70 71 72 73 74 76 77 103 105")

func (s *ovfSystem) appliance() Appliance {
	h := s.Hardware[0]
	settings := map[string]string{}
	for _, c := range slices.Concat(h.ExtraConfig, h.Config) {
		settings[strings.ToLower(c.Key)] = strings.ToLower(c.Value)
	}
	var a Appliance
	if name := strings.ToLower(cmp.Or(s.OS.VMware, s.OS.VirtualBox)); name != "" { // such as windows9_64Guest, winXPProGuest or Windows11_64
		a.Windows = strings.HasPrefix(name, "win")
	} else {
		a.Windows = slices.Contains(windowsIDs, s.OS.ID) || strings.Contains(strings.ToLower(s.OS.Description), "windows")
	}
	switch firmware := cmp.Or(settings["firmware"], strings.ToLower(s.Machine.Firmware.Type)); {
	case firmware == "bios":
		a.BootMode = BootBIOS
	case strings.HasPrefix(firmware, "efi"):
		a.BootMode = BootUEFI
		a.SecureBoot = settings["bootoptions.efisecurebootenabled"] == "true" || settings["uefi.secureboot.enabled"] == "true"
		a.TPM = s.Machine.TPM.Type == "v2_0" || slices.ContainsFunc(h.Items, func(i ovfItem) bool { return i.ResourceSubType == "vmware.vtpm" })
	}
	return a
}
