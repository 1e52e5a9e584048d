package dhcp

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/proto/agentpb"
)

// guest6 is an interface, and what router advertisements and DHCPv6 tell it.
type guest6 struct {
	boot      *agentpb.Boot
	mac       net.HardwareAddr
	subnet    netip.Prefix
	addresses []netip.Addr
	routed    bool // it has a source address for the default route
	primary   bool
	ipv6Only  bool
	mtu       int

	// These are set by takeOptions.
	dns, ntp []net.IP
	search   []string
}

// state differs whenever the guest should hear from its router at once.
func (g guest6) state() string {
	return fmt.Sprint(g.boot.GetEpoch(), g.boot.GetFrom() != nil, g.addresses, g.routed, g.mtu)
}

// guestsOf returns the interfaces of a boot that are on a segment.
func (s *Server) guestsOf(b *agentpb.Boot, seg Segment6) (out []guest6) {
	for _, n := range b.GetInterfaces() {
		if n.GetSubnetId() != seg.SubnetID || n.GetVpcId() != seg.VPCID || n.GetLan() != nil {
			continue
		}
		mac, err := net.ParseMAC(n.GetMac())
		if err != nil {
			continue
		}
		g := guest6{boot: b, mac: mac, subnet: seg.CIDR, primary: n.GetDeviceIndex() == 0, ipv6Only: n.IPv6Only(), mtu: s.mtu()}
		for _, text := range n.GetIpv6Addresses() {
			if a, err := netip.ParseAddr(text); err == nil && seg.CIDR.Contains(a) {
				g.addresses = append(g.addresses, a)
			}
		}
		g.routed = len(g.addresses)+len(n.GetIpv6Prefixes()) > 0
		out = append(out, g)
	}
	return out
}

// lookup6 finds the interface with a MAC on a segment.
func (s *Server) lookup6(seg Segment6, mac net.HardwareAddr) (guest6, bool) {
	for _, g := range s.guestsOf(s.cfg.Guests.BootByMAC(seg.VPCID, mac.String()), seg) {
		if slices.Equal(g.mac, mac) {
			return g, true
		}
	}
	return guest6{}, false
}

var domainName = lazy.Regexp(`^([a-zA-Z0-9_-]{1,63}\.)*[a-zA-Z0-9_-]{1,63}$`)

// takeOptions reads the IPv6 servers of the VPC's DHCP options. AmazonProvidedDNS is left to DHCPv4, which every interface
// has. dhclient would replace the IPv4 resolver with an IPv6 one, which containers without IPv6 could not reach.
// The exception is a guest in an IPv6-only subnet, which may not run a DHCPv4 client.
func (g *guest6) takeOptions(vpc *agentpb.VPC) {
	options := vpc.GetDhcp()
	for _, server := range options.GetDomainNameServers() {
		if server == providedDNS && g.ipv6Only && g.primary {
			server = resolver6.String()
		}
		g.dns = appendIPv6(g.dns, server)
	}
	for _, server := range options.GetNtpServers() {
		g.ntp = appendIPv6(g.ntp, server)
	}
	room := 255 // as in DHCPv4
	for name := range strings.FieldsSeq(options.GetDomainName()) {
		name = strings.TrimSuffix(name, ".")
		if room -= len(name) + 2; room >= 0 && domainName.MatchString(name) {
			g.search = append(g.search, name)
		}
	}
}

func appendIPv6(list []net.IP, text string) []net.IP {
	if a, err := netip.ParseAddr(text); err == nil && a.Is6() {
		return append(list, a.AsSlice())
	}
	return list
}
