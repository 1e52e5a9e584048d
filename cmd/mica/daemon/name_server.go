package daemon

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"

	"golang.org/x/net/idna"

	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/network/dns"
)

// serveNames answers on --listen-dns until ctx ends.
func (s *serverProcess) serveNames(ctx context.Context) error {
	server := &nameserver.Server{
		DB: s.bus, Regions: s.cfg.regionNames(), NameServers: s.cfg.NameServers, Upstream: dns.AliasResolver(ctx, s.cfg.Resolvers),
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

// maxDomain leaves room for the longest name of a load balancer within the 253 characters of a DNS name.
const maxDomain = 150

// checkNames checks the settings of the name servers, and converts the domain to the form that questions have.
func (c *Config) checkNames() (err error) {
	if c.healthCheckReach, err = parseNetworks(c.HealthCheckReach); err != nil {
		return c.named("health-check-reach", err)
	}
	given := c.DNSDomain
	if given == "" {
		return nil
	}
	name, err := idna.Lookup.ToASCII(strings.TrimSuffix(given, "."))
	isAmazon := strings.HasSuffix("."+name, "."+model.AmazonDomain) || strings.HasSuffix(model.AmazonDomain, "."+name)
	ok := err == nil && dottedName.MatchString(name) && net.ParseIP(name) == nil && len(name) <= maxDomain && !isAmazon
	c.DNSDomain = name
	return c.require(ok, "dns-domain", given, "your own domain of at least two labels and at most 150 characters, such as cloud.home.arpa")
}
