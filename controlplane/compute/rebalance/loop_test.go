package rebalance

import (
	"context"
	"errors"
	"math"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// cloud has the busy instance i on the overloaded host h1, and the idle host h2.
type cloud struct {
	t    *testing.T
	db   *store.Memory
	load map[string]*agentpb.HostLoad
}

// Command implements Hosts.
func (c *cloud) Command(_ context.Context, host string, _ *agentpb.Command) (*agentpb.Reply, error) {
	if c.load[host] == nil {
		return nil, errors.New("not connected")
	}
	data, err := proto.Marshal(c.load[host])
	return &agentpb.Reply{Data: data}, err
}

func (c *cloud) update(fn func(tx *store.Tx) error) {
	c.t.Helper()
	require.NoError(c.t, c.db.Update(c.t.Context(), store.Meta{}, fn))
}

func edit[R any](c *cloud, table *store.Table[*R], id string, change func(*R)) {
	c.update(func(tx *store.Tx) error {
		row := *table.Get(tx, id)
		change(&row)
		return table.Put(tx, &row)
	})
}

func newCloud(t *testing.T, placement model.Placement) *cloud {
	c := &cloud{t: t, db: store.NewMemory(), load: map[string]*agentpb.HostLoad{}}
	for id, cpu := range map[string]float64{"h1": 95, "h2": 5} {
		c.load[id] = &agentpb.HostLoad{Cpus: 4, MemoryMib: 8192, Samples: []*agentpb.HostLoad_Sample{{LengthMs: 600_000, CpuPercent: cpu}}}
		c.update(func(tx *store.Tx) error {
			return store.Hosts.Put(tx, &model.Host{
				ID: id, Name: id, Region: "r", Zone: "ra", Arch: "x86_64", VCPUs: 4, MemoryMiB: 8192, Up: true, Migration: id + ":1",
				Features: []string{model.FeatureLoad},
			})
		})
	}
	c.load["h1"].Guests = []*agentpb.HostLoad_Guest{{InstanceId: "i", Cpus: 2, WaitingCpus: math.NaN(), MemoryMib: 900}, {InstanceId: "stray", Cpus: 1}}
	on := Defaults
	on.Enabled = true
	c.update(func(tx *store.Tx) error {
		return errors.Join(Configure(tx, on), store.PlacementGroups.Put(tx, &model.PlacementGroup{ID: "pg", Strategy: "spread", SpreadLevel: "host"}))
	})
	c.launch("i", "h1", placement)
	time.Sleep(Defaults.Period)
	return c
}

func (c *cloud) launch(id, host string, placement model.Placement) {
	c.update(func(tx *store.Tx) error {
		i := &model.Instance{
			ID: id, Owned: model.Owned{Account: "1", Region: "r"}, Zone: "ra", Arch: "x86_64", Desired: model.WantRunning, Epoch: 1, Placement: placement,
		}
		return errors.Join(store.Instances.Put(tx, i), lifecycle.Begin(tx, i, lifecycle.Size{VCPUs: 2, MemoryMiB: 1024}, host, ""),
			lifecycle.ReportBoot(tx, host, lifecycle.BootReport{Instance: id, Epoch: 1, Phase: model.PhaseRunning}))
	})
}

// round runs one round as a new leader would, and returns all moves.
func (c *cloud) round() []model.RebalanceMove {
	c.t.Helper()
	if _, err := (&Rebalancer{Hosts: c}).round(c.t.Context(), c.db, "all", time.Now()); err != nil {
		c.t.Fatal(err)
	}
	return Moves(c.db.Stale(), time.Now())
}

func (c *cloud) plan() Plan {
	return (&Rebalancer{Hosts: c}).Plan(c.t.Context(), c.db.Stale(), Settings(c.db.Stale()), time.Now())
}

func TestRulesOfMigrationApply(t *testing.T) {
	for _, x := range []struct {
		says      string
		placement model.Placement
		change    func(c *cloud)
	}{
		{says: "placement group", placement: model.Placement{GroupID: "pg"}, change: func(c *cloud) { c.launch("j", "h2", model.Placement{GroupID: "pg"}) }},
		{says: "dedicated to other accounts", change: func(c *cloud) { c.launch("j", "h2", model.Placement{Tenancy: "dedicated"}) }},
		{says: "Dedicated Host", placement: model.Placement{Tenancy: "host"}, change: func(*cloud) {}},
		{says: "insufficient memory", change: func(c *cloud) {
			c.update(func(tx *store.Tx) error {
				return store.HostUsage.Put(tx, &model.HostUsage{ID: "h2", Reserved: 1, ReservedMemoryMiB: 8000})
			})
		}},
		{says: "Capacity Reservation", change: func(c *cloud) {
			edit(c, store.Boots, model.BootID("i", 1), func(b *model.Boot) { b.Reservation = "cr" })
		}},
		{says: "would not free shared capacity", change: func(c *cloud) {
			edit(c, store.Boots, model.BootID("i", 1), func(b *model.Boot) { b.Pinning.VCPUs = []int{1} })
		}},
		{says: "instance store", change: func(c *cloud) { edit(c, store.Instances, "i", func(i *model.Instance) { i.Store.Disks = 1 }) }},
		{says: "opts out", change: func(c *cloud) {
			edit(c, store.Instances, "i", func(i *model.Instance) { i.Tags = map[string]string{model.RebalanceTag: "off"} })
		}},
		{says: "its storage is", change: func(c *cloud) { edit(c, store.Hosts, "h2", func(h *model.Host) { h.Storage = "nfs" }) }},
		{says: "no available host", change: func(c *cloud) { edit(c, store.Hosts, "h2", func(h *model.Host) { h.Features = nil }) }},
		{says: "no available host", change: func(c *cloud) { delete(c.load, "h2") }},
	} {
		synctest.Test(t, func(t *testing.T) {
			c := newCloud(t, x.placement)
			x.change(c)
			if says := strings.Join(c.plan().Hosts[0].Guests, "; "); len(c.round()) > 0 || !strings.Contains(says, x.says) {
				t.Errorf("want no move because of %q; the plan says %q", x.says, says)
			}
		})
	}
}

func TestAMoveFromStartToFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCloud(t, model.Placement{})
		s := Settings(c.db.Stale())
		edit(c, store.RebalanceSettings, s.ID, func(s *model.RebalanceSettings) { s.Enabled = false })
		plan := c.plan()
		c.update(func(tx *store.Tx) error { return new(Rebalancer).start(tx, plan.Moves[0], s) }) // planned before it was turned off
		if len(c.round()) > 0 || lifecycle.IncomingMigration(c.db.Stale(), "i") != nil {
			t.Fatal("an instance moves while rebalancing is off")
		}
		c.update(func(tx *store.Tx) error { return Configure(tx, s) })
		c.round()
		c.update(func(tx *store.Tx) error { return new(Rebalancer).start(tx, plan.Moves[0], s) }) // by the leader before
		moves, b := c.round(), lifecycle.IncomingMigration(c.db.Stale(), "i")
		if len(moves) != 1 || b == nil || b.Host != "h2" || !moves[0].Ended.IsZero() || !strings.Contains(moves[0].Why, "h1 used 95% of its CPU") {
			t.Fatalf("moves %+v, boot %+v", moves, b)
		}
		c.update(func(tx *store.Tx) error {
			return lifecycle.ReportBoot(tx, "h2", lifecycle.BootReport{Instance: "i", Epoch: b.Epoch, Phase: model.PhaseReleased, Reason: model.Reason{Message: "no luck"}})
		})
		if _, err := recordOutcome(t.Context(), c.db, b.ID, time.Now()); err != nil {
			t.Fatal(err)
		}
		time.Sleep(59 * time.Minute)
		if moves = c.round(); len(moves) != 1 || !strings.Contains(moves[0].Failure, "no luck") {
			t.Fatalf("before the instance has rested: %+v", moves)
		}
		time.Sleep(2 * time.Minute)
		if moves = c.round(); len(moves) != 2 {
			t.Fatalf("after it has rested: %+v", moves)
		}
	})
}
