package dns

import (
	"testing"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
	"github.com/micacloud/mica/proto/zone"
)

// TestAliasLeavesTheZone: the VPC's region selects an alias, whose target the host's resolver is asked for once.
func TestAliasLeavesTheZone(t *testing.T) {
	upstream := newResolver(t)
	h := hostedHandler(t, upstream.addr)
	h.vpc().Region = "eu-central-1"
	h.records = func(string, string) ([]*zone.Set, bool) {
		return []*zone.Set{
			{Type: 1, Policy: agentpb.RecordSet_NEAREST, SetIdentifier: "a", Region: "us-east-1", Data: [][]byte{{10, 0, 0, 1}}},
			{Type: 1, Policy: agentpb.RecordSet_NEAREST, SetIdentifier: "b", Region: "eu-central-1", OutsideAlias: "www.example.org."},
		}, true
	}
	for _, name := range []string{"a.internal", "b.internal"} {
		m := h.answer(hostedQuestion(name+" A"), guestENI)
		if len(m.Answer) != 1 || m.Answer[0].Header().Name != name+"." || dns.Field(m.Answer[0], 1) != "192.88.99.80" || upstream.asked.Load() != 1 {
			t.Errorf("after %d questions to the host's resolver: %v", upstream.asked.Load(), m)
		}
	}
	if m := AliasResolver(t.Context(), []string{upstream.addr})("www.example.org.", dns.TypeA); len(m.Answer) != 1 {
		t.Errorf("the listener's resolver returned %v", m)
	}
}
