package model

import (
	"net/netip"
	"time"
)

// VPNGateway is a virtual private gateway. While it has VPN connections, it has a RouterBox with the same ID.
type VPNGateway struct {
	ID string // vgw-...
	Owned
	VPC  string // empty when detached
	Zone string // empty unless the request named a zone
	ASN  int64  // of the cloud's side of a BGP session
	Tags Tags
	// Detached is the VPC that it was last attached to. Clients wait until that attachment is listed as detached.
	Detached string `since:"16,optional"`
}

// CustomerGateway describes a VPN device outside the cloud.
type CustomerGateway struct {
	ID string // cgw-...
	Owned
	Address    netip.Addr // invalid if the device has no fixed address
	ASN        int64
	DeviceName string
	Tags       Tags
}

// RouterBox says where a gateway forwards packets. Package routerbox writes these rows.
type RouterBox struct {
	ID string // the gateway's ID
	Owned
	Host string // empty until a host can run it
	VNI  int    // the VXLAN network identifier of a virtual private gateway's hidden subnet
}

// VPNConnection is a site-to-site VPN connection between a gateway and a customer gateway.
type VPNConnection struct {
	ID string // vpn-...
	Owned
	Gateway         string // the ID of a virtual private gateway or a transit gateway, and so of its RouterBox
	CustomerGateway string
	WireGuard       bool           // false means IPsec
	BGP             bool           // the routes come from BGP instead of Routes
	Routes          []netip.Prefix // the networks at the other site; a transit gateway has them in its own tables
	// Only packets between these blocks use the connection. EC2 calls them the local and the remote network.
	SiteBlock, CloudBlock netip.Prefix
	Tunnels               []VPNTunnel // always two
	Created               time.Time
	Tags                  Tags

	// Only fields of the row itself can be sealed, so the tunnels' keys are here.
	PreSharedKey1 string `sealed:"own"`
	PreSharedKey2 string `sealed:"own"`
	PrivateKey    []byte `sealed:"own"` // for WireGuard

	// The reports of hosts write the remaining fields.
	Started  bool              // a host has run its tunnels once, so its state is available
	Reporter string            // the host that Status is from
	Status   []VPNTunnelStatus // of each tunnel; empty until the first report
}

// PreSharedKey returns the key of the tunnel with an index.
func (c *VPNConnection) PreSharedKey(tunnel int) string {
	if tunnel == 0 {
		return c.PreSharedKey1
	}
	return c.PreSharedKey2
}

// SetPreSharedKey sets the key of the tunnel with an index.
func (c *VPNConnection) SetPreSharedKey(tunnel int, key string) {
	if tunnel == 0 {
		c.PreSharedKey1 = key
	} else {
		c.PreSharedKey2 = key
	}
}

// StatusOf returns the last reported status of the tunnel with an index, or the zero value.
func (c *VPNConnection) StatusOf(tunnel int) VPNTunnelStatus {
	if tunnel >= len(c.Status) {
		return VPNTunnelStatus{}
	}
	return c.Status[tunnel]
}

// VPNTunnel is one tunnel of a VPN connection.
type VPNTunnel struct {
	Outside netip.Addr   // the public address of the cloud's end. It belongs to no network interface
	Inside  netip.Prefix // a link-local /30
	IPsec   IPsecOptions
}

// IPsecOptions has the options of a tunnel that its owner has set, with EC2's names and units. A zero field has its
// default. Terraform expects that only these options are listed.
type IPsecOptions struct {
	IKEVersions    []string
	Phase1, Phase2 IPsecPhase
	RekeyMargin    int
	RekeyFuzz      *int // 0 is a valid value
	ReplayWindow   int
	DPDTimeout     int
	DPDAction      string
	StartupAction  string
}

// IPsecPhase has the options of one phase of IKE.
type IPsecPhase struct {
	Encryption, Integrity []string
	DHGroups              []int
	Lifetime              int
}

// VPNTunnelStatus is what a host reports about a tunnel.
type VPNTunnelStatus struct {
	Running   bool   // the host runs the tunnel's engine
	Connected bool   // the peer has authenticated
	Up        bool   // it is connected, and has its BGP session if it needs one
	Message   string // why it does not run or is not up; may be empty
	// Changed is when Up last changed. It is zero if the tunnel has never been up.
	Changed time.Time
	Learned []LearnedRoute
}

// LearnedRoute is a route that a customer gateway announces with BGP.
type LearnedRoute struct {
	Destination netip.Prefix
	PathLength  int // the number of autonomous systems on its path
}
