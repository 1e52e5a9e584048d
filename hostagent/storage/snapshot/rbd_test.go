package snapshot

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// countedDisks counts the bytes that snapshots read.
type countedDisks struct {
	NBD
	Disk
	read atomic.Int64
}

func (c *countedDisks) Open(ctx context.Context, v hypervisor.BackupExport) (_ Disk, err error) {
	c.Disk, err = c.NBD.Open(ctx, v)
	return c, err
}

func (c *countedDisks) ReadAt(p []byte, off int64) (int, error) {
	c.read.Add(int64(len(p)))
	return c.Disk.ReadAt(p, off)
}

func (c *countedDisks) Flush() error { return c.Disk.(*blocks.Client).Flush() }

// qemu has a volume open, and backs it up with the commands that libvirt sends.
type qemu struct {
	t           *testing.T
	dir         string
	in          io.Writer
	out         *bufio.Scanner
	beforeBegin func()
}

func startQEMU(t *testing.T, at imagestore.Location) (q *qemu, stop func()) {
	c := exec.CommandContext(t.Context(), "qemu-system-x86_64", "-M", "none", "-nodefaults", "-display", "none", "-qmp", "stdio",
		"-drive", "if=none,id=disk,node-name=volume,discard=unmap,"+at.Opts())
	in, err := c.StdinPipe()
	require.NoError(t, err)
	out, err := c.StdoutPipe()
	require.NoError(t, errors.Join(err, c.Start()))
	q = &qemu{t: t, dir: t.TempDir(), in: in, out: bufio.NewScanner(out)}
	q.do("qmp_capabilities", "")
	return q, func() { q.do("quit", ""); require.NoError(t, c.Wait()) }
}

func (q *qemu) do(command, arguments string, values ...any) {
	fmt.Fprintf(q.in, `{"execute": %q, "arguments": {%s}}`+"\n", command, fmt.Sprintf(arguments, values...))
	for q.out.Scan() && !strings.HasPrefix(q.out.Text(), `{"error"`) {
		if strings.Contains(q.out.Text(), `{"return"`) {
			return
		}
	}
	q.t.Fatalf("%s: %s", command, q.out.Text())
}

func (q *qemu) BeginBackup(_ context.Context, _ string, _ int64, b hypervisor.Backup) (string, []hypervisor.BackupExport, error) {
	q.beforeBegin()
	v := hypervisor.BackupExport{Socket: filepath.Join(q.dir, "nbd"), Export: "scratch"}
	require.NoError(q.t, exec.Command("qemu-img", "create", "-f", "qcow2", b.Disks[0].Scratch, "2G").Run())
	q.do("blockdev-add", `"driver": "qcow2", "node-name": "scratch", "backing": "volume", "file": {"driver": "file", "filename": %q}`, b.Disks[0].Scratch)
	q.do("blockdev-backup", `"job-id": "backup", "device": "volume", "target": "scratch", "sync": "none"`)
	q.do("nbd-server-start", `"addr": {"type": "unix", "data": {"path": %q}}`, v.Socket)
	q.do("block-export-add", `"type": "nbd", "id": "export", "node-name": "scratch"`)
	return b.Name, []hypervisor.BackupExport{v}, nil
}

func (q *qemu) EndBackup(context.Context, string, int64, string, bool, []string) (string, error) {
	return "", nil
}

// delayNextRBD makes one call of rbd take longer than Marks.Add waits.
func delayNextRBD(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "rbd"), []byte("#!/bin/sh\nrm \"$0\"; sleep 13; exec rbd \"$@\"\n"), 0o755))
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
}

func TestSnapshotsOfRBDReadOnlyChanges(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	config, start := testkit.Ceph(t, "127.0.0.1")
	start()
	ctx, dir, key := t.Context(), t.TempDir(), make([]byte, 32)
	run := func(args ...string) string {
		t.Helper()
		out, err := exec.CommandContext(ctx, args[0], args[1:]...).CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v: %s", args, err, out)
		}
		return string(out)
	}
	images, err := imagestore.OpenShared(dir, "host")
	require.NoError(t, err)
	defer images.Close()
	require.NoError(t, images.UseCeph(imagestore.Ceph{Pool: "volumes", Prefix: "test", User: "mica", Config: config}))

	v := imagestore.Spec{ID: ids.New(ids.Volume), SizeGiB: 1, Snapshot: "snap-0", URL: filepath.Join(dir, "base")}
	run("dd", "if=/dev/urandom", "of="+v.URL, "bs=1M", "count=32")
	driver := images.Driver(v.ID)
	require.NoError(t, driver.Create(ctx, v))
	have, err := driver.Describe(ctx, v)
	require.NoError(t, err)
	change := func(command string) func() {
		return func() { run("qemu-io", "-d", "unmap", "--image-opts", have.Opts(), "-c", command) }
	}
	nothing := func() {}

	parent := ""
	for _, step := range []struct {
		name              string
		before, afterMark func()
		mostMiB           int64
	}{
		{"the first snapshot", change("write -P 1 100M 32M"), nothing, 64},
		{"no change", nothing, nothing, 0},
		{"a write over the base", change("write -P 2 5M 4k"), nothing, 4},
		{"a busy Ceph", nothing, func() { delayNextRBD(t) }, 0},
		{"a discard over the base", change("discard 8M 4M"), nothing, 4},
		{"a discard", change("discard 104M 6M"), nothing, 8},
		{"a write between the mark and the moment", nothing, change("write -P 3 500M 4M"), 4},
		{"a discard of that write", change("discard 500M 4M"), nothing, 0},
		{"a resize", func() { v.SizeGiB = 2; require.NoError(t, driver.Grow(ctx, v)) }, change("write -P 4 1500M 4k"), 4},
		{"the mark of a crashed attempt", func() {
			change("write -P 5 120M 4k")()
			_, err := have.Marks().Add(ctx)
			require.NoError(t, errors.Join(err, have.Marks().Expire(ctx, time.Now().Add(-time.Hour))))
		}, nothing, 8},
		{"an expired mark", func() { require.NoError(t, have.Marks().Expire(ctx, time.Now().Add(time.Hour))) }, change("write -P 6 0 4k"), 68},
		{"a guest that writes just before the moment, and discards just after it", nil, nil, 8},
	} {
		// Each snapshot has a new Maker, as after a migration.
		disks := &countedDisks{NBD: NBD{Log: slog.Default()}}
		place := &Place{Location: filepath.Join(dir, "snapshots"), Known: filepath.Join(dir, "known")}
		job := &Job{
			Snapshot: &agentpb.Snapshot{Id: ids.New(ids.Snapshot), VolumeId: v.ID, Parent: parent}, LineKey: key, Location: have.Location,
			Begun: step.afterMark, Progress: func(int) {}, Wanted: func() bool { return true }, Done: func(_ int64, err error) { require.NoError(t, err) },
		}
		maker := &Maker{Place: place, Disks: disks, Dir: t.TempDir(), Log: disks.Log}
		if step.before != nil {
			step.before()
			maker.Make(ctx, Guest{}, []*Job{job})
		} else {
			const write = "write -P 7 700M 4M"
			q, stop := startQEMU(t, have.Location)
			inGuest := func(command string) func() {
				return func() { q.do("human-monitor-command", `"command-line": %q`, `qemu-io disk "`+command+`"`) }
			}
			maker.Backups, q.beforeBegin, job.Scratch = q, inGuest(write), images.Scratch(v.ID)
			job.Begun = func() {
				inGuest("write -z 700M 4M")()
				change("discard 700M 4M")() // QEMU 7.2 ignores a guest's discards during a backup
			}
			maker.Make(ctx, Guest{Instance: "i-1"}, []*Job{job})
			stop()
			change("read -P 0 700M 4M")()
			change(write)()
		}
		if read := disks.read.Load(); read > step.mostMiB<<20 {
			t.Errorf("%s: read %d KiB, want at most %d MiB", step.name, read>>10, step.mostMiB)
		}
		if marks := run("rbd", "--conf", config, "snap", "ls", have.Path); strings.Count(marks, "mica-") != 1 || !strings.Contains(marks, job.Id) {
			t.Errorf("%s leaves\n%s", step.name, marks)
		}

		r, err := place.Repository(ctx)
		require.NoError(t, err)
		line, err := r.Lineage(key)
		require.NoError(t, err)
		t.Logf("%s: read %d KiB", step.name, disks.read.Load()>>10)
		require.NoError(t, disks.Serve(ctx, line, job.Id, func(url string) error {
			run("qemu-img", "compare", "-f", "raw", "-F", "raw", url, "rbd:"+have.Path+":conf="+config)
			return nil
		}))
		parent = job.Id
	}

	require.NoError(t, driver.Delete(ctx, v.ID))
	if left := run("rbd", "--conf", config, "ls", "volumes"); left != "" {
		t.Errorf("the pool still has %s", left)
	}
}
