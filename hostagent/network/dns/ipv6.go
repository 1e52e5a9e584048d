package dns

import (
	"cmp"
	"encoding/hex"
	"net/netip"
	"slices"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

// Address6 is the resolver's address in every VPC that has an IPv6 block.
var Address6 = netip.MustParseAddr("fd00:ec2::253")

// addIPv6Name adds the forward (AAAA) and reverse (PTR) records for n's IPv6 addresses, or removes them if by is -1. As
// on EC2, the records use the name that is based on the instance ID, or a load balancer's name, and never a name such
// as ip-10-0-0-5.
func (s *zoneSet) addIPv6Name(n *agentpb.Name, by int) {
	name := cmp.Or(n.GetIpv6Resource(), n.GetResource())
	for _, text := range n.GetIpv6() {
		ip, err := netip.ParseAddr(text)
		if err != nil || !ip.Is6() {
			continue
		}
		s.add(name, s.domain, ip, by)
		if s.dhcpDomain != "" {
			s.add(name, s.dhcpDomain, ip, by)
		}
		s.addPTR(qualify(name, s.domain), ip, by)
	}
}

// addressRecord returns the A or AAAA record of an address, or nil if the question asks for another type.
func addressRecord(q dns.Question, ip netip.Addr) dns.RR {
	switch all := q.Qtype == dns.TypeANY; {
	case ip.Is4() && (all || q.Qtype == dns.TypeA):
		return &dns.A{Hdr: recordHeader(q.Name, dns.TypeA), A: ip.AsSlice()}
	case ip.Is6() && (all || q.Qtype == dns.TypeAAAA):
		return &dns.AAAA{Hdr: recordHeader(q.Name, dns.TypeAAAA), AAAA: ip.AsSlice()}
	}
	return nil
}

// isReverse6 reports whether a canonical name is the reverse lookup name (ip6.arpa) of an address in the VPC's IPv6
// blocks.
func (s *zoneSet) isReverse6(name string) bool {
	rest, ok := strings.CutSuffix(name, ".ip6.arpa.")
	if !ok {
		return false
	}

	nibbles := strings.Split(rest, ".")
	if slices.ContainsFunc(nibbles, func(n string) bool { return len(n) != 1 }) {
		return false
	}
	slices.Reverse(nibbles)
	b, err := hex.DecodeString(strings.Join(nibbles, ""))
	if err != nil || len(b) != 16 {
		return false
	}

	return slices.ContainsFunc(s.vpc.GetIpv6Cidrs(), func(cidr string) bool {
		p, err := netip.ParsePrefix(cidr)
		return err == nil && p.Contains(netip.AddrFrom16([16]byte(b)))
	})
}
