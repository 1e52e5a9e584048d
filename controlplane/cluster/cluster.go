package cluster

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/peer"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/net/redirect"
)

// Config describes this server. Set all fields before you call New.
type Config struct {
	Member  *pki.Member
	CA      *pki.Authority
	Listen  string // the listen address of the cluster port
	Address string // the address that other members connect to
	Name    string // a display name
	DataDir string
	Version string
	Since   time.Time // UsedSince of DataDir
	Log     *slog.Logger
	Now     func() time.Time // this server's wall clock, which other servers compare. Default: time.Now
	// SealKeys are the keys in this server's key file. Other servers can fetch them.
	SealKeys *seal.Keyring
	// InterfaceAddrs lists this machine's addresses, as net.InterfaceAddrs does. If it is nil, the server reports none.
	InterfaceAddrs func() ([]net.Addr, error)
	// Holdings reads which buckets and images this server has. If it is nil, the server reports none.
	Holdings func() (Holdings, error)
	// Witness makes this server pass leadership on to another voter.
	Witness bool

	// Network is where this server holds the API address. APIPort is that address's default port, and PublicPool has
	// the addresses that it must not use.
	Network    Network
	APIPort    uint16
	PublicPool netip.Prefix

	// CertificateLife is the validity period of members' certificates. Default: 30 days.
	CertificateLife time.Duration
	// RemoveDeadAfter is how long a server may be unreachable before it is removed, provided that the quorum is not at
	// risk. 0 disables automatic removal.
	RemoveDeadAfter time.Duration
	// Settings returns the cloud's settings for a joining server or host with the given role.
	Settings func(pki.Role) (json.RawMessage, error)
	// Zone returns the full name of a zone that an operator named.
	Zone func(string) (string, error)
}

// Cluster connects this server to the rest of the cluster. Create it with New, and pass Stream, Resolve and AskLeader
// to the consensus.Node. Then call Attach with that node, and Run.
type Cluster struct {
	cfg    Config
	port   *Port
	mux    *http.ServeMux
	client *http.Client // for requests to other servers
	node   atomic.Pointer[consensus.Node]
	asker  asker
	health health

	addresses ownAddresses
	holdings  ownHoldings
	holder    holder
	handover  handover // used only by the leader's loop

	nextAddress atomic.Pointer[string]

	kept     atomic.Pointer[join.Roster] // the newest saved roster
	asking   sync.Mutex                  // held while requesting or saving a newer roster
	asked    time.Time
	learning sync.Map     // the members whose keys are being recorded
	warned   atomic.Int64 // the last warning about an unknown caller, in Unix seconds
}

// New opens the cluster port. No request is answered before Attach.
func New(cfg Config) (*Cluster, error) {
	if cfg.CertificateLife <= 0 {
		cfg.CertificateLife = 30 * 24 * time.Hour
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	c := &Cluster{cfg: cfg, mux: http.NewServeMux()}
	roster, err := readRoster(cfg.DataDir)
	if err != nil {
		return nil, err
	}
	c.kept.Store(roster)
	if c.port, err = OpenPort(cfg.Listen, cfg.Address, cfg.Member, c, cfg.Log); err != nil {
		return nil, err
	}
	c.client = &http.Client{CheckRedirect: redirect.KeepHTTPS, Transport: &http.Transport{
		DialTLSContext: func(ctx context.Context, _, address string) (net.Conn, error) {
			return c.dial(ctx, address, join.ProtoHTTP)
		},
		MaxIdleConnsPerHost: 256, IdleConnTimeout: time.Minute, DisableCompression: true,
	}}
	c.asker.ask = c.readIndex
	c.handlers()
	return c, nil
}

// Attach sets the Raft node that uses this Cluster as its transport.
func (c *Cluster) Attach(n *consensus.Node) { c.node.Store(n) }

// ID returns this server's ID.
func (c *Cluster) ID() string { return c.cfg.Member.Identity().ID }

// Stream returns the transport that connects the Raft node to the other servers' nodes.
func (c *Cluster) Stream() *consensus.Stream {
	return &consensus.Stream{Listener: c.port.Listener(join.ProtoRaft), DialPeer: func(address string, timeout time.Duration) (net.Conn, error) {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		return c.dial(ctx, address, join.ProtoRaft)
	}}
}

// Agents is the listener for the agents' gRPC server, which needs Credentials.
func (c *Cluster) Agents() net.Listener { return c.port.Listener(join.ProtoGRPC) }

// Close closes the cluster port and its connections.
func (c *Cluster) Close() error {
	err := c.port.Close()
	c.client.CloseIdleConnections()
	return err
}

// dial connects to another server, and verifies that the peer is a server of this cluster.
func (c *Cluster) dial(ctx context.Context, address, proto string) (net.Conn, error) {
	if s := findServer(c.roster(), func(s join.Server) bool { return s.Address == address }); s.Next != "" {
		return c.dialMoving(ctx, s, proto)
	}
	d := tls.Dialer{Config: c.cfg.Member.ClientConfig(proto, c.Accept)}
	return d.DialContext(ctx, "tcp", address)
}

// Resolve returns a server's current address.
func (c *Cluster) Resolve(id string) (string, bool) {
	n := c.node.Load()
	if n == nil {
		return "", false
	}

	// Until there is a leader, a starting server has only its last snapshot, and Raft has the addresses at which servers joined.
	if kept := c.kept.Load(); newer(kept, n.Stale().Version()) {
		if s := findServer(kept, func(s join.Server) bool { return s.ID == id }); s.ID != "" {
			return s.Address, true
		}
	}
	s := store.Servers.Get(n.Stale(), id)
	if s == nil {
		return "", false
	}
	return s.Address, true
}

// Run serves the cluster port and maintains the cluster until ctx is done.
func (c *Cluster) Run(ctx context.Context) {
	var wg sync.WaitGroup
	wg.Go(func() { c.serve(ctx, join.ProtoHTTP, c.mux) })
	wg.Go(func() { c.serve(ctx, pki.ProtoRenew, http.HandlerFunc(c.renewEnded)) })
	wg.Go(func() { c.sweep(ctx) })
	wg.Go(func() { c.announce(ctx) })
	wg.Go(func() { c.succeed(ctx) })
	wg.Go(func() { c.hearClocks(ctx) })
	wg.Go(func() { c.holdAddress(ctx) })
	wg.Go(func() { c.cfg.Member.KeepFresh(ctx, c.cfg.Log, c.renewSelf) })
	wg.Wait()
}

// sweep keeps the roster up to date with the state, and closes the connections of members as soon as they are removed.
func (c *Cluster) sweep(ctx context.Context) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	n := c.node.Load()
	for before := (store.View{}); ; {
		changed, now := n.Changed(), n.Stale()
		if before == (store.View{}) || now.Knows(schema.MemberKeys) != before.Knows(schema.MemberKeys) || !store.Memberships.Same(before, now) || !store.Servers.Same(before, now) {
			if !newer(c.kept.Load(), now.Version()) {
				c.keep(rosterOf(now))
			}
			c.port.Sweep(time.Now())
		}
		before = now
		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-tick.C: // certificates expire without a change of the state
			c.port.Sweep(time.Now())
		}
	}
}

// renewSelf signs this server's own next certificate.
func (c *Cluster) renewSelf(_ context.Context, request []byte) ([]byte, error) {
	if c.judge(c.cfg.Member.Identity()) == gone {
		return nil, pki.ErrRevoked
	}
	return c.cfg.CA.Sign(request, c.cfg.Member.Identity(), c.cfg.CertificateLife)
}

// WhileLeading runs fn each time the node becomes the leader, until ctx is done. It cancels fn's context when the node
// loses leadership.
func WhileLeading(ctx context.Context, n *consensus.Node, fn func(context.Context)) {
	for ctx.Err() == nil {
		changed := n.LeaderChanged()
		if !n.Leader() {
			select {
			case <-ctx.Done():
			case <-changed:
			}
			continue
		}
		lead, cancel := context.WithCancel(ctx)
		done := make(chan struct{})
		go func() {
			defer close(done)
			fn(lead)
		}()
		select {
		case <-ctx.Done():
		case <-changed:
		}
		cancel()
		<-done
	}
}

// HostOf returns the ID of the host that made a gRPC call on the Agents listener. ok is false for calls on other
// listeners.
func HostOf(ctx context.Context) (id string, ok bool) {
	if p, is := peer.FromContext(ctx); is {
		if who, is := p.AuthInfo.(Caller); is {
			return who.ID, true
		}
	}
	return "", false
}

var errNoLeader = errors.New("the cluster has no leader at the moment")
