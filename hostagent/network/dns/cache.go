package dns

import (
	"sync"
	"time"

	"github.com/miekg/dns"
)

const (
	cacheSize            = 2000 // answers per VPC
	maxCacheTime         = time.Hour
	maxNegativeCacheTime = 5 * time.Minute // for "no such name" and empty answers
)

type cacheKey struct {
	name             string
	queryType        uint16
	dnssec           bool // the query asked for DNSSEC records
	checkingDisabled bool // the query turned off DNSSEC validation
}

type cacheEntry struct {
	msg             *dns.Msg
	stored, expires time.Time
}

// cache stores the answers of the host's resolvers for one VPC.
type cache struct {
	now func() time.Time

	mu      sync.Mutex
	entries map[cacheKey]cacheEntry
}

func newCache() *cache { return &cache{now: time.Now, entries: map[cacheKey]cacheEntry{}} }

// get returns a cached answer with its TTLs reduced by its age, or nil.
func (c *cache) get(k cacheKey) *dns.Msg {
	c.mu.Lock()
	e, ok := c.entries[k]
	c.mu.Unlock()
	now := c.now()
	if !ok || !now.Before(e.expires) {
		return nil
	}

	age := uint32(now.Sub(e.stored) / time.Second)
	m := e.msg.Copy()
	for _, part := range [][]dns.RR{m.Answer, m.Ns, m.Extra} {
		for _, rr := range part {
			if h := rr.Header(); h.Rrtype != dns.TypeOPT {
				h.Ttl -= min(age, h.Ttl)
			}
		}
	}
	return m
}

// put caches an answer for its shortest TTL. A negative answer ("no such name", or no records) is cached for the time
// that its SOA record specifies (RFC 2308), and not at all if it has no SOA record.
func (c *cache) put(k cacheKey, m *dns.Msg) {
	keep := lifetime(m)
	if keep <= 0 {
		return
	}
	now := c.now()
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.entries) >= cacheSize {
		c.evict(now)
	}
	c.entries[k] = cacheEntry{m.Copy(), now, now.Add(keep)}
}

// evict removes all expired entries. If the cache is still full, it removes an arbitrary entry. The caller holds mu.
func (c *cache) evict(now time.Time) {
	for k, e := range c.entries {
		if !now.Before(e.expires) {
			delete(c.entries, k)
		}
	}
	for k := range c.entries {
		if len(c.entries) < cacheSize {
			return
		}
		delete(c.entries, k)
	}
}

// lifetime returns how long an answer may be cached.
func lifetime(m *dns.Msg) time.Duration {
	if m.Truncated {
		return 0
	}
	if len(m.Answer) == 0 || m.Rcode == dns.RcodeNameError {
		for _, rr := range m.Ns {
			if s, ok := rr.(*dns.SOA); ok {
				return min(time.Duration(min(s.Minttl, s.Hdr.Ttl))*time.Second, maxNegativeCacheTime)
			}
		}
		return 0
	}

	keep := maxCacheTime
	for _, part := range [][]dns.RR{m.Answer, m.Ns} {
		for _, rr := range part {
			keep = min(keep, time.Duration(rr.Header().Ttl)*time.Second)
		}
	}
	return keep
}
