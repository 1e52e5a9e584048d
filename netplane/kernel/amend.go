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

// ErrWhole means that a change cannot be made by itself: Update with a whole plan can.
var ErrWhole = errors.New("the change affects parts of the network whose state is not cached")

// difference is a change that two plans of the same share tell of: see plan.SameShape.
type difference struct{ was, is plan.Desired }

// mostLater bounds the differences that wait to be added up.
const mostLater = 256

// Amend makes the change that two plans of the same share tell of, from before and after it. The plan before it
// must be in force. It costs what changes, and returns ErrWhole where that says too little.
// Refused rules are an error as of Update, and nothing else is undone by them.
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
	k.steps, k.settled = nil, false // until all is done
	for i, n := range is.Namespaces {
		if reflect.DeepEqual(was.Namespaces[i], n) {
			continue
		}
		whole := k.applied[n.VPCID]
		delete(k.applied, n.VPCID) // until it is in force again
		if err := k.amendPart(ctx, was.Namespaces[i], n); err != nil {
			k.log.Info("a VPC's network changed unexpectedly; running a full resync", "vpc_id", n.VPCID, "why", err)
			return errors.Join(ErrWhole, err)
		}
		// Lists of what may be thousands are added up later.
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

// amendPart makes a VPC's part of a change, and notes whose connections it may have ended.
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

// lost are the addresses that sets have no more, or with another MAC.
func lost(was, n plan.Namespace) map[netip.Addr]bool {
	out, now := map[netip.Addr]bool{}, setsByName(n)
	for _, s := range was.Sets {
		gone, _ := differences(s.Members, now[s.Name].Members, sameMember, memberOf)
		for _, m := range gone {
			if m.Bits > 0 {
				return nil // of networks anything may have been in it
			}
			out[m.IP] = true
		}
	}
	return out
}

// revoke notes that connections of some addresses, or of any, may be allowed no more.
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

// addUp adds the differences since the last whole plan to it.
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

// Missed tells in what a whole plan differs from the last one with all that Amend has made of it since.
// There is nothing if both are of the same assignments.
func (k *Kernel) Missed(d plan.Desired) []string {
	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.settled {
		return nil // and known to be
	}
	k.addUp()
	return plan.Differences(k.desired, d)
}
