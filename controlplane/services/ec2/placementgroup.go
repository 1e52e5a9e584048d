package ec2

import (
	"errors"
	"iter"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The strategies of placement groups, and the spread levels.
const (
	groupCluster   = "cluster"
	groupSpread    = "spread"
	groupPartition = "partition"
	levelRack      = "rack"
	levelHost      = "host"
)

// The maximum and default number of partitions in a placement group (EC2 user guide, "Placement strategies").
const (
	maxPartitions     = 7
	defaultPartitions = 2
)

func (a *API) registerPlacementGroups(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreatePlacementGroup", Resource: "+placement-group", Mutates: true}, a.createPlacementGroup)
	wire.Check(r, "CreatePlacementGroup", checkCreateGroup)
	wire.Handle(r, wire.Spec{Name: "DeletePlacementGroup", Resource: "placement-group", Mutates: true}, a.deletePlacementGroup)
	wire.Handle(r, wire.Spec{Name: "DescribePlacementGroups"}, a.describePlacementGroups)
}

func checkCreateGroup(in *gen.CreatePlacementGroupRequest) error {
	if ptr.Val(in.GroupName) == "" {
		return resource.MissingParameter("GroupName")
	}
	if err := checkKeyName(in.GroupName); err != nil {
		return apierr.New("InvalidParameterValue",
			"Value (%s) for parameter groupName is invalid. A name can have up to 255 ASCII characters and cannot begin or end with a space.",
			apierr.Clip(*in.GroupName))
	}
	strategy := ptr.Or(in.Strategy, groupCluster)
	switch n := ptr.Or(in.PartitionCount, defaultPartitions); {
	case in.PartitionCount != nil && strategy != groupPartition:
		return apierr.New("InvalidParameterCombination", "The parameter partitionCount cannot be used with the strategy '%s'.", strategy)
	case n < 1 || n > maxPartitions:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter partitionCount is invalid. Expecting 1 to %d.", n, maxPartitions)
	case in.SpreadLevel != nil && strategy != groupSpread:
		return apierr.New("InvalidParameterCombination", "The parameter spreadLevel cannot be used with the strategy '%s'.", strategy)
	}
	return nil
}

func (a *API) createPlacementGroup(c *action.Call, in *gen.CreatePlacementGroupRequest) (*gen.CreatePlacementGroupResult, error) {
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "placement-group")
	if err != nil {
		return nil, err
	}
	g := &model.PlacementGroup{
		ID: ids.New(ids.PlacementGroup), Owned: c.Owner(), Name: *in.GroupName, Strategy: ptr.Or(in.Strategy, groupCluster),
		Created: c.Now(), Tags: tags["placement-group"].Clone(),
	}
	switch g.Strategy {
	case groupPartition:
		g.Partitions = int(ptr.Or(in.PartitionCount, defaultPartitions))
	case groupSpread:
		g.SpreadLevel = ptr.Or(in.SpreadLevel, levelRack)
	}
	err = store.PlacementGroups.Put(c.Tx, g)
	if errors.Is(err, store.ErrExists) {
		return nil, apierr.New("InvalidPlacementGroup.Duplicate", "The Placement Group '%s' already exists.", g.Name)
	}
	return &gen.CreatePlacementGroupResult{PlacementGroup: toPlacementGroup(g)}, err
}

func noGroup(name string) error {
	return apierr.New("InvalidPlacementGroup.Unknown", "The Placement Group '%s' is unknown.", apierr.Clip(name))
}

// findGroup returns the caller's placement group with the given name or ID.
func findGroup(c *action.Call, name, id string) (*model.PlacementGroup, error) {
	if name != "" {
		g := store.PlacementGroupsByName.First(c, store.Key(c.Account, c.Region, name))
		switch {
		case g == nil:
			return nil, noGroup(name)
		case id != "" && g.ID != id:
			return nil, apierr.New("InvalidParameterCombination", "The placement group '%s' does not have the ID '%s'.", apierr.Clip(name), apierr.Clip(id))
		}
		return g, nil
	}
	if err := resource.PlacementGroups.Kind.Check(id); err != nil {
		return nil, err
	}
	if g, ok := resource.OwnedByID(store.PlacementGroups)(c, id); ok {
		return g, nil
	}
	return nil, noGroup(id)
}

func (a *API) deletePlacementGroup(c *action.Call, in *gen.DeletePlacementGroupRequest) (*gen.DeletePlacementGroupResult, error) {
	g, err := findGroup(c, *in.GroupName, "")
	if err != nil {
		return nil, err
	}
	for i := range store.InstancesByPlacementGroup.All(c, g.ID) {
		if lifecycle.State(c, i) != model.StateTerminated {
			return nil, apierr.New("InvalidPlacementGroup.InUse", "The placement group '%s' is in use and may not be deleted.", g.Name)
		}
	}
	return &gen.DeletePlacementGroupResult{}, resource.PlacementGroups.Delete(c, g)
}

var placementGroupFilters = wire.FilterTable[*model.PlacementGroup]{
	Tags: func(g *model.PlacementGroup) map[string]string { return g.Tags },
	Fields: map[string]func(*model.PlacementGroup) []string{
		"group-arn":    func(g *model.PlacementGroup) []string { return resource.StringValue(groupARN(g)) },
		"group-id":     func(g *model.PlacementGroup) []string { return resource.StringValue(g.ID) },
		"group-name":   func(g *model.PlacementGroup) []string { return resource.StringValue(g.Name) },
		"spread-level": func(g *model.PlacementGroup) []string { return resource.StringValue(g.SpreadLevel) },
		"strategy":     func(g *model.PlacementGroup) []string { return resource.StringValue(g.Strategy) },
	},
}

func (a *API) describePlacementGroups(c *action.Call, in *gen.DescribePlacementGroupsRequest) (*gen.DescribePlacementGroupsResult, error) {
	state := func(g *model.PlacementGroup) []string {
		if resource.PlacementGroups.IsDeleted(c, g) {
			return []string{"deleted"}
		}
		return []string{"available"}
	}
	filters := placementGroupFilters
	filters.Fields = maps.Clone(filters.Fields)
	filters.Fields["state"] = state

	match, err := filters.Compile(in.Filters)
	if err != nil {
		return nil, err
	}
	named := []*model.PlacementGroup{}
	add := func(name, id string) error {
		g, err := findGroup(c, name, id)
		if deleted, ok := resource.PlacementGroups.DeletedRow(c, id); ok { // only by its ID, because its name is free again
			g, err = deleted, nil
		}
		if err == nil && !slices.ContainsFunc(named, func(other *model.PlacementGroup) bool { return other.ID == g.ID }) {
			named = append(named, g)
		}
		return err
	}
	for _, name := range in.GroupNames {
		if err := add(name, ""); err != nil {
			return nil, err
		}
	}
	for _, id := range in.GroupIds {
		if err := add("", id); err != nil {
			return nil, err
		}
	}
	all := iter.Seq[*model.PlacementGroup](slices.Values(named))
	if len(in.GroupNames)+len(in.GroupIds) == 0 {
		all = resource.OwnedRows(store.PlacementGroupsByAccount)(c)
	}
	out := &gen.DescribePlacementGroupsResult{PlacementGroups: []*gen.PlacementGroup{}}
	for g := range all {
		if match(g) {
			group := toPlacementGroup(g)
			group.State = &state(g)[0]
			out.PlacementGroups = append(out.PlacementGroups, group)
		}
	}
	return out, nil
}

func groupARN(g *model.PlacementGroup) string {
	return g.ARNOf("ec2", "placement-group/"+g.Name)
}

func toPlacementGroup(g *model.PlacementGroup) *gen.PlacementGroup {
	out := &gen.PlacementGroup{
		GroupId: &g.ID, GroupName: &g.Name, State: new("available"), Strategy: &g.Strategy, GroupArn: new(groupARN(g)),
		SpreadLevel: ptr.NonZero(g.SpreadLevel), Tags: resource.TagsOrEmpty(g.Tags),
	}
	out.PartitionCount = ptr.NonZero(int64(g.Partitions))
	return out
}
