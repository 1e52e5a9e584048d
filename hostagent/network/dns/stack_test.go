package dns

import (
	"net/netip"
	"testing"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/internal/guest/stacksignal"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestCloudFormationsNameIsOnlyForStacks(t *testing.T) {
	const name = "cloudformation.eu-central-1.amazonaws.com."
	answer := func(vpc *agentpb.VPC, stack, name string) *dns.Msg {
		h := newHandler(t, vpc, newResolver(t).addr)
		h.boot = func(netip.Addr) *agentpb.Boot {
			return &agentpb.Boot{Metadata: &agentpb.Metadata{Region: "eu-central-1", Tags: map[string]string{stacksignal.StackTag: stack}}}
		}
		return h.answerStackGuest(question(name, dns.TypeA), guestAddr)
	}

	m := answer(newVPC(testVPC), "stack", name)
	if m == nil || len(m.Answer) != 1 || m.Answer[0].String() != name+"\t60\tIN\tA\t169.254.169.254" || m.Question[0].Name != name {
		t.Errorf("an instance of a stack got %v", m)
	}
	for reason, m := range map[string]*dns.Msg{
		"no stack":              answer(newVPC(testVPC), "", name),
		"another region":        answer(newVPC(testVPC), "stack", "cloudformation.us-east-1.amazonaws.com."),
		"an interface endpoint": answer(newVPC(testVPC, name, "172.31.0.9"), "stack", name),
	} {
		if m != nil {
			t.Errorf("with %s: %v", reason, m)
		}
	}
}
