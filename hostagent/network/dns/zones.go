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

// privateTTL is how long guests may keep private names, in seconds, as EC2's.
const privateTTL = 60

// API is the name by which guests find the cloud's API, in every VPC.
const API = "api.mica.internal"

// isAPI reports whether a canonical name is the API's, or that of a bucket below it.
func isAPI(name string) bool { return name == API+"." || strings.HasSuffix(name, "."+API+".") }

// metadata is the metadata service's address, and the API's.
var metadata = netip.MustParseAddr("169.254.169.254")

// zones are one VPC's own names: the zone of its domain, the reverse zones of its
// address ranges, and single names outside of both, such as the public ones that lead
// to private addresses from within.
type zones struct {
	mu  sync.RWMutex
	now *zoneSet // nil before the first set
}

type zoneSet struct {
	vpc     *agentpb.VPC
	seen    uint64 // of the names of interfaces, what the agent told last
	domain  string // fully qualified, lower case; empty if none
	public  string // of public names, likewise
	own     string // the domain that its instances get by DHCP, if that is another one
	forward map[string][]record
	reverse map[string][]string // in-addr.arpa or ip6.arpa name -> host names
	above   map[string]int      // names within the domain that have no records, and how many below them do
	ranges  []netip.Prefix

	affinity map[string][]*agentpb.Name // load balancer nodes with zone affinity, by name
}

// record is an address of a name, and how many names of interfaces say so.
type record struct {
	ip         netip.Addr
	references int
}

// news is what the agent knows of the names of a VPC's interfaces since the last call: see VPCs.Names.
type news func(since uint64) (gone, come []*agentpb.Name, now uint64, all bool)

// set takes the VPC, when it is another than before, and the names that came and went. One
// more costs the same however many there are.
func (z *zones) set(vpc *agentpb.VPC, names news) {
	z.mu.RLock()
	s, seen := z.now, uint64(0)
	if s != nil && s.vpc == vpc {
		seen = s.seen
	}
	z.mu.RUnlock()
	gone, come, now, all := names(seen)
	if seen > 0 && now == seen {
		return
	}
	z.mu.Lock()
	defer z.mu.Unlock()
	switch s := z.now; {
	case seen == 0 || all:
		z.now = newZones(vpc, now)
	case s.vpc != vpc || s.seen != seen: // another question has brought news meanwhile
		return
	}
	z.now.seen = now
	for _, n := range gone {
		z.now.addName(n, -1)
	}
	for _, n := range come {
		z.now.addName(n, 1)
	}
}

func newZones(vpc *agentpb.VPC, now uint64) *zoneSet {
	s := &zoneSet{vpc: vpc, seen: now, forward: map[string][]record{}, reverse: map[string][]string{}, above: map[string]int{}}
	s.affinity = map[string][]*agentpb.Name{}
	if d := vpc.GetDomain(); d != "" {
		s.domain = dns.CanonicalName(d)
	}
	if d := vpc.GetPublicDomain(); d != "" {
		s.public = dns.CanonicalName(d)
	}
	for _, c := range vpc.GetCidrs() {
		if p, err := netip.ParsePrefix(c); err == nil && p.Addr().Is4() {
			s.ranges = append(s.ranges, p.Masked())
		}
	}
	own, _, _ := strings.Cut(vpc.GetDhcp().GetDomainName(), " ")
	if own != "" && dns.CanonicalName(own) != s.domain {
		s.own = dns.CanonicalName(own)
	}
	for _, n := range vpc.GetNames() {
		s.addName(n, 1)
	}
	s.add(API, "", metadata, 1)
	if s.domain != "" { // EC2's name of the metadata service
		s.add("instance-data."+s.domain, "", metadata, 1)
	}
	return s
}

// addName adds what leads to an interface's address, or with -1 takes it away.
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
	if s.own != "" {
		s.add(n.GetHost(), s.own, ip, by)
		s.add(n.GetResource(), s.own, ip, by)
	}
	s.pointTo(full(n.GetHost(), s.domain), ip, by)
}

// pointTo adds the PTR record of an address, or removes it if by is -1. An empty host name adds nothing.
func (s *zoneSet) pointTo(host string, ip netip.Addr, by int) {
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

// full is a name with its domain, if the label alone was given.
func full(name, domain string) string {
	if name == "" {
		return ""
	}
	name = dns.CanonicalName(name)
	if domain != "" && dns.CountLabel(name) == 1 {
		name += domain
	}
	return name
}

// add has a name lead to an address once more, or with -1 once less. No name adds nothing.
func (s *zoneSet) add(name, domain string, ip netip.Addr, by int) {
	if name = full(name, domain); name == "" {
		return
	}
	had := s.forward[name]
	at := slices.IndexFunc(had, func(r record) bool { return r.ip == ip })
	switch {
	case at < 0 && by > 0:
		s.forward[name] = append(had, record{ip, 1})
	case at < 0: // it never did
	default:
		if had[at].references += by; had[at].references <= 0 {
			s.forward[name] = slices.Delete(had, at, at+1)
		}
	}
	if now := len(s.forward[name]); (now == 0) != (len(had) == 0) {
		s.under(name, by)
	}
	if len(s.forward[name]) == 0 {
		delete(s.forward, name)
	}
}

// under counts a name for those between it and the domain.
func (s *zoneSet) under(name string, by int) {
	if s.domain == "" || !dns.IsSubDomain(s.domain, name) {
		return
	}
	for _, name, _ = strings.Cut(name, "."); len(name) > len(s.domain); _, name, _ = strings.Cut(name, ".") {
		if s.above[name] += by; s.above[name] == 0 {
			delete(s.above, name)
		}
	}
}

// publicAddress reads the address out of a public name of the region that is none of the
// VPC's: it leads to the public address itself, as it does for everybody outside.
func (s *zoneSet) publicAddress(name string) (netip.Addr, bool) {
	if s.public == "" {
		return netip.Addr{}, false
	}
	label, ok := strings.CutSuffix(name, "."+s.public)
	rest, is := strings.CutPrefix(label, "ec2-")
	ip, err := netip.ParseAddr(strings.ReplaceAll(rest, "-", "."))
	return ip, ok && is && err == nil && ip.Is4() && !strings.Contains(rest, ".")
}

// answer answers a question about a private name. False means that the name is none of
// the VPC's.
func (z *zones) answer(q dns.Question, m *dns.Msg) bool {
	z.mu.RLock()
	defer z.mu.RUnlock()
	s := z.now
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
			m.Answer = append(m.Answer, &dns.A{Hdr: header(q.Name, dns.TypeA), A: net.IP(public.AsSlice())})
		} else {
			m.Ns = []dns.RR{soa(s.public)}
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
			_, zone, _ = strings.Cut(name, ".") // what it is in: of an address, the /24
		}
		m.Ns = []dns.RR{soa(zone)}
	}
	return true
}

func (s *zoneSet) answerForward(name string, q dns.Question, m *dns.Msg) {
	records, ok := s.forward[name]
	if !ok && name != s.domain && s.above[name] == 0 { // else it exists, as what others are in

		m.Rcode = dns.RcodeNameError
		return
	}
	for _, r := range records {
		if rr := addressRecord(q, r.ip); rr != nil {
			m.Answer = append(m.Answer, rr)
		}
	}
}

func (s *zoneSet) answerReverse(name string, q dns.Question, m *dns.Msg) {
	hosts := s.reverse[name]
	switch {
	case len(hosts) == 0:
		m.Rcode = dns.RcodeNameError
	case q.Qtype == dns.TypePTR || q.Qtype == dns.TypeANY:
		host := hosts[0]
		for _, h := range hosts { // one in the domain goes before others
			if dns.IsSubDomain(s.domain, h) {
				host = h
			}
		}
		m.Answer = append(m.Answer, &dns.PTR{Hdr: header(q.Name, dns.TypePTR), Ptr: host})
	}
}

// isReverse reports whether the name is the reverse of an address in the VPC.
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

func header(name string, kind uint16) dns.RR_Header {
	return dns.RR_Header{Name: name, Rrtype: kind, Class: dns.ClassINET, Ttl: privateTTL}
}

// soa says how long "no such name" may be kept: shortly, since names come with
// launches.
func soa(zone string) dns.RR {
	return &dns.SOA{
		Hdr: dns.RR_Header{Name: zone, Rrtype: dns.TypeSOA, Class: dns.ClassINET, Ttl: 5},
		Ns:  "ns." + zone, Mbox: "hostmaster." + zone, Serial: 1, Refresh: 3600, Retry: 600, Expire: 86400, Minttl: 5,
	}
}
