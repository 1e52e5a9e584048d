package ntp

import (
	"context"
	"encoding/binary"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
	"golang.org/x/time/rate"
)

// Address is where guests find the time service.
var Address = netip.MustParseAddrPort("169.254.169.123:123")

// Address6 is where guests find the time service over IPv6.
var Address6 = netip.MustParseAddrPort("[fd00:ec2::123]:123")

const (
	// maxRate is how many requests per second each source address may send. EC2 has the same limit for each interface.
	maxRate     = 1024
	maxLimiters = 10000 // when this many addresses have a rate limiter, all limiters are discarded to free memory
)

// Config is what a Server needs from the host agent that runs it.
type Config struct {
	// InNamespace runs fn on a thread inside the VPC's network namespace. Sockets that fn creates stay in that
	// namespace.
	InNamespace func(vpcID string, fn func() error) error
	// Clock returns the state of the host's clock. The default is HostClock.
	Clock func() (Clock, error)
	// Answered is called for each reply, for metrics. It may be nil.
	Answered func(synchronized bool)
	Log      *slog.Logger // nil is slog.Default()
}

// Server answers NTP requests in any number of VPCs.
type Server struct{ cfg Config }

// New returns a Server.
func New(cfg Config) *Server {
	if cfg.Clock == nil {
		cfg.Clock = HostClock
	}
	if cfg.Answered == nil {
		cfg.Answered = func(bool) {}
	}
	if cfg.Log == nil {
		cfg.Log = slog.Default()
	}
	return &Server{cfg: cfg}
}

// Serve answers NTP requests in a VPC's network namespace. It returns an error if its socket fails, and nil when ctx
// ends. It can be called again as soon as it has returned.
func (s *Server) Serve(ctx context.Context, vpcID string) error { return s.serve(ctx, vpcID, Address) }

// Serve6 is like Serve, for Address6.
func (s *Server) Serve6(ctx context.Context, vpcID string) error {
	return s.serve(ctx, vpcID, Address6)
}

func (s *Server) serve(ctx context.Context, vpcID string, at netip.AddrPort) error {
	var conn *net.UDPConn
	err := s.cfg.InNamespace(vpcID, func() error {
		lc := net.ListenConfig{Control: socketOptions}
		pc, err := lc.ListenPacket(ctx, "udp", at.String())
		if err == nil {
			conn = pc.(*net.UDPConn)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("listen for NTP in %s: %w", vpcID, err)
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()

	err = s.loop(conn)
	if ctx.Err() == nil {
		return fmt.Errorf("answer NTP in %s: %w", vpcID, err)
	}
	return nil
}

// loop answers requests until the socket fails. Invalid packets are dropped and not logged, because a guest can send
// anything.
func (s *Server) loop(conn *net.UDPConn) error {
	buf, oob := make([]byte, 1024), make([]byte, 128)
	var rates rateLimiters
	for {
		n, noob, _, from, err := conn.ReadMsgUDPAddrPort(buf, oob)
		if err != nil {
			return err
		}
		received := arrivalTime(oob[:noob])
		if !rates.allow(from.Addr(), received) {
			continue
		}

		clock, err := s.cfg.Clock()
		if err != nil {
			return fmt.Errorf("read the host's clock: %w", err)
		}
		rep, ok := answer(buf[:n], clock, received)
		if !ok {
			continue
		}

		if _, err := conn.WriteToUDPAddrPort(rep.bytes(time.Now()), from); err != nil {
			s.cfg.Log.Debug("cannot send an NTP reply", "to", from, "err", err) // the guest may have stopped
			continue
		}
		s.cfg.Answered(clock.Synchronized)
	}
}

// socketOptions lets a restarted agent bind the port immediately (SO_REUSEADDR), even before the address is assigned to
// a network device (IP_FREEBIND). It also makes the kernel record each packet's arrival time (SO_TIMESTAMPNS).
func socketOptions(_, _ string, rc syscall.RawConn) error {
	var err error
	cerr := rc.Control(func(fd uintptr) {
		for _, o := range [][2]int{{unix.SOL_SOCKET, unix.SO_REUSEADDR}, {unix.IPPROTO_IP, unix.IP_FREEBIND}, {unix.SOL_SOCKET, unix.SO_TIMESTAMPNS}} {
			if err == nil {
				err = unix.SetsockoptInt(int(fd), o[0], o[1], 1)
			}
		}
	})
	if cerr != nil {
		return cerr
	}
	return err
}

// arrivalTime returns the time at which the kernel received a packet, from the control messages in oob. That is more
// exact than the current time, because on a busy host a packet can wait long before it is read.
func arrivalTime(oob []byte) time.Time {
	messages, err := unix.ParseSocketControlMessage(oob)
	if err != nil {
		return time.Now()
	}
	for _, m := range messages {
		if m.Header.Level == unix.SOL_SOCKET && m.Header.Type == unix.SCM_TIMESTAMPNS && len(m.Data) >= 16 {
			return time.Unix(int64(binary.NativeEndian.Uint64(m.Data)), int64(binary.NativeEndian.Uint64(m.Data[8:])))
		}
	}
	return time.Now()
}

// rateLimiters limits the request rate of each address. It is not safe for concurrent use.
type rateLimiters map[netip.Addr]*rate.Limiter

func (b *rateLimiters) allow(from netip.Addr, now time.Time) bool {
	l := (*b)[from]
	if l == nil {
		if *b == nil || len(*b) >= maxLimiters { // start over, because nothing removes the entries of unused addresses
			*b = rateLimiters{}
		}
		l = rate.NewLimiter(maxRate, maxRate)
		(*b)[from] = l
	}
	return l.AllowN(now, 1)
}
