package nodes

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Taggable has this package's resources that have tags, by ResourceType.
var Taggable = map[string]kit.TagActions{
	"Document": documentTags, "Association": associationTags,
	"MaintenanceWindow": kit.Taggable[model.MaintenanceWindow]{
		Rule: tagRule, Table: store.MaintenanceWindows, Find: forTags(findWindow), Tags: func(w *model.MaintenanceWindow) *model.Tags { return &w.Tags },
	},
	"Automation": kit.Taggable[model.Automation]{
		Rule: tagRule, Table: store.Automations, Find: forTags(findAutomation), Tags: func(a *model.Automation) *model.Tags { return &a.Tags },
	},
}

// TaggedKinds has the keys of Taggable by the names in ARNs.
var TaggedKinds = map[string]string{
	"document": "Document", "association": "Association", "maintenancewindow": "MaintenanceWindow", "automation-execution": "Automation",
}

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

// ListTagged adds the caller's resources for the tagging API.
func ListTagged(c *action.Call, all kit.Tagged) {
	for d := range store.SSMDocumentsByKey.Prefix(c, store.Key(c.Account, c.Region, "")) {
		all[c.ARN("ssm", "document/"+d.Name)] = d.Tags
	}
	for a := range store.SSMAssociationsByOwner.All(c, store.Key(c.Account, c.Region)) {
		all[c.ARN("ssm", "association/"+a.ID)] = a.Tags
	}
	for w := range store.MaintenanceWindowsByOwner.All(c, ownerKey(c.Owner())) {
		all[w.ARN()] = w.Tags
	}
	for a := range automations(c) {
		all[a.ARN()] = a.Tags
	}
}
