// Package costoptimizationhub offers an account's advice through the API of Cost Optimization Hub. Every account is enrolled.
package costoptimizationhub

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	hub "github.com/micacloud/mica/controlplane/api/wire/gen/costoptimizationhub"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/advice"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

type api struct{ advisor *advice.Advisor }

// With returns the constructor of the service. If types is nil, the cloud has the standard instance types.
func With(types *ec2.TypeTable) func(*kit.Env) kit.Service {
	if types == nil {
		types = ec2.StandardTypes()
	}
	return func(env *kit.Env) kit.Service {
		return kit.Service{
			API: hub.Service, Register: api{NewAdvisor(env.Metrics, types)}.register, Policies: []kit.Policy{{
				Name: "CostOptimizationHubReadOnlyAccess", Description: "Provides read-only access to Cost Optimization Hub.",
				Statements: []string{kit.AllowAll("cost-optimization-hub:Get*", "cost-optimization-hub:List*")},
			}},
			Reading: kit.Reading{
				ReadOnly: []string{"Get*", "List*"},
			},
		}
	}
}

// NewAdvisor returns an advisor that recommends the types of a table.
func NewAdvisor(metrics metric.Reader, types *ec2.TypeTable) *advice.Advisor {
	return &advice.Advisor{Metrics: metrics, Smaller: func(r store.Reader, i *model.Instance) []advice.Type {
		return kit.Map(types.Smaller(r, i), func(t *ec2.InstanceType) advice.Type {
			return advice.Type{Name: t.Name, VCPUs: t.VCPUs, MemoryMiB: t.MemoryMiB}
		})
	}}
}

func (a api) register(r *kit.Registry) {
	wire.Handle(r, wire.Spec{Service: hub.Service.Name, Name: "ListRecommendations", Resource: "*"}, a.list)
	wire.Handle(r, wire.Spec{Service: hub.Service.Name, Name: "ListRecommendationSummaries", Resource: "*"}, a.summarize)
	r.ResourcesOf(hub.Service.Name, func(*action.Call, string, wire.Input) []wire.Resource { return []wire.Resource{{ARN: "*"}} })
}

// kinds has AWS's terms for each kind of advice. AWS lacks the resource types ElasticIpAddress and EbsSnapshot.
var kinds = map[advice.Kind]struct{ resourceType, inARN, action, effort string }{
	advice.IdleInstance:      {"Ec2Instance", "instance", "Stop", "Low"},
	advice.OversizedInstance: {"Ec2Instance", "instance", "Rightsize", "Medium"},
	advice.UnattachedVolume:  {"EbsVolume", "volume", "Delete", "Low"},
	advice.UnusedAddress:     {"ElasticIpAddress", "elastic-ip", "Delete", "VeryLow"},
	advice.OldSnapshot:       {"EbsSnapshot", "snapshot", "Delete", "VeryLow"},
}

// recommendations returns the caller's recommendations that match a filter, which may be nil.
func (a api) recommendations(c *action.Call, f *hub.Filter) (out []*hub.Recommendation, err error) {
	items, err := a.advisor.For(c.Context, c, c.Now(), c.Account)
	currency := price.Current(c).Currency
	for _, item := range items {
		r := toRecommendation(item)
		r.CurrencyCode, r.LastRefreshTimestamp = &currency, new(c.Now())
		if f == nil || matches(f, r, item.Tags) {
			out = append(out, r)
		}
	}
	return out, err
}

func toRecommendation(item advice.Item) *hub.Recommendation {
	k, owner := kinds[item.Kind], item.Account
	if item.Kind == advice.OldSnapshot { // a snapshot's ARN has no account
		owner = ""
	}
	return &hub.Recommendation{
		RecommendationId: new(string(item.Kind) + "-" + item.Resource), AccountId: &item.Account, Region: &item.Region,
		ResourceId: &item.Resource, ResourceArn: new(arn.Of("ec2", item.Region, owner, k.inARN+"/"+item.Resource)),
		CurrentResourceType: &k.resourceType, RecommendedResourceType: &k.resourceType,
		CurrentResourceSummary: &item.Evidence, RecommendedResourceSummary: &item.Action,
		EstimatedMonthlyCost: &item.Cost, EstimatedMonthlySavings: &item.Saving,
		EstimatedSavingsPercentage: new(percent(item.Saving, item.Cost)),

		ActionType: &k.action, ImplementationEffort: &k.effort, Source: new("ComputeOptimizer"),
		RestartNeeded: new(k.action == "Rightsize"), RollbackPossible: new(k.action != "Delete"),
		RecommendationLookbackPeriodInDays: ptr.NonZero(int64(item.Days)),
		Tags: kit.Map(slices.Sorted(maps.Keys(item.Tags)), func(key string) *hub.Tag {
			return &hub.Tag{Key: &key, Value: new(item.Tags[key])}
		}),
	}
}

func percent(part, whole float64) float64 {
	if whole == 0 {
		return 0
	}
	return advice.Round(100 * part / whole)
}

// matches reports whether a recommendation has one of the values of each member of a filter.
func matches(f *hub.Filter, r *hub.Recommendation, tags model.Tags) bool {
	in := func(wanted []string, value *string) bool { return len(wanted) == 0 || slices.Contains(wanted, *value) }
	is := func(wanted, value *bool) bool { return wanted == nil || *wanted == *value }
	tagged := len(f.Tags) == 0 || slices.ContainsFunc(f.Tags, func(t *hub.Tag) bool {
		value, ok := tags[ptr.Val(t.Key)]
		return ok && ptr.Or(t.Value, value) == value
	})
	return tagged && is(f.RestartNeeded, r.RestartNeeded) && is(f.RollbackPossible, r.RollbackPossible) &&
		in(f.ImplementationEfforts, r.ImplementationEffort) && in(f.AccountIds, r.AccountId) && in(f.Regions, r.Region) &&
		in(f.ResourceTypes, r.CurrentResourceType) && in(f.ActionTypes, r.ActionType) && in(f.ResourceIds, r.ResourceId) &&
		in(f.ResourceArns, r.ResourceArn) && in(f.RecommendationIds, r.RecommendationId)
}
