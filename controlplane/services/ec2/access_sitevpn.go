package ec2

import (
	"maps"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/ids"
)

// forEachTunnel authorizes a request's VPN connection once for each of its tunnels, so that a policy limits both. v is the
// connection as the request would leave it. It is nil if the handler will refuse the request.
func (r *accessOf) forEachTunnel(v *model.VPNConnection) {
	if v == nil {
		return
	}

	var out []wire.Resource
	for _, res := range r.out {
		if typeOf(res) != "vpn-connection" {
			out = append(out, res)
			continue
		}

		for _, t := range v.Tunnels {
			one := res
			one.Keys = maps.Clone(res.Keys)
			tunnelKeys(v, t, one.Keys)
			out = append(out, one)
		}
	}
	r.out = out
}

// tunnelKeys sets the keys of a tunnel. An option that is not set has its default, which allows every algorithm.
func tunnelKeys(v *model.VPNConnection, t model.VPNTunnel, k conditionKeys) {
	k.set("AuthenticationType", "PreSharedKey")
	k.set("GatewayType", "VGW")
	if ids.Valid(ids.TransitGateway, v.Gateway) {
		k.set("GatewayType", "TGW")
	}
	k.set("RoutingType", "Static")
	if v.BGP {
		k.set("RoutingType", "BGP")
	}

	if t.Inside.IsValid() {
		k.set("InsideTunnelCidr", t.Inside.String())
	}
	if v.WireGuard {
		return
	}

	o := routerbox.WithDefaults(t.IPsec)
	k["ec2:IKEVersions"] = o.IKEVersions
	k.setInt("DPDTimeoutSeconds", o.DPDTimeout)
	k.setInt("RekeyFuzzPercentage", *o.RekeyFuzz)
	k.setInt("RekeyMarginTimeSeconds", o.RekeyMargin)
	k.setInt("ReplayWindowSizePackets", o.ReplayWindow)

	for name, phase := range map[string]model.IPsecPhase{"Phase1": o.Phase1, "Phase2": o.Phase2} {
		k["ec2:"+name+"DHGroup"] = kit.Map(phase.DHGroups, strconv.Itoa)
		k["ec2:"+name+"EncryptionAlgorithms"] = phase.Encryption
		k["ec2:"+name+"IntegrityAlgorithms"] = phase.Integrity
		k.setInt(name+"LifetimeSeconds", phase.Lifetime)
	}
}
