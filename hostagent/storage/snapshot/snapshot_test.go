package snapshot

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// guest simulates a running guest. qemu-io writes its disks, its checkpoints are bitmaps in those files as with
// libvirt, and qemu-nbd exports them.
type guest struct {
	t      *testing.T
	began  []hypervisor.Backup
	kept   map[string][]string // moments, and the disks that have them
	served func()
	away   int // the number of EndBackup calls that find no hypervisor
	ended  int
}

func (g *guest) BeginBackup(ctx context.Context, _ string, _ int64, b hypervisor.Backup) (name string, views []hypervisor.BackupExport, err error) {
	g.began = append(g.began, b)
	g.forget(b.Name)
	var ends []func()
	g.served = func() {
		for _, end := range ends {
			end()
		}
	}
	for _, d := range b.Disks {
		run(g.t, "qemu-img", "bitmap", "--add", d.Path, b.Name)
		g.kept[b.Name] = append(g.kept[b.Name], d.Path)
		var args []string
		if g.kept[d.Since] != nil {
			if d.SinceDefinition != "description of "+d.Since {
				g.t.Errorf("the moment %s comes back as %q", d.Since, d.SinceDefinition)
			}
			args = []string{"-B", d.Since}
		}
		v, end, err := serve(ctx, imagestore.Location{Path: d.Path}, d.Export, d.Passphrase, args...)
		if err != nil {
			return "", nil, err
		}
		ends = append(ends, end)
		if args != nil {
			v.Bitmap = d.Since
		}
		views = append(views, v)
	}
	return b.Name, views, nil
}

func (g *guest) EndBackup(_ context.Context, _ string, _ int64, name string, use bool, earlier []string) (string, error) {
	if g.away > 0 {
		g.away--
		return "", hypervisor.ErrUnavailable
	}
	g.ended++
	g.served()
	if !use {
		g.forget(name)
		return "", nil
	}
	for _, x := range earlier {
		g.forget(x)
	}
	return "description of " + name, nil
}

func (g *guest) forget(moment string) {
	for _, path := range g.kept[moment] {
		run(g.t, "qemu-img", "bitmap", "--remove", path, moment)
	}
	delete(g.kept, moment)
}
func run(t *testing.T, name string, args ...string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), name, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s %v: %v\n%s", name, args, err, out)
	}
}

// bench is a guest with a volume, and what makes snapshots of it.
type bench struct {
	*Maker
	t     *testing.T
	guest *guest
	path  string
	begun int
}

var (
	running = Guest{Instance: "i-1", Epoch: 1}
	stopped = Guest{}
)

func newBench(t *testing.T) *bench {
	testkit.NeedProgram(t, "qemu-img", "qemu-io", "qemu-nbd")
	dir := t.TempDir()
	b := &bench{t: t, path: filepath.Join(dir, "vol-1.qcow2")}
	run(t, "qemu-img", "create", "-q", "-f", "qcow2", b.path, "64M")
	b.guest = &guest{t: t, kept: map[string][]string{}}
	b.Maker = &Maker{
		Disks:   NBD{Log: slog.Default()},
		Place:   &Place{Location: filepath.Join(dir, "repository"), Known: filepath.Join(dir, "known")},
		Backups: b.guest, Dir: filepath.Join(dir, "moments"), Log: slog.New(slog.DiscardHandler),
	}
	return b
}

func (b *bench) write(pattern, at, length string) {
	b.t.Helper()
	run(b.t, "qemu-io", "-t", "unsafe", "-f", "qcow2", "-c", "write -P "+pattern+" "+at+" "+length, b.path)
}

var key = make([]byte, 32)

// job returns a snapshot job for a volume, and a function that returns its outcome.
func (b *bench) job(id, parent, path string) (j *Job, result func() (int64, error)) {
	var stored int64
	err := errors.New("nothing was said of " + id)
	volume := strings.TrimSuffix(filepath.Base(path), ".qcow2")
	return &Job{
		Snapshot: &agentpb.Snapshot{Id: id, VolumeId: volume, Parent: parent, Key: key}, LineKey: key, Location: imagestore.Location{Path: path},
		Begun: func() { b.begun++ }, Progress: func(int) {}, Wanted: func() bool { return true },
		Done: func(n int64, e error) { stored, err = n, e },
	}, func() (int64, error) { return stored, err }
}

func (b *bench) make(id, parent string, g Guest, written bool) (int64, error) {
	j, result := b.job(id, parent, b.path)
	j.Written = written
	b.Make(b.t.Context(), g, []*Job{j})
	return result()
}

// made makes a snapshot, of which no more than a number of blocks is stored.
func (b *bench) made(id, parent string, g Guest, most int64) {
	b.t.Helper()
	stored, err := b.make(id, parent, g, false)
	if err != nil || stored > most*(512<<10) {
		b.t.Fatalf("%s after %q: %d bytes stored, %v", id, parent, stored, err)
	}
}

// has looks for a byte in a snapshot.
func (b *bench) has(id string, at int64, want byte) {
	b.t.Helper()
	r, err := b.Place.Repository(b.t.Context())
	require.NoError(b.t, err)
	line, err := r.Lineage(key)
	require.NoError(b.t, err)
	d, err := line.Disk(b.t.Context(), id, repository.NewCache(1<<20))
	require.NoError(b.t, err)
	got := make([]byte, 4096)
	if _, err := d.ReadAt(got, at); err != nil || !bytes.Equal(got, bytes.Repeat([]byte{want}, 4096)) {
		b.t.Errorf("%s has %d.. at %d, want %d (%v)", id, got[0], at, want, err)
	}
}

// TestOfAGuest takes consecutive snapshots. The guest's dirty bitmaps are used, and discarded if they do not start at
// the parent snapshot.
func TestOfAGuest(t *testing.T) {
	b := newBench(t)
	b.write("1", "0", "8M")
	b.made("snap-1", "", running, 16)
	b.write("2", "1M", "64k")
	b.made("snap-2", "snap-1", running, 1)
	if last := b.guest.began[1]; last.Disks[0].Since != "snap-1" {
		t.Errorf("the second backup is since %q", last.Disks[0].Since)
	}
	b.has("snap-1", 1<<20, 1)
	b.has("snap-2", 1<<20, 2)
	b.has("snap-2", 0, 1)

	// snap-2 was deleted: the next follows the first, and no bitmap has what changed since that.
	b.write("3", "3M", "64k")
	b.made("snap-3", "snap-1", running, 2)
	if last := b.guest.began[2]; last.Disks[0].Since != "" {
		t.Errorf("the third backup is since %q", last.Disks[0].Since)
	}
	b.has("snap-3", 1<<20, 2)
	b.has("snap-3", 3<<20, 3)
	if b.begun != 3 {
		t.Errorf("%d moments were fixed", b.begun)
	}
}

// TestOfAFile takes snapshots of a volume that no guest has open. The dirty bitmaps stay usable.
func TestOfAFile(t *testing.T) {
	b := newBench(t)
	b.write("1", "0", "8M")
	b.made("snap-1", "", running, 16)
	b.write("2", "1M", "64k")
	b.made("snap-2", "snap-1", stopped, 1)
	b.has("snap-2", 1<<20, 2)
	b.write("3", "2M", "64k")
	b.made("snap-3", "snap-2", running, 2) // the bitmap is since the first
	if last := b.guest.began[1]; last.Disks[0].Since != "snap-1" {
		t.Errorf("after a snapshot of the file the backup is since %q", last.Disks[0].Since)
	}
	b.has("snap-3", 1<<20, 2)
	b.has("snap-3", 2<<20, 3)
	b.path += ".not"
	if _, err := b.make("snap-4", "", stopped, false); err == nil {
		t.Error("there is a snapshot of no file")
	}
}

// TestInterrupted checks that an interrupted snapshot is retaken, unless the guest has written since.
func TestInterrupted(t *testing.T) {
	b := newBench(t)
	b.write("1", "0", "8M")
	b.made("snap-1", "", running, 16)
	j, result := b.job("snap-2", "snap-1", b.path)
	j.Wanted = func() bool { return false }
	b.Make(t.Context(), running, []*Job{j})
	if _, err := result(); !errors.Is(err, ErrUnwanted) {
		t.Fatalf("one that nobody wants: %v", err)
	}
	if len(b.guest.kept) != 1 || b.guest.kept["snap-1"] == nil {
		t.Errorf("of the moments there are %v", b.guest.kept)
	}
	if _, err := b.make("snap-2", "snap-1", running, true); !errors.Is(err, ErrTooLate) {
		t.Errorf("too late: %v", err)
	}
	b.made("snap-2", "snap-1", running, 1)
	if _, err := b.make("snap-2", "snap-1", running, true); err != nil { // its completion was never reported
		t.Error(err)
	}
}

// TestOneMoment takes snapshots of two volumes at one point in time. Each can then have a separate incremental
// snapshot.
func TestOneMoment(t *testing.T) {
	b := newBench(t)
	other := filepath.Join(filepath.Dir(b.path), "vol-2.qcow2")
	run(t, "qemu-img", "create", "-q", "-f", "qcow2", other, "32M")
	b.write("1", "0", "8M")
	run(t, "qemu-io", "-t", "unsafe", "-f", "qcow2", "-c", "write -P 2 0 8M", other)
	both := func(ids, parents [2]string, most int64) {
		t.Helper()
		one, first := b.job(ids[0], parents[0], b.path)
		two, second := b.job(ids[1], parents[1], other)
		b.Make(t.Context(), running, []*Job{one, two})
		for _, result := range []func() (int64, error){first, second} {
			if stored, err := result(); err != nil || stored > most*(512<<10) {
				t.Fatalf("%d bytes, %v", stored, err)
			}
		}
	}
	both([2]string{"snap-1", "snap-2"}, [2]string{}, 16)
	b.has("snap-1", 0, 1)
	b.has("snap-2", 0, 2)
	b.write("3", "1M", "64k")
	b.made("snap-3", "snap-1", running, 1)
	b.has("snap-3", 1<<20, 3)
	if b.guest.kept["snap-1"] == nil {
		t.Error("the moment is forgotten, and the other volume's next snapshot has use for it")
	}
	run(t, "qemu-io", "-t", "unsafe", "-f", "qcow2", "-c", "write -P 4 2M 64k", other)
	both([2]string{"snap-4", "snap-5"}, [2]string{"snap-3", "snap-2"}, 1)
	b.has("snap-5", 2<<20, 4)
	if last := b.guest.began[2]; last.Disks[0].Since != "snap-3" || last.Disks[1].Since != "snap-1" {
		t.Errorf("%+v", last)
	}
	if len(b.guest.kept) != 1 {
		t.Errorf("of the moments there are %v", b.guest.kept)
	}
}

// TestFinishedAtAnotherMoment has a snapshot that was complete when its host lost power. The next snapshot must include
// the writes between that snapshot and the host's return.
func TestFinishedAtAnotherMoment(t *testing.T) {
	b := newBench(t)
	b.write("1", "0", "8M")
	b.made("snap-1", "", running, 16)
	require.NoError(t, os.RemoveAll(b.Dir))
	b.write("2", "1M", "64k")
	b.made("snap-1", "", running, 16)
	b.made("snap-2", "snap-1", running, 1)
	b.has("snap-2", 1<<20, 2)
}

// TestDamagedParent checks that a snapshot is full instead of incremental if its parent is incomplete.
func TestDamagedParent(t *testing.T) {
	b := newBench(t)
	b.write("1", "0", "8M")
	b.made("snap-1", "", running, 16)
	require.NoError(t, os.RemoveAll(filepath.Join(b.Place.Location, "snap-1")))
	b.write("2", "1M", "64k")
	b.made("snap-2", "snap-1", running, 16)
	b.has("snap-2", 0, 1)
	b.has("snap-2", 1<<20, 2)
}

// TestCopy checks that a copy is complete, even after the source snapshot is deleted.
func TestCopy(t *testing.T) {
	b := newBench(t)
	b.write("1", "0", "8M")
	b.made("snap-1", "", stopped, 16)
	for range 2 { // the first result was never reported
		if stored, err := b.Copy(t.Context(), &agentpb.Snapshot{Id: "snap-2", Parent: "snap-1"}, key); err != nil || stored != 0 {
			t.Fatalf("%d bytes stored, %v", stored, err)
		}
	}
	if _, err := b.Collect(t.Context(), &agentpb.Line{Id: "snap-1", Deleted: []string{"snap-1"}, Heirs: []string{"snap-2"}}, key); err != nil {
		t.Fatal(err)
	}
	b.has("snap-2", 1<<20, 1)
}

func TestCollect(t *testing.T) {
	b := newBench(t)
	b.write("1", "0", "8M")
	b.made("snap-1", "", running, 16)
	b.write("2", "1M", "64k")
	b.made("snap-2", "snap-1", running, 1)
	collect := func(heirs []string, deleted ...string) []string {
		t.Helper()
		gone, err := b.Collect(t.Context(), &agentpb.Line{Id: "snap-1", Deleted: deleted, Heirs: heirs}, key)
		require.NoError(t, err)
		return gone
	}
	if gone := collect([]string{"snap-2"}, "snap-1"); len(gone) != 0 {
		t.Errorf("%v is gone, and snap-2 refers to it", gone)
	}
	b.has("snap-2", 0, 1)
	if gone := collect(nil, "snap-1", "snap-2"); len(gone) != 2 {
		t.Errorf("only %v is gone", gone)
	}
	if left, err := filepath.Glob(filepath.Join(b.Place.Location, "snap-*")); err != nil || len(left) > 0 {
		t.Errorf("%v %v are left", left, err)
	}
}

// TestBackupEndsFirst checks that the backup ends before the snapshot completes, even if libvirtd was briefly down. A
// completed snapshot is never revisited.
func TestBackupEndsFirst(t *testing.T) {
	b := newBench(t)
	b.guest.away = 2
	j, _ := b.job("snap-1", "", b.path)
	ended := 0
	j.Done = func(int64, error) { ended = b.guest.ended }
	b.Make(t.Context(), running, []*Job{j})
	if ended != 1 {
		t.Errorf("%d backups had ended when the snapshot was done", ended)
	}
}

// failsToEnd is a guest whose backups end with an error.
type failsToEnd struct{ *guest }

func (g failsToEnd) EndBackup(context.Context, string, int64, string, bool, []string) (string, error) {
	g.served()
	return "", errors.New("cannot describe the checkpoint")
}

// libvirt does not remove the scratch file of an encrypted volume, because the driver has created it.
func TestScratchIsRemovedAfterAFailedEnd(t *testing.T) {
	b := newBench(t)
	b.Backups = failsToEnd{b.guest}
	j, _ := b.job("snap-1", "", b.path)
	j.Scratch = b.path + ".scratch"
	require.NoError(t, os.WriteFile(j.Scratch, nil, 0o600))

	b.Make(t.Context(), running, []*Job{j})
	if _, err := os.Stat(j.Scratch); err == nil {
		t.Error("the scratch file remains")
	}
}
