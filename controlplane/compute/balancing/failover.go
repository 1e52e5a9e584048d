package balancing

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// CrossZone reports whether each node of a load balancer uses a group's targets in all zones.
func CrossZone(b *model.LoadBalancer, g *model.TargetGroup) bool {
	const key = "load_balancing.cross_zone.enabled"
	return cmp.Or(g.Attributes[key], b.Attributes[key], strconv.FormatBool(b.Type == model.BalancerApplication)) == "true"
}

// NodesInDNS returns the nodes whose addresses a load balancer's name has. A node is left out if its zone is below a target
// group's DNS failover threshold, unless that would leave out all nodes.
func NodesInDNS(r store.Reader, b *model.LoadBalancer) []*model.NetworkNode {
	nodes := slices.DeleteFunc(lifecycle.BalancerNodes(r, b.ID), func(n *model.NetworkNode) bool { return n.Host == "" || n.State != model.NATAvailable })
	groups := GroupsOf(r, b.ID)
	passing := slices.DeleteFunc(slices.Clone(nodes), func(n *model.NetworkNode) bool {
		at := slices.IndexFunc(b.Subnets, func(s model.BalancerSubnet) bool { return s.Subnet == n.Subnet })
		return at >= 0 && slices.ContainsFunc(groups, func(g *model.TargetGroup) bool {
			return !CrossZone(b, g) && belowDNSThreshold(r, g, b.Subnets[at].Zone) // with cross-zone balancing, all zones are alike
		})
	})
	if len(passing) == 0 {
		return nodes
	}
	return passing
}

// belowDNSThreshold reports whether a zone has too few of a group's healthy targets. The default count of 1 is not applied,
// because a node without healthy targets in its zone uses those of other zones.
func belowDNSThreshold(r store.Reader, g *model.TargetGroup, zone string) bool {
	const prefix = "target_group_health.dns_failover.minimum_healthy_targets."
	count, _ := strconv.Atoi(g.Settings[prefix+"count"]) // zero if it is not set
	percentage, _ := strconv.Atoi(g.Settings[prefix+"percentage"])
	if (count == 0 && percentage == 0) || g.Check.Off {
		return false
	}
	all, healthy := 0, 0
	for t := range store.TargetsByGroup.All(r, g.ID) {
		if address, in := AddressOf(r, g, t); address != "" && t.Drains.IsZero() && (in == zone || in == "") {
			all++
			if Of(r, t).State == Healthy {
				healthy++
			}
		}
	}
	return healthy < count || 100*healthy < percentage*all
}
