package nameserver

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/zone"
)

// maxFormerDomains bounds how many earlier domains keep resolving.
const maxFormerDomains = 8

// SetDomain records the operator's domain, or "" for none. Names in the previous domain keep resolving.
func SetDomain(tx *store.Tx, domain string) error {
	was := store.CloudDomain(tx)
	if (was == nil && domain == "") || (was != nil && was.Domain == domain) || !tx.Knows(schema.DNS) {
		return nil
	}
	former := slices.DeleteFunc(slices.Clone(was.All()), func(d string) bool { return d == domain })
	return store.CloudDomains.Put(tx, &model.CloudDomain{ID: model.CloudDomainID, Domain: domain, Former: former[:min(len(former), maxFormerDomains)]})
}

// cloudAddresses returns the addresses of a load balancer's name or an instance's public name, in any of the cloud's domains.
func cloudAddresses(r store.Reader, name string) (addresses []netip.Addr, exists bool) {
	standard := store.CloudDomain(r).Standard(strings.TrimSuffix(name, "."))
	if !strings.HasSuffix(standard, "."+model.AmazonDomain) {
		return nil, false
	}
	if b := store.LoadBalancersByDNS.First(r, strings.TrimPrefix(standard, "dualstack.")); b != nil {
		return balancerAddresses(r, b, false), true
	}
	label, _, _ := strings.Cut(strings.TrimPrefix(standard, "ec2-"), ".")
	address, err := netip.ParseAddr(strings.ReplaceAll(label, "-", "."))
	if err != nil {
		return nil, false
	}
	eni := store.InterfacesByPublic.First(r, address.String())
	if eni == nil || model.PublicHostname(address, eni.Region) != standard {
		return nil, false
	}
	return []netip.Addr{address}, true
}

// cloudDomain returns the most specific of the operator's domains that contains a name, in canonical form, or "".
func cloudDomain(r store.Reader, name string) (found string) {
	for _, domain := range store.CloudDomain(r).All() {
		if domain += "."; len(domain) > len(found) && zone.Within(name, domain) {
			found = domain
		}
	}
	return found
}

// isCloudBranch reports whether a name lies between one of the operator's domains and the names of instances or load
// balancers. Such a name must exist, because resolvers conclude from NXDOMAIN that nothing is below it (RFC 8020).
func (s *Server) isCloudBranch(r store.Reader, name string) bool {
	standard := store.CloudDomain(r).Standard(strings.TrimSuffix(name, "."))
	return slices.ContainsFunc(s.Regions, func(region string) bool {
		branches := []string{model.PublicDomain(region), region + ".elb." + model.AmazonDomain, "elb." + region + "." + model.AmazonDomain}
		return slices.ContainsFunc(branches, func(branch string) bool { return zone.Within(branch+".", standard+".") })
	})
}

// lookupCloud answers for the names of instances and load balancers, and for the rest of the operator's domains. Hosted is
// the public zone that contains the name, or nil. It answers for other names if it is at least as specific as the domain.
func (s *Server) lookupCloud(r store.Reader, asked string, qtype uint16, hosted *model.HostedZone) (out zone.Result, known bool) {
	name := dns.CanonicalName(asked)
	domain := cloudDomain(r, name)
	addresses, exists := cloudAddresses(r, name)
	switch {
	case exists:
		out.Answer = addressRecords(asked, addresses, qtype)
		next, _ := dns.NextLabel(name, 0)
		if domain == "" { // the listener does not have all of amazonaws.com
			domain = name[next:]
		}
	case domain == "":
		return out, false
	case name != domain && s.isCloudBranch(r, name):
	case hosted != nil && len(hosted.Name) >= len(domain):
		return out, false
	case name != domain:
		out.Rcode = dns.RcodeNameError
	case qtype == dns.TypeSOA || qtype == dns.TypeANY:
		out.Answer = []dns.RR{s.soa(asked)}
	case qtype == dns.TypeNS:
		for _, server := range s.nameServers(domain) {
			out.Answer = append(out.Answer, &dns.NS{Hdr: header(asked, dns.TypeNS), Ns: server})
		}
	}
	if len(out.Answer) == 0 {
		soa := s.soa(domain)
		soa.Hdr.Ttl = soa.Minttl
		out.Ns = []dns.RR{soa}
	}
	return out, true
}

func addressRecords(name string, addresses []netip.Addr, qtype uint16) (out []dns.RR) {
	for _, a := range addresses {
		switch {
		case a.Is4() && (qtype == dns.TypeA || qtype == dns.TypeANY):
			out = append(out, &dns.A{Hdr: header(name, dns.TypeA), A: a.AsSlice()})
		case a.Is6() && qtype == dns.TypeAAAA:
			out = append(out, &dns.AAAA{Hdr: header(name, dns.TypeAAAA), AAAA: a.AsSlice()})
		}
	}
	return out
}

func header(name string, qtype uint16) dns.RR_Header {
	return dns.RR_Header{Name: name, Rrtype: qtype, Class: dns.ClassINET, Ttl: addressTTL}
}

// soa has a short negative TTL, because names appear with launches.
func (s *Server) soa(domain string) *dns.SOA {
	return &dns.SOA{
		Hdr: header(domain, dns.TypeSOA), Ns: s.nameServers(domain)[0], Mbox: "hostmaster." + domain,
		Serial: 1, Refresh: 3600, Retry: 600, Expire: 86400, Minttl: 5,
	}
}

func (s *Server) nameServers(domain string) (out []string) {
	for _, server := range s.NameServers {
		out = append(out, dns.Fqdn(server))
	}
	if out == nil {
		return []string{"ns." + domain}
	}
	return out
}
