package libvirt

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/internal/socket"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// lines is a disk of 64 MiB where each MiB begins with a line of its own. Until gate is closed, each read from the offset slowFrom on
// takes as long as delay. It does not wait for ever, because QEMU cannot cancel a pull during a read.
type lines struct {
	gate     chan struct{}
	slowFrom int64
	delay    time.Duration
}

const linesSize = 64 << 20

func lineAt(mib int64) string { return fmt.Sprintf("line-%d-of-the-snapshot\n", mib) }

func (lines) Size() int64 { return linesSize }

func (lines) Extents(off, length int64) ([]repository.Extent, error) {
	return []repository.Extent{{Off: off, Len: length}}, nil
}

func (l lines) ReadAt(p []byte, off int64) (int, error) {
	if off >= l.slowFrom {
		select {
		case <-l.gate:
		case <-time.After(l.delay):
		}
	}
	clear(p)
	for mib := off >> 20; mib<<20 < off+int64(len(p)); mib++ {
		if at := mib<<20 - off; at >= 0 {
			copy(p[at:], lineAt(mib))
		}
	}
	return len(p), nil
}

// serveLines serves the disk until the function that it returns is called.
func serveLines(t *testing.T, path string, l lines) (end func()) {
	t.Helper()
	listener, err := blocks.Listen(path)
	if err == nil {
		err = socket.Admit(path)
	}
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = (&blocks.Server{Log: slog.New(slog.DiscardHandler), HideZeros: true, Open: func(context.Context, string) (blocks.Disk, error) { return l, nil }}).Run(ctx, listener)
	}()
	return func() {
		cancel()
		if !isClosed(l.gate) {
			return // a read that waits at the gate keeps the server
		}
		<-ended
	}
}

func isClosed(c chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// TestLoad boots a guest with a disk that has no local data yet. The guest pauses while the block server is down, can
// be backed up meanwhile, and needs no server once the disk is loaded.
func TestLoad(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	r := newRig(t, Options{})
	spec := r.spec(1)
	path, err := r.DiskSocket(t.Context(), r.instance, "vol-00000000000000001")
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.Remove(path) })
	disk := r.newDisk()(t)
	sh(t, "qemu-img", "create", "-q", "-f", "qcow2", "-u", "-F", "raw", "-b", "nbd+unix:///x?socket="+path, disk.Path, "1G")
	disk.Backing = &hypervisor.Disk{Format: "raw", Socket: path, Serial: "x"}
	spec.Disks = append(spec.Disks, disk)
	content := lines{gate: make(chan struct{}), slowFrom: linesSize / 2, delay: time.Second}
	end := serveLines(t, path, content)
	require.NoError(t, errors.Join(r.Start(t.Context(), spec), r.Signal(t.Context(), r.instance, 1, hypervisor.Resume)))
	r.ready(t, spec)
	ask := func(mib int) (said func() bool) {
		r.shell(t, spec, fmt.Sprintf("dd if=/dev/vdb bs=1M skip=%d count=1|head -n1", mib)) // a line of the terminal's
		return func() bool { return strings.Contains(r.log(t), strings.TrimSpace(lineAt(int64(mib)))) }
	}
	testkit.Wait(t, time.Minute, "the guest to read what is not here", ask(5))
	load := func() (percent int, whole bool) {
		t.Helper()
		percent, whole, err := r.Load(t.Context(), r.instance, 1, disk.Serial)
		require.NoError(t, err)
		return percent, whole
	}
	load()
	testkit.Wait(t, time.Minute, "some to be here", func() bool { percent, whole := load(); return percent > 0 && !whole })

	// A backup during the load has both the guest's writes and the blocks that are not loaded yet.
	r.shell(t, spec, "echo written|dd of=/dev/vdb bs=1M seek=3 conv=fsync;echo ok-$((40+2))")
	testkit.Wait(t, time.Minute, "the guest to write", func() bool { return strings.Contains(r.log(t), "ok-42") })
	b := hypervisor.BackupDisk{Export: "snap-1", Path: disk.Path, Scratch: disk.Path + ".scratch"}
	_, views, err := r.BeginBackup(t.Context(), r.instance, 1, hypervisor.Backup{Name: "one", Disks: []hypervisor.BackupDisk{b}})
	require.NoError(t, err)
	c, err := blocks.Dial(t.Context(), views[0].Socket, views[0].Export, "")
	require.NoError(t, err)
	for mib, want := range map[int64]string{3: "written\n", 20: lineAt(20)} {
		got := make([]byte, len(want))
		if _, err := c.ReadAt(got, mib<<20); (err != nil && !errors.Is(err, io.EOF)) || string(got) != want {
			t.Errorf("the backup has %q at %d MiB, %v", got, mib, err)
		}
	}
	_ = c.Close()
	load() // which has to wait
	if _, err := r.EndBackup(t.Context(), r.instance, 1, "one", false, nil); err != nil {
		t.Fatal(err)
	}

	// The block server dies during the load, and is replaced.
	testkit.Wait(t, time.Minute, "it to load again", func() bool { percent, _ := load(); return percent > 0 })
	end()
	said := ask(30)
	testkit.Wait(t, time.Minute, "the guest to stand still", func() bool { return r.guest(t).Stalled || said() })
	end = serveLines(t, path, content)
	testkit.Wait(t, time.Minute, "the guest to go on", func() bool {
		_ = r.Signal(t.Context(), r.instance, 1, hypervisor.Resume)
		return said()
	})
	close(content.gate)
	testkit.Wait(t, 2*time.Minute, "all to be here", func() bool { _, whole := load(); return whole })
	end()
	testkit.Wait(t, time.Minute, "the guest to read without a server", ask(60))
	require.NoError(t, errors.Join(r.Signal(t.Context(), r.instance, 1, hypervisor.Destroy), r.Signal(t.Context(), r.instance, 1, hypervisor.Forget)))
	if out := sh(t, "qemu-img", "info", disk.Path); strings.Contains(out, "backing") {
		t.Errorf("its file: %s", out)
	}
	sh(t, "qemu-io", "-r", "-f", "qcow2", "-c", "read -P 0 128M 1M", disk.Path)
}
