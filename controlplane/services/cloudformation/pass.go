package cloudformation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/bounded"
)

const jobStep = "run"

// jobData is the plan of a stack's job. The progress is in the rows of the stack.
type jobData struct{ Stack string }

// A transaction works on a limited number of resources, and starts no further resource after portionTime.
const (
	portion     = 50
	portionTime = 20 * time.Millisecond
	// lookTime and lookMemory limit the work outside of the transaction in the same way.
	lookTime   = 2 * time.Second
	lookMemory = 4 << 20
)

// outlook holds the results that look passes to work.
type outlook struct {
	phase   int
	version string // of plan
	plan    *template.Plan
	planErr error
	masked  template.Secrets
	// budget is for the whole turn: the plan, the evaluators and the nested stacks' requests.
	budget *bounded.Budget
	// loaded has copies of the resources. It saves reading them again if the table still has that edition.
	loaded  []*model.StackResource
	edition store.Edition
	// due has the waiting resources that can continue, by key, with the results of their work outside the transaction.
	due map[string]map[string]provider.Fetched
	// waiting describes a resource that must keep waiting.
	waiting string
}

// pass is one transaction of an operation.
type pass struct {
	*editor
	*outlook
	ctx context.Context

	rows    []*model.StackResource
	current map[string]*model.StackResource // by logical ID
	began   time.Time
	started int
}

// look runs before each transaction. It parses the template, and tries the waiting resources on a copy of the state, so that
// waiting does not occupy the store's writer.
func (s *Service) look(ctx context.Context, d *jobData, at job.Place) (any, error) {
	stack := store.Stacks.Get(at.View, d.Stack)
	if stack == nil {
		return &outlook{}, nil
	}

	budget := bounded.BudgetOf(ctx)
	ctx = budget.Within(ctx)

	masked, err := s.secretsOf(at.View, stack, budget)
	if err != nil {
		return nil, job.Wait("%s", reasonOf(err))
	}

	o := &outlook{phase: stack.Phase, version: stack.Version, masked: masked, budget: budget, due: map[string]map[string]provider.Fetched{}}
	if stack.Status == model.StackReverting {
		o.version = stack.Previous
	}
	o.plan, o.planErr = s.planOf(at.View, stack, o.version, budget)
	if errors.Is(o.planErr, errSealed) {
		return nil, job.Wait("%s", errSealed.Message)
	}

	// Each nested stack that is due keeps its proposal, so the later ones wait for the next turn.
	began, held := time.Now(), budget.Held()
	hasRoom := func() bool {
		return len(o.due) == 0 || (len(o.due) < portion && time.Since(began) < lookTime && budget.Held()-held < lookMemory)
	}

	o.loaded, o.edition = resourcesIn(at.View, stack), store.StackResources.Edition(at.View)
	for _, row := range o.loaded {
		switch {
		case !stack.Status.Busy(): // a restore has stopped it
		case store.Closed(row.Record), store.Closed(row.Before):
			return nil, job.Wait("%s", errSealed.Message)
		case s.Providers[row.Type] == nil:
			return nil, job.Wait("this server does not know the type %s; upgrade it", row.Type)
		case row.Status.Busy() && hasRoom():
			s.rehearse(ctx, at.View, stack, row, o)
		}
	}

	if budget.Starved() {
		return nil, job.Wait("%v", bounded.ErrNoMemory)
	}
	return o, nil
}

// rehearse finds out whether a waiting resource can go on, and does the work that it needs outside the transaction.
func (s *Service) rehearse(ctx context.Context, v store.View, stack *model.Stack, row *model.StackResource, o *outlook) {
	fetched := map[string]provider.Fetched{}
	for {
		var a *attempt
		_, err := store.Rehearse(v, func(tx *store.Tx) error {
			a = s.try(ctx, tx, stack, row, fetched, o.masked)
			return nil
		})
		switch {
		case err != nil, a.waiting == "", a.progressed:
			o.due[row.ID] = fetched
			return
		case a.Need == nil || ctx.Err() != nil:
			o.waiting = cmp.Or(o.waiting, row.Logical+": "+o.masked.Mask(a.waiting))
			return
		}

		view := *a.As
		view.Tx = v.ReadOnly()
		result, err := a.Need.Run(&view)
		fetched[a.Need.Key] = provider.Fetched{Result: result, Err: err}
	}
}

// work does a portion of a stack's operation. It never fails the job, because that would leave the stack in progress.
func (s *Service) work(d *jobData, run *job.Run) error {
	stack, o := store.Stacks.Get(run, d.Stack), run.Found.(*outlook)
	if stack == nil {
		return nil
	}
	if stack.Phase != o.phase {
		return job.Wait("")
	}

	if stack.Status != model.StackCreating && stack.Status != model.StackUpdating {
		run.MarkCleanup()
	}

	p := &pass{editor: s.edit(run.Tx, new(*stack)), outlook: o, ctx: o.budget.Within(run.Context)}
	p.secrets = o.masked
	p.advance()
	if o.budget.Starved() { // waiting discards the transaction, in which resources have failed for that reason
		return job.Wait("%v", bounded.ErrNoMemory)
	}

	if run.Again = p.stack.Status.Busy() && !held(p.stack); run.Again && !p.changed {
		return job.Wait("%s", o.waiting)
	}
	if err := p.save(); err != nil {
		return job.Wait("%v", err)
	}

	resumed := p.stack.Operation.Action == "ContinueUpdateRollback" && p.stack.Status == model.StackReverted
	if cause := p.stack.Operation.Cause; !run.Again && cause != "" && !resumed {
		run.Job.State, run.Job.Error = model.JobFailed, cause
	}
	return nil
}

// failForRoom fails an operation whose account has reached its quota on stored records.
func (s *Service) failForRoom(d *jobData, tx *store.Tx, reason string) error {
	stack := store.Stacks.Get(tx, d.Stack)
	if stack == nil || (stack.Status != model.StackCreating && stack.Status != model.StackUpdating) {
		return nil
	}
	e := s.edit(tx, new(*stack))
	e.fail(reason)
	return e.save()
}

func (p *pass) advance() {
	p.load()
	for _, row := range p.rows {
		if _, due := p.due[row.ID]; due && row.Status.Busy() {
			p.proceed(row)
		}
	}

	switch status := p.stack.Status; {
	case !status.Busy(), held(p.stack):
	case status != model.StackCreating && status != model.StackUpdating && status != model.StackReverting:
		p.remove()
	case p.planErr != nil:
		p.fail(reasonOf(p.planErr))
	default:
		p.apply()
	}
}

func (p *pass) load() {
	p.rows, p.current, p.loaded = p.loaded, map[string]*model.StackResource{}, nil
	if p.rows == nil || store.StackResources.Edition(p.tx) != p.edition {
		p.rows = resourcesIn(p.tx, p.stack)
	}
	for _, row := range p.rows {
		if row.Current() {
			p.current[row.Logical] = row
		}
	}
	p.began = time.Now()
}

// hasRoom reports whether the transaction can begin one more resource, and counts it.
func (p *pass) hasRoom() bool {
	p.started++
	return !p.changed || (p.started <= portion && time.Since(p.began) < portionTime)
}

// reached reports whether the current phase has begun to work on a resource.
func (p *pass) reached(row *model.StackResource) bool {
	return row != nil && row.Phase == p.stack.Phase && !gone(row)
}

func (p *pass) failed(row *model.StackResource) bool { return p.reached(row) && row.Status.Failed() }

// failures describes the resources that have failed in this phase, or returns "".
func (p *pass) failures() string {
	var first *model.StackResource
	var names []string
	for _, row := range p.rows {
		if p.failed(row) {
			names = append(names, row.Logical)
			if first == nil || row.Updated.Before(first.Updated) {
				first = row
			}
		}
	}
	if first == nil {
		return ""
	}
	verb := strings.ToLower(strings.TrimSuffix(string(first.Status), "_FAILED"))
	return fmt.Sprintf("The following resource(s) failed to %s: [%.300s]. %s: %s", verb, strings.Join(names, ", "), first.Logical, first.Reason)
}

// proceed makes an attempt at a resource that is in progress, and records the outcome.
func (p *pass) proceed(row *model.StackResource) {
	a := p.try(p.ctx, p.tx, p.stack, row, p.due[row.ID], p.secrets)
	delete(p.due, row.ID)
	if a.waiting != "" && !a.progressed {
		return
	}
	if a.failure != "" {
		p.setStatus(row, row.Status.Stopped(), a.failure)
		return
	}

	if a.waiting == "" {
		a.From, a.Applied, a.Steps = nil, nil, nil
	}
	initiated := row.Physical == "" && a.ID != ""
	row.Record, row.Physical = encode(a.Record), a.Provider.Physical(&a.Record)
	if initiated && a.waiting != "" {
		p.report(row, "Resource creation Initiated")
	}
	for _, text := range a.Events {
		p.report(row, a.secrets.Mask(text))
	}

	if a.waiting != "" {
		row.Updated = p.tx.Now()
		p.put(row)
		return
	}
	p.setStatus(row, model.StackStatus(strings.Replace(string(row.Status), "IN_PROGRESS", "COMPLETE", 1)), a.Provider.Placeholder)
}
