package fileserver

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel/netns"
)

func TestMain(m *testing.M) {
	if len(os.Args) < 2 || os.Args[1] != "nfs" {
		os.Exit(m.Run())
	}

	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	if err := Main(ctx, os.Args[2:]); err != nil {
		log.Fatal(err)
	}
}

const testVolume = "vol-0123456789abcdef0"

// fixture is a server with one mount target. Its volume is in a tmpfs, and its client is libnfs.
type fixture struct {
	Servers
	t       *testing.T
	spec    Spec
	storage string
}

func newFixture(t *testing.T, passphrase string) *fixture {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, ganeshaProgram, "nfs-cp")
	t.Parallel()

	f := &fixture{Servers: Servers{t.TempDir()}, t: t, storage: t.TempDir()}
	require.NoError(t, unix.Mount("test", f.storage, "tmpfs", 0, "size=1g"))
	ns := "nfstest-" + rand.Text()[:8]
	t.Cleanup(func() {
		require.NoError(t, errors.Join(f.StopAll(), netns.Delete(ns), unix.Unmount(f.storage, unix.MNT_DETACH)))
	})
	require.NoError(t, netns.Create(ns))
	require.NoError(t, exec.Command("ip", "-n", ns, "link", "set", "lo", "up").Run())

	disk := Disk{Location: imagestore.Location{Path: f.storage + "/a,b.qcow2"}, Passphrase: passphrase, SizeGiB: 1}
	require.NoError(t, imagestore.CreateScratch(t.Context(), disk.Path, 128<<20, passphrase))
	f.spec = Spec{Disk: disk, Export: Export{Name: "fs-1"}, Format: true, Namespaces: []string{ns}}
	f.start()
	return f
}

func (f *fixture) start() {
	require.NoError(f.t, f.Start(f.t.Context(), testVolume, "test"))
	f.await("")
}

// await waits until the server has a problem with a text, or serves without any.
func (f *fixture) await(problem string) {
	f.t.Helper()
	last := ""
	testkit.Wait(f.t, time.Minute, "the server's status "+problem, func() bool {
		s, err := f.Serve(testVolume, f.spec)
		require.NoError(f.t, err)
		if s.Problem != last {
			last = s.Problem
			f.t.Log(last)
		}
		return (s.Serving && s.Problem == problem) || (problem != "" && strings.Contains(s.Problem, problem))
	})
}

func (f *fixture) client(args ...string) ([]byte, error) {
	return exec.CommandContext(f.t.Context(), "ip", append([]string{"netns", "exec", f.spec.Namespaces[0]}, args...)...).CombinedOutput()
}

func nfsURL(name string) string { return "nfs://127.0.0.1//" + name + "?version=4" }

// child returns the process ID of the server's child whose command line has a text.
func (f *fixture) child(text string) int {
	out, err := exec.Command("pgrep", "-P", fmt.Sprint(f.daemon(testVolume).PID()), "-f", text).Output()
	require.NoError(f.t, err)
	pid, err := strconv.Atoi(strings.TrimSpace(string(out)))
	require.NoError(f.t, err)
	return pid
}

// path returns a path to a file of the export. It avoids NFS, whose grace period lasts 120 seconds after libnfs has been a client.
func (f *fixture) path(name string) string {
	return fmt.Sprintf("/proc/%d/root/volume/files/%s", f.child(ganeshaProgram), name)
}

func random(mib int) []byte {
	data := make([]byte, mib<<20)
	_, _ = rand.Read(data)
	return data
}

func (f *fixture) write(name string, data []byte) error {
	return atomicfile.Write(f.path(name), data, 0o644)
}

func (f *fixture) expect(name string, want []byte) {
	f.t.Helper()
	if got, err := os.ReadFile(f.path(name)); !bytes.Equal(got, want) {
		f.t.Fatalf("%s has other data (%d bytes): %v", name, len(got), err)
	}
}

func TestClients(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	f := newFixture(t, "")
	source := t.TempDir() + "/source"
	require.NoError(t, os.WriteFile(source, []byte("hello"), 0o644))
	if out, err := f.client("nfs-cp", source, nfsURL("a")); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	f.expect("a", []byte("hello"))

	// Ganesha has no file of the host open, and sees no mount of the host.
	proc := fmt.Sprint("/proc/", f.child(ganeshaProgram))
	if status, _ := os.ReadFile(proc + "/status"); !bytes.Contains(status, []byte("CapPrm:\t00000000000000df")) {
		t.Errorf("Ganesha has other capabilities:\n%s", status)
	}
	if mounts, _ := os.ReadFile(proc + "/mounts"); bytes.Count(mounts, []byte("\n")) != 4 {
		t.Errorf("Ganesha has other mounts:\n%s", mounts)
	}
	files, _ := filepath.Glob(proc + "/fd/*")
	for _, file := range files {
		if to, _ := os.Readlink(file); filepath.IsAbs(to) && !strings.Contains(to, "/jail/") {
			t.Errorf("Ganesha has %s open", to)
		}
	}

	f.spec.Export.ReadOnly = true
	f.await("")
	testkit.Wait(t, time.Minute, "a refused write", func() bool {
		out, _ := f.client("timeout", "5", "nfs-cp", source, nfsURL("b"))
		return bytes.Contains(out, []byte("ROFS"))
	})
}

// QEMU keeps the tables of new clusters in memory until a flush, so this also shows that fsync reaches it.
func TestKillEachProcess(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	f := newFixture(t, "secret")
	for _, name := range []string{"qemu-storage-daemon", "nfs disk", ganeshaProgram} {
		data := random(20)
		require.NoError(t, f.write("a", data))
		require.NoError(t, syscall.Kill(f.child(name), syscall.SIGKILL))
		f.await("has exited")
		f.await("")
		f.expect("a", data)
	}

	data, children := random(20), []int{f.child("qemu-storage-daemon"), f.child("nfs disk"), f.child(ganeshaProgram)}
	require.NoError(t, f.write("a", data))
	require.NoError(t, syscall.Kill(f.daemon(testVolume).PID(), syscall.SIGKILL))
	testkit.Wait(t, time.Minute, "the end of the server's children", func() bool {
		return !slices.ContainsFunc(children, func(pid int) bool {
			_, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", pid))
			return err == nil
		})
	})
	f.start()
	f.expect("a", data)
}

func TestSpace(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	f, data := newFixture(t, ""), random(150)
	if err := f.write("a", data); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("a write beyond the size returned %v", err)
	}
	testkit.Wait(t, time.Minute, "the space of the deleted file", func() bool {
		var file unix.Stat_t
		return unix.Stat(f.spec.Disk.Path, &file) == nil && file.Blocks*512 < 20<<20
	})

	require.NoError(t, f.Stop(testVolume))
	require.NoError(t, exec.Command("qemu-img", "resize", f.spec.Disk.Path, "20G").Run())
	f.start()

	// A write waits while the host's storage is full.
	require.NoError(t, unix.Mount("", f.storage, "", unix.MS_REMOUNT, "size=60m"))
	written := make(chan error, 1)
	go func() { written <- f.write("a", data) }()
	f.await("storage is full")
	require.NoError(t, unix.Mount("", f.storage, "", unix.MS_REMOUNT, "size=1g"))
	require.NoError(t, <-written)
	f.await("")

	f.start()
	f.expect("a", data)
}

func TestBackupViews(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	f := newFixture(t, "secret")
	image, err := os.Create(t.TempDir() + "/image")
	require.NoError(t, err)
	defer image.Close()

	since := ""
	for _, name := range []string{"first", "second", "third"} {
		data := random(2)
		require.NoError(t, f.write("a", data))
		b := hypervisor.Backup{Name: name, Disks: []hypervisor.BackupDisk{{Since: since, Scratch: f.storage + "/scratch", Passphrase: "secret"}}}
		_, _, err := f.BeginBackup(t.Context(), testVolume, 0, b) // as by an agent that then dies
		require.NoError(t, err)
		_, views, err := f.BeginBackup(t.Context(), testVolume, 0, b)
		require.NoError(t, err)
		require.NoError(t, f.write("a", random(2)))

		disk, err := blocks.Dial(t.Context(), views[0].Socket, views[0].Export, views[0].Bitmap)
		require.NoError(t, err)
		changes, err := disk.Changes(t.Context(), 0, disk.Size())
		require.NoError(t, err)
		var copied int64
		for _, e := range changes {
			n, err := io.Copy(io.NewOffsetWriter(image, e.Off), io.NewSectionReader(disk, e.Off, e.Len))
			require.NoError(t, err)
			if !e.Zero {
				copied += n
			}
		}
		require.NoError(t, disk.Close())
		if since != "" && copied > 16<<20 {
			t.Errorf("the %s backup has %d changed bytes", name, copied)
		}

		const replayAndRead = `cp "$0" "$0.copy" && e2fsck -p "$0.copy" >&2; debugfs -R 'cat /files/a' "$0.copy"`
		if got, err := exec.Command("sh", "-c", replayAndRead, image.Name()).Output(); !bytes.Equal(got, data) {
			t.Fatalf("the %s backup has other data: %v", name, err)
		}
		since, err = f.EndBackup(t.Context(), testVolume, 0, name, true, strings.Fields(since))
		require.NoError(t, err)
	}
}

// In Ceph, a snapshot adds what was overwritten since its moment to the result of rbd diff.
func TestOverwrittenBlocksAreKnown(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	f := newFixture(t, "")
	scratch := f.storage + "/scratch"
	require.NoError(t, f.write("a", random(2)))
	_, views, err := f.BeginBackup(t.Context(), testVolume, 0, hypervisor.Backup{Name: "b", Disks: []hypervisor.BackupDisk{{Raw: true, Scratch: scratch}}})
	require.NoError(t, err)
	require.NoError(t, f.write("a", random(2)))

	disk, err := blocks.Dial(t.Context(), views[0].Socket, views[0].Export, "")
	require.NoError(t, err)
	defer disk.Close()
	units := slices.Repeat([]imagestore.UnitState{imagestore.Hole}, int(disk.Size()/imagestore.DiffUnit))
	require.NoError(t, errors.Join(disk.Flush(), imagestore.AddOverwritten(t.Context(), units, scratch)))
	if !slices.Contains(units, imagestore.Changed) {
		t.Error("the scratch file has no overwritten block")
	}
}
