package dns

import (
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestIPv6Names(t *testing.T) {
	const balancer = "web.elb.test."
	v := newVPC(testVPC)
	v.Ipv6Cidrs = []string{"2001:db8::/56"}
	node := func(v4, v6, subnet string) *agentpb.Name {
		return &agentpb.Name{Ip: v4, PublicName: balancer, Ipv6Resource: balancer, Ipv6: []string{v6}, AffinityPercent: 100, AffinitySubnets: []string{subnet}}
	}
	v.Names = []*agentpb.Name{
		{Host: "ip-172-31-0-5", Ip: "172.31.0.5", Resource: "i-5", Ipv6: []string{"2001:db8::5"}},
		{Host: "ip-172-31-0-6", Ip: "172.31.0.6", Ipv6Resource: "i-6", Ipv6: []string{"2001:db8::6"}},
		node("172.31.0.9", "2001:db8::9", "2001:db8::/64"), node("172.31.1.9", "2001:db8:0:1::9", "2001:db8:0:1::/64"),
	}
	if !slices.Contains(addresses(v), Address6) || slices.Contains(addresses(newVPC(testVPC)), Address6) {
		t.Error("the resolver must listen on IPv6 exactly if the VPC has a block")
	}
	h := newHandler(t, v, newResolver(t).addr)
	check := func(client, name string, kind uint16, want string) {
		t.Helper()
		m := h.answer(question(name, kind), guestENI)
		h.zones.preferZone(m, netip.MustParseAddr(client))
		got := []string{dns.RcodeToString[m.Rcode]}
		for _, rr := range m.Answer {
			got = append(got, dns.Field(rr, 1))
		}
		if strings.Join(got, " ") != want || !m.Authoritative {
			t.Errorf("%s %s from %s: got %q (authoritative: %v), want %q", name, dns.TypeToString[kind], client, got, m.Authoritative, want)
		}
	}
	reverse := func(a string) string { name, _ := dns.ReverseAddr(a); return name }
	const client, zone = "172.31.0.5", "." + domain + "."
	check(client, "i-5"+zone, dns.TypeA, "NOERROR 172.31.0.5")
	check(client, "i-5"+zone, dns.TypeAAAA, "NOERROR 2001:db8::5")
	check(client, "ip-172-31-0-5"+zone, dns.TypeAAAA, "NOERROR")
	check(client, "i-6"+zone, dns.TypeA, "NOERROR")
	check(client, "i-6"+zone, dns.TypeAAAA, "NOERROR 2001:db8::6")
	check(client, reverse("2001:db8::5"), dns.TypePTR, "NOERROR i-5"+zone)
	check(client, reverse("2001:db8::77"), dns.TypePTR, "NXDOMAIN")
	check(client, balancer, dns.TypeAAAA, "NOERROR 2001:db8::9 2001:db8:0:1::9")
	check("2001:db8:0:1::5", balancer, dns.TypeAAAA, "NOERROR 2001:db8:0:1::9")
	check("2001:db8:0:1::5", balancer, dns.TypeA, "NOERROR 172.31.1.9")
	h.zones.now.tell(v.Names[1], -1)
	check(client, "i-6"+zone, dns.TypeAAAA, "NXDOMAIN")
	check(client, reverse("2001:db8::6"), dns.TypePTR, "NXDOMAIN")
}
