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

// guest6 is a guest's interface, with the settings that it gets from router advertisements and DHCPv6.
type guest6 struct {
	boot             *agentpb.Boot // the guest's current run, from start to stop
	mac              net.HardwareAddr
	subnet           netip.Prefix
	addresses        []netip.Addr
	getsDefaultRoute bool // it has an IPv6 address or prefix
	primary          bool // it is the guest's first interface
	ipv6Only         bool // its subnet has no IPv4 block
	mtu              int

	// The DNS servers, time servers and DNS search domains, which are empty until loadOptions is called.
	dns, ntp []net.IP
	search   []string
}

// fingerprint returns a string that changes whenever the guest needs a new router advertisement immediately, such as
// after a start, a migration or an address change.
func (g guest6) fingerprint() string {
	return fmt.Sprint(g.boot.GetEpoch(), g.boot.GetFrom() != nil, g.addresses, g.getsDefaultRoute, g.mtu)
}

// interfacesOf returns those interfaces of the guest b that are attached to seg, the bridge of one subnet.
func (s *Server) interfacesOf(b *agentpb.Boot, seg Segment6) (out []guest6) {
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
		g.getsDefaultRoute = len(g.addresses)+len(n.GetIpv6Prefixes()) > 0
		out = append(out, g)
	}
	return out
}

// lookup6 finds the guest interface that has the given MAC address and is attached to seg.
func (s *Server) lookup6(seg Segment6, mac net.HardwareAddr) (guest6, bool) {
	for _, g := range s.interfacesOf(s.cfg.Guests.BootByMAC(seg.VPCID, mac.String()), seg) {
		if slices.Equal(g.mac, mac) {
			return g, true
		}
	}
	return guest6{}, false
}

var domainNamePattern = lazy.Regexp(`^([a-zA-Z0-9_-]{1,63}\.)*[a-zA-Z0-9_-]{1,63}$`)

// loadOptions reads the IPv6 DNS servers, time servers and search domains from the VPC's DHCP options.
//
// The VPC's own resolver (providedDNS) is normally left to DHCPv4. If DHCPv6 named it too, the guest's dhclient would
// replace the resolver's IPv4 address with its IPv6 address, which containers without IPv6 cannot reach. It is named
// only to the primary interface in an IPv6-only subnet, whose guest might not run a DHCPv4 client.
func (g *guest6) loadOptions(vpc *agentpb.VPC) {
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

	room := 255 // bytes for the search list, the same limit as in DHCPv4
	for name := range strings.FieldsSeq(options.GetDomainName()) {
		name = strings.TrimSuffix(name, ".")
		if room -= len(name) + 2; room >= 0 && domainNamePattern.MatchString(name) {
			g.search = append(g.search, name)
		}
	}
}

// appendIPv6 appends the address in text to list, if it is a valid IPv6 address.
func appendIPv6(list []net.IP, text string) []net.IP {
	if a, err := netip.ParseAddr(text); err == nil && a.Is6() {
		return append(list, a.AsSlice())
	}
	return list
}
