package cloudformation

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// patience is how long an operation is retried after a transient error.
const patience = 2 * time.Minute

// longestWait is how long a resource may wait without progress, for example for a host that is down.
const longestWait = provider.MaxSignalWait + time.Hour

// attempt is one run of a provider, and its outcome.
type attempt struct {
	*provider.Resource
	revealer template.Revealer
	// secrets are the resolved dynamic references.
	secrets template.Secrets

	// At most one of waiting and failure is set. progressed says that a step was finished.
	waiting, failure string
	progressed       bool
}

// open returns an attempt that has a resource's properties with their secrets. The error is about those secrets.
func (s *Service) open(as *action.Call, stack *model.Stack, row *model.StackResource) (a *attempt, err error) {
	a = &attempt{
		Resource: &provider.Resource{Record: recordOf(row), Provider: s.Providers[row.Type], Env: s.env, As: as, Stack: stack, Row: row},
		revealer: template.Revealer{Fetch: s.world(ignoringEdits(as)).secret},
	}
	if row.Type == stackType { // a nested stack gets the references, because it stores its parameters
		a.Props, a.Old = a.Definition.Properties.Clone(), a.From.Clone()
		return a, nil
	}

	a.Old, _ = a.revealer.Reveal(a.From) // an old secret may have been deleted

	// Only a secret that is about to be applied adds its editor. Otherwise an editor could block a rollback.
	if row.Status != model.StackDeleting {
		a.revealer.Fetch = s.world(as).secret
	}
	a.Props, err = a.revealer.Reveal(a.Definition.Properties)
	a.secrets.Add(slices.Collect(maps.Keys(a.revealer.References))...)
	return a, err
}

// try runs the operation that a resource's status names. masked are the secrets among the stack's parameters.
func (s *Service) try(
	ctx context.Context, tx *store.Tx, stack *model.Stack, row *model.StackResource, fetched map[string]provider.Fetched,
	masked template.Secrets,
) *attempt {
	as, err := s.actFor(ctx, tx, stack)
	if err != nil {
		return &attempt{failure: reasonOf(err)}
	}
	as.RequestID = fmt.Sprintf("%s-%d-%s", stack.Operation.Job, stack.Phase, row.Logical) // the same in each attempt
	a, unresolved := s.open(as, stack, row)
	as.Conceal = func(text string) string { return masked.Mask(a.secrets.Mask(text)) }
	a.Fetched = fetched
	steps := a.Steps

	err = a.Attempt(func() {
		if row.Status == model.StackDeleting {
			a.Remove(disposalOf(stack, row) == template.Snapshot)
			return
		}
		if name := a.Provider.Name.Property; template.HasReference(a.Definition.Properties[name]) {
			a.Fail("%s must not refer to a secret, because it is shown as the resource's ID.", name)
		}
		a.Check(unresolved)
		if len(a.revealer.References) > 0 {
			a.Check(checkBooleans(a.Props, "", &a.Provider.Schema().Shape))
		}
		a.Apply()
		if row.Status == model.StackCreating {
			a.AwaitCreationPolicy()
		}
	})
	a.Attributes = value.Walk(a.Attributes, a.revealer.Conceal).(value.Map)
	a.progressed = !slices.Equal(steps, a.Steps)

	_, waits := errors.AsType[provider.Waiting](err)
	switch {
	case err == nil:
	case waits && !a.progressed && a.Need == nil && row.Type != stackType && tx.Now().Sub(row.Updated) > longestWait:
		a.failure = fmt.Sprintf("There was no progress for %.0f hours: %s.", longestWait.Hours(), a.secrets.Mask(reasonOf(err)))
	case waits, mayPass(err, row) && tx.Now().Sub(row.Updated) < patience:
		a.waiting = a.secrets.Mask(reasonOf(err))
	default:
		a.failure = a.secrets.Mask(reasonOf(err))
	}
	return a
}

// mayPass reports whether an error may be transient. For example, a deleted resource may keep using another resource
// for a short time.
func mayPass(err error, row *model.StackResource) bool {
	e := apierr.From(err)
	inUse := e.Code == "DependencyViolation" || strings.Contains(e.Code, "InUse")
	return e.Status == http.StatusServiceUnavailable || (inUse && row.Status == model.StackDeleting)
}

// reasonOf returns the text of an error for an event.
func reasonOf(err error) string {
	e, ok := errors.AsType[*apierr.Error](err)
	switch {
	case !ok:
		return err.Error()
	case e.Code == "ValidationError":
		return e.Message
	}
	message, _, _ := strings.Cut(e.Message, " Encoded authorization failure message")
	return message + " (" + e.Code + ")"
}
