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
	disks  []describedDisk // the boot disk first
	system *ovfSystem
}

// describedDisk is a file in the archive, or an empty disk with a capacity.
type describedDisk struct {
	file       string // as the descriptor names it, relative to its own folder
	chunks     int64  // number of chunks that the file is split into; 0 if it is not split or the number is unknown
	capacity   int64  // in bytes; for a disk with a file, 0 if unknown
	controller string // InstanceID of the hardware item for the disk's controller
}

// The types below name elements without their namespaces, which differ between OVF 1 and 2.

type ovfEnvelope struct {
	Files   []ovfFile `xml:"References>File"`
	Disks   []ovfDisk `xml:"DiskSection>Disk"`
	Options []struct {
		ID      string `xml:"id,attr"`
		Default string `xml:"default,attr"`
	} `xml:"DeploymentOptionSection>Configuration"`
	ovfCollection
}

type ovfCollection struct {
	Systems     []ovfSystem     `xml:"VirtualSystem"`
	Collections []ovfCollection `xml:"VirtualSystemCollection"`
	Properties  []ovfSetting    `xml:"ProductSection>Property"`
}

type ovfFile struct {
	ID        string `xml:"id,attr"`
	Href      string `xml:"href,attr"`
	Size      string `xml:"size,attr"`
	ChunkSize string `xml:"chunkSize,attr"`
}

type ovfDisk struct {
	ID       string `xml:"diskId,attr"`
	File     string `xml:"fileRef,attr"`
	Parent   string `xml:"parentRef,attr"`
	Capacity string `xml:"capacity,attr"`
	Units    string `xml:"capacityAllocationUnits,attr"`
}

type ovfSystem struct {
	ID   string `xml:"id,attr"`
	Name string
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
		UUID     string  `xml:"uuid,attr"`
		Adapters []struct {
			Enabled string `xml:"enabled,attr"`
			MAC     string `xml:"MACAddress,attr"`
		} `xml:"Hardware>Network>Adapter"`
	}
}

type ovfHardware struct {
	Items       []ovfItem    `xml:"Item"`
	Storage     []ovfItem    `xml:"StorageItem"`
	Ethernet    []ovfItem    `xml:"EthernetPortItem"`
	Config      []ovfSetting `xml:"Config"`
	ExtraConfig []ovfSetting `xml:"ExtraConfig"`
}

type ovfItem struct {
	// The deployment options that include the item; empty means all.
	Options                                      string `xml:"configuration,attr"`
	InstanceID, Parent, Address, AddressOnParent string
	ResourceType, ResourceSubType, HostResource  string
	VirtualQuantity, AllocationUnits, Connection string
}

type ovfSetting struct {
	Key    string `xml:"key,attr"`
	Value  string `xml:"value,attr"`
	Values []struct {
		Options string `xml:"configuration,attr"`
		Value   string `xml:"value,attr"`
	} `xml:"Value"`
}

type ovfKind struct {
	Type string `xml:"type,attr"`
}

// parseDescriptor reads a descriptor, which must have exactly one machine. If it offers several deployment options
// (variants of the machine), the default is used.
func parseDescriptor(r io.Reader) (*descriptor, error) {
	var e ovfEnvelope
	if err := decodeOVF(r, &e); err != nil {
		return nil, fmt.Errorf("it is not valid XML of at most %d MiB (%.100s)", maxDescriptor>>20, err)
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
	if d.disks, root, err = e.resolve(items, s.Properties); err != nil {
		return nil, err
	}

	// Mica's exports name an IDE controller for other hypervisors, but their guests may have only virtio drivers.
	d.Virtio = strings.Contains(strings.ToLower(s.item(root.Parent).ResourceSubType), "virtio") || s.Info == exportedByMica
	return d, nil
}

// allSystems returns the machines of a collection and its nested collections. A single machine inherits the
// collection's properties.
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

// item returns the hardware item with an instance ID, or the zero value.
func (s *ovfSystem) item(id string) ovfItem {
	for _, item := range s.Hardware[0].Items {
		if item.InstanceID == id {
			return item
		}
	}
	return ovfItem{}
}

// windowsIDs are the values of CIM_OperatingSystem.OSType for Windows 2000 to Windows 7. Descriptors identify later
// versions by name.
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
