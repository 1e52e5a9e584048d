// Package assembly connects the parts of a server, and lists the leader's loops. `mica` and the tests of whole clusters
// both use it.
package assembly

import (
	"context"
	"log/slog"
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/objects/gateway"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/services/s3/notification"
	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
)

// Config has the settings and external dependencies that differ between servers.
type Config struct {
	Node *consensus.Node
	Log  *slog.Logger
	// Hosts serves agents. This package connects it to the state, including how reads are confirmed. The caller sets
	// the other fields.
	Hosts     *dispatch.Server
	Services  services.Config
	Placement scheduler.Policy
	Front     server.Config
	Callers   server.Authenticator
	// Targets are the allowed destinations of events.
	Targets *eventbus.Targets
	// HealthCheckReach is healthcheck.Checker.Reach.
	HealthCheckReach []netip.Prefix
	// Ensure creates the resources that every account must have.
	Ensure func(tx *store.Tx) error
}

// Server is a server's parts, connected.
type Server struct {
	DB       *eventbus.DB // the node, with the events of its updates
	Services *kit.Env
	Front    *server.Server
	// Changes stores the events of buckets. The caller sets its Forward, and runs AccessLogs.
	Changes    *notification.Recorder
	AccessLogs *delivery.AccessLogs

	config Config
	runner reconcile.Runner
}

// New connects the parts. Nothing runs yet.
func New(c Config) (*Server, error) {
	s := &Server{DB: eventbus.Wrap(ledger.Wrap(c.Node))}
	c.Hosts.DB, c.Hosts.Log, c.Hosts.ChargeTransfer = s.DB, c.Log, ledger.ChargeTransfer
	c.Hosts.ConfirmLeadership = func(ctx context.Context) error {
		_, err := c.Node.ReadIndex(ctx)
		return err
	}
	c.Services.Log = c.Log
	c.Services.GuestStream = c.Hosts.OpenGuestStream
	s.Services = services.New(c.Services)
	c.Front.Access = s.Services.Access
	s.Changes, s.AccessLogs = notification.NewRecorder(s.DB, c.Log), delivery.NewAccessLogs(delivery.Service{Env: s.Services, DB: s.DB})
	if c.Services.Objects != nil {
		s.Services.ReportChange, c.Front.AccessLog = s.Changes.Report, s.AccessLogs.Add
		c.Front.Objects = gateway.New(s.Services)
		c.Hosts.Buckets = delivery.Service{Env: s.Services, DB: s.DB}
	}
	var err error
	if s.Front, err = server.New(c.Front, s.DB, s.Services.Registry, c.Callers); err != nil {
		return nil, err
	}

	var metrics *reconcile.Metrics
	if c.Front.Metrics != nil {
		metrics = reconcile.NewMetrics(c.Front.Metrics)
		c.Front.Metrics.MustRegister(collector{c.Node})
	}
	s.runner = reconcile.Runner{DB: s.DB, Log: c.Log, Metrics: metrics, Shares: s.Front.BackgroundShares(), CheckGrowth: s.Services.CheckGrowth}
	s.config = c
	return s, nil
}
