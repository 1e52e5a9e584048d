package ec2_test

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
)

func (c *cloud) vpnGateway(params ...string) string {
	c.t.Helper()
	return *ok[gen.CreateVpnGatewayResult](c, "CreateVpnGateway", append([]string{"Type", "ipsec.1"}, params...)...).VpnGateway.VpnGatewayId
}

// wantFilters checks that each filter, written as name=value, finds only the resource with the given id.
func wantFilters(t *testing.T, id string, find func(params ...string) string, filters ...string) {
	t.Helper()
	for _, filter := range filters {
		name, value, _ := strings.Cut(filter, "=")
		if got := find("Filter.1.Name", name, "Filter.1.Value.1", value); got != id {
			t.Errorf("%s finds %q, want %s", filter, got, id)
		}
	}
}

func TestVPNGateway(t *testing.T) {
	c := newCloudOf(t, map[string]int{"vpn-gateways-per-region": 2})
	v, w := c.vpc("10.0.0.0/16"), c.vpc("10.1.0.0/16")
	c.fails("InvalidParameterValue", "amazonSideAsn", "CreateVpnGateway", "Type", "ipsec.1", "AmazonSideAsn", "65535")
	c.fails("InvalidParameterValue", "availability zone", "CreateVpnGateway", "Type", "ipsec.1", "AvailabilityZone", "nowhere")
	g := c.vpnGateway("AmazonSideAsn", "4200000000", "AvailabilityZone", zoneB,
		"TagSpecification.1.ResourceType", "vpn-gateway", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", "office")
	spare := c.vpnGateway()
	c.fails("VpnGatewayLimitExceeded", "", "CreateVpnGateway", "Type", "ipsec.1")

	for range 2 { // attaching again changes nothing
		ok[gen.AttachVpnGatewayResult](c, "AttachVpnGateway", "VpnGatewayId", g, "VpcId", v)
	}
	c.fails("VpnGatewayAttachmentLimitExceeded", v, "AttachVpnGateway", "VpnGatewayId", g, "VpcId", w)
	c.fails("VpnGatewayAttachmentLimitExceeded", v, "AttachVpnGateway", "VpnGatewayId", spare, "VpcId", v)
	find := func(params ...string) string {
		found := ok[gen.DescribeVpnGatewaysResult](c, "DescribeVpnGateways", params...).VpnGateways
		return list(found, func(g *gen.VpnGateway) string { return *g.VpnGatewayId })
	}
	wantFilters(t, g, find, "amazon-side-asn=4200000000", "attachment.state=attached", "attachment.vpc-id="+v,
		"availability-zone="+zoneB, "vpn-gateway-id="+g, "tag:Name=office")
	wantFilters(t, spare, find, "amazon-side-asn=64512")

	c.fails("DependencyViolation", v, "DeleteVpc", "VpcId", v)
	c.fails("IncorrectState", "Detach", "DeleteVpnGateway", "VpnGatewayId", g)
	c.fails("InvalidVpnGatewayAttachment.NotFound", w, "DetachVpnGateway", "VpnGatewayId", g, "VpcId", w)
	ok[gen.DetachVpnGatewayResult](c, "DetachVpnGateway", "VpnGatewayId", g, "VpcId", v)
	ok[gen.DeleteVpcResult](c, "DeleteVpc", "VpcId", v)
	ok[gen.DeleteVpnGatewayResult](c, "DeleteVpnGateway", "VpnGatewayId", g)
	wantFilters(t, spare, find, "state=available")
	wantFilters(t, g, find, "state=deleted")
	c.fails("InvalidVpnGatewayID.NotFound", g, "AttachVpnGateway", "VpnGatewayId", g, "VpcId", w)
}

func TestVPNGatewayRoutes(t *testing.T) {
	c := newCloud(t)
	v, g, i := c.defaultVPC(), c.vpnGateway(), c.running()
	table := *c.mainTable(v).RouteTableId
	pair := []string{"RouteTableId", table, "GatewayId", g}
	route := append([]string{"DestinationCidrBlock", "192.168.0.0/16"}, pair...)
	want := func(propagating, state string) {
		t.Helper()
		got := c.table(table)
		if ids := list(got.PropagatingVgws, func(p *gen.PropagatingVgw) string { return *p.GatewayId }); ids != propagating {
			t.Errorf("%q propagate routes, want %q", ids, propagating)
		}
		if r := got.Routes[len(got.Routes)-1]; text(r.GatewayId) != g || *r.State != state {
			t.Errorf("the route to %s is %s, want %s", text(r.GatewayId), *r.State, state)
		}
	}
	c.fails("Gateway.NotAttached", g, "EnableVgwRoutePropagation", pair...)
	c.fails("InvalidParameterValue", "different networks", "CreateRoute", route...)
	ok[gen.AttachVpnGatewayResult](c, "AttachVpnGateway", "VpnGatewayId", g, "VpcId", v)
	ok[gen.CreateRouteResult](c, "CreateRoute", route...)
	for range 2 {
		ok[gen.EnableVgwRoutePropagationResult](c, "EnableVgwRoutePropagation", pair...)
	}
	want(g, "active")
	ok[gen.DisableVgwRoutePropagationResult](c, "DisableVgwRoutePropagation", pair...)
	want("", "active")

	path := []string{"Source", i, "DestinationIp", "192.168.0.1", "Protocol", "tcp"}
	why := c.wantCodes("to the gateway", "false BAD_STATE_VPN", path...).Explanations[0].VpnGateway
	if why == nil || !strings.HasSuffix(*why.Arn, ":vpn-gateway/"+g) {
		t.Errorf("the explanation names %+v", why)
	}

	ok[gen.EnableVgwRoutePropagationResult](c, "EnableVgwRoutePropagation", pair...)
	ok[gen.DetachVpnGatewayResult](c, "DetachVpnGateway", "VpnGatewayId", g, "VpcId", v)
	want(g, "blackhole")
	c.wantCodes("to the detached gateway", "false BAD_STATE_ROUTE", path...)
	ok[gen.DeleteVpnGatewayResult](c, "DeleteVpnGateway", "VpnGatewayId", g)
	want("", "blackhole")
}
