package agent

import (
	"archive/tar"
	"bytes"
	"context"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// threeDisks returns an OVA with a root disk that has some content, and empty disks of 2 and 3 GiB.
func threeDisks(content string) []byte {
	const descriptor = `<Envelope><References><File id="f" href="root.raw"/></References><DiskSection><Disk diskId="a" fileRef="f"/>
		<Disk diskId="b" capacity="2147483648"/><Disk diskId="c" capacity="3221225472"/></DiskSection><VirtualSystem><VirtualHardwareSection>
		<Item><HostResource>/disk/a</HostResource><ResourceType>17</ResourceType></Item>
		<Item><HostResource>/disk/b</HostResource><ResourceType>17</ResourceType></Item>
		<Item><HostResource>/disk/c</HostResource><ResourceType>17</ResourceType></Item></VirtualHardwareSection></VirtualSystem></Envelope>`
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, m := range [][2]string{{"vm.ovf", descriptor}, {"root.raw", content}} {
		_ = w.WriteHeader(&tar.Header{Name: m[0], Size: int64(len(m[1]))})
		_, _ = io.WriteString(w, m[1])
	}
	_ = w.Close()
	return out.Bytes()
}

func TestTheDisksOfAnOVAAreImportedOneByOne(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "qemu-nbd")
	dir := t.TempDir()
	images, err := imagestore.Open(dir)
	require.NoError(t, err)
	defer images.Close()
	none, err := sim.New(sim.Options{})
	require.NoError(t, err)
	a, err := New(Config{DataDir: dir, RunDir: t.TempDir(), Images: images, Hypervisor: none, Log: slog.New(slog.DiscardHandler), Repository: t.TempDir()})
	require.NoError(t, err)
	file, reads, seq := threeDisks(strings.Repeat("a", 4096)), 0, uint64(0)
	a.cfg.OpenUpload = func(context.Context, string) (io.ReadCloser, error) {
		reads++
		return io.NopCloser(bytes.NewReader(file)), nil
	}
	bring := func(id string, from *agentpb.Import) *agentpb.SnapshotStatus {
		t.Helper()
		seq++
		from.Upload = "ova"
		item := &agentpb.Item{Key: "snapshot/" + id, Value: &agentpb.Item_Snapshot{Snapshot: &agentpb.Snapshot{Id: id, Key: make([]byte, 32), Import: from}}}
		if _, err := a.assignments.Apply(&agentpb.Update{Complete: true, Seq: seq, Put: []*agentpb.Item{item}}); err != nil {
			t.Fatal(err)
		}
		a.reports.forgetSnapshots(func(string) bool { return false })
		a.transfers.keys()
		if _, err := a.transfers.reconcile(t.Context(), item.Key); err != nil {
			t.Fatal(err)
		}
		return a.reports.snapshots[item.Key]
	}
	want := func(reason string, got *agentpb.SnapshotStatus, gib int64, wantReads int) {
		t.Helper()
		if got.State != agentpb.SnapshotStatus_COMPLETED || got.SizeGib != gib || reads != wantReads {
			t.Errorf("%s: %v after %d reads, want %d GiB after %d", reason, got, reads, gib, wantReads)
		}
	}
	root := bring("snap-root", &agentpb.Import{AllDisks: true})
	want("the root disk", root, 1, 1)
	data := func(disk int32) *agentpb.Import {
		return &agentpb.Import{Root: "snap-root", Disk: disk, Checksum: root.GetAppliance().GetSource()}
	}
	want("a disk that is still unpacked", bring("snap-b", data(1)), 2, 1)
	want("a disk that was dropped while it was not assigned", bring("snap-c", data(2)), 3, 2)
	if got := bring("snap-root", &agentpb.Import{AllDisks: true}); got.GetAppliance().GetDisks() != 3 {
		t.Errorf("the servers never received the description, and the repeated report is %v", got)
	}
	want("the servers have the description", bring("snap-root", &agentpb.Import{AllDisks: true, Described: true}), 1, 3)

	file = threeDisks(strings.Repeat("b", 4096))
	changed := data(1)
	changed.Root = "snap-elsewhere"
	if got := bring("snap-changed", changed); got.State != agentpb.SnapshotStatus_FAILED || !strings.Contains(got.Message, "checksum") {
		t.Errorf("a disk of a file that has changed: %v", got)
	}
	if left, err := os.ReadDir(filepath.Join(dir, "images")); err != nil || len(left) > 0 {
		t.Errorf("the image store has %v, %v", left, err)
	}
}
