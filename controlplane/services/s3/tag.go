package s3

import (
	"maps"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// tagKey is S3's own name for aws:ResourceTag.
const tagKey = "s3:BucketTag"

var tagRule = kit.TagRule{Invalid: "InvalidTag"}

func registerTags(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketTagging"), getTags)
	wire.Handle(r, writes("PutBucketTagging"), putTags)
	wire.Handle(r, writes("DeleteBucketTagging"), deleteTags)
}

func parseTags(list []*s3.Tag) (model.Tags, error) {
	tags, err := tagRule.Add(nil, kit.Map(list, func(t *s3.Tag) wire.Tag { return wire.Tag{Key: t.Key, Value: t.Value} }))
	if err == nil && len(tags) != len(list) {
		return nil, apierr.New("InvalidTag", "Two tags have the same key.")
	}
	return tags, err
}

func showTags(tags model.Tags) []*s3.Tag {
	return kit.TagList(tags, func(key, value *string) *s3.Tag { return &s3.Tag{Key: key, Value: value} })
}

func getTags(c *action.Call, in *s3.GetBucketTaggingRequest) (*s3.GetBucketTaggingOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if len(b.Tags) == 0 {
		return nil, notFound("NoSuchTagSet", "The TagSet does not exist.")
	}
	return &s3.GetBucketTaggingOutput{TagSet: showTags(b.Tags)}, nil
}

func putTags(c *action.Call, in *s3.PutBucketTaggingRequest) (*s3.PutBucketTaggingResult, error) {
	return change[s3.PutBucketTaggingResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) (err error) {
		b.Tags, err = parseTags(in.Tagging.TagSet)
		return err
	})
}

func deleteTags(c *action.Call, in *s3.DeleteBucketTaggingRequest) (*s3.DeleteBucketTaggingResult, error) {
	return change[s3.DeleteBucketTaggingResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		b.Tags = nil
		return nil
	})
}

// tagIndex connects buckets to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for b := range store.BucketsByAccount.All(c, c.Account) {
			if b.Region == c.Region {
				all[b.ARN()] = b.Tags
			}
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		next := tagsOf(t.Call, t.Parsed()).Clone()
		maps.Copy(next, tags)
		return replaceTags(t, next)
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return replaceTags(t, tagRule.Remove(tagsOf(t.Call, t.Parsed()), keys))
	},
}

func replaceTags(t kit.TagTarget, tags model.Tags) error {
	return t.Run("s3:PutBucketTagging", &s3.PutBucketTaggingRequest{Bucket: new(t.Parsed().Resource), Tagging: &s3.Tagging{TagSet: showTags(tags)}})
}
