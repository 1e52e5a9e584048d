package agent

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestFileServerNeedsATicketFromItsLease(t *testing.T) {
	folder := guardian.Folder(t.TempDir())
	f, state := &fileServerRunner{a: &Agent{cfg: Config{Guardian: folder}}}, &fileServerState{guarded: true}
	assigned := &agentpb.FileServer{Guarded: true, Ticket: 1}
	expect := func(want error, when string) {
		t.Helper()
		if err := f.checkMayStart(assigned, state); !errors.Is(err, want) {
			t.Fatalf("%s: got %v, want %v", when, err, want)
		}
	}
	expect(guardian.ErrNoLease, "without a lease")

	until := guardian.Now() + time.Hour
	require.NoError(t, folder.Extend(until))
	require.NoError(t, os.WriteFile(string(folder)+"/alive", fmt.Append(nil, int64(until)), 0o600))
	expect(boot.ErrNotYet, "with a saved ticket")

	assigned.Ticket = state.ticket
	require.NoError(t, folder.Extend(until+time.Hour))
	expect(nil, "with its ticket")
	if state.expires != until {
		t.Fatal("the ticket outlasts the lease in which it was issued")
	}

	state.expires = guardian.Now()
	expect(boot.ErrNotYet, "in a later lease")
}

// unstartable counts the attempts to start a server.
type unstartable struct {
	FileServers
	starts int
}

func (*unstartable) Installed() bool   { return true }
func (*unstartable) Stop(string) error { return nil }

func (u *unstartable) Start(context.Context, string, string) error {
	u.starts++
	return errors.ErrUnsupported
}

// A snapshot is retried sooner than the start of a server, so it would always get the volume back first.
func TestFileServerStartsBeforeAnInterruptedSnapshot(t *testing.T) {
	none, err := sim.New(sim.Options{})
	require.NoError(t, err)
	servers := new(unstartable)
	a, err := New(Config{DataDir: t.TempDir(), RunDir: t.TempDir(), Hypervisor: none, FileServers: servers, Log: slog.New(slog.DiscardHandler)})
	require.NoError(t, err)
	v := &agentpb.Volume{Id: "vol-00000000000000001", FileServer: &agentpb.FileServer{Serve: true}}
	_, err = a.assignments.Apply(&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{{Key: "volume/" + v.Id, Value: &agentpb.Item_Volume{Volume: v}}}})
	require.NoError(t, err)

	s, jobs := a.snapshots, []*snapshot.Job{{Snapshot: &agentpb.Snapshot{VolumeId: v.Id}}}
	reading, cancel := context.WithCancel(t.Context())
	defer cancel()
	s.tryLock(v.Id)
	s.setFileReaders(jobs, cancel)
	if err := a.fileSystems.start(t.Context(), v, new(fileServerState)); !errors.Is(err, boot.ErrNotYet) || reading.Err() == nil {
		t.Fatalf("during the snapshot, the start returned %v, and the read has the error %v", err, reading.Err())
	}

	s.setFileReaders(jobs, nil)
	s.unlock(v.Id, 0)
	if s.tryLock(v.Id) {
		t.Fatal("the snapshot began again before the server started")
	}
	err = a.fileSystems.start(t.Context(), v, new(fileServerState))
	if servers.starts != 1 {
		t.Fatalf("the server was not started: %v", err)
	}
	if !s.tryLock(v.Id) {
		t.Error("the snapshot still waits after the start")
	}
}

func TestFileServerKeepsItsMarkUntilItIsReleased(t *testing.T) {
	folder := guardian.Folder(t.TempDir())
	require.NoError(t, folder.Make())
	f := &fileServerRunner{a: &Agent{cfg: Config{Guardian: folder}}}
	expect := func(assigned *agentpb.FileServer, marked bool, when string) {
		t.Helper()
		state := new(fileServerState) // as after a restart of the agent
		require.NoError(t, f.updateGuard(&agentpb.Volume{Id: "vol", FileServer: assigned}, state))
		if folder.IsMarked("vol") != marked || state.guarded != marked || state.guardRound != assigned.Guard.Round {
			t.Fatalf("%s: marked is %t, and the state is %+v", when, folder.IsMarked("vol"), state)
		}
	}
	expect(&agentpb.FileServer{Guarded: true, Guard: &agentpb.Guard{}}, false, "without a lease")

	until := guardian.Now() + time.Hour
	require.NoError(t, folder.Extend(until))
	require.NoError(t, os.WriteFile(string(folder)+"/alive", fmt.Append(nil, int64(until)), 0o600))
	expect(&agentpb.FileServer{Guarded: true, Guard: &agentpb.Guard{}}, true, "with a lease")
	expect(&agentpb.FileServer{Guard: &agentpb.Guard{}}, true, "before its release")
	expect(&agentpb.FileServer{Guarded: true, Guard: &agentpb.Guard{Round: 1, Released: true}}, false, "after its release")

	f.a.lease.stopping.Store(true)
	expect(&agentpb.FileServer{Guarded: true, Guard: &agentpb.Guard{Round: 2}}, false, "while the agent stops")
}
