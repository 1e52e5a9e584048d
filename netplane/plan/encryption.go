package plan

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
)

// WireGuardPort is the default for Encryption.Port, the first of the two UDP ports on which a host receives encrypted
// packets.
const WireGuardPort = 7447

// Encryption configures how WireGuard, the kernel's VPN, encrypts the guests' traffic between hosts. Keys are replaced
// from time to time, and each set of keys is a numbered generation. Each generation has its own WireGuard device, so
// that old and new keys can overlap and no packet is lost. Generation 0 means no encryption, and the zero value
// encrypts nothing.
type Encryption struct {
	Underlay netip.Addr // this host's address on the network between the hosts
	Port     int        // the first of two UDP ports; 0 means WireGuardPort
	Send     int64      // the generation with which this host sends
	Accept   []int64    // the generations whose packets this host accepts
	Probe    int64      // a generation that is being tested: its devices exchange handshakes, but carry no traffic yet
	Peers    []EncryptedPeer
}

// EncryptedPeer is another host with which this host exchanges encrypted packets.
type EncryptedPeer struct {
	ID         string
	Underlay   netip.Addr        // its address on the network between the hosts
	TunnelPort int               // the UDP port of its tunnels (VXLAN), whose packets WireGuard encrypts; 0 means the standard port
	Keys       map[int64]PeerKey // its public keys, by generation
}

// PeerKey is a host's public key for one generation, and the UDP port of that generation's WireGuard device.
type PeerKey struct {
	Public string // the public key, in base64
	Port   int
}

// Generations returns the accepted generations that need a WireGuard device, which excludes generation 0.
func (e Encryption) Generations() []int64 {
	return slices.DeleteFunc(slices.Clone(e.Accept), func(g int64) bool { return g == 0 })
}

// PortOf returns the UDP port of a generation's device: the first port for even generations, and the next for odd ones.
// They cannot collide, because the control plane never uses two odd or two even generations at once.
func (e Encryption) PortOf(generation int64) int {
	return cmp.Or(e.Port, WireGuardPort) + int(generation%2)
}

// Admission says whether a host accepts unencrypted tunnel packets, encrypted ones, or both.
type Admission int

// The values of Admission.
const (
	AdmitPlain     Admission = iota // only unencrypted packets
	AdmitBoth                       // both kinds, while encryption is being turned on or off
	AdmitEncrypted                  // only encrypted packets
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
func WireGuardPattern(prefix string) string { return shortPrefix(prefixOrDefault(prefix)) + "wg" }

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
