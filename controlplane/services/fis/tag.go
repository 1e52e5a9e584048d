package fis

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var tagRule = kit.TagRule{Invalid: codeInvalid}

var (
	templateTags = kit.Taggable[model.ExperimentTemplate]{
		Rule: tagRule, Table: store.ExperimentTemplates, Find: findTemplate,
		Tags: func(t *model.ExperimentTemplate) *model.Tags { return &t.Tags },
	}
	experimentTags = kit.Taggable[model.Experiment]{
		Rule: tagRule, Table: store.Experiments, Find: findExperiment,
		Tags: func(e *model.Experiment) *model.Tags { return &e.Tags },
	}
)

// tagged returns the kind and the ID of the resource with an ARN. A bare ID is refused, because policies would not match it.
func tagged(c *action.Call, resource string) (kit.TagActions, string, error) {
	if id, ok := strings.CutPrefix(resource, c.ARN(service, "experiment/")); ok {
		return experimentTags, id, nil
	}
	if id, ok := strings.CutPrefix(resource, c.ARN(service, "experiment-template/")); ok {
		return templateTags, id, nil
	}
	return nil, "", notFound("experiment or template with the ARN", resource)
}

// taggable implements kit.TagActions for templates and experiments.
type taggable struct{}

func (taggable) Change(c *action.Call, resource string, in wire.Input) error {
	kind, id, err := tagged(c, resource)
	if err != nil {
		return err
	}
	return kind.Change(c, id, in)
}

func (taggable) Get(c *action.Call, resource string) (model.Tags, error) {
	kind, id, err := tagged(c, resource)
	if err != nil {
		return nil, err
	}
	return kind.Get(c, id)
}

var tagIndex = kit.TagIndex{
	List: func(c *action.Call, all kit.Tagged) {
		for _, t := range ownTemplates(c) {
			all[t.ARN()] = t.Tags
		}
		for _, e := range ownExperiments(c) {
			all[e.ARN()] = e.Tags
		}
	},
}
