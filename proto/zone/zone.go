// Package zone answers DNS questions from a hosted zone. The servers' DNS listener and the resolvers of VPCs share it, so
// that both give the same answers.
//
// [Zone.Lookup] is the algorithm of RFC 1034, section 4.3.2, for one name, with the wildcards of RFC 4592 and Route 53's
// aliases and routing policies. [Follow] repeats it along a chain of CNAME records. A lookup reads one node for each label,
// so its cost does not depend on the size of the zone.
//
// Names are canonical: in lower case, and with a final dot.
package zone

import (
	"slices"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

// Set is a record set. Nobody changes it once a zone has it.
type Set = agentpb.RecordSet

// Place is a location, as far as it is known.
type Place = agentpb.Place

// Zone is a name and the records at and below it.
type Zone struct {
	Name string
	// Node returns the record sets of a name. A name also exists if only names below it have records.
	Node func(name string) (sets []*Set, exists bool)
	// Region is the client's region. Latency and geoproximity sets compare it by name if places do not decide.
	Region string
	// Locate returns where the client is, or nil if that is unknown. It is called only if the answer depends on the
	// result, and may be nil.
	Locate func() *Place
	// StaleHealth says that the results of health checks are too old. A question that they would decide then fails.
	StaleHealth bool
	// Upstream resolves the targets of aliases to names outside the cloud. If it is nil, such an alias acts as a CNAME record.
	Upstream Resolver
}

// Result is what a zone says about one name.
type Result struct {
	Rcode             int
	Answer, Ns, Extra []dns.RR
	// Next is the target of the CNAME record in Answer, if the question continues there.
	Next string
	// Referral says that the name is delegated to the name servers in Ns.
	Referral bool
	// Undecided says that the question has failed because of Zone.StaleHealth.
	Undecided bool
}

// ChallengePrefix begins the names of the TXT records that answer ACME challenges. Only the servers know those records.
const ChallengePrefix = "_acm-"

// Lookup answers a question about a name in the zone. The answer's records spell the name as the question does.
func (z Zone) Lookup(asked string, qtype uint16) Result {
	name := dns.CanonicalName(asked)
	sets, exists := z.Node(z.Name)
	if !exists { // a host has been told of the zone, but has not received its records
		return Result{Rcode: dns.RcodeServerFailure}
	}
	apex, encloser := sets, z.Name
	for _, start := range slices.Backward(dns.Split(name)) {
		at := name[start:]
		if len(at) <= len(z.Name) {
			continue
		}
		if sets, exists = z.Node(at); !exists {
			if sets, exists = z.Node("*." + encloser); !exists {
				return Result{Rcode: dns.RcodeNameError, Ns: negative(apex)}
			}
			break
		}
		// The DS record of a delegation belongs to the parent zone.
		if servers := ofType(sets, dns.TypeNS); len(servers) > 0 && (at != name || qtype != dns.TypeDS) {
			ns := z.records(at, servers)
			return Result{Referral: true, Ns: ns, Extra: z.glue(ns)}
		}
		encloser = at
	}
	out := z.answer(asked, qtype, sets)
	if len(out.Answer) == 0 && out.Rcode == dns.RcodeSuccess {
		out.Ns = negative(apex)
	}
	return out
}

// undecided is SERVFAIL, because that makes a resolver ask the zone's other name servers. It would believe and cache an
// empty answer.
var undecided = Result{Rcode: dns.RcodeServerFailure, Undecided: true}

// answer picks the records for a question from the sets of its name.
func (z Zone) answer(asked string, qtype uint16, sets []*Set) (out Result) {
	if qtype == dns.TypeANY && len(sets) > 0 { // one type is enough (RFC 8482), and limits amplification
		qtype = uint16(sets[0].Type)
	}
	chosen, decided := z.route(ofType(sets, qtype))
	if !decided {
		return undecided
	}
	if len(chosen) == 1 && chosen[0].OutsideAlias != "" {
		return z.resolveOutside(asked, chosen[0])
	}
	if out.Answer = recordsOf(asked, chosen); len(out.Answer) > 0 {
		out.Extra = z.glue(out.Answer)
		return out
	}

	if chosen, decided = z.route(ofType(sets, dns.TypeCNAME)); !decided {
		return undecided
	}
	if out.Answer = recordsOf(asked, chosen); len(out.Answer) > 0 {
		if cname, ok := out.Answer[0].(*dns.CNAME); ok {
			out.Answer, out.Next = out.Answer[:1], cname.Target
		}
	}
	return out
}

// glue returns the addresses that the zone has for the name servers among some records.
func (z Zone) glue(records []dns.RR) (out []dns.RR) {
	for _, rr := range records {
		ns, ok := rr.(*dns.NS)
		if !ok || !Within(dns.CanonicalName(ns.Ns), z.Name) {
			continue
		}
		sets, _ := z.Node(dns.CanonicalName(ns.Ns))
		out = slices.Concat(out, z.records(ns.Ns, ofType(sets, dns.TypeA)), z.records(ns.Ns, ofType(sets, dns.TypeAAAA)))
	}
	return out
}

// negative returns the SOA record of a negative answer. Its TTL says how long the answer may be cached (RFC 2308).
func negative(apex []*Set) []dns.RR {
	for _, set := range ofType(apex, dns.TypeSOA) {
		for _, rr := range unpack(nil, set.Name, set) {
			if soa, ok := rr.(*dns.SOA); ok {
				soa.Hdr.Ttl = min(soa.Hdr.Ttl, soa.Minttl)
				return []dns.RR{soa}
			}
		}
	}
	return nil
}

func ofType(sets []*Set, qtype uint16) (out []*Set) {
	for _, set := range sets {
		if set.Type == uint32(qtype) {
			out = append(out, set)
		}
	}
	return out
}

// Within reports whether a name is the domain or lies below it.
func Within(name, domain string) bool {
	return strings.HasSuffix(name, domain) && dns.IsSubDomain(domain, name)
}

// maxChain bounds the CNAME records of one answer.
const maxChain = 16

// Follow fills in the answer to a question, and follows CNAME records for as long as lookup knows their targets. It returns
// the first name that lookup does not know, which may be the question's own, or "" if the answer is complete.
func Follow(q dns.Question, m *dns.Msg, lookup func(name string) (Result, bool)) (unknown string) {
	var visited []string
	for name := q.Name; name != ""; {
		canonical := dns.CanonicalName(name)
		if len(visited) > maxChain || slices.Contains(visited, canonical) {
			m.Rcode = dns.RcodeServerFailure
			return ""
		}
		result, known := lookup(name)
		if !known {
			return name
		}
		if len(visited) == 0 { // the flag is about the first name of the answer
			m.Authoritative = !result.Referral && result.Rcode != dns.RcodeServerFailure
		}
		m.Rcode, m.Answer, m.Ns, m.Extra = result.Rcode, append(m.Answer, result.Answer...), result.Ns, result.Extra
		visited, name = append(visited, canonical), result.Next
	}
	return ""
}

// Choose returns the zone that a VPC's resolver answers a name from: the most specific private zone that contains the name,
// or else the most specific public zone.
func Choose[Z any](zones []Z, name string, describe func(Z) (name string, private bool)) (best Z, found bool) {
	rank := 0
	for _, z := range zones {
		apex, private := describe(z)
		own := len(apex)
		if private {
			own += dns.MaxMsgSize // more than the length of any name
		}
		if own > rank && Within(name, apex) {
			best, rank = z, own
		}
	}
	return best, rank > 0
}
