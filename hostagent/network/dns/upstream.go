package dns

import (
	"context"
	"errors"
	"net"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/miekg/dns"
)

const (
	// queryTimeout is the timeout for one resolver, and queryAttempts is how often each resolver is tried. Their
	// product is below the 5 seconds that a guest's own resolver waits.
	queryTimeout  = 2 * time.Second
	queryAttempts = 2
)

const systemResolvConf = "/etc/resolv.conf"

var errNoResolver = errors.New("the host has no upstream DNS resolver")

// upstream queries the host's resolvers. The calling goroutine creates the sockets, so they are in the process's own
// network namespace and not in a VPC's.
type upstream struct {
	fixed    []string // resolvers from the settings; if empty, confPath is read
	confPath string

	mu          sync.Mutex
	confModTime time.Time // the modification time of confPath when it was last read
	servers     []string  // the resolvers that were last read from confPath
}

func newUpstream(fixed []string, conf string) *upstream {
	return &upstream{fixed: fixed, confPath: conf}
}

// list returns the current resolvers. It rereads resolv.conf if the file has changed.
func (u *upstream) list() []string {
	if len(u.fixed) > 0 {
		return u.fixed
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	st, err := os.Stat(u.confPath)
	if err != nil {
		return u.servers
	}

	if !st.ModTime().Equal(u.confModTime) {
		if c, err := dns.ClientConfigFromFile(u.confPath); err == nil {
			u.servers = nil
			for _, s := range c.Servers {
				u.servers = append(u.servers, net.JoinHostPort(s, c.Port))
			}
			u.confModTime = st.ModTime()
		}
	}
	return u.servers
}

// query tries the resolvers in turn, and returns the first definite answer. dnssec asks for DNSSEC records, and noCheck
// turns off DNSSEC validation.
func (u *upstream) query(ctx context.Context, q dns.Question, dnssec, noCheck bool) (*dns.Msg, error) {
	m := new(dns.Msg)
	m.Id = dns.Id()
	m.RecursionDesired = true
	m.CheckingDisabled = noCheck
	m.Question = []dns.Question{q}
	m.SetEdns0(udpSize, dnssec)

	err := errNoResolver
	for range queryAttempts {
		for _, server := range u.list() {
			var a *dns.Msg
			if a, err = exchange(ctx, m, server); err == nil && isDefiniteAnswer(m, a) {
				return a, nil
			}
			if ctx.Err() != nil {
				return nil, ctx.Err()
			}
			if err == nil {
				err = errors.New(server + " answered " + dns.RcodeToString[a.Rcode])
			}
		}
	}
	return nil, err
}

// exchange sends a query to one resolver over UDP, and repeats it over TCP if the answer was truncated.
func exchange(ctx context.Context, m *dns.Msg, server string) (*dns.Msg, error) {
	udp := &dns.Client{Timeout: queryTimeout, UDPSize: udpSize}
	a, _, err := udp.ExchangeContext(ctx, m, server)
	// The resolver does not support the DNS extensions (EDNS), so ask again without them.
	if err == nil && a.Rcode == dns.RcodeFormatError {
		plain := m.Copy()
		plain.Extra = nil
		a, _, err = udp.ExchangeContext(ctx, plain, server)
	}

	if err == nil && !a.Truncated {
		return a, nil
	}
	if err != nil && !errors.Is(err, dns.ErrBuf) {
		return nil, err
	}
	a, _, err = (&dns.Client{Net: "tcp", Timeout: queryTimeout}).ExchangeContext(ctx, m, server)
	return a, err
}

// isDefiniteAnswer reports whether a answers q with success or "no such name". After any other response, the next
// resolver is tried.
func isDefiniteAnswer(q, a *dns.Msg) bool {
	return a.Response && len(a.Question) == 1 && a.Question[0].Qtype == q.Question[0].Qtype &&
		strings.EqualFold(a.Question[0].Name, q.Question[0].Name) &&
		(a.Rcode == dns.RcodeSuccess || a.Rcode == dns.RcodeNameError)
}
