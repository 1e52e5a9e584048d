package accounts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/failpoint"
)

const (
	defaultBatch = 200
	// A removal that waits for hosts looks again after a tenth of the time that it has taken so far, within these limits.
	minPause, maxPause = 100 * time.Millisecond, 5 * time.Second
)

// Remover carries out deletions and resets on the leader. It keeps nothing in memory.
type Remover struct {
	// Objects reaches the stores of S3 objects.
	Objects objects.Stores
	// EnsureAccount creates the default VPCs and the organization's access role of an account that was reset.
	EnsureAccount func(tx *store.Tx, account string) error
	// Batch limits the resources that one transaction changes, and the objects that one Step deletes. Zero is 200.
	Batch int
}

// Loop returns the control loop, whose keys are the accounts that are being deleted or reset.
func (r *Remover) Loop() reconcile.Loop {
	return reconcile.Loop{Name: "account removal", Keys: removing, Hint: hintAccount, Do: r.Step, Interval: 10 * time.Minute, Workers: 4, Timeout: time.Minute}
}

func removing(v store.View) iter.Seq[string] {
	return reconcile.Where(store.Accounts, store.Accounts.List(v), func(a *model.Account) bool { return a.Removing() })
}

func hintAccount(_ store.View, w store.Write, hint func(string)) {
	if was, is, _ := store.Accounts.In(w); is.Removing() && !was.Removing() {
		hint(is.ID)
	}
}

// Step does one batch of an account's removal. It returns when to call it again, or zero if the removal is complete.
func (r *Remover) Step(ctx context.Context, db store.DB, account string, now time.Time) (time.Duration, error) {
	var busy bool
	size := store.AccountBytes(db.Stale(), account)
	err := update(ctx, db, account, func(tx *store.Tx, a *model.Account) (err error) {
		busy, err = r.removeRows(tx, a)
		return err
	})
	failpoint.Hit("accounts.batch")
	v := db.Stale()
	a := store.Accounts.Get(v, account)
	if !a.Removing() {
		return 0, err
	}
	if b := store.BucketsByAccount.First(v, account); b != nil && err == nil && !busy {
		busy, err = true, r.removeBucket(ctx, db, b)
	}
	if problem := problemOf(err); problem != a.Removal.Problem {
		err = errors.Join(err, update(ctx, db, account, func(tx *store.Tx, a *model.Account) error {
			a.Removal.Problem = problem
			return store.Accounts.Put(tx, a)
		}))
	}
	if busy && size-store.AccountBytes(v, account) >= batchBytes {
		return afterLargeBatch, err
	}
	if busy {
		return time.Millisecond, err
	}
	return min(max(now.Sub(a.Removal.Began)/10, minPause), maxPause), err
}

// afterLargeBatch gives the other loops and the garbage collector time to release a batch's rows.
const afterLargeBatch = 100 * time.Millisecond

// update runs a transaction with a copy of an account's row, if the account is still being removed.
func update(ctx context.Context, db store.DB, account string, fn func(*store.Tx, *model.Account) error) error {
	return db.Update(ctx, store.Meta{Action: "RemoveAccountResources", Actor: "control"}, func(tx *store.Tx) error {
		if a := store.Accounts.Get(tx, account); a.Removing() {
			return fn(tx, new(*a))
		}
		return nil
	})
}

func problemOf(err error) string {
	if err == nil {
		return ""
	}
	return fmt.Sprintf("%.500s", err)
}

// removeRows runs one pass, and reports whether its batch was full.
func (r *Remover) removeRows(tx *store.Tx, a *model.Account) (full bool, err error) {
	awaited := a.Removal.Snapshots
	p := &pass{Tx: tx, account: a, left: cmp.Or(r.Batch, defaultBatch)}
	switch done, err := p.run(); {
	case err != nil:
		return false, err
	case done:
		return false, r.finish(tx, a)
	case !slices.Equal(awaited, a.Removal.Snapshots):
		return p.full, store.Accounts.Put(tx, a)
	}
	return p.full, nil
}

// finish ends a removal, in the transaction that found nothing else left. Until now, DefaultNetworks has kept the leader
// from creating new default VPCs, and ClassMembers has kept the account's class from being removed.
func (r *Remover) finish(tx *store.Tx, a *model.Account) error {
	if err := deleteNow(tx, store.DefaultNetworks, store.DefaultNetworks.Prefix(tx, a.ID)); err != nil {
		return err
	}
	if !a.Removal.Reset {
		return errors.Join(forgetGrants(tx, a.ID), org.RemoveAccount(tx, a.ID),
			store.ClassMembers.Delete(tx, a.ID), store.Accounts.Delete(tx, a.ID))
	}
	fresh := &model.Account{
		ID: a.ID, Name: a.Name, Alias: a.Alias, Created: a.Created, Limited: a.Limited, QuotaSchema: a.QuotaSchema,
		Suspension: a.Suspension, LastReset: tx.Now(),
	}
	return errors.Join(store.Accounts.Put(tx, fresh), r.EnsureAccount(tx, a.ID))
}

// removeBucket deletes a batch of a bucket's objects. Once the bucket is empty, it deletes the bucket and then its row.
func (r *Remover) removeBucket(ctx context.Context, db store.DB, b *model.Bucket) error {
	gone, err := r.emptyBucket(ctx, objects.Bucket{Bucket: b, Stores: r.Objects})
	switch {
	case apierr.Is(err, "NoSuchBucket"): // an earlier attempt deleted the bucket but not its row
	case err != nil:
		return fmt.Errorf("delete the bucket %s: %w", b.Name, err)
	case !gone:
		return nil
	}
	return update(ctx, db, b.Account, func(tx *store.Tx, _ *model.Account) error {
		if now := store.Buckets.Get(tx, b.Name); now == nil || now.ID != b.ID {
			return nil
		}
		return store.Buckets.Delete(tx, b.Name)
	})
}

// emptyBucket deletes a batch of versions and uploads. If none is left, it removes the bucket from its store.
func (r *Remover) emptyBucket(ctx context.Context, b objects.Bucket) (gone bool, err error) {
	left := cmp.Or(r.Batch, defaultBatch)
	for history, err := range b.Histories(ctx, "") {
		if err != nil {
			return false, err
		}
		for _, v := range slices.Backward(history) {
			deletion := objects.ForVersion("DeleteObject", http.MethodDelete, v.Key, v.ID)
			deletion.Force = true // otherwise a user could keep the operator's disk for a hundred years
			_, err := b.Call(ctx, deletion, nil)
			left--
			if err != nil || left == 0 {
				return false, err
			}
		}
	}
	uploads, err := b.Uploads(ctx)
	if err != nil {
		return false, err
	}
	for _, u := range uploads {
		err := b.Abort(ctx, u)
		left--
		if err != nil || left == 0 {
			return false, err
		}
	}
	return true, b.Remove(ctx)
}

// forgetGrants removes an account from the classes that it teaches and from single sign-on. A later account can have its ID.
func forgetGrants(tx *store.Tx, account string) error {
	for _, class := range slices.Collect(store.Classes.List(tx)) {
		if n := slices.Index(class.Teachers, account); n >= 0 {
			next := *class
			next.Teachers = slices.Delete(slices.Clone(class.Teachers), n, n+1)
			if err := store.Classes.Put(tx, &next); err != nil {
				return err
			}
		}
	}

	opens := func(g model.SignOnGroup) bool { return g.Account == account }
	sso := store.SingleSignOn.Get(tx, model.SingleSignOnID)
	if sso == nil || !slices.ContainsFunc(sso.Groups, opens) {
		return nil
	}
	next := *sso
	next.Groups = slices.DeleteFunc(slices.Clone(sso.Groups), opens)
	return store.SingleSignOn.Put(tx, &next)
}
