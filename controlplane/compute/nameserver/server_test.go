package nameserver_test

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	account  = "111111111111"
	stranger = "222222222222"
	balancer = "arn:aws:elasticloadbalancing:eu-1:111111111111:loadbalancer/net/web/00000000000000ab"
	// balancerName is followed by a domain.
	balancerName = "web-00000000000000ab.elb.eu-1."
)

// nowhere is the address of a client whose location does not matter.
var nowhere netip.Addr

func alias(name, recordType, zone, target string, evaluate bool) model.RecordSet {
	return model.RecordSet{Name: name, Type: recordType, Alias: model.RecordAlias{Zone: zone, Name: target, EvaluateHealth: evaluate}}
}

// cloud has the zone example.test, a load balancer with one target, and the domain cloud.test, which was old.test before.
func cloud(t testing.TB) (*store.Memory, *nameserver.Server) {
	db, owner, began := store.NewMemory(), model.Owned{Account: account, Region: "eu-1"}, time.Now()
	ns.Update(t, db, func(tx *store.Tx) error {
		forward := []model.ListenerAction{{Type: "forward", Groups: []model.WeightedGroup{{Group: "group", Weight: 1}}}}
		return errors.Join(nameserver.SetDomain(tx, "old.test"), nameserver.SetDomain(tx, "cloud.test"),
			store.LoadBalancers.Put(tx, &model.LoadBalancer{ID: balancer, Owned: owner, Name: "web", Type: model.BalancerNetwork, VPC: "vpc-1", DualStack: true}),
			store.Hosts.Put(tx, &model.Host{ID: "host-1", Edge: model.HostEdge{IPv6: model.HostIPv6{Mode: model.IPv6OutsideRouted}}}),
			store.BalancerNodes.Put(tx, &model.NetworkNode{ID: "node-1", Balancer: balancer, Interface: "eni-1", Host: "host-1", State: model.NATAvailable}),
			store.Interfaces.Put(tx, &model.Interface{
				ID: "eni-1", Owned: owner, VPC: "vpc-1", PrivateIP: netip.MustParseAddr("10.0.0.9"), PublicIP: netip.MustParseAddr("198.19.0.9"),
				IPv6: []model.IPv6Address{{IP: netip.MustParseAddr("2001:db8::9")}},
			}),
			store.Listeners.Put(tx, &model.Listener{ID: "listener", Balancer: balancer, Actions: forward}),
			store.TargetGroups.Put(tx, &model.TargetGroup{ID: "group", Owned: owner, Type: model.TargetIP}), setTarget(tx, "healthy"))
	})
	var many []string
	for i := range 200 {
		many = append(many, fmt.Sprint("10.1.0.", i))
	}
	ns.AddZone(t, db, model.HostedZone{ID: "Z1", Account: account, Name: "example.test.", Created: began},
		ns.Set("www.example.test.", "A", "10.0.0.1", "10.0.0.2"), ns.Set("www.example.test.", "AAAA", "2001:db8::1"),
		ns.Set("example.test.", "MX", "10 mail.example.test."), ns.Set("example.test.", "TXT", `"a \"b\"" "c\255"`),
		ns.Set("example.test.", "CAA", `0 issue "ca.test"`), ns.Set("example.test.", "SPF", `"v=spf1 -all"`),
		ns.Set("example.test.", "HTTPS", `1 . alpn="h2"`), ns.Set("_s.example.test.", "SVCB", `1 www.example.test. port="53"`),
		ns.Set("example.test.", "SSHFP", "4 1 AB"+strings.Repeat("0", 38)), ns.Set("_443._tcp.example.test.", "TLSA", "3 1 1 AB"),
		ns.Set("example.test.", "NAPTR", `1 2 "u" "sip" "!^.*$!x!" .`), ns.Set("9.example.test.", "PTR", "www.example.test."),
		ns.Set("_sip._udp.example.test.", "SRV", "1 2 5060 www.example.test."), ns.Set(`a\.b.example.test.`, "A", "10.0.0.3"),
		ns.Set("*.wild.example.test.", "A", "10.0.0.4"), ns.Set("x.taken.wild.example.test.", "A", "10.0.0.5"),
		ns.Set("*.to.example.test.", "CNAME", "one.example.test."), ns.Set("one.example.test.", "CNAME", "WWW.example.test."),
		ns.Set("out.example.test.", "CNAME", "elsewhere.invalid."), ns.Set("dangling.example.test.", "CNAME", "none.example.test."),
		ns.Set("loop.example.test.", "CNAME", "loop.example.test."), ns.Set("app.example.test.", "CNAME", balancerName+"cloud.test."),
		ns.Set("sub.example.test.", "NS", "ns.sub.example.test."), ns.Set("ns.sub.example.test.", "A", "10.0.0.53"),
		ns.Set("sub.example.test.", "DS", "1 13 1 0123456789012345678901234567890123456789"), ns.Set("many.example.test.", "A", many...),
		ns.Set("some.example.test.", "A", many[:50]...), ns.Set("given.example.test.", "NS", "ns.cloud.test."),
		ns.Set("shop.example.test.", "CNAME", "vendor.test."), ns.Set("team.example.test.", "CNAME", "given.example.test."),
		ns.Set("few.example.test.", "A", many[:20]...),
		alias("example.test.", "A", "Z1", "www.example.test.", false), alias("broken.example.test.", "A", "Z1", "none.example.test.", false),
		alias("k8s.example.test.", "A", "Z26RNL4JYFTOTI", balancerName+"amazonaws.com.", false),
		alias("lb.example.test.", "A", model.BalancerHostedZone, "dualstack."+balancerName+"amazonaws.com.", false),
		alias("lb.example.test.", "AAAA", model.BalancerHostedZone, balancerName+"cloud.test.", false))
	later := began.Add(time.Hour)
	ns.AddZone(t, db, model.HostedZone{ID: "Z2", Account: account, Name: "own.example.test.", Created: later}, ns.Set("own.example.test.", "A", "10.2.0.1"))
	ns.AddZone(t, db, model.HostedZone{ID: "Z3", Account: stranger, Name: "www.example.test.", Created: later}, ns.Set("www.example.test.", "A", "10.6.6.6"))
	ns.AddZone(t, db, model.HostedZone{ID: "Z4", Account: stranger, Name: "given.example.test.", Created: later}, ns.Set("given.example.test.", "A", "10.4.0.1"))
	ns.AddZone(t, db, model.HostedZone{ID: "Z5", Account: account, Name: "private.test.", Private: true, VPCs: []model.ZoneVPC{{ID: "vpc-1"}}},
		ns.Set("db.private.test.", "CNAME", "app.example.test."))
	ns.AddZone(t, db, model.HostedZone{ID: "Z6", Account: stranger, Name: "vendor.test."}, ns.Set("vendor.test.", "A", "10.6.6.6"))
	return db, &nameserver.Server{DB: db, Regions: []string{"eu-1"}}
}

func setTarget(tx *store.Tx, state string) error {
	return store.Targets.Put(tx, &model.Target{ID: "target", Group: "group", Target: "10.0.0.7", Seen: map[string]model.TargetSeen{"node-1": {State: state}}})
}

// answers are questions, and summaries of their answers: the code, "aa", and each section's records.
var answers = []struct{ question, want string }{
	{"www.example.test A", "NOERROR aa A 10.0.0.1, A 10.0.0.2"}, // not from the stranger's zone
	{"WwW.Example.TEST AAAA", "NOERROR aa AAAA 2001:db8::1"},
	{"example.test MX", "NOERROR aa MX 10 mail.example.test."},
	{"example.test TXT", `NOERROR aa TXT "a \"b\"" "c\255"`},
	{"example.test CAA", `NOERROR aa CAA 0 issue "ca.test"`},
	{"example.test SPF", `NOERROR aa SPF "v=spf1 -all"`},
	{"example.test HTTPS", `NOERROR aa HTTPS 1 . alpn="h2"`},
	{"example.test NAPTR", `NOERROR aa NAPTR 1 2 "u" "sip" "!^.*$!x!" .`},
	{"example.test NS", "NOERROR aa NS ns.cloud.test."},
	{"9.example.test PTR", "NOERROR aa PTR www.example.test."},
	{"_sip._udp.example.test SRV", "NOERROR aa SRV 1 2 5060 www.example.test."},
	{`a\.b.example.test A`, "NOERROR aa A 10.0.0.3"},
	{"b.example.test A", "NXDOMAIN aa; SOA example.test. 300"},
	{"www.example.test MX", "NOERROR aa; SOA example.test. 300"},
	{"_udp.example.test SRV", "NOERROR aa; SOA example.test. 300"}, // an empty non-terminal
	{"a.b.wild.example.test A", "NOERROR aa A 10.0.0.4"},
	{"a.wild.example.test TXT", "NOERROR aa; SOA example.test. 300"},
	{"wild.example.test A", "NOERROR aa; SOA example.test. 300"},
	{"taken.wild.example.test A", "NOERROR aa; SOA example.test. 300"},
	{"y.taken.wild.example.test A", "NXDOMAIN aa; SOA example.test. 300"},
	{"x.to.example.test AAAA", "NOERROR aa AAAA 2001:db8::1, CNAME WWW.example.test., CNAME one.example.test."},
	{"one.example.test CNAME", "NOERROR aa CNAME WWW.example.test."},
	{"one.example.test MX", "NOERROR aa CNAME WWW.example.test.; SOA example.test. 300"},
	{"out.example.test A", "NOERROR aa CNAME elsewhere.invalid."},
	{"dangling.example.test A", "NXDOMAIN aa CNAME none.example.test.; SOA example.test. 300"},
	{"loop.example.test A", "SERVFAIL aa CNAME loop.example.test."},
	{"x.sub.example.test A", "NOERROR; NS ns.sub.example.test.; A 10.0.0.53"},
	{"sub.example.test NS", "NOERROR; NS ns.sub.example.test.; A 10.0.0.53"},
	{"sub.example.test DS", "NOERROR aa DS 1 13 1 0123456789012345678901234567890123456789"},
	{"example.test A", "NOERROR aa A 10.0.0.1, A 10.0.0.2"},
	{"broken.example.test A", "NOERROR aa; SOA example.test. 300"},
	{"k8s.example.test A", "NOERROR aa A 198.19.0.9"},
	{"lb.example.test A", "NOERROR aa A 198.19.0.9"},
	{"lb.example.test AAAA", "NOERROR aa AAAA 2001:db8::9"},
	{"app.example.test A", "NOERROR aa A 198.19.0.9, CNAME " + balancerName + "cloud.test."},
	{"own.example.test A", "NOERROR aa A 10.2.0.1"},
	{"given.example.test A", "NOERROR aa A 10.4.0.1"},
	{"given.example.test DS", "NOERROR aa; SOA example.test. 300"},
	{"team.example.test A", "NOERROR aa A 10.4.0.1, CNAME given.example.test."},
	{"shop.example.test A", "NOERROR aa CNAME vendor.test."}, // not from the stranger's zone
	{"db.private.test A", "REFUSED"},
	{"elsewhere.invalid A", "REFUSED"},
	{balancerName + "amazonaws.com A", "NOERROR aa A 198.19.0.9"},
	{balancerName + "old.test A", "NOERROR aa A 198.19.0.9"},
	{balancerName + "cloud.test TXT", "NOERROR aa; SOA cloud.test. 5"},
	{"ec2-198-19-0-9.eu-1.compute.cloud.test A", "NOERROR aa A 198.19.0.9"},
	{"ec2-198-19-0-8.eu-1.compute.cloud.test A", "NXDOMAIN aa; SOA cloud.test. 5"},
	{"compute.cloud.test A", "NOERROR aa; SOA cloud.test. 5"},
	{"cloud.test SOA", "NOERROR aa SOA cloud.test. 60"},
	{"s3.amazonaws.com A", "REFUSED"},
}

func summary(m *dns.Msg) string {
	out := dns.RcodeToString[m.Rcode]
	if m.Authoritative {
		out += " aa"
	}
	if m.RecursionAvailable {
		out += " ra"
	}
	for i, section := range [][]dns.RR{m.Answer, m.Ns, m.Extra} {
		var texts []string
		for _, rr := range section {
			switch h := rr.Header(); h.Rrtype {
			case dns.TypeOPT:
			case dns.TypeSOA:
				texts = append(texts, fmt.Sprint("SOA ", h.Name, " ", h.Ttl))
			default:
				texts = append(texts, dns.TypeToString[h.Rrtype]+" "+strings.TrimPrefix(rr.String(), h.String()))
			}
		}
		slices.Sort(texts)
		if texts != nil {
			out += []string{" ", "; ", "; "}[i] + strings.Join(texts, ", ")
		}
	}
	return out
}

func question(text string) *dns.Msg {
	name, qtype, _ := strings.Cut(text, " ")
	return new(dns.Msg).SetQuestion(name+".", dns.StringToType[qtype])
}

func exchange(t *testing.T, network, address string, q *dns.Msg) *dns.Msg {
	t.Helper()
	m, _, err := (&dns.Client{Net: network, Timeout: time.Minute}).Exchange(q, address)
	if err != nil {
		t.Fatalf("%v over %s: %v", q.Question, network, err)
	}
	return m
}

func TestAnswers(t *testing.T) {
	_, server := cloud(t)
	address := ns.Serve(t, server)
	for _, network := range []string{"udp", "tcp"} {
		for _, c := range answers {
			q := question(c.question)
			m := exchange(t, network, address, q)
			if got := summary(m); got != c.want {
				t.Errorf("%s over %s:\n got %s\nwant %s", c.question, network, got, c.want)
			}
			if len(m.Answer) > 0 && m.Answer[0].Header().Name != q.Question[0].Name {
				t.Errorf("%s is answered for %s", c.question, m.Answer[0].Header().Name)
			}
		}
	}
}

// TestDig asks the same questions with BIND's client, whose parser is not ours.
//
//testrun:covers controlplane/compute/nameserver
func TestDig(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	testkit.NeedProgram(t, "dig")
	_, server := cloud(t)
	host, port, _ := net.SplitHostPort(ns.Serve(t, server))
	dig := func(args string) string {
		out, _ := exec.Command("dig", append([]string{"-r", "@" + host, "-p", port, "+time=20"}, strings.Fields(args)...)...).CombinedOutput()
		return string(out)
	}
	header := regexp.MustCompile(`(?s)status: (\w+).*?flags: ([a-z ]+);`)
	for i := range 2 * len(answers) {
		c, transport := answers[i/2], []string{"+notcp", "+tcp"}[i%2]
		out, m := dig(transport+" "+c.question), new(dns.Msg)
		found := header.FindStringSubmatch(out)
		if found == nil || strings.Contains(out, "malformed") {
			t.Fatalf("dig %s:\n%s", c.question, out)
		}
		m.Rcode, m.Authoritative = dns.StringToRcode[found[1]], strings.Contains(found[2], "aa")
		for name, section := range map[string]*[]dns.RR{"ANSWER": &m.Answer, "AUTHORITY": &m.Ns, "ADDITIONAL": &m.Extra} {
			_, text, _ := strings.Cut(out, ";; "+name+" SECTION:\n")
			text, _, _ = strings.Cut(text, "\n\n")
			parser := dns.NewZoneParser(strings.NewReader(text+"\n"), ".", "")
			for rr, ok := parser.Next(); ok; rr, ok = parser.Next() {
				*section = append(*section, rr)
			}
		}
		if got := summary(m); got != c.want {
			t.Errorf("dig %s:\n got %s\nwant %s\n%s", c.question, got, c.want, out)
		}
	}
	for args, want := range map[string]string{
		"many.example.test A":                       `(?s)Truncated, retrying in TCP mode.*ANSWER: 200,`,
		"example.test AXFR":                         "Transfer failed",
		"+edns=1 +noednsnegotiation example.test A": "status: BADVERS",
		"+dnssec example.test A":                    "EDNS: version: 0, flags: do; udp: 1232",
		"version.bind TXT CH":                       "status: REFUSED",
		"example.test SSHFP":                        `SSHFP\s+4 1 AB0`,
		"_443._tcp.example.test TLSA":               `TLSA\s+3 1 1 AB`,
		"_s.example.test SVCB":                      `SVCB\s+1 www.example.test. port=53`,
	} {
		if out := dig(args); !regexp.MustCompile(want).MatchString(out) {
			t.Errorf("dig %s does not print %s:\n%s", args, want, out)
		}
	}
}

func TestSizesAndRefusals(t *testing.T) {
	_, server := cloud(t)
	address := ns.Serve(t, server)
	if m := exchange(t, "udp", address, question("some.example.test A")); !m.Truncated || m.IsEdns0() != nil {
		t.Errorf("50 addresses without EDNS: %v", m)
	}
	large := question("some.example.test A").SetEdns0(4096, false)
	if m := exchange(t, "udp", address, large); m.Truncated || len(m.Answer) != 50 {
		t.Errorf("50 addresses with EDNS: %v", m)
	}
	if m := exchange(t, "udp", address, question("many.example.test A").SetEdns0(4096, false)); !m.Truncated || len(m.Answer) > 0 || m.IsEdns0() == nil {
		t.Errorf("200 addresses over UDP: %v", m)
	}
	if m := exchange(t, "tcp", address, question("many.example.test A")); m.Truncated || len(m.Answer) != 200 {
		t.Errorf("200 addresses over TCP: %v", m)
	}
	testkit.Wait(t, time.Minute, "a flood of large answers to be truncated", func() bool {
		for range 200 {
			if m := exchange(t, "udp", address, question("few.example.test A")); m.Truncated {
				return len(m.Answer) == 0
			}
		}
		return false
	})
	for _, text := range []string{"example.test AXFR", "example.test IXFR"} {
		if got := summary(exchange(t, "tcp", address, question(text))); got != "REFUSED" {
			t.Errorf("%s: %s", text, got)
		}
	}
}

// TestRouting follows health checks and a load balancer's targets through the routing policies.
func TestRouting(t *testing.T) {
	db, server := cloud(t)
	routed := func(set model.RecordSet, policy, id string, weight int, check string) model.RecordSet {
		set.Policy, set.SetIdentifier, set.Weight, set.HealthCheck = policy, id, weight, check
		if policy == model.RoutingFailover {
			set.Failover = id
		}
		return set
	}
	a := func(label, address string) model.RecordSet { return ns.Set(label+".example.test.", "A", address) }
	ns.Put(t, db, "Z1",
		routed(a("w", "10.0.0.1"), model.RoutingWeighted, "1", 3, "one"), routed(a("w", "10.0.0.2"), model.RoutingWeighted, "2", 1, "two"),
		routed(a("z", "10.0.0.1"), model.RoutingWeighted, "1", 9, "one"), routed(a("z", "10.0.0.2"), model.RoutingWeighted, "2", 0, ""),
		routed(a("f", "10.0.0.1"), model.RoutingFailover, "PRIMARY", 0, "one"), routed(a("f", "10.0.0.2"), model.RoutingFailover, "SECONDARY", 0, "two"),
		routed(a("m", "10.0.0.1"), model.RoutingMultivalue, "1", 0, "one"), routed(a("m", "10.0.0.2"), model.RoutingMultivalue, "2", 0, "two"),
		routed(alias("tree.example.test.", "A", "Z1", "f.example.test.", true), model.RoutingFailover, "PRIMARY", 0, ""),
		routed(a("tree", "10.0.0.3"), model.RoutingFailover, "SECONDARY", 0, ""),
		routed(alias("site.example.test.", "A", model.BalancerHostedZone, balancerName+"amazonaws.com.", true), model.RoutingFailover, "PRIMARY", 0, ""),
		routed(a("site", "10.0.0.3"), model.RoutingFailover, "SECONDARY", 0, ""))
	for i := range 12 {
		ns.Put(t, db, "Z1", routed(a("dozen", fmt.Sprint("10.0.1.", i)), model.RoutingMultivalue, fmt.Sprint(i), 0, ""))
	}
	const draws = 1000
	seen := func(label string) map[string]int {
		out := map[string]int{}
		for range draws {
			out[strings.ReplaceAll(strings.TrimPrefix(summary(server.Answer(question(label+".example.test A"), nowhere)), "NOERROR aa A "), "10.0.0.", "")]++
		}
		return out
	}
	for _, c := range []struct {
		one, two bool
		target   string
		want     map[string]string // the answers that occur, by label
	}{
		{true, true, "healthy", map[string]string{"w": "1|2", "z": "1", "f": "1", "m": "1, A 2", "tree": "1", "site": "198.19.0.9"}},
		{false, true, "unhealthy", map[string]string{"w": "2", "z": "2", "f": "2", "m": "2", "tree": "2", "site": "3"}},
		{false, false, "healthy", map[string]string{"w": "1|2", "z": "2", "f": "1", "m": "1, A 2", "tree": "3", "site": "198.19.0.9"}},
	} {
		ns.Update(t, db, func(tx *store.Tx) (err error) {
			for id, healthy := range map[string]bool{"one": c.one, "two": c.two} {
				err = errors.Join(err, store.DNSHealthChecks.Put(tx, &model.DNSHealthCheck{ID: id, CallerReference: id, Type: model.CheckTCP}),
					store.DNSHealth.Put(tx, &model.DNSHealth{ID: id, Healthy: healthy}))
			}
			return errors.Join(err, setTarget(tx, c.target))
		})
		for label, want := range c.want {
			got := seen(label)
			if occur := strings.Split(want, "|"); len(got) != len(occur) || slices.ContainsFunc(occur, func(a string) bool { return got[a] == 0 }) {
				t.Errorf("%s with checks %v and %v and a target that is %s: %v, want %s", label, c.one, c.two, c.target, got, want)
			}
		}
	}
	if got := seen("w")["1"]; got < 650 || got > 850 { // more than seven standard deviations
		t.Errorf("the set with three quarters of the weight gave %d of %d answers", got, draws)
	}
	if m := server.Answer(question("dozen.example.test A"), nowhere); len(m.Answer) != 8 {
		t.Errorf("12 multivalue sets: %v", m)
	}
}

func TestChangesAreAnsweredAtOnce(t *testing.T) {
	db, server := cloud(t)
	for _, address := range []string{"10.0.0.1", "10.0.0.2"} {
		server.Answer(question("new.example.test A"), nowhere)
		ns.Put(t, db, "Z1", ns.Set("new.example.test.", "A", address))
		if got := summary(server.Answer(question("new.example.test A"), nowhere)); got != "NOERROR aa A "+address {
			t.Errorf("after a change to %s: %s", address, got)
		}
	}
}

func TestAddressesOfAVPC(t *testing.T) {
	db, _ := cloud(t)
	for _, c := range []struct{ vpc, account, name, want string }{
		{"vpc-1", account, "db.private.test", "[10.0.0.9] "},
		{"vpc-2", account, "db.private.test", "[] db.private.test."},
		{"vpc-2", account, "app.example.test", "[198.19.0.9] "},
		{"vpc-2", account, "out.example.test", "[] elsewhere.invalid."},
		{"vpc-3", stranger, "app.example.test", "[] app.example.test."},
	} {
		addresses, outside := nameserver.Addresses(db.Stale(), &model.VPC{ID: c.vpc, Owned: model.Owned{Account: c.account}}, c.name, dns.TypeA)
		if got := fmt.Sprint(addresses, " ", outside); got != c.want {
			t.Errorf("%s in %s: %q, want %q", c.name, c.vpc, got, c.want)
		}
	}
}

// datagram is the socket of one UDP question.
type datagram struct {
	dns.ResponseWriter
	sent []byte
	err  error
}

func (d *datagram) RemoteAddr() net.Addr { return &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)} }

func (d *datagram) WriteMsg(m *dns.Msg) error {
	d.sent, d.err = m.Pack()
	return d.err
}

// FuzzListener: any message gets a well-formed answer that fits a datagram, and nothing of a private zone.
func FuzzListener(f *testing.F) {
	_, server := cloud(f)
	for i, c := range answers {
		q := question(c.question)
		if i%2 == 0 {
			q.SetEdns0(uint16(100*i), true)
		}
		b, _ := q.Pack()
		f.Add(b)
	}
	f.Add(make([]byte, 12))
	located, _ := withSubnet("www", "2001:db8:1::/56").Pack()
	f.Add(located)
	f.Fuzz(func(t *testing.T, b []byte) {
		var q, m dns.Msg
		if q.Unpack(b) != nil {
			return
		}
		socket := new(datagram)
		server.ServeDNS(socket, &q)
		if err := errors.Join(socket.err, m.Unpack(socket.sent)); err != nil || len(socket.sent) > 1232 || m.Id != q.Id || !m.Response {
			t.Fatalf("%v\ngot %d bytes, %v:\n%v", &q, len(socket.sent), err, &m)
		}
		for _, rr := range slices.Concat(m.Answer, m.Ns) {
			if dns.IsSubDomain("private.test.", rr.Header().Name) {
				t.Fatalf("%v\nreveals %v", &q, rr)
			}
		}
	})
}
