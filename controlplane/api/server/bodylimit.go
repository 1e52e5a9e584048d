package server

import (
	"cmp"
	"io"
	"math"
	"net"
	"net/http"
	"net/netip"
	"sync"
)

// These limit the request bodies in memory, in multiples of Config.MaxBody. The signature covers the body, so the
// sender is authenticated only after the whole body is read. Until then, the body counts for the access key in the
// headers. Requests without an existing key ("strangers") share one limit per address, and one overall limit. They can
// therefore neither exhaust the memory nor block callers with a key, even at the same address.
const (
	strangerBodies  = 4  // of one address
	strangersBodies = 32 // of all addresses
	callerBodies    = 8  // of one account from one address
	accountBodies   = 64 // of one account
)

// share is a part of a quantity, with its own limit.
type share struct {
	of    string
	limit int64
}

// ledger counts what each share has in use.
type ledger struct {
	mu   sync.Mutex
	used map[string]int64
}

// take adds n to all shares, or to none if that would exceed the limit of any share.
func (l *ledger) take(n int64, shares ...share) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range shares {
		if l.used[s.of]+n > s.limit {
			return false
		}
	}
	if l.used == nil {
		l.used = map[string]int64{}
	}
	for _, s := range shares {
		l.used[s.of] += n
	}
	return true
}

// add adds n to a share even if that exceeds its bound.
func (l *ledger) add(n int64, to share) {
	to.limit = math.MaxInt64 - n
	l.take(n, to)
}

// give takes n from all shares.
func (l *ledger) give(n int64, shares ...share) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range shares {
		if l.used[s.of] -= n; l.used[s.of] <= 0 {
			delete(l.used, s.of)
		}
	}
}

// sender is where a request comes from.
func sender(r *http.Request) string { return origin(r.RemoteAddr) }

// origin returns the IPv4 address of ADDRESS:PORT, or its IPv6 /64, because one host can own a whole /64. A guest's
// address includes its VPC.
func origin(remote string) string {
	from, err := netip.ParseAddrPort(remote)
	if err != nil {
		host, _, _ := net.SplitHostPort(remote)
		return cmp.Or(host, remote)
	}
	if a := from.Addr().Unmap(); a.Is4() {
		return a.String()
	}
	network, _ := from.Addr().WithZone("").Prefix(64) // an IPv6 address has 64 bits
	return network.String()
}

// bodyOf is a request's body, counted as it comes.
type bodyOf struct {
	ledger *ledger
	shares []share
	size   int64
	from   io.Reader
}

// sharesOf returns the shares that a body counts against. account is empty if the request names no existing key.
func (s *Server) sharesOf(r *http.Request, account string) []share {
	address, unit := sender(r), s.cfg.MaxBody
	if account == "" {
		return []share{{"address " + address, strangerBodies * unit}, {"strangers", strangersBodies * unit}}
	}
	all := s.cfg.Memory / 2 / memoryParts
	return []share{
		{"account " + account + " at " + address, callerBodies * unit},
		{"account " + account, min(accountBodies*unit, all/memoryParts)},
		{"accounts", all},
	}
}

func (b *bodyOf) take(n int64) error {
	if !b.ledger.take(n, b.shares...) {
		return errCrowded
	}
	b.size += n
	return nil
}

// Read implements io.Reader.
func (b *bodyOf) Read(p []byte) (int, error) {
	n, err := b.from.Read(p)
	if over := b.take(int64(n)); over != nil {
		return 0, over
	}
	return n, err
}

// free is called when the request has ended.
func (b *bodyOf) free() { b.ledger.give(b.size, b.shares...) }
