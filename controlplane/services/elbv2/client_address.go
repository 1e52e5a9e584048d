package elbv2

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// attrClientAddress is stored in the target group's ClientAddress.
const attrClientAddress = "preserve_client_ip.enabled"

// defaultClientAddress returns a new target group's ClientAddress. As on EC2, it is kept for instance targets and for UDP.
// The default is off until the region's hosts are upgraded.
func defaultClientAddress(c *action.Call, g *model.TargetGroup) string {
	udp := g.Protocol == "UDP" || g.Protocol == "TCP_UDP"
	if !c.Knows(schema.ClientAddresses) || isHTTP(g.Protocol) || g.IPv6 || (g.Type != model.TargetInstance && !udp) {
		return ""
	}
	for h := range store.Hosts.List(c) {
		if h.Up && h.Region == c.Region && !slices.Contains(h.Features, model.FeatureClientAddress) {
			return ""
		}
	}
	return model.ClientAddressKept
}

// allGroupAttributes returns the attributes of a target group that differ from their fallback values.
func allGroupAttributes(g *model.TargetGroup) map[string]string {
	out := model.Tags(g.AllAttributes()).Clone()
	if g.ClientAddress == model.ClientAddressKept {
		out[attrClientAddress] = "true"
	}
	return out
}

// takeClientAddress moves the attribute from the result of setAttributes into the target group.
func takeClientAddress(c *action.Call, g *model.TargetGroup, all map[string]string) error {
	wanted := all[attrClientAddress] == "true"
	delete(all, attrClientAddress)
	switch {
	case wanted == (g.ClientAddress == model.ClientAddressKept):
		return nil
	case !wanted:
		g.ClientAddress = model.ClientAddressStopped
		return nil
	case g.IPv6:
		return invalid("The attribute '%s' is not supported for target groups with the IP address type 'ipv6'", attrClientAddress)
	case !c.Knows(schema.ClientAddresses):
		return store.ErrUpgrading
	}
	for _, n := range lifecycle.BalancerNodes(c, balancing.BalancerOf(c, g.ID)) {
		if h := store.Hosts.Get(c, n.Host); h != nil && !slices.Contains(h.Features, model.FeatureClientAddress) {
			return apierr.New("InvalidConfigurationRequest",
				"The load balancer runs on a host that cannot preserve client IP addresses. Ask your operator to run 'mica doctor' on the hosts")
		}
	}
	g.ClientAddress = model.ClientAddressKept
	return nil
}
