package recovery

import (
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// builder creates one instance and what it lacks of its VPC.
type builder struct {
	*Receiver
	owner model.Owned
	vpc   *VPC
	here  string // the VPC's ID in this cloud
	isNew bool   // this builder has created the VPC
	notes []string
}

func (b *builder) do(action string, f form) error {
	_, err := b.call(b.owner, action, f)
	return err
}

func (b *builder) note(format string, args ...any) {
	b.notes = append(b.notes, fmt.Sprintf(format, args...))
}

// optional tries something that an instance can do without, and notes a failure.
func (b *builder) optional(what string, work func() error) error {
	err := b.attempt(work)
	if err == nil || errors.Is(err, errRollBack) {
		return err
	}
	b.note("%s was not created: %s", what, Reason(err))
	return nil
}

// ensureNetwork creates the VPC, unless an earlier step or recovery has. An existing VPC only gets the subnets and groups that
// it lacks, because its owner may have changed the rest on purpose.
func (b *builder) ensureNetwork() error {
	b.here = b.paired(b.vpc.ID, b.owner)
	if home := b.homeOf(b.vpc); home != nil {
		b.here = home.ID
	}
	b.isNew = b.here == ""

	steps := []func() error{b.addSubnets, b.addGroups}
	if b.isNew {
		steps = []func() error{b.createVPC, b.addSubnets, b.addGroups, b.createACLs, b.createTables, b.createGateways}
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return fmt.Errorf("its VPC cannot be created: %s", Reason(err))
		}
	}
	return nil
}

func (b *builder) createVPC() error {
	v := b.vpc
	made, err := call[gen.CreateVpcResult](b.Receiver, b.owner, "CreateVpc", with("CidrBlock", v.CIDRs[0]).tagged(1, "vpc", b.tagsOf(v.Resource)))
	if err != nil {
		return err
	}
	b.here = *made.Vpc.VpcId

	for _, block := range v.CIDRs[1:] {
		if err := b.do("AssociateVpcCidrBlock", with("VpcId", b.here, "CidrBlock", block)); err != nil {
			return err
		}
	}
	if v.IPv6 {
		err := b.optional("the VPC's IPv6 block", func() error {
			return b.do("AssociateVpcCidrBlock", with("VpcId", b.here, "AmazonProvidedIpv6CidrBlock", true))
		})
		if err != nil {
			return err
		}
	}

	if err := b.do("ModifyVpcAttribute", with("VpcId", b.here, "EnableDnsSupport.Value", v.DNSSupport)); err != nil {
		return err
	}
	if err := b.do("ModifyVpcAttribute", with("VpcId", b.here, "EnableDnsHostnames.Value", v.DNSHostnames)); err != nil {
		return err
	}
	if err := b.createDHCPOptions(); err != nil {
		return err
	}
	return b.pair(b.here, v.ID)
}

func (b *builder) createDHCPOptions() error {
	if len(b.vpc.DHCP) == 0 {
		return nil
	}
	f := form{}
	for n, key := range slices.Sorted(maps.Keys(b.vpc.DHCP)) {
		name := "DhcpConfiguration." + strconv.Itoa(n+1)
		f.set(name+".Key", key).list(name+".Value", b.vpc.DHCP[key])
	}

	made, err := call[gen.CreateDhcpOptionsResult](b.Receiver, b.owner, "CreateDhcpOptions", f)
	if err != nil {
		return err
	}
	return b.do("AssociateDhcpOptions", with("VpcId", b.here, "DhcpOptionsId", *made.DhcpOptions.DhcpOptionsId))
}

// subnetFor returns the subnet here that stands for a described subnet, or nil.
func (b *builder) subnetFor(id string) *model.Subnet {
	n := slices.IndexFunc(b.vpc.Subnets, func(s Subnet) bool { return s.ID == id })
	if n < 0 {
		return nil
	}
	for _, candidate := range []string{b.paired(id, b.owner), b.vpc.Subnets[n].Origin} {
		if s := store.Subnets.Get(b.Tx, candidate); s != nil && s.VPC == b.here {
			return s
		}
	}
	return nil
}

// zoneFor returns the zone for a described zone: the same one if it has hosts, and otherwise the zones in turn.
func (b *builder) zoneFor(described string) (string, error) {
	zones := zonesOf(b.Tx, b.owner.Region)
	if len(zones) == 0 {
		return "", fmt.Errorf("no host in %s is up and can load recovered volumes", b.owner.Region)
	}
	if slices.Contains(zones, described) {
		return described, nil
	}

	var all []string
	for _, s := range b.vpc.Subnets {
		all = append(all, s.Zone)
	}
	slices.Sort(all)
	return zones[slices.Index(slices.Compact(all), described)%len(zones)], nil
}

// ipv6For returns the block that has the same place in the new VPC's /56 as a described subnet's block had. It is invalid if
// either has no IPv6.
func (b *builder) ipv6For(s Subnet) netip.Prefix {
	blocks := store.VPCs.Get(b.Tx, b.here).IPv6CIDRs()
	if len(blocks) == 0 || !s.IPv6.IsValid() {
		return netip.Prefix{}
	}
	address := blocks[0].Addr().As16()
	address[7] = s.IPv6.Addr().As16()[7]
	return netip.PrefixFrom(netip.AddrFrom16(address), s.IPv6.Bits())
}

func (b *builder) addSubnets() error {
	for _, s := range b.vpc.Subnets {
		ipv6 := b.ipv6For(s)
		if b.subnetFor(s.ID) != nil || (!s.CIDR.IsValid() && !ipv6.IsValid()) {
			continue
		}
		zone, err := b.zoneFor(s.Zone)
		if err != nil {
			return err
		}

		// Only an instance in the subnet cannot do without it.
		if err := b.optional("the subnet "+s.ID, func() error { return b.createSubnet(s, zone, ipv6) }); err != nil {
			return err
		}
	}
	return nil
}

func (b *builder) createSubnet(s Subnet, zone string, ipv6 netip.Prefix) error {
	f := with("VpcId", b.here, "AvailabilityZone", zone).tagged(1, "subnet", b.tagsOf(s.Resource))
	if s.CIDR.IsValid() {
		f.set("CidrBlock", s.CIDR)
	} else {
		f.set("Ipv6Native", true)
	}
	if ipv6.IsValid() {
		f.set("Ipv6CidrBlock", ipv6)
	}
	made, err := call[gen.CreateSubnetResult](b.Receiver, b.owner, "CreateSubnet", f)
	if err != nil {
		return err
	}

	id := *made.Subnet.SubnetId
	if s.MapPublicIP && !b.Drill {
		if err := b.do("ModifySubnetAttribute", with("SubnetId", id, "MapPublicIpOnLaunch.Value", true)); err != nil {
			return err
		}
	}
	return b.pair(id, s.ID)
}

// createACLs gives the subnets their network ACLs. A failure stops the recovery, because a missing entry may be a denial.
func (b *builder) createACLs() error {
	var standard *model.NetworkACL
	for a := range store.NetworkACLsByVPC.All(b.Tx, b.here) {
		standard = a
	}

	for _, a := range b.vpc.ACLs {
		id, err := b.emptyACL(a, standard)
		if err != nil {
			return err
		}
		for _, e := range a.Entries {
			if err := b.do("CreateNetworkAclEntry", entryForm(id, e)); err != nil {
				return err
			}
		}
		for _, subnet := range a.Subnets {
			s := b.subnetFor(subnet)
			if s == nil || a.Default {
				continue
			}
			if err := b.do("ReplaceNetworkAclAssociation", with("AssociationId", standard.Subnets[s.ID], "NetworkAclId", id)); err != nil {
				return err
			}
		}
	}
	return nil
}

// emptyACL returns an ACL without entries for a described one.
func (b *builder) emptyACL(a ACL, standard *model.NetworkACL) (id string, err error) {
	if !a.Default {
		f := with("VpcId", b.here).tagged(1, "network-acl", b.tagsOf(a.Resource))
		made, err := call[gen.CreateNetworkAclResult](b.Receiver, b.owner, "CreateNetworkAcl", f)
		if err != nil {
			return "", err
		}
		return *made.NetworkAcl.NetworkAclId, nil
	}

	for _, e := range standard.Entries {
		if err := b.do("DeleteNetworkAclEntry", with("NetworkAclId", standard.ID, "RuleNumber", e.Number, "Egress", e.Egress)); err != nil {
			return "", err
		}
	}
	return standard.ID, nil
}

func entryForm(acl string, e ACLEntry) form {
	f := with("NetworkAclId", acl, "RuleNumber", e.Number, "Egress", e.Egress, "Protocol", e.Protocol, "RuleAction", "deny")
	if e.Allow {
		f.set("RuleAction", "allow")
	}
	if e.CIDR.Addr().Is6() {
		f.set("Ipv6CidrBlock", e.CIDR)
	} else {
		f.set("CidrBlock", e.CIDR)
	}

	const tcp, udp = "6", "17"
	switch {
	case isICMP(e.Protocol):
		f.set("Icmp.Type", e.From).set("Icmp.Code", e.To)
	case e.Protocol == tcp || e.Protocol == udp:
		f.set("PortRange.From", e.From).set("PortRange.To", e.To)
	}
	return f
}

// createTables creates the route tables. Their routes follow when their targets exist.
func (b *builder) createTables() error {
	main := store.RouteTablesByVPC.First(b.Tx, b.here)
	for _, t := range b.vpc.Tables {
		id := main.ID
		if !t.Main {
			f := with("VpcId", b.here).tagged(1, "route-table", b.tagsOf(t.Resource))
			made, err := call[gen.CreateRouteTableResult](b.Receiver, b.owner, "CreateRouteTable", f)
			if err != nil {
				return err
			}
			id = *made.RouteTable.RouteTableId
		}
		if err := b.pair(id, t.ID); err != nil {
			return err
		}

		for _, subnet := range t.Subnets {
			s := b.subnetFor(subnet)
			if s == nil {
				continue
			}
			if err := b.do("AssociateRouteTable", with("RouteTableId", id, "SubnetId", s.ID)); err != nil {
				return err
			}
		}
	}
	return nil
}

// createGateways connects the VPC to the outside. A drill has no gateways, so its guests can neither send mail nor join their
// originals' clusters.
func (b *builder) createGateways() error {
	if b.Drill || b.vpc.Gateway == "" {
		return nil
	}
	made, err := call[gen.CreateInternetGatewayResult](b.Receiver, b.owner, "CreateInternetGateway", form{})
	if err != nil {
		return err
	}
	gateway := *made.InternetGateway.InternetGatewayId
	if err := b.do("AttachInternetGateway", with("InternetGatewayId", gateway, "VpcId", b.here)); err != nil {
		return err
	}
	if err := b.addRoutes(b.vpc.Gateway, "GatewayId", gateway); err != nil {
		return err
	}

	for _, n := range b.vpc.NATs {
		if err := b.optional("the NAT gateway "+n.ID, func() error { return b.createNAT(n) }); err != nil {
			return err
		}
	}
	return nil
}

// createNAT gives the gateway its old private address, because a random one could be an instance's.
func (b *builder) createNAT(n NAT) error {
	subnet := b.subnetFor(n.Subnet)
	if subnet == nil {
		return errors.New("its subnet is missing")
	}
	address, err := call[gen.AllocateAddressResult](b.Receiver, b.owner, "AllocateAddress", form{})
	if err != nil {
		return err
	}

	f := with("SubnetId", subnet.ID, "AllocationId", *address.AllocationId, "PrivateIpAddress", n.Address)
	made, err := call[gen.CreateNatGatewayResult](b.Receiver, b.owner, "CreateNatGateway", f.tagged(1, "natgateway", b.tagsOf(n.Resource)))
	if err != nil {
		return err
	}
	return b.addRoutes(n.ID, "NatGatewayId", *made.NatGateway.NatGatewayId)
}

// addRoutes creates the routes to a described target. parameter names the kind of target, and id is its ID here.
func (b *builder) addRoutes(target, parameter, id string) error {
	for _, t := range b.vpc.Tables {
		table := b.paired(t.ID, b.owner)
		for _, r := range t.Routes {
			if r.Target != target || table == "" {
				continue
			}
			f := with("RouteTableId", table, parameter, id)
			if r.To.Addr().Is6() {
				f.set("DestinationIpv6CidrBlock", r.To)
			} else {
				f.set("DestinationCidrBlock", r.To)
			}

			// A route to an interface of an earlier recovery is still there.
			err := b.optional("the route to "+r.To.String(), func() error {
				if b.do("ReplaceRoute", f) == nil {
					return nil
				}
				return b.do("CreateRoute", f)
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}
