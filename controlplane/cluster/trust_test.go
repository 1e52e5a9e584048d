package cluster

import (
	"log/slog"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
)

// TestWhoIsListed checks how a server classifies each kind of caller that has a certificate from the CA.
func TestWhoIsListed(t *testing.T) {
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		for _, m := range []*model.Membership{
			{ID: "host-1", Role: "host", Keys: []string{"before", "now"}},
			{ID: "host-old", Role: "host"},
			{ID: "host-out", Role: "host", Keys: []string{"now"}, Removed: time.Unix(1, 0)},
			{ID: "server-1", Role: "server", Keys: []string{"now"}},
		} {
			if err := store.Memberships.Put(tx, m); err != nil {
				return err
			}
		}
		if err := store.RemovedHosts.Put(tx, &model.RemovedHost{ID: "host-gone"}); err != nil {
			return err
		}
		return store.Hosts.Put(tx, &model.Host{ID: "host-beside", Name: "h"})
	})
	require.NoError(t, err)
	for _, c := range []struct {
		role    pki.Role
		id, key string
		want    verdict
	}{
		{pki.RoleHost, "host-1", "now", listed}, {pki.RoleHost, "host-1", "before", listed}, {pki.RoleHost, "host-1", "forged", unknown},
		{pki.RoleServer, "host-1", "now", unknown}, {pki.RoleHost, "host-old", "any", unkeyed}, {pki.RoleHost, "host-out", "now", gone},
		{pki.RoleHost, "host-gone", "any", gone}, {pki.RoleHost, "host-beside", "any", unkeyed}, {pki.RoleHost, "host-new", "any", unknown},
		{pki.RoleServer, "server-1", "now", listed}, {pki.RoleServer, "server-1", "forged", unknown}, {pki.RoleServer, "server-new", "any", unknown},
	} {
		who := pki.Identity{Role: c.role, ID: c.id, Key: c.key}
		if got := judge(db.Stale(), who); got != c.want {
			t.Errorf("%v with the key %q: %d, not %d", who, c.key, got, c.want)
		}
		// Servers of the old release record no keys, and accept the same callers as before.
		if got := judge(store.NewReplica().View(), who); got != listed {
			t.Errorf("%v during an upgrade: %d", who, got)
		}
	}
}

// TestKeysOfAMember: a member's first key is recorded. A later key is recorded only if it comes with a known key, or
// from the server on the host's machine.
func TestKeysOfAMember(t *testing.T) {
	db, c := store.NewMemory(), &Cluster{cfg: Config{CA: authority(t)}}
	for i, s := range []struct {
		in   keyChange
		want []string // nil: refused
	}{
		{keyChange{ID: "host-1", Role: pki.RoleHost, Key: "a"}, []string{"a"}},
		{keyChange{ID: "host-1", Role: pki.RoleHost, Key: "b"}, nil},
		{keyChange{ID: "host-1", Role: pki.RoleHost, Key: "b", Had: "a"}, []string{"a", "b"}},
		{keyChange{ID: "host-1", Role: pki.RoleHost, Key: "c", Had: "a"}, []string{"a", "c"}}, // b was lost on its way
		{keyChange{ID: "host-1", Role: pki.RoleHost, Key: "d", Had: "c"}, []string{"c", "d"}},
		{keyChange{ID: "host-1", Role: pki.RoleHost, Key: "e", Had: "a"}, nil},
		{keyChange{ID: "host-1", Role: pki.RoleHost, Key: "e", Beside: true}, []string{"d", "e"}},
		{keyChange{ID: "server-9", Role: pki.RoleServer, Key: "a"}, nil},
	} {
		err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return c.changeKey(tx, s.in) })
		if (err == nil) != (s.want != nil) {
			t.Errorf("%d: %v", i, err)
		}
		if s.want == nil {
			continue
		}
		for _, k := range s.want {
			if judge(db.Stale(), pki.Identity{Role: s.in.Role, ID: s.in.ID, Key: k}) != listed {
				t.Errorf("%d: the key %s is not good", i, k)
			}
		}
		if m := store.Memberships.Get(db.Stale(), s.in.ID); len(m.Keys) != len(s.want) {
			t.Errorf("%d: %v, not %v", i, m.Keys, s.want)
		}
	}
}

// TestAServerWithoutAStateKnowsTheOthers: such a server knows the other servers from its saved roster, but no hosts
// yet.
func TestAServerWithoutAStateKnowsTheOthers(t *testing.T) {
	dir := t.TempDir()
	c := &Cluster{cfg: Config{DataDir: dir, Log: slog.New(slog.DiscardHandler)}}
	newest := &join.Roster{Epoch: 2, Rev: 7, Servers: []join.Server{{ID: "server-1", Keys: []string{"now"}}, {ID: "server-2"}}}
	for _, r := range []*join.Roster{{Epoch: 2, Rev: 6}, newest, {Epoch: 1, Rev: 99}, {Epoch: 2, Rev: 7}} {
		c.keep(r)
	}
	kept, err := readRoster(dir)
	if err != nil || len(kept.Servers) != 2 {
		t.Fatalf("kept: %+v, %v", kept, err)
	}
	c.kept.Store(kept)
	for who, want := range map[pki.Identity]verdict{
		{Role: pki.RoleServer, ID: "server-1", Key: "now"}:    listed,
		{Role: pki.RoleServer, ID: "server-1", Key: "forged"}: unknown,
		{Role: pki.RoleServer, ID: "server-2", Key: "any"}:    unkeyed,
		{Role: pki.RoleServer, ID: "server-3", Key: "any"}:    unknown,
		{Role: pki.RoleHost, ID: "host-1", Key: "any"}:        unknown,
	} {
		if got := c.judge(who); got != want {
			t.Errorf("%v: %d, not %d", who, got, want)
		}
	}
	require.NoError(t, WriteRoster(dir, nil))
	if kept, err := readRoster(dir); err != nil || kept != nil {
		t.Errorf("forgotten: %+v, %v", kept, err)
	}
}
