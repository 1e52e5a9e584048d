package nameserver

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"testing"
	"testing/synctest"
	"time"
)

// pipes is a listener whose connections are pipes, which have no buffer.
type pipes struct {
	net.Listener
	waiting []net.Conn
}

type pipeFrom struct {
	net.Conn
	client netip.Addr
}

func (p pipeFrom) RemoteAddr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.AddrPortFrom(p.client, 1))
}

func (p *pipes) connect(from string) net.Conn {
	client, server := net.Pipe()
	p.waiting = append(p.waiting, pipeFrom{server, netip.MustParseAddr(from)})
	return client
}

func (p *pipes) Accept() (net.Conn, error) {
	if len(p.waiting) == 0 {
		return nil, net.ErrClosed
	}
	conn := p.waiting[0]
	p.waiting = p.waiting[1:]
	return conn, nil
}

func TestOneNetworkCannotHoldAllConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p pipes
		l := &boundedListener{Listener: &p, each: map[netip.Prefix]int{}}
		accept := func(from string) net.Conn {
			t.Helper()
			p.connect(from)
			conn, err := l.Accept()
			if err != nil {
				t.Fatalf("a connection from %s was closed", from)
			}
			return conn
		}
		var last net.Conn
		for range maxTCPEach {
			last = accept("10.0.0.1")
		}
		excess := p.connect("10.0.0.2")
		accept("10.0.1.1")
		_ = excess.SetDeadline(time.Now().Add(time.Second))
		if _, err := excess.Read(make([]byte, 1)); err != io.EOF {
			t.Errorf("a connection above the limit is open: %v", err)
		}
		if _, err := last.Write([]byte("an answer that nobody reads")); !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("write: %v", err)
		}
		accept("10.0.0.2")
	})
}
