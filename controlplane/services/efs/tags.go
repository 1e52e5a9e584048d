package efs

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
)

const defaultSizeGiB, maxSizeGiB = 20, 16 << 10

var taggable = kit.Taggable[model.FileSystem]{
	Rule: kit.TagRule{Invalid: "BadRequest"}, Table: store.FileSystems, Find: find,
	Tags: func(f *model.FileSystem) *model.Tags { return &f.Tags },
}

var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for f := range owned(c) {
			all[arnOf(c, f.ID)] = f.Tags
		}
	},
}

func toTags(tags model.Tags) []*api.Tag {
	return kit.TagList(tags, func(key, value *string) *api.Tag { return &api.Tag{Key: key, Value: value} })
}

// checkTags checks the tags that are settings, and returns the size that they ask for. haveGiB is 0 for a new file system.
func (s *service) checkTags(c *action.Call, tags model.Tags, haveGiB int) (sizeGiB int, err error) {
	if text, tagged := tags[model.TagReplicate]; tagged {
		if _, err := lifecycle.ParseReplicaInterval(text); err != nil {
			return 0, err
		}
	}

	sizeGiB = cmp.Or(haveGiB, defaultSizeGiB)
	if text, tagged := tags[model.TagSize]; tagged {
		mib, err := units.ParseMiB(text)
		if err != nil || mib < 1<<10 || mib > maxSizeGiB<<10 {
			return 0, badRequest("Invalid value '%s' for %s. Expecting a size with a unit, from 1GiB to 16TiB.", apierr.Clip(text), model.TagSize)
		}
		sizeGiB = int((mib + 1023) >> 10)
	}

	more := sizeGiB - haveGiB
	switch {
	case more < 0:
		return 0, badRequest("The file system has %d GiB and cannot shrink. Set %s to at least %[1]dGiB.", haveGiB, model.TagSize)
	case more == 0:
		return sizeGiB, nil
	}
	total := store.VolumeGiB(c, c.Account, c.Region, model.VolumeTypeEFS) + more
	return sizeGiB, cmp.Or(s.within(c, quotaSize, total), ec2.CheckVolumeTotal(c, s.cloud.Quotas, more))
}

// retag applies a request that adds or removes tags.
func (s *service) retag(c *action.Call, reference string, add []wire.Tag, remove []string) error {
	f, err := find(c, reference)
	if err != nil {
		return err
	}
	if f.Tags, err = taggable.Rule.Add(taggable.Rule.Remove(f.Tags, remove), add); err != nil {
		return err
	}

	// Only the new tags are checked. After a restore of the cloud, an old tag can have less than the volume's size.
	added, _ := taggable.Rule.Add(nil, add)
	sizeGiB, err := s.checkTags(c, added, volumeOf(c, f).SizeGiB)
	if err != nil {
		return err
	}
	return lifecycle.UpdateFileSystem(c.Tx, f, sizeGiB, s.cloud.Placement)
}

func (s *service) tagResource(c *action.Call, in *api.TagResourceRequest) (*api.TagResourceResult, error) {
	return nil, s.retag(c, *in.ResourceId, in.RequestTags(), nil)
}

func (s *service) untagResource(c *action.Call, in *api.UntagResourceRequest) (*api.UntagResourceResult, error) {
	return nil, s.retag(c, *in.ResourceId, nil, in.TagKeys)
}

func (s *service) createTags(c *action.Call, in *api.CreateTagsRequest) (*api.CreateTagsResult, error) {
	return nil, s.retag(c, *in.FileSystemId, in.RequestTags(), nil)
}

func (s *service) deleteTags(c *action.Call, in *api.DeleteTagsRequest) (*api.DeleteTagsResult, error) {
	return nil, s.retag(c, *in.FileSystemId, nil, in.TagKeys)
}

func pageOfTags(c *action.Call, reference string, size *int64, token *string) ([]*api.Tag, *string, error) {
	tags, err := taggable.Get(c, reference)
	if err != nil {
		return nil, nil, err
	}
	page, next, err := kit.Page(c, pager, size, token, kit.Listing[*api.Tag]{
		Name: "ListTagsForResource", Rows: slices.Values(toTags(tags)), Key: func(t *api.Tag) string { return *t.Key },
	})
	return append([]*api.Tag{}, page...), next, err
}

func listTags(c *action.Call, in *api.ListTagsForResourceRequest) (*api.ListTagsForResourceResponse, error) {
	tags, next, err := pageOfTags(c, *in.ResourceId, in.MaxResults, in.NextToken)
	return &api.ListTagsForResourceResponse{Tags: tags, NextToken: next}, err
}

func describeTags(c *action.Call, in *api.DescribeTagsRequest) (*api.DescribeTagsResponse, error) {
	tags, next, err := pageOfTags(c, *in.FileSystemId, in.MaxItems, in.Marker)
	return &api.DescribeTagsResponse{Tags: tags, Marker: in.Marker, NextMarker: next}, err
}
