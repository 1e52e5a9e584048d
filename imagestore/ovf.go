package imagestore

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/userdoc"
)

// maxDescriptorBytes limits the size of an OVF descriptor, the XML file with the settings of an exported VM.
// Descriptors with license texts reach a few hundred KiB.
const maxDescriptorBytes = 4 << 20

// maxDescriptorElements limits the XML elements in a descriptor. It is ten times the number in a large real descriptor.
const maxDescriptorElements = 20_000

// Appliance holds the machine settings from the descriptor of an OVA, a tar archive with a descriptor and disks.
type Appliance struct {
	Windows    bool   // the guest's operating system is Windows
	BootMode   string // BootBIOS or BootUEFI; empty if the descriptor does not say
	SecureBoot bool   // the firmware runs only signed boot loaders; only with BootUEFI
	TPM        bool   // the machine has a Trusted Platform Module; only with BootUEFI
	Virtio     bool   // the guest can boot from virtio, the disk interface designed for VMs
	// Data describes the disks other than the boot disk, in order. It is filled in only with Options.AllDisks.
	Data []Info
}

// descriptor is the part of an OVF descriptor (DMTF DSP0243) that an import uses.
type descriptor struct {
	Appliance
	disks  []describedDisk // the boot disk first
	system *ovfSystem      // the machine's XML element
}

// describedDisk is a disk that the descriptor lists: either a file in the archive, or an empty disk with a capacity.
type describedDisk struct {
	file       string // path relative to the descriptor's folder; "" for an empty disk
	chunks     int64  // number of chunks that the file is split into; 0 if it is not split or the number is unknown
	capacity   int64  // in bytes; for a disk with a file, 0 if unknown
	controller string // InstanceID of the hardware item for the disk's controller
}

// The types below name elements without their namespaces, which differ between OVF 1 and 2.

// ovfEnvelope is the root element of a descriptor.
type ovfEnvelope struct {
	Files []ovfFile `xml:"References>File"`
	Disks []ovfDisk `xml:"DiskSection>Disk"`
	// Options are the deployment options: variants of the machine, such as small and large.
	Options []struct {
		ID      string `xml:"id,attr"`
		Default string `xml:"default,attr"`
	} `xml:"DeploymentOptionSection>Configuration"`
	ovfCollection
}

// ovfCollection is a group of machines, which may contain further groups.
type ovfCollection struct {
	Systems     []ovfSystem     `xml:"VirtualSystem"`
	Collections []ovfCollection `xml:"VirtualSystemCollection"`
	Properties  []ovfSetting    `xml:"ProductSection>Property"` // settings for the software in the guests
}

// ovfFile is a file that accompanies the descriptor.
type ovfFile struct {
	ID        string `xml:"id,attr"`
	Href      string `xml:"href,attr"`      // path or URL
	Size      string `xml:"size,attr"`      // bytes; optional
	ChunkSize string `xml:"chunkSize,attr"` // bytes per part, if the file is split
}

// ovfDisk is a virtual disk.
type ovfDisk struct {
	ID       string `xml:"diskId,attr"`
	File     string `xml:"fileRef,attr"`                 // ID of its ovfFile; "" for an empty disk
	Parent   string `xml:"parentRef,attr"`               // ID of a disk to which this one holds only changes
	Capacity string `xml:"capacity,attr"`                // size, counted in Units
	Units    string `xml:"capacityAllocationUnits,attr"` // such as "byte * 2^30"
}

// ovfSystem is one virtual machine.
type ovfSystem struct {
	ID   string `xml:"id,attr"`
	Name string
	Info string // a description in free text
	OS   struct {
		ID          string `xml:"id,attr"`     // a standard number for the operating system
		VMware      string `xml:"osType,attr"` // VMware's name for it
		VirtualBox  string `xml:"OSType"`      // VirtualBox's name for it
		Description string
	} `xml:"OperatingSystemSection"`
	Hardware   []ovfHardware `xml:"VirtualHardwareSection"`  // alternatives for different hypervisors
	Properties []ovfSetting  `xml:"ProductSection>Property"` // settings for the software in the guest
	// BootOrder lists the devices to boot from. Only VMware writes it.
	BootOrder []struct {
		Item string `xml:"instanceId,attr"` // InstanceID of the device's ovfItem
	} `xml:"BootOrderSection"`
	// Machine holds the settings that only VirtualBox writes.
	Machine struct {
		Firmware ovfTypeElement `xml:"Hardware>Firmware"`
		TPM      ovfTypeElement `xml:"Hardware>TrustedPlatformModule"`
		UUID     string         `xml:"uuid,attr"`
		Adapters []struct {
			Enabled string `xml:"enabled,attr"`
			MAC     string `xml:"MACAddress,attr"`
		} `xml:"Hardware>Network>Adapter"`
	}
}

// ovfHardware lists a machine's devices and settings.
type ovfHardware struct {
	Items       []ovfItem    `xml:"Item"`
	Storage     []ovfItem    `xml:"StorageItem"`      // OVF 2 lists disks here instead of in Items
	Ethernet    []ovfItem    `xml:"EthernetPortItem"` // OVF 2 lists network cards here
	Config      []ovfSetting `xml:"Config"`           // VMware's settings
	ExtraConfig []ovfSetting `xml:"ExtraConfig"`      // VMware's advanced settings
}

// ovfItem is one piece of a machine's hardware, such as its memory, a controller or a disk.
type ovfItem struct {
	// Options lists the deployment options (variants of the machine) that include the item; empty means all.
	Options string `xml:"configuration,attr"`
	// The item's ID, its controller's ID, its own address (such as a bus number or MAC), and its slot on the
	// controller.
	InstanceID, Parent, Address, AddressOnParent string
	// The kind of device as a number, its model, and a reference to the disk or file behind it.
	ResourceType, ResourceSubType, HostResource string
	// The amount (of memory, for example), the unit of that amount, and the network of a network card.
	VirtualQuantity, AllocationUnits, Connection string
}

// ovfSetting is a key with a value.
type ovfSetting struct {
	Key   string `xml:"key,attr"`
	Value string `xml:"value,attr"`
	// Values replace Value in the deployment options that they list.
	Values []struct {
		Options string `xml:"configuration,attr"`
		Value   string `xml:"value,attr"`
	} `xml:"Value"`
}

// ovfTypeElement is an element of which only the attribute "type" is needed.
type ovfTypeElement struct {
	Type string `xml:"type,attr"`
}

// parseDescriptor reads a descriptor, which must have exactly one machine. If it offers several deployment options
// (variants of the machine), the default is used.
func parseDescriptor(r io.Reader) (*descriptor, error) {
	var e ovfEnvelope
	if err := decodeOVF(r, &e); err != nil {
		return nil, fmt.Errorf("it is not valid XML of at most %d MiB (%.100s)", maxDescriptorBytes>>20, err)
	}
	systems := e.allSystems()
	switch {
	case len(systems) > 1:
		return nil, fmt.Errorf("it describes %d machines, and an image is one machine", len(systems))
	case len(systems) == 0:
		return nil, errors.New("it describes no machine")
	}

	s := &systems[0]
	s.applyOption(e.defaultOption())
	if err := e.checkBooleans(s); err != nil {
		return nil, err
	}

	items, err := s.disks()
	if err != nil {
		return nil, err
	}
	d := &descriptor{Appliance: s.appliance(), system: s}
	var root ovfItem
	if d.disks, root, err = e.resolveDisks(items, s.Properties); err != nil {
		return nil, err
	}

	// An OVA that Mica exported names an IDE controller, which other hypervisors understand. Its guest ran on virtio,
	// though, and may have no IDE driver.
	d.Virtio = strings.Contains(strings.ToLower(s.item(root.Parent).ResourceSubType), "virtio") || s.Info == micaExportInfo
	return d, nil
}

// allSystems returns the machines of a collection and its nested collections. If there is only one machine, it inherits
// the collection's properties.
func (c *ovfCollection) allSystems() []ovfSystem {
	out := slices.Clone(c.Systems)
	for _, inner := range c.Collections {
		out = append(out, inner.allSystems()...)
	}
	if len(out) == 1 {
		out[0].Properties = append(out[0].Properties, c.Properties...)
	}
	return out
}

// defaultOption returns the deployment option that is marked as the default, or else the first. It is empty if there
// are no options.
func (e *ovfEnvelope) defaultOption() string {
	for _, o := range e.Options {
		if isTrue(o.Default) {
			return o.ID
		}
	}
	if len(e.Options) > 0 {
		return e.Options[0].ID
	}
	return ""
}

// applyOption keeps only the machine's first hardware section, and only the items and property values of the given
// deployment option.
func (s *ovfSystem) applyOption(option string) {
	applies := func(options string) bool {
		return options == "" || option == "" || slices.Contains(strings.Fields(options), option)
	}
	for n, p := range s.Properties {
		for _, v := range p.Values {
			if applies(v.Options) {
				s.Properties[n].Value = v.Value
			}
		}
	}

	s.Hardware = append(s.Hardware, ovfHardware{})[:1]
	h := &s.Hardware[0]
	var items []ovfItem
	for _, item := range slices.Concat(h.Items, h.Storage, h.Ethernet) {
		if !applies(item.Options) {
			continue
		}

		// An option can repeat an item to change some of its fields.
		at := slices.IndexFunc(items, func(old ovfItem) bool { return old.InstanceID == item.InstanceID })
		if at < 0 || item.InstanceID == "" || (item.Options == "" && items[at].Options == "") {
			items = append(items, item)
			continue
		}
		old := &items[at]
		old.Parent, old.AddressOnParent = cmp.Or(item.Parent, old.Parent), cmp.Or(item.AddressOnParent, old.AddressOnParent)
		old.ResourceSubType, old.HostResource = cmp.Or(item.ResourceSubType, old.ResourceSubType), cmp.Or(item.HostResource, old.HostResource)
		old.VirtualQuantity = cmp.Or(item.VirtualQuantity, old.VirtualQuantity)
	}
	h.Items, h.Storage = items, nil
}

// item returns the hardware item with the given InstanceID, or the zero value.
func (s *ovfSystem) item(id string) ovfItem {
	for _, item := range s.Hardware[0].Items {
		if item.InstanceID == id {
			return item
		}
	}
	return ovfItem{}
}

// windowsIDs are the standard numbers (CIM_OperatingSystem.OSType) of the systems from Windows 2000 to Windows 7.
// Descriptors identify later versions by name.
var windowsIDs = strings.Fields("58 67 69 70 71 72 73 74 76 77 103 105")

// appliance extracts the machine's operating system and firmware settings.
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
		a.SecureBoot = slices.ContainsFunc(secureBootKeys, func(key string) bool { return isTrue(settings[key]) })
		a.TPM = s.Machine.TPM.Type == "v2_0" || slices.ContainsFunc(h.Items, func(i ovfItem) bool { return i.ResourceSubType == "vmware.vtpm" })
	}
	return a
}

// secureBootKeys are VMware's names for Secure Boot, in lower case.
var secureBootKeys = []string{"bootoptions.efisecurebootenabled", "uefi.secureboot.enabled"}

// checkBooleans refuses invalid values in the boolean settings that an import uses, because isTrue would read them as
// false.
func (e *ovfEnvelope) checkBooleans(s *ovfSystem) error {
	var all []ovfSetting
	for _, o := range e.Options {
		all = append(all, ovfSetting{Key: "the attribute default of a Configuration", Value: o.Default})
	}
	for _, a := range s.Machine.Adapters {
		all = append(all, ovfSetting{Key: "the attribute enabled of an Adapter", Value: a.Enabled})
	}
	for _, c := range slices.Concat(s.Hardware[0].ExtraConfig, s.Hardware[0].Config) {
		if slices.Contains(secureBootKeys, strings.ToLower(c.Key)) {
			all = append(all, c)
		}
	}

	for _, setting := range all {
		text := strings.TrimSpace(setting.Value)
		_, isWord := userdoc.ParseBool(text)
		if !isWord && text != "" && text != "0" && text != "1" {
			return fmt.Errorf("%s is %.40q, but must be true or false", setting.Key, text)
		}
	}
	return nil
}

// isTrue parses a boolean as XML Schema or VMware's settings spell it.
func isTrue(text string) bool {
	text = strings.TrimSpace(text)
	on, _ := userdoc.ParseBool(text)
	return on || text == "1"
}
