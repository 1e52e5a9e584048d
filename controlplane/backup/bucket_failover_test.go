package backup

import (
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// machine is a server with a store, and the host beside it.
type machine struct {
	*realStore
	server, host, store string
}

// pair is two machines. The first one that is up leads.
type pair [2]*machine

func (p pair) leader() *machine {
	if p[0].down.Load() {
		return p[1]
	}
	return p[0]
}

func (p pair) NewStore() (string, error) { return p.leader().NewStore() }

func (p pair) Own() []objects.Store { return p.leader().Own() }

func (p pair) with(id string) *machine {
	if id == p[1].store {
		return p[1]
	}
	return p[0]
}

func (p pair) Send(id string, r *http.Request) (*http.Response, error) { return p.with(id).Send(id, r) }

func (p pair) Describe(ctx context.Context, id string) (objects.Store, error) {
	if p.with(id).down.Load() {
		return objects.Store{}, objects.Unavailable(errors.New("the server is down"))
	}
	return p.with(id).Describe(ctx, id)
}

func (p pair) Resolve(ctx context.Context, id string, _ bool) (objects.Store, error) {
	return p.Describe(ctx, id)
}

// withPair runs a test with the bucket of withBucket on the machine a, and its peer copy on b.
func withPair(t *testing.T, test func(t *testing.T, c *cloud, a, b *machine)) {
	withBucket(t, func(t *testing.T, c *cloud, own, spare *realStore) {
		hosts := c.withPeers(1)
		second, err := spare.NewStore()
		c.must(err)
		a := &machine{own, "s1", hosts[0], c.bucket().Store}
		b := &machine{spare, "s2", hosts[1], second}

		c.stop()
		c.Objects = pair{a, b}
		c.change(func(tx *store.Tx) error {
			return errors.Join(
				store.Accounts.Put(tx, &model.Account{ID: account.Account}),
				store.Servers.Put(tx, &model.Server{ID: b.server, Name: b.host, BucketStore: b.store}))
		})
		c.start()
		test(t, c, a, b)
	})
}

func (c *cloud) power(m *machine, on bool) {
	m.down.Store(!on)
	c.setUp(m.host, on)
}

func (c *cloud) failOver(m *machine, only ...string) (items []copies.Item) {
	c.t.Helper()
	c.change(func(tx *store.Tx) (err error) {
		items, err = FailOverBuckets(tx, m.server, only)
		return err
	})
	return items
}

// lose powers a machine off, and fails its bucket over.
func (c *cloud) lose(m *machine) {
	c.t.Helper()
	c.power(m, false)
	if items := c.failOver(m); len(items) != 1 || items[0].Lost() {
		c.t.Fatalf("the failover returned %+v", items)
	}
	c.wantJob("data", "")
}

// recoverKept runs `mica bucket recover data`, and returns the job's notes.
func (c *cloud) recoverKept(in BucketRequest) string {
	c.t.Helper()
	in.Bucket, in.From = "data", FromKept
	j, err := c.RestoreBucket(c.t.Context(), in)
	c.must(err)
	return strings.Join(c.wantJob(j.Bucket, "").Notes, "\n")
}

func (c *cloud) wantKeys(want string) {
	c.t.Helper()
	var keys []string
	for versions, err := range c.bucket().Histories(c.t.Context(), "") {
		c.must(err)
		keys = append(keys, versions[0].Key)
	}
	if got := strings.Join(keys, " "); got != want {
		c.t.Errorf("the bucket has the keys %q, want %q", got, want)
	}
}

func (c *cloud) wantFolders(m *machine, want int) {
	c.t.Helper()
	if got, _ := filepath.Glob(filepath.Join(m.Location.Dir, "buckets", "*")); len(got) != want {
		c.t.Errorf("%s has the buckets %q, want %d", m.server, got, want)
	}
}

func (c *cloud) wantRefusal(err error, part string) {
	c.t.Helper()
	if err == nil || !strings.Contains(err.Error(), part) {
		c.t.Errorf("got %v, want an error with %q", err, part)
	}
}

func TestFailoverKeepsTheLastWrites(t *testing.T) {
	withPair(t, func(t *testing.T, c *cloud, a, b *machine) {
		// The engine's clock is not simulated, so this version brings its own time.
		early := objects.Identity{Version: objects.NullVersion, Modified: time.Now(), ETag: `"d41d8cd98f00b204e9800998ecf8427e"`}
		c.must(c.bucket().Import(t.Context(), "deleted", objects.Transfer{Identity: early, Body: http.NoBody}, false, nil))
		c.jump(time.Hour)
		c.put("last", "only on the first server")
		c.put("a", "replaced later")
		old := c.bucket()

		c.lose(a)
		c.wantKeys("a deleted")
		c.wantObject("a", "first")
		c.put("a", "newest")
		c.must(c.call(c.bucket(), "DeleteObject", http.MethodDelete, "deleted", ""))
		_, err := c.RestoreBucket(t.Context(), BucketRequest{Bucket: "data", From: FromKept})
		c.wantRefusal(err, "is not reachable")

		// The old copy takes no more writes, and the peer copy changes its direction.
		c.power(a, true)
		c.jump(time.Hour)
		c.pass(peerRound)
		c.wantRefusal(old.Put(t.Context(), "late", nil, strings.NewReader("x"), 1), "")
		if item := copies.BucketItem(c.db.Stale(), c.bucket().Bucket); item.Peer != a.host {
			t.Errorf("the bucket's copy is %+v, want it on %s", item, a.host)
		}

		notes := c.recoverKept(BucketRequest{})
		c.wantKeys("a last")
		c.wantObject("a", "newest")
		c.wantObject("last", "only on the first server")
		if !strings.Contains(notes, "--into") || !strings.Contains(notes, "--all") {
			t.Errorf("the notes do not say what was left out: %s", notes)
		}

		c.recoverKept(BucketRequest{AllVersions: true})
		c.wantKeys("a deleted last")
		c.recoverKept(BucketRequest{Into: "before"})
		if got := c.dump("before"); !strings.Contains(got, "replaced later") {
			t.Errorf("the new bucket has %s", got)
		}

		c.must(c.DiscardKeptBuckets(t.Context(), "data"))
		c.pass(peerRound)
		c.wantFolders(a, 0)
		c.wantFolders(b, 2)
	})
}

func TestRecoveryRestoresVersionsAndLocks(t *testing.T) {
	withPair(t, func(t *testing.T, c *cloud, a, _ *machine) {
		c.change(func(tx *store.Tx) error {
			return edit(tx, store.Buckets, "data", func(b *model.Bucket) { b.Versioning, b.Lock.Enabled = model.VersioningEnabled, true })
		})
		c.put("held", "1")
		c.put("retained", "1")
		c.jump(time.Hour)

		until := objects.FormatTime(time.Now().Add(100 * time.Hour))
		retention := "<Retention><Mode>COMPLIANCE</Mode><RetainUntilDate>" + until + "</RetainUntilDate></Retention>"
		c.must(c.call(c.bucket(), "PutObjectRetention", http.MethodPut, "retained", retention))
		c.must(c.call(c.bucket(), "PutObjectLegalHold", http.MethodPut, "held", "<LegalHold><Status>ON</Status></LegalHold>"))
		c.put("a", "second")
		c.must(c.call(c.bucket(), "DeleteObject", http.MethodDelete, "a", ""))
		want := c.dump("data")

		c.lose(a)
		c.wantObject("a", "first")
		c.power(a, true)
		c.wantRefusal(c.DiscardKeptBuckets(t.Context(), "data"), "Object Lock")

		c.recoverKept(BucketRequest{})
		c.wantDump("data", want)
		c.must(c.DiscardKeptBuckets(t.Context(), "data"))
	})
}

// startOnlyJobs begins a term in which a job reaches a store before the loop of the kept copies does.
func (c *cloud) startOnlyJobs() {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { reconcile.Runner{DB: c.DB, Log: c.Log}.Run(ctx, c.bucketJobLoop()) })

	c.stop = func() {
		cancel()
		running.Wait()
	}
}

// Each way back writes under the ID that the kept copy had.
func TestReturnToTheOldStoreLeavesTheKeptCopyAlone(t *testing.T) {
	ways := map[string]func(c *cloud, a, b *machine){
		"move": func(c *cloud, a, _ *machine) {
			c.move(a.store)
			c.wantJob("data", "")
		},
		"canceled move": func(c *cloud, a, _ *machine) {
			c.stop()
			c.move(a.store)
			c.must(c.CancelBucketJob(c.t.Context(), "data"))
			c.startOnlyJobs()
			c.wantJob("data", "canceled")
		},
		"failover": func(c *cloud, _, b *machine) {
			c.lose(b)
		},
	}
	for name, goBack := range ways {
		t.Run(name, func(t *testing.T) {
			withPair(t, func(t *testing.T, c *cloud, a, b *machine) {
				c.put("last", "only on the first server")
				c.lose(a)
				c.put("new", "x")

				c.setUp(a.host, true)
				c.jump(time.Hour)

				c.stop()
				c.power(a, true)
				c.startOnlyJobs()
				goBack(c, a, b)
				c.wantKeys("a new")
				c.recoverKept(BucketRequest{})
				c.wantKeys("a last new")
			})
		})
	}
}

func TestFailoverUsesTheNewestCopy(t *testing.T) {
	withPair(t, func(t *testing.T, c *cloud, a, _ *machine) {
		c.put("a", "only in the backup")
		c.on(Settings{})
		promised := copies.BucketItem(c.db.Stale(), c.bucket().Bucket)

		c.power(a, false)
		if items := c.failOver(a); promised.Backup == "" || !slices.Equal(items, []copies.Item{promised}) {
			t.Fatalf("the failover returned %+v, and the promise was %+v", items, promised)
		}
		c.wantJob("data", "")
		c.wantObject("a", "only in the backup")
	})
}

func TestBucketsThatStay(t *testing.T) {
	withPair(t, func(t *testing.T, c *cloud, a, b *machine) {
		c.stop()
		wantStay := func(why string, only ...string) {
			t.Helper()
			before := c.db.Stale().Version()
			if items := c.failOver(a, only...); len(items) != 1 || !items[0].Lost() || c.db.Stale().Version() != before {
				t.Errorf("%s: the failover returned %+v, or changed the state", why, items)
			}
		}
		setWitness := func(is bool) {
			c.change(func(tx *store.Tx) error {
				return edit(tx, store.Servers, b.server, func(s *model.Server) { s.Witness = is })
			})
		}

		wantStay("it is not wanted", "other")
		setWitness(true)
		wantStay("only a witness remains")
		setWitness(false)
		c.setUp(b.host, false)
		wantStay("the host with its copy is down")
		c.setUp(b.host, true)
		c.change(func(tx *store.Tx) error { return editCopies(tx, noteRemoving) })
		wantStay("it has no copy")
	})
}

func TestAbandonedFailoverReturnsTheBucket(t *testing.T) {
	for _, why := range []string{"canceled", "no object could be restored"} {
		t.Run(why, func(t *testing.T) {
			withPair(t, func(t *testing.T, c *cloud, a, b *machine) {
				c.put("last", "x")
				c.power(a, false)
				if why != "canceled" {
					for name := range c.blobsIn(b.host, "peer-copies") {
						c.must(os.Remove(c.place(b.host + "/peer-copies/" + name)))
					}
				}

				c.stop()
				c.failOver(a)
				c.setUp(b.host, why != "canceled") // the job waits for the host with the copy
				c.start()
				c.pass(peerRound)
				if why == "canceled" {
					if _, err := c.bucket().Status(t.Context()); !apierr.Is(err, "ServiceUnavailable") {
						t.Errorf("the unfinished copy answers with %v", err)
					}
					c.must(c.CancelBucketJob(t.Context(), "data"))
				}
				c.wantJob("data", why)

				c.power(a, true)
				c.pass(peerRound)
				c.put("more", "x")
				c.wantKeys("a last more")
				c.wantFolders(b, 0)
			})
		})
	}
}

// The leader is lost after its k-th request to the new store, for every k.
func TestFailoverSurvivesTheLossOfTheLeaderAtEachStep(t *testing.T) {
	withPair(t, func(t *testing.T, c *cloud, from, to *machine) {
		want := c.dump("data")

		for k, finished := int32(1), false; !finished; k++ {
			c.stop()
			c.power(from, false)
			c.failOver(from)

			var requests atomic.Int32
			to.after.Store(new(func(*objects.Ticket) error {
				if requests.Add(1) < k {
					return nil
				}
				return errors.New("the answer was lost")
			}))
			c.start()
			c.pass(time.Second)
			c.stop()
			finished = !store.BucketJobs.Get(c.db.Stale(), "data").Active()
			to.after.Store(nil)

			c.start()
			c.wantJob("data", "")
			c.wantDump("data", want)

			c.power(from, true)
			c.must(c.DiscardKeptBuckets(t.Context(), "data"))
			c.jump(time.Hour)
			c.wantFolders(from, 0)
			c.wantFolders(to, 1)
			from, to = to, from
		}
	})
}

func TestFailoverReplacesAMove(t *testing.T) {
	withPair(t, func(t *testing.T, c *cloud, a, b *machine) {
		c.put("moved", "newer than the peer copy")
		a.after.Store(new(func(ticket *objects.Ticket) error {
			a.down.Store(ticket.Operation == "CloseBucket")
			return nil
		}))
		c.move(b.store)
		c.pass(5 * time.Second)

		c.lose(a)
		c.wantKeys("a")
		c.recoverKept(BucketRequest{})
		c.wantKeys("a moved")
	})
}

func TestKeptCopyEndsWithItsAccount(t *testing.T) {
	withPair(t, func(t *testing.T, c *cloud, a, _ *machine) {
		c.lose(a)
		c.change(func(tx *store.Tx) error { return store.Buckets.Delete(tx, "data") })
		c.power(a, true)
		c.pass(peerRound)
		c.wantFolders(a, 1)

		c.change(func(tx *store.Tx) error { return store.Accounts.Delete(tx, account.Account) })
		c.pass(peerRound)
		c.wantFolders(a, 0)
		if n := store.KeptBuckets.Len(c.db.Stale()); n > 0 {
			t.Errorf("%d rows are left", n)
		}
	})
}
