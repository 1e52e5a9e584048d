package ec2_test

import (
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const secondZone = servicetest.Region + "b"

// hub is a cloud with two zones and a transit gateway.
type hub struct {
	*servicetest.Caller
	t              *testing.T
	gateway, table string
}

func newHub(t *testing.T, options string) *hub {
	h := &hub{t: t, Caller: servicetest.NewCaller(t, "ec2", func(c *services.Config) {
		c.EC2.Regions[0].Zones = append(c.EC2.Regions[0].Zones, ec2.Zone{Name: secondZone, ID: "euc1-az2"})
	})}

	made := h.Do(`CreateTransitGateway {"Options":{%s}}`, options)
	h.gateway, h.table = made.Get("TransitGateway.TransitGatewayId"), made.Get("TransitGateway.Options.AssociationDefaultRouteTableId")
	return h
}

// A spoke is an attached VPC with one subnet.
type spoke struct{ vpc, subnet, attachment string }

// attach creates and attaches the VPC 10.n.0.0/16.
func (h *hub) attach(n int) (s spoke) {
	s.vpc = h.Do(`CreateVpc {"CidrBlock":"10.%d.0.0/16"}`, n).Get("Vpc.VpcId")
	s.subnet = h.addSubnet(s.vpc, fmt.Sprintf("10.%d.0.0/24", n), servicetest.Zone)

	made := h.Do(`CreateTransitGatewayVpcAttachment {"TransitGatewayId":%q,"VpcId":%q,"SubnetIds":[%q]}`, h.gateway, s.vpc, s.subnet)
	s.attachment = made.Get("TransitGatewayVpcAttachment.TransitGatewayAttachmentId")
	return s
}

func (h *hub) addSubnet(vpc, block, zone string) string {
	return h.Do(`CreateSubnet {"VpcId":%q,"CidrBlock":%q,"AvailabilityZone":%q}`, vpc, block, zone).Get("Subnet.SubnetId")
}

// connect creates a VPN connection with BGP, and returns it with its attachment.
func (h *hub) connect(asn int) (connection, attachment string) {
	peer := h.Do(`CreateCustomerGateway {"Type":"ipsec.1","BgpAsn":%d}`, asn).Get("CustomerGateway.CustomerGatewayId")
	made := h.Do(`CreateVpnConnection {"Type":"ipsec.1","TransitGatewayId":%q,"CustomerGatewayId":%q}`, h.gateway, peer)
	connection = made.Want("VpnConnection.TransitGatewayId", h.gateway).Want("VpnConnection.VpnGatewayId", "").Get("VpnConnection.VpnConnectionId")
	return connection, routerbox.AttachmentOf(h.DB.Stale(), h.gateway, connection).ID
}

// announce records that a connection's site has announced some blocks.
func (h *hub) announce(connection string, blocks ...string) {
	h.Update(func(tx *store.Tx) error {
		c := *store.VPNConnections.Get(tx, connection)
		c.Status = make([]model.VPNTunnelStatus, 2)
		for _, block := range blocks {
			c.Status[0].Learned = append(c.Status[0].Learned, model.LearnedRoute{Destination: netip.MustParsePrefix(block)})
		}
		return store.VPNConnections.Put(tx, &c)
	})
}

// wantRoutes compares the routes that a filter finds in the default table. A route is "DESTINATION TYPE RESOURCE".
func (h *hub) wantRoutes(filter, value string, want ...string) {
	h.t.Helper()
	found := h.Do(`SearchTransitGatewayRoutes {"TransitGatewayRouteTableId":%q,"Filter":[{"Name":%q,"Value":[%q]}]}`, h.table, filter, value)

	var got []string
	count, _ := strconv.Atoi(found.Get("Routes.#"))
	for n := range count {
		of := func(member string) string { return found.Get(fmt.Sprintf("Routes.%d.%s", n, member)) }
		got = append(got, strings.TrimSpace(of("DestinationCidrBlock")+" "+of("Type")+" "+of("TransitGatewayAttachments.0.ResourceId")))
	}
	if !slices.Equal(got, want) {
		h.t.Errorf("%s=%s finds %q, want %q", filter, value, got, want)
	}
}

func TestTransitRoutePriorities(t *testing.T) {
	h := newHub(t, "")
	first, twin := h.attach(1), h.attach(1)
	site, _ := h.connect(65000)
	h.announce(site, "10.0.0.0/8", "10.1.0.0/16", "10.1.5.0/24")

	// Neither a newer VPC nor a site takes over the addresses of a VPC.
	h.wantRoutes("state", "active", "10.0.0.0/8 propagated "+site, "10.1.0.0/16 propagated "+first.vpc)

	list := h.Do(`CreateManagedPrefixList {"PrefixListName":"l","MaxEntries":2,"AddressFamily":"IPv4",` +
		`"Entry":[{"Cidr":"10.1.0.0/16"},{"Cidr":"10.7.0.0/16"}]}`).Get("PrefixList.PrefixListId")
	h.Do(`CreateTransitGatewayPrefixListReference {"TransitGatewayRouteTableId":%q,"PrefixListId":%q,"TransitGatewayAttachmentId":%q}`,
		h.table, list, twin.attachment)
	h.Do(`CreateTransitGatewayRoute {"TransitGatewayRouteTableId":%q,"DestinationCidrBlock":"10.7.0.0/16","Blackhole":true}`, h.table)
	h.wantRoutes("type", "static", "10.1.0.0/16 static "+twin.vpc, "10.7.0.0/16 static")
	h.Refused("DependencyViolation", `DeleteManagedPrefixList {"PrefixListId":%q}`, list)

	h.wantRoutes("route-search.exact-match", "10.7.0.0/16", "10.7.0.0/16 static")
	h.wantRoutes("route-search.longest-prefix-match", "10.7.1.1/32", "10.7.0.0/16 static")
	h.wantRoutes("route-search.supernet-of-match", "10.7.1.0/24", "10.0.0.0/8 propagated "+site, "10.7.0.0/16 static")
	h.wantRoutes("route-search.subnet-of-match", "10.6.0.0/15", "10.7.0.0/16 static")

	// A static route does not fall through to another attachment when its own is deleted.
	h.Do(`DeleteTransitGatewayVpcAttachment {"TransitGatewayAttachmentId":%q}`, twin.attachment)
	h.wantRoutes("state", "blackhole", "10.1.0.0/16 static", "10.7.0.0/16 static")
}

func TestTransitGatewayAnnouncesItsTable(t *testing.T) {
	h := newHub(t, "")
	h.attach(1)
	office, attachment := h.connect(65000)
	officeAgain, _ := h.connect(65000)
	shop, _ := h.connect(65001)
	h.announce(office, "192.168.1.0/24")
	h.announce(officeAgain, "192.168.2.0/24")
	h.announce(shop, "192.168.3.0/24")
	h.Do(`CreateTransitGatewayRoute {"TransitGatewayRouteTableId":%q,"DestinationCidrBlock":"172.16.0.0/12","TransitGatewayAttachmentId":%q}`,
		h.table, attachment)

	tunnel := routerbox.Describe(h.DB.Stale(), h.gateway).Tunnel(routerbox.TunnelID(office, 0))
	if got := fmt.Sprint(tunnel.Announced, tunnel.Sources); got != "[10.1.0.0/16 192.168.3.0/24] [172.16.0.0/12 192.168.1.0/24]" {
		t.Errorf("the office is told, and may send from: %s", got)
	}
	h.Refused("IncorrectState", `ModifyTransitGateway {"TransitGatewayId":%q,"Options":{"AmazonSideAsn":64999}}`, h.gateway)
}

func TestVPNConnectionMovesToATransitGateway(t *testing.T) {
	h := newHub(t, "")
	private := h.Do(`CreateVpnGateway {"Type":"ipsec.1"}`).Get("VpnGateway.VpnGatewayId")
	peer := h.Do(`CreateCustomerGateway {"Type":"ipsec.1"}`).Get("CustomerGateway.CustomerGatewayId")
	id := h.Do(`CreateVpnConnection {"Type":"ipsec.1","VpnGatewayId":%q,"CustomerGatewayId":%q,"Options":{"StaticRoutesOnly":true}}`,
		private, peer).Get("VpnConnection.VpnConnectionId")

	route := fmt.Sprintf(`VpnConnectionRoute {"VpnConnectionId":%q,"DestinationCidrBlock":"192.168.0.0/24"}`, id)
	move := fmt.Sprintf(`ModifyVpnConnection {"VpnConnectionId":%q,"TransitGatewayId":%q}`, id, h.gateway)
	h.Do("Create%s", route)
	h.Refused("InvalidVpnConnection.InvalidType", "%s", move)
	h.Do("Delete%s", route)
	h.Do("%s", move)
	h.Refused("InvalidVpnConnection.InvalidType", "Create%s", route)

	attachment := h.Do(`DescribeTransitGatewayAttachments {}`).Want("TransitGatewayAttachments.0.ResourceType", "vpn").
		Get("TransitGatewayAttachments.0.TransitGatewayAttachmentId")
	h.Do(`DescribeTransitGatewayVpcAttachments {}`).Want("TransitGatewayVpcAttachments.#", "0")
	h.Refused("InvalidTransitGatewayAttachmentID.NotFound", `DeleteTransitGatewayVpcAttachment {"TransitGatewayAttachmentId":%q}`, attachment)
	h.Refused("IncorrectState", `DeleteTransitGateway {"TransitGatewayId":%q}`, h.gateway)

	h.Do(`DeleteVpnConnection {"VpnConnectionId":%q}`, id)
	h.Do(`DescribeTransitGatewayAttachments {}`).Want("TransitGatewayAttachments.0.State", "deleted")
	if boxes := slices.Collect(store.RouterBoxes.List(h.DB.Stale())); len(boxes) > 0 {
		t.Errorf("%s still has a box", boxes[0].ID)
	}
}

func TestTransitAttachmentSubnets(t *testing.T) {
	h := newHub(t, "")
	s, other := h.attach(1), h.attach(2)
	sameZone, otherZone := h.addSubnet(s.vpc, "10.1.1.0/24", servicetest.Zone), h.addSubnet(s.vpc, "10.1.2.0/24", secondZone)

	const modify = `ModifyTransitGatewayVpcAttachment {"TransitGatewayAttachmentId":%q,%s}`
	h.Refused("DuplicateSubnetsInSameZone", modify, s.attachment, fmt.Sprintf(`"AddSubnetIds":[%q]`, sameZone))
	h.Refused("InvalidParameterValue", modify, s.attachment, fmt.Sprintf(`"AddSubnetIds":[%q]`, other.subnet))
	h.Refused("InsufficientSubnetsException", modify, s.attachment, fmt.Sprintf(`"RemoveSubnetIds":[%q]`, s.subnet))
	h.Refused("DuplicateTransitGatewayAttachment",
		`CreateTransitGatewayVpcAttachment {"TransitGatewayId":%q,"VpcId":%q,"SubnetIds":[%q]}`, h.gateway, s.vpc, otherZone)
	h.Refused("DependencyViolation", `DeleteSubnet {"SubnetId":%q}`, s.subnet)

	h.Do(modify, s.attachment, fmt.Sprintf(`"AddSubnetIds":[%q,%q],"RemoveSubnetIds":[%q]`, sameZone, otherZone, s.subnet))
	h.Do(`DeleteSubnet {"SubnetId":%q}`, s.subnet)

	legs := h.Do(`DescribeNetworkInterfaces {"Filter":[{"Name":"vpc-id","Value":[%q]}]}`, s.vpc).Want("NetworkInterfaces.#", "2")
	leg := legs.Want("NetworkInterfaces.0.InterfaceType", "transit_gateway").Get("NetworkInterfaces.0.NetworkInterfaceId")
	if _, err := h.Try(fmt.Sprintf(`DeleteNetworkInterface {"NetworkInterfaceId":%q}`, leg)); err == nil {
		t.Error("the gateway's interface was deleted")
	}
}

func TestRoutesToATransitGateway(t *testing.T) {
	h := newHub(t, "")
	s := h.attach(1)
	table := h.Do(`CreateRouteTable {"VpcId":%q}`, s.vpc).Get("RouteTable.RouteTableId")
	route := fmt.Sprintf(`CreateRoute {"RouteTableId":%q,"TransitGatewayId":%q,`, table, h.gateway)
	wantState := func(state string) {
		t.Helper()
		found := h.Do(`DescribeRouteTables {"Filter":[{"Name":"route.transit-gateway-id","Value":[%q]}]}`, h.gateway)
		found.Want("RouteTables.0.Routes.1.State", state)
	}

	h.Refused("Unsupported", `%s"DestinationIpv6CidrBlock":"::/0"}`, route)
	h.Refused("InvalidParameterValue", `%s"DestinationCidrBlock":"10.1.0.0/24"}`, route)
	h.Do(`%s"DestinationCidrBlock":"10.0.0.0/8"}`, route)
	wantState("active")

	h.Do(`DeleteTransitGatewayVpcAttachment {"TransitGatewayAttachmentId":%q}`, s.attachment)
	wantState("blackhole")
	h.Refused("InvalidTransitGatewayID.NotFound", `%s"DestinationCidrBlock":"172.16.0.0/12"}`, route)
}

func TestTransitDefaultTables(t *testing.T) {
	h := newHub(t, `"DefaultRouteTableAssociation":"disable","DefaultRouteTablePropagation":"disable"`)
	h.Do(`DescribeTransitGatewayRouteTables {}`).Want("TransitGatewayRouteTables.#", "0")
	s := h.attach(1)
	h.Do(`DescribeTransitGatewayAttachments {}`).Want("TransitGatewayAttachments.0.Association", "")

	const modify = `ModifyTransitGateway {"TransitGatewayId":%q,"Options":{%s}}`
	own := h.Do(`CreateTransitGatewayRouteTable {"TransitGatewayId":%q}`, h.gateway).Get("TransitGatewayRouteTable.TransitGatewayRouteTableId")
	h.Do(modify, h.gateway, fmt.Sprintf(`"AssociationDefaultRouteTableId":%q,"DefaultRouteTablePropagation":"enable"`, own))
	h.Do(`DescribeTransitGatewayRouteTables {}`).Want("TransitGatewayRouteTables.#", "2")

	remove := fmt.Sprintf(`DeleteTransitGatewayRouteTable {"TransitGatewayRouteTableId":%q}`, own)
	link := fmt.Sprintf(`{"TransitGatewayRouteTableId":%q,"TransitGatewayAttachmentId":%q}`, own, s.attachment)
	h.Refused("IncorrectState", "%s", remove)
	h.Do(modify, h.gateway, `"DefaultRouteTableAssociation":"disable","DefaultRouteTablePropagation":"disable"`)
	h.Do(`AssociateTransitGatewayRouteTable %s`, link)
	h.Refused("Resource.AlreadyAssociated", `AssociateTransitGatewayRouteTable %s`, link)
	h.Refused("IncorrectState", "%s", remove)

	// The table that the gateway made itself goes with it, although it is no longer a default.
	h.Do(`DeleteTransitGatewayVpcAttachment {"TransitGatewayAttachmentId":%q}`, s.attachment)
	h.Refused("IncorrectState", `DeleteTransitGateway {"TransitGatewayId":%q}`, h.gateway)
	h.Do("%s", remove)
	h.Do(`DeleteTransitGateway {"TransitGatewayId":%q}`, h.gateway)
	h.Do(`DescribeTransitGatewayRouteTables {"Filter":[{"Name":"state","Value":["available"]}]}`).Want("TransitGatewayRouteTables.#", "0")
}

func TestGroupReferencesAcrossATransitGateway(t *testing.T) {
	h := newHub(t, "")
	db, web := h.attach(1), h.attach(2)
	group := func(s spoke) string {
		return h.Do(`CreateSecurityGroup {"VpcId":%q,"GroupName":"g","GroupDescription":"g"}`, s.vpc).Get("GroupId")
	}
	clients := group(web)
	rule := fmt.Sprintf(`{"GroupId":%q,"IpPermissions":[{"IpProtocol":"-1","Groups":[{"GroupId":%q}]}]}`, group(db), clients)
	stale := fmt.Sprintf(`DescribeStaleSecurityGroups {"VpcId":%q}`, db.vpc)

	h.Refused("InvalidGroup.NotFound", `AuthorizeSecurityGroupIngress %s`, rule)
	h.Do(`ModifyTransitGateway {"TransitGatewayId":%q,"Options":{"SecurityGroupReferencingSupport":"enable"}}`, h.gateway)
	h.Refused("InvalidParameterValue", `AuthorizeSecurityGroupEgress %s`, rule)
	h.Do(`AuthorizeSecurityGroupIngress %s`, rule)
	h.Do(`DescribeSecurityGroupReferences {"GroupId":[%q]}`, clients).Want("SecurityGroupReferenceSet.0.TransitGatewayId", h.gateway)
	h.Do("%s", stale).Want("StaleSecurityGroupSet.#", "0")

	h.Do(`ModifyTransitGatewayVpcAttachment {"TransitGatewayAttachmentId":%q,"Options":{"SecurityGroupReferencingSupport":"disable"}}`, web.attachment)
	h.Do("%s", stale).Want("StaleSecurityGroupSet.#", "1")
	h.Do(`RevokeSecurityGroupIngress %s`, rule)
}
