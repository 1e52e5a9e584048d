package engine

import (
	"context"
	"crypto/tls"
	"net"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/internal/test/require"
)

func TestABusyGatewayIsUsedIfNoOtherAnswers(t *testing.T) {
	g, key, err := ceph.Layout{Secret: []byte("secret")}.Gateways()
	require.NoError(t, err)
	certificate, err := tls.X509KeyPair(g.Certificate, key)
	require.NoError(t, err)
	server := &tls.Config{Certificates: []tls.Certificate{certificate}, SessionTicketsDisabled: true}
	delays := map[string]time.Duration{"busy": 12 * time.Second, "frozen": time.Hour}

	for _, c := range []struct {
		gateways, tried string // by two dials
		connects        bool
	}{
		{"busy down idle", "busy down idle idle", true},
		{"down busy", "down busy busy busy down busy", true},
		{"frozen", "frozen frozen frozen frozen", false},
		{"down", "down down", false},
	} {
		synctest.Test(t, func(t *testing.T) {
			var tried []string
			d := &gatewayDialer{addresses: strings.Fields(c.gateways), config: g.TLS()}
			d.connect = func(ctx context.Context, _, address string) (net.Conn, error) {
				tried = append(tried, address)
				if address == "down" {
					return nil, syscall.ECONNREFUSED
				}
				near, far := net.Pipe()
				go func() {
					if backoff.Sleep(ctx, delays[address]) {
						_ = tls.Server(far, server).Handshake() // the client may have given up
					}
				}()
				return near, nil
			}
			for range 2 {
				if _, err := d.dial(t.Context(), "", ""); (err == nil) != c.connects {
					t.Errorf("%s: the error is %v", c.gateways, err)
				}
			}
			if got := strings.Join(tried, " "); got != c.tried {
				t.Errorf("%s: tried %s, want %s", c.gateways, got, c.tried)
			}
		})
	}
}
