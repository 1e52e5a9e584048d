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

// addDisks adds all volumes except CDs. Only the first disk is bootable.
func addDisks(d *libvirtxml.Domain, spec hypervisor.Spec) {
	d.IOThreads = uint(spec.IOThreads)
	for i, v := range spec.Disks {
		if v.IsCD() {
			continue
		}
		disk := newDisk(v, freeDiskName(d.Devices.Disks, v.Name))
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

// newDisk returns a volume as a virtio disk with a device name such as vda. It states the format of the volume's file
// and of its backing files, so that libvirt and QEMU never guess a format from data that a guest has written.
//
// Cache "writeback" uses the host's page cache, so guests of the same image share its pages. A guest's flush still
// causes an fsync. Discard "unmap" frees the host's space when the guest trims blocks.
func newDisk(v hypervisor.Disk, name string) libvirtxml.DomainDisk {
	// If the host's storage is full, pause the guest ("enospace") instead of giving it I/O errors. If the disk's data
	// is still being loaded from a Network Block Device (NBD) server, pause on every error ("stop"), because an outage
	// of that server is temporary.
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
		Source:       diskSource(v),
		BackingStore: backingChain(v.Backing),
		Target:       &libvirtxml.DomainDiskTarget{Dev: name, Bus: "virtio"},
		Serial:       v.Serial,
		IOTune:       ioTune(v.Shape),
	}
}

// diskSource returns the XML element that says where a volume's data is: in a file, or in a Ceph block device (RBD).
func diskSource(v hypervisor.Disk) *libvirtxml.DomainDiskSource {
	s := &libvirtxml.DomainDiskSource{Encryption: luksEncryption(v.Path, v.Passphrase)}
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

// ioTune returns the element with which QEMU throttles a disk, or nil if the disk has no limits.
func ioTune(s hypervisor.Shape) *libvirtxml.DomainDiskIOTune {
	if s.IOPS == 0 && s.ThroughputMiB == 0 {
		return nil
	}
	t := &libvirtxml.DomainDiskIOTune{TotalIopsSec: uint64(s.IOPS), TotalBytesSec: uint64(s.ThroughputMiB) << 20}
	if s.IOPS != 0 {
		t.SizeIopsSec = ioOperationSize
	}
	return t
}

// ioOperationSize is the largest read or write that EC2 counts as one operation.
const ioOperationSize = 256 << 10

// resizeAndThrottle returns the libvirt call that applies the wanted I/O limits and size to the attached disk have. The
// guest's XML does not contain the disk's current size, so the call asks QEMU for it.
func resizeAndThrottle(have libvirtxml.DomainDisk, want hypervisor.Shape) plugCall {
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

		// A broken bitmap of changed blocks has prevented the resize. Remove it and try again.
		if err := (qmp{l, dom}).dropBrokenBitmaps(); err != nil {
			return err
		}
		return l.DomainBlockResize(dom, name, size, golibvirt.DomainBlockResizeBytes)
	}
}

// dropBrokenBitmaps removes the inconsistent dirty bitmaps from a guest's disks. A dirty bitmap marks the blocks
// changed since a backup, and becomes inconsistent if QEMU is killed before saving it. It is then useless and unknown
// to libvirt, and QEMU refuses to resize its disk.
func (q qmp) dropBrokenBitmaps() error {
	var nodes []struct {
		Name    string `json:"node-name"`
		Bitmaps []struct {
			Name         string
			Inconsistent bool
		} `json:"dirty-bitmaps"`
	}
	err := q.execute("query-named-block-nodes", map[string]any{"flat": true}, &nodes)

	for _, n := range nodes {
		for _, b := range n.Bitmaps {
			if b.Inconsistent {
				err = errors.Join(err, q.execute("block-dirty-bitmap-remove", map[string]any{"node": n.Name, "name": b.Name}, nil))
			}
		}
	}
	return err
}

// virtioDiskName matches the valid names of a virtio disk.
var virtioDiskName = regexp.MustCompile(`^vd[a-z]{1,2}$`)

// freeDiskName returns the wanted name if it is valid and unused, and otherwise the first unused name.
func freeDiskName(have []libvirtxml.DomainDisk, want string) string {
	free := func(name string) bool {
		return !slices.ContainsFunc(have, func(d libvirtxml.DomainDisk) bool { return d.Target != nil && d.Target.Dev == name })
	}

	if virtioDiskName.MatchString(want) && free(want) {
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

// backingChain returns the XML for v and the backing files below it, which supply the blocks that a qcow2 disk has not
// written itself. An empty element ends the chain. Without that element, libvirt would search the last file's header
// for more backing files.
//
// Backing files are shared between guests. Relabel "no" keeps root as their owner. By default, libvirt would give them
// to QEMU's user, and one guest's QEMU could then change the image of others.
func backingChain(v *hypervisor.Disk) *libvirtxml.DomainDiskBackingStore {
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
		BackingStore: backingChain(v.Backing),
	}
}
