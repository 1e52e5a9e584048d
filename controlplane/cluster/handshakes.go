package cluster

import (
	"net"
	"net/netip"
	"slices"
	"sync"
)

// greetings tracks the connections whose TLS handshake is in progress. At the limit, the address with the most such
// connections loses its newest one. An unknown client that opens many connections therefore cannot keep hosts and
// servers from connecting.
type greetings struct {
	places int

	mu   sync.Mutex
	n    int
	from map[netip.Prefix][]net.Conn
}

// origin returns a caller's IPv4 address, or its IPv6 /64, because one machine can own a whole /64.
func origin(c net.Conn) netip.Prefix {
	a, err := netip.ParseAddrPort(c.RemoteAddr().String())
	if err != nil {
		return netip.Prefix{}
	}
	ip, bits := a.Addr().Unmap().WithZone(""), 64
	if ip.Is4() {
		bits = 32
	}
	network, _ := ip.Prefix(bits) // cannot fail: bits is valid for the address family
	return network
}

// enter reserves a slot for a connection. At the limit, it closes another address's connection to free a slot, or
// returns false if the new connection's address already has the most slots.
func (g *greetings) enter(c net.Conn) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	from := origin(c)
	if g.n >= g.places {
		most := from
		for o, conns := range g.from {
			if len(conns) > len(g.from[most]) {
				most = o
			}
		}
		if most == from {
			return false
		}
		conns := g.from[most]
		last := conns[len(conns)-1]
		g.remove(most, last)
		_ = last.Close()
	}
	if g.from == nil {
		g.from = map[netip.Prefix][]net.Conn{}
	}
	g.from[from] = append(g.from[from], c)
	g.n++
	return true
}

// leave frees a connection's slot, if it still has one.
func (g *greetings) leave(c net.Conn) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.remove(origin(c), c)
}

func (g *greetings) remove(from netip.Prefix, c net.Conn) {
	conns := g.from[from]
	i := slices.Index(conns, c)
	if i < 0 {
		return
	}
	g.n--
	if g.from[from] = slices.Delete(conns, i, i+1); len(g.from[from]) == 0 {
		delete(g.from, from)
	}
}
