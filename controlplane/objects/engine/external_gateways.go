package engine

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/ceph"
)

// useGateways has a transport connect to whichever of Ceph's gateways answers.
func useGateways(t *http.Transport, g *ceph.Gateways) {
	tcp := &net.Dialer{
		Timeout: 5 * time.Second, Control: limitSilence,
		KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: 5 * time.Second, Interval: 5 * time.Second},
	}
	d := &gatewayDialer{addresses: g.Addresses, config: g.TLS(), connect: tcp.DialContext}
	t.Proxy, t.IdleConnTimeout, t.DialTLSContext = nil, 10*time.Second, d.dial
}

// gatewayDialer stays with a gateway until that fails.
type gatewayDialer struct {
	addresses []string
	config    *tls.Config
	connect   func(ctx context.Context, network, address string) (net.Conn, error)
	current   atomic.Int64
}

var errSlowHandshake = errors.New("the TLS handshake timed out")

// dial prefers a gateway that answers quickly. If none does, it waits longer for one that accepts connections, because all hosts
// can be busy at once, for example after a power cut.
func (d *gatewayDialer) dial(ctx context.Context, _, _ string) (net.Conn, error) {
	failed, first, slow := errors.New("no gateway of Ceph answers"), int(d.current.Load()), -1
	for n := range d.addresses {
		n = (first + n) % len(d.addresses)
		c, err := d.try(ctx, n, 5*time.Second)
		if err == nil {
			return c, nil
		}
		if errors.Is(err, errSlowHandshake) {
			slow = n
		}
		failed = errors.Join(failed, err)
	}
	if slow >= 0 {
		if c, err := d.try(ctx, slow, 30*time.Second); err == nil {
			return c, nil
		}
	}
	return nil, failed
}

func (d *gatewayDialer) try(ctx context.Context, n int, handshake time.Duration) (net.Conn, error) {
	plain, err := d.connect(ctx, "tcp", d.addresses[n])
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, handshake, errSlowHandshake)
	defer cancel()
	c := tls.Client(plain, d.config)
	if err := c.HandshakeContext(ctx); err != nil {
		plain.Close()
		return nil, fmt.Errorf("%s: %w", d.addresses[n], cmp.Or(context.Cause(ctx), err))
	}
	d.current.Store(int64(n))
	return c, nil
}

// limitSilence ends a connection to a lost host after 40 seconds instead of 15 minutes. A working gateway stops reading for about
// 25 seconds when an OSD fails.
func limitSilence(_, _ string, c syscall.RawConn) (err error) {
	failed := c.Control(func(fd uintptr) { err = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, 40_000) })
	return errors.Join(failed, err)
}
