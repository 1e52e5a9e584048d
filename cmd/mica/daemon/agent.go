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
	lock, err := lockHost(ctx, cfg) // before joining, so that this machine cannot join as a second host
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
	if cfg, err = settings.Load(flags); err != nil { // now with the settings from the servers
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

// joinsAnother reports whether the join token belongs to a different cluster than the host's. A cluster that was
// restored from a backup has a new CA.
func joinsAnother(c *settings.Config, up *serverlink.Link) bool {
	for _, text := range c.Join { // also without a token
		if address, err := join.Address(text); err == nil {
			up.AddServers([]string{address})
		}
	}
	token, _, err := c.ParseJoin()
	return err == nil && !up.KnowsCA(token.Digest)
}

// These files in the agent's directory hold this host's ID, and the new ID that the host requests after it was removed.
const (
	hostIDFile = "host-id"
	nextIDFile = "next-host-id"
)

// keepHostID saves the host ID from the certificate. A crash may have happened after the certificate was saved but
// before the ID was.
func keepHostID(c *settings.Config, id string) error {
	if err := os.Remove(filepath.Join(c.AgentDir(), nextIDFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if have, err := hostID(c.DataDir); err != nil || have == id {
		return err
	}
	return atomicfile.Write(filepath.Join(c.AgentDir(), hostIDFile), []byte(id+"\n"), 0o600)
}

// isNewHost reports whether this machine has no existing host identity. A host that has assignments but no ID has lost
// its ID, and may get it again.
func isNewHost(c *settings.Config) bool {
	has := func(name string) bool { return exists(filepath.Join(c.AgentDir(), name)) }
	return !has("member.pem") && !(has(hostIDFile) && has("assignments"))
}

// joinAsNewHost rejoins a removed host under a new ID, if the token is valid. Otherwise, as with the token of the
// original join, the agent runs as before, because the guests need it.
func joinAsNewHost(ctx context.Context, cfg *settings.Config, log *slog.Logger, up *serverlink.Link) *serverlink.Link {
	next, err := joinHost(ctx, cfg, log, nextIDFile)
	if err != nil {
		log.Error("this host was removed from the cluster, and the token does not allow it to rejoin", "host_id", up.ID(), "err", err)
		return up
	}
	log.Info("this host was removed from the cluster and has rejoined as a new host", "host_id", next.ID(), "was", up.ID())
	return next
}

// joinHost joins this machine as a host to the cluster that cfg.Join names. The host's ID comes from a file in the
// agent's directory.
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
	if cfg.Hypervisor != "sim" { // simulated hosts use their IDs as names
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

// hostKeys returns the host's own keys, which seal the secrets in its files. The servers share their keys with each
// other, but not with hosts.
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
		followAddress(ctx, &cfg.Agent, log, up.SourceAddress, func() { fail(errReaddressed) })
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
		up.UpdateServers(servers)
	}
	removed := func(err error) string {
		advice := up.RemovalAdvice(err)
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
	holdPackage(true, log)
	log.Info("mica agent is up", "host_id", up.ID(), "zone", cfg.HostZone, "hypervisor", cfg.Hypervisor, "data_dir", cfg.DataDir)
	_, _ = sd.SdNotify(false, sd.SdNotifyReady) // fails only without systemd
	<-ctx.Done()
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		return cause
	}
	_, _ = sd.SdNotify(false, sd.SdNotifyStopping)
	log.Info("mica agent is shutting down; guests keep running")
	return nil
}
