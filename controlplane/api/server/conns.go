package server

import (
	"crypto/tls"
	"net"
	"net/http"
	"sync"
)

// conns are the API's open connections. When all places are taken, the address that has
// most of them gives one up for the newcomer: the one that has waited longest without a
// request, be it the first or the next. So a client that opens thousands keeps nobody out,
// itself included, and a proxy that brings many users has as many as nobody else needs.
type conns struct {
	places int

	mu   sync.Mutex
	all  map[net.Conn]*place
	from map[string]*caller
	time int64 // grows with each change of a state
}

// place is one connection's.
type place struct {
	caller *caller
	busy   bool // with a request
	since  int64
}

// caller is an address.
type caller struct {
	address string
	conns   map[net.Conn]*place
}

// changed is the server's http.Server.ConnState.
func (s *conns) changed(c net.Conn, state http.ConnState) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.time++
	switch state {
	case http.StateNew:
		s.enter(c)
	case http.StateActive, http.StateIdle:
		if p := s.all[c]; p != nil {
			p.busy, p.since = state == http.StateActive, s.time
		}
	case http.StateClosed, http.StateHijacked:
		s.leave(c)
	}
}

func (s *conns) enter(c net.Conn) {
	address := origin(c.RemoteAddr().String())
	by := s.from[address]
	if by == nil {
		by = &caller{address, map[net.Conn]*place{}}
	}
	if len(s.all) >= s.places {
		most := by
		for _, other := range s.from {
			if len(other.conns) > len(most.conns) {
				most = other
			}
		}
		last := most.longest()
		if last == nil || (most == by && most.conns[last].busy) { // all of its own are at work
			hangUp(c)
			return
		}
		s.leave(last)
		hangUp(last)
	}
	if s.all == nil {
		s.all, s.from = map[net.Conn]*place{}, map[string]*caller{}
	}
	p := &place{caller: by, since: s.time}
	s.all[c], by.conns[c], s.from[address] = p, p, by
}

// longest returns the connection that has waited longest for a request; if none waits, that
// whose request is the newest.
func (c *caller) longest() (found net.Conn) {
	var best *place
	for conn, p := range c.conns {
		if best == nil || (best.busy && !p.busy) || (best.busy == p.busy && (p.since < best.since) != p.busy) {
			found, best = conn, p
		}
	}
	return found
}

func (s *conns) leave(c net.Conn) {
	p := s.all[c]
	if p == nil {
		return
	}
	delete(s.all, c)
	delete(p.caller.conns, c)
	if len(p.caller.conns) == 0 {
		delete(s.from, p.caller.address)
	}
}

// hangUp closes a connection without a word: TLS's own could wait for its reader.
func hangUp(c net.Conn) {
	if t, ok := c.(*tls.Conn); ok {
		c = t.NetConn()
	}
	_ = c.Close()
}
