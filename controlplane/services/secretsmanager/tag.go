package secretsmanager

import (
	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var taggable = kit.Taggable[model.Secret]{
	Rule: kit.TagRule{Invalid: "InvalidParameterException"}, Table: store.Secrets, Find: findActive,
	Tags: func(s *model.Secret) *model.Tags { return &s.Tags },
}

// tagsOf implements kit.Service.Tags. The tags also count during the recovery window.
func tagsOf(c *action.Call, a arn.ARN) model.Tags {
	return ptr.Val(store.Secrets.Get(c, a.String())).Tags
}

func tagList(tags model.Tags) []*sm.Tag {
	return kit.TagList(tags, func(key, value *string) *sm.Tag { return &sm.Tag{Key: key, Value: value} })
}
