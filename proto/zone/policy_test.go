package zone

import (
	"fmt"
	"strings"
	"testing"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestNearestRegion(t *testing.T) {
	var x Index
	for i, region := range []string{"ap-south-1", "eu-north-1", "eu-west-1-lz-1", "eu-west-1", "us-east-1", "us-east-2"} {
		x.Replace(nil, &Set{
			Zone: "Z", Name: "z.", Type: 1, Data: [][]byte{{10, 0, 0, byte(i)}}, Policy: agentpb.RecordSet_NEAREST,
			SetIdentifier: fmt.Sprint(i), Region: region, Unhealthy: region == "us-east-1",
		})
	}
	for client, want := range map[string]string{
		"eu-west-1": "10.0.0.3", "eu-west-3": "10.0.0.2", "eu-south-1": "10.0.0.1", "us-east-1": "10.0.0.5", "home": "10.0.0.0",
	} {
		z := open(&x)
		z.Region = client
		if got := z.Lookup("z.", dns.TypeA).Answer; len(got) != 1 || dns.Field(got[0], 1) != want {
			t.Errorf("a client in %s got %v, want %s", client, got, want)
		}
	}
}

func TestAliasToAnOutsideName(t *testing.T) {
	var x Index
	soa, _ := Pack("SOA", "ns.z. h.z. 1 2 3 4 5")
	x.Replace(nil, &Set{Zone: "Z", Name: "z.", Type: uint32(dns.TypeSOA), Data: [][]byte{soa}})
	x.Replace(nil, &Set{Zone: "Z", Name: "z.", Type: 1, OutsideAlias: "cdn.test."})
	x.Replace(nil, &Set{Zone: "Z", Name: "www.z.", Type: 1, Alias: "z."})
	for _, c := range []struct {
		rcode          int
		upstream, want string
	}{
		{dns.RcodeSuccess, "cdn.test. 900 A 10.0.0.1", "NOERROR [www.z. 60 IN A 10.0.0.1] 0"},
		{dns.RcodeSuccess, "cdn.test. 7 CNAME edge.test.\nedge.test. 900 A 10.0.0.1", "NOERROR [www.z. 7 IN A 10.0.0.1] 0"},
		{dns.RcodeNameError, "", "NOERROR [] 1"},
		{dns.RcodeServerFailure, "", "SERVFAIL [] 0"},
	} {
		found := &dns.Msg{MsgHdr: dns.MsgHdr{Rcode: c.rcode}}
		for line := range strings.Lines(c.upstream) {
			rr, _ := dns.NewRR(line)
			found.Answer = append(found.Answer, rr)
		}
		z := open(&x)
		z.Upstream = func(name string, qtype uint16) *dns.Msg {
			if name != "cdn.test." || qtype != dns.TypeA {
				t.Errorf("the resolver was asked for %s, type %d", name, qtype)
			}
			return found
		}
		result := z.Lookup("www.z.", dns.TypeANY)
		got := strings.ReplaceAll(fmt.Sprint(dns.RcodeToString[result.Rcode], " ", result.Answer, len(result.Ns)), "\t", " ")
		if got != c.want {
			t.Errorf("%q: got %s, want %s", c.upstream, got, c.want)
		}
	}
}
