package dns

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/miekg/dns"
	"golang.org/x/time/rate"

	"github.com/micacloud/mica/proto/agentpb"
)

// udpSize is the size limit of answers over UDP, in bytes. DNS vendors agreed on it (DNS Flag Day 2020), because it
// avoids IP fragmentation on practically every path.
const udpSize = 1232

// handler answers the DNS queries of one VPC.
type handler struct {
	zones    *zones                           // the records for the names of the VPC's interfaces
	vpc      func() *agentpb.VPC              // returns the VPC's current state
	names    nameChanges                      // returns the changes to those names
	records  Records                          // looks up names in the users' Route 53 hosted zones; may be nil
	cache    *cache                           // earlier answers from upstream
	upstream *upstream                        // the host's resolvers
	limits   forwardLimiter                   // limits the queries that wait for upstream
	rates    rateLimiters                     // limits each interface's queries per second
	answered func(rcode string, private bool) // counts an answer in the metrics
	boot     func(netip.Addr) *agentpb.Boot   // returns the running guest that has an address; may be nil
	// interfaceAt returns the ID of the interface that has an address, or "" if it is unknown.
	interfaceAt func(netip.Addr) string
	ctx         context.Context //nolint:containedctx // dns.Handler has none; it is Serve's
}

// ServeDNS answers one query.
func (h *handler) ServeDNS(w dns.ResponseWriter, r *dns.Msg) {
	from := h.clientID(sourceAddr(w.RemoteAddr()))
	if !h.rates.allow(from, h.cache.now()) {
		return // like EC2, drop queries above the rate limit
	}

	h.zones.update(h.vpc(), h.names)
	m := h.answerStackGuest(r, sourceAddr(w.RemoteAddr()))
	if m == nil {
		m = h.answer(r, from)
	}
	h.preferZone(m, sourceAddr(w.RemoteAddr()))

	// A UDP answer must fit the buffer size that the client advertised with EDNS, or 512 bytes without EDNS.
	size := dns.MaxMsgSize
	if _, ok := w.RemoteAddr().(*net.UDPAddr); ok {
		size = dns.MinMsgSize
		if o := r.IsEdns0(); o != nil {
			size = min(max(int(o.UDPSize()), dns.MinMsgSize), udpSize)
		}
	}
	m.Truncate(size)

	h.answered(dns.RcodeToString[m.Rcode], m.Authoritative)
	_ = w.WriteMsg(m) // the guest may have disconnected
}

// answer validates a query and builds its response. asker is the client's key from clientID. If the query uses EDNS
// (the extension mechanism of DNS), so does the response.
func (h *handler) answer(r *dns.Msg, asker string) *dns.Msg {
	m := new(dns.Msg)
	m.SetReply(r)
	m.RecursionAvailable = true

	opt := r.IsEdns0()
	switch {
	case r.Opcode != dns.OpcodeQuery:
		m.Rcode = dns.RcodeNotImplemented
	case len(r.Question) != 1:
		m.Rcode = dns.RcodeFormatError
	case opt != nil && opt.Version() != 0:
		m.Rcode = dns.RcodeBadVers
	case r.Question[0].Qclass != dns.ClassINET,
		r.Question[0].Qtype == dns.TypeAXFR, r.Question[0].Qtype == dns.TypeIXFR:
		m.Rcode = dns.RcodeRefused
	default:
		h.resolve(r, m, asker)
	}

	if opt != nil {
		m.SetEdns0(udpSize, opt.Do())
	}
	return m
}

// forward fills in m, the response to r, from the cache or the host's resolvers.
func (h *handler) forward(r, m *dns.Msg, asker string) {
	q := r.Question[0]
	dnssec := r.IsEdns0() != nil && r.IsEdns0().Do()
	key := cacheKey{dns.CanonicalName(q.Name), q.Qtype, dnssec, r.CheckingDisabled}
	if !r.RecursionDesired {
		m.Rcode = dns.RcodeRefused // a query that only reads the cache could reveal what other guests have looked up
		return
	}

	response := h.cache.get(key)
	if response == nil {
		if !h.limits.acquire(asker) {
			m.Rcode = dns.RcodeServerFailure
			return
		}
		defer h.limits.release(asker)
		var err error
		if response, err = h.upstream.query(h.ctx, q, dnssec, r.CheckingDisabled); err != nil {
			m.Rcode = dns.RcodeServerFailure
			return
		}
		h.cache.put(key, response)
	}

	m.Rcode, m.Answer, m.Ns = response.Rcode, response.Answer, response.Ns
	m.AuthenticatedData, m.CheckingDisabled = response.AuthenticatedData, r.CheckingDisabled
	for _, rr := range response.Extra {
		if rr.Header().Rrtype != dns.TypeOPT { // the EDNS record applies to one hop and is not forwarded
			m.Extra = append(m.Extra, rr)
		}
	}
}

// clientID returns the key under which queries from address a are counted for limits. That is the ID of a's network
// interface, so all addresses of an interface share one limit. If the interface is unknown, the key is the address.
func (h *handler) clientID(a netip.Addr) string {
	if id := h.interfaceAt(a); id != "" {
		return id
	}
	return a.String()
}

// sourceAddr returns the IP address that a query came from.
func sourceAddr(a net.Addr) netip.Addr {
	ap, _ := netip.ParseAddrPort(a.String())
	return ap.Addr().Unmap()
}

// rateLimiters limits the query rate of each interface.
type rateLimiters struct {
	mu       sync.Mutex
	byClient map[string]*rate.Limiter
}

// allow reports whether a client is within its rate limit, and counts the query.
func (r *rateLimiters) allow(asker string, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	b := r.byClient[asker]
	if b == nil {
		if r.byClient == nil || len(r.byClient) >= maxLimiters { // start over, because nothing removes the entries of deleted interfaces
			r.byClient = map[string]*rate.Limiter{}
		}
		b = rate.NewLimiter(maxRate, maxRate)
		r.byClient[asker] = b
	}
	return b.AllowN(now, 1)
}

// forwardLimiter limits the queries that are waiting for the host's resolvers.
type forwardLimiter struct {
	mu       sync.Mutex
	total    int            // the waiting queries of the whole VPC
	byClient map[string]int // the waiting queries of each client
}

// acquire counts a new forwarded query. It returns false if the VPC or the client is at its limit.
func (l *forwardLimiter) acquire(asker string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.total >= maxForwards || l.byClient[asker] >= maxForwardsPerClient {
		return false
	}
	if l.byClient == nil {
		l.byClient = map[string]int{}
	}
	l.total++
	l.byClient[asker]++
	return true
}

// release stops counting a query that acquire allowed.
func (l *forwardLimiter) release(asker string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.total--
	l.byClient[asker]--
	if l.byClient[asker] <= 0 {
		delete(l.byClient, asker)
	}
}
