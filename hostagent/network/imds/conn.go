package imds

import (
	"context"
	"net"
	"net/netip"
	"syscall"

	"golang.org/x/sys/unix"
)

// conn is a guest's connection to the metadata service.
type conn struct {
	*net.TCPConn
	ip      netip.Addr // the guest's address
	release func()     // stops counting this connection against the guest interface's limit of open connections
}

// Close closes the connection, so that it no longer counts against the guest interface's limit.
func (c *conn) Close() error {
	c.release()
	return c.TCPConn.Close()
}

// limitHops sets the IP TTL of all further packets on the connection, which limits how many routers they can cross.
// This keeps a session token from leaving the guest. The limit stays for later responses too, because TCP might still
// retransmit the token.
func (c *conn) limitHops(ttl int) error {
	rc, err := c.SyscallConn()
	if err != nil {
		return err
	}
	level, name := hopOption(c.ip)
	return withDescriptor(rc, func(fd int) error { return unix.SetsockoptInt(fd, level, name, ttl) })
}

// withDescriptor runs fn on a socket's file descriptor.
func withDescriptor(rc syscall.RawConn, fn func(fd int) error) error {
	var inner error
	if err := rc.Control(func(fd uintptr) { inner = fn(int(fd)) }); err != nil {
		return err
	}
	return inner
}

// hopLimiter is a connection on which the HTTP handler can limit how many routers its packets cross.
type hopLimiter interface{ limitHops(ttl int) error }

// connKey is the context key of a request's connection.
type connKey struct{}

// connContext stores a connection in the context of its requests. It is the HTTP server's ConnContext.
func connContext(ctx context.Context, c net.Conn) context.Context {
	return context.WithValue(ctx, connKey{}, c)
}
