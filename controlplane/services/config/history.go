package config

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// lowerCamel gives the members of a description the names that Config uses, such as groupId.
func lowerCamel(v any) any {
	switch v := v.(type) {
	case []any:
		return value.Each(v, lowerCamel)
	case value.Map:
		out := make(value.Map, len(v))
		for name, member := range v {
			out[strings.ToLower(name[:1])+name[1:]] = lowerCamel(member)
		}
		return out
	}
	return v
}

// itemOf returns a configuration item as files and events have it. x is nil for a deleted resource.
func itemOf(row *model.ConfigResource, x *item) value.Map {
	out := value.Map{
		"configurationItemVersion": "1.3", "configurationItemStatus": "ResourceDeleted", "awsAccountId": row.Account, "awsRegion": row.Region,
		"resourceType": row.Type, "resourceId": row.ID, "resourceName": ptr.NonZero(row.Name),
	}
	if x == nil {
		return out
	}

	more := value.Map{}
	for name, v := range x.More {
		more[name] = lowerCamel(v)
	}
	out["ARN"], out["tags"], out["configuration"], out["supplementaryConfiguration"] = x.arn, x.Tags, lowerCamel(x.Map), more
	out["configurationItemStatus"] = "OK"
	if row.Digest == "" {
		out["configurationItemStatus"] = "ResourceDiscovered"
	}
	return out
}

// readItem returns a resource's item in a file, or nil if the file was deleted.
func (s *service) readItem(c *action.Call, row *model.ConfigResource, f model.ConfigFile) (*api.ConfigurationItem, error) {
	r := recorderOf(c, row.Owned)
	if r.Channel.Name == "" {
		return nil, errNoChannel
	}
	content, err := delivery.ReadConfigHistory(s.env, c, r, row.Type, f)
	file := kit.Unpack[struct {
		ConfigurationItems []struct {
			ResourceID, ConfigurationItemStatus, ConfigurationItemVersion string
			ResourceName, ARN                                             *string
			Tags                                                          model.Tags
			Configuration                                                 json.RawMessage
			SupplementaryConfiguration                                    map[string]json.RawMessage
		}
	}](string(content))

	for _, x := range file.ConfigurationItems {
		if x.ResourceID != row.ID {
			continue
		}
		more := map[string]string{}
		for name, text := range x.SupplementaryConfiguration {
			more[name] = string(text)
		}
		return &api.ConfigurationItem{
			Version: &x.ConfigurationItemVersion, AccountId: &row.Account, AwsRegion: &row.Region, Arn: x.ARN, Tags: x.Tags.Clone(),
			ResourceType: &row.Type, ResourceId: &row.ID, ResourceName: x.ResourceName, ConfigurationItemStatus: &x.ConfigurationItemStatus,
			ConfigurationItemCaptureTime: &f.Time, ConfigurationStateId: new(fmt.Sprint(f.Time.UnixMilli())),
			Configuration: new(cmp.Or(string(x.Configuration), "null")), SupplementaryConfiguration: more,
			RelatedEvents: []string{}, Relationships: []*api.Relationship{},
		}, nil
	}
	return nil, err
}

func (s *service) getHistory(c *action.Call, in *api.GetResourceConfigHistoryRequest) (*api.GetResourceConfigHistoryResponse, error) {
	row := store.ConfigResources.Get(c, under(c.Owner(), *in.ResourceType, *in.ResourceId))
	if row == nil || len(row.Files) == 0 {
		return nil, apierr.New("ResourceNotDiscoveredException", "The resource '%s' has not been recorded.", apierr.Clip(*in.ResourceId))
	}
	listing := kit.Sorted("GetResourceConfigHistory", row.Files, func(f model.ConfigFile) string {
		if ptr.Val(in.ChronologicalOrder) == "Forward" {
			return store.Due(f.Time) + f.Digest
		}
		return store.NewestFirst(f.Time, f.Digest)
	})
	listing.Match = func(f model.ConfigFile) bool {
		return !f.Time.Before(ptr.Val(in.EarlierTime)) && !f.Time.After(ptr.Or(in.LaterTime, f.Time))
	}

	files, next, err := page(c, new(cmp.Or(ptr.Val(in.Limit), 10)), in.NextToken, listing)
	out := &api.GetResourceConfigHistoryResponse{ConfigurationItems: []*api.ConfigurationItem{}, NextToken: next}
	for _, f := range files {
		if x, err := s.readItem(c, row, f); err != nil {
			return nil, err
		} else if x != nil {
			out.ConfigurationItems = append(out.ConfigurationItems, x)
		}
	}
	return out, err
}

func (s *service) getCurrent(c *action.Call, in *api.BatchGetResourceConfigRequest) (*api.BatchGetResourceConfigResponse, error) {
	out := &api.BatchGetResourceConfigResponse{BaseConfigurationItems: []*api.BaseConfigurationItem{}, UnprocessedResourceKeys: []*api.ResourceKey{}}
	for _, key := range in.ResourceKeys {
		row := store.ConfigResources.Get(c, under(c.Owner(), *key.ResourceType, *key.ResourceId))
		if row == nil || !discovered(row) {
			continue
		}
		if x, err := s.readItem(c, row, row.Files[len(row.Files)-1]); err != nil {
			return nil, err
		} else if x != nil {
			out.BaseConfigurationItems = append(out.BaseConfigurationItems, kit.Alike[api.BaseConfigurationItem](x))
		}
	}
	return out, nil
}

func discovered(row *model.ConfigResource) bool { return len(row.Files) > 0 && row.Deleted.IsZero() }

func listDiscovered(c *action.Call, in *api.ListDiscoveredResourcesRequest) (*api.ListDiscoveredResourcesResponse, error) {
	type row = *model.ConfigResource
	if _, supported := kinds[*in.ResourceType]; !supported || len(in.ResourceIds) > 20 {
		return nil, invalid("Specify at most 20 IDs, and one of the types %s.", strings.Join(slices.Sorted(maps.Keys(kinds))[1:], ", "))
	}
	found, next, err := page(c, in.Limit, in.NextToken, kit.Listing[row]{
		Name: "ListDiscoveredResources", Rows: store.ConfigResources.Prefix(c, under(c.Owner(), *in.ResourceType, "")), Key: store.ConfigResources.KeyOf,
		Match: func(x row) bool {
			listed := discovered(x) || (len(x.Files) > 0 && ptr.Val(in.IncludeDeletedResources))
			return listed && wanted(in.ResourceIds, x.ID) && ptr.Or(in.ResourceName, x.Name) == x.Name
		},
	})
	return &api.ListDiscoveredResourcesResponse{NextToken: next, ResourceIdentifiers: kit.Map(found, func(x row) *api.ResourceIdentifier {
		return &api.ResourceIdentifier{ResourceType: &x.Type, ResourceId: &x.ID, ResourceName: ptr.NonZero(x.Name), ResourceDeletionTime: ptr.NonZero(x.Deleted)}
	})}, err
}

func countDiscovered(c *action.Call, in *api.GetDiscoveredResourceCountsRequest) (*api.GetDiscoveredResourceCountsResponse, error) {
	counts, total := map[string]int64{}, int64(0)
	for row := range store.ConfigResources.Prefix(c, under(c.Owner(), "")) {
		if discovered(row) && wanted(in.ResourceTypes, row.Type) {
			counts[row.Type]++
			total++
		}
	}
	types, next, err := page(c, in.Limit, in.NextToken, kit.Sorted("GetDiscoveredResourceCounts", slices.Collect(maps.Keys(counts)), strings.Clone))
	list := kit.Map(types, func(name string) *api.ResourceCount {
		return &api.ResourceCount{ResourceType: &name, Count: new(counts[name])}
	})
	return &api.GetDiscoveredResourceCountsResponse{TotalDiscoveredResources: &total, ResourceCounts: list, NextToken: next}, err
}
