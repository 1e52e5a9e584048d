package dns

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
	"github.com/micacloud/mica/proto/zone"
)

// Records returns the record sets (records grouped by type) of a name in a hosted zone, a DNS zone that a user manages
// in Route 53. exists is also true if only names below this name have records.
type Records func(zoneID, name string) (sets []*agentpb.RecordSet, exists bool)

// resolve fills in m, the response to r, from the VPC's own names (those of its interfaces) and its hosted zones. It
// asks the host's resolvers for any other name, also if that name is reached through CNAME records. asker identifies
// the client for query limits.
func (h *handler) resolve(r, m *dns.Msg, asker string) {
	q, vpc := r.Question[0], h.zones.currentVPC()
	outside := zone.Follow(q, m, func(name string) (zone.Result, bool) { return h.lookup(vpc, name, q.Qtype, asker) })
	switch chain := m.Answer; {
	case outside == "":
	case len(chain) == 0:
		h.forward(r, m, asker)
	case r.RecursionDesired:
		rest := r.Copy()
		rest.Question[0].Name, m.Answer = outside, nil
		h.forward(rest, m, asker)
		m.Answer, m.AuthenticatedData = slices.Concat(chain, m.Answer), false
	}
}

// lookup answers for one name, and returns false if the host's resolvers must be asked instead. A private hosted zone
// overrides one of the VPC's own names only if it has records for exactly that name. Without this restriction, a zone
// such as "internal" would hide all the instances' names.
func (h *handler) lookup(vpc *agentpb.VPC, asked string, qtype uint16, asker string) (zone.Result, bool) {
	name := dns.CanonicalName(asked)
	own, isOwn := h.lookupOwn(vpc, asked, qtype)
	hosted, found := zone.Choose(vpc.GetZones(), name, func(z *agentpb.HostedZone) (string, bool) { return z.Name, z.Private })
	if !found || h.records == nil || isAPI(name) {
		return own, isOwn
	}

	if isOwn {
		sets, _ := h.records(hosted.Id, name)
		replaces := hosted.Private && len(sets) > 0
		moreSpecific := own.Rcode == dns.RcodeNameError && zone.Within(hosted.Name, own.Ns[0].Header().Name)
		if !replaces && !moreSpecific {
			return own, true
		}
	}

	if !hosted.Private && (strings.HasPrefix(name, zone.ChallengePrefix) || isCloudName(vpc, hosted, name)) {
		return zone.Result{}, false // only the control plane's DNS server knows this name
	}

	// StaleHealth stays false, however long the servers are away. A guest has no other resolver to ask, so the last
	// known results of health checks are better than a failure.
	result := zone.Zone{
		Name: hosted.Name, Region: vpc.GetRegion(), Locate: hosted.GetClientPlace,
		Node:     func(name string) ([]*agentpb.RecordSet, bool) { return h.records(hosted.Id, name) },
		Upstream: func(name string, qtype uint16) *dns.Msg { return h.askUpstream(name, qtype, asker) },
	}.Lookup(asked, qtype)
	return result, !result.Referral // the host's resolvers must follow a referral to other name servers, because guests cannot
}

// lookupOwn answers from the names of the VPC's interfaces.
func (h *handler) lookupOwn(vpc *agentpb.VPC, asked string, qtype uint16) (zone.Result, bool) {
	var m dns.Msg
	if h.zones.answer(dns.Question{Name: asked, Qtype: qtype}, &m) {
		return zone.Result{Rcode: m.Rcode, Answer: m.Answer, Ns: m.Ns}, true
	}

	standard, domain := standardName(vpc, dns.CanonicalName(asked))
	if domain == "" || !h.zones.answer(dns.Question{Name: standard, Qtype: qtype}, &m) {
		return zone.Result{}, false
	}

	for _, rr := range m.Answer {
		rr.Header().Name = asked
	}
	if len(m.Answer) == 0 {
		m.Ns = []dns.RR{soa(domain)}
	}
	return zone.Result{Rcode: m.Rcode, Answer: m.Answer, Ns: m.Ns}, true
}

// standardName translates a name in a custom domain, which the operator uses in place of amazonaws.com, to the same
// name in amazonaws.com. The VPC's names are stored in that form. It also returns the custom domain, or "" if the name
// is not in one. name must be lower case and end with a dot.
func standardName(vpc *agentpb.VPC, name string) (standard, domain string) {
	standard = name
	for _, d := range vpc.GetCloudDomains() {
		if rest, ok := strings.CutSuffix(name, "."+d+"."); ok && len(d) >= len(domain) {
			standard, domain = rest+".amazonaws.com.", d+"."
		}
	}
	return standard, domain
}

// isCloudName reports whether a name below the hosted zone public is defined by Mica itself, and therefore known only
// to the control plane's DNS server. Such a name is in one of the operator's custom domains. Either it is a load
// balancer's name, or that domain is a subdomain of the hosted zone.
func isCloudName(vpc *agentpb.VPC, public *agentpb.HostedZone, name string) bool {
	standard, domain := standardName(vpc, name)
	labels := dns.SplitDomainName(standard) // NAME.REGION.elb.amazonaws.com or NAME.elb.REGION.amazonaws.com
	return domain != "" && (len(domain) > len(public.Name) || (len(labels) == 5 && slices.Contains(labels[1:3], "elb")))
}

// preferZone keeps only the load balancer's addresses in the client's Availability Zone, if the load balancer is set to
// prefer that zone (zone affinity). It looks at the addresses at the end of the answer, so it also works after CNAME
// records.
func (h *handler) preferZone(m *dns.Msg, client netip.Addr) {
	first := slices.IndexFunc(m.Answer, func(rr dns.RR) bool { return rr.Header().Rrtype != dns.TypeCNAME })
	if !m.Authoritative || first < 0 || len(m.Answer)-first < 2 {
		return
	}

	// Affinity is stored under the load balancer's name in amazonaws.com, so give the first record that name for the
	// lookup, and restore it afterwards.
	addresses, owner := &dns.Msg{MsgHdr: m.MsgHdr, Answer: m.Answer[first:]}, m.Answer[first].Header().Name
	addresses.Answer[0].Header().Name, _ = standardName(h.zones.currentVPC(), dns.CanonicalName(owner))
	h.zones.preferZone(addresses, client)
	m.Answer[first].Header().Name, addresses.Answer[0].Header().Name = owner, owner
	m.Answer = append(m.Answer[:first], addresses.Answer...)
}

// currentVPC returns the VPC from which the current records were built, or nil before the first update.
func (z *zones) currentVPC() *agentpb.VPC {
	z.mu.RLock()
	defer z.mu.RUnlock()
	if z.current == nil {
		return nil
	}
	return z.current.vpc
}
