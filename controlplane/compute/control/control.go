// Package control contains the leader's background loops for instances, hosts and networks. They do the work that
// becomes due as time passes, such as timeouts, retries and recovery. The immediate effects of an API request or a
// host's report are written in the transaction of that request or report instead.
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
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Control provides the background loops for instances, hosts and networks.
type Control struct {
	DB  store.DB
	Log *slog.Logger
	// EnsureAccounts creates the default resources that every account must have. It runs at startup, and then
	// periodically.
	EnsureAccounts func(tx *store.Tx) error
	// Fenced reports whether a host has been silent for so long that it has certainly ended its recoverable guests. If
	// Fenced is nil, no host is considered fenced.
	Fenced func(host string) bool
	// Placement is the operator's policy for choosing hosts.
	Placement scheduler.Policy
}

// retryAfter is the delay before a loop checks again on work that is waiting, for example for free capacity.
const retryAfter = time.Second

// Loops returns the loops. There may be a million instances, so the loops for instances and migrations scan all rows
// only rarely. Their Hint functions tell them which keys a write affects.
func (c *Control) Loops() []reconcile.Loop {
	soon := backoff.Between(100*time.Millisecond, 5*time.Second)
	return []reconcile.Loop{
		{Name: "instance", Keys: c.instancesWithWork, Do: c.reconcileInstance, Hint: hintInstance, Interval: time.Minute, Workers: 4,
			Account: store.Instances.Account, Urgent: true},
		{Name: "accounts", Keys: reconcile.One, Do: c.maintainAccounts, Interval: 10 * time.Second, Backoff: backoff.Between(50*time.Millisecond, 5*time.Second)},
		{Name: "client tokens", Keys: reconcile.One, Do: deleteExpiredTokens, Interval: 10 * time.Minute, Timeout: time.Minute},
		{Name: "recovery", Keys: c.lostInstances, Do: c.recoverInstance, Backoff: soon},
		{Name: "migration", Keys: incomingBoots, Do: c.reconcileMigration, Hint: hintMigration, Interval: time.Minute, Backoff: soon},
		{Name: "drain", Keys: drainingHosts, Do: c.evacuate, Backoff: soon},
		{Name: "hosts", Keys: reconcile.One, Do: c.reconcileHosts, Interval: 2 * time.Second},
		{Name: "capacity reservation", Keys: reconcile.Rows(store.CapacityReservations, nil),
			Do: whenDue("TendReservation", lifecycle.ReservationDue, func(tx *store.Tx, id string, _ time.Time) error {
				return lifecycle.ReconcileReservation(tx, c.Placement, id)
			})},
		{Name: "NAT gateway", Keys: reconcile.Rows(store.NATGateways, nil), Do: reconcileNetworkNode},
		{Name: "instance connect endpoint", Keys: reconcile.Rows(store.ConnectEndpoints, nil), Do: reconcileNetworkNode},
		{Name: "load balancer node", Keys: reconcile.Rows(store.BalancerNodes, nil), Do: reconcileNetworkNode},
		{Name: "VPC endpoint node", Keys: reconcile.Rows(store.EndpointNodes, nil), Do: reconcileNetworkNode},
		{Name: "Client VPN target network", Keys: reconcile.Rows(store.ClientVPNNodes, nil), Do: reconcileNetworkNode},
		{Name: "router box", Keys: reconcile.Rows(store.RouterBoxes, nil),
			Do: whenDue("MoveRouterBox", routerbox.Due, func(tx *store.Tx, id string, _ time.Time) error { return routerbox.Sync(tx, id) })},
		{Name: "mount target", Keys: reconcile.Rows(store.MountTargets, nil), Do: reconcileNetworkNode},
		{Name: "file system", Keys: reconcile.Rows(store.FileSystems, nil), Do: c.reconcileFileSystem},
		{Name: "target", Keys: reconcile.Rows(store.Targets, nil), Hint: hintTarget, Interval: time.Minute,
			Do: whenDue("ForgetTarget", ignoreNow(balancing.Drained), func(tx *store.Tx, id string, _ time.Time) error { return balancing.TargetGone(tx, id) })},
		{Name: "VPC peering", Keys: reconcile.Rows(store.Peerings, nil),
			Do: whenDue("TendPeering", ignoreNow(lifecycle.PeeringDue), func(tx *store.Tx, id string, _ time.Time) error { return lifecycle.ReconcilePeering(tx, id) })},
		{Name: "recycle bin", Keys: func(v store.View) iter.Seq[string] { return lifecycle.RecycleBinIDs(v) }, Do: whenDue("EmptyRecycleBin", ignoreNow(lifecycle.BinExpiry), lifecycle.DeleteExpiredFromBin), Interval: 6 * time.Second},
		{Name: "snapshot upload", Keys: openUploads, Do: whenDue("AbandonUpload", ignoreNow(lifecycle.UploadDue), lifecycle.AbandonUpload), Interval: 6 * time.Second},
	}
}

// reconcileNetworkNode does the work that is due for a NAT gateway, a load balancer node or a similar service in a VPC.
var reconcileNetworkNode = whenDue("TendNATGateway", lifecycle.NetworkNodeDue, func(tx *store.Tx, id string, _ time.Time) error { return lifecycle.ReconcileNetworkNode(tx, id) })

// whenDue builds a loop's Do function. That function waits until the time that due returns, and then runs do in a
// transaction. The zero time means that there is nothing to do.
func whenDue(action string, due func(r store.Reader, id string, now time.Time) time.Time, do func(tx *store.Tx, id string, now time.Time) error) func(context.Context, store.DB, string, time.Time) (time.Duration, error) {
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

// ignoreNow adapts a function that does not need the current time, so that it can be passed to whenDue.
func ignoreNow(due func(store.Reader, string) time.Time) func(store.Reader, string, time.Time) time.Time {
	return func(r store.Reader, id string, _ time.Time) time.Time { return due(r, id) }
}

// hintInstance passes to hint the instances that a write affects, including the instances of a host that is deleted,
// or whose memory pressure changes.
func hintInstance(v store.View, w store.Write, hint func(string)) {
	if _, i, _ := store.Instances.In(w); i != nil {
		hint(i.ID)
	}
	if _, b, _ := store.Boots.In(w); b != nil {
		hint(b.Instance)
	}
	if was, is, _ := store.Hosts.In(w); was != nil && (is == nil || is.MemoryPressure != was.MemoryPressure) {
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

// instancesWithWork yields the instances that have a deadline or are queued to start.
func (c *Control) instancesWithWork(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		now := v.Now()
		for i := range store.Instances.List(v) {
			if isQueued(v, i) || !lifecycle.DueAt(v, i.ID, now).IsZero() {
				if !yield(i.ID) {
					return
				}
			}
		}
	}
}

// isQueued reports whether an instance should run, but is waiting in a queue for its turn or for capacity.
func isQueued(v store.View, i *model.Instance) bool {
	b := lifecycle.Boot(v, i)
	return b != nil && b.Waits() && b.Phase < model.PhaseEnded && i.Effective() == model.WantRunning
}

// reconcileInstance advances an instance's lifecycle, if a step is due. It returns the delay until the next check.
func (c *Control) reconcileInstance(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	due := lifecycle.DueAt(v, id, now)
	if i := store.Instances.Get(v, id); i != nil && isQueued(v, i) && (due.IsZero() || due.Sub(now) > retryAfter) {
		return retryAfter, nil // poll, because the instances ahead in the queue do not change this row
	}

	if due.IsZero() {
		return 0, nil
	}
	if wait := due.Sub(now); wait > 0 {
		return min(wait, time.Hour), nil
	}

	again := false
	err := db.Update(ctx, store.Meta{Action: "Settle", Actor: "control"}, func(tx *store.Tx) (err error) {
		if err := lifecycle.Reschedule(tx, id, c.Placement); err != nil {
			return err
		}
		again, err = lifecycle.SettleAt(tx, id, now)
		return err
	})

	if err == nil && again {
		return time.Millisecond, nil
	}
	return retryAfter, err // check again, because a step may have lacked capacity
}

// tokenBatchSize limits how many client tokens one transaction deletes.
const tokenBatchSize = 1000

// deleteExpiredTokens deletes the client tokens that are older than a day. A client token makes an API request
// idempotent. Nearly every launch has a token, so the search runs outside the transaction, where it does not block
// other writes.
func deleteExpiredTokens(ctx context.Context, db store.DB, _ string, now time.Time) (time.Duration, error) {
	const life = 24 * time.Hour
	var old []string
	for t := range store.ClientTokens.List(db.Stale()) {
		if now.Sub(t.At) > life {
			old = append(old, strings.Clone(t.ID)) // copy the ID, so that the rest of the row can be freed
		}
	}

	for some := range slices.Chunk(old, tokenBatchSize) {
		err := db.Update(ctx, store.Meta{Action: "ForgetClientTokens", Actor: "control"}, func(tx *store.Tx) error {
			for _, id := range some {
				// Otherwise the token was reused meanwhile.
				if t := store.ClientTokens.Get(tx, id); t != nil && tx.Now().Sub(t.At) > life {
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

// maintainAccounts deletes expired Dedicated Hosts and finished tasks, and runs EnsureAccounts.
func (c *Control) maintainAccounts(ctx context.Context, db store.DB, _ string, _ time.Time) (time.Duration, error) {
	return 0, db.Update(ctx, store.Meta{Action: "EnsureAccounts", Actor: "control"}, func(tx *store.Tx) error {
		if err := errors.Join(lifecycle.ForgetReleased(tx), lifecycle.ForgetTasks(tx)); err != nil {
			return err
		}
		return c.EnsureAccounts(tx)
	})
}

// EnsureRootAccount creates the operator's account and its access key from the server's configuration. It updates the
// key if the secret has changed, and keeps the account's other keys. It does not change a key that was deleted or is
// being replaced.
func EnsureRootAccount(tx *store.Tx, account, key, secret string) error {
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
