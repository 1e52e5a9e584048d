package store

import (
	"strconv"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of site-to-site VPN connections.
var (
	VPNConnections = Define("vpn_connections", byQuota,
		func(r *model.VPNConnection) string { return r.ID }).Since(26).Shown()
	VPNConnectionsByAccount = byAccount(VPNConnections)
	VPNConnectionsByGateway = by(VPNConnections, "gateway",
		func(r *model.VPNConnection) string { return r.Gateway })
	VPNConnectionsByCustomerGateway = by(VPNConnections, "customer_gateway",
		func(r *model.VPNConnection) string { return r.CustomerGateway })
	VPNConnectionsByPublic = uniqueEach(VPNConnections, "public", outsideAddresses)

	RouterBoxes = Define("router_boxes", perResource,
		func(r *model.RouterBox) string { return r.ID }).Since(26)
	RouterBoxesByAccount = byAccount(RouterBoxes)
	RouterBoxesByHost    = by(RouterBoxes, "host", func(r *model.RouterBox) string { return r.Host })
	RouterBoxesByVNI     = by(RouterBoxes, "vni", func(r *model.RouterBox) string { return strconv.Itoa(r.VNI) })
)

func outsideAddresses(c *model.VPNConnection) (addresses []string) {
	for _, t := range c.Tunnels {
		addresses = append(addresses, t.Outside.String())
	}
	return addresses
}

func init() {
	// Their hosts keep no data, so nothing has to wait for them.
	removeWithAccount(Data, inIndex(VPNConnectionsByAccount).listedAs("VPN connections"), inIndex(RouterBoxesByAccount))
}
