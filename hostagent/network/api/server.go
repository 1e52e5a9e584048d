package api

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// Address is the link-local address and port at which guests reach the cloud's API, in every VPC (virtual network).
var Address = netip.MustParseAddrPort("169.254.169.254:443")

const (
	// maxConnsPerAddress limits the open connections of one guest address, so that one guest cannot use up a server's
	// connections.
	maxConnsPerAddress = 32
	// unackedTimeout is how long sent bytes may stay unacknowledged before the kernel closes the connection.
	unackedTimeout = time.Minute
	// openTimeout is how long a control plane server may take to accept a guest's connection.
	openTimeout = 10 * time.Second
)

// Config has the functions through which a Server uses the rest of the host agent.
type Config struct {
	// FindBoot returns the boot (one run of an instance) of the guest that has the address ip in the VPC, or nil.
	FindBoot func(vpcID string, ip netip.Addr) *agentpb.Boot
	// InNamespace runs fn on a thread inside the VPC's network namespace. Sockets that fn creates stay in that
	// namespace.
	InNamespace func(vpcID string, fn func() error) error
	// OpenStream opens the gRPC stream that carries one guest connection to a control plane server. who identifies the
	// guest.
	OpenStream func(ctx context.Context, who *agentpb.Visitor) (agentpb.Control_VisitClient, error)
	// FetchCAs returns the certificates of the API's certificate authorities in PEM. Server.Put verifies the API with
	// them.
	FetchCAs func(context.Context) ([]byte, error)
	Log      *slog.Logger // nil is slog.Default()
}

// Server relays the API connections of guests in any number of VPCs.
type Server struct{ cfg Config }

// New returns a Server.
func New(cfg Config) *Server {
	if cfg.Log == nil {
		cfg.Log = slog.Default()
	}
	return &Server{cfg}
}

// Serve listens in the VPC's namespace until listening fails or ctx ends. In the latter case it returns nil. All
// connections have ended when it returns.
func (s *Server) Serve(ctx context.Context, vpcID string) error {
	return s.serve(ctx, s.siteOf(vpcID))
}

// siteOf returns the listenSite of a VPC, which accepts only the addresses of this host's guests.
func (s *Server) siteOf(vpcID string) listenSite {
	return listenSite{
		name: vpcID, address: Address, inNamespace: func(fn func() error) error { return s.cfg.InNamespace(vpcID, fn) },
		identify: func(from netip.Addr) *agentpb.Visitor {
			if boot := s.cfg.FindBoot(vpcID, from); boot != nil {
				return &agentpb.Visitor{InstanceId: boot.GetInstanceId()}
			}
			return nil
		},
	}
}

// ServeEndpoint is like Serve, but for a VPC endpoint, which offers the API at a private address of a VPC. nodeID
// identifies the endpoint's network interface on this host, and enter runs a function in that interface's network
// namespace. Every client is accepted, because its packets have passed the endpoint's firewall (security groups).
func (s *Server) ServeEndpoint(ctx context.Context, nodeID string, enter func(fn func() error) error) error {
	return s.serve(ctx, listenSite{
		name: nodeID, address: netip.AddrPortFrom(netip.IPv4Unspecified(), Address.Port()), inNamespace: enter,
		identify: func(netip.Addr) *agentpb.Visitor { return &agentpb.Visitor{EndpointNode: nodeID} },
	})
}

// listenSite is a network namespace and address where the Server listens: a VPC or a VPC endpoint.
type listenSite struct {
	name        string // the ID of the VPC or endpoint node, for logs and errors
	address     netip.AddrPort
	inNamespace func(fn func() error) error            // runs fn in the network namespace
	identify    func(from netip.Addr) *agentpb.Visitor // names a client to the control plane; a nil result refuses the client
}

// serve accepts and relays connections until ctx ends or the listener fails.
func (s *Server) serve(ctx context.Context, at listenSite) error {
	var l net.Listener
	err := at.inNamespace(func() (err error) {
		lc := net.ListenConfig{Control: socketOptions}
		lc.SetMultipathTCP(false)
		l, err = lc.Listen(ctx, "tcp4", at.address.String())
		return err
	})
	if err != nil {
		return fmt.Errorf("listen for API requests in %s: %w", at.name, err)
	}

	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel()
	defer context.AfterFunc(ctx, func() { _ = l.Close() })()

	var open connLimiter
	for {
		c, err := l.Accept()
		switch {
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE), errors.Is(err, syscall.ECONNABORTED):
			backoff.Sleep(ctx, 100*time.Millisecond)
			continue
		case err != nil:
			return fmt.Errorf("accept API requests in %s: %w", at.name, err)
		}

		from := c.RemoteAddr().(*net.TCPAddr).AddrPort()
		if !open.acquire(from.Addr()) {
			_ = c.Close()
			continue
		}
		wg.Go(func() {
			defer open.release(from.Addr())
			defer c.Close()
			if err := s.relay(ctx, at, c, from); err != nil && ctx.Err() == nil {
				s.cfg.Log.Debug("a guest's API connection failed", "at", at.name, "from", from, "err", err)
			}
		})
	}
}

// relay copies data in both directions between a guest's connection and a control plane server, until either side
// closes.
func (s *Server) relay(ctx context.Context, at listenSite, c net.Conn, from netip.AddrPort) error {
	who := at.identify(from.Addr())
	if who == nil {
		return errors.New("no guest has this address")
	}
	who.Address = from.String()

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	late := time.AfterFunc(openTimeout, cancel)
	stream, err := s.cfg.OpenStream(ctx, who)
	late.Stop()
	if err != nil {
		return err
	}

	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	go func() { // from the guest to the server
		defer func() { _ = stream.CloseSend() }()
		buf := make([]byte, 16<<10)
		for {
			n, err := c.Read(buf)
			if n > 0 && stream.Send(&agentpb.Chunk{Data: buf[:n]}) != nil {
				return
			}
			if err != nil {
				if !errors.Is(err, io.EOF) {
					cancel()
				}
				return
			}
		}
	}()

	// From the server to the guest.
	for {
		in, err := stream.Recv()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			_, err = c.Write(in.Data)
		}
		if err != nil {
			return err
		}
	}
}

// socketOptions lets a restarted agent bind the port immediately (SO_REUSEADDR), even before the address is assigned to
// a network device (IP_FREEBIND). It also applies unackedTimeout, which accepted connections inherit.
func socketOptions(_, _ string, rc syscall.RawConn) error {
	var err error
	outer := rc.Control(func(fd uintptr) {
		for _, o := range [][3]int{
			{unix.SOL_SOCKET, unix.SO_REUSEADDR, 1}, {unix.IPPROTO_IP, unix.IP_FREEBIND, 1},
			{unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(unackedTimeout.Milliseconds())},
		} {
			if err == nil {
				err = unix.SetsockoptInt(int(fd), o[0], o[1], o[2])
			}
		}
	})
	return errors.Join(outer, err)
}

// connLimiter counts the open connections of each address.
type connLimiter struct {
	mu   sync.Mutex
	open map[netip.Addr]int // the number of connections, by client address
}

// acquire counts a new connection. It returns false if the address is at its limit.
func (p *connLimiter) acquire(a netip.Addr) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.open == nil {
		p.open = map[netip.Addr]int{}
	}

	if p.open[a] >= maxConnsPerAddress {
		return false
	}
	p.open[a]++
	return true
}

// release counts the end of a connection that acquire has admitted.
func (p *connLimiter) release(a netip.Addr) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.open[a]--
	if p.open[a] == 0 {
		delete(p.open, a)
	}
}
