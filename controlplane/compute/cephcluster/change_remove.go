package cephcluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/ceph"
)

// osd returns a disk's OSD. Its ID is -1 if it is unknown.
func (e *editor) osd(d ceph.Disk) ceph.OSD {
	if e.Report != nil {
		if osd, exists := e.Report.OSDs[d.UUID]; exists {
			return osd
		}
	}
	return ceph.OSD{ID: -1}
}

func (e *editor) findDisk(m *ceph.Member, name string) (found *ceph.Disk, err error) {
	for n, d := range m.Disks {
		if !slices.Contains([]string{e.Nodes[m.Name].DeviceOf(d), d.Path, fmt.Sprint("osd.", e.osd(d).ID)}, name) {
			continue
		}
		if found != nil {
			return nil, fmt.Errorf("two disks of %s have had the name %s; name the OSD instead, such as osd.0", m.Name, name)
		}
		found = &m.Disks[n]
	}
	if found == nil {
		return nil, fmt.Errorf("%s is not one of Ceph's disks on %s; see `mica storage ceph status`", apierr.Clip(name), m.Name)
	}
	return found, nil
}

func (e *editor) remove(ctx context.Context) error {
	m := e.layout.Member(e.Host)
	if m == nil {
		return e.removeReturned(ctx)
	}
	if e.OldDisk != "" {
		d, err := e.findDisk(m, e.OldDisk)
		if err != nil {
			return err
		}
		return e.removeDisk(d)
	}

	_, answers := e.Nodes[m.Name]
	switch h := e.Hosts[m.Name]; {
	case answers && e.Lost:
		return fmt.Errorf("%s is up, so it is not lost", m.Name)
	case !answers && !e.Lost:
		return fmt.Errorf("%s does not answer; start it, or add --lost if it will not return", m.Name)
	case e.Nodes[m.Name].Serving && (h.HasVolumes || !h.Cordoned):
		return fmt.Errorf("%s stores its volumes in Ceph; run `mica host retire %[1]s` first", m.Name)
	}
	m.Leaving, m.Lost = true, e.Lost
	for n := range m.Disks {
		if err := e.removeDisk(&m.Disks[n]); err != nil {
			return err
		}
	}
	return nil
}

func (e *editor) removeDisk(d *ceph.Disk) error {
	switch {
	case e.Report == nil:
		return errors.New("the monitors of Ceph do not answer, so Mica cannot tell whether a removal is safe")
	case e.Lost && e.osd(*d).Up:
		return fmt.Errorf("the OSD on %s is up, so it is not lost", d.Node)
	case e.Lost || e.osd(*d).ID < 0:
		d.State = ceph.Lost
	default:
		d.State = ceph.Leaving
	}
	e.removes = append(e.removes, d.UUID)
	return nil
}

// removeReturned cleans up a lost member that has joined the cloud again as a new host.
func (e *editor) removeReturned(ctx context.Context) error {
	h, has, err := e.inspect(ctx, "")
	if err != nil || has.Layout == nil || has.Layout.FSID != e.layout.FSID || e.layout.Member(has.Name) != nil || e.OldDisk != "" {
		return cmp.Or(err, fmt.Errorf("%s is not a member of Ceph; `mica storage ceph status` has the members' names", apierr.Clip(e.Host)))
	}
	e.layout.Members = append(e.layout.Members, ceph.Member{Host: h.ID, Name: has.Name, Address: h.Underlay, Leaving: true, Lost: true})
	e.Nodes[has.Name] = ceph.Node{Configured: true, Serving: h.Storage != ""}
	return nil
}

// checkRemainder fails unless the disks that stay can hold three copies of all data, below Ceph's warning level of 85%.
func (e *editor) checkRemainder() error {
	l := e.layout
	drains := l.Count(func(m ceph.Member) bool {
		return slices.ContainsFunc(m.Disks, func(d ceph.Disk) bool { return d.State == ceph.Leaving && slices.Contains(e.removes, d.UUID) })
	})
	switch hosts := l.Count(ceph.Member.Stores); {
	case hosts == 0:
		return errors.New("that is Ceph's last disk; to remove the whole cluster, run `mica storage ceph remove --all`")
	case !l.Ready || drains == 0:
		return nil
	case hosts < ceph.Copies:
		return errors.New("the three copies need disks on three hosts; add another disk first, or use `mica storage ceph replace`")
	}

	oneCopy, room := e.Report.UsedMiB/ceph.Copies, int64(0)
	for _, m := range l.Members {
		var size int64
		for _, d := range m.Disks {
			if d.Stays() {
				size += d.SizeMiB
			}
		}
		room += min(size*85/100, oneCopy)
	}
	if room < ceph.Copies*oneCopy {
		return fmt.Errorf("the remaining disks are too small for three copies of %.1f GiB; add a disk first", float64(oneCopy)/1024)
	}
	return nil
}

func (e *editor) dissolve() error {
	l := &e.layout
	if name := bucketIn(e.view, *l); name != "" {
		return fmt.Errorf("the bucket %s is in Ceph; delete it, or move it with `mica bucket move`", name)
	}
	for h := range store.Hosts.List(e.view) {
		if v := store.VolumesByHost.First(e.view, h.ID); v != nil && h.Storage == l.Storage() {
			return fmt.Errorf("the volume %s is in Ceph; create a snapshot of it if you need its data, and delete it", v.ID)
		}
	}

	for n, m := range l.Members {
		_, answers := e.Nodes[m.Name]
		if !answers && !e.Lost && !m.Lost {
			return fmt.Errorf("%s does not answer; start it, or add --lost if it will not return", m.Name)
		}
		l.Members[n].Leaving, l.Members[n].Lost = true, !answers
	}
	l.Dissolving = true
	e.preview.Notes = append(e.preview.Notes, "this destroys all that is still in Ceph, including your own pools and the images that a restore has set aside")
	return nil
}
