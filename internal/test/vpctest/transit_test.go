package vpctest

import (
	"fmt"
	"net/netip"
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

var inCloud = netip.MustParsePrefix("10.0.0.0/8")

// addSpoke attaches the VPC 10.n.0.0/16, and returns its guest. The guest answers web and DNS requests from anywhere.
func (c *cloud) addSpoke(name string, n, host int) *guest {
	s := c.addVPC(n, 1)[0]
	c.attach(s)
	c.route(s, everywhere, c.viaTransit())
	return c.addGuest(name, s, host, rule{service: web, block: everywhere}, rule{service: dns, block: everywhere})
}

// agree is like check, and also requires that `mica explain path` agrees.
func (r *run) agree(when string, want outcomes) {
	r.t.Helper()
	r.apply()
	for x, outcome := range want {
		if e := r.explain(x); e.answered != (outcome != silence) {
			r.t.Errorf("%s: %s: the outcome should be %s, but the analysis says:%s", when, x, outcome, r.readable(e.reason))
		}
	}
	r.check(when, want)
}

// TestTransitGatewayWithSharedServices sends the spokes' traffic through a firewall and a NAT gateway in a central VPC.
func TestTransitGatewayWithSharedServices(t *testing.T) {
	t.Parallel()
	c := emptyCloud(t)
	c.addTransit("")
	left, right := c.addSpoke("left", 2, 0), c.addSpoke("right", 3, 1)

	central := c.addVPC(1, 3)
	public, inspection, entry := central[0], central[1], central[2]
	c.attach(entry)
	firewall := c.addGuest("firewall", inspection, 1, rule{service: web, block: inCloud})
	c.do(`ModifyInstanceAttribute {"InstanceId":%q,"SourceDestCheck":{"Value":false}}`, firewall.instance)

	c.gateway = c.do(`CreateInternetGateway {}`).Get("InternetGateway.InternetGatewayId")
	c.do(`AttachInternetGateway {"InternetGatewayId":%q,"VpcId":%q}`, c.gateway, public.vpc)
	c.addNAT(public, 1)
	c.route(public, everywhere, fmt.Sprintf(`"GatewayId":%q`, c.gateway))
	c.route(public, inCloud, c.viaTransit())
	c.route(inspection, inCloud, c.viaTransit())
	c.route(entry, inCloud, via(firewall))
	c.route(entry, everywhere, fmt.Sprintf(`"NatGatewayId":%q`, c.nat))

	r := &run{site: newSite(c)}
	outside := cell{from: left, src: c.interfaceOf(left).PrivateIP, dst: outsideAddress, service: web}
	r.agree("with the default table", outcomes{
		c.cellTo(left, right, web): right.name,
		c.cellTo(right, left, dns): left.name,
		c.cellTo(left, right, ssh): silence,
		outside:                    silence,
	})

	spokes := c.addTransitTable()
	c.useTable(left.subnet.vpc, spokes)
	c.useTable(right.subnet.vpc, spokes)
	r.agree("with an empty table", outcomes{c.cellTo(left, right, dns): silence, c.cellTo(right, left, dns): silence})

	c.transitRoute(spokes, everywhere, public.vpc)
	for host := range c.hosts {
		c.placeTransit(host)
		r.agree(fmt.Sprint("through the central VPC, on host ", host), outcomes{
			c.cellTo(left, right, web): right.name,
			c.cellTo(right, left, web): left.name,
			c.cellTo(left, right, dns): silence, // the firewall's group blocks it
			outside:                    nameOf(nil),
		})
	}
}

// TestTransitGatewayRefusesForgedSources lets a router in one VPC send from the addresses of another.
func TestTransitGatewayRefusesForgedSources(t *testing.T) {
	t.Parallel()
	c := emptyCloud(t)
	c.addTransit("")
	forger, victim := c.addSpoke("forger", 1, 0), c.addSpoke("victim", 2, 1)
	c.do(`ModifyInstanceAttribute {"InstanceId":%q,"SourceDestCheck":{"Value":false}}`, forger.instance)

	forged := c.cellTo(forger, victim, dns)
	forged.src = victim.subnet.address(50)
	r := &run{site: newSite(c)}
	r.agree("at first", outcomes{c.cellTo(forger, victim, dns): victim.name, forged: silence})

	q := reach.Query{Source: forger.eni, Destination: victim.eni, Header: model.Header{Source: forged.src, Protocol: "udp", ToPort: 53}}
	if code := reach.Code(reach.Walk(c.rows(), q)); code != reach.TransitRefusesSource {
		t.Errorf("the analysis says %s", code)
	}
}

// TestGroupReferencesAcrossATransitGateway ends a rule's effect when the gateway stops sharing groups.
func TestGroupReferencesAcrossATransitGateway(t *testing.T) {
	t.Parallel()
	c := emptyCloud(t)
	c.addTransit(`"SecurityGroupReferencingSupport":"enable"`)
	server, member := c.addSpoke("server", 1, 0), c.addSpoke("member", 2, 1)
	other := c.addGuest("other", member.subnet, 1)
	c.authorize(server.groups[0], rule{service: ssh, group: member.groups[0]})

	r := &run{site: newSite(c)}
	r.agree("enabled", outcomes{c.cellTo(member, server, ssh): server.name, c.cellTo(other, server, ssh): silence})

	c.do(`ModifyTransitGateway {"TransitGatewayId":%q,"Options":{"SecurityGroupReferencingSupport":"disable"}}`, c.transit.id)
	r.agree("disabled", outcomes{c.cellTo(member, server, ssh): silence, c.cellTo(member, server, web): server.name})
}

// TestVPNAtATransitGateway connects an office to two VPCs, and then takes one of them out of the office's table.
//
//testrun:takes 20s
//testrun:covers controlplane/compute/routerbox
func TestVPNAtATransitGateway(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	testkit.NeedProgram(t, "wg-quick", "setpriv")
	c := emptyCloud(t)
	v := &vpnRun{privateKey: vpnconfig.NewPrivateKey(), gateway: c.addTransit("").id}
	v.near, v.far = c.addSpoke("near", 1, 0), c.addSpoke("far", 2, 1)
	v.run = &run{site: newSite(c)}
	v.office = v.addOffice()

	v.connection = v.connect(officeAddress, staticRoutes+","+v.wireGuardTags())
	attachments := c.do(`DescribeTransitGatewayAttachments {"Filter":[{"Name":"resource-id","Value":[%q]}]}`, v.connection)
	c.transit.attachments[v.connection] = attachments.Get("TransitGatewayAttachments.0.TransitGatewayAttachmentId")
	c.transitRoute(c.transit.tables[0], officeNetwork, v.connection)

	v.awaitTunnel(0, "No handshake")
	v.startWireGuard(v.office, v.sample(vpnconfig.DeviceWireGuard, ""))
	v.awaitTunnel(0, "")

	want := outcomes{}
	for _, g := range []*guest{v.near, v.far} {
		want[v.fromOffice(trustedDesk, g, web)] = g.name
		want[v.fromOffice(trustedDesk, g, ssh)] = silence
		want[v.fromOffice(stranger, g, dns)] = silence
		want[v.toOffice(g, otherDesk, web)] = v.office.name
	}
	v.verify("at first", want)

	v.loseGatewayHost()
	v.awaitTunnel(0, "")
	v.verify("on the other host", want)

	own := c.addTransitTable()
	c.useTable(v.connection, own)
	c.onTable("EnableTransitGatewayRouteTablePropagation", own, v.near.subnet.vpc)
	v.verify("with its own table", outcomes{
		v.fromOffice(trustedDesk, v.near, dns): v.near.name,
		v.fromOffice(trustedDesk, v.far, dns):  silence,
	})
}

// TestACLBesideATransitGateway has a guest in the subnet of the gateway's interface. Its packets to the gateway pass both
// directions of that subnet's ACL, and those from the gateway neither.
func TestACLBesideATransitGateway(t *testing.T) {
	t.Parallel()
	c := emptyCloud(t)
	c.addTransit("")
	guarded, other := c.addSpoke("guarded", 1, 0), c.addSpoke("other", 2, 1)

	const deny = `CreateNetworkAclEntry {"NetworkAclId":%q,"RuleNumber":1,"Egress":%t,"RuleAction":"deny","CidrBlock":"0.0.0.0/0",` +
		`"Protocol":"%d","PortRange":{"From":%d,"To":%[4]d}}`
	acl := store.NetworkACLsByVPC.First(c.rows(), guarded.subnet.vpc).ID
	c.do(deny, acl, true, 17, dns.port)
	c.do(deny, acl, false, 6, web.port)

	r := &run{site: newSite(c)}
	for host := range c.hosts {
		c.placeTransit(host)
		r.agree(fmt.Sprint("on host ", host), outcomes{
			c.cellTo(guarded, other, dns): silence,
			c.cellTo(guarded, other, web): silence,
			c.cellTo(other, guarded, dns): guarded.name,
			c.cellTo(other, guarded, web): guarded.name,
		})
	}

	// A changed route changes which packets the ACL checks.
	c.do(`DeleteRoute {"RouteTableId":%q,"DestinationCidrBlock":"0.0.0.0/0"}`, guarded.subnet.table)
	r.apply()
	c.route(guarded.subnet, other.subnet.block, c.viaTransit())
	r.agree("with another route", outcomes{c.cellTo(guarded, other, dns): silence, c.cellTo(other, guarded, dns): guarded.name})
}

// TestNamesAcrossATransitGateway looks at the names that a host's resolver gets for a VPC whose guests are all elsewhere.
func TestNamesAcrossATransitGateway(t *testing.T) {
	t.Parallel()
	c := emptyCloud(t)
	c.addTransit("")
	client, server := c.addSpoke("client", 1, 1), c.addSpoke("server", 2, 0)
	c.placeTransit(0)

	gateway := c.do(`CreateInternetGateway {}`).Get("InternetGateway.InternetGatewayId")
	c.do(`AttachInternetGateway {"InternetGatewayId":%q,"VpcId":%q}`, gateway, server.subnet.vpc)
	c.do(`ModifyVpcAttribute {"VpcId":%q,"EnableDnsHostnames":{"Value":true}}`, server.subnet.vpc)
	c.do(`AssociateAddress {"AllocationId":%q,"NetworkInterfaceId":%q}`, c.allocate(), server.eni)

	resolves := func() bool {
		_, names, _, _ := assigned.FromItems(dispatch.FlatAssignments(c.rows(), hostID(client.host))).Names(client.subnet.vpc, 0)
		return slices.ContainsFunc(names, func(n *agentpb.Name) bool {
			return n.PublicName != "" && n.Ip == c.interfaceOf(server).PrivateIP.String()
		})
	}
	if !resolves() {
		t.Error("the server's public name does not resolve")
	}

	c.do(`ModifyTransitGateway {"TransitGatewayId":%q,"Options":{"DnsSupport":"disable"}}`, c.transit.id)
	if resolves() {
		t.Error("the name resolves without DNS support")
	}
}
