package course

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/course"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxHostQueries limits the host views that a server collects at once, because each runs commands on a host.
const maxHostQueries = 4

type service struct {
	env         *kit.Env
	hostQueries chan struct{}
}

// New returns the service. Its actions are authorized on "*".
func New(env *kit.Env) kit.Service {
	s := &service{env: env, hostQueries: make(chan struct{}, maxHostQueries)}
	name := api.Service.Name
	return kit.Service{API: api.Service, Register: func(r *kit.Registry) {
		r.ResourcesOf(api.Service.Name, func(*action.Call, string, wire.Input) []wire.Resource { return []wire.Resource{{ARN: "*"}} })
		wire.Handle(r, wire.Spec{Service: name, Name: "ListExercises", Resource: "exercise"}, listExercises)
		wire.Handle(r, wire.Spec{Service: name, Name: "GetExercise", Resource: "exercise"}, getExercise)
		wire.HandlePrepared(r, wire.Spec{Service: name, Name: "CheckStep", Resource: "step", Mutates: true}, s.runCheck, recordCheck)
		wire.Handle(r, wire.Spec{Service: name, Name: "GetHostView", Resource: "step", Hosts: true}, s.getHostView)
	}}
}

func listExercises(c *action.Call, _ *api.ListExercisesRequest) (*api.ListExercisesResponse, error) {
	out := new(api.ListExercisesResponse)
	for n, p := range Summarize(c, c.Account).Exercises {
		out.Exercises = append(out.Exercises, &api.ExerciseSummary{
			ExerciseId: &p.ID, Title: &p.Title, Summary: &Exercises()[n].Introduction[0].Text,
			StepCount: new(int64(p.Steps)), CompletedCount: new(int64(p.Completed)),
		})
	}
	return out, nil
}

func getExercise(c *action.Call, in *api.GetExerciseRequest) (*api.GetExerciseResponse, error) {
	n := slices.IndexFunc(Exercises(), func(e *Exercise) bool { return e.ID == *in.ExerciseId })
	if n < 0 {
		return nil, apierr.New("ResourceNotFoundException", "The exercise %q does not exist. The exercises are %s.",
			*in.ExerciseId, strings.Join(kit.Map(Exercises(), func(e *Exercise) string { return e.ID }), ", "))
	}
	e := Exercises()[n]
	out := &api.GetExerciseResponse{
		Title: &e.Title, Introduction: kit.Map(e.Introduction, showBlock), Cleanup: kit.Map(e.Cleanup, showBlock),
	}
	for _, s := range e.Steps {
		out.Steps = append(out.Steps, &api.Step{
			StepId: &s.ID, Title: &s.Title, Blocks: kit.Map(s.Blocks, showBlock),
			Question: ptr.NonZero(steps[s.ID].question), CompletedAt: completedAt(c, c.Account, s.ID),
		})
	}
	return out, nil
}

func showBlock(b Block) *api.Block {
	return &api.Block{Section: &b.Section, Code: &b.Code, Text: &b.Text}
}

func findStep(id string) (behavior, error) {
	step, ok := steps[id]
	if !ok {
		return step, apierr.New("ResourceNotFoundException",
			"The step %q does not exist. Name an exercise and one of its steps, as in first-instance/launch.", id)
	}
	return step, nil
}

// runCheck returns an unmet value, which is empty if the check passed. It runs before the transaction, because some checks
// wait for a host.
func (s *service) runCheck(ctx context.Context, in *api.CheckStepRequest) (any, error) {
	c := action.Of(ctx)
	if !c.Knows(schema.Classes) {
		return nil, store.ErrUpgrading
	}
	step, err := findStep(*in.StepId)
	if err != nil {
		return nil, err
	}
	err = step.check(&student{Call: c, service: s, answer: ptr.Val(in.Answer)})
	if why, ok := errors.AsType[unmet](err); ok || err == nil {
		return why, nil
	}
	return nil, err
}

// recordCheck stores a step's first success. A later failure does not remove it.
func recordCheck(c *action.Call, in *api.CheckStepRequest) (*api.CheckStepResponse, error) {
	why := string(c.Prepared.(unmet))
	out := &api.CheckStepResponse{Passed: new(why == ""), Missing: ptr.NonZero(why), CompletedAt: completedAt(c, c.Account, *in.StepId)}
	deleted := store.Accounts.Get(c, c.Account) == nil // while the check ran
	if why != "" || out.CompletedAt != nil || deleted {
		return out, nil
	}
	out.CompletedAt = new(c.Now())
	return out, store.CourseSteps.Put(c.Tx, &model.CourseStep{Account: c.Account, Step: *in.StepId, Completed: c.Now()})
}

// getHostView collects a step's panels. A panel that is unavailable or denied has a note, and does not hide the others.
func (s *service) getHostView(c *action.Call, in *api.GetHostViewRequest) (*api.GetHostViewResponse, error) {
	step, err := findStep(*in.StepId)
	if err != nil {
		return nil, err
	}
	out, caller := new(api.GetHostViewResponse), &student{Call: c, service: s, reports: map[string]*hostReport{}}
	for _, p := range step.panels {
		shown := &api.Panel{Title: &p.title}
		text, err := p.read(caller)
		if why, ok := errors.AsType[unmet](err); ok {
			shown.Note = new(string(why))
		} else if refusal, ok := errors.AsType[*apierr.Error](err); ok {
			shown.Note = &refusal.Message
		} else if err != nil {
			return nil, err
		} else {
			shown.Output = new(strings.TrimRight(text, "\n"))
		}
		out.Panels = append(out.Panels, shown)
	}
	return out, nil
}
