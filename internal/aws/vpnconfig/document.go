// Package vpnconfig has the formats in which a site-to-site VPN connection is described to the device at the other site:
// EC2's XML document, and sample configurations for WireGuard and strongSwan. Servers, agents and the CLI share it.
package vpnconfig

import (
	"crypto/ecdh"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/xml"
	"errors"
	"fmt"
	"net/netip"
)

// The tags of a VPN connection that select and configure WireGuard.
const (
	TagTunnel   = "mica:tunnel"    // ipsec, which is the default, or wireguard
	TagPeerKey  = "mica:peer-key"  // the public key of the customer gateway
	TagPeerPort = "mica:peer-port" // its UDP port
)

// The values of TagTunnel.
const (
	IPsec     = "ipsec"
	WireGuard = "wireguard"
)

const (
	// WireGuardPort is the UDP port of Mica's end of a WireGuard tunnel, and the default for the other end.
	WireGuardPort = 51820
	// BGPHoldSeconds is how long a BGP session survives without a message, as on EC2.
	BGPHoldSeconds = 30
	// MaxRoutes is how many routes a peer may announce over one tunnel, as on EC2.
	MaxRoutes = 100
)

// Document is the CustomerGatewayConfiguration of a connection. Terraform reads two tunnels from it without counting them.
type Document struct {
	XMLName         xml.Name `xml:"vpn_connection"`
	ID              string   `xml:"id,attr"`
	CustomerGateway string   `xml:"customer_gateway_id"`
	VPNGateway      string   `xml:"vpn_gateway_id"`
	Type            string   `xml:"vpn_connection_type"`
	Attributes      string   `xml:"vpn_connection_attributes,omitempty"` // StaticRouting, or empty for BGP
	Tunnels         []Tunnel `xml:"ipsec_tunnel"`
}

// StaticRouting is the value of Document.Attributes for a connection without BGP.
const StaticRouting = "NoBGPVPNConnection"

// Tunnel describes one tunnel. A WireGuard tunnel has only the pre-shared key in IKE, and no IPsec.
type Tunnel struct {
	Customer  End            `xml:"customer_gateway"`
	Cloud     End            `xml:"vpn_gateway"`
	IKE       Phase          `xml:"ike"`
	IPsec     *Phase         `xml:"ipsec"`
	WireGuard *WireGuardPeer `xml:"wireguard"` // Mica's extension
}

// End has the addresses of one end of a tunnel.
type End struct {
	Outside    netip.Addr `xml:"tunnel_outside_address>ip_address"` // invalid for a customer gateway without a fixed address
	Inside     netip.Addr `xml:"tunnel_inside_address>ip_address"`
	InsideMask string     `xml:"tunnel_inside_address>network_mask"`
	InsideBits int        `xml:"tunnel_inside_address>network_cidr"`
	BGP        *BGP       `xml:"bgp"`
}

// BGP has the settings of one end of a BGP session.
type BGP struct {
	ASN      int64 `xml:"asn"`
	HoldTime int   `xml:"hold_time"`
}

// Phase has one choice of algorithms that the tunnel accepts.
type Phase struct {
	Protocol       string `xml:"protocol,omitempty"`
	Authentication string `xml:"authentication_protocol,omitempty"`
	Encryption     string `xml:"encryption_protocol,omitempty"`
	Lifetime       int    `xml:"lifetime,omitempty"`
	Group          string `xml:"perfect_forward_secrecy,omitempty"`
	Mode           string `xml:"mode,omitempty"`
	PreSharedKey   string `xml:"pre_shared_key,omitempty"`
}

// WireGuardPeer is what the other end must know about Mica's end of a WireGuard tunnel. Keys are in base64.
type WireGuardPeer struct {
	PublicKey    string `xml:"public_key"`
	PresharedKey string `xml:"preshared_key"`
	Port         int    `xml:"port"`
}

// Text returns the document as XML.
func (d Document) Text() (string, error) {
	text, err := xml.MarshalIndent(d, "", "  ")
	return xml.Header + string(text) + "\n", err
}

// Parse reads a CustomerGatewayConfiguration, which must have two tunnels.
func Parse(text string) (d Document, err error) {
	if err := xml.Unmarshal([]byte(text), &d); err != nil {
		return d, fmt.Errorf("read the connection's configuration: %w", err)
	}
	if len(d.Tunnels) != 2 {
		return d, fmt.Errorf("the connection's configuration has %d tunnels instead of two", len(d.Tunnels))
	}
	return d, nil
}

// keySize is the length of all of WireGuard's keys, in bytes.
const keySize = 32

// NewPrivateKey returns a random private key for WireGuard.
func NewPrivateKey() []byte {
	key := make([]byte, keySize)
	_, _ = rand.Read(key) // never returns an error; it crashes the program instead
	return key
}

// PublicKey returns the public key of a WireGuard private key, in base64.
func PublicKey(private []byte) (string, error) {
	key, err := ecdh.X25519().NewPrivateKey(private)
	if err != nil {
		return "", err
	}
	return FormatKey(key.PublicKey().Bytes()), nil
}

// PresharedKey derives WireGuard's pre-shared key from a tunnel's PreSharedKey, which is text of any length.
func PresharedKey(text string) []byte {
	sum := sha256.Sum256([]byte(text))
	return sum[:]
}

// FormatKey returns a key as WireGuard's tools print it.
func FormatKey(key []byte) string { return base64.StdEncoding.EncodeToString(key) }

// ParseKey reverses FormatKey.
func ParseKey(text string) ([]byte, error) {
	key, err := base64.StdEncoding.DecodeString(text)
	if err != nil || len(key) != keySize {
		return nil, errors.New("a WireGuard key has 44 characters of base64, as `wg pubkey` prints it")
	}
	return key, nil
}
