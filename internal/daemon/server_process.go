package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/assembly"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/instanceconnect"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/dns"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/pki"
	"github.com/micacloud/mica/internal/seal"
)

// serverProcess is the control plane's side of `mica up`.
type serverProcess struct {
	cfg       *config
	log       *slog.Logger
	fail      context.CancelCauseFunc
	node      *consensus.Node
	dispatch  *dispatch.Server
	agents    *grpc.Server
	front     *server.Server
	registry  *wire.Registry[*action.Call]
	admin     *server.Admin
	operator  *adminapi.API
	metrics   *prometheus.Registry
	ca        *pki.Authority
	bg        *group
	fronts    *group
	listeners []net.Listener     // of the API, HTTPS last
	visitors  *dispatch.Visitors // where guests reach the API
	cluster   *cluster.Cluster   // nil for a server that takes no others
	mark      *cluster.LogMark
	id        string
	since     time.Time    // cluster.UsedSince of the data folder
	caughtUp  atomic.Bool  // with what was committed before this server started
	network   *grpc.Server // for agents of other hosts
	keys      *seal.Keyring
	sealer    *cluster.Sealer
	images    *imagestore.Store
	journal   *trail.Journal
	bus       *eventbus.DB // the node, with the events of its updates
	copying   *group       // and deletes images; nil for a server without any

	// imagesReady is images, for the loops that start before it is set.
	imagesReady atomic.Pointer[imagestore.Store]

	leading struct {
		sync.Mutex
		moved, turned, both <-chan struct{}
	}
}

// startServer opens the state and starts what works on it. The API is served later,
// when the hosts are there.
func startServer(ctx context.Context, fail context.CancelCauseFunc, cfg *config, log *slog.Logger) (*serverProcess, error) {
	s := &serverProcess{cfg: cfg, log: log, fail: fail, metrics: newRegistry(), visitors: dispatch.NewVisitors()}
	if err := s.listen(); err != nil {
		return nil, err
	}
	err := cfg.noteRestoreStarted(log)
	if err == nil {
		err = cfg.keepDefaults()
	}
	if err == nil {
		err = s.openNode(ctx)
	}
	if err != nil {
		s.closeListeners()
		return nil, err
	}
	if err := s.assemble(ctx); err != nil {
		s.closeListeners()
		return nil, errors.Join(err, s.node.Close())
	}
	return s, nil
}

// assemble connects the subsystems and starts the loops and the agents' service.
func (s *serverProcess) assemble(ctx context.Context) error {
	cfg := s.cfg
	types, err := instanceTypes(cfg.TypesFile)
	if err != nil {
		return err
	}
	id, secret, err := cfg.rootKey()
	if err != nil {
		return err
	}
	s.dispatch = &dispatch.Server{Name: s.id, Lease: cfg.HostLease, Role: guestRole, SentKeys: sentKeys(&instanceconnect.Signer{Authority: s.ca, Domain: "amazonaws.com"}), Keys: s.keys, Visitors: s.visitors, Authorities: s.ca.Trusted}
	s.metrics.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "mica_dispatch_differences_total", Help: "Hosts that were sent something else than the state says: a mistake in the program.",
	}, func() float64 { return float64(s.dispatch.Differences()) }))
	s.journal = s.newJournal()
	targets := s.newTargets()
	remote, err := s.remoteWriter()
	if err != nil {
		return err
	}
	samples, logEvents := s.openTelemetry()
	samples.Remote = remote
	lines := &logs.Writer{Events: logEvents, Metrics: samples, Post: targets.Post, Log: s.log}
	s.dispatch.Lines = lines.Write
	if cfg.GuestMetrics {
		s.dispatch.Metrics = samples
	}
	parts, err := assembly.New(assembly.Config{
		Node: s.node, Log: s.log, Now: cfg.now, Hosts: s.dispatch, Placement: cfg.policy(), Front: s.frontConfig(), Targets: targets,
		Callers: server.Signed(&auth.Verifier{Lookup: auth.FromStore(s.node), Sessions: auth.SessionsFrom(s.node), Skew: cfg.Skew, Now: cfg.now}),
		Services: services.Config{
			Env: kit.Env{
				Operator: cfg.AccountID, Keys: s.keys, Metrics: samples, Mail: cfg.mailer != nil,
				CheckTarget: targets.Check, LookupCalls: s.lookupCalls, Command: s.dispatch.Command,
			},
			EC2: ec2.Deps{
				Regions: s.regions(), Types: types, PublicPool: cfg.pool, Placement: cfg.policy(), Quotas: cfg.quotas,
				Console: s.console, Variables: s.dispatch.Variables, Screenshot: s.dispatch.Screenshot,
				RequireTokens: cfg.Metadata == "required", ImageBuckets: cfg.imageBuckets, ImageReach: cfg.imageReach,
			},
			Logs: lines,
		},
		Ensure: func(tx *store.Tx) error { return s.ensure(tx, id, secret) },
	})
	if err != nil {
		return err
	}
	s.bus, s.front, s.registry = parts.DB, parts.Front, parts.Services.Registry
	s.admin = server.NewAdmin(s.log)
	s.operator = &adminapi.API{
		Backups:   s.newBackups(),
		Placement: cfg.policy(), Quotas: s.quotas(types),
		DB: s.bus, Hosts: s.dispatch, Log: s.log, Status: func() any { return s.node.Status() }, ReadLog: s.readLog,
		RecentLog: func(ctx context.Context, row string) (any, error) { return s.node.RecentLog(ctx, row) }, Programs: s.dispatch.Programs,
		RegisterImage: s.registerImage, EnsureAccount: s.ensureAccount, ShutOut: cluster.ShutOut,
		ExplainAccess: func(v store.View, who, action, resource string, given map[string][]string) (any, error) {
			return services.Explain(parts.Services.Registry, v, cfg.regionNames(), services.Question{Who: who, Action: action, Resource: resource, Given: given})
		},
		Access: adminapi.Access{Region: cfg.regions[0].Name, Endpoint: s.endpoint(), AccessKey: id, SecretKey: secret, Account: cfg.AccountID},
	}
	if cfg.Listen != "" {
		s.operator.Access.CABundle = s.ca.File()
	}
	s.operator.Register(s.admin.HandleFunc)

	if err := s.serveNames(ctx); err != nil {
		return err
	}
	l, err := server.Listen(cfg.agentSocket())
	if err != nil {
		return err
	}
	s.agents = s.dispatch.NewServer()
	c, bg := newGroup(ctx)
	s.bg = bg
	s.joinCluster(c)
	s.keepCalls(c, lines)
	if remote != nil {
		bg.wg.Go(func() { remote.Run(c) })
	}
	s.mirror(c, "/v1/peer/metrics", &samples.Mirror)
	s.mirror(c, "/v1/peer/log-events", &logEvents.Mirror)
	s.admin.HandleFunc("GET /v1/events", func(w http.ResponseWriter, r *http.Request) { s.events(ctx, w, r) })
	s.admin.HandleFunc("POST "+pathTestMail, s.sendTestMail)
	bg.wg.Go(func() { parts.Lead(c) })
	bg.wg.Go(func() {
		if err := s.mark.Follow(c, cfg.DataDir, s.node); err != nil {
			s.log.Error("cannot write down what log this server has", "err", err)
		}
	})
	bg.wg.Go(func() { s.end(s.agents.Serve(l)) })
	bg.wg.Go(func() {
		if err := s.dropRootKey(c, id); err != nil {
			s.log.Error("the operator's key stays in the data directory", "err", err)
		}
	})
	bg.wg.Go(func() { cluster.WhileLeading(c, s.node, s.operator.Backups.Run) })
	return nil
}

// quotas is what the operator may grant.
func (s *serverProcess) quotas(types *ec2.TypeTable) adminapi.Quotas {
	out := adminapi.Quotas{
		Limits: quota.Limits{All: ec2.Quotas(), Cloud: s.cfg.quotas},
		Usage: func(r store.Reader, account, region string, q *quota.Quota) (int, bool) {
			return ec2.Usage(r, types, account, region, q)
		},
	}
	for _, r := range s.cfg.regions {
		out.Regions = append(out.Regions, r.Name)
	}
	return out
}

// end takes the end of something that should have gone on.
func (s *serverProcess) end(err error) {
	if err != nil && !errors.Is(err, grpc.ErrServerStopped) && !errors.Is(err, net.ErrClosed) {
		s.fail(err)
	}
}

func (s *serverProcess) regions() []ec2.Region {
	var out []ec2.Region
	for _, r := range s.cfg.regions {
		region := ec2.Region{Name: r.Name, Endpoint: s.hostPort()}
		for _, z := range r.Zones {
			region.Zones = append(region.Zones, ec2.Zone{Name: z, ID: model.ZoneID(z)})
		}
		out = append(out, region)
	}
	return out
}

func (c *config) regionNames() (out []string) {
	for _, r := range c.regions {
		out = append(out, r.Name)
	}
	return out
}

// ensure makes what is to be there before the first call.
func (s *serverProcess) ensure(tx *store.Tx, key, secret string) error {
	if tx.Knows(2) && len(s.keys.Names()) == 0 && !slices.ContainsFunc(slices.Collect(store.SealKeys.List(tx)), func(*model.SealKey) bool { return true }) {
		return errors.New("the key that seals secrets is being made") // a new cloud's first secret waits for it
	}
	if err := ensureRoot(tx, s.cfg.AccountID, key, secret); err != nil {
		return err
	}
	if err := envelope.Maintain(tx, s.keys); err != nil {
		return err
	}
	for a := range store.Accounts.List(tx) {
		if err := s.ensureAccount(tx, a.ID); err != nil {
			return err
		}
	}
	return nil
}

// ensureAccount makes what an account has from the start in each region.
func (s *serverProcess) ensureAccount(tx *store.Tx, account string) error {
	for _, r := range s.cfg.regions {
		if err := ec2.EnsureAccountNetwork(tx, account, r.Name, r.Zones); err != nil {
			return err
		}
	}
	return nil
}

func (s *serverProcess) frontConfig() server.Config {
	cfg := server.Config{Pprof: s.cfg.Pprof, Log: s.log, Metrics: s.metrics, Ready: s.ready, Used: keysUsed, Audit: s.journal, Tunnel: s.openTunnel}
	if s.cluster != nil {
		cfg.Cluster = s.cluster
	}
	cfg.Regions = s.cfg.regionNames()
	if s.cfg.Throttle {
		cfg.Throttle = server.Throttle{Read: server.Limit{PerSecond: 100, Burst: 500}, Mutate: server.Limit{PerSecond: 50, Burst: 200}}
	}
	return cfg
}

func (s *serverProcess) ready() error {
	switch leader := s.node.LeaderServer(); {
	case s.node.Leader():
	case leader.ID == "" || leader.ID == s.id:
		return errors.New("no leader is known yet")
	case !s.caughtUp.Load():
		return errors.New("the state is still on its way here")
	}
	return nil
}

// listen takes the API's ports, so that a port of somebody else's ends this process before it
// has touched anything. Who calls early waits until the API is served.
func (s *serverProcess) listen() error {
	for _, address := range []string{s.cfg.ListenHTTP, s.cfg.Listen} {
		if address == "" {
			continue
		}
		l, err := listen(address)
		if err != nil {
			s.closeListeners()
			return err
		}
		s.listeners = append(s.listeners, l)
	}
	return nil
}

func (s *serverProcess) closeListeners() {
	for _, d := range s.listeners {
		_ = d.Close()
	}
}

// serve answers on the admin socket, and on the API's listeners when the state is as new as the
// cluster's: before that, known keys would look unknown.
func (s *serverProcess) serve(ctx context.Context) error {
	cert, err := s.ca.Server(s.certNames()...)
	if err != nil {
		return err
	}
	if s.cfg.Listen != "" {
		https := &s.listeners[len(s.listeners)-1]
		*https = server.TLS(*https, cert.GetCertificate)
	}
	listeners := append(slices.Clone(s.listeners), server.TLS(s.visitors, cert.GetCertificate))
	admin, err := server.Listen(s.cfg.adminSocket())
	if err != nil {
		return err
	}
	c, fronts := newGroup(ctx)
	s.fronts = fronts
	s.serveConsolePages(c)
	if err := s.serveSerialConsoles(c); err != nil {
		return err
	}
	fronts.wg.Go(func() { s.end(s.admin.Serve(c, admin)) })
	fronts.wg.Go(func() {
		if s.catchUp(c) {
			s.sealer.Await(c)
			s.end(s.front.Serve(c, listeners...))
		}
	})
	return nil
}

// catchUp waits until this server has what was committed before it started.
func (s *serverProcess) catchUp(ctx context.Context) bool {
	for ctx.Err() == nil {
		if _, err := s.node.Read(ctx); err == nil {
			s.caughtUp.Store(true)
			return true
		}
		select {
		case <-ctx.Done():
		case <-time.After(20 * time.Millisecond):
		}
	}
	return false
}

// settled waits until the first calls will find what they need: a leader, the account,
// and this host's agents.
func (s *serverProcess) settled(ctx context.Context, hosts int) error {
	ctx, cancel := context.WithTimeoutCause(ctx, time.Minute, errors.New("the server did not settle within a minute; its log says why"))
	defer cancel()
	return wait(ctx, func() bool {
		v := s.node.Stale()
		up := 0
		for h := range store.Hosts.List(v) {
			if h.Up && (s.dispatch.Connected(h.ID) || !s.node.Leader() && s.cluster != nil) {
				up++
			}
		}
		if hosts == 0 && s.ready() != nil {
			return false
		}
		for range store.RemovedHosts.List(v) { // they try, and are refused
			up++
		}
		return up >= hosts && len(slices.Collect(store.VPCs.By(v, "account", s.cfg.AccountID))) >= len(s.cfg.regions)
	})
}

// certNames are what clients may call this server.
func (s *serverProcess) certNames() []string {
	names := append([]string{"localhost", "127.0.0.1", "::1", dns.API}, s.cfg.ServerName...)
	if host, _, err := net.SplitHostPort(s.cfg.Listen); err == nil && host != "" && host != "0.0.0.0" && host != "::" {
		names = append(names, host)
	}
	if host, err := os.Hostname(); err == nil {
		names = append(names, host)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (s *serverProcess) hostPort() string {
	address := s.cfg.Listen
	if address == "" {
		address = s.cfg.ListenHTTP
	}
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	if len(s.cfg.ServerName) > 0 {
		host = s.cfg.ServerName[0]
	} else if host == "" || host == "0.0.0.0" || host == "::" {
		host = "localhost"
	}
	return net.JoinHostPort(host, port)
}

func (s *serverProcess) endpoint() string {
	if s.cfg.Listen == "" {
		return "http://" + s.hostPort()
	}
	return "https://" + s.hostPort()
}

// registerImage makes an image's row in its region.
func (s *serverProcess) registerImage(tx *store.Tx, in adminapi.Image) (string, error) {
	if in.Region == "" {
		in.Region = s.cfg.regions[0].Name
	}
	if !slices.ContainsFunc(s.cfg.regions, func(r regionConfig) bool { return r.Name == in.Region }) {
		return "", fmt.Errorf("this cloud has no region %q", in.Region)
	}
	image, err := ec2.RegisterLocalImage(tx, ec2.LocalImage{
		Owner: model.Owned{Account: s.cfg.AccountID, Region: in.Region}, Name: in.Name, Description: in.Description, Arch: in.Arch,
		Digest: in.Digest, Source: in.Source, SizeBytes: in.SizeBytes, VirtualBytes: in.VirtualBytes, BootMode: in.BootMode, SecureBoot: in.SecureBoot, TPM: in.TPM, Public: in.Public,
	})
	if err != nil {
		return "", err
	}
	return image.ID, nil
}

func (s *serverProcess) readLog(ctx context.Context, fn func(any) error) error {
	return s.node.ReadLog(func(r consensus.LogRecord) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		for i := range r.Rows {
			r.Rows[i].Row = withoutSecrets(r.Rows[i].Row)
		}
		return fn(r)
	})
}

// withoutSecrets returns a row as it may be shown: who changed what is in the audit
// trail, secrets are not.
func withoutSecrets(row any) any {
	const hidden = "(hidden)"
	switch r := row.(type) {
	case *model.AccessKey:
		shown := *r
		shown.Secret = hidden
		return &shown
	case *model.Instance:
		if len(r.UserData) == 0 {
			return r
		}
		shown := *r
		shown.UserData = []byte(hidden)
		return &shown
	case *model.Stray: // with the guest's user data
		shown := *r
		shown.Assignment = nil
		return &shown
	case *model.BackupPlan:
		shown := *r
		shown.Key = nil
		return &shown
	case *model.LifecyclePolicy:
		shown := *r
		shown.Key = nil
		return &shown
	case *model.ClientToken:
		shown := *r
		shown.Response = nil
		return &shown
	}
	return row
}

// stop ends the listeners first, then what they lead to.
func (s *serverProcess) stop() {
	if s.fronts != nil {
		s.fronts.stop()
	}
	s.closeListeners()
	if s.copying != nil {
		s.copying.stop()
	}
	if s.cluster != nil && s.node.Leader() {
		_ = s.node.TransferLeadership() // or the others wait until they miss this one
	}
	s.agents.Stop()
	if s.network != nil {
		s.network.Stop()
	}
	s.bg.stop()
	if s.cluster != nil {
		_ = s.cluster.Close()
	}
	if err := s.node.Close(); err != nil {
		s.log.Error("closing the log", "err", err)
	}
}

func instanceTypes(path string) (*ec2.TypeTable, error) {
	types := ec2.StandardTypes()
	if path == "" {
		return types, nil
	}
	return types, types.AddFile(path)
}
