package dispatch

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// vpcItem builds the description of a VPC that hosts receive. It has the subnets, routes and network ACLs, but not the
// network interfaces. It returns nil if the VPC does not exist.
func (a *assigner) vpcItem(id string) *agentpb.Item {
	v := store.VPCs.Get(a.r, id)
	if v == nil {
		return nil
	}

	out := &agentpb.VPC{Id: v.ID, Account: v.Account, DnsSupport: v.DNSSupport, Domain: model.PrivateDomain(v.Region), Peerings: a.peerings(id)}
	for _, c := range v.CIDRs() {
		out.Cidrs = append(out.Cidrs, c.String())
	}
	acls, aclOf := a.acls(id, v.DualStack())
	out.Acls, out.Ipv6Cidrs = acls, toStrings(v.IPv6CIDRs())
	out.Forwarders = a.forwarders(id)
	out.GatewaySubnet = a.gatewaySubnet(id)
	out.TransitPeers = a.transitPeers(id)

	gateways := map[string]bool{}
	for g := range store.InternetGatewaysByVPC.All(a.r, id) {
		gateways[g.ID], out.InternetGateway = true, true
	}

	for s := range store.SubnetsByVPC.All(a.r, id) {
		subnet := &agentpb.Subnet{
			Id: s.ID, Cidr: guestIPv4Range(s).String(), Zone: s.Zone, Vni: int32(s.VNI), Acl: aclOf(s.ID),
			Ipv6Cidr: ipv6Block(s), Ipv6Routes: a.ipv6Routes(s, gateways),
		}
		if s.IPv6Only() {
			out.Ipv6OnlySubnets = append(out.Ipv6OnlySubnets, subnet)
			continue
		}
		subnet.Routes, subnet.TransitLegs = a.routes(s, gateways, false), a.transitLegsIn(s)
		subnet.PublicRoute = slices.ContainsFunc(subnet.Routes, func(r *agentpb.Route) bool { return r.Target == internetTarget })
		out.Subnets = append(out.Subnets, subnet)
	}

	out.Dhcp, out.PublicDomain = a.dhcpOptions(v), model.PublicDomain(v.Region)
	return &agentpb.Item{Key: "vpc/" + id, Value: &agentpb.Item_Vpc{Vpc: out}}
}

// describeInterface returns what other hosts need to know about an interface, and whether the interface is in the VPC.
func (a *assigner) describeInterface(vpc, id string) (out interfaceDetails, exists bool) {
	n := store.Interfaces.Get(a.r, id)
	if n == nil {
		return a.describeStrayInterface(vpc, id)
	}
	if n.VPC != vpc {
		// A guest that is missing from the database may still use this interface ID in this VPC.
		_, exists = a.describeStrayInterface(vpc, id)
		return out, exists
	}
	if n.LAN != "" {
		return out, true // it is on a physical LAN, which the VPC cannot reach
	}

	out.names, out.groups = a.dnsNames(n), n.Groups
	out.ipv6, out.ipv6Prefixes = toStrings(n.IPv6Addrs()), toStrings(n.IPv6Prefixes)
	for _, ip := range n.PrivateIPs() {
		out.addresses = append(out.addresses, ip.String())
	}

	// Other hosts send the interface's packets through a tunnel to the underlay (physical network) address of its host.
	if host := a.hostOfInterface(n); host != nil && host.Underlay.IsValid() {
		r := &agentpb.Remote{Id: n.ID, VpcId: n.VPC, SubnetId: n.Subnet, Mac: n.MAC, PrivateIp: n.PrivateIP.String(), Host: host.Underlay.String(), Port: int32(host.TunnelPort)}
		r.Ipv6Addresses, r.Ipv6Prefixes = out.ipv6, out.ipv6Prefixes
		r.Router = (n.Instance != "" && !n.SourceDestCheck) || n.Kind == model.KindTransit
		r.Nat = a.isNATGateway(n)
		for _, s := range n.Secondary {
			r.Secondary = append(r.Secondary, s.IP.String())
		}
		out.remote = locatedItem{host.ID, &agentpb.Item{Key: "remote/" + n.ID, Value: &agentpb.Item_Remote{Remote: r}}}
	}
	return out, true
}

func (a *assigner) isNATGateway(n *model.Interface) bool {
	if n.Instance != "" {
		return false
	}
	node := lifecycle.NodeOf(a.r, n.ID)
	return node != nil && lifecycle.NodeTable(node.ID) == store.NATGateways
}

// hostOfInterface returns the host that runs the instance or the network service (such as a NAT gateway) to which an
// interface belongs. It returns nil if no host does.
func (a *assigner) hostOfInterface(n *model.Interface) *model.Host {
	if n.Kind == model.KindTransit {
		return store.Hosts.Get(a.r, routerbox.HostOfLeg(a.r, n.ID))
	}
	if n.Instance == "" {
		if g := lifecycle.NodeOf(a.r, n.ID); g != nil {
			return store.Hosts.Get(a.r, g.Host)
		}
		return nil
	}

	i := store.Instances.Get(a.r, n.Instance)
	if i == nil {
		return nil
	}
	for b := range store.BootsByInstance.All(a.r, i.ID) {
		if b.Epoch == i.Epoch && b.Phase < model.PhaseReleased {
			return store.Hosts.Get(a.r, b.Host)
		}
	}
	return nil
}

// groupItem builds the description of a security group that hosts receive, without the group's member interfaces. If
// rules is set, the item includes the group's rules, and needs names the groups and prefix lists that those rules refer
// to. vpcIDs has one element, the group's VPC.
func (a *assigner) groupItem(id string, rules bool) (item *agentpb.Item, needs, vpcIDs []string) {
	g := store.SecurityGroups.Get(a.r, id)
	if g == nil {
		return nil, nil, nil
	}

	out, named := &agentpb.Group{Id: id, VpcId: g.VPC}, map[string]bool{}
	if rules {
		for rule := range store.SecurityRulesByGroup.All(a.r, id) {
			switch {
			case !rule.IPv6Only():
				out.Rules = append(out.Rules, toRule(rule))
			// An ICMPv6 rule is sent only if it can match: the VPC has IPv6, and the rule has no IPv4 range.
			case !rule.CIDR.IsValid() && store.VPCs.Get(a.r, g.VPC).DualStack():
				out.Ipv6Rules = append(out.Ipv6Rules, toRule(rule))
			default:
				continue
			}
			if rule.Source != "" {
				named["members "+rule.Source] = true
			}
			if rule.PrefixList != "" {
				named["list "+rule.PrefixList] = true
			}
		}
	}

	return &agentpb.Item{Key: "group/" + id, Value: &agentpb.Item_Group{Group: out}}, slices.Sorted(maps.Keys(named)), []string{g.VPC}
}

func toRule(r *model.SecurityRule) *agentpb.Rule {
	out := &agentpb.Rule{Id: r.ID, Egress: r.Egress, Protocol: protocolNumber(r.Protocol), FromPort: int32(r.FromPort), ToPort: int32(r.ToPort), Group: r.Source, PrefixList: r.PrefixList}
	if cidr := cmp.Or(r.CIDR, r.IPv6CIDR); cidr.IsValid() {
		out.Cidr = cidr.String()
	}
	return out
}

// protocolNumber converts EC2's name of an IP protocol to its number. -1 means all protocols.
func protocolNumber(name string) int32 {
	switch name {
	case "-1", "all":
		return -1
	case "icmp":
		return 1
	case "tcp":
		return 6
	case "udp":
		return 17
	case "icmpv6":
		return icmpv6
	}
	n, err := strconv.Atoi(name)
	if err != nil {
		return 255 // reserved and unused, so that an unreadable rule allows no traffic
	}
	return int32(n)
}
