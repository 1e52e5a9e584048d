package nameserver

import (
	"net"
	"net/netip"
	"sync"
	"time"
)

const (
	// maxTCP bounds the open TCP connections, and maxTCPEach those of one client network.
	maxTCP     = 1024
	maxTCPEach = 64
	// tcpTimeout is how long a client may take to send a question, or to read an answer.
	tcpTimeout = 2 * time.Second
)

// clientNetwork returns the network whose limits a client counts against.
func clientNetwork(client netip.Addr) netip.Prefix {
	bits := 24
	if client = client.Unmap(); client.Is6() {
		bits = 56
	}
	network, _ := client.Prefix(bits) // both lengths are valid
	return network
}

// boundedListener closes a new connection that would exceed a limit.
type boundedListener struct {
	net.Listener
	mu   sync.Mutex
	all  int
	each map[netip.Prefix]int
}

// Accept implements net.Listener.
func (l *boundedListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		client, _ := netip.ParseAddrPort(conn.RemoteAddr().String())
		network := clientNetwork(client.Addr())
		if l.count(network, 1) {
			return &boundedConn{Conn: conn, release: sync.OnceFunc(func() { l.count(network, -1) })}, nil
		}
		conn.Close()
	}
}

// count adds to a network's open connections, unless that would exceed a limit.
func (l *boundedListener) count(network netip.Prefix, by int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.all+by > maxTCP || l.each[network]+by > maxTCPEach {
		return false
	}
	l.all += by
	if l.each[network] += by; l.each[network] == 0 {
		delete(l.each, network)
	}
	return true
}

type boundedConn struct {
	net.Conn
	release func()
}

// Write closes the connection of a client that does not read. Package dns would wait for it forever.
func (c *boundedConn) Write(b []byte) (int, error) {
	_ = c.SetWriteDeadline(time.Now().Add(tcpTimeout)) // if it fails, so does the write
	n, err := c.Conn.Write(b)
	if err != nil {
		c.Close()
	}
	return n, err
}

// Close implements net.Conn.
func (c *boundedConn) Close() error {
	c.release()
	return c.Conn.Close()
}
