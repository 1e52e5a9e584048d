package nameserver

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/miekg/dns"
	"golang.org/x/net/netutil"
	"golang.org/x/time/rate"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/zone"
)

const (
	// udpSize is the largest answer over UDP. It passes any path without fragments.
	udpSize = 1232
	// maxTCP bounds the open TCP connections.
	maxTCP = 1024
	// largeAnswers is how many UDP answers above 512 bytes a network gets each second. Further ones are truncated, so a real
	// client repeats its question over TCP, and a forged source address attracts little traffic.
	largeAnswers = 50
	// maxCached bounds the cached nodes, and the networks whose large answers are counted.
	maxCached = 1 << 16
)

// Server answers for public zones, and for the names of instances and load balancers. It is only authoritative: it refuses
// other names, and zone transfers.
type Server struct {
	DB store.DB
	// Regions are the cloud's regions.
	Regions []string
	// NameServers are the host names of the servers, for the NS records of the operator's domain.
	NameServers []string

	mu      sync.Mutex
	edition store.Edition // of the record sets that nodes was read from
	nodes   map[nodeKey]cachedNode
	large   map[netip.Prefix]*rate.Limiter
}

type nodeKey struct{ zone, name string }

type cachedNode struct {
	node
	version store.Version // a derived node is valid only in this version of the state
}

// Listen opens an address for UDP and TCP. With port 0, both get the same free port.
func Listen(address string) (net.PacketConn, net.Listener, error) {
	for attempt := 1; ; attempt++ {
		udp, err := net.ListenPacket("udp", address)
		if err != nil {
			return nil, nil, err
		}
		host, port, _ := net.SplitHostPort(address)
		_, chosen, _ := net.SplitHostPort(udp.LocalAddr().String())
		tcp, err := net.Listen("tcp", net.JoinHostPort(host, chosen))
		if err == nil {
			return udp, tcp, nil
		}
		if udp.Close(); port != "0" || attempt == 10 {
			return nil, nil, err
		}
	}
}

// Serve answers on the sockets until ctx ends or a socket fails, and closes them.
func (s *Server) Serve(ctx context.Context, udp net.PacketConn, tcp net.Listener) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var running sync.WaitGroup
	for _, server := range []*dns.Server{
		{PacketConn: udp, Handler: s, UDPSize: udpSize},
		{Listener: netutil.LimitListener(tcp, maxTCP), Handler: s, IdleTimeout: func() time.Duration { return 2 * time.Second }},
	} {
		running.Go(func() { cancel(server.ActivateAndServe()) })
	}
	<-ctx.Done()
	udp.Close()
	tcp.Close()
	running.Wait()
	if err := context.Cause(ctx); !errors.Is(err, context.Canceled) {
		return err
	}
	return nil
}

// ServeDNS implements dns.Handler.
func (s *Server) ServeDNS(w dns.ResponseWriter, r *dns.Msg) {
	m, size := s.Answer(r), dns.MaxMsgSize
	if client, ok := w.RemoteAddr().(*net.UDPAddr); ok {
		size = dns.MinMsgSize
		if opt := r.IsEdns0(); opt != nil && m.Len() > size && s.allowLarge(client.AddrPort().Addr().Unmap()) {
			size = min(max(int(opt.UDPSize()), size), udpSize)
		}
	}
	m.Truncate(size)
	m.Compress = true
	_ = w.WriteMsg(m) // the client asks again
}

// Answer returns the complete answer to a message.
func (s *Server) Answer(r *dns.Msg) *dns.Msg {
	m, opt := new(dns.Msg).SetReply(r), r.IsEdns0()
	m.Compress = true
	switch {
	case r.Opcode != dns.OpcodeQuery:
		m.Rcode = dns.RcodeNotImplemented
	case len(r.Question) != 1:
		m.Rcode = dns.RcodeFormatError
	case opt != nil && opt.Version() != 0:
		m.Rcode = dns.RcodeBadVers
	case r.Question[0].Qclass != dns.ClassINET, r.Question[0].Qtype == dns.TypeAXFR, r.Question[0].Qtype == dns.TypeIXFR:
		m.Rcode = dns.RcodeRefused
	default:
		q, v := r.Question[0], s.DB.Stale()
		unknown := zone.Follow(q, m, func(name string) (zone.Result, bool) { return s.lookup(v, name, q.Qtype) })
		if unknown != "" && len(m.Answer) == 0 {
			m.Rcode = dns.RcodeRefused
		}
	}
	if opt != nil {
		m.SetEdns0(udpSize, opt.Do())
	}
	return m
}

func (s *Server) lookup(v store.View, name string, qtype uint16) (zone.Result, bool) {
	z := answeringZone(v, dns.CanonicalName(name), qtype)
	if result, known := s.lookupCloud(v, name, qtype, z); known || z == nil {
		return result, known
	}
	return zone.Zone{Name: z.Name, Node: func(name string) ([]*zone.Set, bool) {
		n := s.node(v, z, name)
		return n.sets, n.exists
	}}.Lookup(name, qtype), true
}

// node is readNode with a cache, which saves parsing the values for each question. Any change of a record set empties it.
func (s *Server) node(v store.View, z *model.HostedZone, name string) node {
	key, edition := nodeKey{z.ID, name}, store.RecordSets.Edition(v)
	s.mu.Lock()
	cached, ok := s.nodes[key]
	ok = ok && s.edition == edition && (!cached.derived || cached.version == v.Version())
	s.mu.Unlock()
	if ok {
		return cached.node
	}
	n := readNode(v, z, name)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.nodes == nil || s.edition != edition || len(s.nodes) >= maxCached {
		s.nodes, s.edition = map[nodeKey]cachedNode{}, edition
	}
	s.nodes[key] = cachedNode{n, v.Version()}
	return n
}

// allowLarge counts a large answer to the client's network.
func (s *Server) allowLarge(client netip.Addr) bool {
	bits := 24
	if client.Is6() {
		bits = 56
	}
	network, _ := client.Prefix(bits) // both lengths are valid
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.large[network] == nil {
		if s.large == nil || len(s.large) >= maxCached {
			s.large = map[netip.Prefix]*rate.Limiter{}
		}
		s.large[network] = rate.NewLimiter(largeAnswers, largeAnswers)
	}
	return s.large[network].Allow()
}
