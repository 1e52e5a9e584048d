package nameserver_test

import (
	"fmt"
	"net"
	"net/netip"
	"os/exec"
	"strings"
	"testing"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/compute/geolocation"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/testkit"
)

const networks = `
198.18.0.0/16    DE     52.5  13.4
198.18.7.0/24    FR
198.19.0.0/17    US-WA  47.6  -122.3
198.19.128.0/17  US-NY  40.7  -74.0
203.0.113.0/24   JP
10.1.0.0/16      US-WA
127.0.0.0/8      DE
2001:db8:1::/48  US-WA
region:home-1    DE-BY  48.1  11.6
`

// located returns a TXT set whose value is its identifier.
func located(label, policy, id string, l model.RecordLocation) model.RecordSet {
	set := ns.Set(label+".geo.test.", "TXT", `"`+id+`"`)
	set.Policy, set.SetIdentifier, set.Location = policy, id, l
	return set
}

// world has the zone geo.test, and the data of networks.
func world(t testing.TB) (*store.Memory, *nameserver.Server) {
	type at = model.RecordLocation
	const area, latency, near = model.RoutingGeolocation, model.RoutingLatency, model.RoutingGeoproximity
	washington := located("www", area, "washington", at{Country: "US", Subdivision: "WA"})
	washington.HealthCheck = "check"

	db := store.NewMemory()
	ns.AddZone(t, db, model.HostedZone{ID: "Z", Account: account, Name: "geo.test."},
		washington,
		located("www", area, "usa", at{Country: "US"}),
		located("www", area, "germany", at{Country: "DE"}),
		located("www", area, "europe", at{Continent: "EU"}),
		located("www", area, "default", at{Country: "*"}),
		located("only", area, "germany", at{Country: "DE"}),
		located("fast", latency, "home", at{Region: "home-1"}),
		located("fast", latency, "virginia", at{Region: "us-east-1"}),
		located("fast", latency, "oregon", at{Region: "us-west-2"}),
		located("fast", latency, "tokyo", at{Region: "ap-northeast-1"}),
		located("near", near, "chicago", at{Latitude: "41.88", Longitude: "-87.63"}),
		located("near", near, "denver", at{Latitude: "39.74", Longitude: "-104.99"}),
		ns.Set("plain.geo.test.", "TXT", `"plain"`),
		ns.Set("to.geo.test.", "CNAME", "www.geo.test."),
		alias("geo.test.", "TXT", "Z", "www.geo.test.", false))
	ns.Locate(t, db, networks)

	return db, &nameserver.Server{DB: db, Regions: []string{"home-1"}}
}

// withSubnet returns a question for the TXT record of a label, with a Client Subnet option unless subnet is empty.
func withSubnet(label, subnet string) *dns.Msg {
	q := question(strings.TrimPrefix(label+".geo.test TXT", "."))
	if subnet == "" {
		return q
	}

	prefix := netip.MustParsePrefix(subnet)
	option := &dns.EDNS0_SUBNET{Code: dns.EDNS0SUBNET, Family: 1, SourceNetmask: uint8(prefix.Bits()), Address: prefix.Addr().AsSlice()}
	if prefix.Addr().Is6() {
		option.Family = 2
	}
	q.SetEdns0(1232, false).IsEdns0().Option = []dns.EDNS0{option}
	return q
}

// choice returns the last text of an answer, or else its code, and then the answer's options.
func choice(m *dns.Msg) string {
	out := dns.RcodeToString[m.Rcode]
	if len(m.Answer) > 0 && m.Rcode == dns.RcodeSuccess {
		out = dns.Field(m.Answer[len(m.Answer)-1], 1)
	}

	if opt := m.IsEdns0(); opt != nil {
		for _, option := range opt.Option {
			out += " " + option.String()
		}
	}
	return out
}

func TestAnswersByLocation(t *testing.T) {
	_, server := world(t)
	for _, c := range []struct{ reason, label, resolver, subnet, want string }{
		{"a subdivision comes before its country", "www", "198.19.0.1", "", "washington"},
		{"a country without a record for the subdivision", "www", "198.19.200.1", "", "usa"},
		{"a country comes before its continent", "www", "198.18.0.1", "", "germany"},
		{"a continent", "www", "198.18.7.1", "", "europe"},
		{"a known place without a record", "www", "203.0.113.1", "", "default"},
		{"an unknown place", "www", "198.51.100.1", "", "default"},
		{"no default record", "only", "203.0.113.1", "", "NOERROR"},
		{"IPv6", "www", "2001:db8:1::53", "", "washington"},
		{"IPv4 on an IPv6 socket", "www", "::ffff:198.18.0.1", "", "germany"},
		{"an alias", "", "198.18.0.1", "", "germany"},

		{"the subnet comes before the resolver", "www", "198.18.0.1", "198.19.1.0/24", "washington 198.19.1.0/24/17"},
		{"the scope excludes the French network", "www", "", "198.18.5.0/24", "germany 198.18.5.0/24/23"},
		{"the subnet is too short to tell", "www", "", "198.18.0.0/16", "germany 198.18.0.0/16/22"},
		{"an IPv6 subnet", "www", "", "2001:db8:1:200::/56", "washington [2001:db8:1:200::]/56/48"},
		{"an unknown public subnet is not at its resolver", "www", "198.18.0.1", "198.51.100.0/24", "default 198.51.100.0/24/11"},
		{"an unknown private subnet is", "www", "198.18.0.1", "192.168.1.0/24", "germany 192.168.1.0/24/24"},
		{"a listed private subnet is not", "www", "198.18.0.1", "10.1.2.0/24", "washington 10.1.2.0/24/16"},
		{"the client has opted out", "www", "198.18.0.1", "0.0.0.0/0", "germany 0.0.0.0/0/0"},
		{"an answer for everybody", "plain", "", "198.19.1.0/24", "plain 198.19.1.0/24/0"},
		{"a name that does not exist", "none", "", "198.19.1.0/24", "NXDOMAIN 198.19.1.0/24/0"},
		{"the end of a CNAME chain decides", "to", "", "198.19.1.0/24", "washington 198.19.1.0/24/17"},
		{"an empty answer is not for everybody", "only", "", "198.19.1.0/24", "NOERROR 198.19.1.0/24/17"},

		{"by distance, in the west", "fast", "198.19.0.1", "", "oregon"},
		{"by distance, in the east", "fast", "198.19.200.1", "", "virginia"},
		{"the operator's region", "fast", "198.18.0.1", "", "home"},
		{"by country, without a position", "fast", "203.0.113.1", "", "tokyo"},
		{"an unknown client is in the first region", "fast", "198.51.100.1", "", "home"},
		{"by coordinates, in the west", "near", "198.19.0.1", "", "denver"},
		{"by coordinates, in the east", "near", "", "198.19.200.0/24", "chicago 198.19.200.0/24/17"},
	} {
		resolver, _ := netip.ParseAddr(c.resolver)
		if got := choice(server.Answer(withSubnet(c.label, c.subnet), resolver)); got != c.want {
			t.Errorf("%s: got %s, want %s", c.reason, got, c.want)
		}
	}
}

func TestInvalidClientSubnets(t *testing.T) {
	_, server := world(t)
	for reason, spoil := range map[string]func(*dns.OPT, *dns.EDNS0_SUBNET){
		"a scope":                func(_ *dns.OPT, o *dns.EDNS0_SUBNET) { o.SourceScope = 24 },
		"bits beyond the length": func(_ *dns.OPT, o *dns.EDNS0_SUBNET) { o.SourceNetmask = 20 },
		"two options":            func(opt *dns.OPT, o *dns.EDNS0_SUBNET) { opt.Option = append(opt.Option, o) },
	} {
		q := withSubnet("www", "198.19.1.0/24")
		spoil(q.IsEdns0(), q.IsEdns0().Option[0].(*dns.EDNS0_SUBNET))
		if got := choice(server.Answer(q, nowhere)); got != "FORMERR" {
			t.Errorf("%s: got %s", reason, got)
		}
	}
}

func TestSocketsGiveTheResolversAddress(t *testing.T) {
	_, server := world(t)
	address := ns.Serve(t, server)
	for _, network := range []string{"udp", "tcp"} {
		for subnet, want := range map[string]string{"": "germany", "198.19.1.0/24": "washington 198.19.1.0/24/17"} {
			if got := choice(exchange(t, network, address, withSubnet("www", subnet))); got != want {
				t.Errorf("%s with the subnet %q: got %s, want %s", network, subnet, got, want)
			}
		}
	}
}

func TestAnswersFollowTheDataAndTheHealth(t *testing.T) {
	db, server := world(t)
	expect := func(when, label, want string) {
		t.Helper()
		if got := choice(server.Answer(withSubnet(label, "198.19.1.0/24"), nowhere)); got != want {
			t.Errorf("%s, %s: got %s, want %s", when, label, got, want)
		}
	}
	expect("at first", "www", "washington 198.19.1.0/24/17")
	expect("at first", "fast", "oregon 198.19.1.0/24/17")

	setHealth(t, db, "check", false)
	expect("after a failure", "www", "usa 198.19.1.0/24/17")

	ns.Locate(t, db, "198.19.1.0/24 FR 48.9 2.4\nregion:home-1 AU -33.9 151.2")
	expect("with new data", "www", "europe 198.19.1.0/24/24")
	expect("with new data", "fast", "virginia 198.19.1.0/24/24")

	ns.Update(t, db, geolocation.Delete)
	expect("without data", "www", "default 198.19.1.0/24/0")
	expect("without data", "fast", "home 198.19.1.0/24/0")
}

// TestDigSendsAClientSubnet uses BIND's client, which builds and checks the option in its own way.
//
//testrun:covers controlplane/compute/nameserver
func TestDigSendsAClientSubnet(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	testkit.NeedProgram(t, "dig")
	_, server := world(t)
	host, port, _ := net.SplitHostPort(ns.Serve(t, server))

	for subnet, want := range map[string][2]string{
		"198.19.1.7/24":       {"washington", "198.19.1.0/24/17"},
		"2001:db8:1:200::/56": {"washington", "2001:db8:1:200::/56/48"},
		"0":                   {"germany", "0.0.0.0/0/0"},
	} {
		out, err := exec.Command("dig", "-r", "@"+host, "-p", port, "+time=20", "+subnet="+subnet, "www.geo.test", "TXT").CombinedOutput()
		if text := string(out); err != nil || !strings.Contains(text, fmt.Sprintf("%q", want[0])) || !strings.Contains(text, "CLIENT-SUBNET: "+want[1]) {
			t.Errorf("+subnet=%s: %v, want %s:\n%s", subnet, err, want, out)
		}
	}
}
