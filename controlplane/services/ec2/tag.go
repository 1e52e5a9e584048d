package ec2

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/arn"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/internal/ptr"
)

// Limits on tags (EC2 user guide, "Tag your resources").
const (
	maxTaggedResources  = 1000   // of one request
	tagResourceKeySplit = "\x1f" // sorts before what ids and keys are made of
)

func (a *API) registerTags(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateTags", Resource: "tag", Mutates: true}, a.createTags)
	wire.Handle(r, wire.Spec{Name: "DeleteTags", Resource: "tag", Mutates: true}, a.deleteTags)
	wire.Handle(r, wire.Spec{Name: "DescribeTags", Resource: "tag"}, a.describeTags)
	wire.Check(r, "CreateTags", checkCreateTags)
	wire.Check(r, "DeleteTags", checkDeleteTags)
}

func checkCreateTags(in *gen.CreateTagsRequest) error {
	switch {
	case len(in.Resources) == 0:
		return resource.MissingParameter("resourceIdSet")
	case len(in.Tags) == 0:
		return resource.MissingParameter("tagSet")
	}
	return resource.CheckTags(in.Tags)
}

func checkDeleteTags(in *gen.DeleteTagsRequest) error {
	if len(in.Resources) == 0 {
		return resource.MissingParameter("resourceIdSet")
	}
	return nil
}

// taggables are all resources with tags.
var taggables = []resource.Taggable{
	resource.TaggedTable("capacity-reservation", resource.CapacityReservationKind, store.CapacityReservations, func(r *model.CapacityReservation) string { return r.ID }, func(r *model.CapacityReservation) *model.Tags { return &r.Tags }),
	resource.TaggedTable("dedicated-host", resource.DedicatedHostKind, store.DedicatedHosts, func(r *model.DedicatedHost) string { return r.ID }, func(r *model.DedicatedHost) *model.Tags { return &r.Tags }),
	resource.TaggedTable("dhcp-options", resource.DHCPOptionsKind, store.DHCPOptions, func(r *model.DHCPOptions) string { return r.ID }, func(r *model.DHCPOptions) *model.Tags { return &r.Tags }),
	resource.TaggedTable("egress-only-internet-gateway", resource.EgressOnlyKind, store.EgressOnlyGateways, func(r *model.EgressOnlyGateway) string { return r.ID }, func(r *model.EgressOnlyGateway) *model.Tags { return &r.Tags }),
	resource.TaggedTable("elastic-ip", resource.AddressKind, store.ElasticIPs, func(r *model.ElasticIP) string { return r.ID }, func(r *model.ElasticIP) *model.Tags { return &r.Tags }),
	taggedTasks("export-image-task", resource.ExportImageTaskKind),
	taggedTasks("import-image-task", resource.ImportImageTaskKind),
	taggedTasks("import-snapshot-task", resource.ImportSnapshotTaskKind),
	launchTemplates.Taggable(),
	resource.TaggedTable("natgateway", resource.NATGatewayKind, store.NATGateways, func(r *model.NATGateway) string { return r.ID }, func(r *model.NATGateway) *model.Tags { return &r.Tags }),
	spotRequests.Taggable(), fleets.Taggable(), spotFleets.Taggable(),
	resource.TaggedTable("instance-connect-endpoint", resource.ConnectEndpointKind, store.ConnectEndpoints, func(r *model.NATGateway) string { return r.ID }, func(r *model.NATGateway) *model.Tags { return &r.Tags }),
	resource.TaggedTable("subnet-cidr-reservation", resource.CIDRReservationKind, store.CIDRReservations, func(r *model.CIDRReservation) string { return r.ID }, func(r *model.CIDRReservation) *model.Tags { return &r.Tags }),
	resource.TaggedTable("vpc-peering-connection", resource.PeeringKind, store.Peerings, func(r *model.Peering) string { return r.ID }, func(r *model.Peering) *model.Tags { return &r.Tags }),
	resource.TaggedTable("image", resource.ImageKind, store.Images, func(r *model.Image) string { return r.ID }, func(r *model.Image) *model.Tags { return &r.Tags }),
	resource.TaggedTable("instance", resource.InstanceKind, store.Instances, func(r *model.Instance) string { return r.ID }, func(r *model.Instance) *model.Tags { return &r.Tags }),
	resource.TaggedTable("internet-gateway", resource.InternetGatewayKind, store.InternetGateways, func(r *model.InternetGateway) string { return r.ID }, func(r *model.InternetGateway) *model.Tags { return &r.Tags }),
	resource.TaggedTable("key-pair", resource.KeyPairKind, store.KeyPairs, func(r *model.KeyPair) string { return r.ID }, func(r *model.KeyPair) *model.Tags { return &r.Tags }),
	resource.TaggedTable("network-acl", resource.NetworkACLKind, store.NetworkACLs, func(r *model.NetworkACL) string { return r.ID }, func(r *model.NetworkACL) *model.Tags { return &r.Tags }),
	resource.TaggedTable("placement-group", resource.PlacementGroupKind, store.PlacementGroups, func(r *model.PlacementGroup) string { return r.ID }, func(r *model.PlacementGroup) *model.Tags { return &r.Tags }),
	resource.TaggedTable("prefix-list", resource.PrefixListKind, store.PrefixLists, func(r *model.PrefixList) string { return r.ID }, func(r *model.PrefixList) *model.Tags { return &r.Tags }),
	resource.TaggedTable("network-interface", resource.InterfaceKind, store.Interfaces, func(r *model.Interface) string { return r.ID }, func(r *model.Interface) *model.Tags { return &r.Tags }),
	resource.TaggedTable("route-table", resource.RouteTableKind, store.RouteTables, func(r *model.RouteTable) string { return r.ID }, func(r *model.RouteTable) *model.Tags { return &r.Tags }),
	resource.TaggedTable("security-group", resource.SecurityGroupKind, store.SecurityGroups, func(r *model.SecurityGroup) string { return r.ID }, func(r *model.SecurityGroup) *model.Tags { return &r.Tags }),
	resource.TaggedTable("security-group-rule", resource.SecurityRuleKind, store.SecurityRules, func(r *model.SecurityRule) string { return r.ID }, func(r *model.SecurityRule) *model.Tags { return &r.Tags }),
	resource.TaggedTable("snapshot", resource.SnapshotKind, store.Snapshots, func(r *model.Snapshot) string { return r.ID }, func(r *model.Snapshot) *model.Tags { return &r.Tags }),
	resource.TaggedTable("subnet", resource.SubnetKind, store.Subnets, func(r *model.Subnet) string { return r.ID }, func(r *model.Subnet) *model.Tags { return &r.Tags }),
	resource.TaggedTable("vpc-flow-log", resource.FlowLogKind, store.FlowLogs, func(r *model.FlowLog) string { return r.ID }, func(r *model.FlowLog) *model.Tags { return &r.Tags }),
	resource.TaggedTable("network-insights-path", resource.InsightsPathKind, store.InsightsPaths, func(r *model.InsightsPath) string { return r.ID }, func(r *model.InsightsPath) *model.Tags { return &r.Tags }),
	resource.TaggedTable("network-insights-analysis", resource.InsightsAnalysisKind, store.InsightsAnalyses, func(r *model.InsightsAnalysis) string { return r.ID }, func(r *model.InsightsAnalysis) *model.Tags { return &r.Tags }),
	volumes.Taggable(),
	rootTasks.Taggable(),
	resource.TaggedTable("vpc", resource.VPCKind, store.VPCs, func(r *model.VPC) string { return r.ID }, func(r *model.VPC) *model.Tags { return &r.Tags }),
}

// resolveTagged finds the tables of the resources of a tag request. All must exist.
func resolveTagged(c *action.Call, resources []string) ([]resource.Taggable, error) {
	if len(resources) > maxTaggedResources {
		return nil, apierr.New("InvalidParameterValue", "The request names %d resources. The most that a request may name is %d.", len(resources), maxTaggedResources)
	}
	out := make([]resource.Taggable, len(resources))
	for i, id := range resources {
		k := slices.IndexFunc(taggables, func(t resource.Taggable) bool { return t.Kind.Check(id) == nil })
		if k < 0 {
			return nil, apierr.New("InvalidID", "The ID '%s' is not valid", apierr.Clip(id))
		}
		out[i] = taggables[k]
		if _, ok := out[i].Get(c, id); !ok {
			return nil, out[i].Kind.NotFound(id)
		}
	}
	return out, nil
}

func (a *API) createTags(c *action.Call, in *gen.CreateTagsRequest) (*gen.CreateTagsResult, error) {
	if err := checkCreateTags(in); err != nil {
		return nil, err
	}
	tables, err := resolveTagged(c, in.Resources)
	if err != nil {
		return nil, err
	}
	for i, id := range in.Resources {
		old, _ := tables[i].Get(c, id)
		tags := old.Clone()
		for _, t := range in.Tags {
			tags[*t.Key] = ptr.Val(t.Value)
		}
		if userTags(tags) > kit.MaxTags {
			return nil, apierr.New("TagLimitExceeded", "The maximum number of Tags for a resource has been reached: '%s' may have %d.", id, kit.MaxTags)
		}
		if maps.Equal(old, tags) {
			continue
		}
		if err := tables[i].Put(c, id, tags); err != nil {
			return nil, err
		}
	}
	return &gen.CreateTagsResult{}, nil
}

func (a *API) deleteTags(c *action.Call, in *gen.DeleteTagsRequest) (*gen.DeleteTagsResult, error) {
	if err := checkDeleteTags(in); err != nil {
		return nil, err
	}
	tables, err := resolveTagged(c, in.Resources)
	if err != nil {
		return nil, err
	}
	for _, t := range in.Tags {
		if t == nil || t.Key == nil {
			return nil, apierr.New("MissingParameter", "The request must contain the parameter key")
		}
		if err := resource.CheckNotReserved(*t.Key); err != nil {
			return nil, err
		}
	}
	for i, id := range in.Resources {
		old, _ := tables[i].Get(c, id)
		tags := old.Clone()
		if len(in.Tags) == 0 { // all that the user may delete
			maps.DeleteFunc(tags, func(k, _ string) bool { return !kit.ReservedTag(k) })
		}
		for _, t := range in.Tags {
			if v, ok := tags[*t.Key]; ok && (t.Value == nil || *t.Value == v) {
				delete(tags, *t.Key)
			}
		}
		if maps.Equal(old, tags) {
			continue
		}
		if err := tables[i].Put(c, id, tags); err != nil {
			return nil, err
		}
	}
	return &gen.DeleteTagsResult{}, nil
}

// userTags counts the tags that count for the limit: not those of the system.
func userTags(t model.Tags) (n int) {
	for k := range t {
		if !kit.ReservedTag(k) {
			n++
		}
	}
	return n
}

// tagRow is one tag of one resource.
type tagRow struct {
	id, resourceType, key, value string
}

func (t tagRow) sortKey() string { return t.id + tagResourceKeySplit + t.key }

var tagFilters = wire.FilterTable[tagRow]{
	Tags: func(t tagRow) map[string]string { return map[string]string{t.key: t.value} },
	Fields: map[string]func(tagRow) []string{
		"key":           func(t tagRow) []string { return []string{t.key} },
		"resource-id":   func(t tagRow) []string { return []string{t.id} },
		"resource-type": func(t tagRow) []string { return []string{t.resourceType} },
		"value":         func(t tagRow) []string { return []string{t.value} },
	},
}

func (a *API) describeTags(c *action.Call, in *gen.DescribeTagsRequest) (*gen.DescribeTagsResult, error) {
	match, err := tagFilters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	page, err := wire.PageLimits{Min: 5, Max: 1000}.Page(store.Key("DescribeTags", c.Account, c.Region), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	var all []tagRow
	for _, t := range taggables {
		for id, tags := range t.All(c) {
			for k, v := range tags {
				if row := (tagRow{id, t.ResourceType, k, v}); match(row) {
					all = append(all, row)
				}
			}
		}
	}
	slices.SortFunc(all, func(x, y tagRow) int { return strings.Compare(x.sortKey(), y.sortKey()) })
	rows, next := wire.Take(page, slices.Values(all), tagRow.sortKey, func(tagRow) bool { return true })
	to := func(t tagRow) *gen.TagDescription {
		return &gen.TagDescription{ResourceId: &t.id, ResourceType: &t.resourceType, Key: &t.key, Value: &t.value}
	}
	return &gen.DescribeTagsResult{Tags: resource.Convert(rows, to), NextToken: next}, nil
}

// resourceTags returns the tags of the resource with the given ARN, if it belongs to the call's account and region.
// An image or snapshot that another account shares has no tags, because its tags are visible only to its owner.
func resourceTags(c *action.Call, a arn.ARN) model.Tags {
	resourceType, id, _ := strings.Cut(a.Resource, "/")
	ownAccount := a.Account == c.Account || a.Account == "" && (resourceType == "image" || resourceType == "snapshot")
	if !ownAccount || a.Region != c.Region || id == "*" { // "*" stands for a resource that does not exist yet
		return nil
	}
	switch resourceType { // the ARNs of these types contain a name instead of an id
	case "key-pair":
		if k := keyPairNamed(c, id); k != nil {
			return k.Tags
		}
		return nil
	case "placement-group":
		if g := store.PlacementGroups.First(c, "name", store.Key(c.Account, c.Region, id)); g != nil {
			return g.Tags
		}
		return nil
	}
	for _, t := range taggables {
		if t.ResourceType == resourceType && ids.Valid(t.Kind.Prefix, id) {
			tags, _ := t.Get(c, id)
			return tags
		}
	}
	return nil
}
