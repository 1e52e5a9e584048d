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

// Address is where guests find the API.
var Address = netip.MustParseAddrPort("169.254.169.254:443")

const (
	// maxEach is how many connections one guest's address may have open, so that none takes the
	// others' share of what a server can have open.
	maxEach = 32
	// giveUpAfter is how long sent bytes may stay unacknowledged.
	giveUpAfter = time.Minute
	// opening is how long a server may take to let a guest in.
	opening = 10 * time.Second
)

// Config is what a Server needs from its agent.
type Config struct {
	// Boot returns the boot whose interface holds the address in the VPC, or nil.
	Boot func(vpcID string, ip netip.Addr) *agentpb.Boot
	// InNamespace runs fn on a thread inside the VPC's network namespace; sockets
	// made by fn stay there.
	InNamespace func(vpcID string, fn func() error) error
	// Visit opens a guest's way to a server.
	Visit func(ctx context.Context, who *agentpb.Visitor) (agentpb.Control_VisitClient, error)
	// Trust returns the certificates of the API's CAs in PEM, for Put.
	Trust func(context.Context) ([]byte, error)
	Log   *slog.Logger // nil is slog.Default()
}

// Server leads the guests of any number of VPCs to the API.
type Server struct{ cfg Config }

// New returns a Server.
func New(cfg Config) *Server {
	if cfg.Log == nil {
		cfg.Log = slog.Default()
	}
	return &Server{cfg}
}

// Serve listens in the VPC's namespace until ctx ends (then nil) or listening fails. All
// connections have ended when it returns.
func (s *Server) Serve(ctx context.Context, vpcID string) error {
	return s.serve(ctx, s.siteOf(vpcID))
}

func (s *Server) siteOf(vpcID string) site {
	return site{
		name: vpcID, address: Address, enter: func(fn func() error) error { return s.cfg.InNamespace(vpcID, fn) },
		visitor: func(from netip.Addr) *agentpb.Visitor {
			if boot := s.cfg.Boot(vpcID, from); boot != nil {
				return &agentpb.Visitor{InstanceId: boot.GetInstanceId()}
			}
			return nil
		},
	}
}

// ServeEndpoint is like Serve, for the node of a VPC endpoint. enter runs a function in the node's namespace. Every
// client is accepted, because its packets have passed the endpoint's security groups.
func (s *Server) ServeEndpoint(ctx context.Context, nodeID string, enter func(fn func() error) error) error {
	return s.serve(ctx, site{
		name: nodeID, address: netip.AddrPortFrom(netip.IPv4Unspecified(), Address.Port()), enter: enter,
		visitor: func(netip.Addr) *agentpb.Visitor { return &agentpb.Visitor{EndpointNode: nodeID} },
	})
}

// site is a place where the Server listens.
type site struct {
	name    string
	address netip.AddrPort
	enter   func(fn func() error) error
	visitor func(from netip.Addr) *agentpb.Visitor // nil refuses the client
}

func (s *Server) serve(ctx context.Context, at site) error {
	var l net.Listener
	err := at.enter(func() (err error) {
		lc := net.ListenConfig{Control: options}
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
	var open places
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
		if !open.enter(from.Addr()) {
			_ = c.Close()
			continue
		}
		wg.Go(func() {
			defer open.leave(from.Addr())
			defer c.Close()
			if err := s.lead(ctx, at, c, from); err != nil && ctx.Err() == nil {
				s.cfg.Log.Debug("a guest's API connection failed", "at", at.name, "from", from, "err", err)
			}
		})
	}
}

// lead joins a guest's connection to a server until either ends.
func (s *Server) lead(ctx context.Context, at site, c net.Conn, from netip.AddrPort) error {
	who := at.visitor(from.Addr())
	if who == nil {
		return errors.New("no guest has this address")
	}
	who.Address = from.String()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	late := time.AfterFunc(opening, cancel)
	stream, err := s.cfg.Visit(ctx, who)
	late.Stop()
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	go func() { // to the server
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

// options let a restarted agent take the port at once, whether or not the address is on its link.
func options(_, _ string, rc syscall.RawConn) error {
	var err error
	outer := rc.Control(func(fd uintptr) {
		for _, o := range [][3]int{
			{unix.SOL_SOCKET, unix.SO_REUSEADDR, 1}, {unix.IPPROTO_IP, unix.IP_FREEBIND, 1},
			{unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(giveUpAfter.Milliseconds())},
		} {
			if err == nil {
				err = unix.SetsockoptInt(int(fd), o[0], o[1], o[2])
			}
		}
	})
	return errors.Join(outer, err)
}

// places counts each address's connections.
type places struct {
	mu   sync.Mutex
	open map[netip.Addr]int
}

func (p *places) enter(a netip.Addr) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.open == nil {
		p.open = map[netip.Addr]int{}
	}
	if p.open[a] >= maxEach {
		return false
	}
	p.open[a]++
	return true
}

func (p *places) leave(a netip.Addr) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.open[a]--
	if p.open[a] == 0 {
		delete(p.open, a)
	}
}
