package vpc

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/base/ptr"
)

// vpnDocument returns the description of a connection for the device at its other end.
func vpnDocument(r store.Reader, v *model.VPNConnection) vpnconfig.Document {
	d := vpnconfig.Document{ID: v.ID, CustomerGateway: v.CustomerGateway, VPNGateway: ptr.Val(vpnGatewayID(v)), Type: vpnType}
	if !v.BGP {
		d.Attributes = vpnconfig.StaticRouting
	}

	peer := ptr.Val(store.CustomerGateways.Get(r, v.CustomerGateway))
	cloudASN := ptr.Val(routerbox.Describe(r, v.Gateway)).ASN

	for index, t := range v.Tunnels {
		inside := t.Inside.Addr().Next()
		tunnel := vpnconfig.Tunnel{
			Cloud:    tunnelEnd(v, t.Outside, inside, cloudASN),
			Customer: tunnelEnd(v, peer.Address, inside.Next(), peer.ASN),
		}

		key := readableKey(v, index)
		if !v.WireGuard {
			options := routerbox.WithDefaults(t.IPsec)
			tunnel.IKE, tunnel.IPsec = ikePhase(options.Phase1), espPhase(options.Phase2)
		}
		tunnel.IKE.PreSharedKey = key

		// A key that this server cannot decrypt is left out.
		if public, err := vpnconfig.PublicKey(v.PrivateKey); err == nil && index == 0 && key != "" {
			preshared := vpnconfig.FormatKey(vpnconfig.PresharedKey(key))
			tunnel.WireGuard = &vpnconfig.WireGuardPeer{PublicKey: public, PresharedKey: preshared, Port: vpnconfig.WireGuardPort}
		}
		d.Tunnels = append(d.Tunnels, tunnel)
	}
	return d
}

func tunnelEnd(v *model.VPNConnection, outside, inside netip.Addr, asn int64) vpnconfig.End {
	end := vpnconfig.End{Outside: outside, Inside: inside, InsideMask: "255.255.255.252", InsideBits: 30}
	if v.BGP {
		end.BGP = &vpnconfig.BGP{ASN: asn, HoldTime: vpnconfig.BGPHoldSeconds}
	}
	return end
}

// documentCiphers has the names that EC2's document uses for the ciphers.
var documentCiphers = map[string]string{
	"AES128": "aes-128-cbc", "AES256": "aes-256-cbc", "AES128-GCM-16": "aes-128-gcm", "AES256-GCM-16": "aes-256-gcm",
}

// ikePhase names one choice of algorithms for phase 1. It prefers those that every device and both IKE versions have.
func ikePhase(p model.IPsecPhase) vpnconfig.Phase {
	cipher, group := p.Encryption[0], p.DHGroups[0]
	if slices.Contains(p.Encryption, "AES256") {
		cipher = "AES256"
	}
	if slices.Contains(p.DHGroups, 14) {
		group = 14
	}

	return vpnconfig.Phase{
		Authentication: strings.ToLower(p.Integrity[0]),
		Encryption:     documentCiphers[cipher],
		Lifetime:       p.Lifetime,
		Group:          fmt.Sprint("group", group),
		Mode:           "main",
	}
}

// espPhase is like ikePhase, for phase 2.
func espPhase(p model.IPsecPhase) *vpnconfig.Phase {
	out := ikePhase(p)
	out.Protocol, out.Authentication, out.Mode = "esp", "hmac-"+out.Authentication, "tunnel"
	return &out
}

func getVPNDeviceTypes(_ *action.Call, in *gen.GetVpnConnectionDeviceTypesRequest) (*gen.GetVpnConnectionDeviceTypesResult, error) {
	// The smallest page that the API allows holds the whole list.
	if ptr.Val(in.NextToken) != "" {
		return nil, apierr.New("InvalidPaginationToken", "The pagination token is invalid.")
	}

	return &gen.GetVpnConnectionDeviceTypesResult{VpnConnectionDeviceTypes: []*gen.VpnConnectionDeviceType{
		{VpnConnectionDeviceTypeId: new(vpnconfig.DeviceWireGuard), Vendor: new("WireGuard"), Platform: new("Linux"), Software: new("wg-quick")},
		{VpnConnectionDeviceTypeId: new(vpnconfig.DeviceStrongSwan), Vendor: new("strongSwan"), Platform: new("Linux"), Software: new("swanctl")},
	}}, nil
}

func getVPNSample(
	c *action.Call, in *gen.GetVpnConnectionDeviceSampleConfigurationRequest,
) (*gen.GetVpnConnectionDeviceSampleConfigurationResult, error) {
	v, err := vpnConnections.Require(c, *in.VpnConnectionId)
	if err != nil {
		return nil, err
	}
	sample, err := vpnSample(c, v)
	if err != nil {
		return nil, err
	}

	device := vpnconfig.DeviceStrongSwan
	if v.WireGuard {
		device = vpnconfig.DeviceWireGuard
	}
	if err := resource.CheckOneOf("vpnConnectionDeviceTypeId", in.VpnConnectionDeviceTypeId, device); err != nil {
		return nil, err
	}
	if v.WireGuard {
		return &gen.GetVpnConnectionDeviceSampleConfigurationResult{VpnConnectionDeviceSampleConfiguration: new(sample.WireGuardQuick())}, nil
	}

	options := routerbox.WithDefaults(v.Tunnels[0].IPsec)
	if err := resource.CheckOneOf("internetKeyExchangeVersion", in.InternetKeyExchangeVersion, options.IKEVersions...); err != nil {
		return nil, err
	}

	sample.IKEVersion = 2
	if ptr.Or(in.InternetKeyExchangeVersion, options.IKEVersions[0]) == "ikev1" {
		// IKEv1 cannot protect its own messages with GCM.
		sample.IKEVersion = 1
		options.Phase1.Encryption = slices.DeleteFunc(options.Phase1.Encryption, func(name string) bool { return strings.Contains(name, "GCM") })
	}
	sample.Phase1, sample.Phase2 = algorithmsOf(options.Phase1), algorithmsOf(options.Phase2)
	return &gen.GetVpnConnectionDeviceSampleConfigurationResult{VpnConnectionDeviceSampleConfiguration: new(sample.Swanctl())}, nil
}

// vpnSample returns what both kinds of sample need.
func vpnSample(r store.Reader, v *model.VPNConnection) (vpnconfig.Sample, error) {
	sample := vpnconfig.Sample{
		ID:            v.ID,
		Tunnel:        vpnDocument(r, v).Tunnels[0],
		SiteNetworks:  routerbox.SiteNetworks(r, v),
		CloudNetworks: routerbox.CloudNetworks(r, v),
		PeerPort:      routerbox.PeerPort(v),
	}

	switch {
	case v.BGP:
		return sample, apierr.New("Unsupported",
			"There are samples only for static routes. The CustomerGatewayConfiguration of %s has the settings for BGP.", v.ID)
	case len(sample.CloudNetworks) == 0 && atTransitGateway(v):
		return sample, apierr.New("IncorrectState", "The attachment of %s has no route table with a route to another attachment.", v.ID)
	case len(sample.CloudNetworks) == 0:
		return sample, apierr.New("IncorrectState", "The gateway %s is not attached to a VPC. Attach it first.", v.Gateway)
	case len(sample.SiteNetworks) == 0:
		return sample, apierr.New("IncorrectState", "The connection %s has no route. Add a route for the other site's network first.", v.ID)
	case sample.Tunnel.IKE.PreSharedKey == "" || (v.WireGuard && sample.Tunnel.WireGuard == nil):
		return sample, apierr.New("IncorrectState", "The server cannot decrypt the keys of %s, because its key file lacks a key.", v.ID)
	}
	return sample, nil
}

func algorithmsOf(p model.IPsecPhase) vpnconfig.Algorithms {
	return vpnconfig.Algorithms{Encryption: p.Encryption, Integrity: p.Integrity, DHGroups: p.DHGroups}
}
