package vpctest

import (
	"fmt"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/test/testkit"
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
