// Package bgp announces a host's public addresses to the operator's routers. It runs its own instance of the BIRD
// routing daemon, which outlives the agent. See DESIGN.md.
package bgp

import (
	"errors"
	"fmt"
	"net/netip"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/base/lazy"
)

// DefaultPort is where BIRD listens unless the operator chooses another port. BIRD cannot run without listening, and
// BGP's standard port, 179, may belong to the operator's own routing daemon. Outgoing sessions always go to port 179.
const DefaultPort = 1790

// Settings are the operator's BGP settings for one host. If Peers is empty, BIRD does not run.
type Settings struct {
	AS    uint32 // the host's autonomous system number
	Peers []Peer
	// PasswordFile has the TCP MD5 password (RFC 2385) of all sessions. Empty means none.
	PasswordFile string
	Port         uint16 // where BIRD accepts sessions from peers
	Multihop     bool   // peers in another autonomous system may be more than one hop away
}

// Peer is a router to which the host announces routes. It receives IPv4 routes if its address is IPv4, and IPv6 routes
// otherwise.
type Peer struct {
	Address netip.Addr // a link-local address names its device, as in fe80::1%eth0
	AS      uint32     // the router's autonomous system number
}

// HasIPv4 reports whether any peer gets IPv4 routes.
func (s Settings) HasIPv4() bool {
	return slices.ContainsFunc(s.Peers, func(p Peer) bool { return p.Address.Is4() })
}

// HasIPv6 reports whether any peer gets IPv6 routes.
func (s Settings) HasIPv6() bool {
	return slices.ContainsFunc(s.Peers, func(p Peer) bool { return p.Address.Is6() })
}

// ParseAS reads an autonomous system number.
func ParseAS(text string) (uint32, error) {
	const transition = 23456 // AS_TRANS, reserved as a placeholder for four-byte numbers (RFC 6793)
	n, err := strconv.ParseUint(text, 10, 32)
	if err != nil || n == 0 || n == transition || n == 1<<32-1 {
		return 0, fmt.Errorf("%q is not an AS number; private numbers are 64512 to 65534 and 4200000000 to 4294967294", text)
	}
	return uint32(n), nil
}

// deviceNamePattern matches the zone of a link-local IPv6 address: the network device's name after the %. It allows
// only safe characters, because the name is written unescaped into BIRD's configuration.
var deviceNamePattern = regexp.MustCompile(`^[A-Za-z0-9_.-]{1,15}$`)

// ParsePeers parses peers of the form ADDRESS or ADDRESS=AS. A peer without an AS number gets own, the host's number.
func ParsePeers(list []string, own uint32) (out []Peer, err error) {
	for _, text := range list {
		address, as, external := strings.Cut(text, "=")
		p := Peer{AS: own}
		p.Address, err = netip.ParseAddr(address)
		needsZone := p.Address.Is6() && p.Address.IsLinkLocalUnicast()
		switch {
		case err != nil || p.Address.Is4In6() || (!p.Address.IsGlobalUnicast() && !p.Address.IsLinkLocalUnicast()):
			return nil, fmt.Errorf("%q must be a router's ADDRESS or ADDRESS=AS, such as 192.168.1.1=64512", text)
		case needsZone && !deviceNamePattern.MatchString(p.Address.Zone()), !needsZone && p.Address.Zone() != "":
			return nil, fmt.Errorf("%q: a link-local IPv6 address needs its device, as in fe80::1%%eth0, and other addresses have none", text)
		case slices.ContainsFunc(out, func(o Peer) bool { return o.Address == p.Address }):
			return nil, fmt.Errorf("%s is listed twice", p.Address)
		}

		if external {
			if p.AS, err = ParseAS(as); err != nil {
				return nil, err
			}
		}
		out = append(out, p)
	}
	return out, nil
}

// passwordPattern matches the passwords that both Linux and BIRD's configuration accept: up to 80 printable characters
// other than the quotation mark and the backslash.
var passwordPattern = lazy.Regexp(`^[ !#-\[\]-~]{1,80}$`)

// password reads the password file. It returns "" if no file is configured.
func (s Settings) password() (string, error) {
	if s.PasswordFile == "" {
		return "", nil
	}
	content, err := os.ReadFile(s.PasswordFile)
	if err != nil {
		return "", fmt.Errorf("bgp-password-file: %w", err)
	}
	password := strings.TrimSpace(string(content))
	if !passwordPattern.MatchString(password) {
		return "", errors.New("bgp-password-file: the password must be 1 to 80 printable ASCII characters, without quotation marks or backslashes")
	}
	return password, nil
}
