package agent

import (
	"context"
	"errors"
	"iter"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/imagestore/sitestore"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/longlock"
	"github.com/micacloud/mica/internal/base/loop"
	"github.com/micacloud/mica/proto/agentpb"
)

// snapshots creates the snapshots that the servers have assigned to this host, and removes the data of deleted
// snapshots. Snapshots are stored in a repository, which is a folder or a bucket. A chain of incremental snapshots that
// share blocks is called a line.
type snapshots struct {
	a          *Agent
	maker      *snapshot.Maker  // reads volumes and writes snapshots; nil on a simulated host
	relocateMu longlock.RWMutex // write-locked while the repository moves to another location
	place      *snapshot.Place  // where the repository is; a simulated host stores only blocks that users upload there
	sites      *sitestore.Host  // the copies of other sites
	// loop is the work queue that calls reconcile.
	loop *loop.Loop[string]

	replicas replicas   // the snapshots that are sent to or received from other hosts, for failover
	held     *heldDisks // the old files of volumes that have moved away, which are converted into replicas

	mu sync.Mutex
	// begun contains the IDs of the snapshots whose point in time is fixed. Later writes of a guest do not affect them.
	begun map[string]bool
	// fileReaders maps each volume whose file is being read directly, without a guest, to the function that cancels the
	// read.
	fileReaders     map[string]context.CancelFunc
	failedAttempts  map[string]int       // the number of failed attempts, by snapshot
	rebootRequested map[string]time.Time // when each group of snapshots began to wait for its guest's reboot, by the group's ID
	// busy contains the instances and detached volumes that cannot start a new snapshot. The value is zero while a
	// snapshot is in progress, and otherwise the earliest time for the next snapshot.
	busy map[string]time.Time
	// preempted contains the busy volumes that hold a shared file system whose NFS server is waiting to start.
	preempted map[string]bool
	// collected maps a line's ID to the servers' description of the line at its last garbage collection.
	collected map[string]*agentpb.Line
}

func newSnapshots(a *Agent) *snapshots {
	s := &snapshots{
		a: a, begun: map[string]bool{}, fileReaders: map[string]context.CancelFunc{}, failedAttempts: map[string]int{}, rebootRequested: map[string]time.Time{},
		busy: map[string]time.Time{}, preempted: map[string]bool{}, collected: map[string]*agentpb.Line{},
	}

	s.sites = newSiteHost(a.cfg.DataDir)
	if a.cfg.Images != nil {
		dir := filepath.Join(a.cfg.DataDir, "agent")
		s.place = &snapshot.Place{
			Location: a.cfg.Repository, Known: filepath.Join(dir, "repository"), Moved: filepath.Join(dir, "repository-place"),
			Claim: filepath.Join(dir, "repository-claim.json"), DataDir: a.cfg.DataDir,
		}
		s.maker = &snapshot.Maker{Place: s.place, Disks: a.cfg.SnapshotDisks, Dir: filepath.Join(dir, "moments"), Log: a.cfg.Log}
		s.maker.Backups, _ = a.cfg.Hypervisor.(hypervisor.Backuper)
		a.executor.Ready = s.readyToStart
	} else if a.cfg.DataDir != "" {
		dir := filepath.Join(a.cfg.DataDir, "simulated-snapshots")
		s.place = &snapshot.Place{Location: dir, Known: filepath.Join(dir, ".known")}
	}

	s.setUpReplicas()
	s.held = newHeldDisks(a)
	s.loop = &loop.Loop[string]{
		Name: "snapshot", Do: s.reconcile, Keys: s.keys, Resync: 6 * a.cfg.Resync, Workers: 4, Timeout: 7 * 24 * time.Hour,
		Backoff: backoff.Between(time.Second, time.Minute), Log: a.cfg.Log,
	}
	return s
}

// run creates snapshots and garbage-collects deleted snapshots until ctx ends.
func (s *snapshots) run(ctx context.Context) {
	var wg sync.WaitGroup
	wg.Go(func() { s.replicas.loop.Run(ctx) })
	wg.Go(func() { s.held.loop.Run(ctx) })
	s.loop.Run(ctx)
	wg.Wait()
}

// keys returns the work items of the loop: "snapshot/ID" for each assigned snapshot, and "line/ID" for each line with
// deleted snapshots.
func (s *snapshots) keys() iter.Seq[string] {
	var all []string
	for _, kind := range []string{"snapshot/", "line/"} {
		s.a.assignments.Each(kind, func(i *agentpb.Item) { all = append(all, i.Key) })
	}
	return slices.Values(all)
}

// repository returns the ID and the location of this host's repository. If the repository cannot be opened, id is empty
// and place is the error message.
func (s *snapshots) repository(ctx context.Context) (id, place string) {
	if s.maker == nil {
		return "simulated", "simulated"
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	r, err := s.maker.Place.Repository(ctx)
	if err != nil {
		return "", err.Error()
	}
	return r.ID, r.String()
}

// hasPending reports whether a volume has a pending snapshot.
func (s *snapshots) hasPending(volume string) (wanted bool) {
	s.a.assignments.Each("snapshot/", func(i *agentpb.Item) {
		x := i.GetSnapshot()
		wanted = wanted || (x.VolumeId == volume && s.a.reports.snapshotState(x.Id) == agentpb.SnapshotStatus_PENDING)
	})
	return wanted
}

// readyToStart is called before a guest executes its first instruction. It returns boot.ErrNotYet until the pending
// snapshots of the guest's volumes have fixed their point in time, so that they contain none of the guest's new writes.
// Replicas (snapshots for failover) do not delay a start.
func (s *snapshots) readyToStart(b *agentpb.Boot) error {
	var waits error
	s.a.assignments.Each("snapshot/", func(i *agentpb.Item) {
		x := i.GetSnapshot()
		s.mu.Lock()
		begun := s.begun[x.Id]
		s.mu.Unlock()
		writable := hasVolume(b, x.VolumeId) && !s.a.assignments.Volume(x.VolumeId).GetCd()
		if !begun && writable && !x.Replica && s.a.reports.snapshotState(x.Id) == agentpb.SnapshotStatus_PENDING {
			s.loop.Hint(i.Key)
			waits = boot.ErrNotYet
		}
	})
	return waits
}

// hasVolume reports whether a volume is one of the disks of the guest that b describes.
func hasVolume(b *agentpb.Boot, volume string) bool {
	return b.GetRootVolume() == volume || slices.ContainsFunc(b.GetDisks(), func(d *agentpb.Disk) bool { return d.VolumeId == volume })
}

// forgetVolume drops the data that is kept for a volume's next incremental snapshot.
func (s *snapshots) forgetVolume(id string) error {
	if s.maker == nil {
		return nil
	}
	return s.maker.Forget(id)
}

// reconcile creates one snapshot, or garbage-collects one line, depending on the key. It returns the delay before it
// must be called again, or zero.
func (s *snapshots) reconcile(ctx context.Context, key string) (time.Duration, error) {
	s.relocateMu.RLock()
	defer s.relocateMu.RUnlock()

	item := s.a.assignments.Item(key)
	if item.GetLine() != nil && !s.held.assignmentsReceived.Load() {
		return time.Second, nil // the saved assignment may be from before a restore, which has brought its deleted snapshots back
	}
	if l := item.GetLine(); l != nil && (s.a.transfers.writesAny(l.Deleted) || s.held.writesAny(l.Deleted)) {
		return 200 * time.Millisecond, nil
	} else if l != nil {
		return 0, s.collectGarbage(ctx, l)
	}

	id := strings.TrimPrefix(key, "snapshot/")
	want := item.GetSnapshot()
	if want == nil { // the servers withdraw an assignment once they have its result
		s.mu.Lock()
		delete(s.begun, id)
		delete(s.failedAttempts, id)
		maps.DeleteFunc(s.rebootRequested, func(_ string, since time.Time) bool { return time.Since(since) > 2*rebootWaitLimit })
		s.mu.Unlock()
		s.a.reports.forgetSnapshots(s.isAssigned)
		return 0, nil
	}

	if s.a.reports.snapshotState(id) != agentpb.SnapshotStatus_PENDING {
		return 0, nil
	}

	if want.Import != nil {
		s.a.transfers.loop.Hint(key)
		return 0, nil
	}
	if want.Upload != nil {
		return s.completeUpload(ctx, want)
	}
	if s.maker == nil {
		variables, err := s.a.variablesForImage(want, nil)
		if err == nil {
			s.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: id, State: agentpb.SnapshotStatus_COMPLETED, UefiData: variables})
		}
		return 0, err
	}
	if want.VolumeId == "" {
		stored, err := s.copy(ctx, want)
		return s.reportResult(ctx, want, stored, err), nil
	}
	if want.Replica {
		s.replicas.loop.Hint(key)
		return 0, nil
	}
	return s.create(ctx, want)
}

// copy creates a snapshot as a copy of another snapshot.
func (s *snapshots) copy(ctx context.Context, want *agentpb.Snapshot) (stored int64, err error) {
	key, err := s.a.snapshotKey(ctx, want.Id, want.Key)
	if err != nil {
		return 0, err
	}
	if want.Source == "" {
		return s.maker.Copy(ctx, want, key)
	}

	progress := func(percent int) {
		s.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: want.Id, Progress: int32(percent / 10 * 10), Begun: true})
	}
	err = s.readLineage(ctx, &agentpb.Volume{Snapshot: want.Source, SnapshotAt: want.SourceAt}, func(from *repository.Lineage) error {
		stored, err = s.maker.Reencrypt(ctx, want, key, from, progress)
		return err
	})
	return stored, err
}

// collectGarbage removes the blocks of a line that no snapshot needs any more. It has to scan the whole line, so it
// runs only if something has changed since the last run: another snapshot was deleted, or a snapshot that may refer to
// the deleted blocks (an heir) is gone.
func (s *snapshots) collectGarbage(ctx context.Context, l *agentpb.Line) error {
	s.a.reports.forgetSnapshots(s.isAssigned)
	gone := l.Deleted
	if s.maker != nil {
		s.mu.Lock()
		last := s.collected[l.Id]
		s.mu.Unlock()
		if last != nil && isSubset(last.Heirs, l.Heirs) && isSubset(l.Deleted, last.Deleted) {
			return nil
		}
		s.awaitReplicaWrites()
		var err error
		gone, err = s.removeBlocks(ctx, l)
		if errors.Is(err, repository.ErrStale) || errors.Is(err, repository.ErrReadOnly) || errors.Is(err, snapshot.ErrNotOwner) {
			// Not a failure. Either the servers' description of the line is outdated and a newer one will follow, or
			// this cloud was restored from a backup and is not yet allowed to delete from the repository.
			err = nil
		} else if err == nil {
			s.mu.Lock()
			s.collected[l.Id] = l
			s.mu.Unlock()
		}
		if err != nil {
			return err
		}
	}

	for _, id := range gone {
		s.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: id, State: agentpb.SnapshotStatus_GONE})
	}
	return nil
}

// removeBlocks deletes a line's unneeded blocks, and returns the deleted snapshots that have no blocks left.
func (s *snapshots) removeBlocks(ctx context.Context, l *agentpb.Line) (gone []string, err error) {
	if _, err := s.repositoryFor(ctx, l.Repository); err != nil {
		return nil, err
	}
	pool, _ := s.findInPools(ctx, l.Repository)

	key, err := s.a.snapshotKey(ctx, l.Deleted[0], l.Key)
	// Without the key, none of the line's snapshots can be read, so no blocks need to be kept.
	unreadable := errors.Is(err, errKeyGone)
	switch {
	case unreadable && pool != nil:
		return l.Deleted, snapshot.DiscardIn(ctx, pool, l)
	case unreadable:
		return l.Deleted, s.maker.Discard(ctx, l)
	case err != nil:
		return nil, err
	case pool != nil:
		return snapshot.CollectIn(ctx, pool, l, key)
	}
	return s.maker.Collect(ctx, l, key)
}

// isSubset reports whether every element of some is in others.
func isSubset(some, others []string) bool {
	return !slices.ContainsFunc(some, func(x string) bool { return !slices.Contains(others, x) })
}

// isAssigned reports whether any assignment of this host still refers to the snapshot or export with the given ID.
func (s *snapshots) isAssigned(id string) (is bool) {
	if s.a.assignments.Item("snapshot/"+id) != nil || s.a.assignments.Item("export/"+id) != nil || s.a.assignments.Item("held/"+id) != nil {
		return true
	}
	s.a.assignments.Each("line/", func(i *agentpb.Item) { is = is || slices.Contains(i.GetLine().Deleted, id) })
	return is
}
