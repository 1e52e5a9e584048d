package dns

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"
	"pgregory.net/rapid"

	"github.com/micacloud/mica/proto/agentpb"
)

// ask returns the code and the answers to a question.
func ask(h *handler, name string, kind uint16) string {
	m := h.answer(question(name, kind), guestENI)
	got := []string{dns.RcodeToString[m.Rcode]}
	for _, rr := range m.Answer {
		switch rr := rr.(type) {
		case *dns.A:
			got = append(got, rr.A.String())
		case *dns.PTR:
			got = append(got, rr.Ptr)
		}
	}
	return strings.Join(got, " ")
}

// All names of an interface resolve to its private address. So do names in peered VPCs that allow it.
func TestNamesOfAnInterface(t *testing.T) {
	const public = "eu-central-1.compute.amazonaws.com"
	up := newResolver(t)
	v := newVPC(testVPC)
	v.PublicDomain = public
	v.Dhcp = &agentpb.DHCPOptions{DomainName: "corp.example.org second.example.org"}
	v.Names = []*agentpb.Name{
		{Host: "ip-172-31-0-5", Ip: "172.31.0.5", Resource: "i-0123456789abcdef0", PublicName: "ec2-100-127-0-9." + public},
		{Host: "ip-172-31-0-6", Ip: "172.31.0.6"},
		{Ip: "10.200.0.9", PublicName: "ec2-100-127-0-10." + public}, // of a peered VPC
		{Ip: "172.31.0.6", PublicName: "ec2-100-127-0-11." + public}, // of one with the same CIDR
	}
	h := newHandler(t, v, up.addr)
	for _, c := range []struct {
		name string
		kind uint16
		want string
	}{
		{"ip-172-31-0-5." + domain + ".", dns.TypeA, "NOERROR 172.31.0.5"},
		{"i-0123456789abcdef0." + domain + ".", dns.TypeA, "NOERROR 172.31.0.5"},
		{"i-0123456789abcdef0." + domain + ".", dns.TypeAAAA, "NOERROR"},
		{"i-0123456789abcdef1." + domain + ".", dns.TypeA, "NXDOMAIN"},
		{"ip-172-31-0-6.corp.example.org.", dns.TypeA, "NOERROR 172.31.0.6"},
		{"i-0123456789abcdef0.CORP.example.org.", dns.TypeA, "NOERROR 172.31.0.5"},
		{"www.example.org.", dns.TypeA, "NOERROR 192.88.99.80"}, // the rest of its domain is not ours
		{"ip-172-31-0-6.second.example.org.", dns.TypeA, "NXDOMAIN"},
		{"ec2-100-127-0-9." + public + ".", dns.TypeA, "NOERROR 172.31.0.5"},
		{"ec2-100-127-0-9." + public + ".", dns.TypeAAAA, "NOERROR"},
		{"ec2-100-127-0-10." + public + ".", dns.TypeA, "NOERROR 10.200.0.9"},
		// Another VPC's name resolves to the public address.
		{"ec2-100-127-0-77." + public + ".", dns.TypeA, "NOERROR 100.127.0.77"},
		{"ec2-100-127-0-77." + public + ".", dns.TypeMX, "NOERROR"},
		{"ec2-100-127-0-777." + public + ".", dns.TypeA, "NXDOMAIN"},
		{"ec2-100.127-0-7." + public + ".", dns.TypeA, "NXDOMAIN"},
		{"5.0.31.172.in-addr.arpa.", dns.TypePTR, "NOERROR ip-172-31-0-5." + domain + "."},
		{"6.0.31.172.in-addr.arpa.", dns.TypePTR, "NOERROR ip-172-31-0-6." + domain + "."},
		{"9.0.200.10.in-addr.arpa.", dns.TypePTR, "NXDOMAIN"}, // a peer's private names are not resolved
		{"ip-10-200-0-9." + domain + ".", dns.TypeA, "NXDOMAIN"},
	} {
		if got := ask(h, c.name, c.kind); got != c.want {
			t.Errorf("%s %s: %q, want %q", c.name, dns.TypeToString[c.kind], got, c.want)
		}
	}
}

// questions counts what is answered to queries from an address.
type questions struct {
	dns.ResponseWriter
	from    netip.Addr
	answers int
}

func (q *questions) RemoteAddr() net.Addr {
	return net.UDPAddrFromAddrPort(netip.AddrPortFrom(q.from, 5353))
}
func (q *questions) WriteMsg(*dns.Msg) error { q.answers++; return nil }

// A flood from one interface is dropped, whichever of its addresses sends it, and does not affect other interfaces.
func TestQuestionsAreBounded(t *testing.T) {
	h := newHandler(t, newVPC(testVPC, "ip-172-31-0-5."+domain, "172.31.0.5"))
	now := time.Unix(1e9, 0)
	h.cache.now = func() time.Time { return now }
	ask := func(from netip.Addr, n int) int {
		w := &questions{from: from}
		for range n {
			h.ServeDNS(w, question("ip-172-31-0-5."+domain+".", dns.TypeA))
		}
		return w.answers
	}
	if n := ask(guestAddr, 600); n != 600 {
		t.Errorf("%d of 600 were answered", n)
	}
	if n := ask(secondaryAddr, 3000); n != maxRate-600 {
		t.Errorf("%d of 3000 from the interface's other address, want %d", n, maxRate-600)
	}
	if n := ask(guestAddr, 10); n != 0 {
		t.Errorf("%d more from the first", n)
	}
	if n := ask(netip.MustParseAddr("172.31.0.6"), 10); n != 10 {
		t.Errorf("another guest got %d of 10", n)
	}
	now = now.Add(time.Second / 2)
	if n := ask(secondaryAddr, 1000) + ask(guestAddr, 1000); n != maxRate/2 {
		t.Errorf("%d half a second later, want %d", n, maxRate/2)
	}
	for i := range maxLimiters + 10 {
		h.rates.allow(fmt.Sprint("eni-", i), now)
	}
	if len(h.rates.byClient) > maxLimiters {
		t.Errorf("%d buckets", len(h.rates.byClient))
	}
}

// After any sequence of added and removed names, the answers equal those of a VPC built from the remaining names.
func TestNamesComeAndGo(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		draw := func(list ...string) string { return rapid.SampledFrom(list).Draw(t, "one") }
		v := newVPC(testVPC)
		v.Dhcp = &agentpb.DHCPOptions{DomainName: "corp.example.org"}
		told := &zones{}
		number := uint64(1)
		told.update(v, func(uint64) (gone, come []*agentpb.Name, now uint64, all bool) { return nil, nil, number, true })
		var left []*agentpb.Name
		for range rapid.IntRange(1, 12).Draw(t, "changes") {
			number++
			var gone, come []*agentpb.Name
			if len(left) > 0 && rapid.Bool().Draw(t, "goes") {
				at := rapid.IntRange(0, len(left)-1).Draw(t, "which")
				gone, left = left[at:at+1:at+1], slices.Delete(slices.Clone(left), at, at+1)
			} else {
				come = []*agentpb.Name{{Ip: draw("172.31.0.5", "172.31.0.6"), Host: draw("", "a", "b.c", "a."+domain), Resource: draw("", "a", "i-1"), PublicName: draw("", "ec2-1.example.org")}}
				left = append(left, come...)
			}
			told.update(v, func(since uint64) ([]*agentpb.Name, []*agentpb.Name, uint64, bool) {
				if since != number-1 {
					t.Fatalf("asked since %d, want %d", since, number-1)
				}
				return gone, come, number, false
			})
		}
		whole := &zones{}
		has := newVPC(testVPC)
		has.Dhcp, has.Names = v.Dhcp, left
		whole.update(has, noNews)
		for _, name := range []string{"a." + domain, "b.c." + domain, "c." + domain, "i-1." + domain, "b.c", "a.corp.example.org", "ec2-1.example.org", domain, "5.0.31.172.in-addr.arpa", "6.0.31.172.in-addr.arpa"} {
			for _, kind := range []uint16{dns.TypeA, dns.TypePTR} {
				got, want := new(dns.Msg), new(dns.Msg)
				q := question(name+".", kind).Question[0]
				if a, b := told.answer(q, got), whole.answer(q, want); a != b || got.Rcode != want.Rcode || !sameAnswers(got.Answer, want.Answer) {
					t.Fatalf("%s: %v %v\nwith\n%v\nwant %v %v", name, a, got, left, b, want)
				}
			}
		}
	})
}

func sameAnswers(a, b []dns.RR) bool {
	text := func(list []dns.RR) (out []string) {
		for _, r := range list {
			out = append(out, r.String())
		}
		slices.Sort(out)
		return out
	}
	return slices.Equal(text(a), text(b))
}
