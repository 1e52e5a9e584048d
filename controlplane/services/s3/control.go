package s3

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3control"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Control returns the service S3 Control, of which Mica has only the tags of buckets. Terraform's provider requires them.
func Control(*kit.Env) kit.Service {
	return kit.Service{API: s3control.Service, Register: registerControl, Tags: tagsOf, TagKey: tagKey}
}

func registerControl(r *kit.Registry) {
	spec := func(name string, mutates bool) wire.Spec {
		return wire.Spec{Service: s3control.Service.Name, Name: name, Resource: "bucket", Mutates: mutates}
	}
	wire.Handle(r, spec("ListTagsForResource", false), listResourceTags)
	wire.Handle(r, spec("TagResource", true), func(c *action.Call, in *s3control.TagResourceRequest) (*s3control.TagResourceResult, error) {
		return &s3control.TagResourceResult{}, tagsIn(in.AccountId).Change(c, *in.ResourceArn, in)
	})
	wire.Handle(r, spec("UntagResource", true), func(c *action.Call, in *s3control.UntagResourceRequest) (*s3control.UntagResourceResult, error) {
		return &s3control.UntagResourceResult{}, tagsIn(in.AccountId).Change(c, *in.ResourceArn, in)
	})
	r.ResourcesOf(s3control.Service.Name, func(c *action.Call, _ string, in wire.Input) []wire.Resource {
		name := nameIn(kit.Member(in, "ResourceArn"))
		return []wire.Resource{Permission(c, "", cmp.Or(store.Buckets.Get(c, name), &model.Bucket{Name: name, Owned: c.Owner()}), "")}
	})
}

func nameIn(bucketARN string) string { return strings.TrimPrefix(bucketARN, model.BucketARN("")) }

// tagsIn returns the tag actions for an account's buckets.
func tagsIn(account *string) kit.Taggable[model.Bucket] {
	return kit.Taggable[model.Bucket]{
		Rule: tagRule, Table: store.Buckets, Tags: func(b *model.Bucket) *model.Tags { return &b.Tags },
		Find: func(c *action.Call, resource string) (*model.Bucket, error) {
			return Find(c, new(nameIn(resource)), account)
		},
	}
}

func listResourceTags(c *action.Call, in *s3control.ListTagsForResourceRequest) (*s3control.ListTagsForResourceResult, error) {
	tags, err := tagsIn(in.AccountId).Get(c, *in.ResourceArn)
	list := kit.TagList(tags, func(key, value *string) *s3control.Tag { return &s3control.Tag{Key: key, Value: value} })
	return &s3control.ListTagsForResourceResult{Tags: list}, err
}
