package awsbackup

import (
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var tagRule = kit.TagRule{Invalid: "InvalidParameterValueException"}

// taggable returns the tag actions for the kind of resource that an ARN names.
func taggable(resource string) kit.TagActions {
	switch {
	case strings.Contains(resource, ":backup-vault:"):
		return kit.Taggable[model.Vault]{Rule: tagRule, Table: store.Vaults, Find: findVault, Tags: func(v *model.Vault) *model.Tags { return &v.Tags }}
	case strings.Contains(resource, ":backup-plan:"):
		return kit.Taggable[model.VaultPlan]{
			Rule: tagRule, Table: store.VaultPlans, Tags: func(p *model.VaultPlan) *model.Tags { return &p.Tags },
			Find: func(c *action.Call, name string) (*model.VaultPlan, error) {
				return findPlan(c, strings.TrimPrefix(name, c.ARN("backup", "backup-plan:")))
			},
		}
	}
	return kit.Taggable[model.RecoveryPoint]{
		Rule: tagRule, Table: store.RecoveryPoints, Find: findPoint, Tags: func(p *model.RecoveryPoint) *model.Tags { return &p.Tags },
	}
}

func listTags(c *action.Call, in *api.ListTagsInput) (*api.ListTagsOutput, error) {
	tags, err := taggable(*in.ResourceArn).Get(c, *in.ResourceArn)
	if err != nil {
		return nil, err
	}
	keys, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Sorted("ListTags", slices.Collect(maps.Keys(tags)), strings.Clone))
	return &api.ListTagsOutput{Tags: keepTags(tags, func(key string) bool { return slices.Contains(keys, key) }), NextToken: next}, err
}

// keepTags returns a copy with some of the tags that a user could have set.
func keepTags(tags model.Tags, keep func(key string) bool) model.Tags {
	out := tags.Clone()
	maps.DeleteFunc(out, func(key, _ string) bool { return kit.ReservedTag(key) || !keep(key) })
	return out
}

// plainTags leaves out the tags that are settings of Mica. They mean something else, or nothing, on another kind of resource.
func plainTags(tags model.Tags) model.Tags {
	return keepTags(tags, func(key string) bool { return !strings.HasPrefix(key, "mica:") })
}

var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for v := range store.VaultsByOwner.All(c, ownerKey(c.Owner())) {
			all[v.ID] = v.Tags
		}
		for p := range store.VaultPlansByOwner.All(c, ownerKey(c.Owner())) {
			all[p.ARN()] = p.Tags
		}
		for p := range store.RecoveryPointsByOwner.All(c, ownerKey(c.Owner())) {
			if p.Source.Type == typeFileSystem { // the others have EC2's ARNs
				all[p.ID] = p.Tags
			}
		}
	},
}
