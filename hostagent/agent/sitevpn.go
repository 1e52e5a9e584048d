package agent

import (
	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/hostagent/network/sitevpn"
)

// routerBoxFeatures returns the host's features for gateways and their VPN connections. A simulated host has all.
func routerBoxFeatures(simulated bool) []string {
	features := []string{"router-boxes"}
	if simulated || sitevpn.HasWireGuard() {
		features = append(features, "vpn-wireguard")
	}
	if simulated || sitevpn.HasStrongSwan() {
		features = append(features, "vpn-ipsec")
	}
	if simulated || bgp.Installed() {
		features = append(features, "vpn-bgp")
	}
	return features
}
