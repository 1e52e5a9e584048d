// Package autoscaling implements Amazon EC2 Auto Scaling: groups that maintain a desired number of instances from
// launch templates or launch configurations. Package rules decides a group's next step, and Runner performs it through
// EC2's actions.
package autoscaling

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

type registry = wire.Registry[*action.Call]

// API answers the actions.
type API struct{ *kit.Env }

// New returns the service.
func New(env *kit.Env) kit.Service {
	a, groups, forecasts := &API{env}, &Runner{env}, Forecaster{env.Metrics}
	return kit.Service{
		API: autoscaling.Service, Register: a.register, Gauges: Gauges, Findings: a.findings,
		Tags: groupTags, TagIndex: tagIndex, TagKey: "autoscaling:ResourceTag", UnsetKeys: unsetKeys,
		Problems: problem.Join(activityProblems, kit.FindingProblems(groupCannotAct, a.findings)),
		Loops: []reconcile.Loop{
			{Name: "scaling group", Keys: groups.Keys, Do: groups.Do, Hint: groups.Hint, Interval: time.Minute, Timeout: time.Minute, Workers: 4,
				Account: store.ScalingGroups.Account},
			{Name: "scaling forecast", Keys: forecasts.Keys, Do: forecasts.Do, Hint: forecasts.Hint, Interval: 10 * time.Minute, Timeout: time.Minute,
				Account: store.ScalingGroups.Account},
			{Name: "scaling activities", Keys: reconcile.One, Do: groups.Prune, Interval: 10 * time.Minute, Timeout: time.Minute},
		},
		Reading: kit.Reading{
			ReadOnly: []string{"Describe*", "Get*"},
			Audit:    []string{"Describe*"},
			ViewOnly: []string{"Describe*"},
		},
	}
}

func (a *API) register(r *kit.Registry) {
	a.registerGroups(r)
	a.registerConfigurations(r)
	a.registerMembers(r)
	a.registerRefreshes(r)
	a.registerMoves(r)
	registerTags(r)
	registerSettings(r)
	a.registerTargets(r)
	a.registerHooks(r)
	a.registerPolicies(r)
	registerSchedules(r)
	registerNotifications(r)
	wire.Handle(r, reads("GetPredictiveScalingForecast", groupResource), Forecaster{a.Metrics}.describe)
	a.registerPools(r)
	r.ResourcesOf(autoscaling.Service.Name, a.resources)
}

// reads and writes return the spec of an action on a resource type.
func reads(name, resource string) wire.Spec {
	return wire.Spec{Service: autoscaling.Service.Name, Name: name, Resource: resource}
}

func writes(name, resource string) wire.Spec {
	s := reads(name, resource)
	s.Mutates = true
	return s
}

// edit applies a change to the caller's named group. It is for changes that servers before schema 5 do not support.
func edit(c *action.Call, name *string, change func(g *model.ScalingGroup) error) error {
	if !c.Knows(schema.ScalingPolicies) {
		return store.ErrUpgrading
	}
	g, err := changing(c, ptr.Val(name))
	if err != nil {
		return err
	}
	if err := change(g); err != nil {
		return err
	}
	return store.ScalingGroups.Put(c.Tx, g)
}

// without returns a copy of a list without some elements. Lists of rows are shared, and never changed in place.
func without[T any](list []T, drop func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), drop)
}

// sortedSet returns a sorted copy of a list without duplicates.
func sortedSet(list []string) []string { return slices.Compact(slices.Sorted(slices.Values(list))) }

// wanted reports whether names is empty or contains name.
func wanted(names []string, name string) bool { return len(names) == 0 || slices.Contains(names, name) }

// maxKept is how many bytes of a request a group keeps to show them again.
const maxKept = 32 << 10

// keep encodes a part of a request, and kept decodes it into a type with members of the same names.
func keep(part any) (string, error) {
	text, err := json.Marshal(part)
	if err != nil || len(text) > maxKept {
		return "", invalid("The settings must not exceed %d bytes, and all numbers must be finite.", maxKept)
	}
	return string(text), nil
}

func kept[T any](text string) (out *T) {
	_ = json.Unmarshal([]byte(text), &out) // empty text decodes to nil
	return out
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// The resource types.
const (
	groupResource         = "autoScalingGroup"
	configurationResource = "launchConfiguration"
)

// invalid returns a ValidationError, the only error code for an invalid request.
func invalid(format string, args ...any) error { return apierr.New("ValidationError", format, args...) }

func groupARN(g *model.ScalingGroup) string {
	return arnInGroup(g, groupResource, g.ID)
}

func configurationARN(l *model.LaunchConfiguration) string {
	return l.ARNOf("autoscaling", configurationResource+":"+l.ID+":launchConfigurationName/"+l.Name)
}

// arnInGroup returns the ARN of a group, or the start of the ARN of a part of it.
func arnInGroup(g *model.ScalingGroup, resource, id string) string {
	return g.ARNOf("autoscaling", resource+":"+id+":autoScalingGroupName/"+g.Name)
}

var pager = kit.Pager{Max: 100, Default: 50, Clamp: true, Invalid: "ValidationError", BadToken: "InvalidNextToken"}

// pageOf sorts rows and returns a page of them, which is never nil.
func pageOf[R any](c *action.Call, name string, all []R, key func(R) string, size *int64, token *string) ([]R, *string, error) {
	slices.SortFunc(all, func(a, b R) int { return strings.Compare(key(a), key(b)) })
	rows, next, err := kit.Page(c, pager, size, token, kit.Listing[R]{Name: name, Rows: slices.Values(all), Key: key})
	return append([]R{}, rows...), next, err
}
