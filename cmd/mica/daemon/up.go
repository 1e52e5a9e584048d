package daemon

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	sd "github.com/coreos/go-systemd/v22/daemon"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/netplane/kernel"
)

// Up runs `mica up`: it checks the settings, runs a server and an agent until ctx ends, and stops them in the opposite
// order. It calls ready once the cloud answers.
func Up(ctx context.Context, cfg *settings.Config, ready func()) error {
	if err := cmp.Or(cfg.RefuseWitness(), noSecondCloud(cfg)); err != nil {
		return err
	}
	if err := rejoinIfInvited(ctx, cfg); err != nil {
		return err
	}
	if err := joinAsServer(ctx, cfg); err != nil {
		return err
	}
	if err := settleAddress(cfg); err != nil {
		return err
	}
	if err := cfg.Check(); err != nil {
		return err
	}
	if err := cfg.SettleWitness(); err != nil {
		return err
	}
	return changeRoles(cfg, recoverIfRequested(cfg, explainLostAddress(cfg, serveWithHost(ctx, cfg, ready))))
}

// joinAsServer makes a new machine a server of the cluster that Join names, and loads that cluster's settings.
func joinAsServer(ctx context.Context, c *settings.Config) error {
	if len(c.Join) == 0 || !IsUnused(c) {
		return nil
	}
	if c.ClusterListen == "" {
		return errors.New("cluster-listen: `mica up --join` makes this machine a server, which requires an address for the other servers. " +
			"To join only as a host, run `mica agent`")
	}
	if err := makeDirs(c); err != nil {
		return err
	}

	joined, err := becomeServer(ctx, c.Flags, c)
	if err == nil {
		joined.MayRestart = c.MayRestart
		*c = *joined
	}
	return err
}

func serveWithHost(ctx context.Context, cfg *settings.Config, ready func()) error {
	log, err := logTo(cfg)
	if err != nil {
		return err
	}
	if err := makeDirs(cfg); err != nil {
		return err
	}
	lock, err := lockHost(ctx, cfg)
	if err != nil {
		return err
	}
	defer lock.Close()

	if server, err := removedServer(ctx, cfg); err != nil {
		return err
	} else if server != nil {
		return serveWithoutServer(ctx, cfg, log, server)
	}

	cfg.Bootstrap = true
	tuneCollector(ctx, serverMemory(&cfg.Server))
	// Any failure stops everything else.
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
	go s.watchRoles(ctx)
	orderRunningUnits(ctx, log)
	if err := s.serve(ctx); err != nil {
		return err
	}
	if err := s.settled(ctx, len(a.agents)); err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	_, _ = sd.SdNotify(false, sd.SdNotifyReady) // fails only without systemd
	log.Info("mica is up", "https", cfg.Listen, "http", cfg.ListenHTTP, "data_dir", cfg.DataDir, "hypervisor", cfg.Hypervisor)
	ready()
	<-ctx.Done()
	if cause := context.Cause(ctx); errors.Is(cause, ErrRestart) || errors.Is(cause, errRecover) || isRoleChange(cause) {
		return cause // a restart must not tell systemd that the service is stopping
	}
	_, _ = sd.SdNotify(false, sd.SdNotifyStopping)
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		return cause
	}
	log.Info("mica is shutting down; guests keep running")
	return nil
}

// lockHost locks this host's guests and networks against another Mica with the same name prefix, whatever its
// directories. Each would remove the other's as leftovers. Simulated hosts have no guests or networks to lock.
func lockHost(ctx context.Context, c *settings.Config) (io.Closer, error) {
	if c.Hypervisor == "sim" {
		return io.NopCloser(nil), nil
	}
	l, err := kernel.LockHost(ctx, c.NamePrefix)
	if err != nil {
		return nil, fmt.Errorf("%w; stop it first, or use a different --name-prefix", err)
	}
	if err := refuseOtherCloud(ctx, c); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}
