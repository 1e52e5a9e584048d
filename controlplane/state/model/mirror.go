package model

import "net/netip"

// MirrorTarget receives mirrored traffic. It has either an interface or a network load balancer.
type MirrorTarget struct {
	ID string
	Owned
	Description string
	Interface   string
	Balancer    string // ARN
	Tags        Tags
}

// MirrorFilter selects the packets that a session mirrors. Its rules are separate rows.
type MirrorFilter struct {
	ID string
	Owned
	Description string
	DNS         bool // traffic to and from the VPC's resolver is mirrored too
	Tags        Tags
}

// MirrorRule is a rule of a MirrorFilter. In each direction, the matching rule with the lowest number decides.
type MirrorRule struct {
	ID string
	Owned
	Filter           string
	Egress           bool
	Number           int
	Accept           bool
	Protocol         int // 0 means all protocols
	Source           netip.Prefix
	Destination      netip.Prefix
	SourcePorts      *MirrorPorts // nil means all ports
	DestinationPorts *MirrorPorts
	Description      string
	Tags             Tags
}

// MirrorPorts is an inclusive range of ports.
type MirrorPorts struct {
	From int `json:"from"`
	To   int `json:"to"`
}

// MirrorSession copies an interface's traffic to a target. A packet is copied by the matching session with the lowest number.
type MirrorSession struct {
	ID string
	Owned
	Description string
	Interface   string
	Target      string
	Filter      string
	Number      int
	VNI         int
	Tags        Tags
}
