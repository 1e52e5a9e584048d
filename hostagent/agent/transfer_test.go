package agent

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestTransfers imports a disk from a URL and from a bucket, exports it in each format, and compares the contents.
// Refusals give a reason, and nothing is left in the image store.
func TestTransfers(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img", "qemu-nbd")
	dir, bucket := t.TempDir(), t.TempDir()
	images, err := imagestore.Open(dir)
	require.NoError(t, err)
	defer images.Close()
	none, err := sim.New(sim.Options{})
	require.NoError(t, err)
	a, err := New(Config{DataDir: dir, RunDir: t.TempDir(), Images: images, Hypervisor: none, Log: slog.New(slog.DiscardHandler), Repository: t.TempDir()})
	require.NoError(t, err)
	disk := make([]byte, 3<<20)
	copy(disk[510:], "\x55\xaa") // a boot signature
	copy(disk[2<<20:], "the content")
	require.NoError(t, os.WriteFile(filepath.Join(bucket, "disk.raw"), disk, 0o600))
	checksum := fmt.Sprintf("%x", sha256.Sum256(disk))
	for name, content := range map[string]string{
		"SUMS": checksum + "  disk.raw\n", "WRONG": strings.Repeat("0", 64) + "  disk.raw\n",
		"page": "<html>Please sign in</html>", "cd": strings.Repeat("\x00", 32768) + "\x01CD001",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(bucket, name), []byte(content), 0o600))
	}
	a.cfg.OpenUpload = func(_ context.Context, id string) (io.ReadCloser, error) { return os.Open(filepath.Join(bucket, id)) }
	web := httptest.NewServer(http.FileServer(http.Dir(bucket)))
	defer web.Close()
	home, key := []string{"127.0.0.0/8"}, make([]byte, 32)
	seq := uint64(0)
	do := func(item *agentpb.Item) *agentpb.SnapshotStatus {
		t.Helper()
		seq++
		if _, err := a.assignments.Apply(&agentpb.Update{Complete: true, Seq: seq, Put: []*agentpb.Item{item}}); err != nil {
			t.Fatal(err)
		}
		if _, err := a.transfers.reconcile(t.Context(), item.Key); err != nil {
			t.Fatal(err)
		}
		_, id, _ := strings.Cut(item.Key, "/")
		a.reports.mu.Lock()
		defer a.reports.mu.Unlock()
		return a.reports.snapshots["snapshot/"+id]
	}
	bring := func(id string, from *agentpb.Import) *agentpb.SnapshotStatus {
		return do(&agentpb.Item{Key: "snapshot/" + id, Value: &agentpb.Item_Snapshot{Snapshot: &agentpb.Snapshot{Id: id, Key: key, Import: from}}})
	}
	listed := func(list string) *agentpb.Import {
		return &agentpb.Import{Url: web.URL + "/disk.raw", ChecksumList: web.URL + list, Reach: home}
	}
	for id, x := range map[string]struct {
		from *agentpb.Import
		says string // empty if the import succeeds
	}{
		"snap-url":      {&agentpb.Import{Url: web.URL + "/disk.raw", Reach: home, Bootable: true}, ""},
		"snap-bucket":   {&agentpb.Import{Place: bucket, Object: "disk.raw", Format: "raw"}, ""},
		"snap-listed":   {listed("/SUMS"), ""},
		"snap-upload":   {&agentpb.Import{Upload: "disk.raw", Checksum: "sha256:" + checksum}, ""},
		"snap-wrong":    {listed("/WRONG"), "ClientError: the file does not match the published checksum"},
		"snap-no-list":  {listed("/none"), "ClientError: cannot read the disk file: downloading its checksums failed: the web server returned 404"},
		"snap-unlisted": {listed("/page"), "ClientError: cannot read the disk file: page has no SHA-256"},
		"snap-lost":     {&agentpb.Import{Upload: "none"}, "ClientError: cannot read the disk file: no server that is up has the uploaded file"},
		"snap-page":     {&agentpb.Import{Url: web.URL + "/page", Reach: home, Bootable: true}, "ClientError: Disk validation failed [the file is not a disk image"},
		"snap-iso":      {&agentpb.Import{Upload: "cd", Bootable: true, Format: "raw"}, "ClientError: Disk validation failed [the disk holds a CD"},
		"snap-inner":    {&agentpb.Import{Url: web.URL + "/disk.raw"}, "ClientError: the URL points to a non-public network"},
		"snap-missing":  {&agentpb.Import{Url: web.URL + "/none", Reach: home}, "ClientError: cannot read the disk file: the web server returned 404"},
		"snap-outside":  {&agentpb.Import{Place: bucket, Object: "../disk.raw"}, "ClientError: cannot read the disk file: ../disk.raw does not exist in the bucket"},
		"snap-format":   {&agentpb.Import{Place: bucket, Object: "disk.raw", Format: "vmdk"}, "ClientError: Disk validation failed"},
	} {
		got := bring(id, x.from)
		switch {
		case x.says != "" && (got.State != agentpb.SnapshotStatus_FAILED || !strings.HasPrefix(got.Message, x.says)):
			t.Errorf("%s: %v %s", id, got.State, got.Message)
		case x.says == "" && (got.State != agentpb.SnapshotStatus_COMPLETED || got.SizeGib != 1 || got.Bytes != int64(len(disk))):
			t.Errorf("%s: %v", id, got)
		case id == "snap-listed" && got.Checksum != "sha256:"+checksum:
			t.Errorf("%s: reported the checksum %q", id, got.Checksum)
		}
	}
	if got := bring("snap-cd", &agentpb.Import{Upload: "cd", Bootable: true}); got.State != agentpb.SnapshotStatus_COMPLETED || !got.Iso {
		t.Errorf("an ISO: %v", got)
	}
	for _, format := range []string{"raw", "vmdk", "vhd", "qcow2"} {
		id := "export-" + format
		got := do(&agentpb.Item{Key: "export/" + id, Value: &agentpb.Item_Export{Export: &agentpb.Export{Id: id, Snapshot: "snap-url", Key: key, Format: format, Place: bucket, Object: "out/disk." + format}}})
		if got.State != agentpb.SnapshotStatus_COMPLETED {
			t.Errorf("%s: %v", id, got)
			continue
		}
		file, back := filepath.Join(bucket, "out", "disk."+format), filepath.Join(t.TempDir(), "back")
		if out, err := exec.Command("qemu-img", "convert", "-f", strings.Replace(format, "vhd", "vpc", 1), "-O", "raw", file, back).CombinedOutput(); err != nil {
			t.Errorf("%s: %v %s", id, err, out)
			continue
		}
		f, err := os.Open(back)
		require.NoError(t, err)
		begins := make([]byte, len(disk))
		if _, err := f.ReadAt(begins, 0); err != nil || !bytes.Equal(begins, disk) {
			t.Errorf("%s: another disk, %v", id, err)
		}
		_ = f.Close()
	}
	left, err := os.ReadDir(filepath.Join(dir, "images"))
	if err != nil || len(left) > 0 {
		t.Errorf("the image store has %v, %v", left, err)
	}
}
