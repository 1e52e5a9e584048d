package cluster

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/peer"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/net/redirect"
)

// Config says who this server is. All of it is set before New.
type Config struct {
	Member  *pki.Member
	CA      *pki.Authority
	Listen  string // of the cluster's port
	Address string // where others reach it
	Name    string // for people
	DataDir string
	Version string
	Since   time.Time // UsedSince of DataDir
	Log     *slog.Logger
	Now     func() time.Time // this server's wall clock, for others to compare. Default: time.Now
	// SealKeys are the keys of this server's key file, which other servers get.
	SealKeys *seal.Keyring
	// InterfaceAddrs lists this machine's addresses, as net.InterfaceAddrs does. If it is nil, the server reports none.
	InterfaceAddrs func() ([]net.Addr, error)
	// Holdings reads which buckets and images this server has. If it is nil, the server reports none.
	Holdings func() (Holdings, error)

	// CertificateLife is how long members' certificates are good. Default: 30 days.
	CertificateLife time.Duration
	// RemoveDeadAfter is how long a server may be silent before it is removed, if that is
	// safe for the quorum; 0 never removes one.
	RemoveDeadAfter time.Duration
	// Settings is what joining servers and hosts learn about the cloud, for their role.
	Settings func(pki.Role) (json.RawMessage, error)
	// Zone returns the full name of a zone that an operator named.
	Zone func(string) (string, error)
}

// Cluster is this server's part in the cluster. Make it with New, give its ends to the
// Node, Attach that, and Run.
type Cluster struct {
	cfg    Config
	port   *Port
	mux    *http.ServeMux
	client *http.Client // to other servers
	node   atomic.Pointer[consensus.Node]
	asker  asker
	health health

	addresses ownAddresses
	holdings  ownHoldings

	kept     atomic.Pointer[join.Roster] // the newest that was kept
	asking   sync.Mutex                  // for a newer one, and keeping it
	asked    time.Time
	learning sync.Map     // members whose keys are being written down
	warned   atomic.Int64 // of a stranger, Unix seconds
}

// New opens the port. Nothing is answered before Attach.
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

// Attach gives the node that the cluster's ends were given to.
func (c *Cluster) Attach(n *consensus.Node) { c.node.Store(n) }

// ID is this server's.
func (c *Cluster) ID() string { return c.cfg.Member.Identity().ID }

// Stream connects the node to the other servers'.
func (c *Cluster) Stream() *consensus.Stream {
	return &consensus.Stream{Listener: c.port.Listener(join.ProtoRaft), DialPeer: func(address string, timeout time.Duration) (net.Conn, error) {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		return c.dial(ctx, address, join.ProtoRaft)
	}}
}

// Agents is the listener for the agents' gRPC server, which needs Credentials.
func (c *Cluster) Agents() net.Listener { return c.port.Listener(join.ProtoGRPC) }

// Close ends the port and what goes over it.
func (c *Cluster) Close() error {
	err := c.port.Close()
	c.client.CloseIdleConnections()
	return err
}

// dial connects to another server, and makes sure that it is one.
func (c *Cluster) dial(ctx context.Context, address, proto string) (net.Conn, error) {
	d := tls.Dialer{Config: c.cfg.Member.ClientConfig(proto, c.Accept)}
	return d.DialContext(ctx, "tcp", address)
}

// Resolve returns where a server is now.
func (c *Cluster) Resolve(id string) (string, bool) {
	n := c.node.Load()
	if n == nil {
		return "", false
	}
	s := store.Servers.Get(n.Stale(), id)
	if s == nil {
		return "", false
	}
	return s.Address, true
}

// Run serves and keeps the cluster in order until ctx ends.
func (c *Cluster) Run(ctx context.Context) {
	var wg sync.WaitGroup
	wg.Go(func() { c.serve(ctx, join.ProtoHTTP, c.mux) })
	wg.Go(func() { c.serve(ctx, pki.ProtoRenew, http.HandlerFunc(c.renewEnded)) })
	wg.Go(func() { c.sweep(ctx) })
	wg.Go(func() { c.announce(ctx) })
	wg.Go(func() { c.succeed(ctx) })
	wg.Go(func() { c.cfg.Member.KeepFresh(ctx, c.cfg.Log, c.renewSelf) })
	wg.Go(func() { WhileLeading(ctx, c.node.Load(), c.reconcile) })
	wg.Wait()
}

// sweep keeps the roster as new as the state, and ends connections of members as soon as they
// are removed.
func (c *Cluster) sweep(ctx context.Context) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	n := c.node.Load()
	for before := (store.View{}); ; {
		changed, now := n.Changed(), n.Stale()
		if before == (store.View{}) || now.Knows(2) != before.Knows(2) || !store.Memberships.Same(before, now) || !store.Servers.Same(before, now) {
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
		case <-tick.C: // certificates end without a change of the state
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

// WhileLeading runs fn whenever the node leads, until it does not or ctx ends.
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

// HostOf returns the host that a gRPC call on Agents comes from. Calls of other
// listeners have none.
func HostOf(ctx context.Context) (id string, ok bool) {
	if p, is := peer.FromContext(ctx); is {
		if who, is := p.AuthInfo.(Caller); is {
			return who.ID, true
		}
	}
	return "", false
}

var errNoLeader = errors.New("the cluster has no leader at the moment")
