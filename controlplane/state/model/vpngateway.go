package model

import "net/netip"

// VPNGateway is a virtual private gateway. Mica has no VPN connections, so packets that are routed to it are dropped.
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

// CustomerGateway describes a VPN device outside the cloud. It is only stored.
type CustomerGateway struct {
	ID string // cgw-...
	Owned
	Address    netip.Addr
	ASN        int64
	DeviceName string
	Tags       Tags
}
