package daemon

import (
	"context"
	"fmt"
	"net/http"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/hostagent/network/dns"
)

// serveNames answers on --listen-dns until ctx ends.
func (s *serverProcess) serveNames(ctx context.Context) error {
	server := &nameserver.Server{
		DB: s.bus, Regions: s.cfg.RegionNames(), NameServers: s.cfg.NameServers, Upstream: dns.AliasResolver(ctx, s.cfg.Resolvers),
	}
	s.admin.HandleFunc("GET "+PathNameChecks, func(w http.ResponseWriter, r *http.Request) { writeJSON(w, nameChecks(r.Context(), s.cfg, server)) })
	if s.cfg.ListenDNS == "" {
		return nil
	}
	udp, tcp, err := nameserver.Listen(s.cfg.ListenDNS)
	if err != nil {
		return fmt.Errorf("listen-dns: %w", err)
	}
	go func() { s.end(server.Serve(ctx, udp, tcp)) }()
	return nil
}
