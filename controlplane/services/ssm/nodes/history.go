package nodes

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"maps"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The history of an account in a region is limited by age, as at AWS, and also by size.
const (
	keepFor             = 30 * 24 * time.Hour
	keptCommands        = 1000
	keptInvocations     = 10_000
	keptSessions        = 1000
	keptAutomations     = 1000
	keptAutomationBytes = 16 << 20
	keptOpenings        = 100 // of each window
)

// unfinished and finished return an owner's prefixes in the indexes "ended".
func unfinished(o model.Owned) string { return store.Key("no", o.Account, o.Region, "") }
func finished(o model.Owned) string   { return store.Key("yes", o.Account, o.Region, "") }

// historyLoop deletes old commands, sessions and automations. Its keys are ownerKeys.
func historyLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "ssm-history", Interval: time.Hour,
		Keys: func(v store.View) iter.Seq[string] {
			owners := map[string]bool{}
			for cmd := range store.Commands.List(v) {
				owners[ownerKey(cmd.Owned)] = true
			}
			for row := range store.SSMSessions.List(v) {
				owners[ownerKey(row.Owned)] = true
			}
			for row := range store.Automations.List(v) {
				owners[ownerKey(row.Owned)] = true
			}
			return maps.Keys(owners)
		},
		Do: func(ctx context.Context, db store.DB, key string, now time.Time) (time.Duration, error) {
			var o model.Owned
			o.Account, o.Region, _ = strings.Cut(key, store.Key("", ""))
			return 0, db.Update(ctx, store.Meta{Action: "ssm:ExpireHistory"}, func(tx *store.Tx) error {
				return errors.Join(pruneCommands(tx, o, now), pruneSessions(tx, o, now), pruneAutomations(tx, o, now))
			})
		},
	}
}

func pruneCommands(tx *store.Tx, o model.Owned, now time.Time) (err error) {
	for cmd := range store.CommandsByEnded.Prefix(tx, finished(o)) {
		if now.Sub(cmd.Ended) < keepFor && store.CommandsByEnded.Count(tx, finished(o)) <= keptCommands &&
			store.InvocationsByOwner.Count(tx, ownerKey(o)) <= keptInvocations {
			break
		}
		for inv := range invocations(tx, cmd.ID) {
			for _, step := range inv.Steps {
				err = cmp.Or(err, store.StepOutputs.Delete(tx, store.Key(inv.ID, step.Name)))
			}
			err = cmp.Or(err, store.Invocations.Delete(tx, inv.ID))
		}
		err = cmp.Or(err, store.Commands.Delete(tx, cmd.ID))
	}
	return err
}

func pruneSessions(tx *store.Tx, o model.Owned, now time.Time) (err error) {
	for row := range store.SSMSessionsByEnded.Prefix(tx, finished(o)) {
		if now.Sub(row.Ended) < keepFor && store.SSMSessionsByEnded.Count(tx, finished(o)) <= keptSessions {
			break
		}
		err = cmp.Or(err, store.SSMSessions.Delete(tx, row.ID))
	}
	return err
}

func pruneAutomations(tx *store.Tx, o model.Owned, now time.Time) (err error) {
	for row := range store.AutomationsByEnded.Prefix(tx, finished(o)) {
		if now.Sub(row.Ended) < keepFor && store.AutomationsByEnded.Count(tx, finished(o)) <= keptAutomations &&
			store.Automations.Bytes(tx, o.Account) <= keptAutomationBytes {
			break
		}
		err = cmp.Or(err, store.Automations.Delete(tx, row.ID))
	}
	return err
}
