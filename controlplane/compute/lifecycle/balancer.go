package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// rescueCooldown is how long a load balancer's nodes (its per-subnet parts) are not spread over the hosts again after
// RescueNodes has moved one off an unresponsive host. The wait gives that host time to be marked as down, so that the
// node is not moved straight back.
const rescueCooldown = 5 * time.Minute

// BalancerNodes returns the nodes of a load balancer, except those that are being deleted. A node is the part of a load
// balancer that serves one subnet, and runs on one host.
func BalancerNodes(r store.Reader, balancer string) []*model.NetworkNode {
	return slices.DeleteFunc(slices.Collect(store.BalancerNodesByBalancer.All(r, balancer)), func(n *model.NetworkNode) bool { return !isNodeActive(n) })
}

// balancerNodeHost returns the host for a load balancer's node, or "" if no host can run it. The hosts in unresponsive
// are excluded. A host outside the subnet's zone is acceptable, because a small cloud has fewer hosts than zones. A
// move ends the node's connections, so a node leaves a working host only if another node of the load balancer is on the
// same host.
func balancerNodeHost(r store.Reader, n *model.NetworkNode, unresponsive []string, now time.Time) string {
	can := func(h *model.Host) bool {
		return h != nil && h.Up && !h.Draining && h.Region == n.Region && slices.Contains(h.Features, model.FeatureBalancer) &&
			!slices.Contains(unresponsive, h.ID) && !LacksBalancerFeatures(r, h, n.Balancer)
	}

	siblings, settling := map[string]int{}, false
	for _, o := range BalancerNodes(r, n.Balancer) {
		settling = settling || now.Sub(o.Rescued) < rescueCooldown
		if o.ID != n.ID {
			siblings[o.Host]++
		}
	}
	if can(store.Hosts.Get(r, n.Host)) && (siblings[n.Host] == 0 || settling) {
		return n.Host
	}

	subnet, yes := store.Subnets.Get(r, n.Subnet), map[bool]int{true: 1}
	best, least := "", []int(nil)
	for h := range store.Hosts.List(r) {
		if !can(h) || subnet == nil {
			continue
		}
		// The lowest cost wins, and earlier elements count more. In that order, avoid: a cordoned host (closed to new
		// work), a host with another node of this load balancer, a move, a zone other than the subnet's, and a host
		// with many nodes.
		cost := []int{yes[h.Cordoned && h.ID != n.Host], siblings[h.ID], yes[h.ID != n.Host], yes[h.Zone != subnet.Zone], store.BalancerNodesByHost.Count(r, h.ID)}
		if best == "" || slices.Compare(cost, least) < 0 {
			best, least = h.ID, cost
		}
	}
	return best
}

// RescueNodes moves a load balancer's nodes away from unresponsive hosts, long before those hosts are marked as down. A
// node is stateless, so the move is harmless if such a host is still alive.
func RescueNodes(tx *store.Tx, balancer string, unresponsive []string) error {
	for _, n := range BalancerNodes(tx, balancer) {
		if !slices.Contains(unresponsive, n.Host) {
			continue
		}
		next := *n
		if next.Host, next.Rescued = balancerNodeHost(tx, n, unresponsive, tx.Now()), tx.Now(); next.Host == "" {
			continue
		}
		if err := store.BalancerNodes.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}
