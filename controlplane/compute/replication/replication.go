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
	"github.com/micacloud/mica/controlplane/compute/quota"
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
	Limits    quota.Limits

	checking sync.Map // the instances whose replica is being read back, with its Moment
	listed   sync.Map // the Moment of each instance's last replica whose shared blocks were found
}

// Loops returns the loop that makes and deletes replicas, and the loops that check them. Their keys are instances and
// file systems.
func (r *Replicator) Loops() []reconcile.Loop {
	return []reconcile.Loop{
		{Name: "replication", Keys: instances, Do: r.advance, Hint: hint, Interval: 5 * time.Second},
		{Name: "replica-check", Keys: instances, Do: r.check, Interval: time.Minute, Timeout: 7 * 24 * time.Hour},
		{Name: "replica-blocks", Keys: instances, Do: r.findSharedBlocks, Hint: hintCompleted, Interval: time.Minute, Timeout: time.Hour},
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

func (r *Replicator) advance(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	if !r.plan(v, id, now).changes(lifecycle.ReplicatedOf(v, id)) {
		return 0, nil
	}

	return 0, db.Update(ctx, store.Meta{Action: "ReplicateInstance", Actor: "control"}, func(tx *store.Tx) error {
		return r.plan(tx, id, tx.Now()).apply(tx, lifecycle.ReplicatedOf(tx, id))
	})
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
		if why := obstacleToVolume(v, volume, home, state == model.StateStopped); why != "" {
			return volume.ID + " " + why
		}
	}
	return ""
}

func obstacleToVolume(r store.Reader, v *model.Volume, home *model.Host, stopped bool) string {
	// A volume loads only while its guest runs. Its host therefore completes it for the replica of a stopped instance.
	hostCompletes := stopped && v.Restore == "" && slices.Contains(home.Features, model.FeatureResumableReplicas)

	switch {
	case v.Missing:
		return "is missing"
	case v.From != "" || (v.Host != home.ID && v.Host != ""):
		return "is on another host"
	case (v.Loading && !hostCompletes) || v.Restore != "":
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
