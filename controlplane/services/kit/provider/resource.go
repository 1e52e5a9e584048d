package provider

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Record is what a stack stores about a resource. Later releases must be able to read it. It has references to secrets,
// but not their values.
type Record struct {
	// ID is how the service's actions name the resource. It is empty until the resource exists.
	ID string `json:",omitempty"`
	// Notes are the provider's own memory. They last as long as the resource.
	Notes      map[string]string `json:",omitempty"`
	Attributes Map               `json:",omitempty"`
	// Adopted says that the resource existed before the stack.
	Adopted bool `json:",omitempty"`

	// Definition is the aim of the current or the latest operation.
	Definition Definition
	// While an operation is unfinished, From has the properties before it, Applied those that have taken effect, and
	// Steps the finished steps.
	From    Map      `json:",omitzero"`
	Applied Map      `json:",omitzero"`
	Steps   []string `json:",omitempty"`
	// Unfinished are the changed properties of Settings that were interrupted. The next update applies them in any case.
	Unfinished []string `json:",omitempty"`
	// Removing says that DeleteFirst has begun to delete the resource. The next update creates it again in any case.
	Removing bool `json:",omitempty"`
}

// Definition is a resource of a template, with its functions evaluated.
type Definition struct {
	Properties, Metadata, CreationPolicy, UpdatePolicy Map `json:",omitempty"`
}

// Actual returns the properties that have taken effect.
func (r *Record) Actual() Map {
	if r.Applied != nil {
		return r.Applied
	}
	return r.Definition.Properties
}

// Begin starts an operation, and abandons an unfinished one.
func (r *Record) Begin(aim Definition) {
	r.From, r.Applied, r.Steps, r.Definition = r.Actual().Clone(), r.Actual().Clone(), nil, aim
}

// Resource is one attempt at an operation on a resource.
//
// After the first failure or Wait, the attempt has stopped: calls do nothing and return empty responses. A provider
// therefore checks no errors.
type Resource struct {
	Record
	Provider *Provider
	Env      *kit.Env
	// As acts for the stack's user or role, in the attempt's transaction.
	As    *action.Call
	Stack *model.Stack
	// Row has the logical ID, and the signals that have arrived in this operation.
	Row *model.StackResource

	// Props are the wanted properties, and Old those before an update. They have the generated name and resolved secrets.
	Props, Old Map

	// Fetched has the results of Outside. Need is set if the attempt waits for another result.
	Fetched map[string]Fetched
	Need    *Need
	// Events are the texts for the stack's events.
	Events []string
	// Uncompared has the reason for each property that Observe cannot compare.
	Uncompared map[string]string
	// Peers keeps the results of Managed, if it is not nil. The resources of one drift detection share it.
	Peers map[string][]Record

	err         error
	step        string
	usedOutside bool
	kept        checkpoint
}

// Fetched is the result of a Need.
type Fetched struct {
	Result any
	Err    error
}

// Need is work that must run outside a transaction.
type Need struct {
	Key string
	Run func(view *action.Call) (any, error)
}

// checkpoint is a point of an attempt to which it can return.
type checkpoint struct {
	record Record
	rows   store.Savepoint
	events int
}

func (r *Resource) checkpoint() checkpoint {
	c := checkpoint{r.Record, r.As.Savepoint(), len(r.Events)}
	c.record.Notes, c.record.Applied, c.record.Attributes = maps.Clone(r.Notes), maps.Clone(r.Applied), maps.Clone(r.Attributes)
	return c
}

// Waiting is the error of an attempt that is to be repeated.
type Waiting string

// Error implements error.
func (w Waiting) Error() string { return string(w) }

// Attempt runs an operation. If it fails, all of its changes are discarded. If it waits, the changes after its last
// finished Step are discarded.
func (r *Resource) Attempt(operation func()) error {
	if r.Notes == nil {
		r.Notes = map[string]string{}
	}
	start := r.checkpoint()
	r.kept = start
	func() {
		defer func() {
			if p := recover(); p != nil { // one provider's bug must not block a stack
				r.Check(fmt.Errorf("the provider of %s has failed: %v", r.Provider.Type, p))
			}
		}()
		operation()
	}()
	if r.err == nil {
		return nil
	}

	if _, waits := errors.AsType[Waiting](r.err); !waits {
		r.kept = start
	}
	r.Record, r.Events = r.kept.record, r.Events[:r.kept.events]
	return cmp.Or(r.As.RollBack(r.kept.rows), r.err)
}

// Step runs a part of an operation, unless an earlier attempt has finished it. The name must be unique within the
// enclosing step, and stay the same in later releases.
func (r *Resource) Step(name string, do func()) {
	outer := r.step
	r.step = outer + "/" + name
	defer func() { r.step = outer }()
	if r.Stopped() || slices.Contains(r.Steps, r.step) {
		return
	}

	do()
	if r.Stopped() {
		return
	}
	inner := func(step string) bool { return strings.HasPrefix(step, r.step+"/") }
	r.Steps = append(slices.DeleteFunc(slices.Clone(r.Steps), inner), r.step)
	r.kept = r.checkpoint()
	if r.usedOutside { // a later failure could not discard that work
		r.Wait("continuing")
	}
}

// Outside returns the result of work that is slow or reaches beyond the state. The first time, it waits and returns nil.
// The work sees only what finished steps have written, and may be repeated. key identifies it within the step.
func (r *Resource) Outside(key string, work func(view *action.Call) (any, error)) any {
	if r.Stopped() {
		return nil
	}
	key = r.step + " " + key
	fetched, ok := r.Fetched[key]
	if !ok {
		r.Need = &Need{key, work}
		r.Wait("continuing")
		return nil
	}
	r.usedOutside = true
	r.Check(fetched.Err)
	return fetched.Result
}

// ActFor runs some calls with other permissions than the stack's. The caller must have checked that the stack may use them.
func (r *Resource) ActFor(owner model.Owned, d model.Delegation, source string, calls func()) {
	stack := r.As
	other, err := r.Env.ActFor(stack.Context, stack.Tx, owner, d, source)
	r.Check(err)
	if r.Stopped() {
		return
	}

	other.Identity.InvokedBy = stack.Identity.InvokedBy
	other.Conceal = stack.Conceal
	other.Identity.Agent, r.As = stack.Identity.Agent, other
	defer func() { r.As = stack }()
	calls()
}

// Stopped reports whether the attempt has failed or waits. A loop that does not end by itself must check it.
func (r *Resource) Stopped() bool { return r.err != nil }

// Check fails the attempt if err is not nil.
func (r *Resource) Check(err error) {
	if r.err == nil {
		r.err = err
	}
}

// Fail fails the attempt with a sentence for the user.
func (r *Resource) Fail(format string, args ...any) { r.Check(fmt.Errorf(format, args...)) }

// Wait ends the attempt, and asks for another. The text says what is awaited.
func (r *Resource) Wait(format string, args ...any) { r.Check(Waiting(fmt.Sprintf(format, args...))) }

// Missing fails the attempt because the resource does not exist.
func (r *Resource) Missing() {
	r.Check(apierr.New("NotFound", "The resource %s does not exist.", apierr.Clip(r.ID)))
}

// IsMissing reports whether an error says that something does not exist.
func IsMissing(err error) bool {
	e, ok := errors.AsType[*apierr.Error](err)
	return ok && slices.ContainsFunc([]string{"NotFound", "NoSuch", "NonExistent", "DoesNotExist"},
		func(word string) bool { return strings.Contains(e.Code, word) })
}

// Tolerate runs some calls, and reports whether they succeeded. If one fails because something does not exist, or with one
// of the codes, the attempt goes on.
func (r *Resource) Tolerate(calls func(), codes ...string) bool {
	if r.Stopped() {
		return false
	}
	calls()
	if IsMissing(r.err) || slices.ContainsFunc(codes, func(code string) bool { return apierr.Is(r.err, code) }) {
		r.err = nil
		return false
	}
	return !r.Stopped()
}

// Except is like Tolerate, but goes on only after an error with the code.
func (r *Resource) Except(calls func(), code string) bool {
	if r.Stopped() {
		return false
	}
	calls()
	if apierr.Is(r.err, code) {
		r.err = nil
		return false
	}
	return !r.Stopped()
}

// Event adds an event about the resource's progress.
func (r *Resource) Event(format string, args ...any) {
	r.Events = append(r.Events, fmt.Sprintf(format, args...))
}

// RollingBack reports whether an update returns the resource to its earlier properties.
func (r *Resource) RollingBack() bool { return r.Stack.Status == model.StackReverting }
