package daemon

import (
	"context"
	"errors"
	"fmt"
	"io"

	sd "github.com/coreos/go-systemd/v22/daemon"

	"github.com/micacloud/mica/netplane/kernel"
)

// Up runs `mica up`: it checks the settings, runs a server and an agent until ctx ends, and stops them in the opposite
// order. It calls ready once the cloud answers.
func Up(ctx context.Context, cfg *Config, ready func()) error {
	if err := cfg.Check(); err != nil {
		return err
	}
	if err := cfg.noSecondCloud(); err != nil {
		return err
	}
	log, err := logTo(cfg)
	if err != nil {
		return err
	}
	if err := cfg.makeDirs(); err != nil {
		return err
	}
	lock, err := cfg.lockHost(ctx)
	if err != nil {
		return err
	}
	defer lock.Close()
	cfg.Bootstrap = true
	tuneCollector(ctx, cfg.serverMemory())
	// Whatever fails ends all the rest.
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	s, err := startServer(ctx, fail, cfg, log)
	if err != nil {
		return err
	}
	defer s.stop()
	a, err := startAgents(ctx, cfg, log, s)
	if err != nil {
		return err
	}
	defer a.stop()
	orderRunningUnits(ctx, log)
	if err := s.serve(ctx); err != nil {
		return err
	}
	if err := s.settled(ctx, len(a.agents)); err != nil {
		return err
	}
	_, _ = sd.SdNotify(false, sd.SdNotifyReady) // without systemd there is nobody to tell
	log.Info("mica is up", "https", cfg.Listen, "http", cfg.ListenHTTP, "data_dir", cfg.DataDir, "hypervisor", cfg.Hypervisor)
	ready()
	<-ctx.Done()
	if errors.Is(context.Cause(ctx), ErrRestart) {
		return ErrRestart // for systemd the service keeps running
	}
	_, _ = sd.SdNotify(false, sd.SdNotifyStopping)
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		return cause
	}
	log.Info("mica is shutting down; guests keep running")
	return nil
}

// lockHost keeps this host's guests and networks from another Mica with the same names, by
// whatever folders: each would take the other's for litter. Simulated hosts have none.
func (c *Config) lockHost(ctx context.Context) (io.Closer, error) {
	if c.Hypervisor == "sim" {
		return io.NopCloser(nil), nil
	}
	l, err := kernel.LockHost(ctx, c.NamePrefix)
	if err != nil {
		return nil, fmt.Errorf("%w; stop it first, or use a different --name-prefix", err)
	}
	return l, nil
}
