package hostdev

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// blockDevice is a disk or a drive of the host. Loop, RAID and device-mapper devices are not listed.
type blockDevice struct {
	name string // such as sda
	// dirs are its directory in /sys/devices, and then those of its NVMe controllers.
	dirs  []string
	parts []entry // the whole disk, and then its partitions
	use   string  // a sentence that says how the host uses it; empty if it does not
}

func (d *blockDevice) node() string { return "/dev/" + d.name }

var nvmeController = regexp.MustCompile(`^nvme\d+$`)

func (l Linux) blockDevices() ([]*blockDevice, error) {
	all, err := l.entries("sys/block")
	if err != nil {
		return nil, err
	}
	var out []*blockDevice
	for _, e := range all {
		device := resolve(e.dir, "device")
		if device == "" || read(e.dir, "hidden") == "1" {
			continue
		}
		d := &blockDevice{name: e.name, dirs: []string{e.dir}, parts: []entry{e}}
		// With NVMe multipath, which is the default, a disk is below a virtual subsystem and not below its controller.
		for _, name := range names(device, "nvme") {
			if dir := resolve(device, name); dir != "" && nvmeController.MatchString(name) {
				d.dirs = append(d.dirs, dir)
			}
		}
		for _, name := range names(e.dir, e.name) {
			d.parts = append(d.parts, entry{name, filepath.Join(e.dir, name)})
		}
		out = append(out, d)
	}
	return out, l.findUses(out)
}

const byID = "/dev/disk/by-id"

// stableNames returns the links in /dev/disk/by-id by the name of their block device, the best link first.
func (l Linux) stableNames() map[string][]string {
	out := map[string][]string{}
	for _, name := range names(l.path(byID), "") {
		// LVM's link comes from the disk's content, which a guest writes.
		if !strings.HasPrefix(name, "lvm-") && name == text(name) && !strings.Contains(name, " ") {
			device := linkName(l.path(byID, name))
			out[device] = append(out[device], byID+"/"+name)
		}
	}
	// The order is fixed, so that a new kind of link does not change an ID. ata- precedes wwn-, because USB enclosures
	// often share one worldwide name.
	rank := func(path string) int {
		for i, prefix := range []string{"ata-", "wwn-", "nvme-eui."} {
			if strings.HasPrefix(path, byID+"/"+prefix) {
				return i
			}
		}
		return 3
	}
	for _, links := range out {
		slices.SortFunc(links, func(a, b string) int { return cmp.Or(rank(a)-rank(b), len(a)-len(b), cmp.Compare(a, b)) })
	}
	return out
}

// remoteDisk matches the directories of disks on iSCSI, Fibre Channel and NVMe over Fabrics.
var remoteDisk = regexp.MustCompile(`/(session\d+|rport-[^/]+|nvme-fabrics)/`)

func (l Linux) diskUnits(disks []*blockDevice) []*unit {
	const scsiCDROM = "5"
	links, byIdentity := l.stableNames(), map[string]*unit{}
	var out []*unit
	for _, d := range disks {
		dir := d.dirs[0]
		if readInt(0, dir, "size") == 0 || read(dir, "device", "type") == scsiCDROM {
			continue
		}
		u := l.diskUnit(d, links[d.name])
		switch {
		case d.use != "": // protect gives this more useful reason
		case len(links[d.name]) == 0:
			u.refuse("it has no name in %s, so Mica cannot recognize it after a reboot", byID)
		case read(dir, "ro") == "1":
			u.refuse("it is read-only")
		case slices.ContainsFunc(d.dirs, remoteDisk.MatchString):
			u.refuse("it is network storage, which another host could give to a second guest")
		}
		if twin := byIdentity[u.Report.Identity]; twin != nil && u.Report.Serial != "" {
			const reason = "another disk has the same model and serial number, so Mica cannot tell them apart"
			u.refuse(reason)
			twin.refuse(reason)
		}
		byIdentity[u.Report.Identity] = u
		out = append(out, u)
	}
	return out
}

func (l Linux) diskUnit(d *blockDevice, links []string) *unit {
	const sectorsPerMiB, maxVirtioSerial = 2048, 20
	dir := d.dirs[0]
	known := l.udev("b" + read(dir, "dev"))
	names := append(slices.Clone(links), d.node())
	r := &agentpb.HostDevice{
		Kind: Disk, Id: names[0], Aliases: names[1:], SizeMib: readInt(0, dir, "size") / sectorsPerMiB, NumaNode: -1,
		Vendor: text(known["ID_VENDOR"]), Product: text(cmp.Or(known["ID_MODEL"], read(dir, "device", "model"))),
		Serial: word(cmp.Or(known["ID_SERIAL_SHORT"], read(dir, "device", "serial"), read(dir, "serial"))),
	}
	// The namespaces of an NVMe drive, and the slots of a card reader, share a serial number.
	_, lun, _ := strings.Cut(known["ID_INSTANCE"], ":")
	r.Identity = strings.Join([]string{r.Product, r.Serial, cmp.Or(read(dir, "nsid"), lun)}, ":")
	r.Description = text(cmp.Or(r.Product, "Disk"), fmt.Sprintf("(%.1f GiB)", float64(r.SizeMib)/1024))
	return &unit{dirs: d.dirs[:1], through: d.dirs[1:], Device: Device{Report: r, Guest: hypervisor.HostDevice{
		Disk: r.Id, Serial: r.Serial[max(len(r.Serial)-maxVirtioSerial, 0):],
		LogicalBlock:  int(readInt(0, dir, "queue", "logical_block_size")),
		PhysicalBlock: int(readInt(0, dir, "queue", "physical_block_size")),
	}}}
}
