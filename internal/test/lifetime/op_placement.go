package lifetime

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/state/model"
)

// FullSecondDisks is a World whose hosts' second disks can fill up.
type FullSecondDisks interface {
	// FillSecondDisk leaves no space on a host's second disk, until free is called.
	FillSecondDisk(host string) (free func())
}

// reportTime is how long hosts may take to report their free space.
const reportTime = 15 * time.Second

// protected returns an instance that has a replica and no problem with the next one. Otherwise it skips the step.
func (o *Owner) protected(name string) (*instance, replication.Status) {
	i := o.instanceIn(name)
	s := o.replicaOf(i)
	skipUnless(i.replicated && !s.At.IsZero() && s.Problem == "" && slices.Contains(o.hosts, s.Peer))
	return i, s
}

// staysProtected waits for a condition, and fails if the instance has no replica at any time meanwhile.
func (o *Owner) staysProtected(i *instance, done func(replication.Status) bool) (last replication.Status) {
	o.awaitReplica(i, func(s replication.Status) bool {
		last = s
		if s.Instance != "" && s.At.IsZero() {
			o.fail(KeepsData, "%s has lost its replica: %+v", i.name, s)
		}
		return s.Instance != "" && done(s)
	})
	return last
}

// requestReplica does what `mica replication now` does, and returns the status at its end.
func (o *Owner) requestReplica(i *instance) replication.Status {
	began := time.Now()
	o.must(o.admin("POST " + adminapi.PathReplication + "/" + i.id + "/now"))

	s := o.staysProtected(i, func(s replication.Status) bool { return !s.Requested || s.Stuck })
	if !s.Requested && s.At.Before(began) {
		o.fail(KeepsData, "the replica of %s that was requested at %v is from %v", i.name, began, s.At)
	}
	return s
}

func (o *Owner) replicateNow(args []string) func() {
	i, _ := o.protected(args[0])
	return func() {
		if s := o.requestReplica(i); s.Requested {
			o.fail(Usable, "%s was not replicated: %s", i.name, s.Problem)
		}
	}
}

// fillPeer fills the pools that have an instance's replica, or with "all" every pool of its peer. The next replica must go
// elsewhere, or be refused with a reason.
func (o *Owner) fillPeer(args []string) func() {
	i, before := o.protected(args[0])
	w, ok := o.w.(FullSecondDisks)
	skipUnless(ok && len(before.Pools) > 0)
	full := before.Pools
	if slices.Contains(args, "all") {
		full = []string{model.DefaultPool, secondPool}
	}

	return func() {
		o.awaitReplica(i, func(s replication.Status) bool { return !s.Copying })
		var frees []func()
		if slices.Contains(full, model.DefaultPool) {
			frees, o.disturbed = append(frees, o.w.Begin(Full, before.Peer)), true
		}
		if slices.Contains(full, secondPool) {
			frees, o.disturbed = append(frees, w.FillSecondDisk(before.Peer)), true
		}
		o.heal = func() {
			for _, free := range frees {
				free()
			}
			frees = nil
		}

		time.Sleep(reportTime)
		s := o.requestReplica(i)
		isFull := func(pool string) bool { return s.Peer == before.Peer && slices.Contains(full, pool) }
		switch {
		case !s.Requested && slices.ContainsFunc(s.Pools, isFull):
			o.fail(Usable, "a full pool has got a replica: %+v", s)
		case s.Requested && (!strings.Contains(s.Problem, " MiB") || !strings.Contains(s.Problem, "mica storage add")):
			o.fail(Settles, "the reason names no size or no remedy: %s", s.Problem)
		}

		o.heal()
		o.staysProtected(i, func(s replication.Status) bool { return !s.Requested })
	}
}

// choosePeer moves an instance's replica to another host, or else to its peer's other pool. Mica chooses again afterwards, and must
// leave the replica where it is.
func (o *Owner) choosePeer(args []string) func() {
	i, before := o.protected(args[0])
	choice := adminapi.PeerChoice{Peer: before.Peer, Pool: model.DefaultPool}
	for _, h := range o.hostList() {
		if h.Up && h.Name != before.Peer && h.Name != before.Host {
			choice.Peer = h.Name
		}
	}
	if o.poolOf(choice.Peer) != nil && !slices.Equal(before.Pools, []string{secondPool}) {
		choice.Pool = secondPool
	}
	skipUnless(choice.Peer != before.Peer || !slices.Equal(before.Pools, []string{choice.Pool}))

	return func() {
		route := "PUT " + adminapi.PathReplication + "/" + i.id + "/peer"
		if !o.worked(o.w.Admin(o.ctx, route, choice, nil)) {
			return
		}
		isThere := func(s replication.Status) bool {
			return s.Peer == choice.Peer && slices.Equal(s.Pools, []string{choice.Pool})
		}
		o.staysProtected(i, isThere)

		o.heal()
		o.await(func() string {
			if err := o.w.Admin(o.ctx, route, adminapi.PeerChoice{}, nil); err != nil {
				return fmt.Sprint("the choice cannot be withdrawn: ", err)
			}
			return ""
		})
		if o.disturbed {
			return
		}
		if s := o.requestReplica(i); !isThere(s) {
			o.fail(Usable, "the replica of %s has left %+v: %+v", i.name, choice, s)
		}
	}
}

// removePool removes a host's second pool if it has no volumes. That must be refused while the pool has a replica.
func (o *Owner) removePool(args []string) func() {
	h := o.host(args[0])
	o.secondDisks()
	pool := o.poolOf(h)
	skipUnless(pool != nil && pool.Problem == "" && len(pool.Volumes) == 0)

	return func() {
		all := get[adminapi.ReplicationView](o, "GET "+adminapi.PathReplication)
		needed := slices.ContainsFunc(append(all.Instances, all.FileSystems...), func(s replication.Status) bool {
			return s.Peer == h && slices.Contains(s.Pools, secondPool)
		})

		err := o.admin("DELETE /v1/hosts/" + h + "/pools/" + secondPool)
		switch {
		case err == nil && needed:
			o.fail(NamesFirst, "the pool was removed with a replica: %+v", all)
		case err == nil:
			o.awaitHost(h, "without its pool", func(d adminapi.HostDetail) bool { return len(d.Pools) == 0 })
		case !strings.Contains(err.Error(), "replica") && !strings.Contains(err.Error(), "volumes"): // the list may lack a new file
			o.must(err)
		}
	}
}
