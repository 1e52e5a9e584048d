package repository

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"github.com/micacloud/mica/internal/test/require"
)

// places returns a folder, and a bucket of an S3 server in memory.
func places(t *testing.T) map[string]string {
	t.Helper()
	if at := os.Getenv("MICA_TEST_S3"); at != "" { // a real store with a bucket "snapshots"; keys are in the environment
		return map[string]string{"bucket": fmt.Sprintf("s3://snapshots/%d?region=us-east-1&endpoint=%s", time.Now().UnixNano(), at)}
	}
	store := s3mem.New()
	require.NoError(t, store.CreateBucket("snapshots"))
	srv := httptest.NewServer(gofakes3.New(store).Server())
	t.Cleanup(srv.Close)
	t.Setenv("AWS_ACCESS_KEY_ID", "someone")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
	return map[string]string{"folder": t.TempDir(), "bucket": "s3://snapshots/of/mica?region=us-east-1&endpoint=" + srv.URL}
}

func open(t *testing.T, location, known string) *Repository {
	t.Helper()
	b, err := At(location)
	require.NoError(t, err)
	r, err := Open(t.Context(), b, known)
	require.NoError(t, err)
	return r
}

// small returns a line with small blocks and pieces, so that little data makes many.
func small(t *testing.T, location string) *Lineage {
	t.Helper()
	r := open(t, location, "")
	r.block, r.span = 4096, 16
	if f, ok := r.blobs.(Folder); ok {
		r.blobs = unsyncedFolder{f}
	}
	l, err := r.Lineage(make([]byte, 32))
	require.NoError(t, err)
	return l
}

// unsyncedFolder skips the sync, which would wait for all of this machine's writes. No test here cuts the power.
type unsyncedFolder struct{ Folder }

func (unsyncedFolder) Sync(context.Context) error { return nil }

// memory is an in-memory disk with a list of changed ranges. Without a list, the whole disk counts as changed.
type memory struct {
	*bytes.Reader
	changed []Extent
}

func (m memory) Changes(_ context.Context, off, length int64) ([]Extent, error) {
	if m.changed == nil {
		return []Extent{{Off: off, Len: length}}, nil
	}
	return m.changed, nil
}

func disk(data []byte, changed ...Extent) memory { return memory{bytes.NewReader(data), changed} }

func randomBytes(n int) []byte {
	b := make([]byte, n)
	for i := range b {
		b[i] = byte(rand.Uint32())
	}
	return b
}

func wantDisk(t *testing.T, l *Lineage, snapshot string, want []byte) {
	t.Helper()
	d, err := l.Disk(t.Context(), snapshot, NewCache(1<<20))
	require.NoError(t, err)
	if d.Size() != int64(len(want)) {
		t.Fatalf("%s has %d bytes, want %d", snapshot, d.Size(), len(want))
	}
	got := make([]byte, len(want))
	if _, err := d.ReadAt(got, 0); err != nil || !bytes.Equal(got, want) {
		t.Fatalf("%s: %v, the same: %v", snapshot, err, bytes.Equal(got, want))
	}
	ext, err := d.Extents(0, d.Size())
	require.NoError(t, err)
	at := int64(0)
	for _, e := range ext {
		if e.Off != at || (e.Zero && !isZero(want[e.Off:e.Off+e.Len])) {
			t.Errorf("%s: extent %+v at %d", snapshot, e, at)
		}
		at += e.Len
	}
	if at != d.Size() {
		t.Errorf("%s: the extents end at %d of %d", snapshot, at, d.Size())
	}
}

// TestSnapshots makes a line of snapshots, in which the disk is written, zeroed in part and grown.
func TestSnapshots(t *testing.T) {
	for name, location := range places(t) {
		t.Run(name, func(t *testing.T) {
			l := small(t, location)
			data := randomBytes(40*4096 + 100) // the last block is partial
			clear(data[8*4096 : 20*4096])
			a := bytes.Clone(data)
			if _, err := l.Write(t.Context(), WriteOptions{Snapshot: "a", Size: int64(len(a))}, disk(a)); err != nil {
				t.Fatal(err)
			}
			clear(data[5000:20000])
			copy(data[30*4096:], "changed")
			b := append(bytes.Clone(data), make([]byte, 30*4096)...)
			m, err := l.Write(t.Context(), WriteOptions{Snapshot: "b", Parent: "a", Size: int64(len(b))},
				disk(b, Extent{5000, 15000, true}, Extent{Off: 30 * 4096, Len: 7}))
			require.NoError(t, err)
			if m.Stored > 4*4400 {
				t.Errorf("the second stored %d bytes", m.Stored)
			}
			// Without change tracking, unchanged blocks are still not stored again.
			c := bytes.Clone(b)
			copy(c[35*4096:], "changed, too")
			m, err = l.Write(t.Context(), WriteOptions{Snapshot: "c", Parent: "b", Size: int64(len(c)), Compare: true}, disk(c))
			require.NoError(t, err)
			if m.Stored == 0 || m.Stored > 4400 {
				t.Errorf("the third stored %d bytes", m.Stored)
			}
			wantDisk(t, l, "a", a)
			wantDisk(t, l, "b", b)
			wantDisk(t, l, "c", c)
			if _, err := l.Write(t.Context(), WriteOptions{Snapshot: "d", Parent: "b", Size: int64(len(a))}, disk(a)); err == nil {
				t.Error("a disk got smaller")
			}
			// The middle snapshot is deleted, but the blocks that the last snapshot uses are kept.
			for _, c := range []struct {
				snapshot string
				heirs    []string
				gone     bool
			}{{"b", []string{"a", "c"}, false}, {"b", []string{"a", "c"}, false}, {"a", []string{"c"}, false}} {
				if gone, err := l.Collect(t.Context(), c.snapshot, c.heirs); gone != c.gone || err != nil {
					t.Errorf("collect %s: %v %v", c.snapshot, gone, err)
				}
			}
			if _, err := l.Disk(t.Context(), "b", NewCache(0)); !errors.Is(err, ErrNotFound) {
				t.Errorf("a collected one: %v", err)
			}
			if _, err := l.Collect(t.Context(), "a", []string{"b", "c"}); !errors.Is(err, ErrStale) {
				t.Errorf("an old list: %v", err)
			}
			wantDisk(t, l, "c", c)
			for _, s := range []string{"c", "b", "a"} {
				if gone, err := l.Collect(t.Context(), s, nil); !gone || err != nil {
					t.Errorf("collect %s: %v %v", s, gone, err)
				}
			}
			if left, err := l.Snapshots(t.Context()); len(left) != 0 || err != nil {
				t.Errorf("left: %v %v", left, err)
			}
		})
	}
}

// TestDamaged checks that a corrupt block is reported by name and never served.
func TestDamaged(t *testing.T) {
	dir := t.TempDir()
	l := small(t, dir)
	data := randomBytes(20 * 4096)
	if _, err := l.Write(t.Context(), WriteOptions{Snapshot: "a", Size: int64(len(data))}, disk(data)); err != nil {
		t.Fatal(err)
	}
	name := "a/b/0001/0002"
	whole, err := os.ReadFile(filepath.Join(dir, name))
	require.NoError(t, err)
	other, err := os.ReadFile(filepath.Join(dir, "a/b/0001/0001"))
	require.NoError(t, err)
	flipped := bytes.Clone(whole)
	flipped[len(flipped)/2] ^= 1
	for what, b := range map[string][]byte{"a flipped bit": flipped, "cut": whole[:100], "empty": {}, "another block": other, "gone": nil} {
		if b == nil {
			err = os.Remove(filepath.Join(dir, name))
		} else {
			err = os.WriteFile(filepath.Join(dir, name), b, 0o600)
		}
		require.NoError(t, err)
		d, err := l.Disk(t.Context(), "a", NewCache(1<<20))
		require.NoError(t, err)
		got := make([]byte, 4096)
		_, err = d.ReadAt(got, 18*4096)
		var damaged *DamagedError
		if !errors.As(err, &damaged) || damaged.Name != name || !isZero(got) {
			t.Errorf("%s: %v", what, err)
		}
		if _, err := d.ReadAt(got, 17*4096); err != nil || !bytes.Equal(got, data[17*4096:18*4096]) {
			t.Errorf("%s: the block before it: %v", what, err)
		}
	}
}

// failing is a store that fails after a number of blobs.
type failing struct {
	Blobs
	mu   sync.Mutex
	left int
	err  error
}

func (f *failing) Put(ctx context.Context, name string, b []byte) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.left--
	if f.left < 0 {
		return f.err
	}
	return f.Blobs.Put(ctx, name, b)
}

// TestWriterDies checks that a writer that dies at any point leaves no snapshot and an intact parent, and that its
// leftovers can be removed.
func TestWriterDies(t *testing.T) {
	for after := 0; ; after++ {
		dir := t.TempDir()
		l := small(t, dir)
		data := randomBytes(3 * 4096)
		if _, err := l.Write(t.Context(), WriteOptions{Snapshot: "a", Size: int64(len(data))}, disk(data)); err != nil {
			t.Fatal(err)
		}
		l.blobs = &failing{Blobs: l.blobs, left: after, err: Folder(dir).translateError(syscall.ENOSPC)}
		next := randomBytes(len(data))
		_, err := l.Write(t.Context(), WriteOptions{Snapshot: "b", Parent: "a", Size: int64(len(data))}, disk(next))
		if err == nil {
			wantDisk(t, l, "b", next)
			if after != 6 { // blocks, their hashes, the piece and the manifest
				t.Errorf("done after %d blobs", after)
			}
			return
		}
		if !errors.Is(err, ErrFull) || !strings.Contains(err.Error(), "full") {
			t.Fatalf("after %d: %v", after, err)
		}
		if _, err := l.Disk(t.Context(), "b", NewCache(0)); !errors.Is(err, ErrNotFound) {
			t.Fatalf("after %d there is a snapshot: %v", after, err)
		}
		wantDisk(t, l, "a", data)
		require.NoError(t, l.Remove(t.Context(), "b"))
		if all, err := l.Snapshots(t.Context()); len(all) != 1 || err != nil {
			t.Fatalf("after %d: %v %v", after, all, err)
		}
	}
}

// TestAway checks that no new repository is created in an empty mount point.
func TestAway(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "mount")
	l := small(t, dir)
	data := randomBytes(4096)
	if _, err := l.Write(t.Context(), WriteOptions{Snapshot: "a", Size: 4096}, disk(data)); err != nil {
		t.Fatal(err)
	}
	require.NoError(t, os.Rename(dir, dir+"-away"))
	for _, what := range []string{"no folder", "an empty one", "another repository"} {
		if _, err := Open(t.Context(), Folder(dir), l.ID); !errors.Is(err, ErrAbsent) {
			t.Errorf("%s: open: %v", what, err)
		}
		if _, err := l.Write(t.Context(), WriteOptions{Snapshot: "b", Size: 4096}, disk(data)); !errors.Is(err, ErrAbsent) {
			t.Errorf("%s: write: %v", what, err)
		}
		if _, err := l.Collect(t.Context(), "a", nil); !errors.Is(err, ErrAbsent) {
			t.Errorf("%s: collect: %v", what, err)
		}
		switch what {
		case "no folder":
			require.NoError(t, os.Mkdir(dir, 0o700))
		case "an empty one":
			if left, _ := os.ReadDir(dir); len(left) != 0 {
				t.Errorf("written where nothing is mounted: %v", left)
			}
			open(t, dir, "")
		}
	}
	require.NoError(t, errors.Join(os.RemoveAll(dir), os.Rename(dir+"-away", dir)))
	wantDisk(t, l, "a", data)
	if again := open(t, dir, l.ID); again.ID != l.ID {
		t.Error("it is another one")
	}
}

func TestLocations(t *testing.T) {
	for location, want := range map[string]string{
		"snapshots": "absolute path", "ftp://a/b": "s3://BUCKET", "s3://": "s3://BUCKET", "s3://b?endpoint=host": "https://",
		"s3://b?secret=x": "secret", "s3://key:secret@b": "AWS_ACCESS_KEY_ID",
	} {
		if _, err := At(location); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", location, err)
		}
	}
}

// sparse is a large disk with a block of data every so often.
type sparse struct{ size, every int64 }

func (s sparse) ReadAt(p []byte, off int64) (int, error) {
	clear(p)
	copy(p, fmt.Sprint("block at ", off))
	return len(p), nil
}

func (s sparse) Changes(_ context.Context, off, length int64) (out []Extent, _ error) {
	for at := (off + s.every - 1) / s.every * s.every; at < off+length; at += s.every {
		out = append(out, Extent{Off: at, Len: BlockSize})
	}
	return out, nil
}

// TestLarge: the memory that a disk of 16 TiB takes does not grow with its size.
func TestLarge(t *testing.T) {
	l, err := open(t, t.TempDir(), "").Lineage(make([]byte, 32))
	require.NoError(t, err)
	big := sparse{16 << 40, 64 << 30}
	var peak uint64
	_, err = l.Write(t.Context(), WriteOptions{Snapshot: "a", Size: big.size, Progress: func(int64) {
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		peak = max(peak, m.HeapInuse) // a race would lose a sample
	}}, big)
	require.NoError(t, err)
	if peak == 0 || peak > 128<<20 {
		t.Errorf("%d MiB were in use", peak>>20)
	}
	d, err := l.Disk(t.Context(), "a", NewCache(8<<20))
	require.NoError(t, err)
	b := make([]byte, 32)
	if _, err := d.ReadAt(b, 15<<40); err != nil || !strings.HasPrefix(string(b), fmt.Sprint("block at ", int64(15)<<40)) {
		t.Errorf("%q %v", b, err)
	}
	if d.cache.bytes > 8<<20 {
		t.Errorf("the cache has %d bytes", d.cache.bytes)
	}
}
