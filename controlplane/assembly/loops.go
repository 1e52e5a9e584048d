package assembly

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/control"
	"github.com/micacloud/mica/controlplane/compute/cpumodel"
	"github.com/micacloud/mica/controlplane/compute/guestidentity"
	"github.com/micacloud/mica/controlplane/compute/healthcheck"
	"github.com/micacloud/mica/controlplane/compute/rebalance"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/compute/retire"
	"github.com/micacloud/mica/controlplane/compute/tunnels"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/problem/announce"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Parts are the parts with leader loops that the caller builds. Those that are nil are left out.
type Parts struct {
	Cluster     *cluster.Cluster
	Upgrader    *cluster.Upgrader
	Sealer      *cluster.Sealer
	Trails      *trail.Deliverer
	Backups     *backup.Service
	Sites       *site.Service
	Maintenance *maintenance.Service
	Announcer   *announce.Announcer

	// Witness leaves out the loops that need telemetry or write files. They wait for the next leader.
	Witness bool
}

// Lead runs all loops of the leader, whenever this server leads, until ctx ends.
func (s *Server) Lead(ctx context.Context, p Parts) {
	var all sync.WaitGroup
	for _, loops := range s.loopGroups(p) {
		for i := range loops {
			loops[i] = s.Front.WithinMemoryShares(loops[i])
		}
		all.Go(func() {
			cluster.WhileLeading(ctx, s.config.Node, func(term context.Context) { s.runner.Run(term, loops...) })
		})
	}
	all.Wait()
}

// loopGroups lists every loop of the leader. A group starts its next term only when all its steps have ended, so a
// backup that waits for a disk is not in the group of the hosts' leases.
func (s *Server) loopGroups(p Parts) [][]reconcile.Loop {
	c := s.config
	bus := &eventbus.Bus{DB: s.DB, Targets: c.Targets, Log: c.Log, Every: time.Second}
	groups := [][]reconcile.Loop{{c.Hosts.LeaseLoop()}}
	if p.Cluster != nil {
		groups = append(groups, []reconcile.Loop{p.Cluster.Loop()})
	}
	if p.Witness {
		return groups
	}

	groups = append(groups, bus.Loops(), s.resourceLoops())
	if p.Upgrader != nil {
		groups = append(groups, []reconcile.Loop{p.Upgrader.Loop()})
	}
	if p.Sealer != nil {
		groups = append(groups, []reconcile.Loop{p.Sealer.Loop()})
	}
	if p.Trails != nil {
		groups = append(groups, []reconcile.Loop{p.Trails.Loop()})
	}
	if p.Maintenance != nil {
		groups = append(groups, p.Maintenance.Loops())
	}
	if p.Announcer != nil {
		groups = append(groups, []reconcile.Loop{p.Announcer.Loop()})
	}
	if p.Backups != nil {
		groups = append(groups, p.Backups.Loops())
	}
	if p.Sites != nil {
		groups = append(groups, p.Sites.Loops())
	}
	return groups
}

// resourceLoops returns the loops that keep the accounts' resources and the hosts in order.
func (s *Server) resourceLoops() []reconcile.Loop {
	c := s.config
	core := &control.Control{DB: s.DB, Log: c.Log, EnsureAccounts: c.Ensure, Fenced: c.Hosts.Fenced, Placement: c.Placement}
	rebalancer := &rebalance.Rebalancer{Hosts: c.Hosts, Placement: c.Placement}
	replicator := &replication.Replicator{Hosts: c.Hosts, Keys: c.Hosts.Keys, Placement: c.Placement}
	replicator.Limits.Cloud = c.Services.EC2.Quotas
	checker := &healthcheck.Checker{Reach: c.HealthCheckReach}

	return slices.Concat(core.Loops(), s.Services.Loops(), rebalancer.Loops(), replicator.Loops(), []reconcile.Loop{
		cephcluster.Loop(c.Hosts),
		checker.Loop(),
		classes.Loop(),
		cpumodel.Loop(),
		guestidentity.KeyLoop(),
		guestidentity.SignLoop(),
		ledger.Loop(c.Hosts.Lease),
		retire.Loop(c.Hosts, c.Placement),
		services.Remover(c.Services).Loop(),
		tunnels.Loop(),
		{
			Name: "gauges", Keys: reconcile.One, Do: gauges(c.Hosts.Metrics, s.Services.Services),
			Interval: time.Hour, Timeout: time.Minute, Backoff: backoff.Between(time.Minute, time.Minute),
		},
	})
}
