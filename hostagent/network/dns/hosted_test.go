package dns

import (
	"net/netip"
	"path/filepath"
	"strings"
	"testing"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
	"github.com/micacloud/mica/proto/zone"
)

const balancerName = "web-1.elb.eu-central-1."

// hostedHandler answers for a VPC with hosted zones. Without resolvers, every other name fails.
func hostedHandler(t testing.TB, resolvers ...string) *handler {
	v := newVPC(testVPC, "ip-172-31-0-5", "172.31.0.5", "ip-172-31-0-6", "172.31.0.6")
	v.CloudDomains, v.PublicDomain = []string{"cloud.example.net"}, "eu-central-1.compute.amazonaws.com"
	for _, subnet := range []string{"172.31.0.", "172.31.1."} {
		v.Names = append(v.Names, &agentpb.Name{
			Ip: subnet + "9", PublicName: balancerName + "amazonaws.com", AffinityPercent: 100, AffinitySubnets: []string{subnet + "0/24"},
		})
	}
	var index zone.Index
	add := func(name string, private bool, records ...string) {
		z := &agentpb.HostedZone{Id: string(rune('A' + len(v.Zones))), Name: name, Private: private}
		v.Zones = append(v.Zones, z)
		for _, record := range append(records, name+" SOA ns.test. h.test. 1 2 3 4 5") {
			fields := strings.SplitN(record, " ", 3)
			data, err := zone.Pack(fields[1], fields[2])
			require.NoError(t, err)
			index.Replace(nil, &zone.Set{Zone: z.Id, Name: fields[0], Type: uint32(dns.StringToType[fields[1]]), Ttl: 60, Data: [][]byte{data}})
		}
	}
	add("internal.", true, "*.internal. A 10.0.0.1", "db.corp.internal. A 10.0.0.2", API+". A 10.6.6.6")
	add("corp.internal.", true, "www.corp.internal. CNAME ip-172-31-0-5."+domain+".", "out.corp.internal. CNAME www.example.org.",
		"lb.corp.internal. CNAME "+balancerName+"cloud.example.net.", "ad.corp.internal. NS ns.example.org.")
	add("31.172.in-addr.arpa.", true, "5.0.31.172.in-addr.arpa. PTR www.corp.internal.")
	add("example.net.", false, "www.example.net. A 10.0.0.3", "a.split.example.net. A 10.0.0.4")
	add("split.example.net.", true)
	add("deep.split.example.net.", false, "deep.split.example.net. A 10.0.0.5")
	v.Zones = append(v.Zones, &agentpb.HostedZone{Id: "late", Name: "late.test.", Private: true})
	h := &handler{
		zones: &zones{}, vpc: func() *agentpb.VPC { return v }, records: index.Node, cache: newCache(), ctx: t.Context(),
		upstream: newUpstream(resolvers, filepath.Join(t.TempDir(), "none")),
	}
	h.zones.update(v, noNews)
	return h
}

var hostedAnswers = []struct{ question, want string }{
	{"x.internal A", "NOERROR 10.0.0.1"},
	{"db.corp.internal A", "NXDOMAIN corp.internal."}, // the more specific zone lacks it
	{"www.corp.internal A", "NOERROR ip-172-31-0-5." + domain + ". 172.31.0.5"},
	{"ip-172-31-0-6." + domain + " A", "NOERROR 172.31.0.6"},
	{"ip-172-31-0-7." + domain + " A", "NXDOMAIN " + domain + "."},
	{API + " A", "NOERROR 169.254.169.254"},
	{"files." + API + " A", "NOERROR 169.254.169.254"},
	{"my.files.s3." + API + " A", "NOERROR 169.254.169.254"},
	{"5.0.31.172.in-addr.arpa PTR", "NOERROR www.corp.internal."},
	{"6.0.31.172.in-addr.arpa PTR", "NOERROR ip-172-31-0-6." + domain + "."},
	{"www.example.net A", "NOERROR 10.0.0.3"},
	{"www.example.net MX", "NOERROR example.net."},
	{"a.split.example.net A", "NXDOMAIN split.example.net."},
	{"deep.split.example.net A", "NXDOMAIN split.example.net."}, // a private zone hides public zones
	{balancerName + "cloud.example.net A", "NOERROR 172.31.1.9"},
	{balancerName + "cloud.example.net TXT", "NOERROR cloud.example.net."},
	{"lb.corp.internal A", "NOERROR " + balancerName + "cloud.example.net. 172.31.1.9"},
	{"ec2-198-19-0-7.eu-central-1.compute.cloud.example.net A", "NOERROR 198.19.0.7"},
	{"x.late.test A", "SERVFAIL"},
	// These go to the host's resolvers.
	{"x.ad.corp.internal A", "SERVFAIL"},
	{"other-2.elb.eu-central-1.cloud.example.net A", "SERVFAIL"},
	{zone.ChallengePrefix + "0.example.net TXT", "SERVFAIL"},
}

func hostedQuestion(text string) *dns.Msg {
	name, qtype, _ := strings.Cut(text, " ")
	return question(name+".", dns.StringToType[qtype])
}

func TestHostedZones(t *testing.T) {
	h := hostedHandler(t)
	for _, c := range hostedAnswers {
		q := hostedQuestion(c.question)
		m := h.answer(q, guestENI)
		h.preferZone(m, netip.MustParseAddr("172.31.1.5"))
		got, owner := []string{dns.RcodeToString[m.Rcode]}, q.Question[0].Name
		for _, rr := range m.Answer {
			if rr.Header().Name != owner {
				t.Errorf("%s: %v is not about %s", c.question, rr, owner)
			}
			owner = dns.Field(rr, 1)
			got = append(got, owner)
		}
		for _, rr := range m.Ns {
			got = append(got, rr.Header().Name)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %s, want %s", c.question, got, c.want)
		}
	}
}

func TestCNAMELeavesTheZone(t *testing.T) {
	upstream := newResolver(t)
	m := hostedHandler(t, upstream.addr).answer(hostedQuestion("out.corp.internal A"), guestENI)
	if m.Rcode != dns.RcodeSuccess || len(m.Answer) < 2 || m.Answer[len(m.Answer)-1].Header().Rrtype != dns.TypeA || upstream.asked.Load() != 1 {
		t.Errorf("after %d questions to the host's resolver: %v", upstream.asked.Load(), m)
	}
}

// FuzzHostedZones: whatever a guest sends gets a well-formed answer.
func FuzzHostedZones(f *testing.F) {
	h := hostedHandler(f)
	for _, c := range hostedAnswers {
		b, _ := hostedQuestion(c.question).Pack()
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var q dns.Msg
		if q.Unpack(b) != nil {
			return
		}
		m := h.answer(&q, guestENI)
		h.preferZone(m, netip.MustParseAddr("172.31.1.5"))
		if _, err := m.Pack(); err != nil || m.Id != q.Id {
			t.Fatalf("%v\ngot %v:\n%v", &q, err, m)
		}
	})
}

// TestGuestsAreWhereTheirRegionIs also shows that a health check decides on a host, which never asks for a leader.
func TestGuestsAreWhereTheirRegionIs(t *testing.T) {
	sets := []*zone.Set{
		{Policy: agentpb.RecordSet_LOCATION, Place: &zone.Place{Country: "DE"}, Checked: true, Data: [][]byte{{10, 0, 0, 1}}},
		{Policy: agentpb.RecordSet_DEFAULT_LOCATION, Data: [][]byte{{10, 0, 0, 2}}},
	}
	for _, set := range sets {
		set.Type = uint32(dns.TypeA)
	}
	h := hostedHandler(t)
	h.records = func(string, string) ([]*zone.Set, bool) { return sets, true }

	for want, place := range map[string]*zone.Place{"10.0.0.1": {Continent: "EU", Country: "DE"}, "10.0.0.2": nil} {
		for _, z := range h.vpc().Zones {
			z.ClientPlace = place
		}
		if m := h.answer(hostedQuestion("example.net A"), guestENI); len(m.Answer) != 1 || dns.Field(m.Answer[0], 1) != want {
			t.Errorf("a guest in %v got %v, want %s", place, m, want)
		}
	}
}
