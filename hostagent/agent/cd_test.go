package agent

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

const testVolume = "vol-0123456789abcdef0"

// storageHost is an agent with a real image store. It reaches the other hosts of its network.
type storageHost struct {
	*Agent
	t   *testing.T
	seq uint64
}

func newStorageHost(t *testing.T, host string, network map[string]chan net.Conn) *storageHost {
	t.Helper()
	testkit.NeedProgram(t, "qemu-img", "qemu-io")
	dir := t.TempDir()
	store, err := imagestore.Open(dir)
	require.NoError(t, err)
	t.Cleanup(func() { _ = store.Close() })
	guests, err := sim.New(sim.Options{})
	require.NoError(t, err)
	a, err := New(Config{
		HostID: host, DataDir: dir, RunDir: t.TempDir(), Images: store, Hypervisor: guests, Repository: t.TempDir(),
		Peers: &pipes{host: host, all: network}, PeerAddress: "here:1", Log: slog.New(slog.DiscardHandler),
	})
	require.NoError(t, err)
	a.fetches.setUp(t.Context())
	return &storageHost{Agent: a, t: t}
}

// assign replaces the host's assignments with testVolume and some more items.
func (h *storageHost) assign(v *agentpb.Volume, more ...*agentpb.Item) {
	h.t.Helper()
	h.seq++
	v.Id, v.SizeGib, v.InstanceId = testVolume, 1, instance
	items := append(more, &agentpb.Item{Key: "volume/" + v.Id, Value: &agentpb.Item_Volume{Volume: v}})
	if _, err := h.assignments.Apply(&agentpb.Update{Complete: true, Seq: h.seq, Put: items}); err != nil {
		h.t.Fatal(err)
	}
}

// qemuIO prepares testVolume as for a guest, and runs a command on its file.
func (h *storageHost) qemuIO(ctx context.Context, command string) {
	h.t.Helper()
	disk, err := h.executor.Volumes.Volume(ctx, testVolume)
	require.NoError(h.t, err)
	out, err := exec.CommandContext(ctx, "qemu-io", "-f", "qcow2", "-c", command, disk.Path).CombinedOutput()
	if err != nil || strings.Contains(string(out), "failed") {
		h.t.Fatalf("%s: %v: %s", command, err, out)
	}
}

// The destination of a migration copies a CD if the source allows it, and replaces the copy of an earlier migration.
func TestACDIsCopiedForAMigration(t *testing.T) {
	network := map[string]chan net.Conn{"host-a": make(chan net.Conn, 4)}
	from, to := newStorageHost(t, "host-a", network), newStorageHost(t, "host-b", network)
	go func() { _ = from.mover.Serve(t.Context()) }()
	incoming := func(move int64) {
		to.assign(&agentpb.Volume{Cd: true, Exists: true, Incoming: true, CdFrom: &agentpb.VolumeFrom{Host: "host-a", Address: "there", Move: move}})
	}
	from.assign(&agentpb.Volume{Cd: true, CdTo: "host-c"})
	from.qemuIO(t.Context(), "write -P 7 1M 1M")
	incoming(-1)
	if _, err := to.executor.Volumes.Volume(t.Context(), testVolume); err == nil || !strings.Contains(err.Error(), "not being moved to host") {
		t.Errorf("a CD that goes to another host: %v", err)
	}
	from.assign(&agentpb.Volume{Cd: true, Exists: true, CdTo: "host-b"})
	to.qemuIO(t.Context(), "read -P 7 1M 1M")
	from.qemuIO(t.Context(), "write -P 9 1M 1M")
	to.qemuIO(t.Context(), "read -P 7 1M 1M") // one migration copies it once
	incoming(-2)
	to.qemuIO(t.Context(), "read -P 9 1M 1M")
}

// A root volume that starts empty, or that was created from a snapshot and comes with a migrating guest, has no image file.
func TestARootVolumeWithoutAnImage(t *testing.T) {
	for name, v := range map[string]*agentpb.Volume{"empty": {}, "migrating": {Snapshot: "snap-1", Exists: true, Incoming: true}} {
		t.Run(name, func(t *testing.T) {
			h := newStorageHost(t, "host-a", nil)
			h.assign(v)
			require.NoError(t, h.executor.Volumes.Image(t.Context(), testVolume))
			h.qemuIO(t.Context(), "read -P 0 0 1M")
		})
	}
}

// A guest cannot write to a CD, so it starts while the CD's snapshot is still to be made.
func TestAGuestDoesNotWaitForTheSnapshotOfItsCD(t *testing.T) {
	h := newStorageHost(t, "host-a", nil)
	b := &agentpb.Boot{InstanceId: instance, Disks: []*agentpb.Disk{{VolumeId: testVolume}}}
	for _, cd := range []bool{false, true} {
		h.assign(&agentpb.Volume{Cd: cd}, &agentpb.Item{
			Key: "snapshot/snap-1", Value: &agentpb.Item_Snapshot{Snapshot: &agentpb.Snapshot{Id: "snap-1", VolumeId: testVolume}},
		})
		if err := h.snapshots.readyToStart(b); errors.Is(err, boot.ErrNotYet) == cd {
			t.Errorf("CD %t: %v", cd, err)
		}
	}
}
