package daemon

import (
	"context"
	"fmt"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/hostagent/network/dns"
)

// serveNames answers on --listen-dns until ctx ends.
func (s *serverProcess) serveNames(ctx context.Context) error {
	s.names = &nameserver.Server{
		DB: s.bus, Regions: s.cfg.RegionNames(), NameServers: s.cfg.NameServers, Upstream: dns.AliasResolver(ctx, s.cfg.Resolvers),
		Watch: new(nameserver.LeaderWatch),
	}
	if s.cfg.ListenDNS == "" {
		return nil
	}

	go s.names.Watch.Run(ctx, knownLeader{s.node})
	udp, tcp, err := nameserver.Listen(s.cfg.ListenDNS)
	if err != nil {
		return fmt.Errorf("listen-dns: %w", err)
	}
	go func() { s.end(s.names.Serve(ctx, udp, tcp)) }()
	return nil
}

// knownLeader implements nameserver.Cluster.
type knownLeader struct{ *consensus.Node }

func (k knownLeader) HasLeader() bool { return k.LeaderServer().ID != "" }
