package costexplorer

import (
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const active = "Active"

// listAllocationTags lists the active keys, and the other keys on the charged resources that the caller's reports cover.
func (a api) listAllocationTags(c *action.Call, in *ce.ListCostAllocationTagsRequest) (*ce.ListCostAllocationTagsResponse, error) {
	settings, known := ledger.Settings(c), model.Tags{}
	for _, key := range slices.Concat(settings.TagKeys, in.TagKeys) { // a key can be activated before it is used
		known[key] = ""
	}
	if len(in.TagKeys) == 0 && ptr.Val(in.Status) != active {
		for _, account := range report.VisibleTo(c, c.Account, a.env.Operator) {
			collectTags(c, account.ID, known)
		}
	}
	all := kit.TagList(known, func(key, _ *string) *ce.CostAllocationTag {
		tag := &ce.CostAllocationTag{TagKey: key, Type: new("UserDefined"), Status: new("Inactive")}
		if kit.ReservedTag(*key) {
			tag.Type = new("AWSGenerated")
		}
		if slices.Contains(settings.TagKeys, *key) {
			tag.Status, tag.LastUpdatedDate = new(active), new(settings.TagsChanged[*key].UTC().Format(time.RFC3339))
		}
		return tag
	})
	sizes := pager
	sizes.Max = 100
	tags, next, err := kit.Page(c, sizes, in.MaxResults, in.NextToken, kit.Listing[*ce.CostAllocationTag]{
		Name: "ListCostAllocationTags", Rows: slices.Values(all), Key: func(t *ce.CostAllocationTag) string { return *t.TagKey },
		Match: func(t *ce.CostAllocationTag) bool {
			return ptr.Or(in.Status, *t.Status) == *t.Status && ptr.Or(in.Type, *t.Type) == *t.Type &&
				(len(in.TagKeys) == 0 || slices.Contains(in.TagKeys, *t.TagKey))
		},
	})
	return &ce.ListCostAllocationTagsResponse{CostAllocationTags: append([]*ce.CostAllocationTag{}, tags...), NextToken: next}, err
}

func collectTags(r store.Reader, account string, into model.Tags) {
	copyTags(into, store.InstancesByAccount.All(r, account), func(x *model.Instance) model.Tags { return x.Tags })
	copyTags(into, store.VolumesByAccount.All(r, account), func(x *model.Volume) model.Tags { return x.Tags })
	copyTags(into, store.FileSystemsByAccount.All(r, account), func(x *model.FileSystem) model.Tags { return x.Tags })
	copyTags(into, store.SnapshotsByAccount.All(r, account), func(x *model.Snapshot) model.Tags { return x.Tags })
	copyTags(into, store.BucketsByAccount.All(r, account), func(x *model.Bucket) model.Tags { return x.Tags })
	copyTags(into, store.ElasticIPsByAccount.All(r, account), func(x *model.ElasticIP) model.Tags { return x.Tags })
	copyTags(into, store.NATGatewaysByAccount.All(r, account), func(x *model.NetworkNode) model.Tags { return x.Tags })
	copyTags(into, store.VPCEndpointsByAccount.All(r, account), func(x *model.VPCEndpoint) model.Tags { return x.Tags })
	copyTags(into, store.LoadBalancersByAccount.All(r, account), func(x *model.LoadBalancer) model.Tags { return x.Tags })
}

func copyTags[R any](into model.Tags, rows iter.Seq[*R], tags func(*R) model.Tags) {
	for row := range rows {
		maps.Copy(into, tags(row))
	}
}

func (a api) updateAllocationTags(
	c *action.Call, in *ce.UpdateCostAllocationTagsStatusRequest,
) (*ce.UpdateCostAllocationTagsStatusResponse, error) {
	if c.Account != a.env.Operator {
		return nil, apierr.New("AccessDeniedException",
			"Cost allocation tags apply to all accounts, so only the operator's account can change them.")
	}
	keys := slices.Clone(ledger.Settings(c).TagKeys)
	for _, entry := range in.CostAllocationTagsStatus {
		if n := len([]rune(*entry.TagKey)); n == 0 || n > kit.MaxTagKey {
			return nil, invalid("A tag key must have 1 to %d characters.", kit.MaxTagKey)
		}
		keys = slices.DeleteFunc(keys, func(key string) bool { return key == *entry.TagKey })
		if *entry.Status == active {
			keys = append(keys, *entry.TagKey)
		}
	}
	return &ce.UpdateCostAllocationTagsStatusResponse{Errors: []*ce.UpdateCostAllocationTagsStatusError{}}, ledger.SetTagKeys(c.Tx, keys)
}
