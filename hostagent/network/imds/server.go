package imds

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/proto/agentpb"
)

// Address is where guests find the service.
var Address = netip.MustParseAddrPort("169.254.169.254:80")

// Names of the steps that Config.Step is called with, each once a boot.
const (
	StepFirstToken = "first-token"
	StepUserData   = "user-data-fetched"
)

// refreshEvery is how often a VPC's hop limits are looked at without a hint.
const refreshEvery = 5 * time.Second

// Guests knows the boots of this host. Its answers are read only, and the same
// pointer is given until the boot's assignment changes: what is built from a boot is
// kept by it.
type Guests interface {
	// Boot returns the boot whose interface holds the address in the VPC, or nil.
	Boot(vpcID string, ip netip.Addr) *agentpb.Boot
	// Boots returns all boots with an interface in the VPC.
	Boots(vpcID string) []*agentpb.Boot
}

// Config is what a Server needs from its agent.
type Config struct {
	Guests Guests
	// InNamespace runs fn on a thread inside the VPC's network namespace; sockets
	// made by fn stay there.
	InNamespace func(vpcID string, fn func() error) error
	// Dir keeps the host's own keys, which it uses if the servers send none.
	Dir string
	// Step is called with a boot's first token and first fetch of user data. May be nil.
	Step func(instanceID string, epoch int64, step string, at time.Time)
	// Credentials returns what the guest of an instance with a profile has by it. May be nil.
	Credentials func(ctx context.Context, instanceID string) (*agentpb.RoleCredentials, error)
	// ConnectKeys returns the SSH keys that were sent to an instance's guest. May be nil.
	ConnectKeys func(ctx context.Context, instanceID string) (*agentpb.ConnectKeysReply, error)
	// Put relays a signal for a wait condition handle to the API. It may be nil.
	Put func(ctx context.Context, vpcID string, from netip.Addr, path string, body []byte) (status int, response []byte, err error)
	// Trust returns the certificates that clients of the API are to trust (PEM). May be nil.
	Trust func(ctx context.Context) ([]byte, error)
	// Rate is how many requests a second an interface may make, and how many at
	// once: 0 is EC2's 1024, less than 0 no limit.
	Rate int
	// Answered is called with the status of each answer, for metrics. May be nil.
	Answered func(status int)
	// Now is the clock; nil is time.Now.
	Now func() time.Time
	// CloudNow is the servers' time, by which role credentials expire; nil is Now.
	CloudNow func() time.Time
	Log      *slog.Logger // nil is slog.Default()
}

// Server serves metadata in any number of VPCs.
type Server struct {
	cfg      Config
	tokens   *tokens
	hostKeys *hostKeys
	streams  guestexec.Streams

	mu   sync.Mutex
	vpcs map[string]*vpc // those that are being served, or were
}

// New returns a Server; it makes the keys in cfg.Dir when they are not there.
func New(cfg Config) (*Server, error) {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.CloudNow == nil {
		cfg.CloudNow = cfg.Now
	}
	if cfg.Log == nil {
		cfg.Log = slog.Default()
	}
	if cfg.Rate == 0 {
		cfg.Rate = defaultRate
	}
	if cfg.Step == nil {
		cfg.Step = func(string, int64, string, time.Time) {}
	}
	if cfg.Answered == nil {
		cfg.Answered = func(int) {}
	}
	t, err := openTokens(cfg.Dir, cfg.Now)
	if err != nil {
		return nil, err
	}
	return &Server{cfg: cfg, tokens: t, hostKeys: &hostKeys{dir: cfg.Dir, now: cfg.Now}, vpcs: map[string]*vpc{}}, nil
}

// Serve listens in the VPC's namespace until ctx ends (then nil) or listening fails.
// One Serve a VPC at a time; when it has returned, the next can begin at once.
func (s *Server) Serve(ctx context.Context, vpcID string) error {
	v := s.vpc(vpcID)
	return v.listen(ctx, Address, v.hint)
}

// listen serves at one address. It looks at the hop limits again at each hint.
func (v *vpc) listen(ctx context.Context, at netip.AddrPort, hint <-chan struct{}) error {
	s, vpcID := v.Server, v.id
	caller := ctx
	ctx, cancel := context.WithCancelCause(caller)
	defer cancel(nil)
	srv := &http.Server{
		Handler:        v,
		ConnContext:    connContext,
		ReadTimeout:    10 * time.Second, // head and body
		WriteTimeout:   10 * time.Second,
		IdleTimeout:    30 * time.Second,
		MaxHeaderBytes: 8 << 10,
		ErrorLog:       slog.NewLogLogger(s.cfg.Log.Handler(), slog.LevelDebug),
	}
	var wg sync.WaitGroup
	group := newGroup(at, func(l net.Listener) {
		wg.Go(func() {
			err := srv.Serve(&limitListener{l, v})
			if ctx.Err() == nil {
				cancel(err)
			}
		})
	})
	// The listeners are closed, and their accepts gone, before Serve returns: so the
	// next Serve's numbering of the listeners starts from none.
	defer func() {
		cancel(nil)
		_ = srv.Close()
		group.close()
		wg.Wait()
		v.prune()
	}()
	timer := time.NewTicker(refreshEvery)
	defer timer.Stop()
	for {
		err := s.cfg.InNamespace(vpcID, func() error { return group.apply(synackLimits(s.cfg.Guests.Boots(vpcID), vpcID, at.Addr().Is6())) })
		if err != nil {
			return fmt.Errorf("listen for metadata requests in %s: %w", vpcID, err)
		}
		v.prune()
		select {
		case <-ctx.Done():
			if caller.Err() != nil {
				return nil
			}
			return fmt.Errorf("serve metadata in %s: %w", vpcID, context.Cause(ctx))
		case <-hint:
		case <-timer.C:
		}
	}
}

// Changed is a hint that boots of the VPC came, went or changed. Hop limits are
// looked at again soon even without it.
func (s *Server) Changed(vpcID string) {
	v := s.vpc(vpcID)
	for _, hint := range []chan struct{}{v.hint, v.hint6} {
		select {
		case hint <- struct{}{}:
		default:
		}
	}
}

// Handler answers requests as if they came in the VPC's namespace; callers are known
// by http.Request.RemoteAddr.
func (s *Server) Handler(vpcID string) http.Handler { return s.vpc(vpcID) }

func (s *Server) vpc(id string) *vpc {
	s.mu.Lock()
	defer s.mu.Unlock()
	v := s.vpcs[id]
	if v == nil {
		v = &vpc{Server: s, id: id, callers: map[netip.Addr]*caller{}, hint: make(chan struct{}, 1), hint6: make(chan struct{}, 1)}
		s.vpcs[id] = v
	}
	return v
}
