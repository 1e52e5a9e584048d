package kit

import (
	"context"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// FindingProblems returns a source that reports findings as problems of one kind, so that `mica doctor` and the list of problems
// share a check. The check must only read rows. The account and the region of a problem are those of the resource's ARN.
func FindingProblems(kind *problem.Kind, find func(context.Context, *store.Tx) []Finding) problem.Source {
	return func(v store.View, _ problem.Scope) (out []problem.Problem) {
		for _, f := range find(context.Background(), v.ReadOnly()) {
			resource, _ := arn.Parse(f.Resource)
			if resource.Account == "" && kind.Needs != "" {
				continue
			}

			name := f.Resource[strings.LastIndexAny(f.Resource, "/:")+1:]
			out = append(out, kind.Of(model.Owned{Account: resource.Account, Region: resource.Region}, f.Resource, name, f.Problem))
		}
		return out
	}
}

// Problems returns the sources of all services.
func (e *Env) Problems() (all []problem.Source) {
	for _, s := range e.Services {
		if s.Problems != nil {
			all = append(all, s.Problems)
		}
	}
	return all
}

// Allows reports whether a caller's policies allow an action on a resource. It leaves no record in the audit trail.
func (e *Env) Allows(ctx context.Context, v store.View, who action.Identity, permission, resource string) bool {
	c := &action.Call{Tx: v.ReadOnly(), Context: ctx, Account: who.Account, Region: who.Region, Actor: who.ARN(), Identity: who}
	return e.Require(c, wire.Resource{ARN: resource, Action: permission}) == nil
}
