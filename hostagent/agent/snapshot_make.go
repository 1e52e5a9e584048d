package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// create takes a snapshot, together with the other pending snapshots of the same guest, because the hypervisor exposes
// only one point-in-time view of a guest at a time. It returns the delay before the next attempt, or zero.
func (s *snapshots) create(ctx context.Context, want *agentpb.Snapshot) (again time.Duration, err error) {
	// The owner, the unit of locking, is the instance to which the volume is attached, or the volume itself if it is
	// detached.
	owner := cmp.Or(s.a.assignments.Volume(want.VolumeId).GetInstanceId(), want.VolumeId)
	if (want.Replica && s.isStarting(owner)) || !s.tryLock(owner) {
		return 200 * time.Millisecond, nil
	}
	defer func() { s.unlock(owner, again) }()

	g, written, again, err := s.findGuest(ctx, s.a.assignments.Volume(want.VolumeId).GetInstanceId())
	if again != 0 || err != nil {
		return again, err
	}

	maker := *s.maker
	// If the volume holds a shared file system, a running NFS server has it open instead of a guest. The snapshot is
	// then read through that server.
	if s.a.fileSystems.serverRuns(owner) {
		g, maker.Backups = snapshot.Guest{Instance: owner}, s.a.cfg.FileServers
	}

	reading, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	// Prepare a job for each snapshot of the batch.
	var jobs, files []*snapshot.Job // jobs are read through the guest's QEMU, and files directly
	for _, x := range s.nextBatch(ctx, want.Replica, owner, g) {
		reader := s.readingGuest(x.VolumeId, g)
		at, err := s.prepareFile(ctx, x.VolumeId, reader)
		if err == nil {
			var j *snapshot.Job
			if j, err = s.newJob(ctx, x, reader, at, written && reader == g, &again); err == nil && x.Replica {
				var done func()
				if done, err = s.prepareReplica(ctx, j); err == nil {
					s.replicas.sending.Store(owner, true)
					defer s.replicas.sending.Delete(owner)
					defer done()
				}
			}
			if err == nil {
				if reader == (snapshot.Guest{}) {
					files = append(files, j)
				} else {
					jobs = append(jobs, j)
				}
				continue
			}
		}

		again = max(again, s.reportResult(ctx, x, 0, err))
		// The other snapshots of its group must wait for this one.
		// Moment is the ID of a group of snapshots that share one point in time.
		if x.Moment != "" && s.a.reports.snapshotState(x.Id) == agentpb.SnapshotStatus_PENDING {
			return again, nil
		}
	}

	s.setFileReaders(files, func() { cancel(boot.ErrNotYet) })
	defer s.setFileReaders(files, nil)
	if want.Replica {
		// Check again: a guest that began to start before setFileReaders could not cancel the reads, and a replica must
		// not delay its start.
		if s.isStarting(owner) {
			return 200 * time.Millisecond, nil
		}
		if err := s.finishLoading(reading, files); err != nil {
			return s.reportResult(ctx, want, 0, err), nil
		}
	}

	// In a batch with a running guest's disks, only CDs are read directly from their files. A CD cannot change, so
	// report at once that its snapshot's point in time is fixed.
	if len(jobs) > 0 {
		for _, cd := range files {
			cd.Begun()
		}
	}
	maker.Make(ctx, g, jobs)
	s.maker.Make(reading, snapshot.Guest{}, files)

	if again == 0 && s.a.reports.snapshotState(want.Id) == agentpb.SnapshotStatus_PENDING { // it was not in this batch
		again = 50 * time.Millisecond
	}
	return again, nil
}

// tryLock locks owner, an instance or a detached volume, for one snapshot operation. It returns false if owner is
// already locked, or if the pause that was passed to unlock is not over.
func (s *snapshots) tryLock(owner string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if until, is := s.busy[owner]; is && (until.IsZero() || time.Now().Before(until)) {
		return false
	}
	s.busy[owner] = time.Time{}
	return true
}

// preempt is like tryLock, for the NFS server that is about to start serving the file system on a volume. If a snapshot
// has the lock, preempt cancels any direct read of the volume's file and returns false. That snapshot then waits until
// the NFS server has started, for at most preemptWaitLimit, and is read through the server.
func (s *snapshots) preempt(volume string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if until, is := s.busy[volume]; is && until.IsZero() {
		if end := s.fileReaders[volume]; end != nil {
			end()
		}
		s.preempted[volume] = true
		return false
	}
	s.busy[volume] = time.Time{}
	return true
}

// preemptWaitLimit is how long a preempted snapshot waits. It is longer than the pause between two attempts to start an
// NFS server, so that the next attempt finds the volume unlocked.
const preemptWaitLimit = 20 * time.Second

// unlock releases the lock from tryLock or preempt. tryLock keeps failing for the given pause.
func (s *snapshots) unlock(owner string, pause time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.preempted[owner] {
		pause = max(pause, preemptWaitLimit)
		delete(s.preempted, owner)
	}
	s.busy[owner] = time.Now().Add(pause)
	if pause == 0 {
		delete(s.busy, owner)
	}
}

// findGuest returns an instance's current guest, or the zero Guest if it has none. written reports whether the guest
// may be writing to its disks, that is, whether it exists and is not paused. If again is positive, the guest is
// starting or hibernating, and the caller must retry after that delay.
func (s *snapshots) findGuest(ctx context.Context, instance string) (found snapshot.Guest, written bool, again time.Duration, err error) {
	if instance == "" {
		return found, false, 0, nil
	}

	guests, err := s.a.cfg.Hypervisor.Observe(ctx, instance)
	if err != nil {
		return found, false, 0, err
	}

	for _, g := range guests {
		if g.State == hypervisor.Paused && (s.a.assignments.Boot(instance).GetHibernate() || s.a.executor.Restoring(instance)) {
			return found, false, 200 * time.Millisecond, nil // QEMU has released the disks, or has not opened them yet
		}
		if g.State != hypervisor.Ended {
			return snapshot.Guest{Instance: instance, Epoch: g.Epoch}, g.State != hypervisor.Paused, 0, nil
		}
	}

	if b := s.a.assignments.Boot(instance); b.GetWant() == agentpb.Boot_WANT_RUNNING && b != nil && s.a.reports.phase(instance, b.Epoch) < boot.PhaseEnded {
		return found, false, 100 * time.Millisecond, nil
	}
	return found, false, 0, nil
}

// nextBatch returns the pending snapshots of owner, an instance or a volume, that can be taken at one point in time.
// The batch has at most one snapshot of each volume. Snapshots with the same Moment form a group, which is included
// completely or not at all. Snapshots that wait for a reboot are left out until the guest has rebooted. replicas
// selects between replicas (snapshots that are kept for failover to another host) and ordinary snapshots.
func (s *snapshots) nextBatch(ctx context.Context, replicas bool, owner string, g snapshot.Guest) (out []*agentpb.Snapshot) {
	var all []*agentpb.Snapshot
	s.a.assignments.Each("snapshot/", func(i *agentpb.Item) { all = append(all, i.GetSnapshot()) })
	all = slices.DeleteFunc(all, func(x *agentpb.Snapshot) bool { return x.Replica != replicas })
	slices.SortFunc(all, func(a, b *agentpb.Snapshot) int { return cmp.Compare(a.VolumeId, b.VolumeId) })

	moments := map[string][]*agentpb.Snapshot{}
	for _, x := range all {
		if x.VolumeId != "" && cmp.Or(s.a.assignments.Volume(x.VolumeId).GetInstanceId(), x.VolumeId) == owner && s.a.reports.snapshotState(x.Id) == agentpb.SnapshotStatus_PENDING {
			moment := cmp.Or(x.Moment, x.Id)
			moments[moment] = append(moments[moment], x)
		}
	}

	seen := map[string]bool{}
	for _, moment := range slices.Sorted(maps.Keys(moments)) {
		some := moments[moment]
		taken := slices.ContainsFunc(some, func(x *agentpb.Snapshot) bool { return seen[x.VolumeId] })
		if taken || (some[0].Rebooted && !s.rebooted(ctx, moment, g)) {
			continue
		}
		for _, x := range some {
			seen[x.VolumeId] = true
		}
		out = append(out, some...)
	}
	return out
}

// rebootWaitLimit is how long a guest may take for a requested reboot before the snapshot is taken anyway.
const rebootWaitLimit = 5 * time.Minute

// rebooted reports whether a guest has rebooted since the first call for the group of snapshots with the ID moment.
// Just after a reboot, the guest's operating system has not started yet, so its file systems are in the clean state of
// the shutdown. rebooted also returns true if there is no guest, or after rebootWaitLimit.
func (s *snapshots) rebooted(ctx context.Context, moment string, g snapshot.Guest) bool {
	s.mu.Lock()
	since, waits := s.rebootRequested[moment]
	if !waits {
		since = time.Now()
		s.rebootRequested[moment] = since
	}
	s.mu.Unlock()

	if g.Instance == "" || time.Since(since) > rebootWaitLimit {
		return true
	}
	guests, err := s.a.cfg.Hypervisor.Observe(ctx, g.Instance)
	return err == nil && len(guests) > 0 && guests[0].LastReboot.After(since)
}

var errNoVolume = errors.New("the volume's file is not on this host")

// prepareFile returns the location of a volume's file, and makes sure that a snapshot can read it. It creates the file
// of a volume that no guest has used yet.
func (s *snapshots) prepareFile(ctx context.Context, volume string, g snapshot.Guest) (at imagestore.Location, err error) {
	want := s.a.assignments.Volume(volume)
	v, err := s.a.cfg.Images.Volume(volume)
	if want != nil {
		v, err = s.a.describeVolume(ctx, want)
	}

	// The volume was created from an earlier snapshot and is still being filled from it. The blocks that its file lacks
	// must be readable from there.
	if err == nil && v.Source != "" && want != nil {
		if g == (snapshot.Guest{}) {
			err = s.a.loader.prepareOpen(ctx, want)
		} else if s.sourceUnreachable(ctx, want) { // QEMU would block on its reads from the repository
			err = boot.ErrNotYet
		}
	}

	// The file is an overlay: it holds only the changes to an image, and the image's path. Correct that path, in case
	// the folder of images has moved.
	if err == nil && v.Image != "" && want != nil && g == (snapshot.Guest{}) {
		var spec imagestore.Spec
		if spec, err = s.a.specWithPassphrase(ctx, want); err == nil {
			err = s.a.cfg.Images.Relink(ctx, spec)
		}
	}
	if err == nil {
		return v.Location, nil
	}

	switch {
	case !errors.Is(err, imagestore.ErrNotFound):
		return at, err
	case want.GetFrom() != nil:
		return at, boot.ErrNotYet
	case want == nil || want.Exists || want.Deleted:
		return at, fmt.Errorf("%w: %w", errNoVolume, err)
	}

	port := localVolumes{s.a}
	if want.ImageDigest != "" || want.Snapshot != "" {
		if err := port.Image(ctx, volume); err != nil {
			return at, err
		}
	}
	if _, err := port.Volume(ctx, volume); err != nil {
		return at, err
	}
	v, err = s.a.describeVolume(ctx, want)
	return v.Location, err
}

// sourceUnreachable reports whether this host cannot reach the repository (snapshot storage) from which a volume is
// still being filled.
func (s *snapshots) sourceUnreachable(ctx context.Context, want *agentpb.Volume) bool {
	if s.a.readsThroughRelay(want) {
		_, done, err := s.openPeer(ctx, want.SnapshotAt)
		if err == nil {
			done()
		}
		return err != nil
	}

	r, err := s.repositoryFor(ctx, want.SnapshotRepository)
	if err == nil {
		err = r.Reach(ctx)
	}
	return errors.Is(err, repository.ErrAbsent)
}

// newJob builds the snapshot.Job that reads a snapshot from the file at the location at, through the guest g if that is
// not zero. written is the result of findGuest. If the job fails, it raises *again to the delay before the retry. The
// servers store each progress report, so progress is rounded down to tens of percent.
func (s *snapshots) newJob(ctx context.Context, want *agentpb.Snapshot, g snapshot.Guest, at imagestore.Location, written bool, again *time.Duration) (*snapshot.Job, error) {
	key, err := s.a.snapshotKey(ctx, want.Id, want.Key)
	if err != nil {
		return nil, err
	}
	passphrase, err := s.a.passphrase(ctx, s.a.assignments.Volume(want.VolumeId))
	if err != nil {
		return nil, err
	}
	files, err := s.firmwareOf(ctx, want.VolumeId)
	if err != nil {
		return nil, err
	}
	variables, err := s.a.variablesForImage(want, files[imagestore.FileVariables])
	if err != nil {
		return nil, err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	return &snapshot.Job{
		Snapshot: want, Files: files, LineKey: key, Passphrase: passphrase, Location: at, Scratch: s.a.cfg.Images.Scratch(want.VolumeId), Written: written && (want.Begun || s.begun[want.Id]),
		Begun: func() {
			s.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: want.Id, Begun: true})
			if g.Instance == "" || g.Instance == want.VolumeId {
				return // the file is not read through a guest, so a starting guest must still wait for this snapshot
			}
			s.mu.Lock()
			s.begun[want.Id] = true
			s.mu.Unlock()
			s.a.bootLoop.Hint(g.Instance)
		},
		Progress: func(percent int) {
			s.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: want.Id, Progress: int32(percent / 10 * 10), Begun: true})
		},
		Wanted: func() bool { return s.a.assignments.Item("snapshot/"+want.Id) != nil },
		Done: func(stored int64, err error) {
			if err == nil {
				s.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: want.Id, State: agentpb.SnapshotStatus_COMPLETED, Stored: stored, UefiData: variables})
				return
			}
			*again = max(*again, s.reportResult(ctx, want, stored, err))
		},
	}, nil
}

// maxSnapshotAttempts is the maximum number of attempts to take one snapshot.
const maxSnapshotAttempts = 5

// reportResult reports the result of a snapshot attempt to the servers, and returns the delay before a retry. Zero
// means no retry.
func (s *snapshots) reportResult(ctx context.Context, want *agentpb.Snapshot, stored int64, err error) (again time.Duration) {
	status := &agentpb.SnapshotStatus{Id: want.Id}
	switch {
	case err == nil:
		status.State, status.Stored = agentpb.SnapshotStatus_COMPLETED, stored
	case errors.Is(err, boot.ErrNotYet), errors.Is(err, snapshot.ErrLater):
		return 100 * time.Millisecond
	case errors.Is(err, snapshot.ErrUnwanted), ctx.Err() != nil:
		return 0
	case s.isFinalFailure(want, err):
		s.a.cfg.Log.Error("snapshot failed", "snapshot", want.Id, "volume", want.VolumeId, "err", err)
		status.State, status.Message = agentpb.SnapshotStatus_FAILED, err.Error()
		status.NoRoom = want.Replica && errors.Is(err, repository.ErrFull)
		if !want.Resumable {
			s.removeFailed(ctx, want.Id)
		}
	default:
		s.a.cfg.Log.Warn("retrying a snapshot", "snapshot", want.Id, "volume", want.VolumeId, "err", err)
		status.Message = err.Error()
		again = time.Second
	}

	s.a.reports.setSnapshot(status)
	return again
}

// removeFailed frees the blocks of a failed snapshot. Any remaining blocks are removed when the snapshot is deleted.
func (s *snapshots) removeFailed(ctx context.Context, id string) {
	// Remove nothing while this host is disconnected from the servers. They may have reassigned the snapshot to another
	// host, which writes to the same folder.
	if s.place == nil || s.a.controlConn.Load() == nil || s.a.assignments.Item("snapshot/"+id) == nil {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if err := s.place.RemoveFailed(ctx, id); err != nil {
		s.a.cfg.Log.Warn("cannot remove the blocks of a failed snapshot; they remain until the snapshot is deleted", "snapshot", id, "err", err)
	}
}

// isFinalFailure counts a failed attempt, and reports whether the snapshot fails permanently. That is the case after
// maxSnapshotAttempts, after one of finalErrors, and for a snapshot in a group whose shared point in time was already
// fixed, because a retry would capture a later time than the rest of the group.
func (s *snapshots) isFinalFailure(want *agentpb.Snapshot, err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.failedAttempts[want.Id]++
	if s.begun[want.Id] && want.Moment != "" {
		return true
	}
	delete(s.begun, want.Id) // so that the guest's next start waits until the retry has fixed its point in time
	return s.failedAttempts[want.Id] >= maxSnapshotAttempts || slices.ContainsFunc(finalErrors, func(x error) bool { return errors.Is(err, x) })
}

// finalErrors end a snapshot without another attempt.
var finalErrors = []error{
	repository.ErrFull, repository.ErrAbsent, repository.ErrNotFound, repository.ErrIncomplete, repository.ErrForeign, repository.ErrReadOnly,
	errNoVolume, snapshot.ErrTooLate,
}

// setFileReaders records that the jobs' volumes are being read directly from their files, and the function that cancels
// the reads. A nil function records that the reads have ended.
func (s *snapshots) setFileReaders(jobs []*snapshot.Job, end context.CancelFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, j := range jobs {
		s.fileReaders[j.VolumeId] = end
		if end == nil {
			delete(s.fileReaders, j.VolumeId)
		}
	}
}

// readsFile reports whether a snapshot is reading a volume's file directly. If the volume's guest is about to start,
// readsFile also cancels that read. The snapshot is then taken through the guest's QEMU, before the guest executes its
// first instruction. If the volume is instead being attached to a running guest, the read continues and the attachment
// waits.
func (s *snapshots) readsFile(volume string) bool {
	instance := s.a.assignments.Volume(volume).GetInstanceId()
	b := s.a.assignments.Boot(instance)
	begins := b != nil && s.a.reports.phase(instance, b.Epoch) < boot.PhaseRunning

	s.mu.Lock()
	defer s.mu.Unlock()
	end := s.fileReaders[volume]
	if end != nil && begins {
		end()
	}
	return end != nil
}
