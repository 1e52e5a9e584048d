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

// Address is where guests find the instance metadata service.
var Address = netip.MustParseAddrPort("169.254.169.254:80")

// The steps in a guest's startup that are reported to Config.Step, each at most once per run of an instance.
const (
	StepFirstToken = "first-token"       // the guest has obtained its first session token
	StepUserData   = "user-data-fetched" // the guest has read its user data
)

// refreshEvery is how often the guests' hop limits are reread even if Changed was not called. A hop limit is the IP TTL
// that keeps an instance's session tokens from being routed out of the guest.
const refreshEvery = 5 * time.Second

// Guests looks up the boots on this host. A boot is one run of an instance, from start to stop. The results are
// read-only. A boot's pointer must stay the same until the boot changes, because the server caches metadata by that
// pointer.
type Guests interface {
	// Boot returns the boot whose interface holds the address in the VPC, or nil.
	Boot(vpcID string, ip netip.Addr) *agentpb.Boot
	// Boots returns all boots with an interface in the VPC.
	Boots(vpcID string) []*agentpb.Boot
}

// Config is what a Server needs from the host agent that runs it.
type Config struct {
	Guests Guests
	// InNamespace runs fn on a thread inside the VPC's network namespace. Sockets that fn creates stay in that
	// namespace.
	InNamespace func(vpcID string, fn func() error) error
	// Dir stores this host's keys for session tokens and identity documents, which are used if the control plane sends
	// none.
	Dir string
	// Step is called when a guest gets its first token and when it first fetches its user data. epoch numbers the
	// instance's run. It may be nil.
	Step func(instanceID string, epoch int64, step string, at time.Time)
	// Credentials returns temporary credentials for an instance's IAM role. It may be nil.
	Credentials func(ctx context.Context, instanceID string) (*agentpb.RoleCredentials, error)
	// ConnectKeys returns the temporary SSH keys that users sent to an instance with EC2 Instance Connect. It may be
	// nil.
	ConnectKeys func(ctx context.Context, instanceID string) (*agentpb.ConnectKeysReply, error)
	// RelayPut forwards a guest's PUT request to the cloud's API, and returns the response. A guest sends such a
	// request to tell a waiting CloudFormation stack that it is ready. It may be nil.
	RelayPut func(ctx context.Context, vpcID string, from netip.Addr, path string, body []byte) (status int, response []byte, err error)
	// CACertificates returns the certificates, in PEM, with which guests verify the cloud's API. It may be nil.
	CACertificates func(ctx context.Context) ([]byte, error)
	// Rate is the limit of requests per second for each interface, and also the burst size. 0 selects EC2's limit of
	// 1024, and a negative value means no limit.
	Rate int
	// Answered is called with the status of each answer, for metrics. May be nil.
	Answered func(status int)
	// Now is the clock; nil is time.Now.
	Now func() time.Time
	// CloudNow returns the control plane's time, which decides when role credentials expire. The default is Now.
	CloudNow func() time.Time
	Log      *slog.Logger // nil is slog.Default()
}

// Server serves metadata in any number of VPCs.
type Server struct {
	cfg      Config
	tokens   *tokenIssuer
	hostKeys *hostKeys         // signs identity documents if the control plane does not
	streams  guestexec.Streams // matches incoming connections with the OpenStream calls that wait for them

	mu   sync.Mutex
	vpcs map[string]*vpcServer // every VPC that is or was served, by ID
}

// New returns a Server. It creates the token key in cfg.Dir if the key does not exist.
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
	return &Server{cfg: cfg, tokens: t, hostKeys: &hostKeys{dir: cfg.Dir, now: cfg.Now}, vpcs: map[string]*vpcServer{}}, nil
}

// Serve serves metadata in a VPC's network namespace. It returns an error if listening fails, and nil when ctx ends.
// Only one Serve may run for a VPC at a time.
func (s *Server) Serve(ctx context.Context, vpcID string) error {
	v := s.vpc(vpcID)
	return v.listen(ctx, Address, v.hint)
}

// listen serves at one address. It rereads the hop limits at each signal on hint, and periodically.
func (v *vpcServer) listen(ctx context.Context, at netip.AddrPort, hint <-chan struct{}) error {
	s, vpcID := v.Server, v.id
	caller := ctx
	ctx, cancel := context.WithCancelCause(caller)
	defer cancel(nil)

	srv := &http.Server{
		Handler:        v,
		ConnContext:    connContext,
		ReadTimeout:    10 * time.Second, // covers the request's headers and body
		WriteTimeout:   10 * time.Second,
		IdleTimeout:    30 * time.Second,
		MaxHeaderBytes: 8 << 10,
		ErrorLog:       slog.NewLogLogger(s.cfg.Log.Handler(), slog.LevelDebug),
	}

	var wg sync.WaitGroup
	group := newListenerGroup(at, func(l net.Listener) {
		wg.Go(func() {
			err := srv.Serve(&limitListener{l, v})
			if ctx.Err() == nil {
				cancel(err)
			}
		})
	})

	// Close all listeners and wait for their goroutines before returning. A listenerGroup selects sockets by their
	// position among all sockets on the address, so the next Serve must not find any old ones.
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

// Changed tells the server that guests in the VPC were added, removed or changed, so that it rereads their hop limits
// immediately instead of within refreshEvery.
func (s *Server) Changed(vpcID string) {
	v := s.vpc(vpcID)
	for _, hint := range []chan struct{}{v.hint, v.hint6} {
		select {
		case hint <- struct{}{}:
		default:
		}
	}
}

// Handler returns a handler that answers requests as if they arrived in the VPC's namespace. It identifies callers by
// http.Request.RemoteAddr.
func (s *Server) Handler(vpcID string) http.Handler { return s.vpc(vpcID) }

// vpc returns the service of a VPC, and creates it on first use.
func (s *Server) vpc(id string) *vpcServer {
	s.mu.Lock()
	defer s.mu.Unlock()
	v := s.vpcs[id]
	if v == nil {
		v = &vpcServer{Server: s, id: id, callers: map[netip.Addr]*caller{}, hint: make(chan struct{}, 1), hint6: make(chan struct{}, 1)}
		s.vpcs[id] = v
	}
	return v
}
