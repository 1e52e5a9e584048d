package plan

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
)

// WireGuardPort is the first of the two UDP ports of a host's WireGuard devices.
const WireGuardPort = 7447

// Encryption says how a host's tunnels are encrypted. Each generation of keys has its own WireGuard device, so that keys
// can be replaced without losing a packet. Generation 0 stands for no encryption. The zero value encrypts nothing.
type Encryption struct {
	Underlay netip.Addr
	Port     int // the first of two; 0 is WireGuardPort
	Send     int64
	Accept   []int64
	Probe    int64 // a generation whose devices exchange handshakes although they carry no traffic yet
	Peers    []EncryptedPeer
}

// EncryptedPeer is another host.
type EncryptedPeer struct {
	ID         string
	Underlay   netip.Addr
	TunnelPort int               // 0 is TunnelPort
	Keys       map[int64]PeerKey // by generation
}

// PeerKey is a host's public key of one generation, and the UDP port of its device.
type PeerKey struct {
	Public string // base64
	Port   int
}

// Generations are the accepted generations that have a device.
func (e Encryption) Generations() []int64 {
	return slices.DeleteFunc(slices.Clone(e.Accept), func(g int64) bool { return g == 0 })
}

// PortOf is the UDP port of a generation's device. The servers never use two odd or two even generations at once.
func (e Encryption) PortOf(generation int64) int {
	return cmp.Or(e.Port, WireGuardPort) + int(generation%2)
}

// Admission says which tunnel packets a host accepts.
type Admission int

// A host accepts both kinds of packet while encryption is being turned on or off.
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

// WireGuardPattern is how the names of a host's WireGuard devices begin. The generation follows.
func WireGuardPattern(prefix string) string { return tag(orDefault(prefix)) + "wg" }

// WireGuardName is the device of a generation.
func WireGuardName(prefix string, generation int64) string {
	return WireGuardPattern(prefix) + strconv.FormatInt(generation, 10)
}

// EncryptedMTU is the largest guest packet that crosses an underlay of this MTU in one piece when tunnels are encrypted.
func EncryptedMTU(underlay int) int {
	const wireGuard, padding = 60, 16
	return (underlay-wireGuard)/padding*padding - TunnelOverhead
}
