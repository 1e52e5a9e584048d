package internet

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"sync/atomic"
	"syscall"
	"time"
)

// Dialer connects only to the internet and to the networks that the operator allows. It refuses loopback, private and
// link-local addresses, and the machine's own addresses and networks even if they are public. It checks each address
// after name resolution and before it sends a packet, so a name cannot lead around the check.
type Dialer struct {
	// Allow lists the operator's exceptions.
	Allow []netip.Prefix
	// Flag is the setting that fills Allow, such as "--event-reach". Errors name it.
	Flag string
}

// RefusedError reports a destination that a Dialer may not connect to. Its text is safe to show to the account: it has
// only the host that the account named, and is the same whether or not anything listens there.
type RefusedError struct {
	Host, Flag string
	// Address is what Host resolved to. It is only for the operator.
	Address netip.Addr
}

// Error implements error.
func (e *RefusedError) Error() string {
	return fmt.Sprintf("%s is in a private network or in one of the cloud's own networks; ask the operator to allow it with %s", e.Host, e.Flag)
}

// DialContext is like the method of net.Dialer. It returns a *RefusedError if the host has no permitted address.
func (d Dialer) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	addresses, err := net.InterfaceAddrs() // read for each connection, because addresses change
	if err != nil {
		return nil, fmt.Errorf("list this machine's addresses: %w", err)
	}
	own := networksOf(addresses)
	var tried atomic.Bool // IPv4 and IPv6 are dialed in parallel
	dialer := net.Dialer{Timeout: 10 * time.Second, Control: func(_, resolved string, _ syscall.RawConn) error {
		to, err := netip.ParseAddrPort(resolved)
		if err != nil || !permitted(to.Addr(), d.Allow, own) {
			return &RefusedError{Host: host, Flag: d.Flag, Address: to.Addr()}
		}
		tried.Store(true)
		return nil
	}}
	conn, err := dialer.DialContext(ctx, network, address)
	return conn, publicError(err, address, tried.Load())
}

// publicError removes internal addresses from an error of net.Dialer. Tried says whether any address was permitted.
func publicError(err error, address string, tried bool) error {
	if refused, ok := errors.AsType[*RefusedError](err); ok {
		if tried { // net.Dialer reports only the first address's error, but another try may reach the permitted address
			return fmt.Errorf("cannot connect to %s", address)
		}
		return refused
	}
	if lookup, ok := errors.AsType[*net.DNSError](err); ok { // its text names the DNS server
		if lookup.IsNotFound {
			return fmt.Errorf("cannot resolve %s: no such host", lookup.Name)
		}
		return fmt.Errorf("cannot resolve %s: the DNS lookup failed", lookup.Name)
	}
	return err
}

// Client returns an HTTP client that connects through the Dialer. Its Transport is an *http.Transport. The client ignores
// the environment's proxy, which would connect unchecked, and returns a redirect instead of following it.
func (d Dialer) Client() *http.Client {
	return &http.Client{
		Transport: &http.Transport{
			DialContext: d.DialContext, ForceAttemptHTTP2: true,
			MaxIdleConns: 100, IdleConnTimeout: time.Minute, TLSHandshakeTimeout: 10 * time.Second, MaxResponseHeaderBytes: 64 << 10,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}
