package daemon

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/assembly"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/instanceconnect"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/net/upload"
	"github.com/micacloud/mica/internal/upkeep"
)

// serverProcess is a running server: all of `mica server`, and the control plane of `mica up`.
type serverProcess struct {
	leaderParts assembly.Parts // filled in while the server starts

	cfg       *settings.Config
	log       *slog.Logger
	fail      context.CancelCauseFunc
	node      *consensus.Node
	dispatch  *dispatch.Server
	agents    *grpc.Server
	front     *server.Server
	services  *kit.Env
	admin     *server.Admin
	operator  *adminapi.API
	metrics   *prometheus.Registry
	ca        *pki.Authority
	bg        *group
	fronts    *group
	listeners []net.Listener          // of the API, HTTPS last
	visitors  *dispatch.GuestListener // where guests reach the API
	cluster   *cluster.Cluster        // nil for a server without a cluster port
	mark      *cluster.LogMark
	id        string
	since     time.Time    // cluster.UsedSince of the data folder
	caughtUp  atomic.Bool  // with what was committed before this server started
	network   *grpc.Server // for agents of other hosts
	keys      *seal.Keyring
	sealer    *cluster.Sealer
	images    *imagestore.Store
	uploads   *upload.Spool
	upkeep    *upkeep.Machine
	objects   *objects.Router
	names     *nameserver.Server
	journal   *trail.Journal
	bus       *eventbus.DB // the node, with the events of its updates
	copying   *group       // the goroutines that copy and delete images; nil for a server without images

	// upgrader is set after the admin socket has begun to answer.
	upgrader atomic.Pointer[cluster.Upgrader]
	// imagesReady is images, for the loops that start before it is set.
	imagesReady atomic.Pointer[imagestore.Store]

	certs       *ownerCertificates
	apiNetwork  *apiNetwork // nil without a cluster
	mainAddress string      // detectedAddress at startup, which is in the server's certificate

	// stored serializes changes to the settings in the data directory.
	stored struct {
		sync.Mutex
		clusterListen string // in force now, or after the restart that is under way

		move        settings.AddressMove // the pending change of address
		moveProblem string               // why it waits
		moved       bool                 // it is stored, and the server is restarting
	}

	leading struct {
		sync.Mutex
		moved, turned, both <-chan struct{}
	}
}

// startServer opens the state and starts the subsystems that use it. The API is served later, when the hosts have
// connected.
func startServer(ctx context.Context, fail context.CancelCauseFunc, cfg *settings.Config, log *slog.Logger) (*serverProcess, error) {
	s := &serverProcess{cfg: cfg, log: log, fail: fail, metrics: newRegistry(), visitors: dispatch.NewGuestListener()}
	s.mainAddress, s.stored.clusterListen = detectedAddress(cfg), cfg.ClusterListen
	var err error
	if s.certs, err = openCertificates(cfg, log); err != nil {
		return nil, err
	}
	if err := s.listen(); err != nil {
		return nil, err
	}
	err = noteRestoreStarted(cfg, log)
	if err == nil {
		err = cfg.KeepDefaults()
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
	id, secret, err := cfg.RootCredentials()
	if err != nil {
		return err
	}
	if s.uploads, err = upload.NewSpool(filepath.Join(cfg.DataDir, "uploads"), cfg.AccountID); err != nil {
		return err
	}
	certificates, err := acmConfig(cfg)
	if err != nil {
		return err
	}
	if err := s.openObjects(); err != nil {
		return err
	}
	for _, engine := range append([]*objects.Process{s.objects.Local}, s.objects.Others...) {
		engine.Now = s.cloudNow
	}
	s.dispatch = s.newDispatch()
	s.journal = s.newJournal()
	targets := s.newTargets()
	stores, err := s.openTelemetry(targets)
	if err != nil {
		return err
	}
	s.dispatch.AppendLogEvents = stores.lines.Write
	if cfg.GuestMetrics && !cfg.Witness {
		s.dispatch.Metrics = stores.samples
	}
	parts, err := assembly.New(assembly.Config{
		Node: s.node, Log: s.log, Hosts: s.dispatch, Placement: cfg.Policy(), Front: s.frontConfig(), Targets: targets,
		HealthCheckReach: cfg.HealthCheckNetworks,
		Callers: server.Signed(&auth.Verifier{
			Lookup: auth.FromStore(s.node), Sessions: auth.SessionsFrom(s.node), Skew: cfg.Skew, Now: cfg.Now, CloudNow: s.cloudNow,
		}),
		Services: services.Config{
			Env: kit.Env{
				Operator: cfg.AccountID, Keys: s.keys, Metrics: stores.samples, Mail: cfg.Mailer != nil, Objects: s.objects,
				CheckTarget: targets.Check, IssuerReach: cfg.IssuerNetworks, LookupCalls: s.lookupCalls, Command: s.dispatch.Command,
				Audit: s.auditServiceCall,
			},
			EC2: ec2.Deps{
				Regions: s.regions(), Types: types, PublicPool: cfg.Pool, IPv6Pool: cfg.Pool6, Placement: cfg.Policy(), Quotas: cfg.Quotas,
				Console: s.console, Variables: s.dispatch.Variables, Screenshot: s.dispatch.Screenshot,
				RequireTokens: cfg.Metadata == "required", ImageBuckets: cfg.ImageBuckets, ImageReach: cfg.ImageNetworks, Catalog: s.catalog,
			},
			Logs: stores.lines, Route53: cfg.Route53(), ACM: certificates, Memory: serverMemory(&cfg.Server),
		},
		Ensure: func(tx *store.Tx) error { return s.ensure(tx, id, secret) },
	})
	if err != nil {
		return err
	}
	s.bus, s.front, s.services = parts.DB, parts.Front, parts.Services
	s.forwardChanges(parts.Changes)
	s.admin = server.NewAdmin(s.log)
	s.operator = s.newOperator(types, id, secret)
	s.leaderParts.Announcer = s.connectProblems(s.operator)
	s.operator.Register(s.admin.HandleFunc)
	return s.startLoops(ctx, parts, stores, id)
}

// newDispatch builds the service that hosts connect to.
func (s *serverProcess) newDispatch() *dispatch.Server {
	d := &dispatch.Server{
		Name: s.id, Lease: s.cfg.HostLease, Keys: s.keys, GuestListener: s.visitors, Authorities: s.ca.Trusted,
		OperatorAccount: s.cfg.AccountID, SnapshotQuota: ec2.SnapshotQuota(s.cfg.Quotas),
		IssueRoleCredentials: guestRole, InstanceConnectKeys: sentKeys(&instanceconnect.Signer{Authority: s.ca, Domain: "amazonaws.com"}),
	}
	s.metrics.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "mica_dispatch_differences_total", Help: "Hosts whose assignments differed from the state. This indicates a bug in Mica.",
	}, func() float64 { return float64(d.Inconsistencies()) }))
	return d
}

// startLoops starts the agents' service and the background work, which run until stop is called.
func (s *serverProcess) startLoops(ctx context.Context, parts *assembly.Server, stores telemetryStores, rootKey string) error {
	cfg := s.cfg
	if err := s.serveNames(ctx); err != nil {
		return err
	}
	l, err := server.Listen(cfg.AgentSocket())
	if err != nil {
		return err
	}
	s.agents = s.dispatch.NewGRPCServer()
	c, bg := newGroup(ctx)
	s.bg = bg
	s.joinCluster(c)
	s.keepCalls(c, stores.lines)
	if remote := stores.samples.Remote; remote != nil {
		bg.wg.Go(func() { remote.Run(c) })
	}
	s.mirror(c, "/v1/peer/metrics", &stores.samples.Mirror)
	s.mirror(c, "/v1/peer/log-events", &stores.logEvents.Mirror)
	bg.wg.Go(func() { s.sweepRemovedAccounts(c, stores) })
	s.newServerAPI(ctx).Register(s.admin.HandleFunc)
	bg.wg.Go(func() { s.sweepUploads(c) })
	bg.wg.Go(func() { parts.AccessLogs.Run(c) })
	s.leaderParts.Backups, s.leaderParts.Maintenance, s.leaderParts.Witness = s.operator.Backups, s.operator.Maintenance, cfg.Witness
	s.leaderParts.Sites = s.operator.Sites
	bg.wg.Go(func() { parts.Lead(c, s.leaderParts) })
	bg.wg.Go(func() {
		if err := s.mark.Follow(c, cfg.DataDir, s.node); err != nil {
			s.log.Error("cannot record the identity and position of this server's log", "err", err)
		}
	})
	bg.wg.Go(func() { s.end(s.agents.Serve(l)) })
	bg.wg.Go(func() {
		if err := s.dropRootKey(c, rootKey); err != nil {
			s.log.Error("cannot remove the operator's access key from the data directory", "err", err)
		}
	})
	return nil
}

// end handles the exit of a long-running task. An unexpected error stops the server.
func (s *serverProcess) end(err error) {
	if err != nil && !errors.Is(err, grpc.ErrServerStopped) && !errors.Is(err, net.ErrClosed) {
		s.fail(err)
	}
}

func (s *serverProcess) regions() []ec2.Region {
	var out []ec2.Region
	for _, r := range s.cfg.Regions {
		region := ec2.Region{Name: r.Name, Endpoint: s.hostPort()}
		for _, z := range r.Zones {
			region.Zones = append(region.Zones, ec2.Zone{Name: z, ID: model.ZoneID(z)})
		}
		out = append(out, region)
	}
	return out
}

func (s *serverProcess) frontConfig() server.Config {
	cfg := server.Config{Pprof: s.cfg.Pprof, Log: s.log, Metrics: s.metrics, Ready: s.ready, Used: keysUsed, Audit: s.journal, Tunnel: s.openTunnel}
	cfg.Session, cfg.Memory = s.openSession, serverMemory(&s.cfg.Server)
	if s.cluster != nil {
		cfg.Cluster = s.cluster
	}
	if s.cfg.Witness {
		cfg.Elsewhere = telemetryServices
	}
	cfg.Regions, cfg.Operator = s.cfg.RegionNames(), s.cfg.AccountID
	cfg.BucketDomains = s.bucketDomains()
	if s.cfg.Throttle {
		cfg.Throttle = server.Throttle{
			Read: server.Limit{PerSecond: 100, Burst: 500}, Mutate: server.Limit{PerSecond: 50, Burst: 200},
			Work: server.WorkShare{Processors: 1.0 / 16, Writer: 0.025},
		}
	}
	return cfg
}

// stop closes the listeners first, and then stops the subsystems behind them.
func (s *serverProcess) stop() {
	s.releaseGuests()

	if s.cluster != nil {
		s.cluster.PassAddress()
	}
	if s.fronts != nil {
		s.fronts.stop()
	}
	s.closeListeners()
	if s.copying != nil {
		s.copying.stop()
	}
	if s.cluster != nil && s.node.Leader() {
		_ = s.cluster.TransferLeadership() // otherwise the other servers wait for an election timeout
	}
	s.agents.Stop()
	if s.network != nil {
		s.network.Stop()
	}
	s.bg.stop()
	s.objects.Close()
	if s.cluster != nil {
		_ = s.cluster.Close()
	}
	if err := s.node.Close(); err != nil {
		s.log.Error("cannot close the replicated log", "err", err)
	}
}

func instanceTypes(path string) (*ec2.TypeTable, error) {
	types := ec2.StandardTypes()
	if path == "" {
		return types, nil
	}
	return types, types.AddFile(path)
}

// auditServiceCall records a call that a service has made. Services report a reading call only if a user has asked for it,
// so it counts as a change.
func (s *serverProcess) auditServiceCall(c trail.Call) {
	if s.journal.Wants(false, c.Code != "") {
		s.journal.Add(c)
	}
}
