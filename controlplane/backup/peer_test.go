package backup

import (
	"bytes"
	"context"
	"crypto/rand"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	repo "github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/proto/agentpb"
)

// peerCommand answers the commands that only peer copies use.
func (c *cloud) peerCommand(ctx context.Context, host string, cmd *agentpb.Command) (proto.Message, error) {
	own, err := c.places[host].Repository(ctx)
	c.must(err)
	for _, folder := range cmd.GetRemoveSnapshots().GetFolders() {
		c.must(own.Remove(ctx, folder))
	}
	in := cmd.GetHoldSnapshots()
	if in == nil {
		return nil, nil
	}

	var other *repo.Repository
	if in.From != nil {
		other, err = c.places[in.From.Host].Repository(ctx)
		c.must(err)
	}
	if c.failing[host] != "" {
		own = own.WithWriteCheck(func() error { return repo.ErrFull })
	}
	return snapshot.Hold(ctx, own, other, in)
}

// withPeers adds hosts, and turns peer copies on. The first host is also the server's machine, and earlier hosts have more space.
func (c *cloud) withPeers(more int) []string {
	hosts := []string{c.firstHost().ID}
	for range more {
		hosts = append(hosts, c.addHost(zoneA))
	}
	for n, id := range hosts {
		r, err := repo.Open(c.t.Context(), repo.Folder(c.place(id+"/peer-copies")), "")
		c.must(err)
		c.change(func(tx *store.Tx) error {
			return edit(tx, store.Hosts, id, func(h *model.Host) {
				h.PeerCopies, h.LastRepository, h.Migration, h.FreeMiB = r.ID, h.Repository, id+":7444", 100-n
			})
		})
	}

	c.change(func(tx *store.Tx) error {
		return store.Servers.Put(tx, &model.Server{ID: "s1", Name: hosts[0], BucketStore: ptr.Val(store.Buckets.Get(tx, "data")).Store})
	})
	c.setPeerCopies(true)
	return hosts
}

// peerRound is longer than a scan of the loops.
const peerRound = 20 * time.Second

func (c *cloud) setPeerCopies(on bool) {
	c.change(func(tx *store.Tx) error { return SetPeerCopies(tx, account, PeerSettings{Enabled: on}) })
	c.pass(peerRound)
}

func (c *cloud) snapshotOf(volume string) string {
	var s *model.Snapshot
	c.change(func(tx *store.Tx) (err error) {
		s, err = lifecycle.BeginSnapshot(tx, store.Volumes.Get(tx, volume), model.Snapshot{Owned: account})
		return err
	})
	c.pass(peerRound)
	return s.ID
}

func (c *cloud) deleteSnapshot(id string) {
	c.change(func(tx *store.Tx) error { return lifecycle.DeleteSnapshot(tx, store.Snapshots.Get(tx, id)) })
	c.pass(peerRound)
}

// blobsIn returns the files of a host's repository without its ID.
func (c *cloud) blobsIn(host, directory string) map[string]string {
	all := c.files(host + "/" + directory)
	delete(all, "mica-repository.json")
	return all
}

func (c *cloud) wantSnapshotsOn(host string, want map[string]string) {
	c.t.Helper()
	if got := c.blobsIn(host, "snapshots"); !maps.Equal(got, want) {
		c.t.Fatalf("%s has %q, want %q with the same content", host, slices.Sorted(maps.Keys(got)), slices.Sorted(maps.Keys(want)))
	}
}

// blockOf returns the name of one of a snapshot's own blocks.
func (c *cloud) blockOf(host, snapshot string, n int) string {
	names := slices.Sorted(maps.Keys(c.blobsIn(host, "snapshots")))
	return slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, snapshot+"/b/") })[n]
}

func (c *cloud) wantPeerProblem(part string) {
	c.t.Helper()
	if got := strings.Join(c.PeerStatus(c.t.Context()).Problems(), "\n"); !strings.Contains(got, part) || (part == "" && got != "") {
		c.t.Errorf("the problems are %q, want %q", got, part)
	}
}

func TestPeerFreesTheBlocksOfDeletedSnapshots(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		h := c.withPeers(1)
		volume := c.addVolume(h[0])
		first := c.snapshotOf(volume)
		c.write(volume, 0)
		second := c.snapshotOf(volume)
		c.wantSnapshotsOn(h[1], c.blobsIn(h[0], "snapshots"))

		c.deleteSnapshot(first)
		c.wantSnapshotsOn(h[1], c.blobsIn(h[0], "snapshots"))
		c.deleteSnapshot(second)
		c.wantSnapshotsOn(h[1], nil)

		c.setPeerCopies(false)
		if store.PeerCopies.Len(c.db.Stale())+len(c.blobsIn(h[1], "peer-copies")) > 0 {
			t.Error("rows or states are left")
		}
	})
}

func TestSnapshotAndPeerCopyRepairEachOther(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		h := c.withPeers(1)
		id := c.snapshotOf(c.addVolume(h[0]))
		intact, a, b := c.blobsIn(h[0], "snapshots"), c.blockOf(h[0], id, 0), c.blockOf(h[0], id, 1)
		c.flip(h[0], "snapshots", a)
		c.must(os.Remove(c.place(h[0] + "/snapshots/" + id + "/manifest")))
		c.flip(h[1], "snapshots", b)
		c.jump(peerVerifyPeriod)
		c.wantSnapshotsOn(h[0], intact)
		c.wantSnapshotsOn(h[1], intact)
		if repairs := c.PeerStatus(t.Context()).Repairs(); len(repairs) != 1 {
			t.Errorf("the repairs are %q", repairs)
		}

		c.flip(h[0], "snapshots", a)
		c.flip(h[1], "snapshots", a)
		c.jump(peerVerifyPeriod)
		if !strings.Contains(store.Snapshots.Get(c.db.Stale(), id).Damage, a) {
			t.Error("a block is damaged on both hosts, and its snapshot does not say so")
		}
		c.pass(peerRound)
		c.wantPeerProblem("no intact copy of " + id)
		c.deleteSnapshot(id)
		c.wantPeerProblem("")
		c.wantSnapshotsOn(h[1], nil)
	})
}

func TestPeerIsReplacedWhenDownForLong(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		h := c.withPeers(2)
		c.snapshotOf(c.addVolume(h[0]))
		c.setUp(h[1], false)
		c.jump(peerPatience / 2)
		c.wantSnapshotsOn(h[2], nil)
		c.wantPeerProblem("its peer is down")

		c.jump(peerPatience)
		c.setUp(h[1], true)
		c.pass(peerRound)
		c.wantSnapshotsOn(h[2], c.blobsIn(h[0], "snapshots"))
		c.wantSnapshotsOn(h[1], nil)
		c.wantPeerProblem("")
	})
}

// The peer is full when the second snapshot is made, so only the first outlives its host.
func TestOnlyCopiedSnapshotsOutliveTheirHost(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		h := c.withPeers(1)
		volume := c.addVolume(h[0])
		first, copied := c.snapshotOf(volume), c.disks[volume]
		c.failing[h[1]] = "full"
		c.write(volume, 0)
		second := c.snapshotOf(volume)
		c.wantPeerProblem(repo.ErrFull.Error())

		c.setUp(h[0], false)
		c.setPeerCopies(false) // it must not delete a last copy
		c.jump(time.Hour)
		c.change(func(tx *store.Tx) error {
			named, err := lifecycle.RemoveLost(tx, h[0], c.Placement)
			if len(named) != 2 || named[0].Snapshot != first || named[1].ID != second {
				t.Errorf("the removal names %+v", named)
			}
			return err
		})
		c.pass(peerRound)

		v := c.db.Stale()
		if store.Snapshots.Get(v, second).Usable() || !bytes.Equal(c.disks[volume], copied) || !bytes.Equal(c.read(h[1], store.Snapshots.Get(v, first)), copied) {
			t.Error("the second snapshot is still usable, or the first has not survived")
		}
	})
}

func TestFullPeerIsReplaced(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		h := c.withPeers(2)
		volume := c.addVolume(h[0])
		c.snapshotOf(volume)
		c.failing[h[1]] = "full"
		c.write(volume, 0)
		c.snapshotOf(volume)
		c.pass(peerRound)
		c.wantSnapshotsOn(h[2], c.blobsIn(h[0], "snapshots"))
		c.wantSnapshotsOn(h[1], nil)
	})
}

func TestBucketReturnsFromItsPeerCopy(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		h := c.withPeers(1)
		if n := len(c.blobsIn(h[0], "peer-copies")); n > 0 {
			t.Errorf("the server's own machine has %d blobs", n)
		}
		if lost := copies.Without(c.db.Stale(), copies.Machine{Server: "s1", Host: h[1]}); len(lost) != 1 || !lost[0].Lost() {
			t.Errorf("losing the server together with its peer costs %+v", lost)
		}
		c.on(Settings{})
		c.put("a", "newer than the backup")
		c.jump(5 * time.Minute)
		for name := range c.blobsIn(h[1], "peer-copies") {
			if !strings.Contains(name, "/head-") {
				c.flip(h[1], "peer-copies", name)
			}
		}
		c.change(VerifyPeerCopies)
		c.pass(peerRound)

		// While the peer is down, the empty bucket must not count as restored.
		c.must(own.Erase())
		c.setUp(h[1], false)
		c.change(func(tx *store.Tx) error {
			return edit(tx, store.Buckets, "data", func(b *model.Bucket) { b.ID, b.Store = b.StableID(), "" })
		})
		c.jump(time.Hour)
		if c.Progress().BucketsLeft != 1 {
			t.Errorf("the progress is %+v", c.Progress())
		}
		c.setUp(h[1], true)
		c.pass(peerRound)
		c.wantObject("a", "newer than the backup")

		c.change(func(tx *store.Tx) error { return store.Buckets.Delete(tx, "data") })
		c.pass(peerRound)
		c.wantBlobs(h[1]+"/peer-copies", 0)
	})
}

func TestBucketOfALostStoreIsRestoredWithoutBackups(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		c.withPeers(1)
		own.Kill()
		entries, err := os.ReadDir(own.Location.Dir)
		c.must(err)
		for _, e := range entries {
			if e.IsDir() {
				c.must(os.RemoveAll(filepath.Join(own.Location.Dir, e.Name())))
			}
		}
		c.jump(time.Hour)
		c.wantPeerProblem("bucket data")

		_, err = c.RestoreBucket(t.Context(), BucketRequest{Bucket: "data"})
		c.must(err)
		c.pass(peerRound)
		c.wantObject("a", "first")
	})
}

func TestRestoredStateIsOlderThanThePeerCopies(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, _, spare *realStore) {
		h := c.withPeers(1)
		deleted := c.snapshotOf(c.addVolume(h[0]))
		c.pass(peerRound)
		c.must(os.CopyFS(c.place("old"), os.DirFS(c.place(h[1]+"/peer-copies"))))
		c.deleteSnapshot(deleted)
		c.put("a", "newer than the state")
		c.jump(5 * time.Minute)
		c.stop()

		src := &Source{Call: snapshot.Caller{}.Call, Place: c.place("old"), Key: backupkey.Key(planRow(c.db.Stale()).Key), Open: openSaved}
		if _, err := src.Plan(t.Context()); !strings.Contains(text(err), "--keep-hosts") {
			t.Errorf("restoring all volumes from a peer: %v", err)
		}
		src.KeepHosts = true
		plan, err := src.Plan(t.Context())
		c.must(err)
		c.must(plan.Apply(t.Context(), RestoreOptions{}))
		c.db, c.DB, c.Objects = plan.DB(), plan.DB(), spare
		c.start()
		c.pass(peerRound)

		c.wantObject("a", "newer than the state")
		if p := c.Progress(); !p.Done || len(p.Missing) > 0 || store.Snapshots.Get(c.db.Stale(), deleted).Usable() {
			t.Errorf("the deleted snapshot is usable, or the restore has not ended well: %+v", p)
		}
	})
}

func TestPeerCopyOfADamagedBucketIsKept(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		content := strings.Repeat(rand.Text(), 1<<14)
		c.put("large", content)
		h := c.withPeers(1)
		c.must(filepath.WalkDir(own.Location.Dir, func(path string, _ os.DirEntry, err error) error {
			if b, _ := os.ReadFile(path); bytes.Contains(b, []byte(content[:100])) {
				return os.Remove(path)
			}
			return err
		}))
		_, err := c.bucket().Scrub(t.Context(), 0)
		c.must(err)

		c.setPeerCopies(false)
		c.wantPeerProblem("the copy is kept")
		_, err = c.RestoreBucket(t.Context(), BucketRequest{Bucket: "data"})
		c.must(err)
		c.pass(peerRound)
		c.wantObject("large", content)
		c.wantBlobs(h[1]+"/peer-copies", 0)
	})
}
