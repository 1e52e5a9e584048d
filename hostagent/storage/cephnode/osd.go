package cephnode

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/internal/ceph"
)

// claim records that Mica has begun to erase a disk.
type claim struct {
	Identity string // see identity
	OSD      string // the number of its OSD
	Prepared bool   // the OSD may have data, so the disk is never erased again
	Started  bool
}

func (n *Node) createOSD(ctx context.Context, d ceph.Disk) error {
	if !n.state.Load().Claims[d.UUID].Prepared {
		if err := n.prepareOSD(ctx, d); err != nil {
			return err
		}
	}
	c := n.state.Load().Claims[d.UUID]
	osd := daemon{"osd", c.OSD}
	if err := n.system.activate(ctx, osd, d.UUID); err != nil {
		return err
	}
	if err := n.start(ctx, osd); err != nil {
		return err
	}

	var now ceph.OSD
	err := await(ctx, osd, func(ctx context.Context) bool {
		if r, err := report(ctx); err == nil {
			now = r.OSDs[d.UUID]
		}
		return now.Up
	})
	if err == nil && !now.Weighted { // its removal was canceled
		err = commands(ctx, fmt.Sprintf("osd crush reweight osd.%d %f", now.ID, float64(d.SizeMiB)/(1<<20)))
	}
	if err != nil {
		return err
	}
	c.Started = true
	return n.edit(func(s *state) { s.Claims[d.UUID] = c })
}

// prepareOSD erases a disk and formats it. It first undoes an interrupted attempt, whose OSD has never run.
func (n *Node) prepareOSD(ctx context.Context, d ceph.Disk) error {
	c, again := n.state.Load().Claims[d.UUID]
	r, err := report(ctx)
	if err != nil {
		return err
	}
	if osd, exists := r.OSDs[d.UUID]; exists && !again {
		return fmt.Errorf("osd.%d exists, but this host has no record of it; remove the disk", osd.ID)
	} else if exists {
		c.OSD = strconv.Itoa(osd.ID)
		if err := cmp.Or(n.dismantle(ctx, d.UUID, c), commands(ctx, "osd purge "+c.OSD+" --yes-i-really-mean-it")); err != nil {
			return err
		}
	} else if err := n.system.release(ctx, d.UUID); err != nil {
		return err
	}

	now, err := describeDisk(ctx, d.Path)
	if err != nil {
		return err
	}
	now.Node = d.Node
	if now != d.Device && c.Identity != identity(now) {
		return fmt.Errorf("the disk has changed since you confirmed it, and was not erased; run `mica storage ceph remove %s %s`, and add it again",
			n.member().Name, d.Node)
	}
	c = claim{Identity: identity(now)}
	if err := n.edit(func(s *state) { s.Claims[d.UUID] = c }); err != nil {
		return err
	}
	if err := erase(ctx, d.Path); err != nil {
		return err
	}
	if err := n.system.prepare(ctx, d.Path, d.UUID); err != nil {
		return err
	}

	failpoint.Hit("ceph.prepared")
	if r, err = report(ctx); err != nil {
		return err
	}
	osd, exists := r.OSDs[d.UUID]
	if !exists {
		return fmt.Errorf("the monitors do not know the new OSD %s", d.UUID)
	}
	c.OSD, c.Prepared = strconv.Itoa(osd.ID), true
	return n.edit(func(s *state) { s.Claims[d.UUID] = c })
}

// removeOSD finds an OSD by its UUID, because Ceph reuses numbers.
func (n *Node) removeOSD(ctx context.Context, s ceph.Step) error {
	r, err := report(ctx)
	if err != nil {
		return err
	}
	osd, exists := r.OSDs[s.Disk.UUID]
	id := strconv.Itoa(osd.ID)
	switch {
	case !exists:
		return nil
	case s.Op == ceph.DrainOSD:
		return commands(ctx, "osd crush reweight osd."+id+" 0")
	case !s.Force:
		if err := commands(ctx, "osd safe-to-destroy "+id); err != nil {
			return err
		}
	}

	// The directory goes before the number is free for another OSD.
	if c, here := n.state.Load().Claims[s.Disk.UUID]; here {
		if err := n.removeDirectory(ctx, id, s.Disk.UUID); err != nil {
			return err
		}
		c.OSD = ""
		if err := n.edit(func(now *state) { now.Claims[s.Disk.UUID] = c }); err != nil {
			return err
		}
	}
	if err := commands(ctx, "osd down "+id, "osd purge "+id+" --yes-i-really-mean-it"); err != nil {
		return err
	}
	_ = commands(ctx, "osd crush rm "+osd.Host) // Ceph refuses that while the host has other OSDs
	return nil
}

// removeDirectory stops an OSD for good. Its disk keeps its data.
func (n *Node) removeDirectory(ctx context.Context, id, uuid string) error {
	if id == "" {
		return nil
	}
	osd := daemon{"osd", id}
	if other, err := os.ReadFile(osd.dir() + "/fsid"); err == nil && len(other) > 0 && !strings.HasPrefix(string(other), uuid) {
		return nil
	}
	if err := n.stop(ctx, osd); err != nil {
		return err
	}
	if err := n.system.deactivate(ctx, osd, uuid); err != nil {
		return err
	}
	return os.RemoveAll(osd.dir())
}

func (n *Node) dismantle(ctx context.Context, uuid string, c claim) error {
	if err := n.removeDirectory(ctx, c.OSD, uuid); err != nil {
		return err
	}
	return n.system.release(ctx, uuid)
}

// releaseDisk frees the disk of a removed OSD for other uses. It does not overwrite the data.
func (n *Node) releaseDisk(ctx context.Context, uuid string) error {
	if err := n.dismantle(ctx, uuid, n.state.Load().Claims[uuid]); err != nil {
		return err
	}
	return n.edit(func(s *state) { delete(s.Claims, uuid) })
}
