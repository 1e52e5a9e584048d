package lifecycle

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// VPNNodes returns the target networks of a Client VPN endpoint, except those that are being removed. A target network
// is a subnet through which the VPN's clients enter the VPC. The oldest comes first, and the VPN server runs in it.
func VPNNodes(r store.Reader, endpoint string) []*model.NetworkNode {
	all := slices.Collect(store.ClientVPNNodesByEndpoint.All(r, endpoint))
	all = slices.DeleteFunc(all, func(n *model.NetworkNode) bool { return !isNodeActive(n) })
	slices.SortFunc(all, func(a, b *model.NetworkNode) int {
		return cmp.Or(a.Created.Compare(b.Created), cmp.Compare(a.ID, b.ID))
	})
	return all
}

// VPNServer returns the target network that runs an endpoint's server, or nil if the endpoint has no target network.
func VPNServer(r store.Reader, endpoint string) *model.NetworkNode {
	if nodes := VPNNodes(r, endpoint); len(nodes) > 0 {
		return nodes[0]
	}
	return nil
}

// vpnHost returns the host that should run the VPN server for the target network n. It returns "" if the server runs in
// another target network, or if no host can run it. Any host of the region is acceptable. A move disconnects the
// clients, so a server never leaves a working host.
func vpnHost(r store.Reader, n *model.NetworkNode) string {
	subnet := store.Subnets.Get(r, n.Subnet)
	if server := VPNServer(r, n.ClientVPN); server == nil || server.ID != n.ID || subnet == nil {
		return ""
	}

	suitable := func(h *model.Host) bool {
		return h != nil && h.Up && !h.Draining && h.Region == n.Region && slices.Contains(h.Features, model.FeatureClientVPN)
	}
	if suitable(store.Hosts.Get(r, n.Host)) {
		return n.Host
	}

	penalty := map[bool]int{true: 1}
	best, least := "", []int(nil)
	for h := range store.Hosts.List(r) {
		if !suitable(h) {
			continue
		}
		cost := []int{penalty[h.Cordoned], penalty[h.Zone != subnet.Zone], store.ClientVPNNodesByHost.Count(r, h.ID)}
		if best == "" || slices.Compare(cost, least) < 0 {
			best, least = h.ID, cost
		}
	}
	return best
}

// ReconcileVPN assigns a host to the target network that runs an endpoint's server. The other target networks get no
// host.
func ReconcileVPN(tx *store.Tx, endpoint string) error {
	for _, n := range VPNNodes(tx, endpoint) {
		if err := ReconcileNetworkNode(tx, n.ID); err != nil {
			return err
		}
	}
	return nil
}

// ReportVPN records that a host runs a VPN server, or why the server has failed. A report from a host that no longer
// has the server is ignored.
func ReportVPN(tx *store.Tx, host, id, failure string) error {
	n := store.ClientVPNNodes.Get(tx, id)
	if n == nil || n.Host != host || !isNodeActive(n) {
		return nil
	}

	next := *n
	next.Failure.Message = failure
	if failure == "" {
		next.State = model.NATAvailable
	}
	if next.State == n.State && next.Failure == n.Failure {
		return nil
	}
	return store.ClientVPNNodes.Put(tx, &next)
}
