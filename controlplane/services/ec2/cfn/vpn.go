package cfn

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

var vpnGateway = &provider.Provider{
	Type: "AWS::EC2::VPNGateway", Key: "VpnGatewayId", Tags: tags("vpn-gateway"),
	Create: provider.Op{Action: "ec2:CreateVpnGateway", Result: "VpnGateway.VpnGatewayId"},
	Read:   provider.Op{Action: "ec2:DescribeVpnGateways", Key: "VpnGatewayIds", Result: "VpnGateways.0", Func: requireUndeleted},
	Delete: provider.Op{Action: "ec2:DeleteVpnGateway"},
}

// requireUndeleted reports a resource as missing that EC2 only lists for a while after its deletion.
func requireUndeleted(r *provider.Resource, found Map) {
	if state := found.Text("State"); state == "deleted" {
		ended(r, state, "")
	}
}

var customerGateway = &provider.Provider{
	Type: "AWS::EC2::CustomerGateway", Key: "CustomerGatewayId", Tags: tags("customer-gateway"),
	Create:   provider.Op{Action: "ec2:CreateCustomerGateway", Result: "CustomerGateway.CustomerGatewayId"},
	Existing: sameCustomerGateway,
	Read: provider.Op{
		Action: "ec2:DescribeCustomerGateways", Key: "CustomerGatewayIds", Result: "CustomerGateways.0", Func: requireUndeleted,
	},
	Delete: provider.Op{Action: "ec2:DeleteCustomerGateway"},
}

// sameCustomerGateway returns the gateway that CreateCustomerGateway would return instead of creating one.
func sameCustomerGateway(r *provider.Resource) string {
	asn := "65000"
	for _, property := range []string{"BgpAsn", "BgpAsnExtended"} {
		if r.Props.Has(property) {
			asn = r.Props.Text(property)
		}
	}

	request := filters("ip-address", r.Props.Text("IpAddress"), "bgp-asn", asn, "state", "available")
	found := r.Call("ec2:DescribeCustomerGateways", request).Maps("CustomerGateways")
	return item(found, "DeviceName", r.Props.Text("DeviceName")).Text("CustomerGatewayId")
}

// tunnelOptions is the property with the options of a connection's tunnels.
const tunnelOptions = "VpnTunnelOptionsSpecifications"

var vpnConnection = &provider.Provider{
	Type: "AWS::EC2::VPNConnection", Key: "VpnConnectionId", Tags: tags("vpn-connection"),
	Rename: map[string]string{
		"StaticRoutesOnly":      "Options.StaticRoutesOnly",
		"LocalIpv4NetworkCidr":  "Options.LocalIpv4NetworkCidr",
		"RemoteIpv4NetworkCidr": "Options.RemoteIpv4NetworkCidr",
		tunnelOptions:           "Options.TunnelOptions",
	},
	Create: provider.Op{Action: "ec2:CreateVpnConnection", Result: "VpnConnection.VpnConnectionId"},
	Read: provider.Op{
		Action: "ec2:DescribeVpnConnections", Key: "VpnConnectionIds", Result: "VpnConnections.0",
		Func: func(r *provider.Resource, found Map) {
			requireUndeleted(r, found)
			found.Set("Options.TunnelOptions", statedTunnelOptions(r, found))
		},
	},
	Ready: func(r *provider.Resource, found Map) {
		if state := found.Text("State"); state != "available" {
			r.Wait("the VPN connection is %s", state)
		}
	},
	Settings: []provider.Setting{
		{Properties: []string{"VpnGatewayId", "TransitGatewayId", "CustomerGatewayId"}, Set: provider.Op{Action: "ec2:ModifyVpnConnection"}},
		provider.SetBy(setTunnelOptions, tunnelOptions),
	},
	Delete: provider.Op{Action: "ec2:DeleteVpnConnection"},
	Hidden: []string{tunnelOptions},
	Fixed: map[string]string{
		"EnableAcceleration":    "false",
		"OutsideIpAddressType":  "PublicIpv4",
		"PreSharedKeyStorage":   "Standard",
		"TunnelBandwidth":       "standard",
		"TunnelInsideIpVersion": "ipv4",
	},
}

// defaultTunnelOptions returns the options of a tunnel for which none are set, with the names of the schema.
func defaultTunnelOptions() Map {
	o := routerbox.WithDefaults(model.IPsecOptions{})
	return value.Of(Map{
		"IKEVersions":                valueList(o.IKEVersions),
		"Phase1EncryptionAlgorithms": valueList(o.Phase1.Encryption),
		"Phase1IntegrityAlgorithms":  valueList(o.Phase1.Integrity),
		"Phase1DHGroupNumbers":       valueList(o.Phase1.DHGroups),
		"Phase1LifetimeSeconds":      o.Phase1.Lifetime,
		"Phase2EncryptionAlgorithms": valueList(o.Phase2.Encryption),
		"Phase2IntegrityAlgorithms":  valueList(o.Phase2.Integrity),
		"Phase2DHGroupNumbers":       valueList(o.Phase2.DHGroups),
		"Phase2LifetimeSeconds":      o.Phase2.Lifetime,
		"RekeyMarginTimeSeconds":     o.RekeyMargin,
		"RekeyFuzzPercentage":        *o.RekeyFuzz,
		"ReplayWindowSize":           o.ReplayWindow,
		"DPDTimeoutSeconds":          o.DPDTimeout,
		"DPDTimeoutAction":           o.DPDAction,
		"StartupAction":              o.StartupAction,
	}).(Map)
}

func valueList[T any](values []T) (list []any) {
	for _, v := range values {
		list = append(list, Map{"Value": v})
	}
	return list
}

// tunnelAt returns the options that some properties have for a tunnel.
func tunnelAt(properties Map, index int) Map {
	if all := properties.Maps(tunnelOptions); index < len(all) {
		return all[index]
	}
	return Map{}
}

// setTunnelOptions changes the tunnels whose options differ. An option that the template no longer has gets its default.
// The key and the inside block have none, and stay.
func setTunnelOptions(r *provider.Resource) {
	if len(r.Props.List(tunnelOptions)) > 2 {
		r.Fail("A VPN connection has two tunnels.")
	}

	found := r.Call("ec2:DescribeVpnConnections", Map{"VpnConnectionIds": r.ID})
	for index, tunnel := range found.Maps("VpnConnections.0.Options.TunnelOptions") {
		old, next := tunnelAt(r.Old, index), tunnelAt(r.Props, index)
		options := defaultTunnelOptions().Pick(old.Names()...)
		maps.Copy(options, next)
		if len(options) == 0 || value.Equal(old, next) {
			continue
		}

		r.Call("ec2:ModifyVpnTunnelOptions", Map{
			"VpnConnectionId": r.ID, "VpnTunnelOutsideIpAddress": tunnel["OutsideIpAddress"], "TunnelOptions": options,
		})
	}
}

// statedTunnelOptions returns the actual options of the tunnels that the template describes. Of the options that it omits,
// only those are listed that somebody has changed from their defaults.
func statedTunnelOptions(r *provider.Resource, found Map) (list []any) {
	defaults := defaultTunnelOptions()
	for index, actual := range found.Maps("Options.TunnelOptions") {
		if index >= len(r.Props.List(tunnelOptions)) {
			break
		}

		// These options have no default, or cannot be enabled.
		stated := tunnelAt(r.Props, index)
		actual["EnableTunnelLifecycleControl"] = "false"
		options := actual.Pick(stated.Pick("PreSharedKey", "TunnelInsideCidr", "LogOptions", "EnableTunnelLifecycleControl").Names()...)

		for member, v := range actual {
			for name, standard := range defaults {
				if strings.EqualFold(member, name) && (stated.Has(name) || !value.Equal(v, standard)) {
					options[name] = v
				}
			}
		}
		list = append(list, options)
	}
	return list
}

var vpnConnectionRoute = &provider.Provider{
	Type:     "AWS::EC2::VPNConnectionRoute",
	Create:   provider.Op{Action: "ec2:CreateVpnConnectionRoute", Func: func(r *provider.Resource, _ Map) { r.ID = vpnRouteID(r) }},
	Existing: vpnRouteID,
	Read: readPart(func(r *provider.Resource) Map {
		connection := r.Call("ec2:DescribeVpnConnections", Map{"VpnConnectionIds": r.Props["VpnConnectionId"]}).Map("VpnConnections.0")
		for _, found := range connection.Maps("Routes") {
			if samePrefix(destination(found), destination(r.Props)) {
				return Map{"VpnConnectionId": connection["VpnConnectionId"], "DestinationCidrBlock": destination(found)}
			}
		}
		return nil
	}),
	Delete: provider.Op{Action: "ec2:DeleteVpnConnectionRoute", Edit: provider.With("VpnConnectionId", "DestinationCidrBlock")},
}

func vpnRouteID(r *provider.Resource) string {
	return destination(r.Props) + "|" + r.Props.Text("VpnConnectionId")
}

var routePropagation = &provider.Provider{
	Type:   "AWS::EC2::VPNGatewayRoutePropagation",
	Create: provider.Op{Uses: []string{"VpnGatewayId", "RouteTableIds"}, Func: func(r *provider.Resource, _ Map) { propagate(r) }},
	Read: readPart(func(r *provider.Resource) Map {
		tables := propagatingTables(r)
		if len(tables) == 0 && len(r.Props.List("RouteTableIds")) > 0 {
			return nil
		}
		return Map{"VpnGatewayId": r.Props["VpnGatewayId"], "RouteTableIds": tables}
	}),
	Settings: []provider.Setting{provider.SetBy(propagate, "VpnGatewayId", "RouteTableIds")},
	Delete:   provider.Op{Func: func(r *provider.Resource, _ Map) { endPropagation(r, r.Props) }},
}

// propagatingTables returns the route tables to which a resource's gateway propagates routes, except those that only other
// resources name.
func propagatingTables(r *provider.Resource) (tables []any) {
	for _, table := range r.Call("ec2:DescribeRouteTables", Map{}).Maps("RouteTables") {
		if item(table.Maps("PropagatingVgws"), "GatewayId", r.Props.Text("VpnGatewayId")) == nil {
			continue
		}

		id := table["RouteTableId"]
		namesTable := func(properties Map) bool { return slices.Contains(properties.List("RouteTableIds"), id) }
		if namesTable(r.Props) || !r.IsManaged(r.Provider.Type, namesTable) {
			tables = append(tables, id)
		}
	}
	return tables
}

// propagate replaces the earlier propagation of a resource. Both happen in one transaction, so no route is interrupted.
func propagate(r *provider.Resource) {
	endPropagation(r, r.Old)
	for _, table := range r.Props.List("RouteTableIds") {
		r.Call("ec2:EnableVgwRoutePropagation", Map{"RouteTableId": table, "GatewayId": r.Props["VpnGatewayId"]})
	}
}

func endPropagation(r *provider.Resource, properties Map) {
	for _, table := range properties.List("RouteTableIds") {
		r.Tolerate(func() {
			r.Call("ec2:DisableVgwRoutePropagation", Map{"RouteTableId": table, "GatewayId": properties["VpnGatewayId"]})
		})
	}
}
