package replication

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// peerPatience is how long a peer may be down before another host gets a full copy instead.
const peerPatience = 15 * time.Minute

// placement finds a place for the next replica of an instance or a file system, which must have a home.
type placement struct {
	v   store.Reader
	x   lifecycle.Replicated
	now time.Time

	replicas []lifecycle.Replica
	survives map[string]bool // the repositories that exist without the home
	chosen   *model.Host     // by the operator; may be nil
}

func newPlacement(v store.Reader, x lifecycle.Replicated, now time.Time) *placement {
	return &placement{
		v: v, x: x, now: now,
		replicas: lifecycle.Replicas(v, x.ID), survives: copies.Repositories(v, x.Home.ID), chosen: chosenPeer(v, x),
	}
}

// chosenPeer returns the host that the operator has chosen, or nil. The choice rests while the instance itself is on that host, as
// after a failover, and while that host is being retired.
func chosenPeer(v store.Reader, x lifecycle.Replicated) *model.Host {
	h := store.Hosts.Get(v, x.Plan.Peer)
	if h == nil || x.Home == nil || h.ID == x.Home.ID || h.Retiring {
		return nil
	}
	return h
}

// isMisplaced reports whether a replica is somewhere else than the operator wants it.
func isMisplaced(v store.Reader, x lifecycle.Replicated, replica lifecycle.Replica) bool {
	h := chosenPeer(v, x)
	if h == nil {
		return false
	}
	wanted := h.Repositories()
	if in := h.RepositoryIn(x.Plan.Pool); in != "" {
		wanted = []string{in}
	}
	return slices.ContainsFunc(replica, func(s *model.Snapshot) bool { return !slices.Contains(wanted, s.Repository) })
}

// targets returns the places that can take the next replica. If there are none, it says why.
func (p *placement) targets() (found []lifecycle.ReplicaTarget, why string) {
	if p.chosen != nil && !p.chosen.Up {
		return nil, "its peer " + p.chosen.Name + " is down"
	}
	hosts := p.peers()

	// The next replica needs only the changes if it goes where an earlier one is.
	for _, earlier := range p.continuable() {
		if why := p.waitsFor(earlier, hosts); why != "" {
			return nil, why
		}
		for _, h := range hosts {
			if !slices.ContainsFunc(earlier, func(s *model.Snapshot) bool { return h.Mounts(s.Repository) }) {
				continue
			}
			if target, why := p.on(h); why == "" {
				return []lifecycle.ReplicaTarget{target}, ""
			}
		}
	}

	for _, h := range hosts {
		target, refusal := p.on(h)
		if refusal == "" {
			found = append(found, target)
		}
		why = cmp.Or(why, refusal)
	}
	if len(found) > 0 {
		return found, ""
	}
	return nil, cmp.Or(why, p.whyNoPeer())
}

// peers returns the hosts that could take a replica, whatever their room.
func (p *placement) peers() (found []*model.Host) {
	home := p.x.Home
	for h := range store.HostsByZone.All(p.v, store.Key(home.Region, home.Zone)) {
		switch {
		case h.ID == home.ID || !h.Up || h.Retiring:
		case p.chosen != nil && h.ID != p.chosen.ID:
		case p.x.FileSystem != nil && !slices.Contains(h.Features, model.FeatureFileSystems):
		case slices.ContainsFunc(h.Repositories(), func(id string) bool { return p.canWrite(h, id) }):
			found = append(found, h)
		}
	}
	return found
}

func (p *placement) whyNoPeer() string {
	switch {
	case p.chosen != nil:
		return "its peer " + p.chosen.Name + " cannot take its replica; choose another with `mica replication set " + p.x.ID + " --peer`"
	case p.x.FileSystem != nil:
		return "no other host in its zone is up and has NFS-Ganesha"
	}
	return "no other host in its zone is up and can take a replica"
}

// receives reports whether other hosts can write into a host's repositories.
func receives(h *model.Host) bool {
	return h.Migration != "" && slices.Contains(h.Features, model.FeatureReplication)
}

// canWrite reports whether the home can write a replica into a host's repository now, and whether that would outlast the home.
func (p *placement) canWrite(h *model.Host, repository string) bool {
	return p.survives[repository] && h.Mounts(repository) && (receives(h) || p.x.Home.Mounts(repository))
}

// continuable returns the replicas whose blocks the next one could share: first the complete ones, and then the unfinished ones.
func (p *placement) continuable() []lifecycle.Replica {
	var complete, unfinished []lifecycle.Replica
	for _, replica := range p.replicas {
		switch {
		case !replica.IsIn(p.survives) || isMisplaced(p.v, p.x, replica):
		case replica.Usable():
			complete = append(complete, replica)
		case slices.ContainsFunc(replica, lifecycle.HasReusableBlocks):
			unfinished = append(unfinished, replica)
		}
	}
	return append(complete, unfinished...)
}

// waitsFor says why the next replica waits for the place of an earlier one, or returns "". A machine that restarts should not cost
// a full copy.
func (p *placement) waitsFor(earlier lifecycle.Replica, hosts []*model.Host) string {
	for _, s := range earlier {
		if slices.ContainsFunc(hosts, func(h *model.Host) bool { return h.Mounts(s.Repository) }) {
			continue
		}
		keeper := lifecycle.HostWithRepository(p.v, s.Repository, p.x.Home.ID)
		if keeper == nil || (len(hosts) > 0 && p.now.Sub(keeper.UpChanged) >= peerPatience) {
			continue
		}
		if !keeper.Up {
			return "its peer " + keeper.Name + " is down"
		}
		if !keeper.Mounts(s.Repository) {
			return "the disk with its replica is not mounted on its peer " + keeper.Name
		}
	}
	return ""
}

// choose returns the place for the next replica, or nil. It prefers a host on which the instance could start now.
func (p *placement) choose(policy scheduler.Policy) *lifecycle.ReplicaTarget {
	found, _ := p.targets()
	if len(found) == 0 {
		return nil
	}

	if len(found) > 1 && p.x.Instance != nil {
		var hosts []*model.Host
		for _, target := range found {
			hosts = append(hosts, target.Peer)
		}
		best := lifecycle.HostWithRoom(p.v, p.x.Instance, hosts, policy)
		if n := slices.IndexFunc(hosts, func(h *model.Host) bool { return h.ID == best }); n >= 0 {
			return &found[n]
		}
	}
	return new(slices.MaxFunc(found, func(a, b lifecycle.ReplicaTarget) int {
		return cmp.Compare(mostFree(a.Peer), mostFree(b.Peer))
	}))
}

func mostFree(h *model.Host) (mib int) {
	for _, pool := range h.AllPools() {
		mib = max(mib, pool.FreeMiB)
	}
	return mib
}
