package nameserver

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/miekg/dns"
	"golang.org/x/time/rate"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/zone"
)

const (
	// udpSize is the largest answer over UDP. It passes any path without fragments.
	udpSize = 1232
	// A network gets largeAnswers UDP answers of more than smallSize bytes each second. Further ones are truncated, so a real
	// client repeats its question over TCP, and a forged source address attracts no more bytes than were sent.
	largeAnswers, smallSize = 50, 256
	// maxCached bounds the networks whose large answers are counted.
	maxCached = 1 << 16
	// cachedBytes bounds the cached nodes.
	cachedBytes = 16 << 20
)

// Server answers for public zones, and for the names of instances and load balancers. It is only authoritative: it refuses
// other names, and zone transfers.
type Server struct {
	DB store.DB
	// Regions are the cloud's regions. Routing policies take every client to be in the first one.
	Regions []string
	// NameServers are the host names of the servers, for the NS records of the operator's domain.
	NameServers []string
	// Upstream resolves the targets of aliases to names outside the cloud.
	Upstream zone.Resolver

	mu      sync.Mutex
	edition store.Edition // of the record sets that nodes was read from
	nodes   map[nodeKey]cachedNode
	bytes   int // of all that was put into nodes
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
		udp.Close()
		if port != "0" || attempt == 10 {
			return nil, nil, err
		}
	}
}

// Serve answers on the sockets until ctx ends or a socket fails, and closes them.
func (s *Server) Serve(ctx context.Context, udp net.PacketConn, tcp net.Listener) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var running sync.WaitGroup
	bounded := &boundedListener{Listener: tcp, each: map[netip.Prefix]int{}}
	for _, server := range []*dns.Server{
		{PacketConn: udp, Handler: s, UDPSize: udpSize},
		{Listener: bounded, Handler: s, ReadTimeout: tcpTimeout, IdleTimeout: func() time.Duration { return tcpTimeout }},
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
		if opt := r.IsEdns0(); opt != nil {
			size = min(max(int(opt.UDPSize()), size), udpSize)
		}
		if n := m.Len(); n > size || (n > smallSize && !s.allowLarge(client.AddrPort().Addr())) {
			m.Truncated, m.Answer, m.Ns = true, nil, nil // clients ignore the records of a truncated answer (RFC 2181)
			m.Extra = slices.DeleteFunc(m.Extra, func(rr dns.RR) bool { return rr.Header().Rrtype != dns.TypeOPT })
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
		if unknown := s.follow(r.Question[0], m); unknown != "" && len(m.Answer) == 0 {
			m.Rcode = dns.RcodeRefused
		}
	}
	if opt != nil {
		m.SetEdns0(udpSize, opt.Do())
	}
	return m
}

// follow is zone.Follow for the public zones and the cloud's names.
//
// A CNAME chain enters another account's zone only if that zone is below the previous one. Any account can create a zone with
// the name of a CNAME's outside target, and a forwarder such as dnsmasq would pass that zone's records on to its clients.
func (s *Server) follow(q dns.Question, m *dns.Msg) (unknown string) {
	v := s.DB.Stale()
	var region string
	if len(s.Regions) > 0 {
		region = s.Regions[0]
	}
	var previous *model.HostedZone
	return zone.Follow(q, m, func(name string) (zone.Result, bool) {
		z := answeringZone(v, dns.CanonicalName(name), q.Qtype)
		if result, known := s.lookupCloud(v, name, q.Qtype, z); known || z == nil {
			return result, known
		}
		if previous != nil && z.Account != previous.Account && !zone.Within(z.Name, previous.Name) {
			return zone.Result{}, false
		}
		previous = z
		return zone.Zone{Name: z.Name, Region: region, Upstream: s.Upstream, Node: func(name string) ([]*zone.Set, bool) {
			n := s.node(v, z, name)
			return n.sets, n.exists
		}}.Lookup(name, q.Qtype), true
	})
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
	if s.nodes == nil || s.edition != edition || s.bytes >= cachedBytes {
		s.nodes, s.edition, s.bytes = map[nodeKey]cachedNode{}, edition, 0
	}
	s.nodes[key] = cachedNode{n, v.Version()}
	s.bytes += len(name) + n.size()
	return n
}

// size estimates the bytes of a cached node. A zone's owner chooses them.
func (n node) size() int {
	const perNode, perSet, perValue = 160, 320, 32
	size := perNode
	for _, set := range n.sets {
		size += perSet
		for _, data := range set.Data {
			size += perValue + len(data)
		}
	}
	return size
}

// allowLarge counts a large answer to the client's network.
func (s *Server) allowLarge(client netip.Addr) bool {
	network := clientNetwork(client)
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
