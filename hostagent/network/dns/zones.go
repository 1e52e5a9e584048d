package dns

import (
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

// privateTTL is how long guests may cache private names, in seconds, as on EC2.
const privateTTL = 60

// API is the host name by which guests reach Mica's API, in every VPC.
const API = "api.mica.internal"

// isAPI reports whether name is the API's name or a subdomain of it, as used for S3 buckets. name must be canonical:
// lower case, with a final dot.
func isAPI(name string) bool { return name == API+"." || strings.HasSuffix(name, "."+API+".") }

// metadataAddress is the address of both the metadata service and the API.
var metadataAddress = netip.MustParseAddr("169.254.169.254")

// zones holds the DNS records that Mica creates for one VPC: the names in the VPC's domain, the reverse lookup names of
// its addresses, and some names outside its domain. For example, an instance's public name resolves to its private
// address inside the VPC.
type zones struct {
	mu      sync.RWMutex
	current *zoneSet // nil before the first update
}

// zoneSet holds the records for one version of a VPC. Names are lower case and fully qualified.
type zoneSet struct {
	vpc          *agentpb.VPC
	revision     uint64              // the last revision from nameChanges that the records include
	domain       string              // the domain of private names; empty if there is none
	publicDomain string              // the domain of public names; empty if there is none
	dhcpDomain   string              // the domain from the VPC's DHCP options, if it differs from domain
	forward      map[string][]record // host name -> addresses
	reverse      map[string][]string // in-addr.arpa or ip6.arpa name -> host names
	descendants  map[string]int      // for each parent name within the domain, the number of names below it that have records
	ranges       []netip.Prefix      // the VPC's IPv4 blocks

	// By name, the per-zone addresses of load balancers that prefer a client's Availability Zone.
	affinity map[string][]*agentpb.Name
}

// record is one address of a name. It is reference-counted, because several entries in a VPC's list of names can
// produce the same record.
type record struct {
	ip         netip.Addr
	references int
}

// nameChanges returns the names of a VPC's interfaces that were removed (gone) and added (come) after the revision
// since, and the current revision (now). If all is true, come is the complete list.
type nameChanges func(since uint64) (gone, come []*agentpb.Name, now uint64, all bool)

// update brings the records up to date. It rebuilds them if the VPC has changed, and otherwise applies only the names
// that were added or removed. The cost of one new name is therefore independent of the VPC's size.
func (z *zones) update(vpc *agentpb.VPC, names nameChanges) {
	z.mu.RLock()
	s, seen := z.current, uint64(0)
	if s != nil && s.vpc == vpc {
		seen = s.revision
	}
	z.mu.RUnlock()

	removed, added, now, all := names(seen)
	if seen > 0 && now == seen {
		return
	}

	z.mu.Lock()
	defer z.mu.Unlock()
	switch s := z.current; {
	case seen == 0 || all:
		z.current = newZoneSet(vpc, now)
	case s.vpc != vpc || s.revision != seen: // a concurrent query has already updated the records
		return
	}

	z.current.revision = now
	for _, n := range removed {
		z.current.addName(n, -1)
	}
	for _, n := range added {
		z.current.addName(n, 1)
	}
}

// newZoneSet builds the records for the names that vpc lists. now becomes the set's revision.
func newZoneSet(vpc *agentpb.VPC, now uint64) *zoneSet {
	s := &zoneSet{vpc: vpc, revision: now, forward: map[string][]record{}, reverse: map[string][]string{}, descendants: map[string]int{}}
	s.affinity = map[string][]*agentpb.Name{}

	if d := vpc.GetDomain(); d != "" {
		s.domain = dns.CanonicalName(d)
	}
	if d := vpc.GetPublicDomain(); d != "" {
		s.publicDomain = dns.CanonicalName(d)
	}
	for _, c := range vpc.GetCidrs() {
		if p, err := netip.ParsePrefix(c); err == nil && p.Addr().Is4() {
			s.ranges = append(s.ranges, p.Masked())
		}
	}

	own, _, _ := strings.Cut(vpc.GetDhcp().GetDomainName(), " ")
	if own != "" && dns.CanonicalName(own) != s.domain {
		s.dhcpDomain = dns.CanonicalName(own)
	}

	for _, n := range vpc.GetNames() {
		s.addName(n, 1)
	}
	s.add(API, "", metadataAddress, 1)
	if s.domain != "" { // as on EC2, "instance-data" is a name for the metadata service
		s.add("instance-data."+s.domain, "", metadataAddress, 1)
	}
	return s
}

// addName adds the records of an interface's name, or removes them if by is -1.
func (s *zoneSet) addName(n *agentpb.Name, by int) {
	s.addIPv6Name(n, by)
	ip, err := netip.ParseAddr(n.GetIp())
	if err != nil || !ip.Is4() { // a name in an IPv6-only subnet has no IPv4 address
		return
	}
	s.add(n.GetHost(), s.domain, ip, by)
	s.add(n.GetResource(), s.domain, ip, by)
	s.add(n.GetPublicName(), "", ip, by)
	s.trackAffinity(n, by)

	if s.dhcpDomain != "" {
		s.add(n.GetHost(), s.dhcpDomain, ip, by)
		s.add(n.GetResource(), s.dhcpDomain, ip, by)
	}
	s.addPTR(qualify(n.GetHost(), s.domain), ip, by)
}

// addPTR adds the reverse lookup (PTR) record from ip to host, or removes it if by is -1. An empty host adds nothing.
func (s *zoneSet) addPTR(host string, ip netip.Addr, by int) {
	arpa, err := dns.ReverseAddr(ip.String())
	if host == "" || err != nil {
		return
	}
	if by > 0 {
		s.reverse[arpa] = append(s.reverse[arpa], host)
	} else if at := slices.Index(s.reverse[arpa], host); at >= 0 {
		s.reverse[arpa] = slices.Delete(s.reverse[arpa], at, at+1)
	}
	if len(s.reverse[arpa]) == 0 {
		delete(s.reverse, arpa)
	}
}

// qualify returns a name in lower case and with a final dot. It appends the domain if the name is a single word,
// without dots.
func qualify(name, domain string) string {
	if name == "" {
		return ""
	}
	name = dns.CanonicalName(name)
	if domain != "" && dns.CountLabel(name) == 1 {
		name += domain
	}
	return name
}

// add adds a reference to the address record of a name, or removes a reference if by is -1. It ignores an empty name.
func (s *zoneSet) add(name, domain string, ip netip.Addr, by int) {
	if name = qualify(name, domain); name == "" {
		return
	}

	had := s.forward[name]
	at := slices.IndexFunc(had, func(r record) bool { return r.ip == ip })
	switch {
	case at < 0 && by > 0:
		s.forward[name] = append(had, record{ip, 1})
	case at < 0: // there is no record to remove
	default:
		if had[at].references += by; had[at].references <= 0 {
			s.forward[name] = slices.Delete(had, at, at+1)
		}
	}

	if now := len(s.forward[name]); (now == 0) != (len(had) == 0) {
		s.countInParents(name, by)
	}
	if len(s.forward[name]) == 0 {
		delete(s.forward, name)
	}
}

// countInParents adds by (1 or -1) to s.descendants for every parent of name that is below the VPC's domain.
func (s *zoneSet) countInParents(name string, by int) {
	if s.domain == "" || !dns.IsSubDomain(s.domain, name) {
		return
	}
	for _, name, _ = strings.Cut(name, "."); len(name) > len(s.domain); _, name, _ = strings.Cut(name, ".") {
		if s.descendants[name] += by; s.descendants[name] == 0 {
			delete(s.descendants, name)
		}
	}
}

// publicAddress extracts the address from an instance's public name, such as ec2-203-0-113-5 in publicDomain. The
// public name of an instance in another VPC resolves to this address, as it does on the internet.
func (s *zoneSet) publicAddress(name string) (netip.Addr, bool) {
	if s.publicDomain == "" {
		return netip.Addr{}, false
	}
	label, ok := strings.CutSuffix(name, "."+s.publicDomain)
	rest, is := strings.CutPrefix(label, "ec2-")
	ip, err := netip.ParseAddr(strings.ReplaceAll(rest, "-", "."))
	return ip, ok && is && err == nil && ip.Is4() && !strings.Contains(rest, ".")
}

// answer answers a query for one of the VPC's own names. It returns false for any other name.
func (z *zones) answer(q dns.Question, m *dns.Msg) bool {
	z.mu.RLock()
	defer z.mu.RUnlock()
	s := z.current
	if s == nil {
		return false
	}

	name := dns.CanonicalName(q.Name)
	if isAPI(name) {
		name = API + "."
	}

	_, known := s.forward[name]
	if public, ok := s.publicAddress(name); ok && !known {
		if q.Qtype == dns.TypeA || q.Qtype == dns.TypeANY {
			m.Answer = append(m.Answer, &dns.A{Hdr: recordHeader(q.Name, dns.TypeA), A: net.IP(public.AsSlice())})
		} else {
			m.Ns = []dns.RR{soa(s.publicDomain)}
		}
		m.Authoritative = true
		return true
	}

	switch {
	case known, s.domain != "" && dns.IsSubDomain(s.domain, name):
		s.answerForward(name, q, m)
	case s.isReverse(name), s.isReverse6(name):
		s.answerReverse(name, q, m)
	default:
		return false
	}

	m.Authoritative = true
	if len(m.Answer) == 0 {
		zone := s.domain
		if zone == "" || !dns.IsSubDomain(zone, name) {
			_, zone, _ = strings.Cut(name, ".") // the parent name; for a reverse IPv4 name, that is its /24
		}
		m.Ns = []dns.RR{soa(zone)}
	}
	return true
}

// answerForward adds the addresses of name to m, or marks m as "no such name".
func (s *zoneSet) answerForward(name string, q dns.Question, m *dns.Msg) {
	records, ok := s.forward[name]
	if !ok && name != s.domain && s.descendants[name] == 0 { // a name without records still exists if it has descendants

		m.Rcode = dns.RcodeNameError
		return
	}
	for _, r := range records {
		if rr := addressRecord(q, r.ip); rr != nil {
			m.Answer = append(m.Answer, rr)
		}
	}
}

// answerReverse adds the host name for a reverse lookup name to m, or marks m as "no such name".
func (s *zoneSet) answerReverse(name string, q dns.Question, m *dns.Msg) {
	hosts := s.reverse[name]
	switch {
	case len(hosts) == 0:
		m.Rcode = dns.RcodeNameError
	case q.Qtype == dns.TypePTR || q.Qtype == dns.TypeANY:
		host := hosts[0]
		for _, h := range hosts { // prefer a name in the VPC's domain
			if dns.IsSubDomain(s.domain, h) {
				host = h
			}
		}
		m.Answer = append(m.Answer, &dns.PTR{Hdr: recordHeader(q.Name, dns.TypePTR), Ptr: host})
	}
}

// isReverse reports whether a name is the reverse lookup name (in-addr.arpa) of an address in the VPC.
func (s *zoneSet) isReverse(name string) bool {
	rest, ok := strings.CutSuffix(name, ".in-addr.arpa.")
	labels := strings.Split(rest, ".")
	if !ok || len(labels) != 4 {
		return false
	}

	ip, err := netip.ParseAddr(labels[3] + "." + labels[2] + "." + labels[1] + "." + labels[0])
	if err != nil {
		return false
	}
	for _, p := range s.ranges {
		if p.Contains(ip) {
			return true
		}
	}
	return false
}

// recordHeader returns the header for a record of the given type, with privateTTL.
func recordHeader(name string, kind uint16) dns.RR_Header {
	return dns.RR_Header{Name: name, Rrtype: kind, Class: dns.ClassINET, Ttl: privateTTL}
}

// soa returns the SOA (start of authority) record that accompanies a negative answer and says how long it may be
// cached. The time is short, because launching an instance can create the name at any moment.
func soa(zone string) dns.RR {
	return &dns.SOA{
		Hdr: dns.RR_Header{Name: zone, Rrtype: dns.TypeSOA, Class: dns.ClassINET, Ttl: 5},
		Ns:  "ns." + zone, Mbox: "hostmaster." + zone, Serial: 1, Refresh: 3600, Retry: 600, Expire: 86400, Minttl: 5,
	}
}
