package kernel

import (
	"context"
	"errors"
	"net/netip"
	"reflect"
	"slices"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// ErrNeedsFullPlan means that Amend cannot make a change. Call Update with a complete plan instead.
var ErrWhole = errors.New("the change affects parts of the network whose state is not cached")

// planDelta describes a change by two partial plans, from before and after the change. See Amend.
type difference struct{ was, is plan.Desired }

// maxPendingDeltas is how many changes Amend collects before it merges them into the complete plan.
const mostLater = 256

// Amend applies one small change, at a cost that does not grow with the size of the VPC. was and is are partial plans
// from before and after the change. Both must be built from the same subset of the remote interfaces and group members,
// and the state before the change must already be applied.
//
// Amend returns ErrNeedsFullPlan if the partial plans are not enough. Like Update, it returns an error for rules that
// the kernel rejected, but still applies everything else.
func (k *Kernel) Amend(ctx context.Context, was, is plan.Desired) error {
	k.mu.Lock()
	defer k.mu.Unlock()

	if !k.amendable(was, is) {
		return ErrWhole
	}

	var err error
	if k.host, err = netns.Current(); err != nil {
		return err
	}
	defer k.host.Close()

	k.steps, k.settled = nil, false // until the whole change is applied
	for i, n := range is.Namespaces {
		if reflect.DeepEqual(was.Namespaces[i], n) {
			continue
		}

		whole := k.applied[n.VPCID]
		delete(k.applied, n.VPCID) // until it is applied completely again
		if err := k.amendPart(ctx, was.Namespaces[i], n); err != nil {
			k.log.Info("a VPC's network changed unexpectedly; running a full resync", "vpc_id", n.VPCID, "why", err)
			return errors.Join(ErrWhole, err)
		}

		// A partial plan has only some entries of these long lists. Keep the old lists until mergeDeltas updates them.
		now := n
		now.Sets, now.Neighbours, now.Tunnels, now.VPC = whole.Sets, whole.Neighbours, whole.Tunnels, whole.VPC
		k.applied[n.VPCID] = now
	}

	rest := []error{k.amendRootRoutes(was.Host, is.Host), k.dropRootTaps(was, is)}
	if !slices.Equal(namesOf(was), namesOf(is)) {
		rest = append(rest, k.removeOrphans(is))
	}
	if err := errors.Join(rest...); err != nil {
		return errors.Join(ErrWhole, err)
	}

	k.settled = true
	if k.later = append(k.later, difference{was, is}); len(k.later) >= mostLater {
		k.addUp()
	}
	return k.refusals()
}

// canAmend reports whether the kernel's state is known, and the two plans differ only in ways that Amend supports.
func (k *Kernel) amendable(was, is plan.Desired) bool {
	if !k.settled || is.Prefix != k.cfg.Prefix || !plan.SameShape(was, is) || !sameRoot(was.Host, is.Host) {
		return false
	}
	for i, n := range is.Namespaces {
		if _, known := k.applied[n.VPCID]; !known || !amendable(was.Namespaces[i], n) {
			return false
		}
	}
	return len(is.Namespaces) == len(k.desired.Namespaces)
}

// amendPartial applies one VPC's part of a change, and records which connections must be checked again.
func (k *Kernel) amendPart(ctx context.Context, was, n plan.Namespace) error {
	return netns.In(n.Name, func() error {
		ruled, dropped, err := k.amendObjects(ctx, was, n)
		switch {
		case err != nil:
			return err
		case ruled:
			k.revoke(n.VPCID, nil)
		case dropped:
			k.revoke(n.VPCID, lost(was, n))
		}
		return nil
	})
}

// removedAddresses returns the addresses that have left an ipset or changed their MAC. It returns nil, meaning all
// addresses, if a whole network has left a set.
func lost(was, n plan.Namespace) map[netip.Addr]bool {
	out, now := map[netip.Addr]bool{}, setsByName(n)
	for _, s := range was.Sets {
		gone, _ := differences(s.Members, now[s.Name].Members, sameMember, memberOf)
		for _, m := range gone {
			if m.Bits > 0 {
				return nil // any address may have been in that network
			}
			out[m.IP] = true
		}
	}
	return out
}

// scheduleRevocation records that the connections of some addresses may no longer be allowed, so that EndRevoked checks
// them. A nil map means all addresses.
func (k *Kernel) revoke(vpcID string, of map[netip.Addr]bool) {
	had, known := k.revoked[vpcID]
	if of == nil || (known && had == nil) {
		k.revoked[vpcID] = nil
		return
	}

	for a := range had {
		of[a] = true
	}
	k.revoked[vpcID] = of
}

// mergeDeltas merges the changes that Amend has made into the complete plan in k.desired.
func (k *Kernel) addUp() {
	if len(k.later) == 0 {
		return
	}

	d := k.desired
	for _, l := range k.later {
		d = d.Amended(l.was, l.is)
	}
	for _, n := range d.Namespaces {
		if _, known := k.applied[n.VPCID]; known {
			k.applied[n.VPCID], k.models[n.VPCID] = n, n.VPC
		}
	}

	k.desired, k.later = d, nil
}

// DiffFromAmended checks Amend's work. It describes how the complete plan d differs from the last complete plan plus all later
// amendments. The result should be empty if both come from the same input.
func (k *Kernel) Missed(d plan.Desired) []string {
	k.mu.Lock()
	defer k.mu.Unlock()

	if !k.settled {
		return nil // the state is already known to differ from the plan
	}
	k.addUp()
	return plan.Differences(k.desired, d)
}
