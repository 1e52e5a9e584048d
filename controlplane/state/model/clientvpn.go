package model

import (
	"net/netip"
	"time"
)

// ClientVPNEndpoint lets OpenVPN clients with a certificate reach a VPC. Each of its target networks is a row of the
// table ClientVPNNodes. The oldest target network runs the server, and the others stand by.
type ClientVPNEndpoint struct {
	ID string // cvpn-endpoint-...
	Owned
	Description string
	// Address is the public address that clients connect to. It never changes, and belongs to no network interface.
	Address     netip.Addr
	Protocol    string // udp or tcp
	Port        int
	Clients     netip.Prefix // the clients get their addresses from this block
	SplitTunnel bool
	DNSServers  []netip.Addr

	ServerCertificate string // ARN
	ClientAuthority   string // ARN of the certificate whose CAs sign the clients' certificates
	Revocations       string // a certificate revocation list in PEM, or empty

	SessionHours        int
	DisconnectOnTimeout bool   // a client whose session has timed out does not reconnect by itself
	Banner              string // empty if there is none
	LogGroup, LogStream string // empty if connections are not logged

	VPC    string   // empty until it is specified, or the first target network is associated
	Groups []string // the security groups of the target networks' interfaces
	Rules  []ClientVPNRule
	Routes []ClientVPNRoute

	Created time.Time
	Tags    Tags
}

// KindClientVPN is the Kind of the network interfaces of target networks.
const KindClientVPN = "client_vpn"

// The kinds of the hops at a Client VPN endpoint. Their Route.Destination is the block of the route or rule that decides.
const (
	HopClientVPNRoute = "client-vpn-route"
	HopClientVPNRule  = "client-vpn-authorization"
)

// ClientVPNRule is an authorization rule. It lets all clients reach a block of addresses.
type ClientVPNRule struct {
	Destination netip.Prefix
	Description string
}

// ClientVPNRoute sends clients' traffic for a block of addresses into a target network.
type ClientVPNRoute struct {
	Destination netip.Prefix
	Subnet      string
	Description string
	Automatic   bool // it was added with the target network, and is removed only with it
}

// RoutesThrough returns the destinations of the routes through a subnet.
func (e *ClientVPNEndpoint) RoutesThrough(subnet string) (out []netip.Prefix) {
	for _, r := range e.Routes {
		if r.Subnet == subnet {
			out = append(out, r.Destination)
		}
	}
	return out
}

// Authorized returns the destinations of the authorization rules.
func (e *ClientVPNEndpoint) Authorized() (out []netip.Prefix) {
	for _, r := range e.Rules {
		out = append(out, r.Destination)
	}
	return out
}
