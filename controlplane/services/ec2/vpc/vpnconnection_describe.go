package vpc

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// vpnConnectionListing returns the listing for one call. Some filters need the rows of the gateways.
func vpnConnectionListing(c *action.Call) *resource.Listing[*model.VPNConnection] {
	listing := vpnConnections.Listing("DescribeVpnConnections", wire.PageLimits{}, resource.Fields[*model.VPNConnection]{
		"bgp-asn": func(v *model.VPNConnection) []string {
			return resource.IntValue(ptr.Val(store.CustomerGateways.Get(c, v.CustomerGateway)).ASN)
		},
		"customer-gateway-id":          func(v *model.VPNConnection) []string { return resource.StringValue(v.CustomerGateway) },
		"option.static-routes-only":    func(v *model.VPNConnection) []string { return resource.BoolValue(!v.BGP) },
		"route.destination-cidr-block": func(v *model.VPNConnection) []string { return kit.Map(v.Routes, netip.Prefix.String) },
		"state":                        func(v *model.VPNConnection) []string { return resource.StringValue(vpnState(v)) },
		"transit-gateway-id":           func(v *model.VPNConnection) []string { return resource.StringValue(ptr.Val(transitGatewayID(v))) },
		"type":                         resource.ConstantValue[*model.VPNConnection](vpnType),
		"vpn-connection-id":            func(v *model.VPNConnection) []string { return resource.StringValue(v.ID) },
		"vpn-gateway-id":               func(v *model.VPNConnection) []string { return resource.StringValue(ptr.Val(vpnGatewayID(v))) },
	})
	return listing.WithDeleted(c, resource.Deleted[*model.VPNConnection]{Row: vpnConnections.DeletedRow, Filter: "state", State: stateDeleted})
}

func describeVPNConnections(c *action.Call, in *gen.DescribeVpnConnectionsRequest) (*gen.DescribeVpnConnectionsResult, error) {
	rows, _, err := vpnConnectionListing(c).Page(c, in.VpnConnectionIds, in.Filters, nil, nil)
	if err != nil {
		return nil, err
	}

	out := &gen.DescribeVpnConnectionsResult{VpnConnections: []*gen.VpnConnection{}}
	for _, v := range rows {
		described, err := toVPNConnection(c, v)
		if err != nil {
			return nil, err
		}
		out.VpnConnections = append(out.VpnConnections, described)
	}
	return out, nil
}

// vpnGatewayID returns the ID of a connection's virtual private gateway, or nil.
func vpnGatewayID(v *model.VPNConnection) *string {
	if atTransitGateway(v) {
		return nil
	}
	return &v.Gateway
}

// transitGatewayID returns the ID of a connection's transit gateway, or nil.
func transitGatewayID(v *model.VPNConnection) *string {
	if atTransitGateway(v) {
		return &v.Gateway
	}
	return nil
}

func vpnState(v *model.VPNConnection) string {
	if routerbox.IsAvailable(v) {
		return "available"
	}
	return "pending"
}

func toVPNConnection(c *action.Call, v *model.VPNConnection) (*gen.VpnConnection, error) {
	out := &gen.VpnConnection{
		VpnConnectionId:         &v.ID,
		State:                   new(vpnState(v)),
		Type:                    new(vpnType),
		Category:                new("VPN"),
		CustomerGatewayId:       &v.CustomerGateway,
		VpnGatewayId:            vpnGatewayID(v),
		TransitGatewayId:        transitGatewayID(v),
		GatewayAssociationState: new("associated"),
		Routes:                  []*gen.VpnStaticRoute{},
		Tags:                    resource.TagsOrEmpty(v.Tags),
		Options: &gen.VpnConnectionOptions{
			EnableAcceleration:    new(false),
			StaticRoutesOnly:      new(!v.BGP),
			LocalIpv4NetworkCidr:  new(v.SiteBlock.String()),
			RemoteIpv4NetworkCidr: new(v.CloudBlock.String()),
			OutsideIpAddressType:  new("PublicIpv4"),
			TunnelInsideIpVersion: new("ipv4"),
			TunnelBandwidth:       new("standard"),
		},
	}
	if vpnConnections.IsDeleted(c, v) {
		out.State, out.GatewayAssociationState = new(stateDeleted), new("not-associated")
		return out, nil
	}

	for _, block := range v.Routes {
		out.Routes = append(out.Routes, &gen.VpnStaticRoute{DestinationCidrBlock: new(block.String()), Source: new("Static"), State: new("available")})
	}
	for index := range v.Tunnels {
		out.Options.TunnelOptions = append(out.Options.TunnelOptions, toTunnelOptions(v, index))
		out.VgwTelemetry = append(out.VgwTelemetry, toTelemetry(c, v, index))
	}

	document, err := vpnDocument(c, v).Text()
	out.CustomerGatewayConfiguration = &document
	return out, err
}

func toTelemetry(r store.Reader, v *model.VPNConnection, index int) *gen.VgwTelemetry {
	status := v.StatusOf(index)
	up, why := routerbox.TunnelState(r, v, index)

	out := &gen.VgwTelemetry{
		OutsideIpAddress:   addr(v.Tunnels[index].Outside),
		Status:             new("DOWN"),
		StatusMessage:      &why,
		AcceptedRouteCount: new(int64(len(v.Routes) + len(status.Learned))),
		LastStatusChange:   &v.Created,
	}
	if up {
		out.Status = new("UP")
	}
	if !status.Changed.IsZero() {
		out.LastStatusChange = &status.Changed
	}
	return out
}

// readableKey returns a tunnel's pre-shared key, or "" if this server cannot decrypt it.
func readableKey(v *model.VPNConnection, index int) string {
	if key := v.PreSharedKey(index); !store.Closed(key) {
		return key
	}
	return ""
}

// toTunnelOptions lists only the options that were set, as EC2 does.
func toTunnelOptions(v *model.VPNConnection, index int) *gen.TunnelOption {
	t := v.Tunnels[index]
	o := t.IPsec
	number := func(n int) *int64 { return ptr.NonZero(int64(n)) }

	out := &gen.TunnelOption{
		OutsideIpAddress:       addr(t.Outside),
		TunnelInsideCidr:       new(t.Inside.String()),
		PreSharedKey:           ptr.NonZero(readableKey(v, index)),
		Phase1LifetimeSeconds:  number(o.Phase1.Lifetime),
		Phase2LifetimeSeconds:  number(o.Phase2.Lifetime),
		RekeyMarginTimeSeconds: number(o.RekeyMargin),
		ReplayWindowSize:       number(o.ReplayWindow),
		DpdTimeoutSeconds:      number(o.DPDTimeout),
		DpdTimeoutAction:       ptr.NonZero(o.DPDAction),
		StartupAction:          ptr.NonZero(o.StartupAction),
		LogOptions:             &gen.VpnTunnelLogOptions{CloudWatchLogOptions: &gen.CloudWatchLogOptions{LogEnabled: new(false)}},
	}
	if o.RekeyFuzz != nil {
		out.RekeyFuzzPercentage = new(int64(*o.RekeyFuzz))
	}
	addTunnelLists(out, o)
	return out
}

func addTunnelLists(out *gen.TunnelOption, o model.IPsecOptions) {
	for _, version := range o.IKEVersions {
		out.IkeVersions = append(out.IkeVersions, &gen.IKEVersionsListValue{Value: &version})
	}

	for _, name := range o.Phase1.Encryption {
		out.Phase1EncryptionAlgorithms = append(out.Phase1EncryptionAlgorithms, &gen.Phase1EncryptionAlgorithmsListValue{Value: &name})
	}
	for _, name := range o.Phase1.Integrity {
		out.Phase1IntegrityAlgorithms = append(out.Phase1IntegrityAlgorithms, &gen.Phase1IntegrityAlgorithmsListValue{Value: &name})
	}
	for _, group := range o.Phase1.DHGroups {
		out.Phase1DHGroupNumbers = append(out.Phase1DHGroupNumbers, &gen.Phase1DHGroupNumbersListValue{Value: new(int64(group))})
	}

	for _, name := range o.Phase2.Encryption {
		out.Phase2EncryptionAlgorithms = append(out.Phase2EncryptionAlgorithms, &gen.Phase2EncryptionAlgorithmsListValue{Value: &name})
	}
	for _, name := range o.Phase2.Integrity {
		out.Phase2IntegrityAlgorithms = append(out.Phase2IntegrityAlgorithms, &gen.Phase2IntegrityAlgorithmsListValue{Value: &name})
	}
	for _, group := range o.Phase2.DHGroups {
		out.Phase2DHGroupNumbers = append(out.Phase2DHGroupNumbers, &gen.Phase2DHGroupNumbersListValue{Value: new(int64(group))})
	}
}
