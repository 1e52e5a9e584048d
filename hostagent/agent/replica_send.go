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

func (s *snapshots) replicaKeys() iter.Seq[string] {
	var all []string
	s.a.set.Each("snapshot/", func(i *agentpb.Item) {
		if i.GetSnapshot().Replica {
			all = append(all, i.Key)
		}
	})
	return slices.Values(all)
}

// sendReplica is a step of the loop for replicas. They have their own workers, because a copy can take days, and a guest's start
// may wait for another snapshot.
func (s *snapshots) sendReplica(ctx context.Context, key string) (time.Duration, error) {
	want := s.a.set.Item(key).GetSnapshot()
	if want == nil || s.a.reports.snapshotState(want.Id) != agentpb.SnapshotStatus_PENDING {
		return 0, nil
	}
	if want.To == nil {
		s.moves.RLock()
		defer s.moves.RUnlock()
	}
	return s.make(ctx, want)
}

// isStarting reports whether an instance is about to get a guest on this host, or has one that does not run yet. That includes a
// guest that has arrived from another host and is still paused. Beginning a backup job would delay it.
func (s *snapshots) isStarting(instance string) bool {
	b := s.a.set.Boot(instance)
	return b.GetWant() == agentpb.Boot_WANT_RUNNING && b != nil && s.a.reports.phase(instance, b.Epoch) < boot.PhaseRunning
}

// prepareReplica completes the job of a replica. It connects before the moment is fixed, so that the guest is not held for a peer that
// is away. Call done after the job.
func (s *snapshots) prepareReplica(ctx context.Context, j *snapshot.Job) (done func(), err error) {
	j.Written = j.Written || s.replicas.inherited[j.Id]
	j.Pace = func(ctx context.Context, bytes int) error { return s.pace(ctx, j.Id, bytes) }
	s.followReplica(ctx, j)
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
		return nil, fmt.Errorf("%v", err) // the peer may not have its assignment yet, so the error must not be final
	}
	j.Repository, j.Room = inbox.Repository, inbox.Room
	return inbox.Close, nil
}

// pace waits until the host's limit for all replicas allows some more bytes. The limit can change during a copy.
func (s *snapshots) pace(ctx context.Context, snapshot string, bytes int) error {
	kib := s.a.set.Item("snapshot/" + snapshot).GetSnapshot().GetBandwidthKib()
	if kib == 0 {
		return nil
	}
	limiter := s.replicas.bandwidth
	limiter.SetLimit(rate.Limit(kib << 10))
	return limiter.WaitN(ctx, min(bytes, limiter.Burst()))
}

// replicaReport is the status of a replica's snapshot. Each report repeats what the earlier ones have said, because it replaces them.
type replicaReport struct {
	mu      sync.Mutex
	percent int
	status  *agentpb.SnapshotStatus
}

// followReplica makes a job report what the servers need to place a replica, and to continue it.
func (s *snapshots) followReplica(ctx context.Context, j *snapshot.Job) {
	r := &replicaReport{status: &agentpb.SnapshotStatus{Id: j.Id}}
	report := func(change func(*agentpb.SnapshotStatus)) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.status = proto.CloneOf(r.status)
		change(r.status)
		s.a.reports.snapshot(r.status)
	}

	j.Begun = func() { report(func(x *agentpb.SnapshotStatus) { x.Begun = true }) }
	j.Measured = func(bytes int64) { report(func(x *agentpb.SnapshotStatus) { x.DataMib = (bytes + 1<<20 - 1) >> 20 }) }
	j.Progress = func(percent int) {
		report(func(x *agentpb.SnapshotStatus) {
			r.percent = percent
			x.Progress = max(x.Progress, int32(percent/10*10)) // the servers store each change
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
		default: // another attempt would join disks from two moments in one replica
			report(func(x *agentpb.SnapshotStatus) { s.failReplica(x, err) })
		}
	}
}

func (r *replicaReport) hasBegun() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.status.Begun
}

// interruptions end a replica although nothing is wrong with its volume or its peer.
var interruptions = []error{boot.ErrNotYet, snapshot.ErrTooLate, snapshot.ErrOtherVolume}

// failReplica turns a status into that of a failed replica.
func (s *snapshots) failReplica(status *agentpb.SnapshotStatus, err error) {
	status.State, status.Message = agentpb.SnapshotStatus_FAILED, err.Error()
	status.NoRoom = errors.Is(err, repository.ErrFull)
	status.Interrupted = slices.ContainsFunc(interruptions, func(cause error) bool { return errors.Is(err, cause) })
	if !status.Interrupted {
		s.a.cfg.Log.Error("replica failed", "snapshot", status.Id, "err", err)
	}
}

// finishLoading completes the files of a stopped instance's volumes that still depend on their snapshots. Otherwise a failover would
// leave a disk behind that cannot be read. ctx ends when the guest is about to start.
func (s *snapshots) finishLoading(ctx context.Context, jobs []*snapshot.Job) error {
	for _, j := range jobs {
		want := s.a.set.Volume(j.VolumeId)
		if have, err := s.a.cfg.Images.Volume(j.VolumeId); !j.Replica || want == nil || err != nil || have.Source == "" {
			continue
		}
		if err := s.a.loading.copyRest(ctx, want); err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}
	}

	for _, j := range jobs {
		if want := s.a.set.Volume(j.VolumeId); j.Replica && want.GetLoading() {
			s.a.tellVolume(want, "")
		}
	}
	return nil
}
