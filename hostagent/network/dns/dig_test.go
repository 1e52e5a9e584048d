package dns

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
	"github.com/micacloud/mica/proto/zone"
)

// TestDigInAVPC asks with BIND's client from a guest's namespace.
//
//testrun:covers hostagent/internal
func TestDigInAVPC(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	testkit.NeedProgram(t, "dig")
	var index zone.Index
	add := func(name, recordType string, values ...string) {
		set := &zone.Set{Zone: "Z", Name: name + "corp.test.", Type: uint32(dns.StringToType[recordType]), Ttl: 60}
		for _, value := range values {
			data, err := zone.Pack(recordType, value)
			require.NoError(t, err)
			set.Data = append(set.Data, data)
		}
		index.Replace(nil, set)
	}
	var many []string
	for i := range 200 {
		many = append(many, fmt.Sprint("10.1.0.", i))
	}
	add("", "SOA", "ns.test. h.test. 1 2 3 4 30")
	add("db.eu.", "A", "10.0.0.1")
	add("*.apps.", "CNAME", "one.corp.test.")
	add("one.", "CNAME", "db.eu.corp.test.")
	add("dangling.", "CNAME", "none.corp.test.")
	add("out.", "CNAME", "www.example.org.")
	add("ad.", "NS", "ns.example.org.")
	add("some.", "A", many[:50]...)
	add("many.", "A", many...)

	w, vpcs, vpc := newWorld(t), &fakeVPCs{}, newVPC(testVPC)
	vpc.Zones = []*agentpb.HostedZone{{Id: "Z", Name: "corp.test.", Private: true}}
	vpcs.set(vpc)
	vpcs.set(newVPC("vpc-twin"))
	w.records = index.Node
	w.serve(t, vpcs, newResolver(t).addr)
	w.wait(t, w.guest)
	w.wait(t, w.twin)

	const soa = `.*AUTHORITY SECTION: corp.test. 30 IN SOA`
	cases := map[string]string{
		"+noedns some.corp.test":                   `Truncated, retrying in TCP mode.*ANSWER: 50,`,
		"some.corp.test":                           `ANSWER: 50,.*udp: 1232.*\(UDP\)`,
		"many.corp.test":                           `Truncated, retrying in TCP mode.*ANSWER: 200,`,
		"+edns=1 +noednsnegotiation corp.test SOA": "status: BADVERS",
		"corp.test AXFR":                           "Transfer failed",
	}
	for question, want := range map[string]string{
		"db.eu.corp.test":    `NOERROR.* qr aa rd ra;.* db.eu.corp.test. 60 IN A 10.0.0.1`,
		"db.eu.corp.test MX": `NOERROR.*ANSWER: 0,` + soa,
		"eu.corp.test":       `NOERROR.*ANSWER: 0,` + soa, // an empty non-terminal
		"us.corp.test":       `NXDOMAIN.*ANSWER: 0,` + soa,
		"a.b.apps.corp.test": `NOERROR.* a.b.apps.corp.test. 60 IN CNAME one.corp.test. one.corp.test. 60 IN CNAME .* IN A 10.0.0.1`,
		"dangling.corp.test": `NXDOMAIN.*ANSWER: 1,` + soa,
		"out.corp.test":      `NOERROR.*CNAME www.example.org. www.example.org. \d+ IN A `,
		"x.ad.corp.test":     `NXDOMAIN.*flags: qr rd ra\b`, // from the host's resolver
	} {
		cases["+notcp "+question], cases["+tcp "+question] = want+`.*\(UDP\)`, want+`.*\(TCP\)`
	}
	dig := []string{"dig", "-r", "@172.31.0.2", "+time=20"}
	for args, want := range cases {
		out, _ := w.guest.Command(t.Context(), append(dig, strings.Fields(args)...)...).CombinedOutput()
		if !regexp.MustCompile(want).MatchString(strings.Join(strings.Fields(string(out)), " ")) {
			t.Errorf("dig %s does not print %s:\n%s", args, want, out)
		}
	}
	out, err := w.twin.Command(t.Context(), append(dig, "db.eu.corp.test")...).CombinedOutput()
	if err != nil || strings.Contains(string(out), "10.0.0.1") {
		t.Errorf("in another VPC: %v\n%s", err, out)
	}
}
