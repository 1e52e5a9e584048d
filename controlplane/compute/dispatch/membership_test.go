package dispatch

import (
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// TestWhatHostsAreToldOfMembers: hosts receive the servers, their keys, the removed members and the trusted CAs. The
// message is not rebuilt while these stay the same.
func TestWhatHostsAreToldOfMembers(t *testing.T) {
	db, s := store.NewMemory(), new(Server)
	write := func(fn func(tx *store.Tx) error) {
		t.Helper()
		require.NoError(t, db.Update(t.Context(), store.Meta{}, fn))
	}
	write(func(tx *store.Tx) error {
		for _, m := range []*model.Membership{
			{ID: "host-1", Role: "host"}, {ID: "host-2", Role: "host", Removed: time.Unix(1, 0)},
			{ID: "server-1", Role: "server", Keys: []string{"k"}}, {ID: "server-2", Role: "server", Removed: time.Unix(1, 0)},
		} {
			if err := store.Memberships.Put(tx, m); err != nil {
				return err
			}
		}
		for _, id := range []string{"host-2", "host-3"} {
			if err := store.RemovedHosts.Put(tx, &model.RemovedHost{ID: id}); err != nil {
				return err
			}
		}
		if err := store.Authorities.Put(tx, &model.Authority{ID: "new", Old: "old"}); err != nil {
			return err
		}
		return store.Servers.Put(tx, &model.Server{ID: "server-1", Address: "a:1"})
	})
	first := s.servers(db.Stale())
	if len(first.Servers) != 1 || !slices.Equal(first.Servers[0].Keys, []string{"k"}) {
		t.Errorf("servers: %v", first.Servers)
	}
	if want := []string{"host-2", "server-2", "host-3"}; !slices.Equal(first.Removed, want) {
		t.Errorf("removed: %v, not %v", first.Removed, want)
	}
	if want := []string{"old", "new"}; !slices.Equal(first.Authorities, want) {
		t.Errorf("authorities: %v", first.Authorities)
	}
	write(func(tx *store.Tx) error { return store.Accounts.Put(tx, &model.Account{ID: "1"}) })
	if s.servers(db.Stale()) != first {
		t.Error("made again for a change of something else")
	}
	write(func(tx *store.Tx) error {
		return store.Authorities.Put(tx, &model.Authority{ID: "new", Old: "old", Dropped: time.Unix(2, 0)})
	})
	if now := s.servers(db.Stale()); !slices.Equal(now.Authorities, []string{"new"}) {
		t.Errorf("the old authority is dropped, and hosts hear %v", now.Authorities)
	}
}
