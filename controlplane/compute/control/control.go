// Package control has the leader's loops for instances, hosts and networks. They do what is due because time passes. The
// effects of a request or of a host's report are written in its own transaction instead.
package control

import (
	"context"
	"errors"
	"iter"
	"log/slog"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Control has the loops that keep instances, hosts and networks in order.
type Control struct {
	DB  store.DB
	Log *slog.Logger
	// Ensure makes what every account is to have; it is run at the start and now and then.
	Ensure func(tx *store.Tx) error
	// Fenced reports whether the marked guests of a host have ended for certain, as it has
	// not been heard for its lease and more; nil is never.
	Fenced func(host string) bool
	// Placement is the operator's policy for the hosts.
	Placement scheduler.Policy
}

// retryAfter is how long an instance waits for its turn or for capacity.
const retryAfter = time.Second

// Loops returns the loops. Those over instances and boots scan rarely and rely on hints, because there may be a million.
func (c *Control) Loops() []reconcile.Loop {
	soon := backoff.Between(100*time.Millisecond, 5*time.Second)
	return []reconcile.Loop{
		{Name: "instance", Keys: c.instances, Do: c.instance, Hint: hintInstance, Interval: time.Minute, Workers: 4,
			Account: store.Instances.Account, Urgent: true},
		{Name: "accounts", Keys: reconcile.One, Do: c.ensure, Interval: 10 * time.Second, Backoff: backoff.Between(50*time.Millisecond, 5*time.Second)},
		{Name: "client tokens", Keys: reconcile.One, Do: forgetTokens, Interval: 10 * time.Minute, Timeout: time.Minute},
		{Name: "recovery", Keys: c.lost, Do: c.recover, Backoff: soon},
		{Name: "migration", Keys: migrations, Do: c.migration, Hint: hintMigration, Interval: time.Minute, Backoff: soon},
		{Name: "drain", Keys: draining, Do: c.evacuate, Backoff: soon},
		{Name: "hosts", Keys: reconcile.One, Do: c.index, Interval: 2 * time.Second},
		{Name: "capacity reservation", Keys: reconcile.Rows(store.CapacityReservations, nil),
			Do: when("TendReservation", lifecycle.ReservationDue, func(tx *store.Tx, id string, _ time.Time) error {
				return lifecycle.ReconcileReservation(tx, c.Placement, id)
			})},
		{Name: "NAT gateway", Keys: reconcile.Rows(store.NATGateways, nil), Do: reconcileNAT},
		{Name: "instance connect endpoint", Keys: reconcile.Rows(store.ConnectEndpoints, nil), Do: reconcileNAT},
		{Name: "load balancer node", Keys: reconcile.Rows(store.BalancerNodes, nil), Do: reconcileNAT},
		{Name: "VPC endpoint node", Keys: reconcile.Rows(store.EndpointNodes, nil), Do: reconcileNAT},
		{Name: "Client VPN target network", Keys: reconcile.Rows(store.ClientVPNNodes, nil), Do: reconcileNAT},
		{Name: "mount target", Keys: reconcile.Rows(store.MountTargets, nil), Do: reconcileNAT},
		{Name: "file system", Keys: reconcile.Rows(store.FileSystems, nil), Do: c.fileSystem},
		{Name: "target", Keys: reconcile.Rows(store.Targets, nil), Hint: hintTarget, Interval: time.Minute,
			Do: when("ForgetTarget", always(balancing.Drained), func(tx *store.Tx, id string, _ time.Time) error { return balancing.TargetGone(tx, id) })},
		{Name: "VPC peering", Keys: reconcile.Rows(store.Peerings, nil),
			Do: when("TendPeering", always(lifecycle.PeeringDue), func(tx *store.Tx, id string, _ time.Time) error { return lifecycle.ReconcilePeering(tx, id) })},
		{Name: "recycle bin", Keys: func(v store.View) iter.Seq[string] { return lifecycle.Binned(v) }, Do: when("EmptyRecycleBin", always(lifecycle.LeavesBin), lifecycle.EmptyBin), Interval: 6 * time.Second},
		{Name: "snapshot upload", Keys: uploads, Do: when("AbandonUpload", always(lifecycle.UploadDue), lifecycle.AbandonUpload), Interval: 6 * time.Second},
	}
}

var reconcileNAT = when("TendNATGateway", lifecycle.NATDue, func(tx *store.Tx, id string, _ time.Time) error { return lifecycle.ReconcileNAT(tx, id) })

// when makes a loop's Do of one update that is due at a time; zero is never.
func when(action string, due func(r store.Reader, id string, now time.Time) time.Time, do func(tx *store.Tx, id string, now time.Time) error) func(context.Context, store.DB, string, time.Time) (time.Duration, error) {
	return func(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
		at := due(db.Stale(), id, now)
		if at.IsZero() {
			return 0, nil
		}
		if wait := at.Sub(now); wait > 0 {
			return min(wait, time.Hour), nil
		}
		return 0, db.Update(ctx, store.Meta{Action: action, Actor: "control"}, func(tx *store.Tx) error { return do(tx, id, now) })
	}
}

// always is for what is due at a time that does not depend on the present one.
func always(due func(store.Reader, string) time.Time) func(store.Reader, string, time.Time) time.Time {
	return func(r store.Reader, id string, _ time.Time) time.Time { return due(r, id) }
}

func hintInstance(v store.View, w store.Write, hint func(string)) {
	if _, i, _ := store.Instances.In(w); i != nil {
		hint(i.ID)
	}
	if _, b, _ := store.Boots.In(w); b != nil {
		hint(b.Instance)
	}
	if was, is, _ := store.Hosts.In(w); was != nil && is == nil {
		for b := range store.BootsByHost.All(v, was.ID) {
			hint(b.Instance)
		}
	}
}

func hintTarget(_ store.View, w store.Write, hint func(string)) {
	if _, t, _ := store.Targets.In(w); t != nil {
		hint(t.ID)
	}
}

func hintMigration(_ store.View, w store.Write, hint func(string)) {
	if _, b, _ := store.Boots.In(w); b != nil && b.Incoming() {
		hint(b.ID)
	}
}

// instances yields the instances that time changes.
func (c *Control) instances(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		now := v.Now()
		for i := range store.Instances.List(v) {
			if waits(v, i) || !lifecycle.DueAt(v, i.ID, now).IsZero() {
				if !yield(i.ID) {
					return
				}
			}
		}
	}
}

// waits reports whether an instance is to be started again when it is its turn.
func waits(v store.View, i *model.Instance) bool {
	b := lifecycle.Boot(v, i)
	return b != nil && b.Waits() && b.Phase < model.PhaseEnded && i.Effective() == model.WantRunning
}

// instance settles one instance, if it is due.
func (c *Control) instance(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	due := lifecycle.DueAt(v, id, now)
	if i := store.Instances.Get(v, id); i != nil && waits(v, i) && (due.IsZero() || due.Sub(now) > retryAfter) {
		return retryAfter, nil // it waits for other instances, and their progress does not change its row
	}
	if due.IsZero() {
		return 0, nil
	}
	if wait := due.Sub(now); wait > 0 {
		return min(wait, time.Hour), nil
	}
	again := false
	err := db.Update(ctx, store.Meta{Action: "Settle", Actor: "control"}, func(tx *store.Tx) (err error) {
		if err := lifecycle.PlaceAnew(tx, id, c.Placement); err != nil {
			return err
		}
		again, err = lifecycle.SettleAt(tx, id, now)
		return err
	})
	if err == nil && again {
		return time.Millisecond, nil
	}
	return retryAfter, err // what could not be done, for want of room, is tried again
}

// forgetAtOnce bounds how many client tokens one update forgets.
const forgetAtOnce = 1000

// forgetTokens deletes the client tokens that are older than a day. There is one for nearly each launch of that day, so
// they are searched outside the update, where they hold nobody up.
func forgetTokens(ctx context.Context, db store.DB, _ string, now time.Time) (time.Duration, error) {
	const life = 24 * time.Hour
	var old []string
	for t := range store.ClientTokens.List(db.Stale()) {
		if now.Sub(t.At) > life {
			old = append(old, strings.Clone(t.ID)) // without the rest of its row
		}
	}
	for some := range slices.Chunk(old, forgetAtOnce) {
		err := db.Update(ctx, store.Meta{Action: "ForgetClientTokens", Actor: "control"}, func(tx *store.Tx) error {
			for _, id := range some {
				if t := store.ClientTokens.Get(tx, id); t != nil && tx.Now().Sub(t.At) > life { // else it was used again
					if err := store.ClientTokens.Delete(tx, id); err != nil {
						return err
					}
				}
			}
			return nil
		})
		if err != nil {
			return 0, err
		}
	}
	return 0, nil
}

func (c *Control) ensure(ctx context.Context, db store.DB, _ string, _ time.Time) (time.Duration, error) {
	return 0, db.Update(ctx, store.Meta{Action: "EnsureAccounts", Actor: "control"}, func(tx *store.Tx) error {
		if err := errors.Join(lifecycle.ForgetReleased(tx), lifecycle.ForgetTasks(tx)); err != nil {
			return err
		}
		return c.Ensure(tx)
	})
}

// RootAccount makes the operator's own account and its access key, from the
// configuration. A changed secret takes effect; other keys stay. A key that was ended, or that another
// takes the place of, stays as it is.
func RootAccount(tx *store.Tx, account, key, secret string) error {
	if store.Accounts.Get(tx, account) == nil {
		if err := store.Accounts.Put(tx, &model.Account{ID: account, Name: "root", Created: tx.Now()}); err != nil {
			return err
		}
	}
	row := model.AccessKey{ID: key, Secret: secret, Account: account, User: "root", Created: tx.Now()}
	if old := store.AccessKeys.Get(tx, key); old != nil {
		if (old.Secret == secret && old.Account == account) || old.Ended || !old.Until.IsZero() {
			return nil
		}
		row.Created = old.Created
	}
	return store.AccessKeys.Put(tx, &row)
}
