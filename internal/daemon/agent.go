package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/coreos/go-systemd/v22/daemon"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/hostagent/serverlink"
	"github.com/micacloud/mica/internal/atomicfile"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/internal/join"
	"github.com/micacloud/mica/internal/seal"
)

func agentCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "agent",
		Short: "Run this host for a cluster: its guests, their network and metadata",
		Long: "Run this host for a cluster. It joins once, with --join and a token that\n" +
			"`mica token create --role agent` made on a server; after that it finds the servers by itself.\n" +
			"Guests belong to libvirt: ending this process, in whatever way, does not stop them.",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := loadConfig(cmd)
			if err != nil {
				return err
			}
			if err := cfg.makeDirs(); err != nil {
				return err
			}
			log, err := logTo(cfg)
			if err != nil {
				return err
			}
			lock, err := cfg.lockHost(cmd.Context()) // before a second host joins from here, too
			if err != nil {
				return err
			}
			defer lock.Close()
			up, err := serverlink.Open(cfg.agentDir(), log)
			switch {
			case err != nil:
			case up == nil || cfg.joinsAnother(up):
				up, err = joinHost(cmd.Context(), cfg, log, hostIDFile)
			case cfg.Token != "" && up.WasRemoved(cmd.Context()):
				up = joinAsNewHost(cmd.Context(), cfg, log, up)
			}
			if err == nil {
				err = cfg.keepHostID(up.ID())
			}
			if err != nil {
				return err
			}
			if cfg, err = loadConfig(cmd); err != nil { // with what the servers told
				return err
			}
			cfg.hostOnly = true
			if zone, _ := cmd.Flags().GetString("zone"); zone != "" {
				cfg.HostZone = zone
			}
			if err := cfg.check(); err != nil {
				return err
			}
			return runAgent(cmd.Context(), cfg, log, up)
		},
	}
	hostFlags(c)
	joinFlags(c)
	c.Flags().String("zone", "", "zone of this host, a letter or a full name (default: the first)")
	c.Flags().String("listen-metrics", "", "address where anybody may read /metrics, such as 127.0.0.1:9180; empty for none")
	c.Flags().Lookup("host-zone").Hidden = true
	c.Flags().StringSlice("region", []string{"us-east-1"}, "regions that are served")
	_ = c.Flags().MarkHidden("region") // the servers say which
	return c
}

func (c *config) agentDir() string { return filepath.Join(c.DataDir, "agent") }

// joinsAnother reports whether the token that was given is of another cluster than the
// host is in: one that was restored from a backup has a new authority.
func (c *config) joinsAnother(up *serverlink.Link) bool {
	token, addresses, err := c.joining()
	if err == nil {
		up.Seed(addresses)
	}
	return err == nil && !up.Knows(token.Digest)
}

// The files of the agent's folder with this host's id, and with the one that it asks for after
// it was removed under the first.
const (
	hostIDFile = "host-id"
	nextIDFile = "next-host-id"
)

// keepHostID writes down which host this is: the certificate says so, and may have come just
// before a crash.
func (c *config) keepHostID(id string) error {
	if err := os.Remove(filepath.Join(c.agentDir(), nextIDFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if have, err := hostID(c.DataDir); err != nil || have == id {
		return err
	}
	return atomicfile.Write(filepath.Join(c.agentDir(), hostIDFile), []byte(id+"\n"), 0o600)
}

// isNewHost reports whether this machine has nothing by which it would be a certain host. One
// that has assignments and no id lost that, and may be given it again.
func (c *config) isNewHost() bool {
	has := func(name string) bool { return exists(filepath.Join(c.agentDir(), name)) }
	return !has("member.pem") && !(has(hostIDFile) && has("assignments"))
}

// joinAsNewHost makes a host that was removed a new one, if the token that it was given is good. If
// not, which may be the token that it joined with at first, the agent runs as before: guests
// need it.
func joinAsNewHost(ctx context.Context, cfg *config, log *slog.Logger, up *serverlink.Link) *serverlink.Link {
	next, err := joinHost(ctx, cfg, log, nextIDFile)
	if err != nil {
		log.Error("this host was removed from the cluster, and the token that was given does not let it join again", "host_id", up.ID(), "err", err)
		return up
	}
	log.Info("this host was removed from the cluster, and has joined again as a new one", "host_id", next.ID(), "was", up.ID())
	return next
}

// joinHost makes this machine a host of the cluster that cfg.Join names, with the id that is in
// a file of the agent's folder.
func joinHost(ctx context.Context, cfg *config, log *slog.Logger, idFile string) (*serverlink.Link, error) {
	if len(cfg.Join) == 0 {
		return nil, fmt.Errorf("%s has no host yet: --join with --token joins a cluster", cfg.DataDir)
	}
	token, addresses, err := cfg.joining()
	if err != nil {
		return nil, err
	}
	request := join.Request{Name: cfg.HostName, Version: version, New: cfg.isNewHost()}
	if request.ID, err = keptID(filepath.Join(cfg.agentDir(), idFile), ids.Host); err != nil {
		return nil, err
	}
	if cfg.Hypervisor != "sim" { // simulated hosts are called by their ids
		if request.Name, err = cfg.hostName(); err != nil {
			return nil, err
		}
	}
	if err := cfg.follow(); err != nil { // the operator says which cluster this host is in
		return nil, err
	}
	link, err := serverlink.Join(ctx, cfg.agentDir(), addresses, token, request, log)
	if err != nil {
		return nil, err
	}
	return link, atomicfile.Write(cfg.settingsFile(), link.Settings(), 0o600)
}

// hostKeys are a host's own, for what is secret in its files: servers share theirs, and a host has none of them.
func (c *config) hostKeys() (*seal.Keyring, error) {
	keys, err := seal.Load(strings.TrimSuffix(c.keyFile(), ".key") + ".host.key")
	if err == nil && len(keys.Names()) == 0 {
		_, err = keys.Make()
	}
	return keys, err
}

// runAgent runs this host until ctx ends.
func runAgent(ctx context.Context, cfg *config, log *slog.Logger, up *serverlink.Link) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	if cfg.Underlay == "" {
		source, err := up.Source()
		if err != nil {
			return err
		}
		if !source.IsLoopback() { // else the servers are on this machine, and no way to another host is known
			cfg.Underlay = source.String()
		}
	}
	keys, err := cfg.hostKeys()
	if err != nil {
		return err
	}
	metrics := newRegistry()
	if cfg.ListenMetrics != "" {
		stop, err := serveMetrics(cfg.ListenMetrics, metrics)
		if err != nil {
			return err
		}
		defer stop()
	}
	h, err := startHosts(ctx, cfg, log, serverConn{keys: keys, metrics: metrics, id: up.ID(), member: up.Member(), servers: up.Servers, dial: up.Dial, found: up.Found, accept: up.Accept, removed: up.Removed, fetch: func(ctx context.Context, digest string) (io.ReadCloser, error) {
		return up.Get(ctx, pathImages+digest)
	}})
	if err != nil {
		return err
	}
	defer h.stop()
	linked, bg := newGroup(ctx)
	bg.wg.Go(func() { up.Run(linked) })
	defer bg.stop()
	orderRunningUnits(ctx, log)
	log.Info("mica agent is up", "host_id", up.ID(), "zone", cfg.HostZone, "hypervisor", cfg.Hypervisor, "data_dir", cfg.DataDir)
	_, _ = daemon.SdNotify(false, daemon.SdNotifyReady) // without systemd there is nobody to tell
	<-ctx.Done()
	_, _ = daemon.SdNotify(false, daemon.SdNotifyStopping)
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		return cause
	}
	log.Info("mica agent is going down; guests keep running")
	return nil
}
