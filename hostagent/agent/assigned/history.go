package assigned

import (
	"errors"
	"fmt"

	"github.com/micacloud/mica/proto/agentpb"
)

// A server that has lost its database (its Raft log) still has a valid certificate, but knows none of the guests. Hosts
// detect such a server by its History, which is the cluster's ID and the version of the database.

// errStaleServer means that a server's database is older than what this host has already received, or is that of
// another cluster.
var errStaleServer = errors.New("the server's state is older than this host's, or the server belongs to another cluster")

// CheckHistory returns nil if a server with the history h belongs to this host's cluster, and its database is at least
// as new as the last update that this host received. Servers of older releases send no history, and are accepted.
func (a *Set) CheckHistory(h *agentpb.History) error {
	a.mu.RLock()
	defer a.mu.RUnlock()
	was := a.history
	switch {
	case was == nil || h == nil:
		return nil
	case h.Cluster != was.Cluster:
		return fmt.Errorf("%w: the server's cluster is %q, this host's is %q", errStaleServer, h.Cluster, was.Cluster)
	case h.Epoch < was.Epoch, h.Epoch == was.Epoch && h.Rev < was.Rev:
		return fmt.Errorf("%w: the server is at revision %d.%d, this host has already received %d.%d", errStaleServer, h.Epoch, h.Rev, was.Epoch, was.Rev)
	}
	return nil
}

// History returns the cluster ID and the database version that came with the latest update, or nil.
func (a *Set) History() *agentpb.History {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.history
}

// ForgetHistory erases the saved cluster ID and database version, so that CheckHistory accepts whichever server is
// next.
func (a *Set) ForgetHistory() error {
	a.writeMu.Lock()
	defer a.writeMu.Unlock()
	if err := a.save(a.All(), nil); err != nil {
		return err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.history = nil
	return nil
}
