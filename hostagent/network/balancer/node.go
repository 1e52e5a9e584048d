// Package balancer runs one node of a load balancer. A node is the part of a load balancer that serves one subnet: an
// HAProxy process in a separate network namespace, and the health checks that decide which targets HAProxy uses. See
// DESIGN.md.
package balancer

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/child/systemd"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// Config holds what a load balancer node needs from the host agent.
type Config struct {
	ID  string // the node's ID
	Dir string // for HAProxy's files
	// Wanted returns the load balancer's current specification. It returns the same pointer until the specification
	// changes.
	Wanted func() *agentpb.Balancer
	// InNamespace calls a function in the node's network namespace.
	InNamespace    func(func() error) error
	SetKernelRules func(plan.BalancerRules) error            // sets the kernel's forwarding rules for the targets
	KernelCounters func() (plan.BalancerCounters, error)     // reads the counters of those rules
	Report         func(*agentpb.NodeStatus)                 // sends the node's status to the control plane
	Measured       func(*agentpb.Measurement)                // sends metrics to the control plane
	WriteLog       func(folder string, lines []string) error // appends lines to the log in a folder such as "access-logs"
	Log            *slog.Logger
}

const (
	// pollInterval is how often a node checks whether its specification has changed and whether HAProxy is running.
	pollInterval = 200 * time.Millisecond
	// resyncPeriod is how often a node compares HAProxy with the specification even if nothing changed, and reports its
	// traffic metrics.
	resyncPeriod = 10 * time.Second
)

// node is the agent's state for one running load balancer node.
type node struct {
	Config
	proxy    haproxy
	checkers map[string]*checker // the targets' health checkers, by target ID
	peers    map[string]*peer    // the hosts of the load balancer's other nodes, by host ID
	changed  atomic.Bool         // the health of a target or of a peer host has changed
	running  sync.WaitGroup      // the node's background goroutines
	traffic  traffic             // the traffic since the last report of metrics

	logQueue         chan logEntry // log entries that wait for flushLogs
	logsHealthChecks atomic.Bool   // health check logs are on

	// baseline holds HAProxy's statistics from the time baselineAt. They are compared with the next statistics to find
	// targets that fail unusually often, which then get fewer requests (ELB's "anomaly mitigation").
	baseline   map[string]statRow
	baselineAt time.Time
}

// Run keeps a node in line with its specification until ctx ends. HAProxy keeps running after that, until Sweep stops
// it.
func Run(ctx context.Context, cfg Config) error {
	if err := os.MkdirAll(filepath.Join(cfg.Dir, chrootDir), 0o711); err != nil {
		return err
	}
	if err := os.Chmod(cfg.Dir, 0o700); err != nil {
		return err
	}

	n := &node{Config: cfg, proxy: haproxyIn(cfg.Dir), checkers: map[string]*checker{}, peers: map[string]*peer{}}
	n.traffic.increase = map[[2]string]float64{}
	defer n.running.Wait()
	if err := n.startLogs(ctx); err != nil {
		return err
	}

	var applied *agentpb.Balancer
	var lastPeriod time.Time
	var failure error
	for {
		now := time.Now().Truncate(resyncPeriod)
		if b := cfg.Wanted(); b != nil && (n.changed.Swap(false) || b != applied || !now.Equal(lastPeriod) || (failure == nil && n.proxy.PID() == 0)) {
			status := &agentpb.NodeStatus{Id: cfg.ID, Targets: n.syncCheckers(ctx, b), Silent: n.watchPeers(ctx, b.Peers)}
			failure = n.apply(ctx, b, status.Targets)
			if ctx.Err() != nil {
				return nil
			} else if failure != nil {
				cfg.Log.Error("cannot apply the configuration of a load balancer node", "node", cfg.ID, "err", failure)
				status.Failure = strings.ToValidUTF8(fmt.Sprintf("%.500s", failure.Error()), "?")
			}

			cfg.Report(status)
			if !now.Equal(lastPeriod) && !lastPeriod.IsZero() {
				n.reportMetrics(b, status.Targets, lastPeriod)
			}
			applied, lastPeriod = b, now
		}

		if !backoff.Sleep(ctx, pollInterval) {
			return nil
		}
	}
}

// apply makes HAProxy and the kernel match a specification. It reads the current state from HAProxy, so a restarted
// agent needs no saved state.
func (n *node) apply(ctx context.Context, b *agentpb.Balancer, health healthByTarget) error {
	if pid := n.proxy.PID(); pid != 0 && !n.inOwnNamespace(pid) {
		// The namespace was deleted and recreated, and HAProxy is still in the old namespace.
		if err := n.proxy.Stop(0); err != nil {
			return err
		}
	}

	want := buildConfiguration(b, health)
	if !want.kernelRules.Empty() {
		if counted, err := n.KernelCounters(); err == nil {
			n.traffic.addKernelCounters(counted, want.kernelRules.TCP)
		} else if ctx.Err() == nil { // a warning suffices, because the next reading includes the missed traffic
			n.Log.Warn("cannot read the traffic counters of a load balancer node", "node", n.ID, "err", err)
		}
	}

	spreadErr := n.SetKernelRules(want.kernelRules) // the rules must exist before HAProxy connects to a new target
	var err error
	if n.proxy.PID() == 0 {
		n.traffic.resetLastReading()
		if err = n.proxy.write(want.files); err == nil {
			err = n.InNamespace(func() error { return n.proxy.start(ctx, systemd.Host{}) })
		}
		if err == nil {
			err = n.proxy.waitForVersion(ctx, want.version)
		}
	} else {
		err = n.update(ctx, want)
	}
	return errors.Join(err, spreadErr)
}

// update gives a running HAProxy the wanted configuration. It changes targets with commands on HAProxy's control socket
// (runtime commands), and everything else with a reload. If HAProxy refuses the reload, targets are still enabled and
// disabled according to their health.
func (n *node) update(ctx context.Context, want configuration) error {
	stats, err := n.proxy.stats()
	if err != nil {
		return err
	}
	n.traffic.addHAProxyCounters(stats)

	var refused error
	if n.proxy.version() != want.version {
		if refused = n.proxy.reload(ctx, want); refused == nil {
			n.traffic.resetLastReading()
			n.baseline = nil
			return nil
		}
	}

	todo := serverCommands(want, stats)
	if now := time.Now().Truncate(resyncPeriod); !now.Equal(n.baselineAt) {
		todo = append(todo, mitigationCommands(want, n.baseline, stats)...)
		n.baseline, n.baselineAt = stats, now
	}
	return errors.Join(refused, n.proxy.execute(todo))
}

// inOwnNamespace reports whether a process runs in the node's network namespace. It returns true if that is unknown.
func (n *node) inOwnNamespace(pid int) bool {
	same := true
	_ = n.InNamespace(func() error { // an error means that the namespace is missing, so restarting HAProxy would not help
		ours, _ := os.Readlink("/proc/thread-self/ns/net")
		its, err := os.Readlink(fmt.Sprintf("/proc/%d/ns/net", pid))
		same = err != nil || ours == its
		return nil
	})
	return same
}

// serverCommands returns the runtime commands that change HAProxy's servers (its term for targets) from those in stats
// to those in c. New servers are enabled before old servers are disabled.
func serverCommands(c configuration, stats map[string]statRow) []string {
	want := c.servers
	var enable, disable []string
	for _, name := range slices.Sorted(maps.Keys(want)) {
		s, have := want[name], stats[name]
		if have == nil {
			enable = append(enable, "add server "+name+" "+s.line) // a new server starts in maintenance mode
			if s.usesCookie {                                      // the next command creates the cookie that ties a client to the new server
				enable = append(enable, "enable dynamic-cookie backend "+path.Dir(name))
			}
		}
		switch serves := have != nil && have["status"] != "MAINT"; {
		case s.serving && !serves:
			enable = append(enable, "set server "+name+" state ready")
		case !s.serving && serves:
			// In the state "drain", clients with a session cookie would still reach the server.
			disable = append(disable, "set server "+name+" state maint")
			if s.closesConnections {
				disable = append(disable, "shutdown sessions server "+name)
			}
		// A disabled server still has connections (scur), and their time to finish is over.
		case !s.serving && s.closesConnections && have.number("scur") > 0:
			disable = append(disable, "shutdown sessions server "+name)
		}
	}

	// Delete the servers that are no longer targets.
	for _, name := range slices.Sorted(maps.Keys(stats)) {
		if _, wanted := want[name]; !wanted && stats[name].isServer() && slices.Contains(c.backends, path.Dir(name)) {
			disable = append(disable, "set server "+name+" state maint", "shutdown sessions server "+name, "del server "+name)
		}
	}
	return append(enable, disable...)
}
