package backup

import (
	"crypto/rand"
	"errors"
	"io"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/backupkey"
)

func TestMain(m *testing.M) {
	objectstest.Main()
	os.Exit(m.Run())
}

// realStore is a real engine that can be down, and counts reads.
type realStore struct {
	*objectstest.Outside
	down  atomic.Bool
	reads atomic.Int32
	// after, if set, sees each request that the engine has answered, and can lose the answer.
	after atomic.Pointer[func(*objects.Ticket) error]
}

func newRealStore(t *testing.T) *realStore { return &realStore{Outside: objectstest.NewOutside(t)} }

func (s *realStore) Send(id string, r *http.Request) (resp *http.Response, err error) {
	if s.down.Load() {
		return nil, errors.New("the store is down")
	}
	ticket, _ := objects.ParseTicket(r.Header.Get(objects.HeaderTicket))
	if ticket.Operation == "GetObject" {
		s.reads.Add(1)
	}
	resp, err = s.Outside.Send(id, r)
	if after := s.after.Load(); after != nil && err == nil {
		err = (*after)(ticket)
	}
	return resp, err
}

// withBucket runs a test with the bucket "data", whose object "a" is "first". spare is an unused store.
func withBucket(t *testing.T, test func(t *testing.T, c *cloud, own, spare *realStore)) {
	own, spare := newRealStore(t), newRealStore(t)
	simulated(t, func(t *testing.T, c *cloud) {
		c.Objects = own
		id, err := own.NewStore()
		c.must(err)
		c.change(func(tx *store.Tx) error {
			return store.Buckets.Put(tx, &model.Bucket{Name: "data", Owned: account, Store: id, ID: objects.NewBucketID(id, account.Account)})
		})
		c.must(c.bucket().Create(t.Context()))
		c.put("a", "first")
		test(t, c, own, spare)
	})
}

func (c *cloud) bucket() objects.Bucket {
	return objects.Bucket{Bucket: store.Buckets.Get(c.db.Stale(), "data"), Stores: c.Objects}
}

func (c *cloud) put(key, content string) {
	c.t.Helper()
	c.must(c.bucket().Put(c.t.Context(), key, nil, strings.NewReader(content), int64(len(content))))
}

func (c *cloud) wantObject(key, want string) {
	c.t.Helper()
	resp, err := c.bucket().Get(c.t.Context(), key, "")
	c.must(err)
	defer resp.Body.Close()
	if got, _ := io.ReadAll(resp.Body); string(got) != want {
		c.t.Errorf("%s is %q, want %q", key, got, want)
	}
}

// restoredInto runs a restore to its end, with a change of the leader on the way.
func (c *cloud) restoredInto(to *realStore, src *Source, o RestoreOptions) (*cloud, *RestorePlan) {
	c.t.Helper()
	c.stop()
	plan, err := src.Plan(c.t.Context())
	c.must(err)
	c.must(plan.Apply(c.t.Context(), o))
	n := newCloud(c.t, c.dir, plan.DB(), to)
	n.jump(time.Second)
	if n.Progress().BucketsLeft != 1 || n.Progress().Done {
		c.t.Errorf("without a host the progress is %+v", n.Progress())
	}
	n.addHost(zoneA)
	n.wantDisks(nil)
	return n, plan
}

// packs returns the paths of the bucket's packs in a backup.
func (c *cloud) packs(b *model.Backup) (paths []string) {
	p, a := Plan(c.db.Stale()), b.Buckets[c.bucket().StableID()]
	m, err := archive.Open(c.t.Context(), c.main(p).folder(backupkey.Key(p.Key), a.Folder), a.Manifest)
	c.must(err)
	for name := range m.Packs {
		paths = append(paths, a.Folder+"/"+name)
	}
	return paths
}

func (c *cloud) wantBlobs(place string, want int) {
	c.t.Helper()
	names := slices.DeleteFunc(slices.Collect(maps.Keys(c.files(place))), func(name string) bool { return !strings.HasPrefix(name, "bucket-") })
	if len(names) != want {
		c.t.Errorf("%s has the blobs %q, want %d", place, names, want)
	}
}

func TestBucketsAreCopiedRestoredAndExpired(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, spare *realStore) {
		c.on(Settings{Keep: 1})
		secret := rand.Text()
		c.put(secret, secret)
		wantState(t, c.backUp(), model.BackupComplete)
		if n := own.reads.Load(); n != 2 {
			t.Errorf("two objects were read %d times", n)
		}
		c.wantBlobs("main", 4) // a manifest, a page and two packs
		c.must(c.CopyTo(t.Context(), Settings{Place: c.place("copy")}))
		for name, content := range c.files("copy") {
			if strings.Contains(name+content, secret) {
				t.Errorf("%s is not sealed", name)
			}
		}
		src := c.source()
		src.Place = c.place("copy")
		n, _ := c.restoredInto(spare, src, RestoreOptions{})
		n.wantObject("a", "first")
		n.wantObject(secret, secret)
		n.stop()

		c.start()
		c.change(func(tx *store.Tx) error { return store.Buckets.Delete(tx, "data") })
		c.backUp()
		c.wantBlobs("main", 0)
		c.backUp()
		c.wantBlobs("copy", 0)
	})
}

func TestBucketsInASurvivingStore(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		c.on(Settings{})
		c.put("a", "newer")
		trial, _ := c.restoredInto(own, c.source(), RestoreOptions{Trial: true})
		trial.wantObject("a", "first")
		trial.put("a", "only in the trial")
		n, _ := c.restoredInto(own, c.source(), RestoreOptions{})
		n.wantObject("a", "newer")
	})
}

// The removal of the only server with a bucket leaves the bucket without a store.
func TestBucketOfARemovedServer(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		c.on(Settings{})
		c.put("a", "newer")
		c.must(own.Erase())
		c.change(func(tx *store.Tx) error {
			return edit(tx, store.Buckets, "data", func(b *model.Bucket) { b.ID, b.Store = b.StableID(), "" })
		})
		c.pass(time.Minute)
		c.wantObject("a", "first")
		if b := c.backUp(); b.State != model.BackupComplete || !c.Progress().Done {
			t.Errorf("the next backup is %s, and the progress %+v", b.State, c.Progress())
		}
	})
}

func TestBucketsThatCannotBeSaved(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		first := c.on(Settings{Keep: 1})
		own.down.Store(true)
		wantState(t, c.backUp(), model.BackupIncomplete)
		c.wantProblem("bucket data: cannot read the list of objects: the store is down")
		c.packs(first) // it has not expired

		// A deposed leader must not prune while a backup is open, and the next leader finishes that backup.
		c.jump(24 * time.Hour)
		p := Plan(c.db.Stale())
		folder := c.main(p).folder(backupkey.Key(p.Key), first.Buckets[c.bucket().StableID()].Folder)
		_, err := folder.Put(t.Context(), []byte("a pack that no manifest names yet"))
		c.must(errors.Join(err, c.pruneFolder(t.Context(), folder)))
		c.wantBlobs("main", 4)
		own.down.Store(false)
		c.jump(time.Second)
		c.wantProblem("")
		c.wantBlobs("main", 3)

		c.change(func(tx *store.Tx) error {
			return edit(tx, store.Hosts, c.firstHost().ID, func(h *model.Host) { h.Features = []string{model.FeatureBackups} })
		})
		wantState(t, c.backUp(), model.BackupIncomplete)
		c.wantProblem("upgrade an agent")
		c.addHost(zoneA)
		wantState(t, c.backUp(), model.BackupComplete)
	})
}

func TestBucketsWithDamage(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, _, spare *realStore) {
		first := c.on(Settings{})
		c.put("b", "second")
		c.backUp()
		c.flip("main", c.packs(first)[0])
		_, err := c.Verify(t.Context(), "")
		wantError(t, err, "bucket data")
		c.pass(5 * time.Second)
		c.wantProblem(first.ID + " is damaged") // it shares the pack

		n, plan := c.restoredInto(spare, c.source(), RestoreOptions{Trial: true})
		n.wantObject("b", "second")
		if missing := strings.Join(n.Progress().Missing, "\n"); len(plan.Lost) != 1 || !strings.Contains(missing, `bucket data: "a"`) {
			t.Errorf("the plan has lost %q, and the restore %q", plan.Lost, missing)
		}

		c.start()
		c.backUp()
		c.wantProblem("")
		c.put("a", "damaged again")
		last := c.backUp().Buckets[c.bucket().StableID()]
		c.flip("main", last.Folder, last.Manifest)
		n, _ = c.restoredInto(spare, c.source(), RestoreOptions{})
		n.wantObject("a", "first")
	})
}
