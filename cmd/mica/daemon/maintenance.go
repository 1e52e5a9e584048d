package daemon

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/child/systemd"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/upkeep"
	"github.com/micacloud/mica/internal/upkeep/aptrepo"
)

const pathUpkeep = "/v1/peer/upkeep"

// newUpkeep returns this machine's part in the operator's jobs. Simulated hosts and the lab's nodes do not own the machine, so they have no defaults.
func newUpkeep(c *settings.Config, dataDir string, fetch func(context.Context, string) (io.ReadCloser, error)) *upkeep.Machine {
	m := &upkeep.Machine{Dir: filepath.Join(dataDir, "upkeep"), RunDir: c.RunDir, Hook: c.MaintenanceHook, RebootCommand: c.RebootCommand, Fetch: fetch}
	m.PowerOffCommand = c.PowerOffCommand
	if c.Hypervisor != "sim" && (systemd.Host{}).RunsMica() {
		m.Hook, m.RebootCommand = cmp.Or(m.Hook, upkeep.DefaultHook), cmp.Or(m.RebootCommand, "systemctl reboot")
		m.PowerOffCommand = cmp.Or(m.PowerOffCommand, defaultPowerOff)
	}
	if m.Hook != "" {
		m.Hook, _ = filepath.Abs(m.Hook) // Check has already resolved other paths
	}
	return m
}

// holdPackage keeps apt from upgrading one machine of a cluster by itself. A failure is only logged, because /etc may be read-only.
func holdPackage(inCluster bool, log *slog.Logger) {
	if !upkeep.RunsInstalledProgram() || !(systemd.Host{}).RunsMica() {
		return
	}
	if err := aptrepo.Hold(inCluster); err != nil {
		log.Warn("cannot tell apt whether it may upgrade Mica; in a cluster, run apt-mark hold mica", "err", err)
	}
}

// newMaintenance connects the operator's jobs to this server.
func (s *serverProcess) newMaintenance(otherKinds ...*job.Kind) *maintenance.Service {
	s.upkeep = newUpkeep(s.cfg, s.cfg.DataDir, s.fetcher())
	holdPackage(s.cluster != nil, s.log)
	if s.cluster != nil {
		s.cluster.HandleServers("POST "+pathUpkeep, adminapi.UpkeepHandler(s.upkeep))
	}

	return maintenance.New(maintenance.Config{
		DB: s.bus, Env: s.services, Placement: s.cfg.Policy(), OtherKinds: otherKinds,
		Command: s.dispatch.Command, Servers: s.maintainedServers, AskServer: s.askServer, SaveState: s.saveState,
	})
}

// fetchPackage opens a package for a host of `mica up`. A simulated host does not share its server's directory.
func (s *serverProcess) fetchPackage(ctx context.Context, digest string) (io.ReadCloser, error) {
	if f, err := s.upkeep.OpenPackage(digest); err == nil {
		return f, nil
	}
	if s.cluster == nil {
		return nil, errors.New("it was not uploaded")
	}
	return s.fetcher()(ctx, digest)
}

func (s *serverProcess) maintainedServers() (all []maintenance.Server) {
	if s.cluster == nil {
		return []maintenance.Server{{ID: s.id, Leader: true, Voter: true, Healthy: true}}
	}
	for _, m := range s.cluster.Members() {
		if !m.Removed {
			all = append(all, maintenance.Server{ID: m.ID, Name: m.Name, Leader: m.Leader, Voter: m.Voter, Healthy: m.Healthy && m.CaughtUp})
		}
	}
	return all
}

func (s *serverProcess) askServer(ctx context.Context, id string, in upkeep.Request) (out upkeep.Reply, err error) {
	if id == s.id {
		return s.upkeep.Serve(ctx, in)
	}
	ask := s.cluster.Others()[id]
	if ask == nil {
		return out, fmt.Errorf("%s is not a server of this cluster", id)
	}
	if err = ask(ctx, pathUpkeep, in, &out); errors.As(err, new(*url.Error)) {
		err = errors.New("it is unreachable")
	}
	return out, err
}

// saveState writes the file that `mica cluster restore` takes.
func (s *serverProcess) saveState(ctx context.Context) (string, error) {
	info, err := s.backupInfo(ctx)
	if err != nil {
		return "", err
	}
	var state bytes.Buffer
	path := filepath.Join(s.upkeep.Dir, "before-upgrade.backup")
	if err := cmp.Or(cluster.WriteBackup(&state, info, s.node), os.MkdirAll(s.upkeep.Dir, 0o700)); err != nil {
		return "", err
	}
	if err := atomicfile.Write(path, state.Bytes(), 0o600); err != nil {
		return "", err
	}

	saved, err := os.ReadFile(path)
	if err == nil {
		_, _, err = cluster.ReadState(saved, func(cluster.BackupInfo) (*seal.Keyring, error) { return s.keys, nil })
	}
	name, _ := hostName(&s.cfg.Agent)
	return fmt.Sprintf("%s on %s", path, cmp.Or(name, s.id)), err
}
