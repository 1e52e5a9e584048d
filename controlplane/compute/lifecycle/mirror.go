package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// EndMirrorSessions deletes the traffic mirror sessions of an interface that is being deleted. A session sends a copy
// of the interface's packets to a target, which is another interface or a load balancer.
func EndMirrorSessions(tx *store.Tx, eni string) error {
	for _, s := range slices.Collect(store.MirrorSessionsByInterface.All(tx, eni)) {
		if err := store.MirrorSessions.Delete(tx, s.ID); err != nil {
			return err
		}
	}
	return nil
}

// RequireMirroring restricts a scheduler request to the hosts that support traffic mirroring, if an interface of the
// instance has a mirror session.
func RequireMirroring(r store.Reader, i *model.Instance, request *scheduler.Request) {
	if slices.ContainsFunc(i.Interfaces, func(eni string) bool { return store.MirrorSessionsByInterface.Has(r, eni) }) {
		request.Features = append(request.Features, model.FeatureMirroring)
	}
}

// MirrorReceiver returns the interface of a mirror target that receives the packets mirrored from source, or nil. A
// load balancer has an interface in each of its zones, and the one in the source's zone is preferred. Mirrored packets
// are sent to the receiver's private address, so the receiver must be in the same VPC or a peered VPC.
func MirrorReceiver(r store.Reader, source *model.Interface, target string) (found *model.Interface) {
	t := store.MirrorTargets.Get(r, target)
	if t == nil {
		return nil
	}

	candidates := []string{t.Interface}
	if t.Balancer != "" {
		candidates = nil
		for node := range store.BalancerNodesByBalancer.All(r, t.Balancer) {
			candidates = append(candidates, node.Interface)
		}
	}

	for _, id := range candidates {
		if n := store.Interfaces.Get(r, id); n != nil && SameOrPeered(r, source.VPC, n.VPC) && (found == nil || n.Zone == source.Zone) {
			found = n
		}
	}
	return found
}

// SameOrPeered reports whether two VPCs are the same, or have an active peering.
func SameOrPeered(r store.Reader, vpc, other string) bool {
	if vpc == other {
		return true
	}
	for p := range store.PeeringsByVPC.All(r, vpc) {
		if p.State == model.PeeringActive && p.Other(vpc).VPC == other {
			return true
		}
	}
	return false
}
