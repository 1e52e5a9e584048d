package cephcluster

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// cloud has four hosts, whose steps have the effects that a preview assumes.
type cloud struct {
	t  *testing.T
	db store.DB

	mu       sync.Mutex
	world    ceph.World
	layouts  map[string]*ceph.Layout
	contents string // of every unused disk
	steps    int
}

func (c *cloud) Command(_ context.Context, id string, command *agentpb.Command) (*agentpb.Reply, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var r ceph.Request
	require.NoError(c.t, json.Unmarshal(command.GetCeph().Json, &r))
	name := strings.TrimPrefix(id, "id-")
	out := ceph.Response{Node: c.world.Nodes[name], Report: c.world.Report, Layout: c.layouts[name], Name: name}

	switch r.Op {
	case ceph.Inspect:
		out.Device = ceph.Device{Node: r.Disk.Node, Path: r.Disk.Node, SizeMiB: 1000, Contents: c.contents}
	case ceph.MakeKeys:
		out.Keys = r.Layout.NextKeys
		out.Keys.Secrets = map[string]string{ceph.AdminEntity: rand.Text()}
	case ceph.Look:
		if out.Layout == nil || out.Layout.Generation < r.Layout.Generation {
			c.layouts[name] = &r.Layout
		}
	case ceph.ReadReport, ceph.OKToStop:
	default:
		c.world.Apply(r.Step)
		c.steps++
	}
	text, err := json.Marshal(out)
	return &agentpb.Reply{Data: text}, err
}

func (c *cloud) update(change func(*store.Tx) error) {
	require.NoError(c.t, c.db.Update(c.t.Context(), meta, change))
}

// settle has a new leader take each step.
func (c *cloud) settle() Status {
	for again, err := time.Second, error(nil); again > 0; {
		loop := Loop(c)
		loop.Begin()
		again, err = loop.Do(c.t.Context(), c.db, model.CephID, time.Now())
		require.NoError(c.t, err)
	}
	return StatusOf(c.db.Stale())
}

func (c *cloud) change(in Change) Status {
	c.t.Helper()
	p, err := Apply(c.t.Context(), c.db, c, in)
	require.NoError(c.t, err)
	in.Accept, c.steps = p.Digest, 0
	_, err = Apply(c.t.Context(), c.db, c, in)
	require.NoError(c.t, err)

	s := c.settle()
	if c.steps != len(p.Steps) || len(s.Pending) > 0 {
		c.t.Errorf("%+v took %d steps and waits for %q, but the preview was %q", in, c.steps, s.Pending, p.Steps)
	}
	return s
}

func (c *cloud) refuses(in Change, reason string) {
	c.t.Helper()
	if _, err := Apply(c.t.Context(), c.db, c, in); err == nil || !strings.Contains(err.Error(), reason) {
		c.t.Errorf("%+v: %v, want %q", in, err, reason)
	}
}

// newCloud returns a cloud with Ceph on h1, h2 and h3, whose agents know only derived keys.
func newCloud(t *testing.T) *cloud {
	c := newCloudWithoutCeph(t, ceph.Node{Version: "16.2.15"}, ceph.Node{Version: "16.2.11"}, ceph.Node{Version: "16.2.15"}, ceph.Node{Version: "18.2.7"})
	c.setUp()

	return c
}

func (c *cloud) setUp() {
	for _, name := range []string{"h1", "h2", "h3"} {
		c.change(Change{Host: name, Add: true, NewDisk: "/dev/sdb"})
	}
}

func newCloudWithoutCeph(t *testing.T, nodes ...ceph.Node) *cloud {
	c := &cloud{t: t, db: store.NewMemory(), world: ceph.World{Nodes: map[string]ceph.Node{}}, layouts: map[string]*ceph.Layout{}}
	for n, node := range nodes {
		name := fmt.Sprint("h", n+1)
		c.world.Nodes[name] = node
		c.update(func(tx *store.Tx) error {
			return store.Hosts.Put(tx, &model.Host{
				ID: "id-" + name, Name: name, Up: true, MemoryMiB: 16 << 10, Underlay: netip.AddrFrom4([4]byte{10, 0, 0, byte(n + 1)}),
				Features: []string{model.FeatureManagedCeph},
			})
		})
	}
	return c
}

func TestUnsafeChangesAreRefused(t *testing.T) {
	c := newCloud(t)
	c.refuses(Change{Host: "h4", Add: true, NewDisk: "/dev/sdb"}, "same major version")
	c.refuses(Change{Host: "h1", Remove: true, OldDisk: "/dev/sdb"}, "three hosts")
	c.refuses(Change{Host: "h1", Remove: true, OldDisk: "osd.1"}, "not one of Ceph's disks on h1")
	c.refuses(Change{Host: "h1", Remove: true, Lost: true}, "not lost")
	c.refuses(Change{Host: "h9", Add: true}, "does not exist")

	second := Change{Host: "h1", Add: true, NewDisk: "/dev/sdc"}
	p, err := Apply(t.Context(), c.db, c, second)
	require.NoError(t, err)
	accepted := second
	c.contents, accepted.Accept = "the disk has ext4", p.Digest
	c.refuses(accepted, "changed since the preview")

	c.change(second)
	c.change(second) // a repetition does nothing
	if got := store.Hosts.Get(c.db.Stale(), "id-h1").CephMiB; got != 3*2048+256 {
		t.Errorf("two OSDs and a monitor have %d MiB", got)
	}
	removal := Change{Host: "h1", Remove: true, OldDisk: "/dev/sdb"}
	c.world.Report.UsedMiB = 3 * 900
	c.refuses(removal, "too small")
	c.world.Report.UsedMiB = 3 * 800
	c.change(removal)
}

func TestRestoredServersLearnTheLayoutFromTheHosts(t *testing.T) {
	c := newCloud(t)
	add := Change{Host: "h1", Add: true, NewDisk: "/dev/sdc"}
	p, err := Apply(t.Context(), c.db, c, add)
	require.NoError(t, err)
	add.Accept = p.Digest
	_, err = Apply(t.Context(), c.db, c, add)
	require.NoError(t, err)
	backup := store.Ceph.Get(c.db.Stale(), model.CephID)
	c.settle()
	c.change(Change{Host: "h1", Remove: true, OldDisk: "/dev/sdc"})

	// The backup has the order to erase a disk that may have other data by now.
	c.steps = 0
	c.update(func(tx *store.Tx) error { return store.Ceph.Put(tx, backup) })
	if s := c.settle(); c.steps > 0 || len(s.Member("h1").Disks) != 1 {
		t.Errorf("after %d steps: %+v", c.steps, s)
	}

	c.update(func(tx *store.Tx) error { return store.Ceph.Delete(tx, model.CephID) })
	if s := c.change(Change{Host: "h2", Add: true}); c.steps > 0 || !s.Ready || len(s.Members) != 3 {
		t.Errorf("after the adoption and %d steps: %+v", c.steps, s)
	}
}

func TestAFailedHostCountsBeforeCephNotices(t *testing.T) {
	c := newCloud(t)
	c.world.Report.Health = "HEALTH_OK"
	if s := c.settle(); s.Health != "HEALTH_OK" || s.Member("h2").Essential {
		t.Fatalf("with all hosts: %+v", s)
	}
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "id-h1")
		h.Up = false
		return store.Hosts.Put(tx, &h)
	})
	if s := StatusOf(c.db.Stale()); s.Health != "HEALTH_WARN" || !s.Member("h2").Essential {
		t.Errorf("without h1: %+v", s)
	}
}
