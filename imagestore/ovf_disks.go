package imagestore

import (
	"fmt"
	"math"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// resourceDisk is the ResourceType that marks a hardware item as a hard disk in an OVF descriptor (a VM's settings in
// XML).
const resourceDisk = "17"

// disks returns the machine's disks: first those in its boot order, then the others by controller type, controller and
// slot on the controller. Controller types are ordered by their first disk in the descriptor.
func (s *ovfSystem) disks() ([]ovfItem, error) {
	listed := slices.DeleteFunc(slices.Clone(s.Hardware[0].Items), func(i ovfItem) bool { return strings.TrimSpace(i.ResourceType) != resourceDisk })
	if len(listed) > 4*MaxDisks { // only bounds the work here; the import enforces MaxDisks later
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
		bus, _ := strconv.Atoi(controller.Address) // both addresses are optional, and default to 0
		port, _ := strconv.Atoi(disk.AddressOnParent)
		positions[disk] = []int{boots, slices.Index(kinds, controller.ResourceType), bus, port}
	}
	slices.SortStableFunc(listed, func(a, b ovfItem) int { return slices.Compare(positions[a], positions[b]) })
	return listed, nil
}

// resolveDisks finds the disk that each hardware item refers to. It returns the disks with the boot disk first, and as
// root the boot disk's item. properties are the machine's settings, to which a disk's capacity may refer.
func (e *ovfEnvelope) resolveDisks(items []ovfItem, properties []ovfSetting) (disks []describedDisk, root ovfItem, err error) {
	// Some exporting programs list a disk that no hardware item refers to. Such disks go to the items that name no
	// disk.
	spare := slices.DeleteFunc(slices.Clone(e.Disks), func(d ovfDisk) bool {
		return slices.ContainsFunc(items, func(i ovfItem) bool { return resourceID(i) == d.ID })
	})
	if len(items) == 0 {
		items = make([]ovfItem, min(len(spare), MaxDisks+1))
	}

	var seen []string
	hasRoot := false
	for _, item := range items {
		var d ovfDisk
		id := resourceID(item)
		at := slices.IndexFunc(e.Disks, func(d ovfDisk) bool { return d.ID == id })
		switch {
		case id == "" && item.VirtualQuantity != "":
			d = ovfDisk{ID: item.InstanceID, Capacity: item.VirtualQuantity, Units: item.AllocationUnits}
		case id == "" && len(spare) > 0:
			d, spare = spare[0], spare[1:]
		case id == "", slices.Contains(seen, id): // an empty slot, or a disk that an earlier item also refers to
			continue
		case strings.Contains(item.HostResource, "/file/"):
			d = ovfDisk{ID: id, File: id}
		case at < 0:
			return nil, root, fmt.Errorf("it does not define the disk %.80q", id)
		default:
			d = e.Disks[at]
		}

		disk, err := e.describe(d, properties)
		if err != nil {
			return nil, root, err
		}
		disk.controller = item.Parent
		if disk.file != "" && slices.ContainsFunc(disks, func(other describedDisk) bool { return other.file == disk.file }) {
			return nil, root, fmt.Errorf("two of its disks have the same file %.80q", disk.file)
		}
		if disk.file != "" { // VMware vCenter lets several items name one empty disk, and means a new disk for each
			seen = append(seen, id)
		}

		// Boot from the first disk that has a file. An empty disk cannot boot, even if it comes first.
		if !hasRoot && disk.file != "" {
			disks, root, hasRoot = slices.Insert(disks, 0, disk), item, true
		} else {
			disks = append(disks, disk)
		}
	}
	return disks, root, nil
}

// resourceID returns the ID in an item's reference, which is ovf:/disk/ID or ovf:/file/ID. OVF 0.9 omits the scheme.
func resourceID(item ovfItem) string {
	reference := strings.TrimSpace(item.HostResource)
	return reference[strings.LastIndex(reference, "/")+1:]
}

// describe finds the file of a disk, or the capacity of an empty disk.
func (e *ovfEnvelope) describe(d ovfDisk, properties []ovfSetting) (describedDisk, error) {
	if d.Parent != "" {
		return describedDisk{}, fmt.Errorf("the disk %.80q contains only the changes to another disk", d.ID)
	}
	if d.File == "" {
		capacity, ok := d.capacityBytes(properties)
		if !ok {
			return describedDisk{}, fmt.Errorf("the empty disk %.80q has no valid capacity", d.ID)
		}
		return describedDisk{capacity: capacity}, nil
	}

	at := slices.IndexFunc(e.Files, func(f ovfFile) bool { return f.ID == d.File && f.Href != "" })
	if at < 0 {
		return describedDisk{}, fmt.Errorf("it does not name the file of the disk %.80q", d.ID)
	}
	disk := describedDisk{file: e.Files[at].Href}
	if capacity, ok := d.capacityBytes(properties); ok {
		disk.capacity = capacity
	}
	size, _ := strconv.ParseInt(e.Files[at].Size, 10, 64) // Size and ChunkSize are optional
	each, _ := strconv.ParseInt(e.Files[at].ChunkSize, 10, 64)
	if size > 0 && each > 0 {
		disk.chunks = (size-1)/each + 1
	}
	return disk, nil
}

// byteUnitsPattern matches the units of a capacity, such as "byte * 2^30" or "byte*1024*1024", once spaces are removed.
// An empty text means bytes.
var byteUnitsPattern = regexp.MustCompile(`^(?:byte(?:\*2\^(\d\d?)|(?:\*1024){1,4})?)?$`)

// capacityBytes returns the disk's capacity, or false if it is invalid. A capacity of the form ${KEY} stands for the
// value of that key in properties.
func (d ovfDisk) capacityBytes(properties []ovfSetting) (int64, bool) {
	text := d.Capacity
	for _, p := range properties {
		if d.Capacity == "${"+p.Key+"}" {
			text = p.Value
		}
	}
	n, err := strconv.ParseInt(text, 10, 64)
	units := byteUnitsPattern.FindStringSubmatch(strings.ReplaceAll(d.Units, " ", ""))
	if err != nil || n <= 0 || units == nil {
		return 0, false
	}
	shift, _ := strconv.Atoi(units[1])
	shift += 10 * strings.Count(d.Units, "1024")
	return n << shift, n <= math.MaxInt64>>shift
}

// paths returns the possible spellings of the disk's file name. An href should be URL-escaped, but VirtualBox does not
// escape it.
func (d describedDisk) paths() []string {
	if d.file == "" {
		return nil
	}
	if unescaped, err := url.PathUnescape(d.file); err == nil && unescaped != d.file {
		return []string{d.file, unescaped}
	}
	return []string{d.file}
}

// hasFile reports whether an archive member, given by its base name, is the disk's file.
func (d describedDisk) hasFile(member string) bool {
	return slices.ContainsFunc(d.paths(), func(p string) bool { return path.Base(p) == member })
}
