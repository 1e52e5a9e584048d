package server

import (
	"crypto/tls"
	"net"
	"net/http"
	"sync"
)

// conns tracks the API's open connections. At the limit, the server closes one connection of the address that has the
// most: the one that has been idle longest, whether or not it has sent a request. A client that opens thousands
// therefore locks nobody out, not even itself, and a proxy for many users gets all the connections that others do not
// need.
type conns struct {
	places int

	mu   sync.Mutex
	all  map[net.Conn]*place
	from map[string]*caller
	time int64 // a logical clock that advances at each state change
}

// place is the state of one connection.
type place struct {
	caller *caller
	busy   bool // with a request
	since  int64
}

// caller holds the connections of one address.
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
		if last == nil || (most == by && most.conns[last].busy) { // all of the new client's own connections are busy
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

// longest returns the connection that has been idle longest. If none is idle, it returns the connection with the newest
// request.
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

// hangUp closes a connection without TLS's close_notify alert, which could block until the client reads.
func hangUp(c net.Conn) {
	if t, ok := c.(*tls.Conn); ok {
		c = t.NetConn()
	}
	_ = c.Close()
}
