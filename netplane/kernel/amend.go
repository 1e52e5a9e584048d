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

// ErrNeedsFullPlan means that Amend cannot make a change. Call Update with a complete plan, the description of the
// host's whole desired network, instead.
var ErrNeedsFullPlan = errors.New("the change affects parts of the network whose state is not cached")

// planDelta describes a change by two partial plans, from before and after the change. See Amend.
type planDelta struct{ before, after plan.Desired }

// maxPendingDeltas is how many changes Amend collects before it merges them into the complete plan.
const maxPendingDeltas = 256

// Amend applies one small change, at a cost that does not grow with the size of the VPC. was and is are partial plans
// from before and after the change. A partial plan omits most of the VPC's network interfaces on other hosts, and most
// members of its security groups. Both plans must omit the same ones, and was must already be applied.
//
// Amend returns ErrNeedsFullPlan if the partial plans are not enough. Like Update, it returns an error for firewall
// rules that the kernel rejected, but still applies everything else.
func (k *Kernel) Amend(ctx context.Context, was, is plan.Desired) error {
	k.mu.Lock()
	defer k.mu.Unlock()

	if !k.canAmend(was, is) {
		return ErrNeedsFullPlan
	}

	var err error
	if k.hostNetns, err = netns.Current(); err != nil {
		return err
	}
	defer k.hostNetns.Close()

	k.steps, k.inSync = nil, false // until the whole change is applied
	for i, n := range is.Namespaces {
		if reflect.DeepEqual(was.Namespaces[i], n) {
			continue
		}

		whole := k.applied[n.VPCID]
		delete(k.applied, n.VPCID) // until it is applied completely again
		if err := k.amendPartial(ctx, was.Namespaces[i], n); err != nil {
			k.log.Info("a VPC's network changed unexpectedly; running a full resync", "vpc_id", n.VPCID, "why", err)
			return errors.Join(ErrNeedsFullPlan, err)
		}

		// A partial plan has only some entries of these long lists. Keep the old lists until mergeDeltas updates them.
		now := n
		now.Sets, now.Neighbours, now.Tunnels, now.VPC = whole.Sets, whole.Neighbours, whole.Tunnels, whole.VPC
		k.applied[n.VPCID] = now
	}

	rest := []error{k.amendHostRoutes(was.Host, is.Host), k.removeHostTaps(was, is)}
	if !slices.Equal(objectNames(was), objectNames(is)) {
		rest = append(rest, k.removeOrphans(is))
	}
	if err := errors.Join(rest...); err != nil {
		return errors.Join(ErrNeedsFullPlan, err)
	}

	k.inSync = true
	if k.pendingDeltas = append(k.pendingDeltas, planDelta{was, is}); len(k.pendingDeltas) >= maxPendingDeltas {
		k.mergeDeltas()
	}
	return k.rejectedRulesError()
}

// canAmend reports whether the kernel's state is known, and the two plans differ only in ways that Amend supports.
func (k *Kernel) canAmend(was, is plan.Desired) bool {
	if !k.inSync || is.Prefix != k.cfg.Prefix || !plan.CanApplyDelta(was, is) || !sameHostSetup(was.Host, is.Host) {
		return false
	}
	for i, n := range is.Namespaces {
		if _, known := k.applied[n.VPCID]; !known || !canAmendVPC(was.Namespaces[i], n) {
			return false
		}
	}
	return len(is.Namespaces) == len(k.desired.Namespaces)
}

// amendPartial applies the change of one VPC from was to n. If a rule or route changed, or an address left a security
// group, it schedules a check of the open connections, which may no longer be allowed.
func (k *Kernel) amendPartial(ctx context.Context, was, n plan.Namespace) error {
	return netns.In(n.Name, func() error {
		ruled, dropped, err := k.amendObjects(ctx, was, n)
		switch {
		case err != nil:
			return err
		case ruled:
			k.scheduleRevocation(n.VPCID, nil)
		case dropped:
			k.scheduleRevocation(n.VPCID, removedAddresses(was, n))
		}
		return nil
	})
}

// removedAddresses returns the addresses that have left an ipset (an address list that firewall rules match), or whose
// MAC in it has changed. It returns nil, meaning all addresses, if a whole network has left a set.
func removedAddresses(was, n plan.Namespace) map[netip.Addr]bool {
	out, now := map[netip.Addr]bool{}, setsByName(n)
	for _, s := range was.Sets {
		gone, _ := diffLists(s.Members, now[s.Name].Members, sameMember, memberKeyOf)
		for _, m := range gone {
			if m.Bits > 0 {
				return nil // any address may have been in that network
			}
			out[m.IP] = true
		}
	}
	return out
}

// scheduleRevocation records that the connections of the addresses in of may no longer be allowed. EndRevoked later
// checks them, and closes the forbidden ones. A nil map means all addresses of the VPC.
func (k *Kernel) scheduleRevocation(vpcID string, of map[netip.Addr]bool) {
	had, known := k.pendingRevocations[vpcID]
	if of == nil || (known && had == nil) {
		k.pendingRevocations[vpcID] = nil
		return
	}

	for a := range had {
		of[a] = true
	}
	k.pendingRevocations[vpcID] = of
}

// mergeDeltas merges the changes that Amend has made into the complete plan in k.desired.
func (k *Kernel) mergeDeltas() {
	if len(k.pendingDeltas) == 0 {
		return
	}

	d := k.desired
	for _, l := range k.pendingDeltas {
		d = d.WithDelta(l.before, l.after)
	}
	for _, n := range d.Namespaces {
		if _, known := k.applied[n.VPCID]; known {
			k.applied[n.VPCID], k.vpcModels[n.VPCID] = n, n.VPC
		}
	}

	k.desired, k.pendingDeltas = d, nil
}

// DiffFromAmended checks Amend's work. It describes how the complete plan d differs from the last complete plan plus all later
// amendments. The result should be empty if both come from the same input.
func (k *Kernel) DiffFromAmended(d plan.Desired) []string {
	k.mu.Lock()
	defer k.mu.Unlock()

	if !k.inSync {
		return nil // the state is already known to differ from the plan
	}
	k.mergeDeltas()
	return plan.Differences(k.desired, d)
}
