package repository

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

var testFiles = map[string][]byte{"nvram": []byte("variables"), "tpm": {}}

// twoSnapshots writes a, of 20 blocks in two pieces, and its child b, which changes block 1 and carries files.
func twoSnapshots(t *testing.T, location string) (l *Lineage, b []byte) {
	l = small(t, location)
	data := randomBytes(20 * 4096)
	write(t, l, WriteOptions{Snapshot: "a", Files: testFiles}, data)
	copy(data[4096:], "changed")
	write(t, l, WriteOptions{Snapshot: "b", Parent: "a", Files: testFiles}, data, Extent{Off: 4096, Len: 7})
	return l, data
}

func wantDamage(t *testing.T, what string, err error, name string) {
	t.Helper()
	damaged, ok := errors.AsType[*DamagedError](err)
	switch {
	case name == "" && err != nil:
		t.Errorf("%s: %v", what, err)
	case name != "" && (!ok || damaged.Name != name || errors.Is(err, ErrAbsent)):
		t.Errorf("%s: got %v, want damage of %s", what, err, name)
	}
}

func TestCheckFindsEachKindOfDamage(t *testing.T) {
	for place, location := range places(t) {
		l, data := twoSnapshots(t, location)
		for _, part := range []struct {
			name          string
			block, shared bool
		}{
			{name: "b/manifest"}, {name: "b/p/0000"}, {name: "b/p/0001"}, {name: "b/f/nvram"}, {name: "b/f/tpm"},
			{name: "b/b/0000/0001", block: true}, {name: "a/b/0001/0003", block: true, shared: true},
		} {
			whole, err := l.blobs.Get(t.Context(), part.name)
			require.NoError(t, err)
			other, err := l.blobs.Get(t.Context(), "a/b/0000/0000")
			require.NoError(t, err)
			flipped := bytes.Clone(whole)
			flipped[len(flipped)/2] ^= 1
			for how, content := range map[string][]byte{
				"missing": nil, "empty": {}, "cut short": whole[:len(whole)-1], "altered": flipped, "longer": append(bytes.Clone(whole), 0), "another blob": other,
			} {
				if place == "bucket" && how == "empty" { // the test's store refuses empty objects
					continue
				}
				if content == nil {
					require.NoError(t, l.blobs.Delete(t.Context(), part.name))
				} else {
					require.NoError(t, l.blobs.Put(t.Context(), part.name, content))
				}
				for c, reads := range map[CheckOptions]bool{{Snapshot: "b"}: true, {Snapshot: "b", Base: "a"}: !part.shared, {Snapshot: "b", Quick: true}: !part.block} {
					want := ""
					if reads || content == nil {
						want = part.name
					}
					_, err := l.Check(t.Context(), c)
					wantDamage(t, place+": "+part.name+" "+how, err, want)
				}
			}
			require.NoError(t, l.blobs.Put(t.Context(), part.name, whole))
		}
		// A restore needs none of these.
		for _, name := range []string{"a/manifest", "a/b/0000/0001", "a/h/0000", "b/h/0000"} {
			require.NoError(t, l.blobs.Delete(t.Context(), name))
		}
		_, err := l.Check(t.Context(), CheckOptions{Snapshot: "b"})
		require.NoError(t, err)
		wantDisk(t, l, "b", data)
	}
}

func TestCheckReadsOnlyWhatItMust(t *testing.T) {
	l, _ := twoSnapshots(t, t.TempDir())
	for c, blocks := range map[CheckOptions]int64{
		{Snapshot: "b"}: 20, {Snapshot: "b", Base: "a"}: 1, {Snapshot: "b", Base: "b"}: 0, {Snapshot: "b", Base: "gone"}: 20, {Snapshot: "b", Quick: true}: 0,
	} {
		got, err := l.Check(t.Context(), c)
		if err != nil || got.Read/4096 != blocks || got.Skipped != 20-blocks {
			t.Errorf("%+v: %+v, %v; want %d blocks read", c, got, err, blocks)
		}
	}
	write(t, l, WriteOptions{Snapshot: "grown", Parent: "b"}, randomBytes(40*4096), Extent{Off: 20 * 4096, Len: 20 * 4096})
	if got, err := l.Check(t.Context(), CheckOptions{Snapshot: "grown", Base: "b"}); err != nil || got.Skipped != 20 || got.Read/4096 != 20 {
		t.Errorf("a disk that grew: %+v, %v", got, err)
	}
}

// hooked calls a function before each read, write, listing and sync. An error of the function is the call's result.
type hooked struct {
	Blobs
	before func(op, name string) error
}

func (h hooked) Get(ctx context.Context, name string) ([]byte, error) {
	if err := h.before("get", name); err != nil {
		return nil, err
	}
	return h.Blobs.Get(ctx, name)
}

func (h hooked) Put(ctx context.Context, name string, b []byte) error {
	if err := h.before("put", name); err != nil {
		return err
	}
	return h.Blobs.Put(ctx, name, b)
}

func (h hooked) List(ctx context.Context, folder string) iter.Seq2[string, error] {
	if err := h.before("list", folder); err != nil {
		return func(yield func(string, error) bool) { yield("", err) }
	}
	return h.Blobs.List(ctx, folder)
}

func (h hooked) Sync(context.Context) error { return h.before("sync", "") }

// Before each request in turn the folder is unmounted, which leaves an empty directory.
func TestUnmountedFolderIsNotDamage(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "mount")
	l, _ := twoSnapshots(t, dir)
	folder, empty := l.blobs, Folder(t.TempDir())
	for _, comesBack := range []bool{false, true} {
		for at := int64(1); ; at++ {
			var requests atomic.Int64
			l.blobs = switching{folder, func() Blobs {
				if n := requests.Add(1); n == at || (n > at && !comesBack) {
					return empty
				}
				return folder
			}}
			_, err := l.Check(t.Context(), CheckOptions{Snapshot: "b", Base: "a"})
			if requests.Load() < at {
				break
			}
			if (comesBack && err != nil) || (!comesBack && (!errors.Is(err, ErrAbsent) || isErrorType[*DamagedError](err))) {
				t.Errorf("unmounted at request %d, comes back %t: %v", at, comesBack, err)
			}
		}
	}
	l.blobs = folder
	require.NoError(t, os.Rename(dir, dir+"-away"))
	if _, err := l.Check(t.Context(), CheckOptions{Snapshot: "b"}); !errors.Is(err, ErrAbsent) || isErrorType[*DamagedError](err) {
		t.Errorf("without the directory: %v", err)
	}
	l.blobs = empty
	if err := l.Remove(t.Context(), "b"); !errors.Is(err, ErrAbsent) {
		t.Errorf("Remove: %v", err)
	}
}

// switching chooses a store for each read.
type switching struct {
	Blobs
	now func() Blobs
}

func (s switching) Get(ctx context.Context, name string) ([]byte, error) {
	return s.now().Get(ctx, name)
}

func (s switching) List(ctx context.Context, folder string) iter.Seq2[string, error] {
	return s.now().List(ctx, folder)
}

func TestUnreadableFileIsDamageButADeadDiskIsNot(t *testing.T) {
	dir := t.TempDir()
	l, _ := twoSnapshots(t, dir)
	failBelow := func(prefix string) {
		l.blobs = hooked{Folder(dir), func(_, name string) error {
			if strings.HasPrefix(name, prefix) {
				return Folder(dir).translateError(&fs.PathError{Op: "read", Path: name, Err: syscall.EIO})
			}
			return nil
		}}
	}
	for _, name := range []string{"b/manifest", "b/p/0001", "b/f/tpm", "a/b/0000/0005"} {
		failBelow(name)
		_, err := l.Check(t.Context(), CheckOptions{Snapshot: "b"})
		wantDamage(t, "EIO", err, name)
	}
	failBelow("b/b/0000")
	_, err := l.Check(t.Context(), CheckOptions{Snapshot: "b", Quick: true})
	wantDamage(t, "EIO of a directory", err, "b/b/0000/0001")
	failBelow("")
	if _, err := l.Check(t.Context(), CheckOptions{Snapshot: "b"}); !errors.Is(err, ErrAbsent) || isErrorType[*DamagedError](err) {
		t.Errorf("EIO of every file: %v", err)
	}
}

// The files were just written and are in the page cache, so a cached read would cause no input.
func TestCheckReadsFromTheDisk(t *testing.T) {
	dir, err := os.MkdirTemp(".", "disk") // not in /tmp, which may be a tmpfs
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	dir, err = filepath.Abs(dir)
	require.NoError(t, err)
	l, _ := twoSnapshots(t, dir)
	input := func() int64 {
		var u syscall.Rusage
		require.NoError(t, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return u.Inblock * 512
	}
	for name, blobs := range map[string]Blobs{"folder": l.blobs, "read-only": ReadOnly(l.blobs)} {
		l.blobs = blobs
		before := input()
		got, err := l.Check(t.Context(), CheckOptions{Snapshot: "b"})
		if read := input() - before; err != nil || read < got.Read {
			t.Errorf("%s: %d of %d bytes came from the disk: %v", name, read, got.Read, err)
		}
	}
	for _, buf := range [][]byte{nil, newBuffer()[:]} {
		_, err := readFile(filepath.Join(dir, "a/b/0000/0000"), syscall.O_DIRECT, buf, false)
		if e, ok := errors.AsType[*fs.PathError](err); ok && e.Op == "read" {
			t.Errorf("the buffer is not aligned: %v", err)
		}
	}
	before := input()
	b, err := readFile(filepath.Join(dir, "a/b/0000/0000"), 0, nil, true)
	if read := input() - before; err != nil || read < int64(len(b)) {
		t.Errorf("without O_DIRECT: %d of %d bytes came from the disk: %v", read, len(b), err)
	}
}

func TestFilesLiveAndDieWithTheirSnapshot(t *testing.T) {
	for place, location := range places(t) {
		l, data := twoSnapshots(t, location)
		if gone, err := l.Collect(t.Context(), "a", []string{"b"}); gone || err != nil {
			t.Fatalf("%s: %t, %v", place, gone, err)
		}
		if left := listed(t, l.blobs, "a/f"); len(left) > 0 {
			t.Errorf("%s: the deleted snapshot still has %v", place, left)
		}
		if got, err := l.Files(t.Context(), "b"); err != nil || !maps.EqualFunc(got, testFiles, bytes.Equal) {
			t.Errorf("%s: %q, %v", place, got, err)
		}
		wantDisk(t, l, "b", data)
		require.NoError(t, l.blobs.Delete(t.Context(), "b/f/tpm"))
		_, err := l.Files(t.Context(), "b")
		wantDamage(t, place, err, "b/f/tpm")
		if _, err := l.Write(t.Context(), WriteOptions{Snapshot: "c", Size: 4096, Files: map[string][]byte{"../../b/manifest": nil}}, disk(data)); err == nil {
			t.Errorf("%s: a file was written outside of its folder", place)
		}
	}
}

// The UEFI variables of an arm64 guest are exactly as large as the most that the decoder accepts.
func TestFileOf64MiB(t *testing.T) {
	for place, location := range places(t) {
		l, data := twoSnapshots(t, location)
		files := map[string][]byte{"uefi-variables": make([]byte, 64<<20)}
		copy(files["uefi-variables"], "variables")
		_, err := l.Write(t.Context(), WriteOptions{Snapshot: "c", Size: 4096, Files: files}, disk(data[:4096]))
		require.NoError(t, err)
		if got, err := l.Files(t.Context(), "c"); err != nil || !maps.EqualFunc(got, files, bytes.Equal) {
			t.Errorf("%s: the file was not read back: %v", place, err)
		}
	}
}
