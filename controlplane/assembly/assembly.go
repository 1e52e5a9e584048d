// Package assembly makes a server of its parts, in the one way that `mica` and the tests of whole
// clusters run.
package assembly

import (
	"context"
	"log/slog"
	"net/netip"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/control"
	"github.com/micacloud/mica/controlplane/compute/cpumodel"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/healthcheck"
	"github.com/micacloud/mica/controlplane/compute/rebalance"
	"github.com/micacloud/mica/controlplane/compute/reconcile"
	"github.com/micacloud/mica/controlplane/compute/retire"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/compute/tunnels"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/objects/gateway"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
)

// Config is what differs between servers: whom they know, and what is outside of them.
type Config struct {
	Node *consensus.Node
	Log  *slog.Logger
	Now  func() time.Time // nil is time.Now
	// Hosts serves agents. The caller sets what it alone knows; the state and how it is confirmed come from here.
	Hosts     *dispatch.Server
	Services  services.Config
	Placement scheduler.Policy
	Front     server.Config
	Callers   server.Authenticator
	// Targets are where events may go.
	Targets *eventbus.Targets
	// HealthCheckReach is healthcheck.Checker.Reach.
	HealthCheckReach []netip.Prefix
	// Ensure makes what every account is to have.
	Ensure func(tx *store.Tx) error
}

// Server is a server's parts, connected.
type Server struct {
	DB       *eventbus.DB // the node, with the events of its updates
	Services *kit.Env
	Front    *server.Server

	node *consensus.Node
	// leads runs on the leader alone.
	leads []func(context.Context)
}

const (
	// lookEvery is how often controllers look at everything, with or without a hint.
	lookEvery = time.Second
	// busEvery is how often schedules and second tries of events are looked for.
	busEvery = time.Second
)

// New connects the parts. Nothing runs yet.
func New(c Config) (*Server, error) {
	s := &Server{node: c.Node, DB: eventbus.Wrap(ledger.Wrap(c.Node))}
	c.Hosts.DB, c.Hosts.Log = s.DB, c.Log
	c.Hosts.Confirm = func(ctx context.Context) error {
		_, err := c.Node.ReadIndex(ctx)
		return err
	}
	c.Services.Log = c.Log
	c.Services.GuestStream = c.Hosts.OpenGuestStream
	s.Services = services.New(c.Services)
	c.Front.Access = s.Services.Access
	if c.Services.Objects != nil {
		c.Front.Objects = gateway.New(s.Services)
		c.Hosts.Buckets = delivery.Service{Env: s.Services, DB: s.DB}
	}
	var err error
	if s.Front, err = server.New(c.Front, s.DB, s.Services.Registry, c.Callers); err != nil {
		return nil, err
	}
	if c.Front.Metrics != nil {
		c.Front.Metrics.MustRegister(collector{c.Node})
	}
	loops := &control.Control{
		DB: s.DB, Log: c.Log, Now: c.Now, Resync: lookEvery, Ensure: c.Ensure, Fenced: c.Hosts.Fenced, Placement: c.Placement,
		Services: append(s.Services.Loops(), reconcile.Loop{
			Name: "gauges", Keys: reconcile.One, Do: gauges(c.Hosts.Metrics, s.Services.Services),
			Rarely: 3600, Timeout: time.Minute, Backoff: [2]time.Duration{time.Minute, time.Minute},
		}),
	}
	rebalancer := &rebalance.Rebalancer{Hosts: c.Hosts, Placement: c.Placement}
	loops.Services = append(append(loops.Services, cpumodel.Loop(), tunnels.Loop(), ledger.Loop(c.Hosts.Lease)), rebalancer.Loops()...)
	loops.Services = append(loops.Services, (&healthcheck.Checker{Reach: c.HealthCheckReach}).Loop())
	loops.Services = append(loops.Services, services.Remover(c.Services).Loop())
	loops.Services = append(loops.Services, classes.Loop(), retire.Loop(c.Hosts, c.Placement))
	bus := &eventbus.Bus{DB: s.DB, Targets: c.Targets, Log: c.Log, Every: busEvery}
	s.leads = []func(context.Context){c.Hosts.Watch, loops.Run, bus.Run}
	return s, nil
}

// Lead does what the leader does, whenever this server leads, until ctx ends.
func (s *Server) Lead(ctx context.Context) {
	var all sync.WaitGroup
	for _, run := range s.leads {
		all.Go(func() { cluster.WhileLeading(ctx, s.node, run) })
	}
	all.Wait()
}
