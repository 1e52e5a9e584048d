package dispatch

import (
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// guardedHost returns a server with one host on shared storage, which has a guarded guest and a guarded file server.
func guardedHost(t *testing.T, db store.DB) (*Server, *agentpb.Hello) {
	s := &Server{DB: db, Log: slog.New(slog.DiscardHandler), Lease: 20 * time.Second}
	hello := &agentpb.Hello{HostId: hostA, Name: "a", Storage: "nfs", Features: []string{model.FeatureGuardRelease}}
	require.NoError(t, s.register(t.Context(), hello))

	require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(
			store.Instances.Put(tx, &model.Instance{ID: "i", Epoch: 1}),
			store.Boots.Put(tx, &model.Boot{ID: model.BootID("i", 1), Instance: "i", Epoch: 1, Host: hostA, Phase: model.PhaseRunning, Guarded: true}),
			store.Volumes.Put(tx, &model.Volume{ID: "v", Host: hostA, FileSystem: "fs", State: model.VolumeAvailable, Made: true}),
			store.FileSystems.Put(tx, &model.FileSystem{ID: "fs", Volume: "v", Server: model.FileServer{Host: hostA, Guarded: true}}),
		)
	}))
	return s, hello
}

func TestAFileServerIsReleasedAndGuardedAgain(t *testing.T) {
	s, _ := guardedHost(t, store.NewMemory())
	after := func(change func(*store.Tx) error) (round int64, unguarded bool) {
		require.NoError(t, s.DB.Update(t.Context(), store.Meta{}, change))
		return store.FileSystems.Get(s.DB.Stale(), "fs").Guard.Round, lifecycle.MayServeUnguarded(s.DB.Stale(), "fs", hostA)
	}
	stop := func(stop lifecycle.Exit) func(*store.Tx) error {
		return func(tx *store.Tx) error { return lifecycle.UpdateGuards(tx, hostA, stop) }
	}
	marked := func(round int64) func(*store.Tx) error {
		return func(tx *store.Tx) error {
			return reportFileServer(tx, hostA, &agentpb.FileServerStatus{Volume: "v", Serving: true, Guarded: true, GuardRound: round})
		}
	}

	if _, unguarded := after(stop(lifecycle.Exit{Agent: true})); !unguarded {
		t.Fatal("a released server counts as guarded")
	}
	round, _ := after(stop(lifecycle.Exit{}))
	if _, unguarded := after(marked(0)); !unguarded {
		t.Fatal("an old report has guarded the server")
	}
	if _, unguarded := after(marked(round)); unguarded {
		t.Error("the server is not guarded again")
	}
}

// The guests may have been released after the backup was created.
func TestARestoredStateDoesNotCountOnGuardians(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		replica := store.NewReplica()
		open := func(index uint64) {
			entry, err := store.DecodeEntry(store.OpenEntry(time.Now()))
			require.NoError(t, err)
			require.NoError(t, replica.Apply(index, entry, nil))
		}
		open(1)
		s, hello := guardedHost(t, store.MemoryOf(replica))
		s.startLeaseTracking()
		time.Sleep(time.Minute)
		if !s.Fenced(hostA) {
			t.Fatal("a silent host is not fenced")
		}

		open(store.Generation + 1)
		if s.Fenced(hostA) {
			t.Error("a host that the restored state has not heard is fenced")
		}

		require.NoError(t, s.register(t.Context(), hello))
		v := s.DB.Stale()
		if store.Boots.Get(v, model.BootID("i", 1)).Guarded || store.FileSystems.Get(v, "fs").Server.Guarded {
			t.Error("the restored state counts on marks that the host has not reported to it")
		}
		if !s.Fenced(hostA) {
			t.Error("the host is never fenced again")
		}
	})
}
