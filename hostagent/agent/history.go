package agent

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/proto/agentpb"
)

// followFile is the name of a marker file in the agent's folder. It makes the agent accept the next server, even if
// that server's database is older than what this host has already received.
const followFile = "follow"

// Follow makes the host with the given data directory accept (follow) the next server that it connects to, even if that
// server has an outdated database or belongs to another cluster. It may be called while the host's agent runs.
func Follow(dataDir string) error {
	dir := filepath.Join(dataDir, "agent")
	if err := os.MkdirAll(dir, 0o711); err != nil {
		return err
	}
	return atomicfile.Write(filepath.Join(dir, followFile), nil, 0o600)
}

func (a *Agent) followPath() string { return filepath.Join(a.cfg.DataDir, "agent", followFile) }

// followRequested reports whether Follow was called, and this host has not accepted a server since.
func (a *Agent) followRequested() bool {
	_, err := os.Stat(a.followPath())
	return err == nil
}

// checkServerHistory returns an error if h, a server's cluster ID and database version, shows that the server belongs
// to another cluster, or has older data than this host has already received. Follow overrides the check once.
func (a *Agent) checkServerHistory(h *agentpb.History) error {
	err := a.assignments.CheckHistory(h)
	path := a.followPath()
	if err == nil {
		// Remove the marker although it was not needed, so that it does not apply to a later server.
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}

	if !a.followRequested() {
		return fmt.Errorf("%w. Recover the server's Raft log, or restore a backup with `mica cluster restore`. "+
			"To accept the server's current state, run `mica host follow --data-dir %s` on this host", err, a.cfg.DataDir)
	}

	a.cfg.Log.Warn("following a server with an older or different state, as requested by the operator", "host_id", a.cfg.HostID, "why", err)
	if err := a.assignments.ForgetHistory(); err != nil {
		return err
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
