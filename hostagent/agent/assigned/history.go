package assigned

import (
	"errors"
	"fmt"

	"github.com/micacloud/mica/proto/agentpb"
)

// A server whose log was lost has a good certificate and an empty cloud. Hosts tell it by what
// it knows: the cluster's id, and how far its state has come.

// errForgot says that a server knows less than this host has received before.
var errForgot = errors.New("the server's state is older than this host's, or the server belongs to another cluster")

// Knows returns nil if who has that history knows at least what this host last received. A
// server that does not say is believed: it is older.
func (a *Set) Knows(h *agentpb.History) error {
	a.mu.RLock()
	defer a.mu.RUnlock()
	was := a.history
	switch {
	case was == nil || h == nil:
		return nil
	case h.Cluster != was.Cluster:
		return fmt.Errorf("%w: the server's cluster is %q, this host's is %q", errForgot, h.Cluster, was.Cluster)
	case h.Epoch < was.Epoch, h.Epoch == was.Epoch && h.Rev < was.Rev:
		return fmt.Errorf("%w: the server is at revision %d.%d, this host has already received %d.%d", errForgot, h.Epoch, h.Rev, was.Epoch, was.Rev)
	}
	return nil
}

// History returns the version of the state that the newest update came from, or nil.
func (a *Set) History() *agentpb.History {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.history
}

// ForgetHistory has the next server be believed, whatever it knows.
func (a *Set) ForgetHistory() error {
	a.writing.Lock()
	defer a.writing.Unlock()
	if err := a.save(a.All(), nil); err != nil {
		return err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.history = nil
	return nil
}
