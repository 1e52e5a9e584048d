package vpc

import (
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// perVPC counts the rows that meet a condition in the VPC that has the most of them.
func perVPC[P any](byVPC *store.Index[P], when func(P) bool) resource.Usage {
	return resource.Highest(store.VPCsByAccount, func(r store.Reader, v *model.VPC) int { return resource.Count(byVPC.All(r, v.ID), when) })
}

func routesUsed(r store.Reader, t *model.RouteTable) int {
	return max(routesCounted(r, t, false), routesCounted(r, t, true))
}

func rulesUsed(r store.Reader, g *model.SecurityGroup) int {
	in, out := countRules(r, g.ID, false), countRules(r, g.ID, true)
	return max(in.ipv4, in.ipv6, out.ipv4, out.ipv6)
}

func entriesUsed(_ store.Reader, acl *model.NetworkACL) (n int) {
	byDirectionAndFamily := map[[2]bool]int{}
	for _, e := range acl.Entries {
		key := [2]bool{e.Egress, e.IPv6CIDR.IsValid()}
		byDirectionAndFamily[key]++
		n = max(n, byDirectionAndFamily[key])
	}
	return n
}

func zoneOfLiveNAT(r store.Reader, n *model.NetworkNode) string {
	if s := store.Subnets.Get(r, n.Subnet); s != nil && natLives(n) {
		return s.Zone
	}
	return ""
}
