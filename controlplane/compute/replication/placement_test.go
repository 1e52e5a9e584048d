package replication

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// reportPools has a host report a default pool of 10 GiB, and the pool bulk of 100 GiB for the type st1, with some MiB free.
func (w *world) reportPools(host string, defaultMiB, bulkMiB int, change ...func(*lifecycle.HostReport)) {
	r := lifecycle.HostReport{
		Repository: "repo-" + host, Guardian: true, DiskMiB: 10 << 10, FreeMiB: defaultMiB,
		Pools:            []model.StoragePool{{Name: "bulk", Types: []string{"st1"}, DiskMiB: 100 << 10, FreeMiB: bulkMiB}},
		PoolRepositories: []model.PoolRepository{{Pool: model.DefaultPool, ID: host + "-default"}, {Pool: "bulk", ID: host + "-bulk"}},
	}
	for _, c := range change {
		c(&r)
	}
	w.update(func(tx *store.Tx) error { return lifecycle.ReportHost(tx, host, r) })
}

// inPooledWorld is inWorld with hosts of this release. The volume data has the type st1.
func inPooledWorld(t *testing.T, test func(w *world)) {
	inWorld(t, func(w *world) {
		for _, host := range []string{"h1", "h2"} {
			w.reportPools(host, 8000, 90000)
			w.changeHost(host, func(h *model.Host) { h.Features = append(slices.Clone(h.Features), model.FeatureResumableReplicas) })
		}
		w.update(func(tx *store.Tx) error {
			v := *store.Volumes.Get(tx, "data")
			v.Type = "st1"
			return store.Volumes.Put(tx, &v)
		})
		test(w)
	})
}

func (w *world) tell(s *model.Snapshot, r lifecycle.SnapshotReport) {
	r.ID = s.ID
	w.update(func(tx *store.Tx) error { return lifecycle.ReportSnapshot(tx, s.Host, r) })
}

// begins returns the snapshots of the replica that must be under way after some time.
func (w *world) begins(d time.Duration) (root, data *model.Snapshot) {
	w.Helper()
	pending := w.after(d)
	if len(pending) != 2 {
		w.Fatalf("%d snapshots have begun: %+v", len(pending), w.status())
	}
	if pending[0].Volume == "root" {
		return pending[0], pending[1]
	}
	return pending[1], pending[0]
}

func (w *world) wantProblem(parts ...string) {
	w.Helper()
	s := w.status()
	for _, part := range parts {
		if !strings.Contains(s.Problem, part) {
			w.Errorf("want %q in the problem of %+v", part, s)
		}
	}
}

// refuse has the home report that the volume data does not fit.
func (w *world) refuse(root, data *model.Snapshot, mib int) {
	w.tell(root, lifecycle.SnapshotReport{State: model.SnapshotError, Interrupted: true, DataMiB: 100})
	w.tell(data, lifecycle.SnapshotReport{State: model.SnapshotError, NoRoom: true, DataMiB: mib, Message: "the repository is full"})
}

func TestEachVolumeGoesToThePoolOfItsType(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		root, data := w.begins(0)
		if root.Repository != "h2-default" || data.Repository != "h2-bulk" || data.Peer != "h2" {
			w.Fatalf("the replica goes to %s and %s", root.Repository, data.Repository)
		}

		w.tell(root, lifecycle.SnapshotReport{State: model.SnapshotCompleted, DataMiB: 100})
		w.tell(data, lifecycle.SnapshotReport{State: model.SnapshotCompleted, DataMiB: 700})
		if s := w.status(); s.On != "h2" || s.Peer != "h2" || !slices.Equal(s.Pools, []string{"bulk", "default"}) || s.SizeMiB != 800 {
			w.Errorf("%+v", s)
		}
	})
}

func TestAVolumeThatDoesNotFitGoesToAnotherPool(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		w.reportPools("h2", 8000, 4096+500)
		root, data := w.begins(0)
		w.refuse(root, data, 900)
		if s := w.status(); s.Late || s.Stuck {
			w.Errorf("%+v", s)
		}

		if _, data := w.begins(reportDelay); data.Repository != "h2-default" {
			w.Errorf("the volume goes to %s", data.Repository)
		}
	})
}

func TestAReplicaWithoutRoomNamesSizesAndTheRemedy(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		w.reportPools("h2", 512+300, 4096+500)
		root, data := w.begins(0)
		w.refuse(root, data, 900)
		if pending := w.after(time.Minute); len(pending) > 0 || !w.status().Late || !w.status().Stuck {
			w.Fatalf("%d snapshots have begun: %+v", len(pending), w.status())
		}
		w.wantProblem("data needs 900 MiB", "the pool bulk of h2 has room for only 436 MiB", "mica storage add")

		w.reportPools("h2", 512+300, 90000)
		if _, data := w.begins(time.Minute); data.Repository != "h2-bulk" {
			w.Errorf("the volume goes to %s", data.Repository)
		}
	})
}

func TestPoolsThatRefuseDespiteTheirReportedRoomAreNotTriedAgainAtOnce(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		for _, want := range []string{"h2-bulk", "h2-default"} {
			root, data := w.begins(reportDelay)
			w.after(0)
			if data.Repository != want {
				w.Fatalf("the volume goes to %s instead of %s", data.Repository, want)
			}
			w.refuse(root, data, 900)
		}

		if pending := w.after(time.Minute); len(pending) > 0 || !w.status().Stuck {
			w.Fatalf("%d snapshots have begun: %+v", len(pending), w.status())
		}
		w.begins(retryPause)
	})
}

func TestReplicasOfAnOlderReleaseAreContinuedWhereTheyAre(t *testing.T) {
	inWorld(t, func(w *world) {
		old := w.replicate(0)
		w.reportPools("h2", 8000, 90000)
		if s := w.status(); old.Repository != "repo-h2" || !s.At.Equal(old.Created) {
			w.Fatalf("%+v", s)
		}

		root, data := w.begins(5 * time.Minute)
		if root.Repository != "repo-h2" || data.Repository != "repo-h2" || root.Parent == "" || data.Parent == "" {
			w.Errorf("the next replica is %+v and %+v", root, data)
		}
	})
}

func TestBackupsOnTheHomesDiskAreNoPlaceForAReplica(t *testing.T) {
	for machine, continued := range map[string]bool{"h1": false, "": true} {
		inWorld(t, func(w *world) {
			w.replicate(0)
			w.update(func(tx *store.Tx) error {
				require.NoError(w, store.BackupPlans.Put(tx, &model.BackupPlan{ID: model.BackupPlanID, Repository: "backups", Machine: machine}))
				require.NoError(w, lifecycle.RepositoryMoved(tx, "h1", "backups", []string{"repo-h1"}, nil))
				return lifecycle.RepositoryMoved(tx, "h2", "backups", []string{"repo-h2"}, nil)
			})
			w.reportPools("h2", 8000, 90000, func(r *lifecycle.HostReport) { r.Repository = "backups" })
			if s := w.status(); s.At.IsZero() == continued {
				w.Errorf("with backups on %q: %+v", machine, s)
			}

			root, _ := w.begins(5 * time.Minute)
			if (root.Repository == "backups") != continued || (root.Parent != "") != continued {
				w.Errorf("with backups on %q, the next replica is %+v", machine, root)
			}
		})
	}
}

func TestAPoolThatIsGoneCostsItsReplicas(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		first := w.replicate(0)
		if err := lifecycle.CheckPoolUnused(w.db.Stale(), store.Hosts.Get(w.db.Stale(), "h2"), "bulk"); err == nil {
			w.Error("the pool with the only replica may be removed")
		}

		w.setUp("h2", true)
		w.reportPools("h2", 8000, 0, func(r *lifecycle.HostReport) { r.PoolRepositories[1].ID, r.Pools[0].Problem = "", "not mounted" })
		if pending := w.after(5 * time.Minute); len(pending) > 0 || !w.status().At.Equal(first.Created) {
			w.Fatalf("%d snapshots have begun: %+v", len(pending), w.status())
		}
		w.wantProblem("is not mounted on its peer h2")

		w.reportPools("h2", 8000, 0, func(r *lifecycle.HostReport) { r.PoolRepositories, r.Pools = r.PoolRepositories[:1], nil })
		if s := w.status(); !s.At.IsZero() {
			w.Fatalf("%+v", s)
		}
		if _, data := w.begins(0); data.Repository != "h2-default" || data.Parent != "" {
			w.Errorf("the next replica is %+v", data)
		}
	})
}

// interrupt takes and completes a user's snapshot.
func (w *world) interrupt() {
	w.update(func(tx *store.Tx) error {
		s, err := lifecycle.BeginSnapshot(tx, store.Volumes.Get(tx, "data"), model.Snapshot{})
		require.NoError(w, err)
		return lifecycle.ReportSnapshot(tx, "h1", lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted})
	})
}

func TestAnInterruptedReplicaIsReusedButNeverRestored(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		root, data := w.begins(0)
		w.tell(root, lifecycle.SnapshotReport{State: model.SnapshotCompleted, Stored: 1 << 20})
		w.tell(data, lifecycle.SnapshotReport{State: model.SnapshotPending, Stored: 1 << 20, Progress: 40})
		w.interrupt()
		if s := w.status(); store.Snapshots.Get(w.db.Stale(), root.ID).Usable() || s.Problem != "" || s.Late {
			w.Fatalf("%+v", s)
		}

		nextRoot, nextData := w.begins(time.Second)
		for old, next := range map[*model.Snapshot]*model.Snapshot{root: nextRoot, data: nextData} {
			if !slices.Equal(next.Transfer.Reuses, []string{old.ID}) || next.Line != old.Line || next.Parent != "" || next.Moment == old.Moment {
				w.Errorf("%+v follows %+v", next, old)
			}
		}
		w.after(time.Second)
		if len(lifecycle.Replicas(w.db.Stale(), "i")) != 2 {
			w.Fatal("the interrupted replica was deleted while it is being reused")
		}

		w.report(model.SnapshotCompleted, nextRoot, nextData)
		w.after(0)
		if len(lifecycle.Replicas(w.db.Stale(), "i")) != 1 {
			w.Error("the interrupted replica stays")
		}
	})
}

func TestACopyWithoutProgressIsLate(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		for n, percent := range []int{10, 20, 30, 40, 40, 35, 40} {
			_, data := w.begins(time.Minute)
			if w.status().Late {
				w.Fatalf("attempt %d is late", n)
			}
			w.tell(data, lifecycle.SnapshotReport{State: model.SnapshotPending, Stored: 1 << 20, Progress: percent})
			w.interrupt()
		}

		w.begins(time.Minute)
		if !w.instance().ReplicaLate {
			w.Errorf("%+v", w.status())
		}
		w.wantProblem("interrupted 3 times without progress")
	})
}

func TestANewPeerReplacesTheOldOneOnlyWhenItIsComplete(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		old := w.replicate(0)
		w.addHost("h3")
		w.reportPools("h3", 8000, 90000)
		choose := func(host, pool string) error {
			return w.try(func(tx *store.Tx) error { return ChoosePeer(tx, "i", store.Hosts.Get(tx, host), pool) })
		}
		if choose("h1", "") == nil || choose("h3", "fast") == nil {
			w.Error("the instance's own host, or a pool that does not exist, was accepted")
		}

		require.NoError(w, choose("h3", "bulk"))
		root, data := w.begins(time.Second)
		if s := w.status(); root.Repository != "h3-bulk" || data.Repository != "h3-bulk" || s.On != "h2" || !s.At.Equal(old.Created) {
			w.Fatalf("the replica goes to %s and %s: %+v", root.Repository, data.Repository, s)
		}

		w.report(model.SnapshotCompleted, root, data)
		if pending := w.after(time.Second); len(pending) > 0 || w.status().On != "h3" || len(lifecycle.Replicas(w.db.Stale(), "i")) != 1 {
			w.Errorf("%+v", w.status())
		}
	})
}

func TestARequestIsAnsweredByALaterReplica(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		root, data := w.begins(0)
		time.Sleep(time.Second)
		w.update(func(tx *store.Tx) error { return Request(tx, "i") })
		w.report(model.SnapshotCompleted, root, data)
		if !w.status().Requested {
			w.Fatal("a replica from before the request has answered it")
		}

		root, data = w.begins(0)
		w.report(model.SnapshotError, root, data)
		if !w.status().Stuck {
			w.Fatalf("%+v", w.status())
		}

		// Another request neither waits for the pause, nor is told about the earlier failure.
		time.Sleep(time.Second)
		w.update(func(tx *store.Tx) error { return Request(tx, "i") })
		if w.status().Stuck {
			w.Errorf("%+v", w.status())
		}
		w.replicate(0)
		if w.status().Requested {
			w.Errorf("%+v", w.status())
		}
	})
}

func TestTheQuotaStopsOnlyNewReplicas(t *testing.T) {
	inPooledWorld(t, func(w *world) {
		grant := func(gib int) {
			w.update(func(tx *store.Tx) error { return quota.Grant(tx, "1", "r", &quota.ReplicaGiB, gib) })
		}
		grant(1)
		if pending := w.after(0); len(pending) > 0 || !w.status().Late {
			w.Fatalf("%d snapshots have begun: %+v", len(pending), w.status())
		}
		w.wantProblem("2 GiB more", "replica-gib", "0 of 1 GiB")

		grant(2)
		w.replicate(0)
		grant(1)
		w.replicate(5 * time.Minute)
		if lifecycle.AccountReplicatedGiB(w.db.Stale(), "1", "r") != 2 || w.status().Problem != "" {
			w.Errorf("%d GiB are used: %+v", lifecycle.AccountReplicatedGiB(w.db.Stale(), "1", "r"), w.status())
		}
	})
}

func TestALaterReplicaLooksForTheBlocksThatItShares(t *testing.T) {
	inWorld(t, func(w *world) {
		w.replicate(0)
		_, err := w.r.check(w.Context(), w.db, "i", time.Now())
		require.NoError(w, err)

		w.damage = "a block is missing"
		w.replicate(5 * time.Minute)
		_, err = w.r.findSharedBlocks(w.Context(), w.db, "i", time.Now())
		require.NoError(w, err)
		if s := w.status(); !s.At.IsZero() {
			w.Errorf("%+v", s)
		}
	})
}
