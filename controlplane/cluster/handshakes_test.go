package cluster

import (
	"net"
	"testing"
)

// caller is a connection from an address.
type caller struct {
	net.Conn
	from   string
	closed bool
}

func (c *caller) RemoteAddr() net.Addr { return advertised(c.from) }
func (c *caller) Close() error         { c.closed = true; return nil }

// An unknown address that holds all handshake slots loses slots to other addresses, as long as it has more slots than
// they do.
func TestStrangersMakeRoom(t *testing.T) {
	g := &greetings{places: 4}
	var strangers []*caller
	for range 6 {
		c := &caller{from: "[2001:db8::1]:1000"}
		if in := g.enter(c); in != (len(strangers) < 4) {
			t.Errorf("connection %d of the stranger: %v", len(strangers), in)
		}
		strangers = append(strangers, c)
	}
	if g.enter(&caller{from: "[2001:db8::2]:1000"}) {
		t.Error("another address of the stranger's network has places of its own")
	}
	one, two, three := &caller{from: "192.88.99.1:7"}, &caller{from: "[::ffff:192.88.99.2]:7"}, &caller{from: "192.88.99.3:7"}
	for _, c := range []*caller{one, two, three} {
		if !g.enter(c) {
			t.Errorf("%s is kept out", c.from)
		}
	}
	if strangers[0].closed || !strangers[1].closed || !strangers[2].closed || !strangers[3].closed || one.closed || two.closed || three.closed {
		t.Error("places were not taken from the stranger's newest connections")
	}
	for _, c := range append(strangers[:4], one, two, three) {
		g.leave(c)
	}
	if g.n != 0 || len(g.from) != 0 {
		t.Errorf("%d places are taken after all left: %v", g.n, g.from)
	}
}
