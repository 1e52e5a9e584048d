package dns

import (
	"net/netip"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/internal/guest/stacksignal"
)

// answerStackGuest returns the address of Mica's API when an instance of a CloudFormation stack looks up AWS's host
// name for CloudFormation. AWS's helper scripts in the guest connect to that name. It returns nil for other queries and
// guests, and if the VPC already defines the name, through a VPC endpoint or a Route 53 zone.
func (h *handler) answerStackGuest(r *dns.Msg, from netip.Addr) *dns.Msg {
	vpc := h.zones.currentVPC()
	if len(r.Question) != 1 || h.boot == nil {
		return nil
	}

	q, guest := r.Question[0], h.boot(from).GetMetadata()
	if guest.GetTags()[stacksignal.StackTag] == "" || dns.CanonicalName(q.Name) != stacksignal.Host(guest.GetRegion())+"." {
		return nil
	}
	if _, known := h.lookup(vpc, q.Name, q.Qtype, h.clientID(from)); known {
		return nil
	}

	alias := r.Copy()
	alias.Question[0].Name = API + "."
	m := h.answer(alias, h.clientID(from))
	m.Question, m.Ns = r.Question, nil
	for _, rr := range m.Answer {
		rr.Header().Name = q.Name
	}
	return m
}
