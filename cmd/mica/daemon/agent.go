package daemon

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
	"sync/atomic"

	sd "github.com/coreos/go-systemd/v22/daemon"
	"github.com/spf13/pflag"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/agent/serverlink"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/proto/agentpb"
)

// RunAgent runs `mica agent` until ctx ends. It takes the flags and not a Config, because joining a cluster changes the settings.
func RunAgent(ctx context.Context, flags *pflag.FlagSet) (err error) {
	for {
		if err = runAgent(ctx, flags, errors.Is(err, errWasRemoved)); !errors.Is(err, errReaddressed) && !errors.Is(err, errWasRemoved) {
			return err
		}
	}
}

// errWasRemoved ends an agent that has a token, and whose first answer from a server is that it was removed. It starts again, and
// joins as a new host.
var errWasRemoved = errors.New("this host was removed from the cluster")

func runAgent(ctx context.Context, flags *pflag.FlagSet, wasRemoved bool) error {
	cfg, err := settings.Load(flags)
	if err != nil {
		return err
	}
	if err := cfg.RefuseWitness(); err != nil {
		return err
	}
	if err := makeDirs(cfg); err != nil {
		return err
	}
	log, err := logTo(cfg)
	if err != nil {
		return err
	}
	lock, err := lockHost(ctx, cfg) // before a second host joins from here, too
	if err != nil {
		return err
	}
	defer lock.Close()
	up, err := serverlink.Open(cfg.AgentDir(), log)
	switch {
	case err != nil:
	case up == nil || joinsAnother(cfg, up):
		up, err = joinHost(ctx, cfg, log, hostIDFile)
	case cfg.Token != "" && (wasRemoved || up.WasRemoved(ctx)):
		up, wasRemoved = joinAsNewHost(ctx, cfg, log, up), true
	}
	if err == nil {
		err = keepHostID(cfg, up.ID())
	}
	if err != nil {
		return err
	}
	if cfg, err = settings.Load(flags); err != nil { // with what the servers told
		return err
	}
	cfg.HostOnly = true
	if zone, _ := flags.GetString("zone"); zone != "" {
		cfg.HostZone = zone
	}
	if err := cfg.Check(); err != nil {
		return err
	}

	keys, err := hostKeys(cfg)
	if err != nil {
		return err
	}
	return serveHost(ctx, cfg, log, hostRole{link: up, keys: keys, mayRejoin: cfg.Token != "" && !wasRemoved})
}

// joinsAnother reports whether the token that was given is of another cluster than the
// host is in: one that was restored from a backup has a new authority.
func joinsAnother(c *settings.Config, up *serverlink.Link) bool {
	for _, text := range c.Join { // also without a token
		if address, err := join.Address(text); err == nil {
			up.Seed([]string{address})
		}
	}
	token, _, err := c.ParseJoin()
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
func keepHostID(c *settings.Config, id string) error {
	if err := os.Remove(filepath.Join(c.AgentDir(), nextIDFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if have, err := hostID(c.DataDir); err != nil || have == id {
		return err
	}
	return atomicfile.Write(filepath.Join(c.AgentDir(), hostIDFile), []byte(id+"\n"), 0o600)
}

// isNewHost reports whether this machine has nothing by which it would be a certain host. One
// that has assignments and no id lost that, and may be given it again.
func isNewHost(c *settings.Config) bool {
	has := func(name string) bool { return exists(filepath.Join(c.AgentDir(), name)) }
	return !has("member.pem") && !(has(hostIDFile) && has("assignments"))
}

// joinAsNewHost makes a host that was removed a new one, if the token that it was given is good. If
// not, which may be the token that it joined with at first, the agent runs as before: guests
// need it.
func joinAsNewHost(ctx context.Context, cfg *settings.Config, log *slog.Logger, up *serverlink.Link) *serverlink.Link {
	next, err := joinHost(ctx, cfg, log, nextIDFile)
	if err != nil {
		log.Error("this host was removed from the cluster, and the token does not allow it to rejoin", "host_id", up.ID(), "err", err)
		return up
	}
	log.Info("this host was removed from the cluster and has rejoined as a new host", "host_id", next.ID(), "was", up.ID())
	return next
}

// joinHost makes this machine a host of the cluster that cfg.Join names, with the id that is in
// a file of the agent's folder.
func joinHost(ctx context.Context, cfg *settings.Config, log *slog.Logger, idFile string) (*serverlink.Link, error) {
	if len(cfg.Join) == 0 {
		return nil, fmt.Errorf("the host in %s has not joined a cluster yet; specify --join and --token", cfg.DataDir)
	}
	token, addresses, err := cfg.ParseJoin()
	if err != nil {
		return nil, err
	}
	request := join.Request{Name: cfg.HostName, Version: Version, New: isNewHost(cfg)}
	if request.ID, err = keptID(filepath.Join(cfg.AgentDir(), idFile), ids.Host); err != nil {
		return nil, err
	}
	if cfg.Hypervisor != "sim" { // simulated hosts are called by their ids
		if request.Name, err = hostName(&cfg.Agent); err != nil {
			return nil, err
		}
	}
	if err := followNext(cfg); err != nil { // the operator says which cluster this host is in
		return nil, err
	}
	link, err := serverlink.Join(ctx, cfg.AgentDir(), addresses, token, request, log)
	if err != nil {
		return nil, err
	}
	return link, atomicfile.Write(cfg.StoredFile(), link.Settings(), 0o600)
}

// hostKeys are a host's own, for what is secret in its files: servers share theirs, and a host has none of them.
func hostKeys(c *settings.Config) (*seal.Keyring, error) {
	keys, err := seal.Load(strings.TrimSuffix(c.KeyPath(), ".key") + ".host.key")
	if err == nil && len(keys.Names()) == 0 {
		_, err = keys.Make()
	}
	return keys, err
}

// hostRole describes a host that runs without a server in its process.
type hostRole struct {
	link *serverlink.Link
	keys *seal.Keyring
	// mayRejoin lets serveHost end with errWasRemoved.
	mayRejoin bool
	// wasServer says that the machine's server was removed.
	wasServer bool
}

// serveHost runs this host until ctx ends.
func serveHost(ctx context.Context, cfg *settings.Config, log *slog.Logger, role hostRole) error {
	up := role.link
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	if cfg.Underlay == "" {
		followAddress(ctx, &cfg.Agent, log, up.Source, func() { fail(errReaddressed) })
	}
	metrics := newRegistry()
	if cfg.ListenMetrics != "" {
		stop, err := serveMetrics(cfg.ListenMetrics, metrics)
		if err != nil {
			return err
		}
		defer stop()
	}
	var admitted atomic.Bool // a host that is removed while it runs must not come straight back
	found := func(servers *agentpb.Servers) {
		admitted.Store(true)
		up.Found(servers)
	}
	removed := func(err error) string {
		advice := up.Removed(err)
		if advice != "" && role.mayRejoin && !admitted.Load() {
			fail(errWasRemoved)
			return ""
		}
		if advice != "" && role.wasServer {
			return hostRemovedMessage
		}
		return advice
	}
	h, err := startHosts(ctx, cfg, log, serverConn{keys: role.keys, wasServer: role.wasServer, metrics: metrics, id: up.ID(), member: up.Member(), servers: up.Servers, dial: up.Dial, found: found, accept: up.Accept, removed: removed, fetch: func(ctx context.Context, digest string) (io.ReadCloser, error) {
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
	_, _ = sd.SdNotify(false, sd.SdNotifyReady) // without systemd there is nobody to tell
	<-ctx.Done()
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		return cause
	}
	_, _ = sd.SdNotify(false, sd.SdNotifyStopping)
	log.Info("mica agent is shutting down; guests keep running")
	return nil
}
