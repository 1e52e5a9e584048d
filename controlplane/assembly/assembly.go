// Package assembly makes a server of its parts, in the one way that `mica` and the tests of whole
// clusters run.
package assembly

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/control"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/autoscaling"
	"github.com/micacloud/mica/controlplane/services/dlm"
	"github.com/micacloud/mica/controlplane/services/elbv2"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Config is what differs between servers: whom they know, and what is outside of them.
type Config struct {
	Node *consensus.Node
	Log  *slog.Logger
	Now  func() time.Time // nil is time.Now
	// Hosts serves agents. The caller sets what it alone knows; the state and how it is confirmed come from here.
	Hosts     *dispatch.Server
	Services  services.Deps
	Placement scheduler.Policy
	Front     server.Config
	Callers   server.Authenticator
	// Targets are where events may go.
	Targets *eventbus.Targets
	// Ensure makes what every account is to have.
	Ensure func(tx *store.Tx) error
}

// Server is a server's parts, connected.
type Server struct {
	DB       *eventbus.DB // the node, with the events of its updates
	Registry *wire.Registry[*action.Call]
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
	s := &Server{node: c.Node, DB: eventbus.Wrap(c.Node)}
	c.Hosts.DB, c.Hosts.Log = s.DB, c.Log
	c.Hosts.Confirm = func(ctx context.Context) error {
		_, err := c.Node.ReadIndex(ctx)
		return err
	}
	alarms := &alarm.Evaluator{Metrics: c.Services.CloudWatch.Metrics, Actions: new(alarm.Actions)}
	c.Services.CloudWatch.Actions = alarms.Actions
	s.Registry = services.New(c.Services)
	var err error
	if s.Front, err = server.New(c.Front, s.DB, s.Registry, c.Callers); err != nil {
		return nil, err
	}
	if c.Front.Metrics != nil {
		c.Front.Metrics.MustRegister(collector{c.Node})
	}
	groups := &autoscaling.Runner{Registry: s.Registry, Log: c.Log}
	forecasts := autoscaling.Forecaster{Metrics: c.Services.CloudWatch.Metrics}
	policies := &dlm.Runner{Registry: s.Registry, Access: &iam.Access{}, Log: c.Log}
	nodes := elbv2.Nodes{PublicPool: c.Services.EC2.PublicPool}
	market := services.Market(c.Services)
	loops := &control.Control{
		DB: s.DB, Log: c.Log, Now: c.Now, Resync: lookEvery, Ensure: c.Ensure, Fenced: c.Hosts.Fenced, Placement: c.Placement,
		Services: []control.Loop{
			{Name: "lifecycle policy", Keys: policies.Keys, Do: policies.Do, Hint: policies.Hint, Rarely: 60, Timeout: time.Minute},
			{Name: "scaling group", Keys: groups.Keys, Do: groups.Do, Hint: groups.Hint, Rarely: 60, Timeout: time.Minute, Workers: 4},
			{Name: "scaling forecast", Keys: forecasts.Keys, Do: forecasts.Do, Hint: forecasts.Hint, Rarely: 600, Timeout: time.Minute},
			{Name: "load balancer", Keys: nodes.Keys, Do: nodes.Do, Rarely: 10, Backoff: [2]time.Duration{time.Second, time.Hour}},
			{Name: "market", Keys: market.Keys, Do: market.Do, Hint: market.Hint, Rarely: 600, Timeout: time.Minute, Workers: 2},
			{Name: "alarm", Keys: alarms.Keys, Do: alarms.Do, Hint: alarms.Hint, Rarely: 3600, Workers: 4},
			{Name: "gauges", Keys: control.One, Do: gauges(c.Hosts.Metrics), Rarely: 3600, Timeout: time.Minute, Backoff: [2]time.Duration{time.Minute, time.Minute}},
			{Name: "scaling activities", Keys: control.One, Do: groups.Prune, Rarely: 600, Timeout: time.Minute},
		},
	}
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
