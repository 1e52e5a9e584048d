package vpc

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// mirrorDNS is the only network service that a filter can include.
const mirrorDNS = "amazon-dns"

func (a *API) registerMirrorFilters(r *wire.Registry[*action.Call]) {
	const filter = "traffic-mirror-filter"
	wire.Handle(r, wire.Spec{Name: "CreateTrafficMirrorFilter", Resource: "+traffic-mirror-filter", Mutates: true}, a.createMirrorFilter)
	wire.Check(r, "CreateTrafficMirrorFilter", func(in *gen.CreateTrafficMirrorFilterRequest) error {
		return resource.CheckTagSpecs(in.TagSpecifications, filter)
	})
	wire.Handle(r, wire.Spec{Name: "DescribeTrafficMirrorFilters"}, describeMirrorFilters)
	wire.Handle(r, wire.Spec{Name: "ModifyTrafficMirrorFilterNetworkServices", Resource: "traffic-mirror-filter", Mutates: true}, modifyMirrorServices)
	wire.Handle(r, wire.Spec{Name: "DeleteTrafficMirrorFilter", Resource: "traffic-mirror-filter", Mutates: true}, deleteMirrorFilter)
	registerMirrorRules(r)
}

func (a *API) createMirrorFilter(c *action.Call, in *gen.CreateTrafficMirrorFilterRequest) (*gen.CreateTrafficMirrorFilterResult, error) {
	tags, err := mirrorTags(resource.MirrorFilters.Name, in.TagSpecifications, in.Description)
	if err := cmp.Or(err, a.cloud.CheckQuota(c, quotaMirrorFilters, resource.MirrorFilters.Count(c), 1)); err != nil {
		return nil, err
	}
	f := &model.MirrorFilter{ID: ids.New(ids.MirrorFilter), Owned: c.Owner(), Description: ptr.Val(in.Description), Tags: tags}
	c.Made = f.ID
	return &gen.CreateTrafficMirrorFilterResult{TrafficMirrorFilter: toMirrorFilter(c, f), ClientToken: in.ClientToken}, store.MirrorFilters.Put(c.Tx, f)
}

var mirrorFilterListing = resource.MirrorFilters.Listing("DescribeTrafficMirrorFilters", mirrorPages, resource.Fields[*model.MirrorFilter]{
	"description":              func(f *model.MirrorFilter) []string { return resource.StringValue(f.Description) },
	"traffic-mirror-filter-id": func(f *model.MirrorFilter) []string { return resource.StringValue(f.ID) },
})

func describeMirrorFilters(c *action.Call, in *gen.DescribeTrafficMirrorFiltersRequest) (*gen.DescribeTrafficMirrorFiltersResult, error) {
	rows, next, err := mirrorFilterListing.Page(c, in.TrafficMirrorFilterIds, in.Filters, in.MaxResults, in.NextToken)
	filters := kit.Map(rows, func(f *model.MirrorFilter) *gen.TrafficMirrorFilter { return toMirrorFilter(c, f) })
	return &gen.DescribeTrafficMirrorFiltersResult{TrafficMirrorFilters: filters, NextToken: next}, err
}

func toMirrorFilter(r store.Reader, f *model.MirrorFilter) *gen.TrafficMirrorFilter {
	out := &gen.TrafficMirrorFilter{
		TrafficMirrorFilterId: &f.ID, Description: ptr.NonZero(f.Description), Tags: resource.TagsOrEmpty(f.Tags),
		IngressFilterRules: []*gen.TrafficMirrorFilterRule{}, EgressFilterRules: []*gen.TrafficMirrorFilterRule{}, NetworkServices: []string{},
	}
	if f.DNS {
		out.NetworkServices = []string{mirrorDNS}
	}
	for _, rule := range slices.SortedFunc(store.MirrorRulesByFilter.All(r, f.ID), func(a, b *model.MirrorRule) int { return a.Number - b.Number }) {
		if rule.Egress {
			out.EgressFilterRules = append(out.EgressFilterRules, toMirrorRule(rule))
		} else {
			out.IngressFilterRules = append(out.IngressFilterRules, toMirrorRule(rule))
		}
	}
	return out
}

func modifyMirrorServices(c *action.Call, in *gen.ModifyTrafficMirrorFilterNetworkServicesRequest) (*gen.ModifyTrafficMirrorFilterNetworkServicesResult, error) {
	old, err := resource.MirrorFilters.Require(c, *in.TrafficMirrorFilterId)
	if err != nil {
		return nil, err
	}
	for _, service := range slices.Concat(in.AddNetworkServices, in.RemoveNetworkServices) {
		if err := resource.CheckOneOf("networkService", &service, mirrorDNS); err != nil {
			return nil, err
		}
	}
	f := *old
	f.DNS = (f.DNS || len(in.AddNetworkServices) > 0) && len(in.RemoveNetworkServices) == 0
	return &gen.ModifyTrafficMirrorFilterNetworkServicesResult{TrafficMirrorFilter: toMirrorFilter(c, &f)}, store.MirrorFilters.Put(c.Tx, &f)
}

func deleteMirrorFilter(c *action.Call, in *gen.DeleteTrafficMirrorFilterRequest) (*gen.DeleteTrafficMirrorFilterResult, error) {
	f, err := resource.MirrorFilters.Require(c, *in.TrafficMirrorFilterId)
	if err != nil {
		return nil, err
	}
	for s := range store.MirrorSessionsByFilter.All(c, f.ID) {
		return nil, apierr.New("TrafficMirrorFilterInUse", "The traffic mirror filter %s is used by the session %s.", f.ID, s.ID)
	}
	for _, rule := range slices.Collect(store.MirrorRulesByFilter.All(c, f.ID)) {
		if err := store.MirrorRules.Delete(c.Tx, rule.ID); err != nil {
			return nil, err
		}
	}
	return &gen.DeleteTrafficMirrorFilterResult{TrafficMirrorFilterId: &f.ID}, store.MirrorFilters.Delete(c.Tx, f.ID)
}
