package dispatch

import (
	"sync"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/proto/agentpb"
)

// roll caches the list of cluster members that all hosts receive. The list is rebuilt when one of its tables has
// changed.
type roll struct {
	sync.Mutex
	of    store.View
	known *agentpb.Servers
}

// servers returns the servers that agents can connect to, and the removed members that agents must not trust.
func (s *Server) servers(v store.View) *agentpb.Servers {
	s.roll.Lock()
	defer s.roll.Unlock()
	if was := s.roll.of; s.roll.known == nil || !store.Servers.Same(was, v) || !store.Memberships.Same(was, v) || !store.RemovedHosts.Same(was, v) || !store.Authorities.Same(was, v) {
		s.roll.known = members(v)
	}
	s.roll.of = v
	return s.roll.known
}

func members(v store.Reader) *agentpb.Servers {
	out := &agentpb.Servers{}
	for s := range store.Servers.List(v) {
		known := &agentpb.Server{Id: s.ID, Address: s.Address}
		if m := store.Memberships.Get(v, s.ID); m != nil {
			known.Keys = m.Keys
		}
		out.Servers = append(out.Servers, known)
	}
	for _, known := range out.Servers { // agents of all releases try each entry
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
		if store.Memberships.Get(v, h.ID) == nil { // it ran together with a server of an older release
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
