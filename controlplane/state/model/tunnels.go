package model

import "time"

// TunnelEncryption says whether the tunnels between hosts are encrypted. There is at most one row.
//
// Each host has one WireGuard key for each generation. Generation 0 stands for no encryption, so turning encryption on,
// replacing the keys and turning it off are all changes from one generation to another.
type TunnelEncryption struct {
	ID string // TunnelEncryptionID

	// The operator sets the following fields.
	Enabled     bool
	RotateEvery time.Duration // 0 means never
	RotateNow   bool
	IgnoreDown  bool // until the requested state is reached, do not wait for hosts that are down

	// The control loop writes the following fields.
	Send    int64     // the generation that hosts send with
	Accept  []int64   // the generations that hosts accept, Send included; empty is [0]
	Newest  int64     // the last generation that was ever used
	Step    int64     // increases whenever Send or Accept changes; hosts report the step that they have applied
	Next    int64     // with two accepted generations, the one that will remain
	Changed time.Time // the time of the last step
}

// TunnelEncryptionID is the key of the TunnelEncryption.
const TunnelEncryptionID = "tunnels"

// HostEncryption is what a host last reported about its encrypted tunnels.
type HostEncryption struct {
	Step      int64       `json:"step,omitempty"` // the applied TunnelEncryption.Step
	Keys      []TunnelKey `json:"keys,omitempty"`
	Silent    []string    `json:"silent,omitempty"`  // IDs of some hosts that have not completed a handshake with the next keys
	Waiting   int         `json:"waiting,omitempty"` // the number of all such hosts
	Problem   string      `json:"problem,omitempty"`
	Userspace bool        `json:"userspace,omitempty"` // the kernel lacks WireGuard, and wireguard-go does its work
}

// TunnelKey is a host's public key of one generation. The private key never leaves the host's WireGuard device.
type TunnelKey struct {
	Generation int64  `json:"generation"`
	Public     string `json:"public"` // base64
	Port       int    `json:"port"`   // UDP
}
