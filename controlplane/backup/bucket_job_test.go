package backup

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func (c *cloud) setVersioning(status string) {
	c.change(func(tx *store.Tx) error {
		return edit(tx, store.Buckets, "data", func(b *model.Bucket) { b.Versioning = status })
	})
}

func (c *cloud) call(b objects.Bucket, operation, method, key, body string) error {
	r := objects.ForVersion(operation, method, key, "")
	r.Body, r.Length = strings.NewReader(body), int64(len(body))
	_, err := b.Call(c.t.Context(), r, nil)
	return err
}

// dump describes all versions of a bucket.
func (c *cloud) dump(name string) (text string) {
	c.t.Helper()
	b := c.client(store.Buckets.Get(c.db.Stale(), name))
	for versions, err := range b.Histories(c.t.Context(), "") {
		c.must(err)
		for _, v := range versions {
			text += fmt.Sprintln(v)
			if !v.DeleteMarker {
				t, err := b.Export(c.t.Context(), v.Key, v.ID)
				c.must(err)
				content, _ := io.ReadAll(t.Body)
				tags, err := b.ObjectTags(c.t.Context(), v.Key, v.ID)
				c.must(err)
				text += fmt.Sprintf("%.20q %v %v\n", content, t.Header, tags)
			}
		}
	}
	return text
}

func (c *cloud) wantDump(name, want string) {
	c.t.Helper()
	if got := c.dump(name); got != want {
		c.t.Errorf("%s has\n%s\nwant\n%s", name, got, want)
	}
}

func (c *cloud) move(to string) {
	c.t.Helper()
	_, err := c.MoveBucket(c.t.Context(), MoveRequest{Bucket: "data", To: to})
	c.must(err)
}

// wantJob waits for a job to end, with an error that contains a text, or without any.
func (c *cloud) wantJob(name, failure string) *model.BucketJob {
	c.t.Helper()
	for n := 0; n < 120 && store.BucketJobs.Get(c.db.Stale(), name).Active(); n++ {
		c.pass(time.Second)
	}
	j := store.BucketJobs.Get(c.db.Stale(), name)
	if j.Active() || !strings.Contains(j.Error, failure) || (failure == "" && j.Error != "") {
		c.t.Fatalf("the job is %+v, want the error %q", j, failure)
	}
	return j
}

// wantOnlyIn checks that exactly one store has the bucket.
func (c *cloud) wantOnlyIn(own *realStore, dir string) {
	c.t.Helper()
	first, _ := filepath.Glob(filepath.Join(own.Location.Dir, "buckets", "*"))
	second, _ := filepath.Glob(filepath.Join(own.Second, "buckets", "*"))
	if got, want := strings.Join(append(first, second...), " "), filepath.Join(dir, "buckets", c.bucket().ID); got != want {
		c.t.Errorf("the stores have %s, want %s", got, want)
	}
}

// The leader is lost after its k-th request, for every k. The stores are in turn the source and the target.
func TestMoveSurvivesTheLossOfTheLeaderAtEachStep(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		c.setVersioning(model.VersioningEnabled)
		c.put("a", "second")
		c.must(c.call(c.bucket(), "DeleteObject", http.MethodDelete, "a", ""))

		for k, finished := int32(1), false; !finished; k++ {
			c.put("k", fmt.Sprint(k))
			for versions := range c.bucket().Histories(t.Context(), "k") {
				for _, v := range versions[1:] {
					_, err := c.bucket().Call(t.Context(), objects.ForVersion("DeleteObject", http.MethodDelete, "k", v.ID), nil)
					c.must(err)
				}
			}
			want, to := c.dump("data"), []string{own.Location.Dir, own.Second}[k%2]
			c.stop()
			c.move(to)

			var requests atomic.Int32
			own.after.Store(new(func(*objects.Ticket) error {
				if requests.Add(1) < k {
					return nil
				}
				own.down.Store(true)
				return errors.New("the answer was lost")
			}))
			c.start()
			c.pass(5 * time.Second)
			c.stop()
			finished = !own.down.Swap(false)
			own.after.Store(nil)

			c.start()
			c.wantJob("data", "")
			c.wantDump("data", want)
			c.wantOnlyIn(own, to)
		}
	})
}

func TestMoveKeepsEveryAcknowledgedWrite(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		c.put("deleted", "x")
		old := c.bucket() // the view of a server that does not learn of the move
		c.stop()
		c.move(own.Second)

		// Clients write after the first pass has copied everything, and during the last pass.
		var want string
		var once sync.Once
		var refused atomic.Int32
		own.after.Store(new(func(ticket *objects.Ticket) error {
			switch {
			case ticket.Operation == "PutObject" && ticket.Epoch != 0:
				once.Do(func() {
					c.put("late", "x")
					c.must(c.call(old, "DeleteObject", http.MethodDelete, "deleted", ""))
				})
			case ticket.Operation == "GetChanges" && want != "":
				if err := c.call(old, "PutObject", http.MethodPut, "lost", "x"); !apierr.Is(err, "SlowDown") {
					t.Errorf("a write during the last pass: %v", err)
				}
				refused.Add(1)
			}
			return nil
		}))
		c.Objects = beforeClose{own, old.Store, sync.OnceFunc(func() {
			c.must(c.call(old, "PutObjectTagging", http.MethodPut, "a", "<Tagging><TagSet><Tag><Key>k</Key><Value>v w</Value></Tag></TagSet></Tagging>"))
			c.put("last", "x")
			want = c.dump("data")
		})}
		c.start()
		c.wantJob("data", "")
		c.wantDump("data", want)
		if refused.Load() == 0 {
			t.Error("no write was tried during the last pass")
		}
		c.put("after", "x")

		// A deposed leader can neither write to the new copy, nor close or delete it.
		deposed := c.bucket()
		deposed.Epoch = 1
		for _, err := range []error{c.call(deposed, "DeleteObject", http.MethodDelete, "after", ""), deposed.SetFence(t.Context(), true), deposed.Purge(t.Context())} {
			if !apierr.Is(err, "Superseded") {
				t.Errorf("a deposed leader got %v", err)
			}
		}
	})
}

// beforeClose runs a function just before a move closes a bucket in a store.
type beforeClose struct {
	*realStore
	store string
	do    func()
}

func (s beforeClose) Send(id string, r *http.Request) (*http.Response, error) {
	if ticket, _ := objects.ParseTicket(r.Header.Get(objects.HeaderTicket)); ticket.Operation == "CloseBucket" && id == s.store {
		s.do()
	}
	return s.realStore.Send(id, r)
}

func TestMoveIsCanceled(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		c.stop()
		c.move(own.Second)
		_, err := c.MoveBucket(t.Context(), MoveRequest{Bucket: "data", To: own.Second})
		wantError(t, err, "is in progress")

		var closed atomic.Int32
		own.after.Store(new(func(ticket *objects.Ticket) error {
			if ticket.Operation == "CloseBucket" && closed.Add(1) == 2 { // the source, after the target
				c.must(c.CancelBucketJob(t.Context(), "data"))
			}
			return nil
		}))
		c.start()
		c.wantJob("data", "canceled")
		c.wantOnlyIn(own, own.Location.Dir)
		c.put("b", "the bucket is open again")
	})
}

// The saved state names the old store, and the bucket has survived in the new one.
func TestCloudIsRestoredAfterAMove(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		first := c.on(Settings{})
		c.move(own.Second)
		c.wantJob("data", "")
		c.put("a", "newer")
		src := c.source()
		src.From = first.ID
		n, _ := c.restoredInto(own, src, RestoreOptions{})
		n.wantObject("a", "newer")
	})
}

func (c *cloud) restoreBucket(in BucketRequest, failure string) *model.BucketJob {
	c.t.Helper()
	in.Bucket = "data"
	j, err := c.RestoreBucket(c.t.Context(), in)
	c.must(err)
	return c.wantJob(j.Bucket, failure)
}

func TestOneBucketIsRestored(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, own, _ *realStore) {
		c.change(func(tx *store.Tx) error { return store.Accounts.Put(tx, &model.Account{ID: account.Account}) })
		large := strings.Repeat("large", 10_000)
		c.put("dir/large", large)
		c.put("dir/small", "x")
		c.on(Settings{})
		saved, dir := c.dump("data"), filepath.Join(own.Location.Dir, "buckets", c.bucket().ID)

		c.must(c.call(c.bucket(), "DeleteObject", http.MethodDelete, "a", ""))
		c.must(c.call(c.bucket(), "DeleteObject", http.MethodDelete, "dir/small", ""))
		if j := c.restoreBucket(BucketRequest{Prefix: "dir/"}, ""); j.Versions != 1 {
			t.Errorf("the prefix got %d versions", j.Versions)
		}

		damage := func() {
			files, _ := filepath.Glob(filepath.Join(dir, "data", "*", "*"))
			c.must(os.WriteFile(files[0], []byte(strings.ToUpper(large)+"1234"), 0o600))
			_, err := c.bucket().Scrub(t.Context(), 0)
			c.must(err)
		}
		damage()
		_, err := c.MoveBucket(t.Context(), MoveRequest{Bucket: "data", To: own.Second})
		wantError(t, err, "damaged data")
		c.restoreBucket(BucketRequest{}, "")
		c.wantDump("data", saved)

		c.put("dir/large", large+"!")
		damage()
		c.restoreBucket(BucketRequest{}, "the backup lacks that version")

		for _, index := range []string{"", "too short", strings.Repeat("garbage", 10_000)} {
			own.Kill()
			c.must(os.WriteFile(filepath.Join(dir, "index"), []byte(index), 0o600))
			_, err = c.RestoreBucket(t.Context(), BucketRequest{Bucket: "data"})
			wantError(t, err, "--new-index")
			c.restoreBucket(BucketRequest{NewIndex: true}, "")
			c.wantDump("data", saved)
		}
		own.Kill()
		c.must(os.Remove(filepath.Join(dir, "index")))
		c.restoreBucket(BucketRequest{NewIndex: true}, "")
		c.wantDump("data", saved)
		own.Kill()
		c.must(os.RemoveAll(dir))
		c.restoreBucket(BucketRequest{}, "")
		c.wantDump("data", saved)

		c.restoreBucket(BucketRequest{Into: "copy"}, "")
		c.wantDump("copy", saved)

		// Another account has taken the name, and then deletes its bucket.
		c.change(func(tx *store.Tx) error {
			return edit(tx, store.Buckets, "data", func(b *model.Bucket) { b.Account = "999999999999" })
		})
		_, err = c.RestoreBucket(t.Context(), BucketRequest{Bucket: "data"})
		wantError(t, err, "belongs to the account 999999999999")
		c.change(func(tx *store.Tx) error { return store.Buckets.Delete(tx, "data") })
		c.restoreBucket(BucketRequest{}, "")
		c.wantDump("data", saved)
	})
}

func TestRestoreOfABucketExplainsItself(t *testing.T) {
	withBucket(t, func(t *testing.T, c *cloud, _, _ *realStore) {
		setOwner := func(a model.Account) { c.change(func(tx *store.Tx) error { return store.Accounts.Put(tx, &a) }) }
		setOwner(model.Account{ID: account.Account})
		c.on(Settings{})
		for want, in := range map[string]BucketRequest{
			"already has these objects": {Prefix: "a"},
			`begins with "b"`:           {Prefix: "b"},
			"--new-index has no effect": {NewIndex: true},
		} {
			if j := c.restoreBucket(in, ""); j.Versions != 0 || !strings.Contains(fmt.Sprint(j.Notes), want) {
				t.Errorf("the job is %+v, want the note %q", j, want)
			}
		}

		wantRefusal := func(into, want string) {
			t.Helper()
			_, err := c.RestoreBucket(t.Context(), BucketRequest{Bucket: "data", Into: into, DryRun: true})
			wantError(t, err, want)
		}
		suspended := model.Account{ID: account.Account}
		suspended.Suspension.Since = time.Now()
		setOwner(suspended)
		wantRefusal("copy", "mica account resume")

		// The account is deleted, and another account takes the bucket's name.
		c.change(func(tx *store.Tx) error {
			return errors.Join(store.Accounts.Delete(tx, account.Account),
				edit(tx, store.Buckets, "data", func(b *model.Bucket) { b.Account = "999999999999" }))
		})
		wantRefusal("", "--trial")
		wantRefusal("copy", "--trial")
	})
}
