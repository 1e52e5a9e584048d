package plan

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
)

// WireGuardPort is the first of the two UDP ports of a host's WireGuard devices.
const WireGuardPort = 7447

// Encryption configures how WireGuard encrypts a host's tunnels. Keys are replaced in numbered generations. Each
// generation has its own WireGuard device, so that a replacement loses no packets. Generation 0 means no encryption,
// and the zero value encrypts nothing.
type Encryption struct {
	Underlay netip.Addr // this host's address on the network between the hosts
	Port     int        // the first of two UDP ports; 0 means WireGuardPort
	Send     int64      // the generation with which this host sends
	Accept   []int64    // the generations whose packets this host accepts
	Probe    int64      // a generation whose devices exchange handshakes although they carry no traffic yet
	Peers    []EncryptedPeer
}

// EncryptedPeer is another host with which this host exchanges encrypted packets.
type EncryptedPeer struct {
	ID         string
	Underlay   netip.Addr
	TunnelPort int               // its VXLAN port; 0 means the standard port
	Keys       map[int64]PeerKey // by generation
}

// PeerKey is a host's public key for one generation, and the UDP port of that generation's WireGuard device.
type PeerKey struct {
	Public string // base64
	Port   int
}

// Generations returns the accepted generations that need a WireGuard device, which excludes generation 0.
func (e Encryption) Generations() []int64 {
	return slices.DeleteFunc(slices.Clone(e.Accept), func(g int64) bool { return g == 0 })
}

// PortOf returns the UDP port of a generation's device. Two ports are enough, because the control plane never uses two
// odd or two even generations at once.
func (e Encryption) PortOf(generation int64) int {
	return cmp.Or(e.Port, WireGuardPort) + int(generation%2)
}

// Admission says whether a host accepts unencrypted tunnel packets, encrypted ones, or both.
type Admission int

// The values of Admission. AdmitBoth applies while encryption is being turned on or off.
const (
	AdmitPlain Admission = iota
	AdmitBoth
	AdmitEncrypted
)

// Admission returns the kinds of packet that the accepted generations allow.
func (e Encryption) Admission() Admission {
	switch devices := len(e.Generations()); {
	case devices == 0:
		return AdmitPlain
	case devices < len(e.Accept):
		return AdmitBoth
	}
	return AdmitEncrypted
}

// WireGuardPattern returns the beginning of the names of a host's WireGuard devices. The generation's number follows
// it.
func WireGuardPattern(prefix string) string { return linkTag(prefixOrDefault(prefix)) + "wg" }

// WireGuardName returns the name of a generation's WireGuard device.
func WireGuardName(prefix string, generation int64) string {
	return WireGuardPattern(prefix) + strconv.FormatInt(generation, 10)
}

// EncryptedMTU returns the size of the largest guest packet that crosses the network between hosts without
// fragmentation, if tunnels are encrypted. underlay is that network's MTU.
func EncryptedMTU(underlay int) int {
	// WireGuard adds 60 bytes of headers, and pads its payload to a multiple of 16 bytes.
	const wireGuard, padding = 60, 16
	return (underlay-wireGuard)/padding*padding - TunnelOverhead
}
