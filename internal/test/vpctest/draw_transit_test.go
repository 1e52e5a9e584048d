package vpctest

import (
	"fmt"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/store"
)

// transit is a transit gateway.
type transit struct {
	id          string
	tables      []string          // the default one first
	attachments map[string]string // by VPC
}

func (c *cloud) addTransit(options string) *transit {
	made := c.do(`CreateTransitGateway {"Options":{%s}}`, options)
	c.transit = &transit{
		id:          made.Get("TransitGateway.TransitGatewayId"),
		tables:      []string{made.Get("TransitGateway.Options.AssociationDefaultRouteTableId")},
		attachments: map[string]string{},
	}
	return c.transit
}

// attach gives the transit gateway an interface in a subnet, at an address that no guest gets.
func (c *cloud) attach(s *subnet) {
	made := c.do(`CreateTransitGatewayVpcAttachment {"TransitGatewayId":%q,"VpcId":%q,"SubnetIds":[%q]}`, c.transit.id, s.vpc, s.id)
	id := made.Get("TransitGatewayVpcAttachment.TransitGatewayAttachmentId")
	c.transit.attachments[s.vpc] = id

	c.api.Update(func(tx *store.Tx) error {
		leg := *store.Interfaces.Get(tx, store.TransitAttachments.Get(tx, id).Subnets[0].Interface)
		leg.PrivateIP = s.address(98)
		return store.Interfaces.Put(tx, &leg)
	})
}

func (c *cloud) addTransitTable() string {
	made := c.do(`CreateTransitGatewayRouteTable {"TransitGatewayId":%q}`, c.transit.id)
	c.transit.tables = append(c.transit.tables, made.Get("TransitGatewayRouteTable.TransitGatewayRouteTableId"))
	return c.transit.tables[len(c.transit.tables)-1]
}

// onTable calls an action that names a table and the attachment of a VPC.
func (c *cloud) onTable(action, table, vpc string) {
	c.do(`%s {"TransitGatewayRouteTableId":%q,"TransitGatewayAttachmentId":%q}`, action, table, c.transit.attachments[vpc])
}

// useTable associates a VPC with another table than the default one, or with none.
func (c *cloud) useTable(vpc, table string) {
	c.onTable("DisassociateTransitGatewayRouteTable", c.transit.tables[0], vpc)
	if table != "" {
		c.onTable("AssociateTransitGatewayRouteTable", table, vpc)
	}
}

// transitRoute adds a static route to a VPC, or a blackhole for "".
func (c *cloud) transitRoute(table string, to netip.Prefix, vpc string) {
	target := `"Blackhole":true`
	if vpc != "" {
		target = fmt.Sprintf(`"TransitGatewayAttachmentId":%q`, c.transit.attachments[vpc])
	}
	c.do(`CreateTransitGatewayRoute {"TransitGatewayRouteTableId":%q,"DestinationCidrBlock":%q,%s}`, table, to, target)
}

func (c *cloud) viaTransit() string { return fmt.Sprintf(`"TransitGatewayId":%q`, c.transit.id) }

// placeTransit records the host of the transit gateway.
func (c *cloud) placeTransit(host int) {
	c.note("the transit gateway is on host %d", host)

	c.api.Update(func(tx *store.Tx) error {
		box := *store.RouterBoxes.Get(tx, c.transit.id)
		box.Host = hostID(host)
		return store.RouterBoxes.Put(tx, &box)
	})
}

// drawTransit connects the first VPC to two more through a transit gateway. Each of those spokes has one guest.
func (c *cloud) drawTransit(own []*subnet) {
	sharesGroups := c.chance(60)
	c.addTransit(fmt.Sprintf(`"SecurityGroupReferencingSupport":%q`, map[bool]string{true: "enable", false: "disable"}[sharesGroups]))
	c.attach(pick(c, own...))

	var spokes []*subnet
	for n := 3; n <= 4; n++ {
		subnets := c.addVPC(n, 2)
		c.attach(pick(c, subnets...))
		spokes = append(spokes, subnets[0])
		c.drawSpoke(subnets, own[0].vpc, sharesGroups)
	}
	c.drawTransitTables(own[0].vpc, spokes)

	for _, from := range own {
		for _, spoke := range spokes {
			if c.chance(90) {
				c.route(from, spoke.block, pick(c, c.viaTransit(), c.viaTransit(), c.viaTransit(), via(c.drawNextHop())))
			}
		}
	}
	c.placeTransit(c.rand.IntN(c.hosts))
}

// drawSpoke gives a VPC its groups, ACLs and routes, and a guest in its first subnet.
func (c *cloud) drawSpoke(subnets []*subnet, hub string, sharesGroups bool) {
	own := c.addGroup(subnets[0].vpc, "spoke")
	c.authorize(own, rule{egress: true, service: anything, block: everywhere})
	for _, s := range services {
		switch n := c.rand.IntN(10); {
		case n < 3 && sharesGroups:
			c.authorize(own, rule{service: s, group: pick(c, c.groupsOf(hub)...)})
		case n < 8:
			c.authorize(own, rule{service: s, block: everywhere})
		}
	}
	if sharesGroups {
		c.authorize(pick(c, c.groupsOf(hub)...), rule{service: pick(c, services...), group: own})
	}

	c.drawACLs(subnets)
	c.launch(subnets[0], false)
	if c.chance(95) {
		c.route(subnets[0], pick(c, everywhere, everywhere, netip.MustParsePrefix("10.0.0.0/8")), c.viaTransit())
	}
}

// drawTransitTables sometimes isolates the spokes, or sends their traffic through the hub.
func (c *cloud) drawTransitTables(hub string, spokes []*subnet) {
	table := c.transit.tables[0]
	if c.chance(60) {
		table = c.addTransitTable()
		c.onTable("EnableTransitGatewayRouteTablePropagation", table, hub)
		for _, s := range spokes {
			c.useTable(s.vpc, pick(c, append(slices.Repeat([]string{table}, 9), "")...))
		}
	}

	if c.chance(70) {
		c.transitRoute(table, everywhere, hub)
	}
	if c.chance(15) {
		c.transitRoute(table, pick(c, c.subnets...).block, "")
	}
}
