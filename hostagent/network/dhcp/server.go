package dhcp

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/insomniacslk/dhcp/dhcpv4"
	"github.com/mdlayher/packet"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
	"golang.org/x/time/rate"

	"github.com/micacloud/mica/proto/agentpb"
)

// StepAnswered names a milestone in a guest's startup: it has received a new DHCP lease. It is passed to Config.Step,
// but not for renewals.
const StepAnswered = "dhcp-answered"

const (
	serverPort = 67 // the UDP port of a DHCPv4 server
	clientPort = 68 // the UDP port of a DHCPv4 client
	defaultMTU = 1500
	// leaseTime is how long a guest keeps its address without reaching this server. It is long because guests keep
	// running while Mica is stopped. The address stays assigned to the interface in any case.
	leaseTime = 7 * 24 * time.Hour
	// A guest renews its lease after renewTime, and so gets the current options. If this server has not answered by
	// rebindTime, the guest asks any server. Both values are those of EC2's one-hour leases. The DHCP clients dhclient,
	// systemd-networkd and NetworkManager obey them, but udhcpc renews after half of leaseTime.
	renewTime  = 30 * time.Minute
	rebindTime = 52*time.Minute + 30*time.Second
	// bridgeCheckInterval is how long the socket may be idle before the server checks that its bridge still exists.
	bridgeCheckInterval = 5 * time.Second
	// maxRate (per second) and maxBurst limit how many requests of one interface are answered.
	maxRate  = 10
	maxBurst = 30
	// maxLimiters bounds the number of rate limiters. When it is reached, all of them are discarded, because nothing
	// else removes the limiters of deleted interfaces.
	maxLimiters = 10000
)

// Guests looks up the guests on this host. A boot is one run of an instance, from start to stop.
type Guests interface {
	// BootByMAC returns the boot that has an interface with the MAC (lower case, with
	// colons) in the VPC, or nil.
	BootByMAC(vpcID, mac string) *agentpb.Boot
	// VPC returns the VPC, or nil.
	VPC(vpcID string) *agentpb.VPC
}

// Config holds what a Server needs from the host agent.
type Config struct {
	Guests Guests
	// Boots returns all boots with an interface in the VPC. Only Serve6 needs it.
	Boots func(vpcID string) []*agentpb.Boot
	// InNamespace runs fn on a thread inside the VPC's network namespace. Sockets that fn creates stay in that
	// namespace.
	InNamespace func(vpcID string, fn func() error) error
	// Step records that a guest has reached the milestone StepAnswered. epoch identifies the instance's current run.
	// Step may be nil.
	Step func(instanceID string, epoch int64, step string, at time.Time)
	// Answered is called with the type of each answer sent (OFFER, ACK and NAK; ADVERTISE, REPLY and
	// ROUTER-ADVERTISEMENT for IPv6), for metrics. May be nil.
	Answered func(kind string)
	MTU      int // the MTU of the guests' interfaces; 0 means 1500
	// MaxMTU returns the current upper limit for the field MTU, or 0 for no limit. It may be nil.
	MaxMTU func() int
	Log    *slog.Logger // nil is slog.Default()
}

// Server answers DHCP requests on any number of subnet bridges.
type Server struct {
	cfg Config

	mu       sync.Mutex
	limiters map[string]*rate.Limiter // the rate limiter of each interface, by VPC ID and MAC address
}

// New returns a Server.
func New(cfg Config) *Server {
	if cfg.MTU == 0 {
		cfg.MTU = defaultMTU
	}
	if cfg.Log == nil {
		cfg.Log = slog.Default()
	}
	if cfg.Step == nil {
		cfg.Step = func(string, int64, string, time.Time) {}
	}
	if cfg.Answered == nil {
		cfg.Answered = func(string) {}
	}
	return &Server{cfg: cfg, limiters: map[string]*rate.Limiter{}}
}

// mtu returns the MTU that guests are told to use.
func (s *Server) mtu() int {
	if s.cfg.MaxMTU != nil {
		if limit := s.cfg.MaxMTU(); limit > 0 {
			return min(limit, s.cfg.MTU)
		}
	}
	return s.cfg.MTU
}

// Segment identifies a subnet's bridge, the virtual switch that connects the subnet's guests on this host.
type Segment struct {
	VPCID    string
	SubnetID string
	Device   string // the bridge's name inside the VPC's namespace
}

// Serve answers DHCPv4 requests on a segment until its socket fails or ctx ends. In the latter case it returns nil. It
// can be called again as soon as it has returned.
func (s *Server) Serve(ctx context.Context, seg Segment) error {
	var conn *packet.Conn
	var port *os.File
	var ifc *net.Interface
	err := s.cfg.InNamespace(seg.VPCID, func() (err error) {
		if ifc, err = net.InterfaceByName(seg.Device); err != nil {
			return err
		}
		if port, err = reserveServerPort(seg.Device); err != nil {
			return fmt.Errorf("reserve UDP port %d: %w", serverPort, err)
		}
		conn, err = listen(ifc)
		return err
	})
	if port != nil {
		defer port.Close()
	}
	if err != nil {
		return fmt.Errorf("listen for DHCP on %s in %s: %w", seg.Device, seg.VPCID, err)
	}

	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if err := s.loop(ctx, conn, ifc, seg); err != nil && ctx.Err() == nil {
		return fmt.Errorf("answer DHCP on %s in %s: %w", seg.Device, seg.VPCID, err)
	}
	return nil
}

// loop answers requests until ctx ends, the socket fails or the bridge ifc is gone.
func (s *Server) loop(ctx context.Context, conn *packet.Conn, ifc *net.Interface, seg Segment) error {
	buf := make([]byte, 2048)
	for ctx.Err() == nil {
		_ = conn.SetReadDeadline(time.Now().Add(bridgeCheckInterval))
		n, _, err := conn.ReadFrom(buf)
		switch {
		case err == nil:
			s.answerFrame(conn, ifc.HardwareAddr, seg, buf[:n])
		case errors.Is(err, syscall.ENETDOWN), errors.Is(err, os.ErrDeadlineExceeded):
			if err := s.checkBridge(seg, ifc); err != nil {
				return err
			}
		default:
			return err
		}
	}
	return nil
}

// checkBridge returns an error if the bridge ifc was deleted or recreated. The caller then needs a new socket, because
// a socket never receives frames from a new bridge with the same name. A bridge that is only down is no error.
func (s *Server) checkBridge(seg Segment, ifc *net.Interface) error {
	return s.cfg.InNamespace(seg.VPCID, func() error {
		now, err := net.InterfaceByName(seg.Device)
		if err == nil && now.Index != ifc.Index {
			err = errors.New("the bridge was recreated")
		}
		return err
	})
}

// answerFrame answers the frame b, with own as the reply's source MAC address. Invalid frames are dropped and not logged,
// because a guest could flood the log with them.
func (s *Server) answerFrame(conn *packet.Conn, own net.HardwareAddr, seg Segment, b []byte) {
	f, ok := parseFrame(b)
	if !ok {
		return
	}
	req, ok := parseRequest(f)
	if !ok {
		return
	}

	g, ok := s.lookup(seg, f.srcMAC)
	if !ok || !s.allow(seg, f.srcMAC) {
		return
	}

	rep := answer(req, g)
	if rep == nil {
		return
	}
	out := replyFrame(req, rep, g)
	out.srcMAC = own
	if _, err := conn.WriteTo(out.bytes(), &packet.Addr{HardwareAddr: out.dstMAC}); err != nil {
		s.cfg.Log.Warn("cannot send a DHCP reply", "instance_id", g.boot.GetInstanceId(), "vpc_id", seg.VPCID, "err", err)
		return
	}

	s.cfg.Answered(rep.MessageType().String())
	if isNewLease(req, rep) {
		s.cfg.Step(g.boot.GetInstanceId(), g.boot.GetEpoch(), StepAnswered, time.Now())
	}
}

// allow reports whether a request from mac is within that interface's rate limit. The limit ensures that a flood of
// requests costs the host little more than reading the frames.
func (s *Server) allow(seg Segment, mac net.HardwareAddr) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	key := seg.VPCID + " " + mac.String()
	b := s.limiters[key]
	if b == nil {
		if len(s.limiters) >= maxLimiters {
			clear(s.limiters)
		}
		b = rate.NewLimiter(maxRate, maxBurst)
		s.limiters[key] = b
	}
	return b.Allow()
}

// lookup finds the interface with a MAC address on a segment, and returns its DHCP settings.
func (s *Server) lookup(seg Segment, mac net.HardwareAddr) (guest, bool) {
	boot := s.cfg.Guests.BootByMAC(seg.VPCID, mac.String())
	vpc := s.cfg.Guests.VPC(seg.VPCID)
	if boot == nil || vpc == nil {
		return guest{}, false
	}
	g := guest{boot: boot, mtu: s.mtu(), mac: mac}
	return g, g.load(vpc, seg.SubnetID)
}

// Lease returns a human-readable description of the lease that the interface with a MAC address would get.
func (s *Server) Lease(seg Segment, mac net.HardwareAddr) string {
	g, ok := s.lookup(seg, mac)
	if !ok {
		return "no answer: the interface is not on this segment"
	}

	ask, err := dhcpv4.NewDiscovery(mac)
	if err != nil {
		return err.Error()
	}
	rep, router := answer(ask, g), "none"
	if !g.ipv6Only() {
		router = g.router().String()
	}

	out := fmt.Sprintf("%s/%d router %s mtu %d lease %v", rep.YourIPAddr, g.onLinkPrefix().Bits(), router, g.mtu, rep.IPAddressLeaseTime(0))
	for _, o := range []struct {
		name  string
		value string
	}{
		{"dns", joinIPs(rep.DNS())}, {"domain", rep.DomainName()}, {"host", rep.HostName()}, {"ntp", joinIPs(rep.NTPServers())}, {"netbios", joinIPs(rep.NetBIOSNameServers())},
	} {
		if o.value != "" {
			out += " " + o.name + " " + o.value
		}
	}
	return out
}

func joinIPs(ips []net.IP) string {
	var out []string
	for _, ip := range ips {
		out = append(out, ip.String())
	}
	return strings.Join(out, ",")
}

// listen opens a packet socket on a bridge. A BPF filter in the kernel passes only IPv4 datagrams for UDP port 67, so
// that the guests' other traffic is not copied to the agent.
func listen(ifc *net.Interface) (*packet.Conn, error) {
	filter, err := bpf.Assemble([]bpf.Instruction{
		bpf.LoadAbsolute{Off: 12, Size: 2}, // the EtherType
		bpf.JumpIf{Cond: bpf.JumpNotEqual, Val: unix.ETH_P_IP, SkipTrue: 8},
		bpf.LoadAbsolute{Off: 23, Size: 1}, // the IP protocol
		bpf.JumpIf{Cond: bpf.JumpNotEqual, Val: unix.IPPROTO_UDP, SkipTrue: 6},
		bpf.LoadAbsolute{Off: 20, Size: 2},
		bpf.JumpIf{Cond: bpf.JumpBitsSet, Val: 0x3fff, SkipTrue: 4}, // a fragment
		bpf.LoadMemShift{Off: 14},                                   // the length of the IP header
		bpf.LoadIndirect{Off: 16, Size: 2},                          // the UDP destination port
		bpf.JumpIf{Cond: bpf.JumpNotEqual, Val: serverPort, SkipTrue: 1},
		bpf.RetConstant{Val: 2048}, // accept up to 2048 bytes
		bpf.RetConstant{Val: 0},    // drop
	})
	if err != nil {
		return nil, err
	}

	return packet.Listen(ifc, packet.Raw, unix.ETH_P_IP, &packet.Config{Filter: filter})
}

// reserveServerPort binds UDP port 67 on a network device, and discards everything that arrives there. The server reads
// requests from its packet socket instead. But without a bound port, the kernel would also answer a guest's renewal
// with the ICMP error "port unreachable".
func reserveServerPort(device string) (*os.File, error) {
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	f := os.NewFile(uintptr(fd), "dhcp port on "+device)

	drop := []unix.SockFilter{{Code: unix.BPF_RET | unix.BPF_K, K: 0}}
	err = errors.Join(
		unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_REUSEADDR, 1),
		unix.SetsockoptSockFprog(fd, unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &unix.SockFprog{Len: 1, Filter: &drop[0]}),
		unix.BindToDevice(fd, device),
		unix.Bind(fd, &unix.SockaddrInet4{Port: serverPort}))
	if err != nil {
		_ = f.Close()
		return nil, err
	}
	return f, nil
}

// guest is a guest's interface, with the settings that it gets from DHCP.
type guest struct {
	boot     *agentpb.Boot // the guest's current run, from start to stop
	mac      net.HardwareAddr
	ip       netip.Addr
	subnet   netip.Prefix
	dns      []netip.Addr
	domain   string
	hostName string // the host name, without the domain
	mtu      int

	primary         bool     // it is the guest's first interface
	ntp, netbios    []net.IP // the time servers, and the name servers for Windows networking (NetBIOS)
	netbiosNodeType byte     // how the guest resolves NetBIOS names; 0 if not set
}

// router returns the address of the subnet's router, which is also the DHCP server's. As on EC2, it is the start of the
// subnet plus one, such as 10.0.0.1.
func (g *guest) router() netip.Addr { return g.subnet.Masked().Addr().Next() }

// load fills in the interface's settings from its boot and VPC. It returns false if the interface does not belong to
// the subnet.
func (g *guest) load(vpc *agentpb.VPC, subnetID string) bool {
	for _, n := range g.boot.GetInterfaces() {
		if m, err := net.ParseMAC(n.GetMac()); err != nil || m.String() != g.mac.String() {
			continue
		}
		if n.GetSubnetId() != subnetID || n.GetVpcId() != vpc.GetId() {
			return false
		}
		g.primary = n.GetDeviceIndex() == 0
		var err error
		if g.ip, err = netip.ParseAddr(n.GetPrivateIp()); err != nil {
			return false
		}
	}

	for _, sn := range vpc.AllSubnets() {
		if p, err := netip.ParsePrefix(sn.GetCidr()); err == nil && sn.GetId() == subnetID {
			g.subnet = p.Masked()
		}
	}

	g.domain = vpc.GetDomain()
	if options := vpc.GetDhcp(); options != nil {
		g.domain = options.GetDomainName()
		g.ntp, g.netbios = ipv4Addresses(options.GetNtpServers()), ipv4Addresses(options.GetNetbiosNameServers())
		// The valid node types (RFC 2132, section 8.7).
		if t := options.GetNetbiosNodeType(); t == 1 || t == 2 || t == 4 || t == 8 {
			g.netbiosNodeType = byte(t)
		}
	}

	g.hostName = shortHostName(vpc, g.ip, g.boot)
	g.dns = resolvers(vpc)
	if g.ipv6Only() {
		g.dropUnreachableServers(vpcResolver(vpc))
	}
	return g.ip.Is4() && g.subnet.Contains(g.ip)
}
