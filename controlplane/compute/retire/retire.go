// Package retire empties a host, so that it can be removed without any loss. The drain moves its guests. This package then
// moves the volumes that no guest uses, and last the snapshots that no other host has.
//
// Host.Retiring is the only record. Each step looks at what is left, so a new leader simply continues.
package retire

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/proto/agentpb"
)

// Begin drains a host, and has the loop move everything else. Uncordoning the host ends that.
func Begin(tx *store.Tx, id string, policy scheduler.Policy) (lifecycle.EvacuationResult, error) {
	if !tx.Knows(schema.Copies) {
		return lifecycle.EvacuationResult{}, store.ErrUpgrading
	}
	h := *store.Hosts.Get(tx, id)
	h.Retiring = true
	if err := store.Hosts.Put(tx, &h); err != nil {
		return lifecycle.EvacuationResult{}, err
	}
	return lifecycle.Evacuate(tx, id, policy)
}

// Status is what a host still has.
type Status struct {
	Retiring  bool `json:"retiring"`
	Done      bool `json:"done"`
	Guests    int  `json:"guests"`
	Volumes   int  `json:"volumes"`
	Snapshots int  `json:"snapshots"`
	// Problems say why something does not move. Mica keeps trying.
	Problems []string `json:"problems,omitempty"`
}

// StatusOf describes how far a host is emptied.
func StatusOf(r store.Reader, h *model.Host) Status {
	s := Status{Retiring: h.Retiring}
	if u := store.HostUsage.Get(r, h.ID); u != nil {
		s.Guests = u.Boots
	}
	if h.RetireProblem != "" {
		s.Problems = append(s.Problems, h.RetireProblem)
	}
	for v := range store.VolumesByHost.All(r, h.ID) {
		if v.Host == h.ID || v.From == h.ID {
			s.Volumes++
		}
		if v.From == h.ID && v.Fault != "" {
			s.Problems = append(s.Problems, v.ID+": "+v.Fault)
		}
	}

	for _, item := range copies.Without(r, copies.Machine{Host: h.ID}) {
		v := store.Volumes.Get(r, item.VolumeID())
		if item.Kind == copies.Snapshot || (v != nil && v.Holder() != h.ID && keptForAVolume(r, store.Snapshots.Get(r, v.SnapshotID))) {
			s.Snapshots++
		}
	}
	for x := range store.SnapshotsByBusy.All(r, h.ID) {
		if x.State == model.SnapshotPending { // another host can finish a deletion
			s.Snapshots++
		}
	}
	if s.Done = s.Guests+s.Volumes+s.Snapshots == 0; !s.Done && !h.Up {
		s.Problems = append(s.Problems, fmt.Sprintf("%s is down, and nothing can leave it until it returns. If it is gone for good, "+
			"run `mica host remove %[1]s --lost`", h.Name))
	}
	return s
}

// Hosts sends a command to a host's agent and waits for the reply.
type Hosts interface {
	Command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
}

// Loop empties the hosts that are retiring.
func Loop(hosts Hosts, policy scheduler.Policy) reconcile.Loop {
	return reconcile.Loop{
		Name: "retirement", Keys: retiring, Workers: 4, Timeout: 7 * 24 * time.Hour, Backoff: backoff.Between(time.Second, 30*time.Second),
		Do: func(ctx context.Context, db store.DB, id string, _ time.Time) (time.Duration, error) {
			return 0, (&step{db, hosts, policy, id}).run(ctx)
		},
	}
}

func retiring(v store.View) iter.Seq[string] {
	return reconcile.Where(store.Hosts, store.Hosts.List(v), func(h *model.Host) bool { return h.Retiring })
}

// step is one look at a retiring host.
type step struct {
	db     store.DB
	hosts  Hosts
	policy scheduler.Policy
	host   string
}

// update changes the state, unless the host has been uncordoned or removed.
func (s *step) update(ctx context.Context, change func(*store.Tx, *model.Host) error) error {
	return s.db.Update(ctx, store.Meta{Action: "RetireHost", Actor: "control"}, func(tx *store.Tx) error {
		if h := store.Hosts.Get(tx, s.host); h != nil && h.Retiring {
			return change(tx, h)
		}
		return nil
	})
}

func (s *step) run(ctx context.Context) error {
	var refused error
	err := s.update(ctx, func(tx *store.Tx, _ *model.Host) (err error) {
		refused, err = s.moveVolumes(tx)
		return err
	})
	if err != nil {
		return err
	}

	// A volume may still be loading from the host's repository, so the snapshots move last.
	if h := store.Hosts.Get(s.db.Stale(), s.host); h != nil && h.Retiring && StatusOf(s.db.Stale(), h).Volumes == 0 {
		err = s.moveSnapshots(ctx, h)
	}
	problem := ""
	if failed := errors.Join(refused, err); failed != nil {
		problem = apierr.Clip(failed.Error())
	}
	return errors.Join(err, s.update(ctx, func(tx *store.Tx, h *model.Host) error {
		if h.RetireProblem == problem {
			return nil
		}
		next := *h
		next.RetireProblem = problem
		return store.Hosts.Put(tx, &next)
	}))
}

// copiesAtOnce is how many volumes leave a host before further instances begin to move.
const copiesAtOnce = 2

// moveVolumes begins to move the next volumes that no guest uses. It also returns why one of them cannot move.
func (s *step) moveVolumes(tx *store.Tx) (refused, err error) {
	var waiting []string
	leaving := 0
	for v := range store.VolumesByHost.All(tx, s.host) {
		if v.From == s.host {
			leaving++
		} else if v.Host == s.host && v.From == "" && v.State != model.VolumeDeleting {
			waiting = append(waiting, v.ID)
		}
	}

	for _, id := range waiting {
		v := store.Volumes.Get(tx, id)
		i := store.Instances.Get(tx, v.Instance)
		switch {
		case leaving >= copiesAtOnce:
			return refused, nil
		case v.Host != s.host, i != nil && lifecycle.State(tx, i) != model.StateStopped:
			continue
		case i != nil && i.RootVolume == v.ID:
			_, err = lifecycle.MoveStopped(tx, i, "", s.policy)
		case ptr.Val(lifecycle.FileSystemOf(tx, v)).MoveTo != "": // its server is stopping
			continue
		default:
			_, err = lifecycle.MoveVolume(tx, v, "")
		}

		if _, isRefusal := errors.AsType[*apierr.Error](err); isRefusal {
			refused = err
		} else {
			leaving++
			if err != nil {
				return nil, err
			}
		}
	}
	return refused, nil
}
