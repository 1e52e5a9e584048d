package local

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

type testBucket struct {
	*Bucket
	t *testing.T
}

func openBucket(t *testing.T, dir string) testBucket {
	s, err := Open(dir)
	require.NoError(t, err)
	t.Cleanup(s.Close)
	b := testBucket{s.Bucket("store-1-a"), t}
	require.NoError(t, b.Create())
	return b
}

func (b testBucket) update(fn func(*Tx)) {
	require.NoError(b.t, b.Update(func(tx *Tx) error { fn(tx); return nil }))
}

func (b testBucket) put(key string, data []byte) Blob {
	s, err := b.Stage(bytes.NewReader(data))
	require.NoError(b.t, err)
	defer s.Close()
	b.update(func(tx *Tx) { tx.Publish(&Version{Key: key, Size: s.Size}, &Content{Blobs: []Blob{s.Blob}}, false) })
	return s.Blob
}

func (b testBucket) remove(key string) { b.update(func(tx *Tx) { tx.Remove(tx.Latest(key)) }) }

func (b testBucket) open(key string) (*Data, error) {
	return b.Open(func(tx *Tx) (*Version, error) { return tx.Latest(key), nil })
}

func (b testBucket) get(key string) ([]byte, error) {
	d, err := b.open(key)
	if err != nil {
		return nil, err
	}
	defer d.Close()
	return io.ReadAll(d.Range(0, d.StoredSize()))
}

func (b testBucket) files() (n int) {
	for _, dir := range []string{dataDir, incomingDir} {
		require.NoError(b.t, filepath.WalkDir(b.path(dir), func(_ string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() {
				n++
			}
			return err
		}))
	}
	return n
}

func (b testBucket) scrub() objects.Status {
	for since := time.Now(); ; since = (time.Time{}) {
		require.NoError(b.t, b.Scrub(b.t.Context(), since))
		s, err := b.Status()
		require.NoError(b.t, err)
		if !s.Scrubbing {
			return s
		}
	}
}

func randomData(size int) []byte {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{byte(size)}).Read(data)
	return data
}

func TestHistoriesAndListingsMatchAModel(t *testing.T) {
	b, r := openBucket(t, t.TempDir()), rand.New(rand.NewPCG(testkit.Seed(t), 0))
	text := func(most int) (s string) {
		for range r.IntN(most + 1) {
			s += []string{"a", "/", "\x01", "é"}[r.IntN(4)]
		}
		return s
	}
	model := map[string][]Version{} // the newest first

	for range 60 {
		b.update(func(tx *Tx) {
			for range 20 {
				changeRandomly(tx, r, model, "a"+text(3))
			}
		})
		require.NoError(t, b.View(func(tx *Tx) error {
			var charged int64
			for key, want := range model {
				got := slices.Collect(tx.History(key, math.MaxInt64))
				if !slices.EqualFunc(got, want, func(g *Version, w Version) bool { return g.ID == w.ID && tx.Find(key, w.ID).Millis == w.Millis }) {
					t.Fatalf("%q has %v, want %v", key, got, want)
				}
				charged += int64(len(want)) * objects.Charge(0)
			}
			if got := tx.Usage().Charged; got != charged {
				t.Fatalf("the bucket counts %d bytes, want %d", got, charged)
			}

			for range 20 {
				in := Range{Prefix: text(2), Delimiter: text(2), After: text(4)}
				compareListing(t, in, slices.Collect(tx.Keys(in)), model, func(h []Version) bool { return len(h) > 0 })
				compareListing(t, in, slices.Collect(tx.Objects(in)), model, func(h []Version) bool { return len(h) > 0 && !h[0].Marker })
			}
			return nil
		}))
	}
}

func changeRandomly(tx *Tx, r *rand.Rand, model map[string][]Version, key string) {
	history := model[key]
	if len(history) > 0 && r.IntN(5) < 2 {
		at := r.IntN(len(history))
		tx.Remove(tx.Find(key, history[at].ID))
		model[key] = slices.Delete(history, at, at+1)
		return
	}

	v, content := Version{Key: key}, new(Content)
	if r.IntN(3) == 0 {
		v.Marker, content = true, nil
	}
	if r.IntN(4) == 0 { // as a restore does
		v.ID, v.Millis = fmt.Sprint(r.Int64()), r.Int64N(1<<40)
		tx.Insert(&v, content)
	} else {
		tx.Publish(&v, content, r.IntN(3) > 0)
	}
	model[key] = append(slices.DeleteFunc(history, func(old Version) bool { return old.ID == v.ID }), v)
	slices.SortFunc(model[key], func(a, b Version) int { return int(b.Millis - a.Millis) })
}

func compareListing(t *testing.T, in Range, got []Entry, model map[string][]Version, listed func([]Version) bool) {
	names := map[string]bool{}
	for key, history := range model {
		rest, ok := strings.CutPrefix(key, in.Prefix)
		if before, _, found := strings.Cut(rest, in.Delimiter); found && in.Delimiter != "" {
			key = in.Prefix + before + in.Delimiter
		}
		if ok && listed(history) && key > in.After {
			names[key] = true
		}
	}
	if want := slices.Sorted(maps.Keys(names)); !slices.EqualFunc(got, want, func(e Entry, name string) bool { return e.Name == name }) {
		t.Fatalf("%q lists %v, want %q", in, got, want)
	}
}

func TestRangesAcrossBlocksAndBlobs(t *testing.T) {
	b, r := openBucket(t, t.TempDir()), rand.New(rand.NewPCG(testkit.Seed(t), 0))
	var whole []byte
	content := new(Content)
	for _, size := range []int{5*blockSize + 1, 0, maxInline, 4 * blockSize, maxInline + 1} {
		s, err := b.Stage(bytes.NewReader(randomData(size)))
		require.NoError(t, err)
		defer s.Close()
		whole, content.Blobs = append(whole, randomData(size)...), append(content.Blobs, s.Blob)
	}
	b.update(func(tx *Tx) { tx.Publish(&Version{Key: "k"}, content, false) })

	d, err := b.open("k")
	require.NoError(t, err)
	defer d.Close()
	for range 200 {
		start := r.IntN(len(whole)) / []int{1, blockSize}[r.IntN(2)] * []int{1, blockSize}[r.IntN(2)] % len(whole)
		length := r.IntN(len(whole) - start + 1)
		var got bytes.Buffer
		_, err := io.CopyBuffer(struct{ io.Writer }{&got}, d.Range(int64(start), int64(length)), make([]byte, 1000+r.IntN(3*blockSize)))
		if err != nil || !bytes.Equal(got.Bytes(), whole[start:][:length]) {
			t.Fatalf("%d bytes from %d differ: %v", length, start, err)
		}
	}
}

func flip(t *testing.T, path string, at func(content []byte) int) {
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	content[at(content)] ^= 1
	require.NoError(t, os.WriteFile(path, content, 0o600))
}

func TestDamageIsNeverReturned(t *testing.T) {
	data := randomData(3 * blockSize)
	for name, damage := range map[string]func(t *testing.T, path, other string){
		"a changed byte":     func(t *testing.T, path, _ string) { flip(t, path, func([]byte) int { return 2 * blockSize }) },
		"a changed checksum": func(t *testing.T, path, _ string) { flip(t, path, func(c []byte) int { return len(c) - 1 }) },
		"a short file":       func(t *testing.T, path, _ string) { require.NoError(t, os.Truncate(path, int64(len(data)))) },
		"a missing file":     func(t *testing.T, path, _ string) { require.NoError(t, os.Remove(path)) },
		"another file": func(t *testing.T, path, other string) {
			require.NoError(t, errors.Join(os.Remove(path), os.Link(other, path)))
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := openBucket(t, t.TempDir())
			other := b.blobPath(b.put("good", bytes.Repeat([]byte("x"), len(data))).ID)
			for _, key := range []string{"read", "unread"} {
				damage(t, b.blobPath(b.put(key, data).ID), other)
			}

			got, err := b.get("read")
			if s, _ := b.Status(); !errors.Is(err, ErrDamaged) || !bytes.HasPrefix(data, got) || s.Damaged != 1 {
				t.Errorf("the read returned %d bytes and %v; the status is %v", len(got), err, s)
			}
			if s := b.scrub(); s.Damaged != 2 || !strings.HasPrefix(s.Damage[1], `"unread"`) {
				t.Errorf("the scrub found %q", s.Damage)
			}
			b.put("read", data)
			b.remove("unread")
			if s, _ := b.Status(); s.Damaged != 0 {
				t.Errorf("after the repair, the status has %q", s.Damage)
			}
		})
	}
}

func TestDamageInTheIndex(t *testing.T) {
	b, data := openBucket(t, t.TempDir()), randomData(100)
	b.put("small", data)
	b.closeIndex()
	flip(t, b.path(indexFile), func(c []byte) int { return bytes.Index(c, data) })
	if _, err := b.get("small"); !errors.Is(err, ErrDamaged) {
		t.Errorf("the read returned %v", err)
	}
	if s, _ := b.Status(); s.Damaged != 1 {
		t.Errorf("the read has recorded %q", s.Damage)
	}
	b.noteDamage(1, "", nil)
	if s := b.scrub(); s.Damaged != 1 || !strings.HasPrefix(s.Damage[0], `"small"`) {
		t.Errorf("the scrub found %q", s.Damage)
	}
	b.remove("small")
	if s := b.scrub(); s.Damaged != 0 {
		t.Errorf("after the deletion, the scrub found %q", s.Damage)
	}

	// No damage to the index may crash the engine, or cost a data file.
	b.put("large", randomData(blockSize))
	b.closeIndex()
	content, err := os.ReadFile(b.path(indexFile))
	require.NoError(t, err)
	for _, kept := range []int{2 * os.Getpagesize(), 10, 0} {
		require.NoError(t, os.WriteFile(b.path(indexFile), append(content[:kept:kept], bytes.Repeat([]byte{0xa5}, len(content)-kept)...), 0o600))
		if _, err := b.get("large"); !errors.Is(err, ErrDamaged) || b.files() != 1 {
			t.Errorf("with %d good bytes, the read returned %v, and %d files are left", kept, err, b.files())
		}
	}
	for _, lose := range []func(string) error{func(path string) error { return os.Truncate(path, 0) }, os.Remove} {
		require.NoError(t, lose(b.path(indexFile)))
		if created, removed := b.Create(), b.Remove(); !errors.Is(created, ErrDamaged) || !errors.Is(removed, ErrDamaged) || b.files() != 1 {
			t.Errorf("without its index, the bucket was created (%v) or deleted (%v)", created, removed)
		}
	}
}

func TestAReaderKeepsADeletedObject(t *testing.T) {
	b, data := openBucket(t, t.TempDir()), randomData(blockSize)
	b.put("k", data)
	d, err := b.open("k")
	require.NoError(t, err)
	b.remove("k")
	b.closeIndex()
	b.put("other", nil)

	if got, err := io.ReadAll(d.Range(0, d.StoredSize())); err != nil || !bytes.Equal(got, data) {
		t.Errorf("the data differs: %v", err)
	}
	d.Close()
	if b.files() != 0 {
		t.Errorf("%d files are left", b.files())
	}
}

func TestAKilledProcessLeavesNoFiles(t *testing.T) {
	dir, data := t.TempDir(), randomData(blockSize)
	b := openBucket(t, dir)
	stage := func() *Staged {
		s, err := b.Stage(bytes.NewReader(data))
		require.NoError(t, err)
		return s
	}
	uncommitted, committed, running := stage(), stage(), stage()
	b.update(func(tx *Tx) { tx.Publish(&Version{Key: "committed"}, &Content{Blobs: []Blob{committed.Blob}}, false) })
	b.changePins([]Blob{b.put("deleted", data)}, 1) // so that its file stays
	b.remove("deleted")
	uncommitted.file.Close()
	committed.file.Close()
	b.closeIndex()

	next := openBucket(t, dir)
	if got, err := next.get("committed"); err != nil || !bytes.Equal(got, data) || next.files() != 3 {
		t.Errorf("%d files are left, want one object and the two names of a running upload: %v", next.files(), err)
	}
	running.Close()
	if next.files() != 1 {
		t.Errorf("%d files are left", next.files())
	}
}

func TestTwoProcessesTakeTurns(t *testing.T) {
	dir := t.TempDir()
	both := []testBucket{openBucket(t, dir), openBucket(t, dir)}
	var all sync.WaitGroup
	for _, b := range both {
		for range 20 {
			all.Go(func() { b.update(func(tx *Tx) { tx.Publish(&Version{Key: "k"}, new(Content), true) }) })
		}
	}
	all.Wait()
	for _, b := range both {
		if s, err := b.Status(); err != nil || s.Versions != 40 {
			t.Errorf("%d versions: %v", s.Versions, err)
		}
	}
}

func TestAnEmptiedIndexShrinks(t *testing.T) {
	b, data := openBucket(t, t.TempDir()), randomData(maxInline)
	const count = 5000
	b.put("kept", data)
	b.update(func(tx *Tx) {
		for i := range count {
			tx.Publish(&Version{Key: fmt.Sprint(i)}, &Content{Blobs: []Blob{{Size: maxInline, Inline: data}}}, false)
		}
	})
	b.update(func(tx *Tx) {
		for i := range count {
			tx.Remove(tx.Latest(fmt.Sprint(i)))
		}
	})
	b.put("later", data[1:])
	b.closeIndex()
	require.NoError(t, b.Scrub(t.Context(), time.Time{}))

	info, err := os.Stat(b.path(indexFile))
	require.NoError(t, err)
	b.put("last", nil)
	if got, err := b.get("kept"); err != nil || !bytes.Equal(got, data) || info.Size() > 1<<20 {
		t.Errorf("the index has %d bytes: %v", info.Size(), err)
	}
}

func TestADeletedBucketTakesNoWrite(t *testing.T) {
	b := openBucket(t, t.TempDir())
	s, err := b.Stage(bytes.NewReader(randomData(blockSize)))
	require.NoError(t, err)
	defer s.Close()
	require.NoError(t, b.Remove())
	if err := b.Update(func(*Tx) error { return nil }); !errors.Is(err, ErrNoBucket) {
		t.Errorf("the write returned %v", err)
	}
	if entries, _ := os.ReadDir(filepath.Dir(b.dir)); len(entries) > 0 {
		t.Errorf("left: %v", entries)
	}
}
