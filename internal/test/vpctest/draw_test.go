package vpctest

import (
	"fmt"
	"math/rand/v2"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

// drawCloud creates the VPC of a seed, and sometimes a peer or a transit gateway.
func drawCloud(t testing.TB, seed uint64) *cloud {
	c := &cloud{t: t, api: servicetest.NewCaller(t, "ec2"), rand: rand.New(rand.NewPCG(seed, 0))}
	c.hosts = pick(c, 1, 2, 2, 3, 3, 3, 3, 3)
	c.addHosts()

	own := c.addVPC(1, 3)
	c.gateway = c.do(`CreateInternetGateway {}`).Get("InternetGateway.InternetGatewayId")
	c.do(`AttachInternetGateway {"InternetGatewayId":%q,"VpcId":%q}`, c.gateway, own[0].vpc)

	var peer *subnet
	if c.chance(40) {
		peer = c.addVPC(2, 1)[0]
	}
	peering := c.connect(own[0], peer)

	c.drawGroups()
	c.drawACLs(c.subnets)
	c.drawGuests(own, peer)
	c.drawNAT(own[0])

	c.drawRoutesBetween(own)
	c.drawDefaultRoutes(own)
	c.drawPeerRoutes(own, peer, peering)

	if c.chance(40) {
		c.drawTransit(own)
	}
	return c
}

// addVPC creates the dual-stack VPC 10.n.0.0/16. Each subnet has its own route table.
func (c *cloud) addVPC(n, subnets int) (created []*subnet) {
	vpc := c.do(`CreateVpc {"CidrBlock":"10.%d.0.0/16","AmazonProvidedIpv6CidrBlock":true}`, n).Get("Vpc.VpcId")
	block6 := store.VPCs.Get(c.rows(), vpc).IPv6CIDRs()[0]

	for k := range subnets {
		first := block6.Addr().As16()
		first[7] = byte(k)
		s := &subnet{
			vpc:    vpc,
			block:  netip.MustParsePrefix(fmt.Sprintf("10.%d.%d.0/24", n, k)),
			block6: netip.PrefixFrom(netip.AddrFrom16(first), 64),
		}

		s.id = c.do(`CreateSubnet {"VpcId":%q,"CidrBlock":%q,"Ipv6CidrBlock":%q}`, vpc, s.block, s.block6).Get("Subnet.SubnetId")
		s.table = c.do(`CreateRouteTable {"VpcId":%q}`, vpc).Get("RouteTable.RouteTableId")
		c.do(`AssociateRouteTable {"RouteTableId":%q,"SubnetId":%q}`, s.table, s.id)
		created = append(created, s)
	}

	c.subnets = append(c.subnets, created...)
	return created
}

// connect peers the VPCs of two subnets, and returns the connection. It does nothing without a peer.
func (c *cloud) connect(own, peer *subnet) string {
	if peer == nil {
		return ""
	}

	created := c.do(`CreateVpcPeeringConnection {"VpcId":%q,"PeerVpcId":%q}`, own.vpc, peer.vpc)
	id := created.Get("VpcPeeringConnection.VpcPeeringConnectionId")
	c.do(`AcceptVpcPeeringConnection {"VpcPeeringConnectionId":%q}`, id)
	return id
}

func (c *cloud) drawGuests(own []*subnet, peer *subnet) {
	routers := pick(c, 0, 1, 2, 2, 2, 3)
	for n := range 6 {
		s := pick(c, own...)
		if n >= 3 { // no subnet is empty
			s = own[n-3]
		}
		c.launch(s, n < routers)
	}
	if peer != nil {
		c.launch(peer, false)
	}

	for _, s := range own {
		holder := pick(c, c.guestsWhere(func(g *guest) bool { return g.subnet == s })...)
		c.do(`AssignPrivateIpAddresses {"NetworkInterfaceId":%q,"PrivateIpAddress":[%q]}`, holder.eni, s.floating())
	}
}

func (c *cloud) launch(s *subnet, router bool) {
	n := len(c.guests)
	g := &guest{name: fmt.Sprint("guest", n), subnet: s, router: router, translates: router && c.chance(40)}

	groups := c.groupsOf(s.vpc)
	g.groups = []*group{pick(c, groups...)}
	ids := fmt.Sprintf("%q", g.groups[0].id)
	if second := pick(c, groups...); second != g.groups[0] && c.chance(30) {
		g.groups = append(g.groups, second)
		ids += fmt.Sprintf(",%q", second.id)
	}

	launched := c.do(`RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1,"SubnetId":%q,`+
		`"PrivateIpAddress":%q,"Ipv6AddressCount":1,"SecurityGroupId":[%s]}`, servicetest.Image, s.id, s.address(10+n), ids)
	g.instance = launched.Get("Instances.0.InstanceId")
	g.eni = launched.Get("Instances.0.NetworkInterfaces.0.NetworkInterfaceId")
	c.guests = append(c.guests, g)

	if router {
		c.do(`ModifyInstanceAttribute {"InstanceId":%q,"SourceDestCheck":{"Value":false}}`, g.instance)
	}
	if router || c.chance(25) {
		g.pod = netip.AddrFrom4([4]byte{172, 20, byte(n), 1})
	}

	const mostAddresses = 4 // the quota is five, and the NAT gateway needs one
	public := c.guestsWhere(func(g *guest) bool { return c.interfaceOf(g).PublicIP.IsValid() })
	if s.vpc == c.subnets[0].vpc && len(public) < mostAddresses && (g.translates || c.chance(40)) {
		c.do(`AssociateAddress {"AllocationId":%q,"NetworkInterfaceId":%q}`, c.allocate(), g.eni)
	}

	c.note("%s: router %t, translates %t, pod %s", g.name, g.router, g.translates, g.pod)
	c.place(g, c.rand.IntN(c.hosts))
}

func (c *cloud) allocate() string { return c.do(`AllocateAddress {}`).Get("AllocationId") }

func (c *cloud) drawNAT(public *subnet) {
	if c.chance(60) {
		c.addNAT(public, c.rand.IntN(c.hosts))
	}
}

func (c *cloud) addNAT(public *subnet, host int) {
	created := c.do(`CreateNatGateway {"SubnetId":%q,"AllocationId":%q,"PrivateIpAddress":%q}`, public.id, c.allocate(), public.address(99))
	c.nat = created.Get("NatGateway.NatGatewayId")
	c.placeNAT(host)
}

// route adds a route, unless the table has one for the destination. target is the JSON member that names the next hop.
func (c *cloud) route(from *subnet, to netip.Prefix, target string) {
	for _, r := range store.RouteTables.Get(c.rows(), from.table).Routes {
		if r.Destination == to || r.IPv6Destination == to {
			return
		}
	}
	c.do(`CreateRoute {"RouteTableId":%q,%s,%s}`, from.table, destinationMember(to), target)
}

func destinationMember(to netip.Prefix) string {
	if to.Addr().Is6() {
		return fmt.Sprintf(`"DestinationIpv6CidrBlock":%q`, to)
	}
	return fmt.Sprintf(`"DestinationCidrBlock":%q`, to)
}

func via(g *guest) string { return fmt.Sprintf(`"NetworkInterfaceId":%q`, g.eni) }

func (c *cloud) routers() []*guest { return c.guestsWhere(func(g *guest) bool { return g.router }) }

// drawNextHop usually returns a router. A guest whose check is on is a user's mistake, and must not receive the traffic.
func (c *cloud) drawNextHop() *guest {
	if routers := c.routers(); len(routers) > 0 && c.chance(92) {
		return pick(c, routers...)
	}
	return pick(c, c.guests[:6]...)
}

// drawRoutesBetween sends the traffic between some subnets through instances. The replies take the same instance,
// another one, or none.
func (c *cloud) drawRoutesBetween(own []*subnet) {
	for k, from := range own {
		to := own[(k+1)%len(own)]

		for _, blocks := range [][2]netip.Prefix{{from.block, to.block}, {from.block6, to.block6}} {
			if (len(c.routers()) == 0 && c.chance(80)) || c.chance(30) {
				continue
			}

			there := c.drawNextHop()
			if there.subnet != from || c.chance(10) { // in its own subnet, the route leads the router to itself
				c.route(from, blocks[1], via(there))
			}

			back := pick(c, there, there, there, c.drawNextHop(), nil)
			if back != nil && back.subnet != to {
				c.route(to, blocks[0], via(back))
			}
		}

		if c.nat != "" && k > 0 && c.chance(15) {
			c.route(from, to.block, fmt.Sprintf(`"NatGatewayId":%q`, c.nat))
		}
	}
}

func (c *cloud) drawDefaultRoutes(own []*subnet) {
	gateway := fmt.Sprintf(`"GatewayId":%q`, c.gateway)
	c.route(own[0], everywhere, gateway)

	for _, s := range own[1:] {
		targets := []string{gateway, via(c.drawNextHop())}
		if c.nat != "" {
			targets = append(targets, fmt.Sprintf(`"NatGatewayId":%q`, c.nat))
		}

		c.route(s, everywhere, pick(c, targets...))
		if c.chance(20) {
			c.route(s, netip.PrefixFrom(outsideAddress, 24).Masked(), pick(c, targets...))
		}
	}
}

func (c *cloud) drawPeerRoutes(own []*subnet, peer *subnet, peering string) {
	if peer == nil {
		return
	}
	across := fmt.Sprintf(`"VpcPeeringConnectionId":%q`, peering)

	for _, s := range own {
		for _, blocks := range [][2]netip.Prefix{{s.block, peer.block}, {s.block6, peer.block6}} {
			if c.chance(85) {
				c.route(s, blocks[1], pick(c, across, across, across, via(c.drawNextHop())))
			}
			if c.chance(85) {
				c.route(peer, blocks[0], across)
			}
		}
	}
}
