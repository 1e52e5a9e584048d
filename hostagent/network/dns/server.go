package dns

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/miekg/dns"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/proto/agentpb"
)

// LinkLocal is the resolver's link-local address, which is the same in every VPC.
var LinkLocal = netip.MustParseAddr("169.254.169.253")

const (
	port = 53
	// refreshInterval is how often the server checks whether a VPC has DNS turned on and which addresses its resolver
	// has.
	refreshInterval = 2 * time.Second
	// maxForwards limits the queries of one VPC that wait for the host's resolvers. maxForwardsPerClient limits those
	// of one interface, so that one guest cannot block the others.
	maxForwards          = 128
	maxForwardsPerClient = 32
	// maxRate limits the queries per second of each network interface. EC2 has the same limit, counted in packets.
	maxRate     = 1024
	maxLimiters = 10000 // at this many rate limiters, all are discarded, to free those of deleted interfaces
	// maxTCPConnections bounds the open TCP connections of one VPC.
	maxTCPConnections = 256
)

// VPCs looks up the VPCs on this host.
type VPCs interface {
	// VPC returns the VPC, or nil. It returns the same pointer until the VPC changes. The result need not list the DNS
	// names of the VPC's interfaces, because Names can supply them.
	VPC(vpcID string) *agentpb.VPC
	// Names returns the DNS names of the VPC's interfaces that were removed (gone) and added (come) after the revision
	// since. now is the current revision, which is never 0. If all is true, come is the complete list of names. That is
	// always the case if since is 0.
	Names(vpcID string, since uint64) (gone, come []*agentpb.Name, now uint64, all bool)
	// InterfaceAt returns the ID of the interface on this host that has a primary or secondary private address in the
	// VPC, or "".
	InterfaceAt(vpcID string, a netip.Addr) string
}

// Config holds what a Server needs from the host agent.
type Config struct {
	VPCs VPCs
	// Boot returns the running instance that has the address a in a VPC, or nil if there is none. The field may be nil.
	Boot func(vpcID string, a netip.Addr) *agentpb.Boot
	// Records looks up names in the VPCs' Route 53 hosted zones. It may be nil.
	Records Records
	// InNamespace runs fn on a thread inside the VPC's network namespace. Sockets that fn creates stay in that
	// namespace.
	InNamespace func(vpcID string, fn func() error) error
	// Resolvers are the upstream DNS servers, as address and port. If the list is empty, they come from
	// /etc/resolv.conf, which is reread when it changes. They are queried from the process's own network namespace, not
	// the VPC's.
	Resolvers []string
	// ResolvConf, if set, is the path of a file to read instead of /etc/resolv.conf.
	ResolvConf string
	// Answered is called with the code of each answer (NOERROR, NXDOMAIN, ...) and whether it
	// was about a private name, for metrics. May be nil.
	Answered func(rcode string, private bool)
	Log      *slog.Logger // nil is slog.Default()
}

// Server is the resolver of any number of VPCs.
type Server struct {
	cfg      Config
	upstream *upstream
}

// New returns a Server.
func New(cfg Config) *Server {
	if cfg.Log == nil {
		cfg.Log = slog.Default()
	}
	if cfg.Answered == nil {
		cfg.Answered = func(string, bool) {}
	}
	if cfg.ResolvConf == "" {
		cfg.ResolvConf = systemResolvConf
	}
	return &Server{cfg: cfg, upstream: newUpstream(cfg.Resolvers, cfg.ResolvConf)}
}

// Serve answers in the VPC's namespace until a socket fails or ctx ends. In the latter case it returns nil. It has no
// sockets open while the VPC's DNS support is off. It can be called again as soon as it has returned.
func (s *Server) Serve(ctx context.Context, vpcID string) error {
	h := &handler{
		zones: &zones{}, vpc: func() *agentpb.VPC { return s.cfg.VPCs.VPC(vpcID) },
		names: func(since uint64) (gone, come []*agentpb.Name, now uint64, all bool) {
			return s.cfg.VPCs.Names(vpcID, since)
		}, interfaceAt: func(a netip.Addr) string { return s.cfg.VPCs.InterfaceAt(vpcID, a) },
		cache: newCache(), upstream: s.upstream, answered: s.cfg.Answered, records: s.cfg.Records, ctx: ctx,
	}
	if s.cfg.Boot != nil {
		h.boot = func(a netip.Addr) *agentpb.Boot { return s.cfg.Boot(vpcID, a) }
	}

	ticker := time.NewTicker(refreshInterval)
	defer ticker.Stop()
	for {
		vpc := s.cfg.VPCs.VPC(vpcID)
		if !vpc.GetDnsSupport() {
			if !waitForTick(ctx, ticker) {
				return nil
			}
			continue
		}

		if err := s.serveUntilChanged(ctx, vpc, h, ticker); err != nil && ctx.Err() == nil {
			return fmt.Errorf("serve DNS in %s: %w", vpcID, err)
		}
		if ctx.Err() != nil {
			return nil
		}
	}
}

// waitForTick waits for the next tick. It returns false if ctx ends first.
func waitForTick(ctx context.Context, t *time.Ticker) bool {
	select {
	case <-ctx.Done():
		return false
	case <-t.C:
		return true
	}
}

// serveUntilChanged answers queries until the VPC's DNS support is turned off or the resolver's addresses change.
func (s *Server) serveUntilChanged(ctx context.Context, vpc *agentpb.VPC, h *handler, ticker *time.Ticker) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	addrs := resolverAddresses(vpc)
	servers, err := s.listen(vpc.GetId(), addrs, h)
	if err != nil {
		return err
	}

	var wg sync.WaitGroup
	for _, srv := range servers {
		wg.Go(func() {
			if err := srv.ActivateAndServe(); err != nil {
				cancel(err)
			}
		})
	}
	defer wg.Wait()
	defer closeAll(servers)

	for waitForTick(ctx, ticker) {
		vpc = s.cfg.VPCs.VPC(vpc.GetId())
		if !vpc.GetDnsSupport() || !slices.Equal(resolverAddresses(vpc), addrs) {
			return nil
		}
	}
	return context.Cause(ctx)
}

// resolverAddresses returns the resolver's addresses in a VPC: the link-local address, the start of the VPC's first
// CIDR block plus two, and Address6 if the VPC has IPv6.
func resolverAddresses(vpc *agentpb.VPC) []netip.Addr {
	out := []netip.Addr{LinkLocal}
	if len(vpc.GetCidrs()) > 0 {
		if p, err := netip.ParsePrefix(vpc.GetCidrs()[0]); err == nil {
			out = append(out, p.Masked().Addr().Next().Next())
		}
	}
	if len(vpc.GetIpv6Cidrs()) > 0 {
		out = append(out, Address6)
	}
	return out
}

// listen opens a UDP and a TCP socket for each address.
func (s *Server) listen(vpcID string, addrs []netip.Addr, h dns.Handler) (servers []*dns.Server, err error) {
	lc := net.ListenConfig{Control: setSocketOptions}
	lc.SetMultipathTCP(false)
	conns := new(atomic.Int64)
	err = s.cfg.InNamespace(vpcID, func() error {
		for _, a := range addrs {
			at := netip.AddrPortFrom(a, port).String()
			pc, err := lc.ListenPacket(context.Background(), "udp", at)
			if a.Is6() && errors.Is(err, unix.EAFNOSUPPORT) {
				continue // a kernel without IPv6 still serves the IPv4 guests of a dual-stack VPC
			} else if err != nil {
				return err
			}
			servers = append(servers, &dns.Server{PacketConn: pc, Handler: h, UDPSize: dns.MinMsgSize})

			l, err := lc.Listen(context.Background(), "tcp", at)
			if err != nil {
				return err
			}
			servers = append(servers, &dns.Server{
				Listener: &boundedListener{l, conns}, Handler: h, ReadTimeout: 5 * time.Second, MaxTCPQueries: 1024,
			})
		}
		return nil
	})

	if err != nil {
		closeAll(servers)
		return nil, err
	}
	return servers, nil
}

// setSocketOptions lets a restarted agent bind the port immediately (SO_REUSEADDR), even before the address is assigned
// to a network device (IP_FREEBIND).
func setSocketOptions(_, _ string, rc syscall.RawConn) error {
	var err error
	cerr := rc.Control(func(fd uintptr) {
		if err = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_REUSEADDR, 1); err == nil {
			err = unix.SetsockoptInt(int(fd), unix.IPPROTO_IP, unix.IP_FREEBIND, 1)
		}
	})
	if cerr != nil {
		return cerr
	}
	return err
}

// closeAll stops servers and closes their connections. Shutdown has no effect on a server that has not started yet, so
// the sockets are closed too.
func closeAll(servers []*dns.Server) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	for _, s := range servers {
		_ = s.ShutdownContext(ctx)
		if s.PacketConn != nil {
			_ = s.PacketConn.Close()
		}
		if s.Listener != nil {
			_ = s.Listener.Close()
		}
	}
}

// boundedListener immediately closes new connections while maxTCPConnections connections are open.
type boundedListener struct {
	net.Listener
	open *atomic.Int64 // counts the open connections of all listeners of one VPC
}

func (l *boundedListener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if l.open.Add(1) <= maxTCPConnections {
			return &boundedConn{Conn: c, release: sync.OnceFunc(func() { l.open.Add(-1) })}, nil
		}
		l.open.Add(-1)
		_ = c.Close()
	}
}

// boundedConn is a connection that frees its slot in a boundedListener when it is closed.
type boundedConn struct {
	net.Conn
	release func() // decrements the listener's count, at most once
}

func (c *boundedConn) Close() error {
	c.release()
	return c.Conn.Close()
}
