package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// replicaKeys returns the keys ("snapshot/" and the ID) of the replicas that the servers have asked this host to send.
func (s *snapshots) replicaKeys() iter.Seq[string] {
	var all []string
	s.a.assignments.Each("snapshot/", func(i *agentpb.Item) {
		if i.GetSnapshot().Replica {
			all = append(all, i.Key)
		}
	})
	return slices.Values(all)
}

// sendReplica creates one replica, which is a snapshot for failover to another host, and returns when to call it again.
// Replicas have their own loop and workers, because a copy can take days, and must not delay an ordinary snapshot that
// a guest's start is waiting for.
func (s *snapshots) sendReplica(ctx context.Context, key string) (time.Duration, error) {
	want := s.a.assignments.Item(key).GetSnapshot()
	if want == nil || s.a.reports.snapshotState(want.Id) != agentpb.SnapshotStatus_PENDING {
		return 0, nil
	}
	if want.To == nil {
		s.relocateMu.RLock()
		defer s.relocateMu.RUnlock()
	}
	return s.create(ctx, want)
}

// isStarting reports whether an instance is assigned to run on this host but does not run yet. That includes a guest
// that has migrated here and is still paused. A replica must not begin then, because reading the disks for it would
// delay the start.
func (s *snapshots) isStarting(instance string) bool {
	b := s.a.assignments.Boot(instance)
	return b.GetWant() == agentpb.Boot_WANT_RUNNING && b != nil && s.a.reports.phase(instance, b.Epoch) < boot.PhaseRunning
}

// prepareReplica adds the bandwidth limit, the status reports and the destination to a replica's job. It connects to
// the other host before the snapshot begins, so that the guest is not delayed by an unreachable host. Call done after
// the job.
func (s *snapshots) prepareReplica(ctx context.Context, j *snapshot.Job) (done func(), err error) {
	j.Written = j.Written || s.replicas.assignedAtStart[j.Id]
	j.Pace = func(ctx context.Context, bytes int) error { return s.throttle(ctx, j.Id, bytes) }
	s.addReplicaReports(ctx, j)
	if j.To == nil {
		return func() {}, nil
	}

	if s.a.mover == nil {
		return nil, errors.New("this host cannot connect to other hosts")
	}

	inbox, err := s.a.mover.OpenInbox(ctx, j.To, j.Id)
	if errors.Is(err, repository.ErrFull) {
		return nil, err
	} else if err != nil {
		// Drop the error's type, so that it is not taken as permanent and the snapshot is retried: the other host may
		// not have been told to expect the replica yet.
		return nil, fmt.Errorf("%v", err)
	}
	j.Repository, j.Room = inbox.Repository, inbox.Room
	return inbox.Close, nil
}

// throttle waits until the bandwidth limit, which all replicas of the host share, allows sending the given number of
// bytes. The limit can change during a copy.
func (s *snapshots) throttle(ctx context.Context, snapshot string, bytes int) error {
	kib := s.a.assignments.Item("snapshot/" + snapshot).GetSnapshot().GetBandwidthKib()
	if kib == 0 {
		return nil
	}
	limiter := s.replicas.bandwidth
	limiter.SetLimit(rate.Limit(kib << 10))
	return limiter.WaitN(ctx, min(bytes, limiter.Burst()))
}

// replicaReport accumulates the status of a replica's snapshot. Each report replaces the previous report, so it must
// repeat all earlier fields.
type replicaReport struct {
	mu      sync.Mutex
	percent int // the exact progress; status.Progress is usually rounded down
	status  *agentpb.SnapshotStatus
}

// addReplicaReports sets a job's callbacks, so that they report the replica's size and progress. The servers need those
// to choose a destination with enough space, and to resume an interrupted copy.
func (s *snapshots) addReplicaReports(ctx context.Context, j *snapshot.Job) {
	r := &replicaReport{status: &agentpb.SnapshotStatus{Id: j.Id}}
	report := func(change func(*agentpb.SnapshotStatus)) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.status = proto.CloneOf(r.status)
		change(r.status)
		s.a.reports.setSnapshot(r.status)
	}

	j.Begun = func() { report(func(x *agentpb.SnapshotStatus) { x.Begun = true }) }
	j.Measured = func(bytes int64) { report(func(x *agentpb.SnapshotStatus) { x.DataMib = (bytes + 1<<20 - 1) >> 20 }) }
	j.Progress = func(percent int) {
		report(func(x *agentpb.SnapshotStatus) {
			r.percent = percent
			x.Progress = max(x.Progress, int32(percent/10*10)) // rounded, because the servers store each change
		})
	}
	if j.Resumable {
		j.Checkpoint = func(bytes int64) {
			report(func(x *agentpb.SnapshotStatus) { x.Stored, x.Progress = bytes, int32(r.percent) })
		}
	}

	otherwise := j.Done
	j.Done = func(stored int64, err error) {
		switch begun := r.hasBegun(); {
		case err == nil:
			report(func(x *agentpb.SnapshotStatus) { x.State, x.Stored = agentpb.SnapshotStatus_COMPLETED, stored })
		case !begun || errors.Is(err, snapshot.ErrUnwanted) || ctx.Err() != nil:
			otherwise(stored, err)
		default: // do not retry: the guest has written since, so this disk's replica would be newer than those of its other disks
			report(func(x *agentpb.SnapshotStatus) { s.failReplica(x, err) })
		}
	}
}

// hasBegun reports whether the moment that the replica captures has been fixed.
func (r *replicaReport) hasBegun() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.status.Begun
}

// interruptionErrors are the errors that end a replica although nothing is wrong with its volume or the destination host.
var interruptionErrors = []error{boot.ErrNotYet, snapshot.ErrTooLate, snapshot.ErrOtherVolume}

// failReplica marks a replica's status as failed with the given error.
func (s *snapshots) failReplica(status *agentpb.SnapshotStatus, err error) {
	status.State, status.Message = agentpb.SnapshotStatus_FAILED, err.Error()
	status.NoRoom = errors.Is(err, repository.ErrFull)
	status.Interrupted = slices.ContainsFunc(interruptionErrors, func(cause error) bool { return errors.Is(err, cause) })
	if !status.Interrupted {
		s.a.cfg.Log.Error("replica failed", "snapshot", status.Id, "err", err)
	}
}

// finishLoading completes those volumes of a stopped instance that are about to be replicated and are still being
// filled from their source snapshots. If such a volume failed over to another host, the incomplete file that it left
// here could not be read. ctx ends when the guest is about to start.
func (s *snapshots) finishLoading(ctx context.Context, jobs []*snapshot.Job) error {
	for _, j := range jobs {
		want := s.a.assignments.Volume(j.VolumeId)
		if have, err := s.a.cfg.Images.Volume(j.VolumeId); !j.Replica || want == nil || err != nil || have.Source == "" {
			continue
		}
		if err := s.a.loader.copyRest(ctx, want); err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}
	}

	for _, j := range jobs {
		if want := s.a.assignments.Volume(j.VolumeId); j.Replica && want.GetLoading() {
			s.a.reportVolume(want, "")
		}
	}
	return nil
}
