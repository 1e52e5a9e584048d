package daemon

import (
	"context"
	"fmt"
	"net"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/controlplane/compute/balancing"
)

// serveNames answers for the names of load balancers until ctx ends.
func (s *serverProcess) serveNames(ctx context.Context) error {
	if s.cfg.ListenDNS == "" {
		return nil
	}
	conn, err := net.ListenPacket("udp", s.cfg.ListenDNS)
	if err != nil {
		return fmt.Errorf("listen-dns: %w", err)
	}
	context.AfterFunc(ctx, func() { conn.Close() })
	go func() { s.end(dns.ActivateAndServe(nil, conn, balancing.Names{DB: s.bus})) }()
	return nil
}
