package zone

import "github.com/miekg/dns"

// Resolver returns the answer of a recursive resolver. It may block. A failure is an answer with SERVFAIL.
type Resolver func(name string, qtype uint16) *dns.Msg

// maxOutsideTTL bounds how long clients keep the addresses of an outside name, in seconds. An alias has no TTL that its
// owner could lower before a change or a failover.
const maxOutsideTTL = 60

// resolveOutside answers for an alias to a name outside the cloud. A target that does not exist gives an empty answer,
// because the alias's own name exists.
func (z Zone) resolveOutside(asked string, alias *Set) (out Result) {
	if z.Upstream == nil {
		header := dns.RR_Header{Name: asked, Rrtype: dns.TypeCNAME, Class: dns.ClassINET, Ttl: maxOutsideTTL}
		return Result{Answer: []dns.RR{&dns.CNAME{Hdr: header, Target: alias.OutsideAlias}}, Next: alias.OutsideAlias}
	}
	found := z.Upstream(alias.OutsideAlias, uint16(alias.Type))
	if found.Rcode != dns.RcodeSuccess && found.Rcode != dns.RcodeNameError {
		return Result{Rcode: dns.RcodeServerFailure}
	}
	ttl := uint32(maxOutsideTTL)
	for _, rr := range found.Answer { // the CNAME records that led to the addresses also expire
		ttl = min(ttl, rr.Header().Ttl)
	}
	for _, rr := range found.Answer {
		if rr.Header().Rrtype == uint16(alias.Type) {
			rr = dns.Copy(rr)
			rr.Header().Name, rr.Header().Ttl = asked, ttl
			out.Answer = append(out.Answer, rr)
		}
	}
	return out
}
