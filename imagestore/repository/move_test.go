package repository

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestCopySyncsAllBlocksBeforeAnyManifest(t *testing.T) {
	from, data := twoSnapshots(t, t.TempDir())
	dir := t.TempDir()
	to := small(t, dir)
	var mu sync.Mutex
	var steps []string
	folder := to.blobs
	to.blobs = hooked{to.blobs, func(op, name string) error {
		mu.Lock()
		defer mu.Unlock()
		if op == "put" && strings.HasSuffix(name, "/manifest") {
			steps = append(steps, "manifest")
		} else if op == "put" || op == "sync" {
			steps = append(steps, op)
		}
		return nil
	}}
	require.NoError(t, from.CopyTo(t.Context(), to.Repository))
	if got := slices.Compact(steps); !slices.Equal(got, []string{"put", "sync", "manifest", "sync"}) {
		t.Errorf("the order was %v", got)
	}
	wantDisk(t, to, "b", data)

	steps = nil
	require.NoError(t, from.CopyTo(t.Context(), to.Repository))
	if !slices.Equal(steps, []string{"sync"}) {
		t.Errorf("the second copy did %v", steps)
	}

	to.blobs = folder
	require.NoError(t, os.Truncate(filepath.Join(dir, "a/b/0000/0002"), 0)) // as after a power cut
	require.NoError(t, from.CopyTo(t.Context(), to.Repository))
	wantDisk(t, to, "b", data)
}

func TestCopyWritesNoManifestIfTheSourceIsUnmounted(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "mount")
	from, _ := twoSnapshots(t, dir)
	to := small(t, t.TempDir())
	from.blobs = hooked{from.blobs, func(op, name string) error {
		if op == "list" && name == "b" {
			return errors.Join(os.Rename(dir, dir+"-away"), os.Mkdir(dir, 0o700))
		}
		return nil
	}}
	if err := from.CopyTo(t.Context(), to.Repository); !errors.Is(err, ErrAbsent) {
		t.Errorf("CopyTo: %v", err)
	}
	if _, err := to.Manifest(t.Context(), "a"); !errors.Is(err, ErrNotFound) {
		t.Errorf("the copy's manifest: %v", err)
	}
}

func TestReadOnlyChangesNothing(t *testing.T) {
	for place, location := range places(t) {
		l, data := twoSnapshots(t, location)
		before := listed(t, l.blobs, "a")
		l.blobs = ReadOnly(l.blobs)
		_, written := l.Write(t.Context(), WriteOptions{Snapshot: "c", Size: 4096}, disk(data))
		_, collected := l.Collect(t.Context(), "a", []string{"b"})
		for name, err := range map[string]error{
			"Write": written, "Collect": collected, "Remove": l.Remove(t.Context(), "a"),
			"Create": l.blobs.Create(t.Context(), "x", nil), "a batch of deletes": l.deleteFolder(t.Context(), "a", nil),
		} {
			if !errors.Is(err, ErrReadOnly) {
				t.Errorf("%s: %s: %v", place, name, err)
			}
		}
		if after := listed(t, l.blobs, "a"); !slices.Equal(after, before) {
			t.Errorf("%s: %v became %v", place, before, after)
		}
		wantDisk(t, l, "b", data)
	}
}

func TestRemoveTakesTheLeftoversOfADeadWriter(t *testing.T) {
	dir := t.TempDir()
	l := small(t, dir)
	require.NoError(t, errors.Join(os.MkdirAll(filepath.Join(dir, "a/b/0000"), 0o700), os.MkdirAll(filepath.Join(dir, "a/b/0001"), 0o700)))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "a/b/0000", tempPrefix+"1"), []byte("half"), 0o600))
	require.NoError(t, l.Remove(t.Context(), "a"))
	if left, err := os.ReadDir(dir); len(left) != 1 || err != nil {
		t.Errorf("left: %v, %v", left, err)
	}
}

// unmounting is a disk that unmounts a folder when Write asks what has changed.
type unmounting struct {
	memory
	dir string
}

func (u unmounting) Changes(ctx context.Context, off, length int64) ([]Extent, error) {
	if err := errors.Join(os.Rename(u.dir, u.dir+"-away"), os.Mkdir(u.dir, 0o700)); err != nil {
		return nil, err
	}
	return u.memory.Changes(ctx, off, length)
}

func TestWriteLeavesNothingInABareMountPoint(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "mount")
	_, err := small(t, dir).Write(t.Context(), WriteOptions{Snapshot: "a", Size: 4096}, unmounting{disk(randomBytes(4096)), dir})
	if left, _ := os.ReadDir(dir); !errors.Is(err, ErrAbsent) || len(left) > 0 {
		t.Errorf("%v, and it left %v", err, left)
	}
}

func TestRemoveOnAFullDisk(t *testing.T) {
	testkit.NeedRoot(t)
	for _, options := range []string{"size=64k", "nr_inodes=5", "nr_inodes=12"} {
		dir := t.TempDir()
		if err := syscall.Mount("mica-test", dir, "tmpfs", 0, options); err != nil {
			testkit.Skip(t, "cannot mount a tmpfs: "+err.Error())
		}
		t.Cleanup(func() { _ = syscall.Unmount(dir, syscall.MNT_DETACH) })
		l := small(t, dir)
		if _, err := l.Write(t.Context(), WriteOptions{Snapshot: "a", Size: 40 * 4096}, disk(randomBytes(40*4096))); !errors.Is(err, ErrFull) {
			t.Fatalf("%s: %v", options, err)
		}
		filler := filepath.Join(dir, "filler") // takes the rest, if there is any
		_ = os.WriteFile(filler, make([]byte, 64<<10), 0o600)
		require.NoError(t, l.Remove(t.Context(), "a"))
		_ = os.Remove(filler)
		if left, err := os.ReadDir(dir); len(left) != 1 || err != nil {
			t.Errorf("%s: left: %v, %v", options, left, err)
		}
	}
}
