// Package job runs operations that must not stop halfway. A job is a row with a list of steps, and the leader works through it,
// so it survives restarts and needs no client. See DESIGN.md.
package job

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// Run is one attempt at a step. Its Call acts for the job's user, or for the account's root in an Undo.
type Run struct {
	*action.Call
	Env *kit.Env
	// Job is a copy of the row. A step may set its Result.
	Job *model.Job
	// Answer is the response to the step's Request.
	Answer wire.Output
	// Found is the result of the step's Ask.
	Found any
	// Target is the machine that the step works on, if any.
	Target string
	// Again keeps the changes of Do, but runs the step once more. A step with much to do works in portions that way.
	Again bool
}

// Place says for which job and target a step's Ask is called, and has a recent version of the state.
type Place struct {
	Job, Target string
	View        store.View
}

// Step is one step of a kind of job whose plan and record is a *D.
//
// Do and Undo run in one transaction with the record of their outcome. If they return an error, including that of Wait or
// Trouble, nothing that they have changed is kept.
type Step[D any] struct {
	Name  string // stable, because a later release must continue the job
	Title string // for people
	Do    func(*D, *Run) error
	Undo  func(*D, *Run) error // may be nil
	// Request names an action, such as "s3:CreateBucket", that runs as a client's would, in Do's transaction and before Do. It may be nil.
	Request func(*D) (action string, form url.Values)
	// Ask runs before Do's transaction, so it can call a host. It is repeated after a crash, and its changes to D are lost. Its error
	// counts like Do's. It may be nil.
	Ask func(context.Context, *D, Place) (found any, err error)
	// Refused runs if the account had no room for what Do wrote. The step is then tried again. If Refused is nil, the step fails.
	Refused func(d *D, tx *store.Tx, reason string) error
	// Cancelable says that the user may give the job up while this step waits.
	Cancelable bool
	// Final says that the job has taken effect when this step is reached. If it fails, nothing is undone.
	Final bool
}

// Kind is a kind of job.
type Kind struct {
	name  string
	steps map[string]Step[[]byte]
}

// Define returns a kind with the steps that its plans can choose from.
func Define[D any](name string, steps ...Step[D]) *Kind {
	untyped := func(typed func(*D, *Run) error) func(*[]byte, *Run) error {
		return func(stored *[]byte, r *Run) (err error) {
			data := new(D)
			if err = json.Unmarshal(*stored, data); err != nil || typed == nil {
				return err
			}
			if err = typed(data, r); err == nil {
				*stored, err = json.Marshal(data)
			}
			return err
		}
	}

	k := &Kind{name, map[string]Step[[]byte]{}}
	for _, s := range steps {
		step := Step[[]byte]{Name: s.Name, Title: s.Title, Do: untyped(s.Do), Undo: untyped(s.Undo), Cancelable: s.Cancelable, Final: s.Final}
		if s.Request != nil {
			step.Request = func(stored *[]byte) (string, url.Values) {
				data := new(D)
				_ = json.Unmarshal(*stored, data) // Do reports the error
				return s.Request(data)
			}
		}
		if s.Refused != nil {
			step.Refused = func(stored *[]byte, tx *store.Tx, reason string) error {
				data := new(D)
				if err := json.Unmarshal(*stored, data); err != nil {
					return err
				}
				return s.Refused(data, tx, reason)
			}
		}
		if s.Ask != nil {
			step.Ask = func(ctx context.Context, stored *[]byte, at Place) (any, error) {
				data := new(D)
				if err := json.Unmarshal(*stored, data); err != nil {
					return nil, err
				}
				return s.Ask(ctx, data, at)
			}
		}
		k.steps[s.Name] = step
	}
	return k
}

// waiting is the error of a step that is to be tried again.
type waiting struct {
	why   string
	limit time.Duration // zero is none
}

func (w *waiting) Error() string { return w.why }

// Wait returns the error with which a step asks to be run again. The text is shown as its progress.
func Wait(format string, args ...any) error { return &waiting{why: fmt.Sprintf(format, args...)} }

// Trouble is Wait for a problem that may be temporary. The step fails if the problem lasts for limit.
func Trouble(limit time.Duration, format string, args ...any) error {
	return &waiting{fmt.Sprintf(format, args...), limit}
}

// IsWaiting reports whether an error is that of Wait or Trouble.
func IsWaiting(err error) bool {
	_, is := errors.AsType[*waiting](err)
	return is
}

// Plan is what a job is to do.
type Plan struct {
	Kind    *Kind
	Subject string // the resource that it is about
	Name    string
	Locks   []string
	Steps   []string
	Data    any
	// Part says that another job waits for this one, so that the account's limit must not hold it back.
	Part bool
	// AsRoot runs the steps as the account's root. It is for steps that choose for themselves whom they act for.
	AsRoot bool

	targeted []model.JobStep
}

// Add appends a step for a target. Such steps follow those in Steps.
func (p *Plan) Add(step, target string) {
	p.targeted = append(p.targeted, model.JobStep{Name: step, Target: target})
}

// Engine runs jobs of some kinds.
type Engine struct {
	Env   *kit.Env
	Kinds []*Kind
	// OfOperator makes it run the operator's jobs instead of the accounts'.
	OfOperator bool

	waits sync.Map // the stall of each waiting job, by its ID
}

// The limits for each account.
const (
	maxActive = 32
	maxKept   = 200
)

// kept is how long a job is listed after its end.
const kept = 7 * 24 * time.Hour

// principal is the service that acts for the user, as policies see it in aws:CalledVia.
const principal = "jobs.mica"

// WithToken returns the caller's job that began with a client token, or nil.
func WithToken(c *action.Call, token string) *model.Job {
	for j := range store.JobsByAccount.All(c, c.Account) {
		if token != "" && j.Token == token && j.Region == c.Region && j.User == c.Identity.ARN() {
			return j
		}
	}
	return nil
}

// Admit returns an error if a plan cannot begin now, because of other jobs.
func Admit(c *action.Call, p *Plan) error {
	if !c.Knows(schema.Jobs) {
		return store.ErrUpgrading
	}
	for _, lock := range p.Locks {
		if other := store.JobsByLock.First(c, lock); other != nil {
			return apierr.New("ConflictException", "The %s %s of %s is in progress. Try again when it has ended.", other.Kind, other.ID, other.Subject)
		}
	}
	if active := len(slices.Collect(store.JobsByActive.All(c, c.Account))); active >= maxActive && !p.Part {
		return apierr.New("ServiceQuotaExceededException", "This account already runs %d jobs. Try again when one has ended.", active)
	}
	return nil
}

// Begin starts a job that acts with the caller's permissions.
func (e *Engine) Begin(c *action.Call, p *Plan, token string) (*model.Job, error) {
	if err := Admit(c, p); err != nil {
		return nil, err
	}
	j := &model.Job{
		ID: ids.New(ids.Job), Owned: c.Owner(), Kind: p.Kind.name, Name: p.Name, Subject: p.Subject, Locks: p.Locks,
		User: c.Identity.ARN(), Token: token, Created: c.Now(), State: model.JobRunning,
	}
	for _, name := range p.Steps {
		j.Steps = append(j.Steps, model.JobStep{Name: name})
	}

	j.Steps = append(j.Steps, p.targeted...)
	var err error
	if j.Data, err = json.Marshal(p.Data); err != nil {
		return nil, err
	}
	if !p.AsRoot {
		if j.Delegation, err = e.Env.Delegate(c, principal, "", arnOf(j)); err != nil {
			return nil, err
		}
	}
	return j, errors.Join(history.Prune(c.Tx, j.Owned), store.Jobs.Put(c.Tx, j))
}

// Wake makes a waiting job try its step at once.
func Wake(tx *store.Tx, id string) error {
	if j := store.Jobs.Get(tx, id); j != nil && j.Active() {
		return store.Jobs.Put(tx, j)
	}
	return nil
}

func arnOf(j *model.Job) string { return j.ARNOf("jobs", "job/"+j.ID) }

// current returns the index of the step that is to be done or undone next, or -1.
func current(j *model.Job) int {
	next := slices.IndexFunc(j.Steps, func(s model.JobStep) bool { return !s.Done })
	if j.State != model.JobUndoing {
		return next
	}
	if next < 0 {
		next = len(j.Steps)
	}
	return next - 1
}

// step returns the definition of a job's step. A job of a later release waits for a server that knows it.
func (e *Engine) step(j *model.Job, n int) Step[[]byte] {
	for _, k := range e.Kinds {
		if s, ok := k.steps[j.Steps[n].Name]; ok && k.name == j.Kind {
			return s
		}
	}
	unknown := func(*[]byte, *Run) error {
		return Wait("this server does not know the step %s; upgrade it", j.Steps[n].Name)
	}
	return Step[[]byte]{Title: j.Steps[n].Name, Do: unknown, Undo: unknown}
}

func (e *Engine) title(j *model.Job, n int) string {
	if target := j.Steps[n].Target; target != "" {
		return target + ": " + e.step(j, n).Title
	}
	return e.step(j, n).Title
}

// Progress describes what an active job is doing.
func (e *Engine) Progress(j *model.Job) string {
	n := current(j)
	if n < 0 || !j.Active() {
		return ""
	}
	text := e.title(j, n)
	if j.State == model.JobUndoing {
		text = "Undoing: " + text
	}
	if why := j.Steps[n].Waiting; why != "" {
		text += ": " + why
	}
	return text
}

// Cancel gives up a job that is waiting, and undoes its steps. In a job that is being undone, it skips an undo that is stuck.
func (e *Engine) Cancel(tx *store.Tx, j *model.Job) error {
	next, n := clone(j), current(j)
	switch {
	case !j.Active() || n < 0:
		return apierr.New("ConflictException", "The job %s has already ended.", j.ID)
	case j.State == model.JobUndoing && j.Steps[n].Waiting != "":
		next.Error += fmt.Sprintf("; the step %q was not undone: %s", e.step(j, n).Title, j.Steps[n].Waiting)
		next.Steps[n] = model.JobStep{Name: j.Steps[n].Name, Target: j.Steps[n].Target}
	case j.State == model.JobUndoing:
		return nil
	case e.step(j, n).Cancelable:
		next.State, next.Error = model.JobUndoing, model.JobCanceled
	default:
		return apierr.New("ConflictException", "The job %s cannot be canceled in its step %q.", j.ID, e.step(j, n).Title)
	}
	return save(tx, next)
}

// WasCanceled reports whether a job has ended at somebody's request, with all its steps undone. Its state is JobFailed.
func WasCanceled(j *model.Job) bool {
	return j.State == model.JobFailed && strings.HasSuffix(j.Error, model.JobCanceled)
}

func clone(j *model.Job) *model.Job {
	next := *j
	next.Steps = slices.Clone(j.Steps)
	return &next
}

// save writes a job, and ends it if no step is left.
func save(tx *store.Tx, j *model.Job) error {
	switch {
	case j.State == model.JobFailed, current(j) < 0 && j.State == model.JobUndoing:
		j.State, j.Ended = model.JobFailed, tx.Now()
	case current(j) < 0:
		j.State, j.Ended = model.JobSucceeded, tx.Now()
	}
	return store.Jobs.Put(tx, j)
}
