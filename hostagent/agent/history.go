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

// followFile is a marker in the agent's folder. It makes the agent accept the next server, whatever that server's
// state.
const followFile = "follow"

// Follow makes the host with the given data directory accept the next server that welcomes it, even if that server has
// an older or different state. It may be called while the host's agent runs.
func Follow(dataDir string) error {
	dir := filepath.Join(dataDir, "agent")
	if err := os.MkdirAll(dir, 0o711); err != nil {
		return err
	}
	return atomicfile.Write(filepath.Join(dir, followFile), nil, 0o600)
}

func (a *Agent) followPath() string { return filepath.Join(a.cfg.DataDir, "agent", followFile) }

// toldToFollow reports whether Follow was called, and no server has welcomed this host since.
func (a *Agent) toldToFollow() bool {
	_, err := os.Stat(a.followPath())
	return err == nil
}

// trusts returns nil if this host may follow a server with that history.
func (a *Agent) trusts(h *agentpb.History) error {
	err := a.set.Knows(h)
	path := a.followPath()
	if err == nil {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) { // it applied to this server
			return err
		}
		return nil
	}
	if !a.toldToFollow() {
		return fmt.Errorf("%w. Recover the server's Raft log, or restore a backup with `mica cluster restore`. "+
			"To accept the server's current state, run `mica host follow --data-dir %s` on this host", err, a.cfg.DataDir)
	}
	a.cfg.Log.Warn("following a server with an older or different state, as requested by the operator", "host_id", a.cfg.HostID, "why", err)
	if err := a.set.ForgetHistory(); err != nil {
		return err
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
