package nodes

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// TagActions reads and changes the tags of one type of resource.
type TagActions interface {
	Change(c *action.Call, id string, in wire.Input) error
	Get(c *action.Call, id string) (model.Tags, error)
}

// Taggable has this package's resources that have tags, by ResourceType.
var Taggable = map[string]TagActions{"Document": documentTags, "Association": associationTags}

var (
	tagRule      = kit.TagRule{Invalid: "ValidationException", TooMany: "TooManyTagsError"}
	documentTags = kit.Taggable[model.SSMDocument]{
		Rule: tagRule, Table: store.SSMDocuments, Find: forTags(ownDocument), Tags: func(d *model.SSMDocument) *model.Tags { return &d.Tags },
	}
	associationTags = kit.Taggable[model.SSMAssociation]{
		Rule: tagRule, Table: store.SSMAssociations, Find: forTags(findAssociation),
		Tags: func(a *model.SSMAssociation) *model.Tags { return &a.Tags },
	}
)

// forTags gives a lookup the error code of the tag actions.
func forTags[R any](find func(*action.Call, string) (*R, error)) func(*action.Call, string) (*R, error) {
	return func(c *action.Call, id string) (*R, error) {
		row, err := find(c, id)
		if err != nil {
			return nil, apierr.New("InvalidResourceId", "The resource %s does not exist in your account.", apierr.Clip(id))
		}
		return row, nil
	}
}

func tagList(tags model.Tags) []*ssm.Tag {
	return kit.TagList(tags, func(key, value *string) *ssm.Tag { return &ssm.Tag{Key: key, Value: value} })
}

// ListTagged adds the caller's documents and associations for the tagging API.
func ListTagged(c *action.Call, all kit.Tagged) {
	for d := range store.SSMDocumentsByKey.Prefix(c, store.Key(c.Account, c.Region, "")) {
		all[c.ARN("ssm", "document/"+d.Name)] = d.Tags
	}
	for a := range store.SSMAssociationsByOwner.All(c, store.Key(c.Account, c.Region)) {
		all[c.ARN("ssm", "association/"+a.ID)] = a.Tags
	}
}
