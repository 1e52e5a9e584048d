// Package replication keeps recent copies of instances' disks on other hosts. See DESIGN.md.
package replication

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/proto/agentpb"
)

// Hosts sends commands to hosts.
type Hosts interface {
	Command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
}

// Replicator has the leader's loops for replicas.
type Replicator struct {
	Hosts     Hosts
	Keys      *seal.Keyring
	Placement scheduler.Policy

	checking sync.Map // the instances whose replica is being read back, with its Moment
}

// Loops returns the loop that makes and deletes replicas, and the loop that reads them back. Their keys are instances and
// file systems.
func (r *Replicator) Loops() []reconcile.Loop {
	return []reconcile.Loop{
		{Name: "replication", Keys: instances, Do: r.advance, Hint: hint, Interval: 5 * time.Second},
		{Name: "replica-check", Keys: instances, Do: r.check, Interval: time.Minute, Timeout: 7 * 24 * time.Hour},
	}
}

// instances yields the instances and file systems that should have replicas, or still have some.
func instances(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		if !v.Knows(schema.Replication) {
			return
		}
		wanted := store.InstancesByReplicated.Prefix(v, "")
		if lifecycle.ReplicationSettings(v).Every > 0 {
			wanted = store.Instances.List(v)
		}
		for i := range wanted {
			if !yield(i.ID) {
				return
			}
		}
		for f := range store.FileSystems.List(v) {
			if !yield(f.ID) {
				return
			}
		}
		for s := range store.SnapshotsByReplica.Prefix(v, "") {
			if lifecycle.ReplicatedOf(v, s.Replica).Every == 0 && !yield(s.Replica) {
				return
			}
		}
	}
}

// hint makes a replica give way at once, and deletes an old one as soon as its successor is complete.
func hint(v store.View, w store.Write, hint func(string)) {
	instance := ""
	if _, after, ok := store.Instances.In(w); ok && after != nil {
		instance = after.ID
	} else if _, after, ok := store.Volumes.In(w); ok && after != nil {
		instance = cmp.Or(after.Instance, after.FileSystem)
	} else if before, after, ok := store.Snapshots.In(w); ok && before != nil && after != nil && before.State != after.State {
		instance = after.Replica
	}
	if instance != "" && store.SnapshotsByReplica.First(v, instance) != nil {
		hint(instance)
	}
}

// step is what is due for an instance.
type step struct {
	delete []lifecycle.Replica
	begin  *model.Host // that gets a new replica
	late   bool
}

func (r *Replicator) advance(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	if s := r.plan(v, id, now); s.delete == nil && s.begin == nil && lifecycle.ReplicatedOf(v, id).Late == s.late {
		return 0, nil
	}

	return 0, db.Update(ctx, store.Meta{Action: "ReplicateInstance", Actor: "control"}, func(tx *store.Tx) error {
		s, x := r.plan(tx, id, tx.Now()), lifecycle.ReplicatedOf(tx, id)
		for _, replica := range s.delete {
			if err := lifecycle.DeleteReplica(tx, replica); err != nil {
				return err
			}
		}
		if err := x.SetLate(tx, s.late); err != nil || s.begin == nil {
			return err
		}
		return lifecycle.BeginReplica(tx, x, s.begin)
	})
}

// retryPause is the time after which a failed replica is attempted again, unless its interval is shorter.
const retryPause = 2 * time.Minute

func (r *Replicator) plan(v store.Reader, id string, now time.Time) (s step) {
	x, all := lifecycle.ReplicatedOf(v, id), lifecycle.Replicas(v, id)
	every := x.Every
	if home := x.Home; every == 0 || home != nil && home.Storage != "" {
		return step{delete: all}
	}
	point, obstacle := x.RecoveryPoint(v), obstacleTo(v, x)
	s.late = statusOf(v, x, now).Late

	due := point == nil || !isCurrent(v, x.Instance, point) && !now.Before(point[0].Created.Add(every))
	checked, _ := r.checking.Load(id)
	spare := false // the one replica that is kept besides the recovery point
	for n, replica := range all {
		switch failed := replica.Has(model.SnapshotError); {
		case replica.Has(model.SnapshotPending):
			if obstacle != "" || !isReceived(v, replica) {
				s.delete = append(s.delete, replica)
			}
			due = false
		case failed && n == 0 && now.Before(replica[0].Created.Add(min(every, retryPause))):
			due = false
		case point != nil && replica[0].Moment == point[0].Moment, checked == replica[0].Moment:
		case !spare && replica.Usable() && (point == nil || replica[0].Repository == point[0].Repository):
			spare = true
		default:
			s.delete = append(s.delete, replica)
		}
	}

	if due && obstacle == "" {
		s.begin, _ = choosePeer(v, x, r.Placement, now)
	}
	return s
}

// isReceived reports whether the host that receives a replica is still up.
func isReceived(v store.Reader, replica lifecycle.Replica) bool {
	peer := store.Hosts.Get(v, replica[0].Peer)
	return replica[0].Peer == "" || peer != nil && peer.Up && !peer.Retiring
}

// isCurrent reports whether an instance is stopped, and has not run since a replica. Both may be nil.
func isCurrent(v store.Reader, i *model.Instance, replica lifecycle.Replica) bool {
	if i == nil {
		return false
	}
	b := lifecycle.Boot(v, i)
	return replica != nil && lifecycle.State(v, i) == model.StateStopped && (b == nil || replica[0].Created.After(b.LastChange))
}

// obstacleTo says why no replica can be made now, or returns "". All other work on its disks goes first.
func obstacleTo(v store.Reader, x lifecycle.Replicated) string {
	home, i := x.Home, x.Instance
	var state model.State
	if i != nil {
		state = lifecycle.State(v, i)
	}

	switch {
	case home == nil && i == nil:
		return "its data is on no host"
	case home == nil:
		return "its root volume is on no host"
	case !home.Up:
		return "its host is down"
	case !slices.Contains(home.Features, model.FeatureReplication):
		return "its host runs an older release"
	case home.Repository == "":
		return "its host has no repository: " + home.RepositoryPlace
	case i == nil:
		if state, _ := lifecycle.FileSystemState(v, x.FileSystem); state != "available" {
			return "its state is " + state
		}
	case state != model.StateRunning && state != model.StateStopped:
		return "it is " + state.Name
	case state == model.StateRunning && lifecycle.Boot(v, i).Phase != model.PhaseRunning:
		return "its guest has ended"
	case lifecycle.IncomingMigration(v, i.ID) != nil:
		return "it is migrating"
	}

	for _, volume := range x.Volumes {
		if why := obstacleToVolume(v, volume, home); why != "" {
			return volume.ID + " " + why
		}
	}
	return ""
}

func obstacleToVolume(r store.Reader, v *model.Volume, home *model.Host) string {
	switch {
	case v.Missing:
		return "is missing"
	case v.From != "" || v.Host != home.ID && v.Host != "":
		return "is on another host"
	case v.Loading || v.Restore != "":
		return "is loading from a snapshot"
	case v.Arriving || v.Leaving != model.LeaveNot || v.Change.Running() || v.PoolMove.Running:
		return "is being attached, detached, modified or moved"
	}
	for s := range store.SnapshotsByVolume.All(r, v.ID) {
		if s.State == model.SnapshotPending && s.Replica == "" {
			return "is being read for a snapshot"
		}
	}
	return ""
}
