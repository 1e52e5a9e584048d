package adminapi

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// wantProblems compares the kind and the command of each problem that a source finds.
func (c twoHosts) wantProblems(source problem.Source, want ...string) {
	c.Helper()
	var got []string
	for _, p := range problem.Collect(c.DB.Stale(), problem.Scope{}, []problem.Source{source}) {
		got = append(got, p.Kind+": "+p.Remedy.Command)
	}
	if got = slices.Compact(got); !slices.Equal(got, want) {
		c.Errorf("the problems are %q, want %q", got, want)
	}
}

// changeSnapshot changes the snapshot that launch has created for an instance.
func (c twoHosts) changeSnapshot(instance string, change func(*model.Snapshot)) {
	c.update(func(tx *store.Tx) error {
		s := *store.Snapshots.Get(tx, "snap-"+instance)
		change(&s)
		return store.Snapshots.Put(tx, &s)
	})
}

func TestDownHostOffersTheFailoverThatHelps(t *testing.T) {
	c := newTwoHosts(t, "")
	c.launch("i-1", "web", "h1", "", 512)
	c.wantProblems(c.downHostProblems)

	c.powerOff("h1")
	c.wantProblems(c.downHostProblems, "host-down: mica host failover h1")
	if p := c.downHostProblems(c.DB.Stale(), problem.Scope{})[0]; p.Remedy.Form != "failover" || p.Subject != "h1" || p.Severity != problem.Critical {
		t.Errorf("the problem is %+v", p)
	}

	c.update(func(tx *store.Tx) error {
		i := *store.Instances.Get(tx, "i-1")
		i.Tags = nil
		return store.Instances.Put(tx, &i)
	})
	c.changeSnapshot("i-1", func(s *model.Snapshot) { s.Replica = "" })
	c.wantProblems(c.downHostProblems, "host-down: mica host failover h1 --all")

	c.changeSnapshot("i-1", func(s *model.Snapshot) { s.Repository = "repo-h1" })
	c.wantProblems(c.downHostProblems, "host-down: mica status h1")
}

func TestSnapshotOnTheSameHostIsNoCopy(t *testing.T) {
	c := newTwoHosts(t, "")
	c.launch("i-1", "web", "h1", "", 512)
	c.wantProblems(c.unprotectedData)

	c.changeSnapshot("i-1", func(s *model.Snapshot) { s.Replica, s.Repository = "", "repo-h1" })
	c.wantProblems(c.unprotectedData, "instance-without-copy: mica show i-1")
}

func TestACDNeedsNoCopy(t *testing.T) {
	c := newTwoHosts(t, "")
	c.launch("i-1", "web", "h1", "", 512)
	attach := func(device string) {
		c.update(func(tx *store.Tx) error {
			v := *store.Volumes.Get(tx, store.Instances.Get(tx, "i-1").RootVolume)
			v.ID, v.Device, v.Made = "vol-2", device, true
			return store.Volumes.Put(tx, &v)
		})
	}

	attach(model.CDDevices[0])
	c.wantProblems(c.unprotectedData)
	attach("/dev/sdf")
	c.wantProblems(c.unprotectedData, "instance-without-copy: mica show i-1")
}

func TestProblemsOfAHost(t *testing.T) {
	c := newTwoHosts(t, "")
	c.wantProblems(hostProblems)
	c.wantProblems(cephProblems)

	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "h1")
		h.DiskMiB, h.FreeMiB, h.MemoryPressure = 1000, 10, "it swaps"
		h.Pools = []model.StoragePool{{Name: "fast", Problem: "it is not mounted"}}
		h.Drives = []model.Drive{{Device: "sda", Health: model.DriveFailing}}
		return store.Hosts.Put(tx, &h)
	})
	c.wantProblems(hostProblems,
		"drive-failing: mica host show h1", "pool-unavailable: mica storage list",
		"host-memory-pressure: mica host show h1", "pool-full: mica storage list",
	)

	c.powerOff("h1")
	c.wantProblems(hostProblems)
}

func TestAStrayIsAProblemUntilItIsGone(t *testing.T) {
	c := newTwoHosts(t, "")
	stray := &model.Stray{ID: model.StrayID("h1", "i-9"), Host: "h1", Instance: "i-9"}
	c.update(func(tx *store.Tx) error { return store.Strays.Put(tx, stray) })
	c.wantProblems(hostProblems, "stray-guest: mica explain instance i-9")

	c.update(func(tx *store.Tx) error { return store.Strays.Delete(tx, stray.ID) })
	c.wantProblems(hostProblems)
}

func TestCephIsAProblemWhileItIsUnhealthy(t *testing.T) {
	c := newTwoHosts(t, "")
	report := func(health string) {
		status := fmt.Appendf(nil, `{"ready": true, "health": %q}`, health)
		c.update(func(tx *store.Tx) error { return store.Ceph.Put(tx, &model.Ceph{ID: model.CephID, Status: status}) })
	}

	report("HEALTH_WARN")
	c.wantProblems(cephProblems, "ceph-unhealthy: mica storage ceph status")
	report("HEALTH_OK")
	c.wantProblems(cephProblems)
}

func TestALateReplicaIsAProblemUntilTheNextOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTwoHosts(t, "")
		c.launch("i-1", "web", "h1", "", 512)
		c.wantProblems(replicaProblems)

		time.Sleep(time.Hour)
		c.changeSnapshot("i-1", func(*model.Snapshot) {}) // a view's time may be that of the last update
		c.wantProblems(replicaProblems, "replica-late: mica show i-1")

		c.changeSnapshot("i-1", func(s *model.Snapshot) { s.Created = time.Now() })
		c.wantProblems(replicaProblems)
	})
}

func TestAFailedJobOfTheOperatorIsAProblem(t *testing.T) {
	c := newTwoHosts(t, "")
	c.Access.Account = "op"
	ended := time.Now().Add(-time.Hour)
	end := func(id string, state model.JobState, why string) {
		ended = ended.Add(time.Minute)
		j := &model.Job{ID: id, Owned: model.Owned{Account: "op"}, Kind: "maintenance", Subject: "h1", State: state, Error: why, Ended: ended}
		c.update(func(tx *store.Tx) error { return store.Jobs.Put(tx, j) })
	}

	end("job-1", model.JobFailed, "h1: Drain: "+model.JobCanceled)
	c.wantProblems(c.operatorJobProblems)

	end("job-2", model.JobFailed, "the host did not return")
	end("job-3", model.JobFailed, model.JobCanceled)
	c.wantProblems(c.operatorJobProblems, "operator-job-failed: mica cluster job show job-2")

	end("job-4", model.JobSucceeded, "")
	c.wantProblems(c.operatorJobProblems)
}

// BenchmarkProblems has 10,000 instances without a copy on 200 hosts.
func BenchmarkProblems(b *testing.B) {
	a := &API{DB: store.NewMemory(), KeepsQuorum: func(string) bool { return true }}
	for h := range 200 {
		host := fmt.Sprint("h", h)
		require.NoError(b, a.DB.Update(b.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
			err := store.Hosts.Put(tx, &model.Host{ID: host, Name: host, Up: true, Repository: "repo-" + host})
			for n := range 50 {
				id := fmt.Sprint("i-", h, "-", n)
				i := &model.Instance{ID: id, Owned: model.Owned{Account: fmt.Sprint(n), Region: "r"}, RootVolume: "vol-" + id}
				volume := &model.Volume{ID: i.RootVolume, Owned: i.Owned, Host: host, Instance: id, State: model.VolumeInUse, Made: true}
				err = errors.Join(err, store.Instances.Put(tx, i), store.Volumes.Put(tx, volume))
			}
			return err
		}))
	}

	board := problem.NewBoard(problem.Cloud{}, nil, a.unprotectedData, a.downHostProblems, hostProblems, replicaProblems)
	for _, freshness := range []problem.Freshness{problem.Current, problem.Quick} {
		b.Run(map[problem.Freshness]string{problem.Current: "refresh", problem.Quick: "poll"}[freshness], func(b *testing.B) {
			for b.Loop() {
				found, err := board.Read(b.Context(), a.DB.Stale(), freshness)
				require.NoError(b, err)
				if all := found.ForOperator("", ""); len(all) != 1 || all[0].Count != 10_000 {
					b.Fatalf("the list has %d problems", len(all))
				}
			}
		})
	}
}
