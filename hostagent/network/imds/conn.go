package imds

import (
	"context"
	"net"
	"net/netip"
	"syscall"

	"golang.org/x/sys/unix"
)

// conn is an accepted connection.
type conn struct {
	*net.TCPConn
	ip      netip.Addr // the guest's address
	release func()     // frees the connection's slot in its interface's limit
}

// Close closes the connection and frees its slot in the interface's limit.
func (c *conn) Close() error {
	c.release()
	return c.TCPConn.Close()
}

// limitHops sets the IP TTL of all further packets on the connection, which limits how many routers they can cross. The
// TTL is never raised again, because TCP might retransmit a token later, and the token must not travel further then.
func (c *conn) limitHops(ttl int) error {
	rc, err := c.SyscallConn()
	if err != nil {
		return err
	}
	level, name := hopOption(c.ip)
	return control(rc, func(fd int) error { return unix.SetsockoptInt(fd, level, name, ttl) })
}

// control runs fn on a socket's descriptor.
func control(rc syscall.RawConn, fn func(fd int) error) error {
	var inner error
	if err := rc.Control(func(fd uintptr) { inner = fn(int(fd)) }); err != nil {
		return err
	}
	return inner
}

// hopLimiter is the part of a connection that the handler uses.
type hopLimiter interface{ limitHops(ttl int) error }

// connKey is the context key of a request's connection.
type connKey struct{}

func connContext(ctx context.Context, c net.Conn) context.Context {
	return context.WithValue(ctx, connKey{}, c)
}
