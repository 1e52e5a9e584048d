package sqs

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sqs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var taggable = kit.Taggable[model.Queue]{
	Rule: kit.TagRule{Invalid: "InvalidParameterValue"}, Table: store.Queues, Find: findOwn,
	Tags: func(q *model.Queue) *model.Tags { return &q.Tags },
}

// tagsOf implements kit.Service.Tags.
func tagsOf(c *action.Call, a arn.ARN) model.Tags {
	return ptr.Val(store.Queues.Get(c, a.String())).Tags
}

func listQueueTags(c *action.Call, in *sqs.ListQueueTagsRequest) (*sqs.ListQueueTagsResult, error) {
	tags, err := taggable.Get(c, *in.QueueUrl)
	if len(tags) == 0 {
		tags = nil // AWS omits the map
	}
	return &sqs.ListQueueTagsResult{Tags: tags}, err
}

// tagIndex connects the service to the Resource Groups Tagging API.
var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for q := range store.QueuesByOwner.All(c, store.Key(c.Account, c.Region)) {
			all[q.ID] = q.Tags
		}
	},
	Tag: func(t kit.TagTarget, tags model.Tags) error {
		return t.Run("sqs:TagQueue", &sqs.TagQueueRequest{QueueUrl: new(t.Parsed().Resource), Tags: tags})
	},
	Untag: func(t kit.TagTarget, keys []string) error {
		return t.Run("sqs:UntagQueue", &sqs.UntagQueueRequest{QueueUrl: new(t.Parsed().Resource), TagKeys: keys})
	},
}
