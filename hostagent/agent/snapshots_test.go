package agent

import (
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestSnapshotsWithoutAGuest takes snapshots of volumes that were never attached. Snapshots of one point in time are
// taken together, and an unreadable volume fails only its own snapshot.
func TestSnapshotsWithoutAGuest(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "qemu-nbd")
	dir := t.TempDir()
	store, err := imagestore.Open(dir)
	require.NoError(t, err)
	defer store.Close()
	none, err := sim.New(sim.Options{})
	require.NoError(t, err)
	a, err := New(Config{DataDir: dir, RunDir: t.TempDir(), Images: store, Hypervisor: none, Log: slog.New(slog.DiscardHandler), Repository: t.TempDir()})
	require.NoError(t, err)
	volume := func(id string, exists bool) *agentpb.Item {
		return &agentpb.Item{Key: "volume/" + id, Value: &agentpb.Item_Volume{Volume: &agentpb.Volume{Id: id, SizeGib: 1, InstanceId: instance, Exists: exists}}}
	}
	snapshot := func(id, volume string) *agentpb.Item {
		return &agentpb.Item{Key: "snapshot/" + id, Value: &agentpb.Item_Snapshot{Snapshot: &agentpb.Snapshot{Id: id, VolumeId: volume, Moment: "snap-0", Key: make([]byte, 32)}}}
	}
	const one, two, lost = "vol-00000000000000001", "vol-00000000000000002", "vol-00000000000000003"
	if _, err := a.assignments.Apply(&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{
		volume(one, false), volume(two, false), volume(lost, true), snapshot("snap-1", one), snapshot("snap-2", two), snapshot("snap-3", lost),
	}}); err != nil {
		t.Fatal(err)
	}
	if again, err := a.snapshots.reconcile(t.Context(), "snapshot/snap-1"); again != 0 || err != nil {
		t.Errorf("again %v, %v", again, err)
	}
	want := map[string]agentpb.SnapshotStatus_State{"snap-1": agentpb.SnapshotStatus_COMPLETED, "snap-2": agentpb.SnapshotStatus_COMPLETED, "snap-3": agentpb.SnapshotStatus_FAILED}
	for id, state := range want {
		if got := a.reports.snapshotState(id); got != state {
			t.Errorf("%s is %v, want %v", id, got, state)
		}
	}
	if len(a.snapshots.fileReaders)+len(a.snapshots.busy) > 0 {
		t.Errorf("left: %v %v", a.snapshots.fileReaders, a.snapshots.busy)
	}
}

// TestASnapshotWhoseGuestDied checks that the snapshot is retaken from the disk's current content, unless the guest has
// written since or other volumes share the lost point in time.
func TestASnapshotWhoseGuestDied(t *testing.T) {
	for _, c := range []struct {
		moment string
		err    error
		final  bool
	}{
		{"", io.ErrUnexpectedEOF, false}, {"snap-0", io.ErrUnexpectedEOF, true}, {"", snapshot.ErrTooLate, true},
	} {
		s := &snapshots{begun: map[string]bool{"snap-1": true}, failedAttempts: map[string]int{}}
		if got := s.isFinalFailure(&agentpb.Snapshot{Id: "snap-1", Moment: c.moment}, c.err); got != c.final {
			t.Errorf("moment %q, %v: given up: %v", c.moment, c.err, got)
		}
		if !c.final && s.begun["snap-1"] {
			t.Error("its guest would start before the snapshot is begun again")
		}
	}
}

// A restore can bring back a snapshot that the host was told to delete before it restarted.
func TestASavedAssignmentDeletesNoSnapshot(t *testing.T) {
	dir, repository := t.TempDir(), t.TempDir()
	store, err := imagestore.Open(dir)
	require.NoError(t, err)
	defer store.Close()
	none, err := sim.New(sim.Options{})
	require.NoError(t, err)
	a, err := New(Config{DataDir: dir, RunDir: t.TempDir(), Images: store, Hypervisor: none, Log: slog.New(slog.DiscardHandler), Repository: repository})
	require.NoError(t, err)

	manifest := filepath.Join(repository, "snap-1", "manifest")
	require.NoError(t, os.Mkdir(filepath.Dir(manifest), 0o700))
	require.NoError(t, os.WriteFile(manifest, nil, 0o600))
	line := &agentpb.Line{Id: "snap-1", Key: make([]byte, 32), Deleted: []string{"snap-1"}}
	_, err = a.assignments.Apply(&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{{Key: "line/snap-1", Value: &agentpb.Item_Line{Line: line}}}})
	require.NoError(t, err)

	for _, confirmed := range []bool{false, true} {
		a.snapshots.held.assignmentsReceived.Store(confirmed)
		_, err := a.snapshots.reconcile(t.Context(), "line/snap-1")
		require.NoError(t, err)
		if _, err := os.Stat(manifest); (err != nil) != confirmed {
			t.Errorf("confirmed by a server: %t; the manifest: %v", confirmed, err)
		}
	}
}
