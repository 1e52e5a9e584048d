// Package recipe has the operations of several API calls that the mica command and the web console share: a launch,
// a VPC with its parts, a Client VPN endpoint, and a link to another site.
//
// A recipe takes a client, its options, and a function that receives its progress and may be nil. If a step fails or
// the context ends, the recipe removes what it has created. Its error names each resource that it could not remove.
// The list of these resources is only in memory, so a process that dies in the middle leaves them.
package recipe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	// callLimit bounds a call that the end of the recipe's context does not interrupt.
	callLimit = 2 * time.Minute
	// undoLimit bounds the removal of all resources.
	undoLimit = 3 * time.Minute
)

// A run is one execution of a recipe. After its first error, later steps do nothing and return empty responses.
// A recipe is therefore a plain list of steps.
type run struct {
	ctx      context.Context
	api      *client.Client
	progress func(string)
	err      error
	undos    []func(context.Context) error // oldest first
}

// perform runs a recipe's steps, and undoes them if one fails.
func perform[Result any](
	ctx context.Context, api *client.Client, progress func(string), steps func(*run) Result,
) (none Result, _ error) {
	r := &run{ctx: ctx, api: api, progress: progress}
	result := steps(r)
	if r.err == nil {
		return result, nil
	}
	return none, r.undo()
}

func (r *run) undo() error {
	if len(r.undos) > 0 && r.progress != nil {
		r.progress("A step failed. Removing what was created...")
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.ctx), undoLimit)
	defer cancel()

	errs := []error{r.err}
	for _, remove := range slices.Backward(r.undos) {
		errs = append(errs, remove(ctx))
	}
	return errors.Join(errs...)
}

// step makes a call that is harmless to repeat.
func step[Out any](r *run, in client.Request[Out]) Out { return send(r, in, client.Do[Out]) }

// create makes a call without a client token, which would create a second resource if it were repeated.
func create[Out any](r *run, in client.Request[Out]) Out {
	failedBefore := !r.proceeds()
	out := send(r, in, client.DoOnce[Out])
	if r.err != nil && !failedBefore && !client.Refused(r.err) {
		r.err = fmt.Errorf("%w; the resource may have been created, so check before you try again", r.err)
	}
	return out
}

func send[Out any](
	r *run, in client.Request[Out], do func(context.Context, *client.Client, client.Request[Out]) (Out, error),
) Out {
	_, action, out := in.Operation()
	if !r.proceeds() {
		return out
	}

	ctx := r.ctx
	if !strings.HasPrefix(action, "Describe") {
		ctx = context.WithoutCancel(ctx) // the response says what has to be removed
	}
	ctx, cancel := context.WithTimeout(ctx, callLimit)
	defer cancel()
	out, r.err = do(ctx, r.api, in)
	return out
}

// proceeds reports whether the run has neither failed nor been cancelled.
func (r *run) proceeds() bool {
	r.err = cmp.Or(r.err, context.Cause(r.ctx))
	return r.err == nil
}

// undoWith registers the request that removes what the last step has created.
func undoWith[Out any](r *run, kind string, id *string, in client.Request[Out]) {
	r.undoFunc(kind, id, func(ctx context.Context) error { return client.Call(ctx, r.api, in) })
}

func (r *run) undoFunc(kind string, id *string, remove func(context.Context) error) {
	if r.err != nil {
		return
	}
	r.undos = append(r.undos, func(ctx context.Context) error {
		err := remove(ctx)
		if e, ok := errors.AsType[*apierr.Error](err); err == nil || (ok && strings.HasSuffix(e.Code, "NotFound")) {
			return nil
		}
		// The error is not wrapped, so that callers see only the code of the step that failed.
		return fmt.Errorf("%s %s was not removed: %v", kind, *id, err)
	})
}

// tolerate forgets the run's error if it has a code, and reports whether it did.
func (r *run) tolerate(code string) bool {
	if !apierr.Is(r.err, code) {
		return false
	}
	r.err = nil
	return true
}

// part runs some steps, and puts a text in front of their error.
func (r *run) part(failure string, steps func()) {
	if !r.proceeds() {
		return
	}
	steps()
	if r.err != nil {
		r.err = fmt.Errorf("%s: %w", failure, r.err)
	}
}

func (r *run) say(format string, args ...any) {
	if r.err == nil && r.progress != nil {
		r.progress(fmt.Sprintf(format, args...))
	}
}

// named returns the Name tag of a new resource, or nil for an empty name.
func named(resourceType, name string) []*gen.TagSpecification {
	return client.TagSpecs(resourceType, map[string]string{"Name": name})
}
