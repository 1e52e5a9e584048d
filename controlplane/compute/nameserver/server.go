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
	// Regions are the cloud's regions. Where a client's location does not decide, it counts as being in the first one.
	Regions []string
	// NameServers are the host names of the servers, for the NS records of the operator's domain.
	NameServers []string
	// Upstream resolves the targets of aliases to names outside the cloud.
	Upstream zone.Resolver
	// Watch says when the state is too old for some answers. It may be nil.
	Watch *LeaderWatch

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
	var from netip.Addr
	if peer, ok := w.RemoteAddr().(interface{ AddrPort() netip.AddrPort }); ok {
		from = peer.AddrPort().Addr()
	}

	m, size := s.Answer(r, from), dns.MaxMsgSize
	if _, ok := w.RemoteAddr().(*net.UDPAddr); ok {
		size = dns.MinMsgSize
		if opt := r.IsEdns0(); opt != nil {
			size = min(max(int(opt.UDPSize()), size), udpSize)
		}
		if n := m.Len(); n > size || (n > smallSize && !s.allowLarge(from)) {
			m.Truncated, m.Answer, m.Ns = true, nil, nil // clients ignore the records of a truncated answer (RFC 2181)
			m.Extra = slices.DeleteFunc(m.Extra, func(rr dns.RR) bool { return rr.Header().Rrtype != dns.TypeOPT })
		}
	}
	m.Truncate(size)
	m.Compress = true
	_ = w.WriteMsg(m) // the client asks again
}

// Answer returns the complete answer to a message from an address.
func (s *Server) Answer(r *dns.Msg, from netip.Addr) *dns.Msg {
	m, opt := new(dns.Msg).SetReply(r), r.IsEdns0()
	m.Compress = true
	option, subnet, validSubnet := clientSubnet(opt)
	client := Client{Resolver: from, Subnet: subnet}

	failure := ""
	switch {
	case r.Opcode != dns.OpcodeQuery:
		m.Rcode = dns.RcodeNotImplemented
	case len(r.Question) != 1:
		m.Rcode = dns.RcodeFormatError
	case opt != nil && opt.Version() != 0:
		m.Rcode = dns.RcodeBadVers
	case !validSubnet:
		m.Rcode = dns.RcodeFormatError
	case r.Question[0].Qclass != dns.ClassINET, r.Question[0].Qtype == dns.TypeAXFR, r.Question[0].Qtype == dns.TypeIXFR:
		m.Rcode = dns.RcodeRefused
	default:
		failure = s.follow(r.Question[0], m, &client)
	}
	if opt == nil {
		return m
	}

	reply := m.SetEdns0(udpSize, opt.Do()).IsEdns0()
	if option != nil {
		echo := *option
		echo.SourceScope = uint8(client.scope)
		reply.Option = append(reply.Option, &echo)
	}
	if failure != "" {
		reply.Option = append(reply.Option, &dns.EDNS0_EDE{InfoCode: dns.ExtendedErrorCodeNotReady, ExtraText: failure})
	}
	return m
}

// follow is zone.Follow for the public zones and the cloud's names. It refuses other names. If the question fails
// because the state is too old, it returns the reason.
//
// A CNAME chain enters another account's zone only if that zone is below the previous one. Any account can create a zone with
// the name of a CNAME's outside target, and a forwarder such as dnsmasq would pass that zone's records on to its clients.
func (s *Server) follow(q dns.Question, m *dns.Msg, client *Client) (failure string) {
	// The watch is asked first, so that the view is at least as new as the watch says.
	incomplete, staleHealth := s.Watch.Incomplete(), s.Watch.StaleHealth()
	v := s.DB.Stale()

	hosted := zone.Zone{
		Upstream: s.Upstream, StaleHealth: staleHealth,
		Locate: func() *zone.Place { return client.Locate(v) },
	}
	if len(s.Regions) > 0 {
		hosted.Region = s.Regions[0]
	}

	var previous *model.HostedZone
	unknown := zone.Follow(q, m, func(name string) (zone.Result, bool) {
		z := answeringZone(v, dns.CanonicalName(name), q.Qtype)
		if result, known := s.lookupCloud(v, name, q.Qtype, z); known || z == nil {
			return result, known
		}
		if previous != nil && z.Account != previous.Account && !zone.Within(z.Name, previous.Name) {
			return zone.Result{}, false
		}
		previous = z

		hosted.Name = z.Name
		hosted.Node = func(name string) ([]*zone.Set, bool) {
			n := s.node(v, z, name)
			return n.sets, n.exists
		}
		result := hosted.Lookup(name, q.Qtype)
		if result.Undecided {
			failure = "no leader, so the results of health checks are too old"
		}
		return result, true
	})

	if unknown != "" && len(m.Answer) == 0 {
		m.Rcode = dns.RcodeRefused
	}

	// A resolver would cache the claim that a record does not exist, and would not ask the zone's other name servers.
	if incomplete && isNegative(m) {
		m.Rcode, m.Authoritative, m.Answer, m.Ns = dns.RcodeServerFailure, false, nil, nil
		return "no leader since the start, so this server may lack records"
	}
	return failure
}

// isNegative reports whether an answer says that a zone, a name or a record does not exist.
func isNegative(m *dns.Msg) bool {
	hasSOA := len(m.Ns) > 0 && m.Ns[0].Header().Rrtype == dns.TypeSOA
	return hasSOA || m.Rcode == dns.RcodeNameError || m.Rcode == dns.RcodeRefused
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
	const perNode, perSet, perValue = 160, 448, 32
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
