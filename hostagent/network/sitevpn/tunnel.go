package sitevpn

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// An engine encrypts the packets of one tunnel. It is a value for one specification, and keeps no state.
type engine interface {
	// settings returns everything that the engine must be restarted for.
	settings() string
	// needsProcess reports whether the engine has a process. WireGuard in the kernel has none.
	needsProcess() bool
	// start creates the tunnel's device, and moves it into the router box.
	start(ctx context.Context) error
	// observe reads the engine's state. It opens the tunnel if that is this end's job.
	observe(ctx context.Context) (tunnelState, error)
}

// tunnelState is what an engine knows about its peer.
type tunnelState struct {
	connected bool
	detail    string // why the peer is not connected; may be empty
}

// tunnel supervises one tunnel's engine.
type tunnel struct {
	process
	id, box   string
	device    string // the name of the engine's device in the box
	log       *slog.Logger
	initiated time.Time // when this end last tried to open the tunnel
}

func newTunnel(cfg Config, id string) *tunnel {
	daemon := child.Daemon{Description: "VPN tunnel", Dir: filepath.Join(Dir(cfg.RunDir, cfg.ID), id), Log: charonLog}
	return &tunnel{
		process: process{Daemon: daemon, kernel: cfg.Kernel, namespace: id},
		id:      id, box: cfg.ID, device: plan.TunnelDeviceName(id), log: cfg.Log,
	}
}

// poll restarts the engine unless it runs with the wanted settings, and returns its state.
func (t *tunnel) poll(ctx context.Context, spec *agentpb.VPNTunnel) (tunnelState, error) {
	var e engine
	switch {
	case spec.GetWireguard() != nil:
		e = wireGuard{t, spec}
	case spec.GetIpsec() != nil:
		e = strongSwan{t, spec}
	default:
		return tunnelState{}, errors.New("this host does not know the tunnel's protocol; upgrade Mica on it")
	}

	version, err := t.version(e.settings())
	if err != nil {
		return tunnelState{}, err
	}
	if t.Read(versionFile) != version || !t.hasDevice() || (e.needsProcess() && t.PID() == 0) {
		if err := t.restart(version, func() error { return t.start(ctx, e) }); err != nil {
			return tunnelState{}, err
		}
	}

	t.trimLog()
	return e.observe(ctx)
}

func (t *tunnel) hasDevice() (exists bool) {
	_ = t.kernel.InBoxNamespace(t.box, func() error { // without a namespace, there is no device
		exists = kernel.HasDevice(t.device)
		return nil
	})
	return exists
}

// start removes the device of an earlier engine, with its keys, and starts a new engine.
func (t *tunnel) start(ctx context.Context, e engine) error {
	// The device is still in the tunnel's own namespace if the agent was killed before it was moved.
	for _, namespace := range []string{t.box, t.id} {
		if err := t.kernel.InBoxNamespace(namespace, func() error { return kernel.DeleteDevice(t.device) }); err != nil {
			return err
		}
	}

	err := e.start(ctx)
	if err != nil && ctx.Err() == nil {
		t.log.Error("cannot start a VPN tunnel", "tunnel", t.id, "err", err)
	}
	return err
}

// inOwnNamespace calls fn in the namespace that has the tunnel's public address.
func (t *tunnel) inOwnNamespace(fn func() error) error { return t.kernel.InBoxNamespace(t.id, fn) }
