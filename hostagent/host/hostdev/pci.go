package hostdev

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// function is a PCI function.
type function struct {
	address, dir    string
	class           string // base class and subclass, as four hex digits
	vendor, product string
	subsystem       string
	driver          string
}

func readFunction(dir string) function {
	id := func(name string) string { return strings.TrimPrefix(read(dir, name), "0x") }
	return function{
		address: filepath.Base(dir), dir: dir, class: (id("class") + "0000")[:4], vendor: id("vendor"), product: id("device"),
		subsystem: id("subsystem_vendor") + ":" + id("subsystem_device"), driver: linkName(dir, "driver"),
	}
}

// The classes are those of the PCI Code and ID Assignment Specification.
const (
	classISABridge = "0601"
	classPCIBridge = "0604"
)

// classNames describe a function that udev's hardware database does not know.
var classNames = map[string]string{
	"01": "Storage controller", "02": "Network controller", "03": "Display controller", "04": "Multimedia device",
	"07": "Communication controller", "0c": "Serial bus controller", "0d": "Wireless controller", "12": "Accelerator",
}

func (f function) baseClass() string { return f.class[:2] }
func (f function) bridge() bool      { return f.baseClass() == "06" }
func (f function) gpu() bool         { return f.baseClass() == "03" || f.baseClass() == "12" }
func (f function) network() bool     { return f.baseClass() == "02" || f.baseClass() == "0d" }

// platform reports whether the function is a part of the processor or the board: a memory controller, an interrupt
// controller, an IOMMU or a performance counter. A server has hundreds. Google's Coral accelerator has the class 0880 too.
func (f function) platform() bool {
	const intel, amd = "8086", "1022"
	return (f.vendor == intel || f.vendor == amd) && slices.Contains([]string{"05", "08", "11", "13"}, f.baseClass())
}

func (f function) slot() string {
	slot, _, _ := strings.Cut(f.address, ".")
	return slot
}

func (f function) identity() string { return f.vendor + ":" + f.product + ":" + f.subsystem }

// memoryMiB adds up the function's six base address registers.
func (f function) memoryMiB() int64 {
	var size uint64
	lines := strings.Split(read(f.dir, "resource"), "\n")
	for _, line := range lines[:min(len(lines), 6)] {
		var start, end uint64
		if _, err := fmt.Sscanf(line, "0x%x 0x%x", &start, &end); err == nil && end > start {
			size += end - start + 1
		}
	}
	return int64(size >> 20)
}

// addressBits returns the width of the addresses that an Intel IOMMU translates for the function: the field MGAW of its
// capability register (VT-d specification, 11.4.2). Other IOMMUs do not publish a width, and the result is 0.
func (f function) addressBits() int {
	capability, err := strconv.ParseUint(read(f.dir, "iommu", "intel-iommu", "cap"), 16, 64)
	if err != nil {
		return 0
	}
	return int(capability>>16&0x3f) + 1
}

func (l Linux) describe(f function) string {
	known := l.udev("+pci:" + f.address)
	return text(known["ID_VENDOR_FROM_DATABASE"],
		cmp.Or(known["ID_MODEL_FROM_DATABASE"], cmp.Or(classNames[f.baseClass()], "PCI device")+" "+f.vendor+":"+f.product))
}

// pciUnits returns a unit for each IOMMU group. Without an IOMMU it returns a refused unit for each slot.
func (l Linux) pciUnits() ([]*unit, error) {
	all, err := l.entries("sys/bus/pci/devices")
	groups := map[string][]function{}
	for _, e := range all {
		f := readFunction(e.dir)
		group := cmp.Or(linkName(f.dir, "iommu_group"), f.slot())
		groups[group] = append(groups[group], f)
	}
	var out []*unit
	for _, group := range slices.Sorted(maps.Keys(groups)) {
		members := slices.DeleteFunc(slices.Clone(groups[group]), function.bridge)
		// The first member that is not the platform's describes the unit.
		if main := slices.IndexFunc(members, func(f function) bool { return !f.platform() }); main >= 0 {
			u := l.pciUnit(members, members[main])
			u.checkGroup(groups[group])
			out = append(out, u)
		}
	}
	return out, err
}

func (l Linux) pciUnit(members []function, main function) *unit {
	r := &agentpb.HostDevice{
		Kind: PCI, Id: members[0].address, Vendor: main.vendor, Product: main.product, Subsystem: main.subsystem,
		Description: l.describe(main), NumaNode: int32(readInt(-1, main.dir, "numa_node")),
	}
	u := &unit{Device: Device{Report: r}}
	var identities []string
	for _, f := range members {
		r.Members, u.dirs = append(r.Members, f.address), append(u.dirs, f.dir)
		identities = append(identities, f.address+"="+f.identity())
		for _, name := range []string{f.address, f.slot()} {
			r.Aliases = append(r.Aliases, name, strings.TrimPrefix(name, "0000:")) // lspci omits the domain
		}
		r.Gpu, r.Network = r.Gpu || f.gpu(), r.Network || f.network()
		u.Guest.MMIOMiB += f.memoryMiB()
		if card := resolve(f.dir, "physfn"); card != "" {
			r.VirtualFunction, u.through = true, append(u.through, card)
		}
	}
	slices.Sort(r.Aliases)
	r.Aliases = slices.DeleteFunc(slices.Compact(r.Aliases), func(name string) bool { return name == r.Id })
	r.Identity, u.Guest.PCI = strings.Join(identities, ","), r.Members
	u.Guest.AddressBits = main.addressBits() // a group has one IOMMU
	return u
}

// checkGroup refuses a group that the IOMMU does not isolate, or that has a function which the host needs.
func (u *unit) checkGroup(group []function) {
	for _, f := range group {
		switch {
		case linkName(f.dir, "iommu_group") == "", read(f.dir, "iommu_group", "name") == "vfio-noiommu":
			u.refuse("it is in no IOMMU group; enable VT-d or AMD-Vi in the firmware, and on Intel boot with intel_iommu=on")
		case f.class == classISABridge, f.bridge() && f.class != classPCIBridge && f.driver != "":
			u.refuse("its IOMMU group includes %s, which is a part of the host's chipset", f.address)
		case read(f.dir, "boot_vga") == "1" && !strings.Contains(f.driver, "vfio"):
			u.refuse("the host uses it: %s is the host's screen; to give the screen up, bind it to vfio-pci when the host boots", f.address)
		case readInt(0, f.dir, "sriov_numvfs") > 0:
			u.refuse("%s is divided into virtual functions; offer those, or remove them", f.address)
		}
	}
}

// mdevUnits returns the mediated devices that the operator has created.
func (l Linux) mdevUnits() ([]*unit, error) {
	all, err := l.entries("sys/bus/mdev/devices")
	var out []*unit
	for _, e := range all {
		parent, kind := readFunction(filepath.Dir(e.dir)), text(linkName(e.dir, "mdev_type"))
		u := &unit{dirs: []string{e.dir}, Device: Device{
			Report: &agentpb.HostDevice{
				Kind: MDev, Id: e.name, Identity: parent.address + "=" + parent.identity() + "," + kind, Vendor: parent.vendor, Product: kind,
				Description: text(cmp.Or(read(e.dir, "mdev_type", "name"), kind), "on", parent.address),
				NumaNode:    int32(readInt(-1, parent.dir, "numa_node")), Gpu: parent.gpu(),
			},
			// A mediated device is no larger than its parent card.
			Guest: hypervisor.HostDevice{MDev: e.name, MMIOMiB: parent.memoryMiB(), AddressBits: parent.addressBits()},
		}}
		if api := text(read(e.dir, "mdev_type", "device_api")); api != "vfio-pci" {
			u.refuse("its device API is %q, and Mica supports only vfio-pci", api)
		}
		out = append(out, u)
	}
	return out, err
}
