package daemon

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"

	sd "github.com/coreos/go-systemd/v22/daemon"
	"github.com/spf13/pflag"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// RunServer runs `mica server` until ctx ends. It takes the flags and not a Config, because joining a cluster changes the settings.
func RunServer(ctx context.Context, flags *pflag.FlagSet) error {
	cfg, err := settings.Load(flags)
	if err != nil {
		return err
	}
	if err := makeDirs(cfg); err != nil {
		return err
	}
	if err := rejoinIfInvited(ctx, cfg); err != nil {
		return err
	}
	if cfg, err = becomeServer(ctx, flags, cfg); err != nil {
		return err
	}
	if err := settleAddress(cfg); err != nil {
		return err
	}
	if err := cfg.SettleWitness(); err != nil {
		return err
	}
	cfg.ServerOnly = true
	if err := cfg.Check(); err != nil {
		return err
	}
	log, err := logTo(cfg)
	if err != nil {
		return err
	}
	return recoverIfRequested(cfg, explainLostAddress(cfg, serveAlone(ctx, cfg, log)))
}

// becomeServer joins the cluster unless the server has already joined, and loads the settings that it received.
func becomeServer(ctx context.Context, flags *pflag.FlagSet, cfg *settings.Config) (*settings.Config, error) {
	if cfg.ClusterListen == "" {
		return nil, errors.New("cluster-listen: `mica server` requires an address for other servers and hosts; use `mica up` to run without one")
	}
	if cfg.Witness && cfg.Bootstrap {
		return nil, errors.New("a witness cannot create a cluster; use --bootstrap on another server, and join the witness with --join and --token")
	}
	member, err := pki.OpenMember(cfg.PKIDir())
	if err != nil {
		return nil, err
	}
	if _, err := os.Stat(cfg.RaftDir()); member != nil || err == nil || cfg.Bootstrap {
		if cfg.Bootstrap && member == nil && len(cfg.Join) > 0 {
			return nil, errors.New("specify either --bootstrap to create a cluster or --join to join one, not both")
		}
		return cfg, nil
	} else if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if len(cfg.Join) == 0 {
		return nil, fmt.Errorf("%s contains no server state yet; use --bootstrap to create a cluster, or --join and --token to join one", cfg.DataDir)
	}
	if err := joinServer(ctx, cfg); err != nil {
		return nil, err
	}
	return settings.Load(flags)
}

// serveAlone runs a server without a host until ctx ends.
func serveAlone(ctx context.Context, cfg *settings.Config, log *slog.Logger) error {
	tuneCollector(ctx, serverMemory(&cfg.Server))
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	images, err := imagestore.Open(cfg.DataDir)
	if err != nil {
		return err
	}
	defer images.Close()
	s, err := startServer(ctx, fail, cfg, log)
	if err != nil {
		return err
	}
	defer s.stop()
	s.keepImages(images)
	if err := s.serve(ctx); err != nil {
		return err
	}
	log.Info("mica server is up", "server_id", s.id, "https", cfg.Listen, "http", cfg.ListenHTTP, "cluster", cfg.ClusterListen, "data_dir", cfg.DataDir)
	_, _ = sd.SdNotify(false, sd.SdNotifyReady) // fails only without systemd
	<-ctx.Done()
	if cause := context.Cause(ctx); errors.Is(cause, ErrRestart) || errors.Is(cause, errRecover) {
		return cause // a restart must not tell systemd that the service is stopping
	}
	_, _ = sd.SdNotify(false, sd.SdNotifyStopping)
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		return cause
	}
	log.Info("mica server is shutting down; guests keep running")
	return nil
}
