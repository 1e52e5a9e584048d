package dispatch

import (
	"sync"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/proto/agentpb"
)

// serverListCache caches the list of servers that all hosts receive. The list is rebuilt when one of the tables that it
// is built from has changed.
type serverListCache struct {
	sync.Mutex
	view store.View // the version of the database for which list is valid
	list *agentpb.Servers
}

// servers returns the servers that agents can connect to, and the removed hosts and servers, which agents must not
// trust. It rebuilds the list only if v has changed it.
func (s *Server) servers(v store.View) *agentpb.Servers {
	s.serverList.Lock()
	defer s.serverList.Unlock()
	if was := s.serverList.view; s.serverList.list == nil || !store.Servers.Same(was, v) || !store.Memberships.Same(was, v) || !store.RemovedHosts.Same(was, v) || !store.Authorities.Same(was, v) {
		s.serverList.list = buildServerList(v)
	}
	s.serverList.view = v
	return s.serverList.list
}

// buildServerList returns the cluster's servers, the IDs of removed hosts and servers, and the IDs of its certificate
// authorities.
func buildServerList(v store.Reader) *agentpb.Servers {
	out := &agentpb.Servers{}
	for s := range store.Servers.List(v) {
		known := &agentpb.Server{Id: s.ID, Address: s.Address}
		if m := store.Memberships.Get(v, s.ID); m != nil {
			known.Keys = m.Keys
		}
		out.Servers = append(out.Servers, known)
	}

	// A server whose address is changing gets a second entry with the new address. Unlike a new field, that also works
	// for old agents, which try each entry.
	for _, known := range out.Servers {
		if next := store.Servers.Get(v, known.Id).NextAddress; next != "" {
			out.Servers = append(out.Servers, &agentpb.Server{Id: known.Id, Address: next, Keys: known.Keys})
		}
	}

	for _, role := range []pki.Role{pki.RoleHost, pki.RoleServer} {
		for m := range store.MembershipsByRemoved.All(v, string(role)) {
			out.Removed = append(out.Removed, m.ID)
		}
	}
	for h := range store.RemovedHosts.List(v) {
		// Older releases created no membership row for a host whose agent ran inside a server's process.
		if store.Memberships.Get(v, h.ID) == nil {
			out.Removed = append(out.Removed, h.ID)
		}
	}

	for a := range store.Authorities.List(v) {
		if a.Dropped.IsZero() {
			out.Authorities = append(out.Authorities, a.Old)
		}
		out.Authorities = append(out.Authorities, a.ID)
	}
	return out
}
