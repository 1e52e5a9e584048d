package nodes

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// associationDelivery is short, because an unfinished execution holds up the association's next one.
const associationDelivery = 10 * time.Minute

// associationLoop starts the executions of associations. An execution is a command.
func (s *service) associationLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "ssm-associations", Do: s.associate, Interval: 15 * time.Second, Account: store.SSMAssociations.Account,
		Keys: func(v store.View) iter.Seq[string] {
			return keysOf(store.SSMAssociations.List(v), func(a *model.SSMAssociation) string { return a.ID })
		},
		Hint: func(_ store.View, w store.Write, hint func(string)) {
			if _, a, _ := store.SSMAssociations.In(w); a != nil {
				hint(a.ID)
			}
		},
	}
}

// dueTargets returns the instances on which an association must run now, and whether its scheduled time has come.
// Between scheduled runs, it runs on each online target that has no result. a may be nil.
func dueTargets(r store.Reader, a *model.SSMAssociation, now time.Time) (instances []string, scheduled bool) {
	if a == nil {
		return nil, false
	}
	scheduled = !a.Due.IsZero() && !now.Before(a.Due)
	if last := store.Commands.Get(r, a.Command); (last != nil && last.Ended.IsZero()) || (!scheduled && a.OnlyOnSchedule) {
		return nil, false
	}
	return slices.DeleteFunc(selected(r, a.Owned, a.RunRequest), func(id string) bool {
		n := store.ManagedNodes.Get(r, id)
		return n == nil || n.Owned != a.Owned || n.Problem != "" || (!scheduled && store.AssociationResults.Get(r, store.Key(a.ID, id)) != nil)
	}), scheduled
}

func (s *service) associate(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v, meta := db.Stale(), store.Meta{Action: "ssm:RunAssociation", Actor: id}
	if instances, scheduled := dueTargets(v, store.SSMAssociations.Get(v, id), now); len(instances) == 0 && !scheduled {
		return 0, nil
	}
	err := db.Update(ctx, meta, func(tx *store.Tx) error { return s.execute(ctx, tx, id, now) })
	refusal, ok := errors.AsType[*apierr.Error](err)
	if !ok {
		return 0, err
	}
	return 0, db.Update(ctx, meta, func(tx *store.Tx) error {
		a, problem := store.SSMAssociations.Get(tx, id), note("%s", refusal.Message)
		if a == nil || (a.Problem == problem && !a.OnlyOnSchedule) {
			return nil
		}
		next := *a
		next.Problem = problem
		if next.OnlyOnSchedule { // a retry would run outside the chosen time
			next.Due, _ = nextRun(a.Schedule, now)
		}
		return store.SSMAssociations.Put(tx, &next)
	})
}

// execute starts an execution with the current permissions of the user who saved the association.
func (s *service) execute(ctx context.Context, tx *store.Tx, id string, now time.Time) error {
	a := store.SSMAssociations.Get(tx, id)
	instances, scheduled := dueTargets(tx, a, now)
	if len(instances) == 0 && !scheduled {
		return nil
	}
	c, err := s.env.ActOnInputs(ctx, tx, a.Owned, a.ActsFor, associationARN(a))
	if err != nil {
		return err
	}
	steps, err := s.plan(c, a.RunRequest, "")
	if err = cmp.Or(s.require(c, a.Permission, documentResource(c, a.Document)), err); err != nil {
		return err
	}
	next := *a
	if scheduled {
		next.Due, _ = nextRun(a.Schedule, now) // checked when it was saved
		// A target that is offline now is left without a result, so it catches up when it returns.
		if err := deleteResults(tx, store.AssociationResultsByAssociation, id); err != nil {
			return err
		}
	}
	cmd := &model.Command{RunRequest: a.RunRequest, Comment: a.Name, Delivery: associationDelivery, Association: id, AssociationVersion: a.Version}
	shown := &ssm.SendCommandRequest{DocumentName: &a.Document, InstanceIds: instances}
	err = s.env.RunAs(c, "ssm:SendCommand", shown, func() (wire.Output, error) { return nil, s.createCommand(c, cmd, steps, instances) })
	if err != nil {
		return err
	}
	for inv := range invocations(tx, cmd.ID) {
		if denied := s.require(c, a.Permission, instanceResource(c, inv.Instance)); denied != nil {
			if err := putInvocation(tx, cmd, aborted(inv, model.RunAccessDenied, note("%v", denied))); err != nil {
				return err
			}
		}
	}
	next.Command, next.LastRun, next.Problem = cmd.ID, tx.Now(), ""
	if err := store.SSMAssociations.Put(tx, &next); err != nil {
		return err
	}
	return advance(tx, cmd)
}

// associationFindings implements kit.Service.Findings.
func associationFindings(_ context.Context, tx *store.Tx) (out []kit.Finding) {
	for a := range store.SSMAssociations.List(tx) {
		if a.Problem != "" {
			out = append(out, kit.Finding{Resource: associationARN(a), Problem: "The association cannot run. " + a.Problem})
		}
	}
	return out
}
