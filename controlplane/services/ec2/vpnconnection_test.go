package ec2_test

import (
	"encoding/json"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/test/require"
)

// siteCloud is a cloud with a VPC whose virtual private gateway is attached, and with a customer gateway.
type siteCloud struct {
	*cloud
	network, gateway, office string
}

func newSiteCloud(t *testing.T, quotas map[string]int) *siteCloud {
	return withSite(newCloudOf(t, quotas))
}

func withSite(plain *cloud) *siteCloud {
	c := &siteCloud{cloud: plain}
	c.network, c.gateway, c.office = c.vpc("10.0.0.0/16"), c.vpnGateway(), c.customerGateway("IpAddress", "198.51.100.1")
	ok[gen.AttachVpnGatewayResult](c.cloud, "AttachVpnGateway", "VpnGatewayId", c.gateway, "VpcId", c.network)
	c.install(model.FeatureRouterBoxes, model.FeatureVPNIPsec, model.FeatureVPNWireGuard, model.FeatureVPNBGP)
	return c
}

func (c *siteCloud) customerGateway(params ...string) string {
	made := ok[gen.CreateCustomerGatewayResult](c.cloud, "CreateCustomerGateway", append(params, "Type", "ipsec.1")...)
	return *made.CustomerGateway.CustomerGatewayId
}

// install sets the features of the only host.
func (c *siteCloud) install(features ...string) {
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-a1")
		h.Features = features
		return store.Hosts.Put(tx, &h)
	})
}

// request returns the parameters for a connection with static routes. params add to them or replace them.
func (c *siteCloud) request(params ...string) []string {
	return append([]string{
		"Type", "ipsec.1", "VpnGatewayId", c.gateway, "CustomerGatewayId", c.office, "Options.StaticRoutesOnly", "true",
	}, params...)
}

func (c *siteCloud) connect(params ...string) string {
	c.t.Helper()
	return *ok[gen.CreateVpnConnectionResult](c.cloud, "CreateVpnConnection", c.request(params...)...).VpnConnection.VpnConnectionId
}

func (c *siteCloud) connection(id string) *gen.VpnConnection {
	c.t.Helper()
	return ok[gen.DescribeVpnConnectionsResult](c.cloud, "DescribeVpnConnections", "VpnConnectionId.1", id).VpnConnections[0]
}

func (c *siteCloud) addRoute(id, block string) {
	c.t.Helper()
	ok[gen.CreateVpnConnectionRouteResult](c.cloud, "CreateVpnConnectionRoute", "VpnConnectionId", id, "DestinationCidrBlock", block)
}

// reportTunnels reports for the host that a connection's first tunnel has a status, and that the second one runs.
func (c *siteCloud) reportTunnels(id string, first model.VPNTunnelStatus) {
	tunnels := map[string]model.VPNTunnelStatus{routerbox.TunnelID(id, 0): first, routerbox.TunnelID(id, 1): {Running: true}}
	c.update(func(tx *store.Tx) error { return routerbox.Report(tx, "host-a1", c.gateway, tunnels) })
}

var wireGuardTag = []string{
	"TagSpecification.1.ResourceType", "vpn-connection",
	"TagSpecification.1.Tag.1.Key", vpnconfig.TagTunnel, "TagSpecification.1.Tag.1.Value", vpnconfig.WireGuard,
}

func TestVPNConnectionStates(t *testing.T) {
	c := newSiteCloud(t, nil)
	id := c.connect()
	want := func(state, status, message string) {
		t.Helper()
		got := c.connection(id)
		if first := got.VgwTelemetry[0]; *got.State != state || *first.Status != status || !strings.Contains(*first.StatusMessage, message) {
			t.Errorf("%s, %s, %q; want %s, %s, %q", *got.State, *first.Status, *first.StatusMessage, state, status, message)
		}
	}

	want("pending", "DOWN", "has not started")
	c.reportTunnels(id, model.VPNTunnelStatus{Message: "no space left"})
	want("pending", "DOWN", "no space left")
	c.reportTunnels(id, model.VPNTunnelStatus{Running: true})
	want("available", "DOWN", "waits for the customer gateway")
	c.reportTunnels(id, model.VPNTunnelStatus{Running: true, Connected: true, Up: true})
	want("available", "UP", "")

	c.addRoute(id, "192.168.0.0/16")
	find := func(params ...string) string {
		found := ok[gen.DescribeVpnConnectionsResult](c.cloud, "DescribeVpnConnections", params...).VpnConnections
		return list(found, func(v *gen.VpnConnection) string { return *v.VpnConnectionId })
	}
	wantFilters(t, id, find, "bgp-asn=65000", "customer-gateway-id="+c.office, "option.static-routes-only=true",
		"route.destination-cidr-block=192.168.0.0/16", "state=available", "vpn-gateway-id="+c.gateway)

	// The gateway has no interface that would keep its VPC from being deleted.
	ok[gen.DetachVpnGatewayResult](c.cloud, "DetachVpnGateway", "VpnGatewayId", c.gateway, "VpcId", c.network)
	ok[gen.DeleteVpcResult](c.cloud, "DeleteVpc", "VpcId", c.network)
	c.fails("IncorrectState", id, "DeleteVpnGateway", "VpnGatewayId", c.gateway)
	c.fails("IncorrectState", id, "DeleteCustomerGateway", "CustomerGatewayId", c.office)

	ok[gen.DeleteVpnConnectionResult](c.cloud, "DeleteVpnConnection", "VpnConnectionId", id)
	wantFilters(t, id, find, "state=deleted")
	if store.RouterBoxes.Get(c.db.Stale(), c.gateway) != nil {
		t.Error("the gateway still has a router box")
	}
	ok[gen.DeleteVpnGatewayResult](c.cloud, "DeleteVpnGateway", "VpnGatewayId", c.gateway)
}

func TestVPNConnectionRefusals(t *testing.T) {
	c := newSiteCloud(t, map[string]int{"vpn-connections-per-region": 1})
	const first, second = "Options.TunnelOptions.1.", "Options.TunnelOptions.2."

	for _, refused := range []struct {
		code, says string
		params     []string
	}{
		{"InvalidParameterValue", "pre-shared key", []string{first + "PreSharedKey", `quote"and more`}},
		{"InvalidParameterValue", "not reserved", []string{first + "TunnelInsideCidr", "169.254.169.252/30"}},
		{"InvalidParameterValue", "already has", []string{first + "TunnelInsideCidr", "169.254.9.0/30", second + "TunnelInsideCidr", "169.254.9.0/30"}},
		{"InvalidParameterValue", "Phase1EncryptionAlgorithms", []string{first + "Phase1EncryptionAlgorithm.1.Value", "DES"}},
		{"InvalidParameterValue", "must not exceed", []string{first + "Phase1LifetimeSeconds", "900"}},
		{"InvalidParameterValue", "needs IKEv2", []string{first + "StartupAction", "start", first + "IKEVersion.1.Value", "ikev1"}},
		{"InvalidParameterValue", "with an IP address", []string{first + "StartupAction", "start", "CustomerGatewayId", c.customerGateway()}},
		{"InvalidParameterValue", "same ASN", []string{"Options.StaticRoutesOnly", "false", "CustomerGatewayId", c.customerGateway("BgpAsn", "64512")}},
		{"InvalidParameterValue", "only the options", append([]string{first + "ReplayWindowSize", "128"}, wireGuardTag...)},
		{"InvalidParameterValue", "mica:tunnel", append(slices.Clone(wireGuardTag), "TagSpecification.1.Tag.1.Value", "openvpn")},
		{"Unsupported", "only over IPv4", []string{"CustomerGatewayId", c.customerGateway("IpAddress", "2001:db8::1")}},
		{"Unsupported", "EnableAcceleration", []string{"Options.EnableAcceleration", "true"}},
		{"Unsupported", "LogEnabled", []string{first + "LogOptions.CloudWatchLogOptions.LogEnabled", "true"}},
	} {
		c.fails(refused.code, refused.says, "CreateVpnConnection", c.request(refused.params...)...)
	}

	c.install(model.FeatureRouterBoxes, model.FeatureVPNIPsec)
	c.fails("Unsupported", "WireGuard", "CreateVpnConnection", c.request(wireGuardTag...)...)
	c.fails("Unsupported", "StaticRoutesOnly", "CreateVpnConnection", c.request("Options.StaticRoutesOnly", "false")...)

	c.connect()
	c.fails("VpnConnectionLimitExceeded", "", "CreateVpnConnection", c.request()...)
}

// Terraform sends no parameter for the first tunnel if a configuration has only options such as tunnel2_preshared_key.
func TestOptionsOfTheSecondTunnelOnly(t *testing.T) {
	c := newSiteCloud(t, nil)
	tunnels := c.connection(c.connect("Options.TunnelOptions.2.PreSharedKey", "second.key")).Options.TunnelOptions
	if *tunnels[0].PreSharedKey == "second.key" || *tunnels[1].PreSharedKey != "second.key" {
		t.Errorf("the keys are %s and %s", *tunnels[0].PreSharedKey, *tunnels[1].PreSharedKey)
	}
}

func TestWireGuardTags(t *testing.T) {
	c := newSiteCloud(t, nil)
	id := c.connect(wireGuardTag...)
	tag := func(key, value string) []string {
		return []string{"ResourceId.1", id, "Tag.1.Key", key, "Tag.1.Value", value}
	}
	tunnels := func() int { return len(routerbox.Describe(c.db.Stale(), c.gateway).Tunnels) }

	if got := c.connection(id); *got.State != "available" || !strings.Contains(*got.VgwTelemetry[0].StatusMessage, vpnconfig.TagPeerKey) || tunnels() != 0 {
		t.Errorf("without the peer's key: %s, %q, %d tunnels", *got.State, *got.VgwTelemetry[0].StatusMessage, tunnels())
	}

	c.fails("InvalidParameterValue", vpnconfig.TagPeerKey, "CreateTags", tag(vpnconfig.TagPeerKey, "short")...)
	c.fails("InvalidParameterValue", "port", "CreateTags", tag(vpnconfig.TagPeerPort, "65536")...)
	c.fails("InvalidParameterValue", "cannot change", "CreateTags", tag(vpnconfig.TagTunnel, vpnconfig.IPsec)...)
	c.fails("InvalidParameterValue", "cannot change", "DeleteTags", "ResourceId.1", id)

	key, err := vpnconfig.PublicKey(vpnconfig.NewPrivateKey())
	require.NoError(t, err)
	ok[gen.CreateTagsResult](c.cloud, "CreateTags", tag(vpnconfig.TagPeerKey, key)...)
	if tunnels() != 1 {
		t.Errorf("with the peer's key: %d tunnels", tunnels())
	}
}

func TestVPNRoutesPropagate(t *testing.T) {
	c := newSiteCloud(t, map[string]int{"routes-per-vpn-connection": 2})
	static, dynamic := c.connect(), c.connect("Options.StaticRoutesOnly", "false")
	table := *c.mainTable(c.network).RouteTableId
	route := func(id, block string) []string { return []string{"VpnConnectionId", id, "DestinationCidrBlock", block} }
	want := func(blocks string) {
		t.Helper()
		propagated := slices.DeleteFunc(c.table(table).Routes, func(r *gen.Route) bool { return *r.Origin != routerbox.OriginPropagated })
		if got := list(propagated, func(r *gen.Route) string { return *r.DestinationCidrBlock }); got != blocks {
			t.Errorf("the table has propagated routes to %q, want %q", got, blocks)
		}
	}

	c.fails("InvalidParameterValue", "does not translate", "CreateVpnConnectionRoute", route(static, "10.0.8.0/24")...)
	c.fails("InvalidParameterValue", "not routed", "CreateVpnConnectionRoute", route(static, "169.254.169.254/32")...)
	c.fails("InvalidVpnConnection.InvalidType", "BGP", "CreateVpnConnectionRoute", route(dynamic, "10.8.0.0/16")...)
	c.addRoute(static, "10.8.0.0/16")
	c.addRoute(static, "10.9.0.0/16")
	c.fails("RouteLimitExceeded", "", "CreateVpnConnectionRoute", route(static, "10.10.0.0/16")...)
	c.fails("InvalidParameterValue", "overlaps", "AssociateVpcCidrBlock", "VpcId", c.network, "CidrBlock", "10.8.0.0/16")
	want("")

	ok[gen.EnableVgwRoutePropagationResult](c.cloud, "EnableVgwRoutePropagation", "RouteTableId", table, "GatewayId", c.gateway)
	want("10.8.0.0/16 10.9.0.0/16")

	// A peer cannot attract the VPC's own addresses, or the metadata service.
	status := model.VPNTunnelStatus{Running: true, Connected: true, Up: true}
	for _, block := range []string{"10.0.1.0/24", "169.254.169.254/32", "192.168.0.0/24"} {
		status.Learned = append(status.Learned, model.LearnedRoute{Destination: netip.MustParsePrefix(block), PathLength: 1})
	}
	c.reportTunnels(dynamic, status)
	ok[gen.DeleteVpnConnectionRouteResult](c.cloud, "DeleteVpnConnectionRoute", route(static, "10.9.0.0/16")...)
	want("10.8.0.0/16 192.168.0.0/24")

	ok[gen.DetachVpnGatewayResult](c.cloud, "DetachVpnGateway", "VpnGatewayId", c.gateway, "VpcId", c.network)
	want("")
	overlapping := c.vpc("10.8.0.0/16")
	c.fails("InvalidParameterValue", "overlaps", "AttachVpnGateway", "VpnGatewayId", c.gateway, "VpcId", overlapping)
}

// The rows of deleted resources are not sealed.
func TestDeletedVPNConnectionHasNoKeys(t *testing.T) {
	c := newSiteCloud(t, nil)
	id := c.connect(append([]string{"Options.TunnelOptions.1.PreSharedKey", "first.key"}, wireGuardTag...)...)
	private, err := json.Marshal(store.VPNConnections.Get(c.db.Stale(), id).PrivateKey)
	require.NoError(t, err)
	ok[gen.DeleteVpnConnectionResult](c.cloud, "DeleteVpnConnection", "VpnConnectionId", id)

	var rows string
	for row := range store.DeletedResources.List(c.db.Stale()) {
		rows += string(row.Row)
	}
	if !strings.Contains(rows, id) || strings.Contains(rows, "first.key") || strings.Contains(rows, string(private)) {
		t.Errorf("the deleted rows: %s", rows)
	}
}
