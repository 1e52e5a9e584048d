// Package sitevpn runs the tunnels of site-to-site VPN connections, with WireGuard or strongSwan, and their BGP sessions
// with BIRD. The network plan creates their namespaces, routes and firewalls. See DESIGN.md.
package sitevpn

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// pollInterval is how often a box compares its engines with its specification, and reads their state.
	pollInterval = time.Second
	// retryDelay is the pause after a program has failed to start, and between two attempts to open a tunnel.
	retryDelay = 10 * time.Second
	// stopGrace is how long a program may take to tell its peer that it stops. It is short because network changes wait
	// for Sweep.
	stopGrace = 300 * time.Millisecond
)

// Config holds what a Box needs from the host agent.
type Config struct {
	ID     string // the gateway's ID
	RunDir string // the agent's runtime directory
	Kernel *kernel.Kernel
	// Wanted returns the box's current specification, or nil.
	Wanted func() *agentpb.RouterBox
	// Report receives the box's status after each poll.
	Report func(*agentpb.NodeStatus)
	// Reroute is called when the result of UpTunnels has changed, so that the caller plans the box's routes again.
	Reroute func()
	Log     *slog.Logger
}

// Box keeps the engines of one router box running according to its specification.
type Box struct {
	cfg     Config
	tunnels map[string]*tunnel // by ID
	speaker *speaker
}

// New returns a Box. Nothing runs before Run or Poll.
func New(cfg Config) *Box {
	return &Box{cfg: cfg, tunnels: map[string]*tunnel{}, speaker: newSpeaker(cfg)}
}

// Dir returns the directory of a router box. It has a subdirectory for each tunnel, and one for BIRD.
func Dir(runDir, box string) string { return filepath.Join(runDir, "gateways", box) }

// Run supervises the engines until ctx ends. They keep running after that, until Sweep stops them.
func (b *Box) Run(ctx context.Context) {
	for ctx.Err() == nil {
		b.Poll(ctx)
		backoff.Sleep(ctx, pollInterval)
	}
}

// Poll starts, restarts and stops engines as needed, and reports their state. It does nothing until the box's namespaces
// are set up.
func (b *Box) Poll(ctx context.Context) {
	spec := b.cfg.Wanted()
	if spec == nil || !b.cfg.Kernel.AppliedBox(spec.Id) {
		return
	}

	b.removeOthers(spec)
	bgpErr := b.speaker.apply(ctx, spec.Tunnels)

	status := &agentpb.NodeStatus{Id: spec.Id}
	for _, t := range spec.Tunnels {
		// The plan that has this tunnel may not have been applied yet.
		if b.cfg.Kernel.HasTunnel(t.Id) {
			status.Tunnels = append(status.Tunnels, b.pollTunnel(ctx, t, bgpErr))
		}
	}

	// An interrupted poll sees failures that are not real. They must not move the routes.
	if ctx.Err() != nil {
		return
	}
	b.recordUpTunnels(status.Tunnels)
	b.cfg.Report(status)
}

// removeOthers stops the engines of the tunnels that the specification no longer has.
func (b *Box) removeOthers(spec *agentpb.RouterBox) {
	wanted := func(id string) bool {
		return slices.ContainsFunc(spec.Tunnels, func(t *agentpb.VPNTunnel) bool { return t.Id == id })
	}

	for id := range b.tunnels {
		if !wanted(id) {
			delete(b.tunnels, id)
		}
	}

	keep := func(name string) bool { return name == speakerDir || wanted(name) }
	if err := child.Sweep(Dir(b.cfg.RunDir, b.cfg.ID), stopGrace, keep); err != nil {
		b.cfg.Log.Warn("cannot stop a VPN tunnel", "gateway", b.cfg.ID, "err", err)
	}
}

// pollTunnel makes sure that a tunnel's engine runs, and returns its state. bgpErr says why BIRD does not run.
func (b *Box) pollTunnel(ctx context.Context, spec *agentpb.VPNTunnel, bgpErr error) *agentpb.VPNTunnelStatus {
	t := b.tunnels[spec.Id]
	if t == nil {
		t = newTunnel(b.cfg, spec.Id)
		b.tunnels[spec.Id] = t
	}

	status := &agentpb.VPNTunnelStatus{Id: spec.Id}
	state, err := t.poll(ctx, spec)
	status.Connected, status.Up, status.Detail = state.connected, state.connected, state.detail

	if err == nil && spec.Bgp != nil {
		status.Up, err = false, bgpErr
		if err == nil && state.connected {
			err = b.speaker.readSession(status)
		}
	}
	if err != nil {
		status.Failure = clip(err.Error())
	}
	return status
}

// recordUpTunnels writes the files that UpTunnels reads.
func (b *Box) recordUpTunnels(all []*agentpb.VPNTunnelStatus) {
	changed := false
	for _, status := range all {
		path := b.tunnels[status.Id].Path(upFile)
		if _, err := os.Stat(path); (err == nil) == status.Up {
			continue
		}

		var err error
		if status.Up {
			err = os.WriteFile(path, nil, 0o600)
		} else {
			err = os.Remove(path)
		}
		if err != nil {
			b.cfg.Log.Warn("cannot record the state of a VPN tunnel", "tunnel", status.Id, "err", err)
			continue
		}

		b.cfg.Log.Info("a VPN tunnel has changed its state", "tunnel", status.Id, "up", status.Up)
		changed = true
	}

	if changed {
		b.cfg.Reroute()
	}
}

// UpTunnels returns the IDs of the host's tunnels that were up at their last poll. The state is in files, so that a
// restarted agent keeps the routes as they are.
func UpTunnels(runDir string) map[string]bool {
	up := map[string]bool{}
	for _, box := range boxIDs(runDir) {
		entries, _ := os.ReadDir(Dir(runDir, box)) // the box may just have been removed
		for _, e := range entries {
			if _, err := os.Stat(filepath.Join(Dir(runDir, box), e.Name(), upFile)); err == nil {
				up[e.Name()] = true
			}
		}
	}
	return up
}

// Sweep stops the programs of the router boxes for which keep returns false, and removes their files.
func Sweep(runDir string, keep func(box string) bool) error {
	var errs []error
	for _, box := range boxIDs(runDir) {
		if keep(box) {
			continue
		}

		if err := child.Sweep(Dir(runDir, box), stopGrace, func(string) bool { return false }); err != nil {
			errs = append(errs, err)
			continue
		}
		errs = append(errs, os.RemoveAll(Dir(runDir, box)))
	}
	return errors.Join(errs...)
}

// boxIDs lists the router boxes that have a directory.
func boxIDs(runDir string) (ids []string) {
	entries, _ := os.ReadDir(Dir(runDir, "")) // the directory is missing until the first box runs
	for _, e := range entries {
		ids = append(ids, e.Name())
	}
	return ids
}

// clip makes a program's message fit for a report.
func clip(message string) string { return strings.ToValidUTF8(fmt.Sprintf("%.500s", message), "?") }
