package vpc

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The quotas of traffic mirroring: Amazon VPC Traffic Mirroring guide, "Traffic Mirroring quotas".
var (
	quotaMirrorTargets = resource.NewQuota(quota.Quota{
		Name: "mirror-targets-per-region", Default: 10000, Error: "TrafficMirrorTargetLimitExceeded",
		Noun: "traffic mirror targets", AWS: "vpc", Title: "Traffic mirror targets per Region",
	}, resource.Total(store.MirrorTargetsByAccount, nil))
	quotaMirrorFilters = resource.NewQuota(quota.Quota{
		Name: "mirror-filters-per-region", Default: 10000, Error: "TrafficMirrorFilterLimitExceeded",
		Noun: "traffic mirror filters", AWS: "vpc", Title: "Traffic mirror filters per Region",
	}, resource.Total(store.MirrorFiltersByAccount, nil))
)

// These limits are fixed, because they bound the filter programs on a tap.
const (
	mirrorSessionsPerInterface = 3
	mirrorRulesPerDirection    = 10
	maxMirrorNumber            = 32766
	maxMirrorDescription       = 255
)

var mirrorPages = wire.PageLimits{Min: 5, Max: 1000}

func (a *API) registerMirroring(r *wire.Registry[*action.Call]) {
	const target = "traffic-mirror-target"
	wire.Handle(r, wire.Spec{Name: "CreateTrafficMirrorTarget", Resource: "+traffic-mirror-target network-interface", Mutates: true}, a.createMirrorTarget)
	wire.Check(r, "CreateTrafficMirrorTarget", func(in *gen.CreateTrafficMirrorTargetRequest) error {
		return resource.CheckTagSpecs(in.TagSpecifications, target)
	})
	wire.Handle(r, wire.Spec{Name: "DescribeTrafficMirrorTargets"}, describeMirrorTargets)
	wire.Handle(r, wire.Spec{Name: "DeleteTrafficMirrorTarget", Resource: "traffic-mirror-target", Mutates: true}, deleteMirrorTarget)
	a.registerMirrorFilters(r)
	registerMirrorSessions(r)
}

// mirrorTags returns the tags of a new resource, after checking its description.
func mirrorTags(resourceType string, specs []*gen.TagSpecification, description *string) (model.Tags, error) {
	tags, err := resource.ParseTagSpecs(specs, resourceType)
	return tags[resourceType].Clone(), cmp.Or(err, checkMirrorDescription(ptr.Val(description)))
}

func checkMirrorDescription(text string) error {
	if len(text) > maxMirrorDescription {
		return apierr.New("InvalidParameterValue", "The description exceeds the maximum length of %d characters.", maxMirrorDescription)
	}
	return nil
}

func checkRange(parameter string, value, low, high int) error {
	if value < low || value > high {
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter %s is invalid. Expecting %d to %d.", value, parameter, low, high)
	}
	return nil
}

func (a *API) createMirrorTarget(c *action.Call, in *gen.CreateTrafficMirrorTargetRequest) (*gen.CreateTrafficMirrorTargetResult, error) {
	t := &model.MirrorTarget{
		ID: ids.New(ids.MirrorTarget), Owned: c.Owner(), Description: ptr.Val(in.Description),
		Interface: ptr.Val(in.NetworkInterfaceId), Balancer: ptr.Val(in.NetworkLoadBalancerArn),
	}
	var err error
	if t.Tags, err = mirrorTags(resource.MirrorTargets.Name, in.TagSpecifications, in.Description); err != nil {
		return nil, err
	}
	if (t.Interface == "") == (t.Balancer == "") {
		return nil, apierr.New("InvalidParameterCombination", "Specify either NetworkInterfaceId or NetworkLoadBalancerArn.")
	}
	if _, err := mirrorTargetVPC(c, t); err != nil {
		return nil, err
	}
	if t.Interface != "" && store.MirrorSessionsByInterface.Has(c, t.Interface) {
		return nil, apierr.New("InvalidTrafficMirrorTarget", "The network interface %s is the source of a session, so it cannot be a target.", t.Interface)
	}
	if err := a.cloud.CheckQuota(c, quotaMirrorTargets, resource.MirrorTargets.Count(c), 1); err != nil {
		return nil, err
	}
	c.Made = t.ID
	return &gen.CreateTrafficMirrorTargetResult{TrafficMirrorTarget: toMirrorTarget(t), ClientToken: in.ClientToken}, store.MirrorTargets.Put(c.Tx, t)
}

// mirrorTargetVPC returns the VPC of a target's interface or load balancer, or an error if the caller has no such thing.
func mirrorTargetVPC(c *action.Call, t *model.MirrorTarget) (string, error) {
	if t.Interface != "" {
		i, err := resource.Interfaces.Require(c, t.Interface)
		if err == nil && !carriesMirroredPackets(i) {
			err = apierr.New("InvalidTrafficMirrorTarget", "The network interface %s is on a LAN or in an IPv6-only subnet, so it cannot be a target.", i.ID)
		}
		return ptr.Val(i).VPC, err
	}
	b := store.LoadBalancers.Get(c, t.Balancer)
	if b == nil || !b.OwnedBy(c.Account, c.Region) || b.Type != model.BalancerNetwork {
		return "", apierr.New("InvalidTrafficMirrorTarget", "There is no network load balancer with the ARN %s.", apierr.Clip(t.Balancer))
	}
	return b.VPC, nil
}

var mirrorTargetListing = resource.MirrorTargets.Listing("DescribeTrafficMirrorTargets", mirrorPages, resource.Fields[*model.MirrorTarget]{
	"description":               func(t *model.MirrorTarget) []string { return resource.StringValue(t.Description) },
	"network-interface-id":      func(t *model.MirrorTarget) []string { return resource.StringValue(t.Interface) },
	"network-load-balancer-arn": func(t *model.MirrorTarget) []string { return resource.StringValue(t.Balancer) },
	"owner-id":                  func(t *model.MirrorTarget) []string { return resource.StringValue(t.Account) },
	"traffic-mirror-target-id":  func(t *model.MirrorTarget) []string { return resource.StringValue(t.ID) },
})

func describeMirrorTargets(c *action.Call, in *gen.DescribeTrafficMirrorTargetsRequest) (*gen.DescribeTrafficMirrorTargetsResult, error) {
	rows, next, err := mirrorTargetListing.Page(c, in.TrafficMirrorTargetIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeTrafficMirrorTargetsResult{TrafficMirrorTargets: kit.Map(rows, toMirrorTarget), NextToken: next}, err
}

func toMirrorTarget(t *model.MirrorTarget) *gen.TrafficMirrorTarget {
	kind := "network-interface"
	if t.Balancer != "" {
		kind = "network-load-balancer"
	}
	return &gen.TrafficMirrorTarget{
		TrafficMirrorTargetId: &t.ID, Type: &kind, NetworkInterfaceId: ptr.NonZero(t.Interface), NetworkLoadBalancerArn: ptr.NonZero(t.Balancer),
		Description: ptr.NonZero(t.Description), OwnerId: &t.Account, Tags: resource.TagsOrEmpty(t.Tags),
	}
}

func deleteMirrorTarget(c *action.Call, in *gen.DeleteTrafficMirrorTargetRequest) (*gen.DeleteTrafficMirrorTargetResult, error) {
	t, err := resource.MirrorTargets.Require(c, *in.TrafficMirrorTargetId)
	if err != nil {
		return nil, err
	}
	for s := range store.MirrorSessionsByTarget.All(c, t.ID) {
		return nil, apierr.New("TrafficMirrorTargetInUse", "The traffic mirror target %s is used by the session %s.", t.ID, s.ID)
	}
	return &gen.DeleteTrafficMirrorTargetResult{TrafficMirrorTargetId: &t.ID}, store.MirrorTargets.Delete(c.Tx, t.ID)
}
