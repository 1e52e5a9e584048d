package libvirt

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// disks adds the volumes other than CDs. The guest starts from the first, and from no other.
func disks(d *libvirtxml.Domain, spec hypervisor.Spec) {
	d.IOThreads = uint(spec.IOThreads)
	for i, v := range spec.Disks {
		if v.IsCD() {
			continue
		}
		disk := newDisk(v, freeName(d.Devices.Disks, v.Name))
		if spec.Compatible && !v.Hotplugged {
			disk.Target = nextSATATarget(d)
		} else if !spec.IdleIOThreads {
			disk.Driver.IOThread = nextIOThread(d)
		}
		if i == 0 {
			disk.Boot = &libvirtxml.DomainDeviceBoot{Order: 1}
		}
		d.Devices.Disks = append(d.Devices.Disks, disk)
	}
}

// newDisk is a volume as a virtio disk. The format is said all along the backing chain, and
// its end too: nothing is probed.
//
// The host's page cache is used (writeback): guests' flushes are still fsyncs, and
// guests of one image share its pages. A full disk pauses the guest instead of
// showing it errors, and so does a server that a part of the disk is read from: it comes back.
func newDisk(v hypervisor.Disk, name string) libvirtxml.DomainDisk {
	onWrite, onRead := "enospace", "report"
	if v.Backing != nil && v.Backing.Socket != "" {
		onWrite, onRead = "stop", "stop"
	}
	return libvirtxml.DomainDisk{
		Device: "disk",
		Driver: &libvirtxml.DomainDiskDriver{
			Name: "qemu", Type: v.Format, Cache: "writeback", Discard: "unmap",
			ErrorPolicy: onWrite, RErrorPolicy: onRead,
		},
		Source:       source(v),
		BackingStore: backing(v.Backing),
		Target:       &libvirtxml.DomainDiskTarget{Dev: name, Bus: "virtio"},
		Serial:       v.Serial,
		IOTune:       ioTune(v.Shape),
	}
}

// source is a volume's file, or its image in Ceph.
func source(v hypervisor.Disk) *libvirtxml.DomainDiskSource {
	s := &libvirtxml.DomainDiskSource{Encryption: luks(v.Path, v.Passphrase)}
	if v.Ceph == nil {
		s.File = &libvirtxml.DomainDiskSourceFile{File: v.Path}
		return s
	}
	s.Network = &libvirtxml.DomainDiskSourceNetwork{
		Protocol: "rbd", Name: v.Path, Config: &libvirtxml.DomainDiskSourceNetworkConfig{File: v.Ceph.Config},
		Auth: &libvirtxml.DomainDiskAuth{Username: v.Ceph.User, Secret: &libvirtxml.DomainDiskSecret{Type: "ceph", UUID: cephSecret(v).uuid()}},
	}
	return s
}

// ioTune is how QEMU holds a disk to its limits; nil without any.
func ioTune(s hypervisor.Shape) *libvirtxml.DomainDiskIOTune {
	if s.IOPS == 0 && s.ThroughputMiB == 0 {
		return nil
	}
	t := &libvirtxml.DomainDiskIOTune{TotalIopsSec: uint64(s.IOPS), TotalBytesSec: uint64(s.ThroughputMiB) << 20}
	if s.IOPS != 0 {
		t.SizeIopsSec = operation
	}
	return t
}

// operation is the size up to which EC2 counts a read or a write as one.
const operation = 256 << 10

// shape brings a disk that a guest has to the shape that is wanted; nil if it has it. QEMU knows
// the size alone, so it is asked for that.
func shape(have libvirtxml.DomainDisk, want hypervisor.Shape) plugCall {
	name, limits := have.Target.Dev, cmp.Or(ioTune(want), &libvirtxml.DomainDiskIOTune{})
	return func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
		if now := cmp.Or(have.IOTune, &libvirtxml.DomainDiskIOTune{}); now.TotalIopsSec != limits.TotalIopsSec || now.TotalBytesSec != limits.TotalBytesSec {
			var params []golibvirt.TypedParam
			for field, v := range map[string]uint64{
				golibvirt.DomainBlockIotuneTotalIopsSec: limits.TotalIopsSec, golibvirt.DomainBlockIotuneTotalBytesSec: limits.TotalBytesSec,
				golibvirt.DomainBlockIotuneSizeIopsSec: limits.SizeIopsSec,
			} {
				params = append(params, golibvirt.TypedParam{Field: field, Value: *golibvirt.NewTypedParamValueUllong(v)})
			}
			if err := l.DomainSetBlockIOTune(dom, name, params, uint32(golibvirt.DomainAffectLive)); err != nil {
				return err
			}
		}
		size := uint64(want.SizeGiB) << 30
		if size == 0 {
			return nil
		}
		_, capacity, _, err := l.DomainGetBlockInfo(dom, name, 0)
		if err != nil || capacity >= size {
			return err
		}
		err = l.DomainBlockResize(dom, name, size, golibvirt.DomainBlockResizeBytes)
		if err == nil || !strings.Contains(err.Error(), "is inconsistent") {
			return err
		}
		if err := (qmp{l, dom}).dropBrokenBitmaps(); err != nil {
			return err
		}
		return l.DomainBlockResize(dom, name, size, golibvirt.DomainBlockResizeBytes)
	}
}

// dropBrokenBitmaps removes those that a killed QEMU has left in a guest's disks. They tell nothing, libvirt does not know of
// them, and QEMU resizes no disk that has one.
func (q qmp) dropBrokenBitmaps() error {
	var nodes []struct {
		Name    string `json:"node-name"`
		Bitmaps []struct {
			Name         string
			Inconsistent bool
		} `json:"dirty-bitmaps"`
	}
	err := q.do("query-named-block-nodes", map[string]any{"flat": true}, &nodes)
	for _, n := range nodes {
		for _, b := range n.Bitmaps {
			if b.Inconsistent {
				err = errors.Join(err, q.do("block-dirty-bitmap-remove", map[string]any{"node": n.Name, "name": b.Name}, nil))
			}
		}
	}
	return err
}

// diskName is what a virtio disk can be called.
var diskName = regexp.MustCompile(`^vd[a-z]{1,2}$`)

// freeName returns the wanted name, or the first that no other disk has.
func freeName(have []libvirtxml.DomainDisk, want string) string {
	free := func(name string) bool {
		return !slices.ContainsFunc(have, func(d libvirtxml.DomainDisk) bool { return d.Target != nil && d.Target.Dev == name })
	}
	if diskName.MatchString(want) && free(want) {
		return want
	}
	for n := 0; ; n++ {
		name := "vd" + string(rune('a'+n%26))
		if n >= 26 {
			name = "vd" + string(rune('a'+n/26-1)) + string(rune('a'+n%26))
		}
		if free(name) {
			return name
		}
	}
}

// backing returns a chain that ends in an empty element: without it libvirt would
// look into the file for more. What backs others is shared, so its owner stays root:
// QEMU's user must not come to own, and so to write, an image.
func backing(v *hypervisor.Disk) *libvirtxml.DomainDiskBackingStore {
	if v == nil {
		return &libvirtxml.DomainDiskBackingStore{}
	}
	if v.Socket != "" {
		return &libvirtxml.DomainDiskBackingStore{
			Format: &libvirtxml.DomainDiskFormat{Type: v.Format},
			Source: &libvirtxml.DomainDiskSource{Network: &libvirtxml.DomainDiskSourceNetwork{
				Protocol: "nbd", Name: v.Serial, Hosts: []libvirtxml.DomainDiskSourceHost{{Transport: "unix", Socket: v.Socket}},
			}},
			BackingStore: &libvirtxml.DomainDiskBackingStore{},
		}
	}
	return &libvirtxml.DomainDiskBackingStore{
		Format: &libvirtxml.DomainDiskFormat{Type: v.Format},
		Source: &libvirtxml.DomainDiskSource{File: &libvirtxml.DomainDiskSourceFile{
			File:     v.Path,
			SecLabel: []libvirtxml.DomainDeviceSecLabel{{Model: "dac", Relabel: "no"}},
		}},
		BackingStore: backing(v.Backing),
	}
}
