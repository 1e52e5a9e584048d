package daemon

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/agent"
	"github.com/micacloud/mica/hostagent/agent/serverlink"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// The machine of `mica up` is a server and a host, and the operator can remove either without the other.

// removalCheckEvery is how often `mica up` checks whether one of its roles was removed.
const removalCheckEvery = 2 * time.Second

// errServerRemoved ends `mica up`, which then restarts without its server.
var errServerRemoved = errors.New("this server was removed from the cluster")

// hostRemoved ends `mica up`, which then restarts with a new ID for the host in a data directory.
type hostRemoved struct{ dataDir string }

func (hostRemoved) Error() string { return "this host was removed from the cluster, and may rejoin" }

// hostDirs returns the data directories of the hosts that `mica up` runs.
func hostDirs(c *settings.Config) (dirs []string) {
	if c.Hypervisor != "sim" {
		return []string{c.DataDir}
	}
	for n := range c.SimHosts {
		dirs = append(dirs, filepath.Join(c.DataDir, "sim", simName(n)))
	}
	return dirs
}

// watchRoles ends the process when its server was removed, or when its token lets a removed host rejoin.
func (s *serverProcess) watchRoles(ctx context.Context) {
	if s.cluster == nil {
		return
	}
	token, _, _ := s.cfg.ParseJoin() // the first server has none
	dirs, warned := hostDirs(s.cfg), map[string]bool{}
	hosts := make([]string, len(dirs))
	for n, dir := range dirs {
		hosts[n] = readID(dir)
	}

	for backoff.Sleep(ctx, removalCheckEvery) {
		if len(dirs) == 1 && s.cluster.WasRemoved(ctx) { // an agent can simulate only one host
			s.fail(errServerRemoved)
			return
		}

		for n, host := range hosts {
			switch standing := s.cluster.HostStanding(host, token); {
			case standing.Invited:
				s.log.Info("this host was removed from the cluster, and rejoins as a new host", "was", host)
				s.fail(hostRemoved{dirs[n]})
				return
			case standing.Removed && !warned[host]:
				warned[host] = true
				s.log.Error(hostRemovedMessage, "host_id", host)
			}
		}
	}
}

const hostRemovedMessage = "this host was removed from the cluster; guests are not affected. If `mica host list` still shows it, " +
	"run `mica host remove` to free its name. " + cluster.RejoinAdvice

// isRoleChange reports whether watchRoles has ended the process.
func isRoleChange(cause error) bool {
	_, ofHost := errors.AsType[hostRemoved](cause)
	return ofHost || errors.Is(cause, errServerRemoved)
}

// changeRoles handles the error with which `mica up` has stopped. It returns ErrRestart after an error of watchRoles.
func changeRoles(c *settings.Config, stopped error) (err error) {
	if !isRoleChange(stopped) {
		return stopped
	}

	if host, ok := errors.AsType[hostRemoved](stopped); ok {
		err = renewHostID(host.dataDir)
	} else {
		err = cluster.MarkRemoved(c.DataDir)
	}
	if err != nil {
		return fmt.Errorf("%w: %w", stopped, err)
	}
	return ErrRestart
}

// renewHostID makes the host in a data directory a new host. Its server signs a certificate for the new ID.
func renewHostID(dataDir string) error {
	if err := agent.Follow(dataDir); err != nil {
		return err
	}
	return atomicfile.Write(filepath.Join(dataDir, "agent", hostIDFile), []byte(ids.New(ids.Host)+"\n"), 0o600)
}

// removedServer returns the certificate of this machine's server if the server was removed, and otherwise nil.
func removedServer(ctx context.Context, c *settings.Config) (*pki.Member, error) {
	if c.ClusterListen == "" { // it is in no cluster, and must start even if its certificate is damaged
		return nil, nil
	}
	self, err := pki.OpenMember(c.PKIDir())
	if err != nil || self == nil || len(hostDirs(c)) != 1 {
		return nil, err
	}
	if removed, err := cluster.WasRemoved(ctx, c.DataDir, self); !removed {
		return nil, err
	}
	return self, nil
}

// serveWithoutServer runs only the host of a machine whose server was removed, as `mica agent` would.
func serveWithoutServer(ctx context.Context, cfg *settings.Config, log *slog.Logger, server *pki.Member) error {
	others, err := cluster.OtherServers(cfg.DataDir, server.Identity().ID)
	if err != nil {
		return err
	}
	link, err := serverlink.Detach(filepath.Join(hostDirs(cfg)[0], "agent"), others, log)
	if err != nil {
		return err
	}
	if link == nil || len(link.Servers()) == 0 {
		return fmt.Errorf("%w. %s", errServerRemoved, cluster.RejoinAdvice)
	}

	// The agent's files are sealed with the servers' keys.
	keys, err := seal.Load(cfg.KeyPath())
	if err != nil {
		return err
	}
	if err := defaultUnderlay(cfg); err != nil {
		return err
	}
	if cfg.Hypervisor == "sim" {
		cfg.HostName = cmp.Or(cfg.HostName, simName(0))
	}

	log.Warn("this server was removed from the cluster, so this machine runs only as a host. "+cluster.RejoinAdvice, "server_id", server.Identity().ID)
	err = serveHost(ctx, cfg, log, hostRole{link: link, keys: keys, wasServer: true})
	if errors.Is(err, errReaddressed) {
		return ErrRestart
	}
	return err
}
