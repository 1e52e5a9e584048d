package cloudformation

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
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

// The limits on retained history.
const (
	keptEvents          = 2500
	keptEventsOfDeleted = 200
	keptDeleted         = 25 // stacks of an account and region
	deletedFor          = 90 * 24 * time.Hour
)

// keyIn returns the key of one of a stack's versions, resources or events. For "" it returns the prefix of all of them.
func keyIn(stack *model.Stack, rest string) string {
	return store.Key(stack.Account, stack.ID[strings.LastIndexByte(stack.ID, '/')+1:], rest)
}

func nameKey(owner model.Owned, name string) string {
	return store.Key(owner.Account, owner.Region, name)
}

// findStack returns a copy of one of the caller's stacks. A deleted stack is found only by its ID.
func findStack(c *action.Call, nameOrID string) (*model.Stack, error) {
	stack := cmp.Or(store.Stacks.Get(c, nameOrID), store.StacksByName.First(c, nameKey(c.Owner(), nameOrID)))
	if stack == nil || stack.Owned != c.Owner() {
		return nil, invalid("Stack with id %s does not exist", apierr.Clip(nameOrID)) // clients look for this text
	}
	return new(*stack), nil
}

func stackOfPhysical(c *action.Call, id string) (*model.Stack, error) {
	row := store.StackResourcesByPhysical.First(c, nameKey(c.Owner(), id))
	if row == nil || id == "" {
		return nil, invalid("Stack for %s does not exist", apierr.Clip(id))
	}
	return findStack(c, row.Stack)
}

// resourcesIn returns copies of a stack's resources, in the order of their logical IDs.
func resourcesIn(r store.Reader, stack *model.Stack) (rows []*model.StackResource) {
	for row := range store.StackResources.Prefix(r, keyIn(stack, "")) {
		rows = append(rows, new(*row))
	}
	return rows
}

// currentResource returns a copy of the resource that a logical ID refers to, or nil.
func currentResource(r store.Reader, stack *model.Stack, logical string) *model.StackResource {
	for row := range store.StackResources.Prefix(r, keyIn(stack, store.Key(logical, ""))) {
		if row.Current() {
			return new(*row)
		}
	}
	return nil
}

func findResource(c *action.Call, stackName, logical string) (*model.Stack, *model.StackResource, error) {
	stack, err := findStack(c, stackName)
	if err != nil {
		return nil, nil, err
	}
	row := currentResource(c, stack, logical)
	if row == nil {
		return nil, nil, invalid("Resource %s does not exist for stack %s", apierr.Clip(logical), stack.Name)
	}
	return stack, row, nil
}

// decode reads JSON that encode has written. If it is sealed with a missing key, the result is empty; operations check that first.
func decode[T any](stored []byte) (v T) {
	_ = json.Unmarshal(stored, &v)
	return v
}

func encode(v any) []byte { return []byte(value.JSON(v)) }

func recordOf(row *model.StackResource) provider.Record { return decode[provider.Record](row.Record) }

// versionOf returns a version, or an empty one for a stack that has none.
func versionOf(r store.Reader, id string) *model.StackVersion {
	return cmp.Or(store.StackVersions.Get(r, id), &model.StackVersion{})
}

func argumentsOf(v *model.StackVersion) map[string]template.Argument {
	return decode[map[string]template.Argument](v.Parameters)
}

var errSealed = apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailable",
	"The stack cannot be read, because this server lacks a key of the cluster's key file.")

func bodyOf(r store.Reader, v *model.StackVersion) (string, error) {
	t := store.StackTemplates.Get(r, v.Template)
	switch {
	case t == nil:
		return "", invalid("The stack has no template, because it was never created or has been deleted.")
	case store.Closed(t.Body), store.Closed(v.Parameters):
		return "", errSealed
	}
	return t.Body, nil
}

// dropVersions deletes the versions and templates that neither a stack nor its change sets use.
func (s *Service) dropVersions(tx *store.Tx, stack *model.Stack) (err error) {
	used := []string{stack.Version, stack.Previous}
	for set := range store.ChangeSetsByStack.All(tx, stack.ID) {
		used = append(used, set.Version)
	}
	for v := range store.StackVersions.Prefix(tx, keyIn(stack, "")) {
		if slices.Contains(used, v.ID) {
			continue
		}
		s.plans.Forget(v.ID)
		err = errors.Join(err, store.StackVersions.Delete(tx, v.ID))

		for _, key := range v.Templates() {
			if !store.StackVersionsByTemplate.Has(tx, key) {
				err = errors.Join(err, store.StackTemplates.Delete(tx, key))
			}
		}
	}
	return err
}

// eventKey returns the key of a stack's nth event.
func eventKey(stack *model.Stack, n int) string {
	return keyIn(stack, fmt.Sprintf("%012x", 1<<48-1-int64(n)))
}

// trimEvents deletes all but a stack's newest events.
func trimEvents(tx *store.Tx, stack *model.Stack, keep int) (err error) {
	for n := stack.Events - keep; n > 0 && err == nil && store.StackEvents.Get(tx, eventKey(stack, n)) != nil; n-- {
		err = store.StackEvents.Delete(tx, eventKey(stack, n))
	}
	return err
}

func isDeleted(stack *model.Stack) bool { return stack.Status == model.StackDeleted }

// forgetDeleted removes the oldest deleted stacks. It spares those whose clients may still be waiting for the end.
func forgetDeleted(tx *store.Tx, owner model.Owned) (err error) {
	all := slices.Collect(store.StacksByOwner.All(tx, store.Key(owner.Account, owner.Region)))
	all = slices.DeleteFunc(all, func(stack *model.Stack) bool { return !isDeleted(stack) })
	slices.SortFunc(all, func(a, b *model.Stack) int { return b.Deleted.Compare(a.Deleted) })
	for _, stack := range all[min(len(all), keptDeleted):] {
		if tx.Now().Sub(stack.Deleted) > time.Minute {
			err = errors.Join(err, forget(tx, stack))
		}
	}
	return err
}

func forget(tx *store.Tx, stack *model.Stack) error {
	return errors.Join(trimEvents(tx, stack, 0), store.Stacks.Delete(tx, stack.ID))
}

func expire(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	return 0, db.Update(ctx, store.Meta{Action: "ForgetStack", Actor: "control"}, func(tx *store.Tx) error {
		switch stack := store.Stacks.Get(tx, id); {
		case stack == nil:
			return nil
		case now.Sub(stack.Deleted) > deletedFor:
			return forget(tx, stack)
		default:
			return forgetDeleted(tx, stack.Owned)
		}
	})
}
