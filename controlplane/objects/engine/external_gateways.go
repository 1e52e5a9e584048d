package engine

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/ceph"
)

// useGateways has a transport connect to whichever of Ceph's gateways answers. It stays with a gateway until that fails.
func useGateways(t *http.Transport, g *ceph.Gateways) {
	dialer := &tls.Dialer{Config: g.TLS(), NetDialer: &net.Dialer{
		Timeout: 5 * time.Second, Control: limitSilence,
		KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: 5 * time.Second, Interval: 5 * time.Second},
	}}

	var current atomic.Int64
	t.Proxy, t.IdleConnTimeout = nil, 10*time.Second
	t.DialTLSContext = func(ctx context.Context, network, _ string) (net.Conn, error) {
		failed, first := errors.New("no gateway of Ceph answers"), int(current.Load())
		for n := range g.Addresses {
			n = (first + n) % len(g.Addresses)
			c, err := dialer.DialContext(ctx, network, g.Addresses[n])
			if err == nil {
				current.Store(int64(n))
				return c, nil
			}
			failed = errors.Join(failed, err)
		}
		return nil, failed
	}
}

// limitSilence ends a connection to a lost host after 40 seconds instead of 15 minutes. A working gateway stops reading for about
// 25 seconds when an OSD fails.
func limitSilence(_, _ string, c syscall.RawConn) (err error) {
	failed := c.Control(func(fd uintptr) { err = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, 40_000) })
	return errors.Join(failed, err)
}
