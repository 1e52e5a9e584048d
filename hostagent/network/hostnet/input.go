package hostnet

import (
	"fmt"
	"maps"
	"net"
	"net/netip"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// Input is networkInput for a plain map of assignments by key, on a host where no guest has stopped. It returns one
// error for each value that cannot be parsed.
func Input(items map[string]*agentpb.Item, prefix string, pool netip.Prefix) (plan.Host, []error) {
	return networkInput(assigned.FromItems(items), prefix, pool, func(*agentpb.Boot) bool { return false })
}

// networkInput converts the assignments (the desired state that the control plane sends) to the input of package plan.
// prefix begins the names of network devices, and pool is the range of public addresses. Values that cannot be parsed
// are left out and returned as errors, because one bad value must not take down the network of other guests.
//
// bootEnded reports whether a guest has stopped. Such a guest gets no public addresses, because another host may have
// them by now.
func networkInput(set *assigned.Set, prefix string, pool netip.Prefix, bootEnded func(*agentpb.Boot) bool) (plan.Host, []error) {
	in := parser{vpcs: map[string]*plan.VPC{}, lists: map[string]plan.PrefixList{}}
	host := plan.Host{Prefix: prefix, PublicPool: pool}
	set.Each("members/", func(item *agentpb.Item) {
		host.ClusterAddresses = in.clusterAddresses(item.GetMembers())
		host.ACLsAtSource = item.GetMembers().GetAclsAtSource()
	})

	// VPCs, and their interfaces on other hosts.
	var order []string
	set.Each("vpc/", func(item *agentpb.Item) {
		v := in.vpc(item.GetVpc())
		in.vpcs[v.ID], order = v, append(order, v.ID)
	})
	set.Each("remote/", func(item *agentpb.Item) {
		if v := in.vpcs[item.GetRemote().GetVpcId()]; v != nil {
			v.Remotes = append(v.Remotes, in.remote(item.GetRemote()))
		}
	})

	// Security groups, and the prefix lists (named sets of CIDR blocks) that their rules refer to.
	groups, members := map[string]*agentpb.Group{}, set.GroupMembers()
	set.Each("group/", func(item *agentpb.Item) {
		g := withMembers(item.GetGroup(), members[item.GetGroup().GetId()])
		groups[g.GetId()] = g
		if v := in.vpcs[g.GetVpcId()]; v != nil {
			v.Groups = append(v.Groups, in.group(g))
		}
	})
	set.Each("list/", func(item *agentpb.Item) { in.lists[item.GetPrefixList().GetId()] = in.list(item.GetPrefixList()) })
	for _, v := range in.vpcs {
		in.addReferenced(v, groups)
	}

	// The interfaces of guests.
	set.Each("boot/", func(item *agentpb.Item) {
		if item.Kept && bootEnded(item.GetBoot()) { // Kept: the control plane no longer assigns the guest to this host
			return
		}
		for _, n := range item.GetBoot().GetInterfaces() {
			if n.Lan != nil || !boot.CarriesTraffic(n) || onAnotherHost(set, item.GetBoot(), n.Id, bootEnded) {
				continue
			}
			if v := in.vpcs[n.VpcId]; v != nil {
				i := in.iface(n)
				if bootEnded(item.GetBoot()) {
					i.PublicIP = netip.Addr{}
					for s := range i.Secondary {
						i.Secondary[s].Public = netip.Addr{}
					}
				}
				v.Interfaces = append(v.Interfaces, i)
			}
		}
	})

	// The interfaces of managed services. Despite their key, the "nat/" items describe not only NAT gateways, but also
	// load balancers, endpoints, VPN servers and the mount targets of file systems.
	set.Each("nat/", func(item *agentpb.Item) {
		n := item.GetNat().GetInterface()
		if item.GetNat().GetDeleted() {
			return
		}
		if v := in.vpcs[n.GetVpcId()]; v != nil {
			i := in.iface(n)
			if i.Connect = item.GetNat().GetEndpoint(); !i.Connect {
				i.NAT, i.SourceDestCheck, i.Groups = true, false, nil
			}
			i.ClientVPN = in.clientVPN(item.GetNat().GetClientVpn())
			i.VPCEndpoint = item.GetNat().GetVpcEndpoint() != ""
			i.MountTarget = item.GetNat().GetFileSystem() != ""
			in.addServiceLink(v, item.GetNat())
			if i.Balancer = item.GetNat().GetBalancer() != nil; i.Balancer && len(i.Groups) == 0 {
				addAllowAllGroup(v, &i)
			}
			i.DenyInternet6 = len(i.IPv6) > 0 && item.GetNat().GetBalancer().GetAttributes()["ipv6.deny_all_igw_traffic"] == "true"
			v.Interfaces = append(v.Interfaces, i)
		}
	})

	set.Each("box/", func(item *agentpb.Item) {
		host.RouterBoxes = append(host.RouterBoxes, in.routerBox(item.GetRouterBox()))
	})

	for _, id := range order {
		host.VPCs = append(host.VPCs, *in.vpcs[id])
	}
	return host, in.errs
}

// parser converts assignments to the plan's types, and collects the errors instead of stopping at the first.
type parser struct {
	vpcs  map[string]*plan.VPC       // the VPCs converted so far, by ID
	lists map[string]plan.PrefixList // the prefix lists converted so far, by ID
	errs  []error
}

// prefix parses a CIDR block. An error is collected under what, the ID of the resource that has the block.
func (r *parser) prefix(what, s string) netip.Prefix {
	p, err := netip.ParsePrefix(s)
	if err != nil {
		r.errs = append(r.errs, fmt.Errorf("%s: %w", what, err))
	}
	return p
}

// addr parses an IP address, which may be empty. An error is collected under what, the ID of the resource that has the
// address.
func (r *parser) addr(what, s string) netip.Addr {
	if s == "" {
		return netip.Addr{}
	}
	a, err := netip.ParseAddr(s)
	if err != nil {
		r.errs = append(r.errs, fmt.Errorf("%s: %w", what, err))
	}
	return a
}

// vpc converts a VPC with its subnets, network ACLs and peering connections.
func (r *parser) vpc(v *agentpb.VPC) *plan.VPC {
	out := &plan.VPC{ID: v.Id, Account: v.Account, InternetGateway: v.InternetGateway, DNS: v.DnsSupport, CIDRs6: r.prefixes(v.Id, v.Ipv6Cidrs)}
	out.Forwarders = r.forwarders(v)
	for _, c := range v.Cidrs {
		out.CIDRs = append(out.CIDRs, r.prefix(v.Id, c))
	}
	for _, s := range v.AllSubnets() {
		out.Subnets = append(out.Subnets, r.subnet(s))
	}
	r.addGatewaySubnet(out, v.GatewaySubnet)
	for _, p := range v.TransitPeers {
		if p.Groups {
			out.TransitPeers = append(out.TransitPeers, plan.TransitPeer{VPC: p.VpcId, CIDRs: r.prefixes(p.VpcId, p.Cidrs), Legs: p.Legs})
		}
	}
	for _, l := range v.Acls {
		out.ACLs = append(out.ACLs, r.acl(l))
	}

	for _, p := range v.Peerings {
		x := plan.Peering{ID: p.Id, VPC: p.VpcId}
		for _, c := range slices.Concat(p.Cidrs, p.Ipv6Cidrs) {
			x.CIDRs = append(x.CIDRs, r.prefix(p.Id, c))
		}
		out.Peerings = append(out.Peerings, x)
	}
	return out
}

func (r *parser) subnet(s *agentpb.Subnet) plan.Subnet {
	out := plan.Subnet{ID: s.Id, CIDR: r.prefix(s.Id, s.Cidr), VNI: int(s.Vni), ACL: s.Acl, Zone: s.Zone, TransitLegs: s.TransitLegs}

	if s.PublicRoute && len(s.Routes) == 0 { // an older control plane sends PublicRoute instead of a route to the internet
		out.Routes = []plan.SubnetRoute{plan.ToInternet()}
	}
	for _, t := range s.Routes {
		if to := r.prefix(s.Id, t.Destination); to.IsValid() && to.Addr().Is4() {
			out.Routes = append(out.Routes, plan.SubnetRoute{To: to, Target: t.Target})
		}
	}

	if s.Ipv6Cidr != "" {
		out.CIDR6 = r.prefix(s.Id, s.Ipv6Cidr)
	}
	for _, t := range s.Ipv6Routes {
		if to := r.prefix(s.Id, t.Destination); to.Addr().Is6() {
			out.Routes = append(out.Routes, plan.SubnetRoute{To: to, Target: t.Target})
		}
	}
	return out
}

// acl converts a network ACL, the stateless firewall of a subnet. For ICMP, an entry's two port fields hold the type
// and the code.
func (r *parser) acl(l *agentpb.ACL) plan.ACL {
	out := plan.ACL{ID: l.Id}
	for _, e := range slices.Concat(l.Entries, l.Ipv6Entries) {
		x := plan.ACLEntry{Allow: e.Allow, Protocol: int(e.Protocol), CIDR: r.prefix(l.Id, e.Cidr), FromPort: -1, ToPort: -1, ICMPType: -1, ICMPCode: -1}
		switch e.Protocol {
		case plan.ProtocolTCP, plan.ProtocolUDP:
			x.FromPort, x.ToPort = int(e.FromPort), int(e.ToPort)
		case plan.ProtocolICMP, plan.ProtocolICMPv6:
			x.ICMPType, x.ICMPCode = int(e.FromPort), int(e.ToPort)
		}
		if e.Egress {
			out.Egress = append(out.Egress, x)
		} else {
			out.Ingress = append(out.Ingress, x)
		}
	}
	return out
}

// list converts a prefix list, a named set of CIDR blocks.
func (r *parser) list(l *agentpb.PrefixList) plan.PrefixList {
	out := plan.PrefixList{ID: l.GetId()}
	for _, c := range slices.Concat(l.GetCidrs(), l.GetIpv6Cidrs()) {
		out.CIDRs = append(out.CIDRs, r.prefix(l.Id, c))
	}
	return out
}

// addReferenced adds to v what the rules of its security groups refer to: prefix lists, and the member addresses of
// groups in other (peered) VPCs. groups has all security groups by ID.
func (r *parser) addReferenced(v *plan.VPC, groups map[string]*agentpb.Group) {
	lists, others := map[string]bool{}, map[string]bool{}
	for _, g := range v.Groups {
		for _, rule := range slices.Concat(g.Ingress, g.Egress) {
			lists[rule.PrefixList], others[rule.Group] = true, true
		}
	}

	for _, id := range slices.Sorted(maps.Keys(lists)) {
		if l, ok := r.lists[id]; ok {
			v.PrefixLists = append(v.PrefixLists, l)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(others)) {
		if g := groups[id]; g != nil && g.VpcId != v.ID {
			members := r.group(&agentpb.Group{Id: g.Id, Members: g.Members, Ipv6Members: g.Ipv6Members})
			members.VPC = g.VpcId
			v.Groups = append(v.Groups, members)
		}
	}
}

// iface converts a network interface that is on this host.
func (r *parser) iface(n *agentpb.Interface) plan.Interface {
	mac, err := net.ParseMAC(n.Mac)
	if err != nil {
		r.errs = append(r.errs, fmt.Errorf("%s: %w", n.Id, err))
	}
	out := plan.Interface{
		ID: n.Id, SubnetID: n.SubnetId, MAC: mac, PrivateIP: r.addr(n.Id, n.PrivateIp), PublicIP: r.addr(n.Id, n.PublicIp),
		Groups: n.Groups, SourceDestCheck: n.SourceDestCheck,
		IPv6: r.addrs(n.Id, n.Ipv6Addresses), Prefixes6: r.prefixes(n.Id, n.Ipv6Prefixes),
	}
	for _, s := range n.Secondary {
		out.Secondary = append(out.Secondary, plan.PrivateAddress{IP: r.addr(n.Id, s.PrivateIp), Public: r.addr(n.Id, s.PublicIp)})
	}
	return out
}

// remote converts an interface that is on another host.
func (r *parser) remote(n *agentpb.Remote) plan.Remote {
	mac, err := net.ParseMAC(n.Mac)
	if err != nil {
		r.errs = append(r.errs, fmt.Errorf("%s: %w", n.Id, err))
	}
	out := plan.Remote{ID: n.Id, SubnetID: n.SubnetId, MAC: mac, PrivateIP: r.addr(n.Id, n.PrivateIp), Host: r.addr(n.Id, n.Host), Port: int(n.Port)}
	out.IPv6, out.Prefixes6 = r.addrs(n.Id, n.Ipv6Addresses), r.prefixes(n.Id, n.Ipv6Prefixes)
	out.Router, out.NAT = n.Router, n.Nat
	for _, s := range n.Secondary {
		out.Secondary = append(out.Secondary, r.addr(n.Id, s))
	}
	return out
}

// group converts a security group with its member addresses and rules.
func (r *parser) group(g *agentpb.Group) plan.Group {
	out := plan.Group{ID: g.Id}
	for _, m := range slices.Concat(g.Members, g.Ipv6Members) {
		r.addMember(&out, m)
	}

	for _, p := range slices.Concat(g.Rules, g.Ipv6Rules) {
		rule := plan.Rule{ID: p.Id, Protocol: int(p.Protocol), FromPort: -1, ToPort: -1, ICMPType: -1, ICMPCode: -1, Group: p.Group, PrefixList: p.PrefixList}
		if p.Cidr != "" {
			rule.CIDR = r.prefix(p.Id, p.Cidr)
		}
		switch p.Protocol {
		case plan.ProtocolTCP, plan.ProtocolUDP:
			rule.FromPort, rule.ToPort = int(p.FromPort), int(p.ToPort)
		case plan.ProtocolICMP, plan.ProtocolICMPv6:
			rule.ICMPType, rule.ICMPCode = int(p.FromPort), int(p.ToPort)
		}
		if p.Egress {
			out.Egress = append(out.Egress, rule)
		} else {
			out.Ingress = append(out.Ingress, rule)
		}
	}
	return out
}

// withMembers returns a security group with the addresses in members added. Unless members is empty, the result is a
// copy whose Members field has all addresses, both IPv4 and IPv6.
func withMembers(g *agentpb.Group, members []string) *agentpb.Group {
	if len(members) == 0 {
		return g
	}
	out := proto.CloneOf(g)
	out.Members, out.Ipv6Members = slices.Concat(out.Members, out.Ipv6Members, members), nil
	slices.Sort(out.Members)
	out.Members = slices.Compact(out.Members)
	return out
}

// onAnotherHost reports whether the interface eni of the guest b is on another host. That is so while the guest is
// still migrating here (b.From is set), and after it has migrated away.
func onAnotherHost(a *assigned.Set, b *agentpb.Boot, eni string, bootEnded func(*agentpb.Boot) bool) bool {
	if b.From != nil {
		return true
	}
	return bootEnded(b) && a.Item("remote/"+eni) != nil
}

// clusterAddresses returns the IP addresses of the cluster's hosts and control plane servers.
func (r *parser) clusterAddresses(m *agentpb.Members) (out []netip.Addr) {
	for _, a := range m.GetAddresses() {
		out = append(out, r.addr("members", a))
	}
	return out
}
