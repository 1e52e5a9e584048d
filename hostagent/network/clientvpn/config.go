package clientvpn

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// maxClients limits the connected clients of one OpenVPN server, to bound its memory.
	maxClients = 1024
	// minPoolPrefixLength is the prefix length of the largest block from which OpenVPN can assign client addresses.
	minPoolPrefixLength = 16
	// timeoutGrace is how many seconds longer OpenVPN's own session timeout is than the timeout that the host agent
	// enforces. The agent must end a session first, because only the agent can tell a client not to reconnect.
	timeoutGrace = 60
	// bannerRunes is how many characters of the login banner are sent to a client in one message. That many fit
	// OpenVPN's line limit of 256 bytes even if each has four bytes that are all percent-encoded.
	bannerRunes = 18
)

// account is the user and group that OpenVPN runs as.
type account struct{ user, group string }

// files are the contents of a server's directory, by relative path.
type files map[string][]byte

// version returns a digest of all names and contents.
func (f files) version() string {
	sum := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(f)) {
		fmt.Fprintf(sum, "%s %d\n%s", name, len(f[name]), f[name])
	}
	return hex.EncodeToString(sum.Sum(nil))
}

// configure returns OpenVPN's configuration file, certificates and key. No option can be injected, because every value
// in the configuration is a parsed address, a number or escaped text. The rules about which networks clients may reach
// are left to the firewall, so changing them disconnects nobody.
func configure(v *agentpb.ClientVPN, as account) (files, error) {
	address, addressErr := netip.ParseAddr(v.Address)
	clients, clientsErr := netip.ParsePrefix(v.Clients)
	pushed, pushErr := pushedOptions(v, address)
	switch err := errors.Join(addressErr, clientsErr, pushErr); {
	case err != nil:
		return nil, err
	case !address.Is4() || !clients.Addr().Is4():
		return nil, errors.New("the endpoint's address and its client block must be IPv4")
	case len(v.Certificate) == 0 || len(v.Key) == 0:
		return nil, errors.New("the server certificate or its private key is not available")
	case len(v.ClientAuthorities) == 0:
		return nil, errors.New("the client certificate in ACM has no CA certificate; import it again with its chain")
	}

	out := files{"server.crt": v.Certificate, "server.key": v.Key, "clients.crt": v.ClientAuthorities}
	lines := []string{
		"ignore-unknown-option disable-dco session-timeout", // OpenVPN 2.5 lacks these two options
		// The agent creates and configures the tunnel's network device, so OpenVPN must not try to, and lacks the
		// privileges.
		"dev " + plan.VPNDevice, "disable-dco", "ifconfig-noexec", "route-noexec", "persist-tun", "persist-key",
		"local " + address.String(), fmt.Sprint("port ", v.Port),
		"topology subnet", "server " + withMask(netip.PrefixFrom(clients.Masked().Addr(), max(clients.Bits(), minPoolPrefixLength))),
		fmt.Sprint("max-clients ", maxClients), "duplicate-cn", "keepalive 5 20",
		"cert server.crt", "key server.key", "ca clients.crt", "dh none", "tls-version-min 1.2",
		"data-ciphers AES-256-GCM:AES-128-GCM:CHACHA20-POLY1305",
		"user " + as.user, "group " + as.group, "chroot " + chrootDir, "tmp-dir /", "script-security 0",
		"daemon", "cd .", // without cd, the daemon would change to / before it enters its chroot
		"writepid " + pidFile, "log-append " + logFile, "verb 1", "management " + managementSocket + " unix",
	}

	if v.Protocol == "tcp" {
		lines = append(lines, "proto tcp4-server", "tcp-nodelay")
	} else {
		lines = append(lines, "proto udp4", "explicit-exit-notify 1") // clients reconnect at once after a restart
	}
	if v.SessionSeconds > 0 {
		lines = append(lines, fmt.Sprint("session-timeout ", v.SessionSeconds+timeoutGrace))
	}
	if len(v.Revocations) > 0 {
		out[chrootDir+"/revoked.crl"] = v.Revocations
		lines = append(lines, "crl-verify revoked.crl")
	}

	for _, option := range pushed {
		lines = append(lines, `push "`+option+`"`)
	}
	out[configFile] = []byte(strings.Join(lines, "\n") + "\n")
	return out, nil
}

// pushedOptions returns the options that the server sends to clients: routes, DNS servers and the banner.
func pushedOptions(v *agentpb.ClientVPN, address netip.Addr) (out []string, err error) {
	if !v.SplitTunnel || slices.Contains(v.Routes, "0.0.0.0/0") {
		out = append(out, "redirect-gateway def1")
	} else if out, err = splitRoutes(v.Routes, address); err != nil {
		return nil, err
	}

	for _, text := range v.DnsServers {
		server, err := netip.ParseAddr(text)
		if err != nil || !server.Is4() {
			return nil, fmt.Errorf("invalid DNS server %q", text)
		}
		out = append(out, "dhcp-option DNS "+server.String())
	}

	// The banner is sent in pieces as "echo" messages, which graphical OpenVPN clients percent-decode and display.
	for part := range slices.Chunk([]rune(v.Banner), bannerRunes) {
		out = append(out, "echo msg-n "+strings.ReplaceAll(url.QueryEscape(string(part)), "+", "%20"))
	}
	if v.Banner != "" {
		out = append(out, "echo msg-window VPN")
	}
	return out, nil
}

// splitRoutes returns the route options of a split tunnel, which carries only the given networks. address is the VPN
// server's.
func splitRoutes(routes []string, address netip.Addr) (out []string, err error) {
	coversServer := false
	for _, text := range routes {
		route, err := netip.ParsePrefix(text)
		if err != nil || !route.Addr().Is4() {
			return nil, fmt.Errorf("invalid route %q", text)
		}
		coversServer = coversServer || route.Contains(address)
		out = append(out, "route "+withMask(route))
	}
	if coversServer { // the tunnel's own packets must not be routed into the tunnel
		out = append(out, "route remote_host 255.255.255.255 net_gateway")
	}
	return out, nil
}

// withMask formats a block as "10.0.0.0 255.255.0.0".
func withMask(p netip.Prefix) string {
	return p.Masked().Addr().String() + " " + net.IP(net.CIDRMask(p.Bits(), 32)).String()
}
