package sitestore

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/sitecopy"
	"github.com/micacloud/mica/internal/test/require"
)

const block = repository.BlockSize

// sites is a repository with one disk, and the store of another site.
type sites struct {
	t      *testing.T
	dir    string // of the repository
	line   *repository.Lineage
	key    []byte
	disk   []byte
	sender *Host
	holder *Host
	quota  int64

	own  map[sitecopy.Digest][]byte // the roots and descriptions
	sent atomic.Int64
	// failAfter makes Put fail once that many bytes were sent. Zero means never.
	failAfter int64
}

func newSites(t *testing.T, blocks int) *sites {
	s := &sites{t: t, dir: t.TempDir(), key: random(32), disk: random(blocks * block), own: map[sitecopy.Digest][]byte{}}
	r, err := repository.Open(t.Context(), repository.Folder(s.dir), "")
	require.NoError(t, err)
	s.line, err = r.Lineage(s.key)
	require.NoError(t, err)

	s.sender = &Host{}
	s.sender.Indexer.Dir = t.TempDir()
	s.holder = &Host{Dir: t.TempDir()}
	s.must(sitecopy.Request{Op: sitecopy.OpCreate})
	return s
}

func random(n int) []byte {
	b := make([]byte, n)
	_, _ = rand.Read(b)
	return b
}

type wholeDisk struct{ io.ReaderAt }

func (wholeDisk) Changes(_ context.Context, off, length int64) ([]repository.Extent, error) {
	return []repository.Extent{{Off: off, Len: length}}, nil
}

// snapshot changes some blocks, and takes a snapshot. It returns the disk's content.
func (s *sites) snapshot(name, parent string, changed ...int) []byte {
	for _, n := range changed {
		copy(s.disk[n*block:], random(block))
	}
	options := repository.WriteOptions{Snapshot: name, Parent: parent, Size: int64(len(s.disk)), Compare: true}
	options.Files = map[string][]byte{"tpm": []byte(name)}
	_, err := s.line.Write(s.t.Context(), options, wholeDisk{bytes.NewReader(s.disk)})
	require.NoError(s.t, err)
	return slices.Clone(s.disk)
}

func (s *sites) call(in sitecopy.Request, blob []byte) (sitecopy.Reply, []byte, error) {
	in.Site, in.Quota = "home", s.quota
	return s.holder.CallStore(s.t.Context(), in, blob)
}

func (s *sites) must(in sitecopy.Request) sitecopy.Reply {
	s.t.Helper()
	out, _, err := s.call(in, nil)
	require.NoError(s.t, err)
	return out
}

// Get implements sitecopy.Source for the sender.
func (s *sites) Get(ctx context.Context, ref sitecopy.Ref) ([]byte, error) {
	if blob, is := s.own[ref.Digest]; is {
		return blob, nil
	}
	return s.sender.Indexer.Read(ctx, s.line.Repository, ref)
}

// Missing implements sitecopy.Target for the holder.
func (s *sites) Missing(_ context.Context, root sitecopy.Digest) (sitecopy.Missing, error) {
	out, _, err := s.call(sitecopy.Request{Op: sitecopy.OpMissing, Ref: sitecopy.Ref{Digest: root}}, nil)
	return out.Missing, err
}

var errCut = errors.New("the link is cut")

// Put implements sitecopy.Target for the holder.
func (s *sites) Put(_ context.Context, blob []byte) error {
	if s.failAfter > 0 && s.sent.Load() >= s.failAfter {
		return errCut
	}
	s.sent.Add(int64(len(blob)))
	_, _, err := s.call(sitecopy.Request{Op: sitecopy.OpPut}, blob)
	return err
}

// prepare lists some folders or snapshots, and returns the root of their copy.
func (s *sites) prepare(op sitecopy.Op, folders ...string) sitecopy.Digest {
	s.t.Helper()
	description := random(100)
	root := sitecopy.Root{Description: sitecopy.RefTo(description)}
	requests := []sitecopy.Request{{Op: sitecopy.OpIndexFolder, Only: []string{"mica-repository.json"}}}
	for _, folder := range folders {
		requests = append(requests, sitecopy.Request{Op: op, Folder: folder, Key: s.key})
	}
	for _, in := range requests {
		out, _, err := s.sender.CallRepository(s.t.Context(), s.line.Repository, in)
		require.NoError(s.t, err)
		root.Groups = append(root.Groups, out.Groups...)
	}

	blob, err := root.Encode()
	require.NoError(s.t, err)
	s.own[root.Description.Digest], s.own[sitecopy.Sum(blob)] = description, blob
	return sitecopy.Sum(blob)
}

func (s *sites) commit(root sitecopy.Digest) error {
	_, _, err := s.call(sitecopy.Request{Op: sitecopy.OpCommit, Copy: sitecopy.Copy{Root: root, Kind: sitecopy.Backup, Received: time.Now()}}, nil)
	return err
}

// send transfers and commits a copy, and returns how many whole blocks have travelled.
func (s *sites) send(root sitecopy.Digest) (blocks int64) {
	s.t.Helper()
	s.sent.Store(0)
	require.NoError(s.t, sitecopy.Transfer(s.t.Context(), s, s, root, nil))
	require.NoError(s.t, s.commit(root))
	return s.sent.Load() / block
}

// wantDisk fails unless a snapshot in a copy has some content.
func (s *sites) wantDisk(root sitecopy.Digest, snapshot string, want []byte) {
	s.t.Helper()
	r, err := s.holder.Repository(s.t.Context(), sitecopy.RepositoryID("home", root))
	require.NoError(s.t, err)
	s.wantDiskIn(r, snapshot, want)
}

func (s *sites) wantDiskIn(r *repository.Repository, snapshot string, want []byte) {
	s.t.Helper()
	line, err := r.Lineage(s.key)
	require.NoError(s.t, err)
	disk, err := line.Disk(s.t.Context(), snapshot, repository.NewCache(8*block))
	require.NoError(s.t, err)
	got, err := io.ReadAll(io.NewSectionReader(disk, 0, disk.Size()))
	require.NoError(s.t, err)
	files, err := line.Files(s.t.Context(), snapshot)
	require.NoError(s.t, err)
	if !bytes.Equal(got, want) || string(files["tpm"]) != snapshot {
		s.t.Errorf("%s has other content, or its file is %q", snapshot, files["tpm"])
	}
}

func (s *sites) store() *Store { return s.holder.storeAt(s.holder.StoreDir("home")) }

// damageOf returns what a check of a snapshot in a copy finds.
func (s *sites) damageOf(root sitecopy.Digest, snapshot string) []string {
	return s.must(sitecopy.Request{Op: sitecopy.OpCheck, Ref: sitecopy.Ref{Digest: root}, Folder: snapshot, Key: s.key}).Damaged
}

// blobOf returns the file in which the store has a file of the repository.
func (s *sites) blobOf(name string) string {
	content, err := os.ReadFile(filepath.Join(s.dir, name))
	require.NoError(s.t, err)
	return s.store().blobPath(sitecopy.Sum(content))
}

func TestACopySendsOnlyChangesAndKeepsEarlierCopies(t *testing.T) {
	s := newSites(t, 12)
	first := s.snapshot("snap-1", "")
	monday := s.prepare(sitecopy.OpIndexFolder, "snap-1")
	if sent := s.send(monday); sent != 12 {
		t.Errorf("the first copy has sent %d blocks", sent)
	}

	// The sender's first snapshot expires, which deletes two of its blocks there.
	second := s.snapshot("snap-2", "snap-1", 3, 7)
	_, err := s.line.Collect(t.Context(), "snap-1", []string{"snap-2"})
	require.NoError(t, err)
	tuesday := s.prepare(sitecopy.OpIndexFolder, "snap-1", "snap-2")
	if sent := s.send(tuesday); sent != 2 {
		t.Errorf("the second copy has sent %d blocks", sent)
	}

	s.must(sitecopy.Request{Op: sitecopy.OpSweep})
	s.wantDisk(monday, "snap-1", first)
	s.wantDisk(tuesday, "snap-2", second)

	before := s.must(sitecopy.Request{Op: sitecopy.OpList}).Used
	s.must(sitecopy.Request{Op: sitecopy.OpSweep, Expired: []sitecopy.Digest{monday}})
	after := s.must(sitecopy.Request{Op: sitecopy.OpList})
	if freed := (before - after.Used) / block; freed != 2 || len(after.Copies) != 1 {
		t.Errorf("the expiry has freed %d blocks, and left %d copies", freed, len(after.Copies))
	}
	s.wantDisk(tuesday, "snap-2", second)
}

func TestAnInterruptedCopyContinuesAfterASweepAndARestart(t *testing.T) {
	s := newSites(t, 24)
	want := s.snapshot("snap-1", "")
	root := s.prepare(sitecopy.OpIndexFolder, "snap-1")

	s.failAfter = 8 * block
	if err := sitecopy.Transfer(t.Context(), s, s, root, nil); !errors.Is(err, errCut) {
		t.Fatal(err)
	}
	if err := s.commit(root); !errors.Is(err, sitecopy.ErrIncomplete) {
		t.Errorf("half a copy was committed: %v", err)
	}

	arrived := s.sent.Load() / block
	s.failAfter, s.holder = 0, &Host{Dir: s.holder.Dir}
	s.must(sitecopy.Request{Op: sitecopy.OpSweep})
	if sent := s.send(root); arrived+sent != 24 {
		t.Errorf("%d blocks had arrived, and %d were sent afterwards", arrived, sent)
	}
	s.wantDisk(root, "snap-1", want)
}

func TestTheQuotaRefusesDataAndKeepsWhatIsThere(t *testing.T) {
	s := newSites(t, 6)
	want := s.snapshot("snap-1", "")
	first := s.prepare(sitecopy.OpIndexFolder, "snap-1")

	s.quota = 4 * block
	if err := sitecopy.Transfer(t.Context(), s, s, first, nil); !errors.Is(err, sitecopy.ErrFull) || s.sent.Load() > block {
		t.Errorf("a copy that is larger than the quota: %v, after %d bytes", err, s.sent.Load())
	}

	// Each copy fits, but not both.
	s.quota = 8 * block
	s.send(first)
	s.snapshot("snap-2", "", 0, 1, 2, 3, 4, 5)
	if err := sitecopy.Transfer(t.Context(), s, s, s.prepare(sitecopy.OpIndexFolder, "snap-2"), nil); !errors.Is(err, sitecopy.ErrFull) {
		t.Errorf("a second copy: %v", err)
	}
	if used := s.must(sitecopy.Request{Op: sitecopy.OpList}).Used; used > s.quota {
		t.Errorf("%d bytes are used", used)
	}
	s.wantDisk(first, "snap-1", want)
}

func TestDamageAtTheHolderIsFoundAndRepaired(t *testing.T) {
	for _, file := range []string{"snap-1/b/0000/0002", "snap-1/manifest"} {
		s := newSites(t, 4)
		want := s.snapshot("snap-1", "")
		root := s.prepare(sitecopy.OpIndexFolder, "snap-1")
		s.send(root)
		require.NoError(t, os.WriteFile(s.blobOf(file), []byte("rot"), 0o600))

		var damaged []string
		for shard := range sitecopy.Shards {
			damaged = append(damaged, s.must(sitecopy.Request{Op: sitecopy.OpScrub, Shard: shard}).Damaged...)
		}
		if found := s.damageOf(root, "snap-1"); len(damaged) != 1 || len(found) != 1 {
			t.Errorf("%s: the scrub has found %v, and the check %v", file, damaged, found)
		}

		if sent := s.send(root); sent > 1 || len(s.damageOf(root, "snap-1")) > 0 {
			t.Errorf("%s: the repair has sent %d blocks, and left %v", file, sent, s.damageOf(root, "snap-1"))
		}
		s.wantDisk(root, "snap-1", want)
	}
}

func TestASweepDeletesNothingWhileAnIndexIsLost(t *testing.T) {
	s := newSites(t, 3)
	s.snapshot("snap-1", "")
	root := s.prepare(sitecopy.OpIndexFolder, "snap-1")
	s.send(root)
	r, err := sitecopy.ReadRoot(t.Context(), s, root)
	require.NoError(t, err)
	require.NoError(t, os.Remove(s.store().blobPath(r.Groups[len(r.Groups)-1].Index.Digest)))

	if _, _, err := s.call(sitecopy.Request{Op: sitecopy.OpSweep}, nil); err == nil {
		t.Error("the sweep has not reported the damage")
	}
	s.holder = &Host{Dir: s.holder.Dir}
	if sent := s.send(root); sent != 0 {
		t.Errorf("the repair had to send %d blocks", sent)
	}
}

func TestADamagedFileIsNotSent(t *testing.T) {
	s := newSites(t, 3)
	s.snapshot("snap-1", "")
	root := s.prepare(sitecopy.OpIndexFolder, "snap-1")
	const file = "snap-1/b/0000/0001"
	require.NoError(t, os.WriteFile(filepath.Join(s.dir, file), random(block), 0o600))

	// The first listing has the file's old digest. The failed transfer makes the next listing read the file again.
	if err := sitecopy.Transfer(t.Context(), s, s, root, nil); !errors.Is(err, sitecopy.ErrChanged) {
		t.Errorf("the transfer: %v", err)
	}
	in := sitecopy.Request{Op: sitecopy.OpIndexFolder, Folder: "snap-1", Key: s.key}
	out, _, err := s.sender.CallRepository(t.Context(), s.line.Repository, in)
	if err != nil || !slices.Equal(out.Damaged, []string{file}) {
		t.Errorf("the listing has found %v: %v", out.Damaged, err)
	}
}

func TestAMoveSendsOnlyTheBlocksOfItsSnapshot(t *testing.T) {
	s := newSites(t, 6)
	s.snapshot("snap-1", "")
	want := s.snapshot("snap-2", "snap-1", 0, 1, 2)
	s.snapshot("snap-3", "snap-2", 4)

	root := s.prepare(sitecopy.OpIndexSnapshot, "snap-2")
	if sent := s.send(root); sent != 6 {
		t.Errorf("%d blocks were sent", sent)
	}
	s.wantDisk(root, "snap-2", want)
	if len(s.damageOf(root, "snap-1")) == 0 {
		t.Error("the parent snapshot has come along")
	}
}

func TestAnExportIsARepository(t *testing.T) {
	s := newSites(t, 4)
	want := s.snapshot("snap-1", "")
	root := s.prepare(sitecopy.OpIndexFolder, "snap-1")
	s.send(root)

	// An export that fails leaves no repository, and can be continued.
	dir, lost := filepath.Join(t.TempDir(), "export"), s.blobOf("snap-1/b/0000/0003")
	require.NoError(t, os.Rename(lost, lost+".away"))
	if err := sitecopy.Export(t.Context(), s.store(), root, dir, nil); !errors.Is(err, sitecopy.ErrNotFound) {
		t.Fatal(err)
	}
	if _, err := repository.OpenExisting(t.Context(), repository.Folder(dir)); err == nil {
		t.Error("half an export is a repository")
	}
	require.NoError(t, os.Rename(lost+".away", lost))
	require.NoError(t, sitecopy.Export(t.Context(), s.store(), root, dir, nil))

	r, err := repository.Open(t.Context(), repository.Folder(dir), s.line.ID)
	require.NoError(t, err)
	s.wantDiskIn(r, "snap-1", want)
	if err := sitecopy.Export(t.Context(), s.store(), root, dir, nil); err == nil || !strings.Contains(err.Error(), "not empty") {
		t.Errorf("an export into a repository: %v", err)
	}
}

func TestASpotCheckNoticesAHolderWithoutTheData(t *testing.T) {
	s := newSites(t, 20)
	s.snapshot("snap-1", "")
	root := s.prepare(sitecopy.OpIndexFolder, "snap-1")
	s.send(root)
	if files, err := sitecopy.SpotCheck(t.Context(), s.store(), root, 0.25); err != nil || files < 4 || files > 9 {
		t.Errorf("a quarter of 20 blocks: %d files, %v", files, err)
	}

	for name, err := range s.line.Repository.Files(t.Context(), "snap-1") {
		require.NoError(t, err)
		if strings.Contains(name, "/b/") {
			require.NoError(t, os.Remove(s.blobOf(name)))
		}
	}
	if _, err := sitecopy.SpotCheck(t.Context(), s.store(), root, 0.25); !errors.Is(err, sitecopy.ErrNotFound) {
		t.Errorf("without the blocks: %v", err)
	}
}

func TestNothingIsWrittenWhileTheDiskIsNotMounted(t *testing.T) {
	s := newSites(t, 1)
	s.holder = &Host{Dir: t.TempDir()}
	disk := t.TempDir()
	dir := s.must(sitecopy.Request{Op: sitecopy.OpCreate, Dir: disk}).Dir
	require.NoError(t, os.Rename(dir, dir+".unmounted"))

	for _, op := range []sitecopy.Op{sitecopy.OpPut, sitecopy.OpList, sitecopy.OpMissing, sitecopy.OpGet, sitecopy.OpDestroy} {
		if _, _, err := s.call(sitecopy.Request{Op: op}, []byte("x")); !errors.Is(err, repository.ErrAbsent) {
			t.Errorf("%s: %v", op, err)
		}
	}
	if _, err := os.Stat(dir); err == nil {
		t.Error("the directory was created again")
	}
}

// The block server has one cache for all disks.
func TestACopyCannotReadCachedBlocksByTheirNames(t *testing.T) {
	victim, other := newSites(t, 1), newSites(t, 1)
	victim.snapshot("snap-1", "")
	want := other.snapshot("snap-1", "")
	root := other.prepare(sitecopy.OpIndexFolder, "snap-1")
	other.send(root)
	r, err := other.holder.Repository(t.Context(), sitecopy.RepositoryID("home", root))
	require.NoError(t, err)
	copied, err := r.Lineage(other.key)
	require.NoError(t, err)

	cache, got := repository.NewCache(8*block), make([]byte, 100)
	for _, line := range []*repository.Lineage{victim.line, copied} {
		disk, err := line.Disk(t.Context(), "snap-1", cache)
		require.NoError(t, err)
		_, err = disk.ReadAt(got, 0)
		require.NoError(t, err)
	}
	if !bytes.Equal(got, want[:100]) {
		t.Error("the copy has returned another repository's block")
	}
}
