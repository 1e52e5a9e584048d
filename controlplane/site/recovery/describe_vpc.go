package recovery

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// vpc describes a VPC. interfaces has the IDs of the described instances' interfaces, to which routes can lead.
func (s Sender) vpc(v *model.VPC, interfaces map[string]bool) VPC {
	out := VPC{
		Resource:     s.resource(v.ID, v.Tags),
		CIDRs:        v.CIDRs(),
		IPv6:         len(v.IPv6Blocks) > 0,
		DNSSupport:   v.DNSSupport,
		DNSHostnames: v.DNSHostnames,
	}
	if options := store.DHCPOptions.Get(s.State, v.DHCPOptions); options != nil && !isDefaultDHCP(options) {
		out.DHCP = options.Values
	}
	if g := store.InternetGatewaysByVPC.First(s.State, v.ID); g != nil {
		out.Gateway = g.ID
	}

	for n := range store.SubnetsByVPC.All(s.State, v.ID) {
		subnet := Subnet{Resource: s.resource(n.ID, n.Tags), Zone: n.Zone, CIDR: n.CIDR, IPv6: n.IPv6.CIDR, MapPublicIP: n.MapPublicIP}
		out.Subnets = append(out.Subnets, subnet)
	}
	for n := range store.NATGatewaysByVPC.All(s.State, v.ID) {
		if !n.Private && (n.State == model.NATAvailable || n.State == model.NATPending) {
			out.NATs = append(out.NATs, NAT{Resource: s.resource(n.ID, n.Tags), Subnet: n.Subnet, Address: n.PrivateIP})
		}
	}
	for t := range store.RouteTablesByVPC.All(s.State, v.ID) {
		s.addTable(&out, t, interfaces)
	}
	for a := range store.NetworkACLsByVPC.All(s.State, v.ID) {
		out.ACLs = append(out.ACLs, s.acl(a))
	}
	for g := range store.SecurityGroupsByVPC.All(s.State, v.ID) {
		s.addGroup(&out, g)
	}

	if store.VPCEndpointsByVPC.First(s.State, v.ID) != nil {
		out.Omitted = append(out.Omitted, "its VPC endpoints")
	}
	if store.HostedZonesByVPC.First(s.State, v.ID) != nil {
		out.Omitted = append(out.Omitted, "its private hosted zones")
	}
	return out
}

// isDefaultDHCP reports whether a set only has what each region's default set has.
func isDefaultDHCP(o *model.DHCPOptions) bool {
	for key, values := range o.Values {
		isDefault := len(values) == 1 && (values[0] == "AmazonProvidedDNS" || values[0] == model.PrivateDomain(o.Region))
		if !isDefault || (key != "domain-name" && key != "domain-name-servers") {
			return false
		}
	}
	return true
}

// blocksOf returns the blocks that a route or a rule names: its own block, or those of its prefix list.
func (s Sender) blocksOf(v4, v6 netip.Prefix, prefixList string) (blocks []netip.Prefix) {
	if own := cmp.Or(v4, v6); own.IsValid() {
		return []netip.Prefix{own}
	}
	if list := store.PrefixLists.Get(s.State, prefixList); list != nil {
		for _, e := range list.Entries {
			blocks = append(blocks, e.CIDR)
		}
	}
	return blocks
}

func (s Sender) addTable(to *VPC, t *model.RouteTable, interfaces map[string]bool) {
	out := Table{Resource: s.resource(t.ID, t.Tags), Main: t.Main, Subnets: slices.Sorted(maps.Keys(t.Subnets))}
	for _, r := range t.Routes {
		if r.Target == "local" {
			continue
		}

		blocks := s.blocksOf(r.Destination, r.IPv6Destination, r.PrefixList)
		isNAT := slices.ContainsFunc(to.NATs, func(n NAT) bool { return n.ID == r.Target })
		if len(blocks) == 0 || (r.Target != to.Gateway && !isNAT && !interfaces[r.Target]) {
			destination := cmp.Or(r.PrefixList, cmp.Or(r.Destination, r.IPv6Destination).String())
			to.Omitted = append(to.Omitted, fmt.Sprintf("the route to %s through %s", destination, r.Target))
			continue
		}
		for _, block := range blocks {
			out.Routes = append(out.Routes, Route{To: block, Target: r.Target})
		}
	}
	to.Tables = append(to.Tables, out)
}

func (s Sender) acl(a *model.NetworkACL) ACL {
	out := ACL{Resource: s.resource(a.ID, a.Tags), Default: a.Default, Subnets: slices.Sorted(maps.Keys(a.Subnets))}
	for _, e := range a.Entries {
		entry := ACLEntry{
			Number: e.Number, Egress: e.Egress, Allow: e.Allow, Protocol: e.Protocol,
			From: e.FromPort, To: e.ToPort, CIDR: cmp.Or(e.CIDR, e.IPv6CIDR),
		}
		if isICMP(e.Protocol) {
			entry.From, entry.To = e.ICMPType, e.ICMPCode
		}
		out.Entries = append(out.Entries, entry)
	}
	return out
}

// isICMP reports whether the protocol number of an ACL's entry is that of ICMP or ICMPv6.
func isICMP(protocol string) bool { return protocol == "1" || protocol == "58" }

func (s Sender) addGroup(to *VPC, g *model.SecurityGroup) {
	out := Group{Resource: s.resource(g.ID, g.Tags), Name: g.Name, Description: g.Description}
	for r := range store.SecurityRulesByGroup.All(s.State, g.ID) {
		rule := Rule{Egress: r.Egress, Protocol: r.Protocol, From: r.FromPort, To: r.ToPort, Description: r.Description}
		blocks := s.blocksOf(r.CIDR, r.IPv6CIDR, r.PrefixList)
		source := store.SecurityGroups.Get(s.State, r.Source)

		switch {
		case source != nil && source.VPC == g.VPC:
			rule.Group = source.ID
			out.Rules = append(out.Rules, rule)
		case len(blocks) == 0:
			to.Omitted = append(to.Omitted, fmt.Sprintf("the rule of the security group %s for %s", g.Name, cmp.Or(r.Source, r.PrefixList)))
		}
		for _, rule.CIDR = range blocks {
			out.Rules = append(out.Rules, rule)
		}
	}
	to.Groups = append(to.Groups, out)
}
