package replication

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// world has the hosts h1 and h2, and on h1 the running instance i with two volumes, which is replicated every five minutes.
type world struct {
	*testing.T
	db     *eventbus.DB
	events <-chan []*model.Event
	r      *Replicator
	damage string // what a host finds when it reads a replica back
}

func inWorld(t *testing.T, test func(w *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t, db: eventbus.Wrap(store.NewMemory())}
		w.r = &Replicator{Hosts: w}
		w.addHost("h1")
		w.addHost("h2")
		w.update(func(tx *store.Tx) error {
			i := &model.Instance{ID: "i", Owned: model.Owned{Account: "1", Region: "r"}, Zone: "ra", Arch: "x86_64", RootVolume: "root",
				Interfaces: []string{"eni"}, Desired: model.WantRunning, Epoch: 1, Tags: model.Tags{model.TagReplicate: "5m"}}
			err := errors.Join(store.Instances.Put(tx, i), store.Interfaces.Put(tx, &model.Interface{ID: "eni", Instance: "i"}))
			for _, id := range []string{"root", "data"} {
				err = errors.Join(err, store.Volumes.Put(tx, &model.Volume{ID: id, Owned: i.Owned, Host: "h1", Instance: "i", Device: id, SizeGiB: 1, State: model.VolumeInUse, Made: true}))
			}
			return errors.Join(err, lifecycle.Begin(tx, i, lifecycle.Size{VCPUs: 1, MemoryMiB: 1024}, "h1", ""),
				lifecycle.ReportBoot(tx, "h1", lifecycle.BootReport{Instance: "i", Epoch: 1, Phase: model.PhaseRunning, Guarded: true}))
		})
		events, stop := w.db.Watch()
		defer stop()
		w.events = events
		test(w)
	})
}

// Command implements Hosts.
func (w *world) Command(context.Context, string, *agentpb.Command) (*agentpb.Reply, error) {
	data, err := proto.Marshal(&agentpb.RepositoryResult{Damage: w.damage})
	return &agentpb.Reply{Data: data}, err
}

func (w *world) try(fn func(*store.Tx) error) error {
	return w.db.Update(w.Context(), store.Meta{Action: "test"}, fn)
}

func (w *world) update(fn func(*store.Tx) error) {
	w.Helper()
	require.NoError(w, w.try(fn))
}

func (w *world) addHost(id string) {
	w.update(func(tx *store.Tx) error {
		return store.Hosts.Put(tx, &model.Host{ID: id, Name: id, Region: "r", Zone: "ra", Arch: "x86_64", VCPUs: 8, MemoryMiB: 8192, Disks: 26,
			Up: true, Guardian: true, Repository: "repo-" + id, Migration: id + ":7444", Features: []string{model.FeatureReplication}})
	})
}

func (w *world) changeHost(id string, change func(*model.Host)) {
	w.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, id)
		change(&h)
		return store.Hosts.Put(tx, &h)
	})
}

func (w *world) setUp(id string, up bool) {
	w.changeHost(id, func(h *model.Host) { h.Up, h.UpChanged = up, time.Now() })
}

func (w *world) instance() *model.Instance { return store.Instances.Get(w.db.Stale(), "i") }

func (w *world) status() Status {
	return statusOf(w.db.Stale(), lifecycle.ReplicatedOf(w.db.Stale(), "i"), time.Now())
}

// after lets time pass and the loop run. It returns the snapshots that are then being written.
func (w *world) after(d time.Duration) (pending []*model.Snapshot) {
	w.Helper()
	time.Sleep(d)
	_, err := w.r.advance(w.Context(), w.db, "i", time.Now())
	require.NoError(w, err)
	return slices.DeleteFunc(slices.Collect(store.Snapshots.List(w.db.Stale())), func(s *model.Snapshot) bool { return s.State != model.SnapshotPending })
}

func (w *world) report(state model.SnapshotState, snapshots ...*model.Snapshot) {
	for _, s := range snapshots {
		w.update(func(tx *store.Tx) error {
			return lifecycle.ReportSnapshot(tx, s.Host, lifecycle.SnapshotReport{ID: s.ID, State: state, Message: "the disk is full"})
		})
	}
}

// replicate completes the replica that is due after some time.
func (w *world) replicate(d time.Duration) *model.Snapshot {
	w.Helper()
	pending := w.after(d)
	if len(pending) != 2 {
		w.Fatalf("%d snapshots have begun: %+v", len(pending), w.status())
	}
	w.report(model.SnapshotCompleted, pending...)
	w.after(0)
	return pending[0]
}

// states returns the states of the replication events so far.
func (w *world) states() (all []string) {
	for len(w.events) > 0 {
		for _, e := range <-w.events {
			if e.Source == "mica.replication" {
				all = append(all, map[bool]string{true: "late", false: "ok"}[strings.Contains(e.Detail, "late")])
			}
		}
	}
	return all
}

func TestOnlyAWholeReplicaCounts(t *testing.T) {
	inWorld(t, func(w *world) {
		first := w.replicate(0)
		if pending := w.after(4 * time.Minute); len(pending) > 0 {
			w.Fatal("a replica began before its time")
		}
		pending := w.after(time.Minute)
		w.report(model.SnapshotCompleted, pending[0])
		w.report(model.SnapshotError, pending[1])
		if s := w.status(); !s.At.Equal(first.Created) || s.On != "h2" || !strings.Contains(s.Problem, "the disk is full") {
			w.Errorf("%+v", s)
		}

		w.replicate(retryPause)
		last := w.replicate(5 * time.Minute)
		if all := lifecycle.Replicas(w.db.Stale(), "i"); len(all) != 2 || last.Parent == "" || !w.status().At.Equal(last.Created) {
			w.Errorf("%d replicas remain, and the last one is %+v", len(all), last)
		}
	})
}

func TestLateReplicasRaiseAnEvent(t *testing.T) {
	inWorld(t, func(w *world) {
		w.replicate(0)
		w.setUp("h2", false)
		w.after(10 * time.Minute)
		if w.status().Late {
			w.Fatal("it is late before it has missed a whole interval")
		}
		w.after(time.Second)
		if !w.status().Late || w.status().Problem != "its peer h2 is down" {
			w.Fatalf("%+v", w.status())
		}
		w.setUp("h2", true)
		w.replicate(0)
		if got := w.states(); !slices.Equal(got, []string{"late", "ok"}) {
			w.Errorf("the events are %v", got)
		}
	})
}

func TestAnotherHostReplacesAPeerThatStaysDown(t *testing.T) {
	inWorld(t, func(w *world) {
		w.replicate(0)
		w.addHost("h3")
		w.setUp("h2", false)
		if pending := w.after(peerPatience - time.Second); len(pending) > 0 {
			w.Fatal("a full copy began although the peer may only be restarting")
		}
		if next := w.replicate(time.Second); next.Peer != "h3" || next.Parent != "" || len(lifecycle.Replicas(w.db.Stale(), "i")) != 1 {
			w.Errorf("%+v", next)
		}
	})
}

func TestADamagedReplicaIsCopiedInFull(t *testing.T) {
	inWorld(t, func(w *world) {
		w.replicate(0)
		w.replicate(5 * time.Minute)
		w.damage = "a block is missing"
		_, err := w.r.check(w.Context(), w.db, "i", time.Now())
		require.NoError(w, err)
		if s := w.status(); !s.At.IsZero() || !s.Late {
			w.Fatalf("%+v", s)
		}
		if next := w.replicate(time.Second); next.Parent != "" || !w.status().At.Equal(next.Created) {
			w.Errorf("%+v", next)
		}
	})
}

func TestASnapshotGoesFirst(t *testing.T) {
	inWorld(t, func(w *world) {
		w.after(0)
		w.update(func(tx *store.Tx) error {
			_, err := lifecycle.BeginSnapshot(tx, store.Volumes.Get(tx, "data"), model.Snapshot{})
			return err
		})
		if pending := w.after(0); len(pending) != 1 || pending[0].Replica != "" {
			w.Errorf("%d snapshots are pending", len(pending))
		}
	})
}

func TestAutomaticFailover(t *testing.T) {
	type situation struct {
		automatic, fenced bool
		down              time.Duration
		memoryMiB         int // of the peer
	}
	for name, c := range map[string]struct {
		change func(*situation)
		want   string
	}{
		"all is given":          {func(*situation) {}, "h2"},
		"it is not turned on":   {func(s *situation) { s.automatic = false }, "h1"},
		"the lease still holds": {func(s *situation) { s.fenced = false }, "h1"},
		"the host may restart":  {func(s *situation) { s.down-- }, "h1"},
		"the peer has no room":  {func(s *situation) { s.memoryMiB = 512 }, "h1"},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				s := situation{true, true, lifecycle.FailoverDelay, 8192}
				c.change(&s)
				w.replicate(0)
				w.changeHost("h2", func(h *model.Host) { h.MemoryMiB = s.memoryMiB })
				w.setUp("h1", false)
				time.Sleep(s.down)
				w.update(func(tx *store.Tx) error {
					err := store.ReplicationSettings.Put(tx, &model.ReplicationSettings{ID: model.ReplicationSettingsID, Automatic: s.automatic})
					return errors.Join(err, lifecycle.Recover(tx, "i", scheduler.Policy{}, func(host string) bool { return host == "h1" && s.fenced }))
				})
				if got := lifecycle.Boot(w.db.Stale(), w.instance()).Host; got != c.want {
					w.Errorf("the instance is on %s", got)
				}
			})
		})
	}
}

func TestAHostThatReturnsInTimeKeepsItsInstance(t *testing.T) {
	inWorld(t, func(w *world) {
		w.replicate(0)
		w.update(func(tx *store.Tx) error {
			return errors.Join(store.ReplicationSettings.Put(tx, &model.ReplicationSettings{ID: model.ReplicationSettingsID, Automatic: true}),
				lifecycle.ReportBoot(tx, "h1", lifecycle.BootReport{Instance: "i", Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndFenced}),
				lifecycle.Recover(tx, "i", scheduler.Policy{}, func(string) bool { return false }))
		})
		if b, root := lifecycle.Boot(w.db.Stale(), w.instance()), store.Volumes.Get(w.db.Stale(), "root"); b.Epoch != 2 || b.Host != "h1" || root.SnapshotID != "" {
			w.Errorf("the boot is %+v, and the volume %+v", b, root)
		}
	})
}

func TestIntervals(t *testing.T) {
	for text, want := range map[string]time.Duration{"5m": 5 * time.Minute, " 1H ": time.Hour, "1d": 24 * time.Hour, "Off": 0, "30s": -1, "25h": -1, "5": -1, "": -1, "yes": -1} {
		if got, err := lifecycle.ParseReplicaInterval(text); (err != nil) != (want < 0) || got != max(want, 0) {
			t.Errorf("%q is %v, %v", text, got, err)
		}
	}
}
