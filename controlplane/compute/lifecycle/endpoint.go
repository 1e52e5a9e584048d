package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// EndpointNodes returns the nodes of an interface VPC endpoint, except those that are being deleted. Such an endpoint
// makes a service reachable at private addresses in a VPC. A node serves the endpoint in one subnet, and runs on one
// host.
func EndpointNodes(r store.Reader, endpoint string) []*model.NetworkNode {
	all := slices.Collect(store.EndpointNodesByEndpoint.All(r, endpoint))
	return slices.DeleteFunc(all, func(n *model.NetworkNode) bool { return !isNodeActive(n) })
}

// endpointHost returns the host for an endpoint's node, or "" if no host can run it. It prefers the subnet's zone, but
// accepts any host in the region, because a small cloud has fewer hosts than zones. A node never leaves a working host.
func endpointHost(r store.Reader, n *model.NetworkNode) string {
	if n.ServiceBalancer != "" {
		return serviceNodeHost(r, n)
	}

	suitable := func(h *model.Host) bool {
		return h != nil && h.Up && !h.Draining && h.Region == n.Region && slices.Contains(h.Features, model.FeatureVPCEndpoints)
	}
	if suitable(store.Hosts.Get(r, n.Host)) {
		return n.Host
	}

	subnet, penalty := store.Subnets.Get(r, n.Subnet), map[bool]int{true: 1}
	best, least := "", []int(nil)
	for h := range store.Hosts.List(r) {
		if !suitable(h) || subnet == nil {
			continue
		}
		cost := []int{penalty[h.Cordoned], penalty[h.Zone != subnet.Zone], store.EndpointNodesByHost.Count(r, h.ID)}
		if best == "" || slices.Compare(cost, least) < 0 {
			best, least = h.ID, cost
		}
	}
	return best
}

// EndEndpoint deletes a VPC endpoint. Its row stays, marked as Deleting, until the hosts have removed its nodes.
func EndEndpoint(tx *store.Tx, e *model.VPCEndpoint) error {
	next := *e
	next.Deleting = true
	if err := store.VPCEndpoints.Put(tx, &next); err != nil {
		return err
	}
	for _, n := range EndpointNodes(tx, e.ID) {
		if err := DeleteNetworkNode(tx, n.ID); err != nil {
			return err
		}
	}
	return removeEndedEndpoint(tx, e.ID)
}

// removeEndpointNode deletes a node that no host runs any more.
func removeEndpointNode(tx *store.Tx, n *model.NetworkNode) error {
	return firstError(store.Interfaces.Delete(tx, n.Interface), store.EndpointNodes.Delete(tx, n.ID), removeEndedEndpoint(tx, n.Endpoint))
}

// removeEndedEndpoint deletes the row of an endpoint that is being deleted, once its last node is gone.
func removeEndedEndpoint(tx *store.Tx, id string) error {
	if e := store.VPCEndpoints.Get(tx, id); e == nil || !e.Deleting || store.EndpointNodesByEndpoint.Has(tx, id) {
		return nil
	}
	return store.VPCEndpoints.Delete(tx, id)
}
