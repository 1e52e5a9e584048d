package dns

import (
	"net/netip"
	"testing"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestZoneAffinity(t *testing.T) {
	const name = "web.elb.test."
	v := newVPC(testVPC)
	v.Names = []*agentpb.Name{
		{Ip: "172.31.0.9", PublicName: name, AffinityPercent: 100, AffinitySubnets: []string{"172.31.0.0/24", "172.31.2.0/24"}},
		{Ip: "172.31.1.9", PublicName: name, AffinityPercent: 100, AffinitySubnets: []string{"172.31.1.0/24"}},
		{Ip: "172.31.4.9", PublicName: name, AffinityPercent: 100, AffinitySubnets: []string{"172.31.4.0/24"}},
	}
	h := newHandler(t, v, newResolver(t).addr)
	check := func(client, want string) {
		t.Helper()
		m, got := h.answer(question(name, dns.TypeA), guestENI), ""
		h.zones.preferZone(m, netip.MustParseAddr(client))
		for _, rr := range m.Answer {
			got += rr.(*dns.A).A.String() + " "
		}
		if got != want {
			t.Errorf("%s got %q, want %q", client, got, want)
		}
	}
	check("172.31.2.5", "172.31.0.9 ")
	check("172.31.1.5", "172.31.1.9 ")
	check("172.31.3.5", "172.31.0.9 172.31.1.9 172.31.4.9 ")
	h.zones.current.addName(v.Names[1], -1) // DNS failover
	check("172.31.1.5", "172.31.0.9 172.31.4.9 ")
}
