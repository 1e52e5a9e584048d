package fis

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func findTemplate(c *action.Call, id string) (*model.ExperimentTemplate, error) {
	if t := store.ExperimentTemplates.Get(c, id); t != nil && t.Owned == c.Owner() {
		return t, nil
	}
	return nil, notFound("experiment template", id)
}

// ownTemplates returns the caller's templates in the region, in the order of their IDs.
func ownTemplates(c *action.Call) []*model.ExperimentTemplate {
	all := slices.Collect(store.ExperimentTemplatesByAccount.All(c, c.Account))
	return slices.DeleteFunc(all, func(t *model.ExperimentTemplate) bool { return t.Region != c.Region })
}

func (a *api) createTemplate(c *action.Call, in *fis.CreateExperimentTemplateRequest) (*fis.CreateExperimentTemplateResponse, error) {
	tags, err := tagRule.Add(nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	if err := a.checkQuota(c, &quotaTemplates, len(ownTemplates(c))); err != nil {
		return nil, err
	}
	t := &model.ExperimentTemplate{ID: newID("EXT"), Owned: c.Owner(), Plan: newPlan(in), Created: c.Now(), Tags: tags}
	if err := a.saveTemplate(c, t); err != nil {
		return nil, err
	}
	c.Made = t.ID
	return &fis.CreateExperimentTemplateResponse{ExperimentTemplate: toTemplate(t)}, nil
}

func (a *api) updateTemplate(c *action.Call, in *fis.UpdateExperimentTemplateRequest) (*fis.UpdateExperimentTemplateResponse, error) {
	t, err := findTemplate(c, *in.Id)
	if err != nil {
		return nil, err
	}
	next := *t
	next.Plan = updatedPlan(t.Plan, in)
	if err := a.saveTemplate(c, &next); err != nil {
		return nil, err
	}
	return &fis.UpdateExperimentTemplateResponse{ExperimentTemplate: toTemplate(&next)}, nil
}

func (a *api) saveTemplate(c *action.Call, t *model.ExperimentTemplate) error {
	if err := checkPlan(t.Owned, &t.Plan); err != nil {
		return invalid("The experiment template is not valid: %s.", err)
	}
	if err := a.delegate(c, &t.Plan); err != nil {
		return err
	}
	t.Updated = c.Now()
	return store.ExperimentTemplates.Put(c.Tx, t)
}

func getTemplate(c *action.Call, in *fis.GetExperimentTemplateRequest) (*fis.GetExperimentTemplateResponse, error) {
	t, err := findTemplate(c, *in.Id)
	if err != nil {
		return nil, err
	}
	return &fis.GetExperimentTemplateResponse{ExperimentTemplate: toTemplate(t)}, nil
}

// deleteTemplate does not affect the template's experiments, which have a copy of its plan.
func deleteTemplate(c *action.Call, in *fis.DeleteExperimentTemplateRequest) (*fis.DeleteExperimentTemplateResponse, error) {
	t, err := findTemplate(c, *in.Id)
	if err != nil {
		return nil, err
	}
	return &fis.DeleteExperimentTemplateResponse{ExperimentTemplate: toTemplate(t)}, store.ExperimentTemplates.Delete(c.Tx, t.ID)
}

func listTemplates(c *action.Call, in *fis.ListExperimentTemplatesRequest) (*fis.ListExperimentTemplatesResponse, error) {
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[*model.ExperimentTemplate]{
		Name: "ListExperimentTemplates", Rows: slices.Values(ownTemplates(c)),
		Key: func(t *model.ExperimentTemplate) string { return t.ID },
	})
	return &fis.ListExperimentTemplatesResponse{ExperimentTemplates: kit.Map(rows, toTemplateSummary), NextToken: next}, err
}

// newPlan converts a request without checking it.
func newPlan(in *fis.CreateExperimentTemplateRequest) model.ExperimentPlan {
	p := model.ExperimentPlan{
		Description: ptr.Val(in.Description), Role: ptr.Val(in.RoleArn),
		Targets: mapValues(in.Targets, fromTarget), Actions: mapValues(in.Actions, fromAction),
		StopConditions: kit.Map(in.StopConditions, fromStopCondition),
		SkipEmpty:      ptr.Val(ptr.Val(in.ExperimentOptions).EmptyTargetResolutionMode) == "skip",
	}
	if l := in.LogConfiguration; l != nil {
		p.LogGroup, p.LogVersion = ptr.Val(ptr.Val(l.CloudWatchLogsConfiguration).LogGroupArn), ptr.Val(l.LogSchemaVersion)
	}
	return p
}

// updatedPlan replaces each part of a plan that the request has, without checking the result.
func updatedPlan(p model.ExperimentPlan, in *fis.UpdateExperimentTemplateRequest) model.ExperimentPlan {
	ptr.Assign(&p.Description, in.Description)
	ptr.Assign(&p.Role, in.RoleArn)
	if in.Targets != nil {
		p.Targets = mapValues(in.Targets, func(t *fis.UpdateExperimentTemplateTargetInput) model.ExperimentTarget {
			return fromTarget((*fis.CreateExperimentTemplateTargetInput)(t))
		})
	}
	if in.Actions != nil {
		p.Actions = mapValues(in.Actions, func(a *fis.UpdateExperimentTemplateActionInputItem) model.ExperimentAction {
			return fromAction((*fis.CreateExperimentTemplateActionInput)(a))
		})
	}
	if in.StopConditions != nil {
		p.StopConditions = kit.Map(in.StopConditions, func(s *fis.UpdateExperimentTemplateStopConditionInput) model.StopCondition {
			return fromStopCondition((*fis.CreateExperimentTemplateStopConditionInput)(s))
		})
	}
	if mode := ptr.Val(in.ExperimentOptions).EmptyTargetResolutionMode; mode != nil {
		p.SkipEmpty = *mode == "skip"
	}
	if l := in.LogConfiguration; l != nil {
		p.LogGroup, p.LogVersion = ptr.Val(ptr.Val(l.CloudWatchLogsConfiguration).LogGroupArn), ptr.Val(l.LogSchemaVersion)
	}
	return p
}

func fromTarget(t *fis.CreateExperimentTemplateTargetInput) model.ExperimentTarget {
	out := model.ExperimentTarget{
		Type: ptr.Val(t.ResourceType), ARNs: t.ResourceArns, Tags: t.ResourceTags,
		Parameters: t.Parameters, Selection: ptr.Val(t.SelectionMode),
	}
	for _, f := range t.Filters {
		out.Filters = append(out.Filters, model.TargetFilter{Path: ptr.Val(f.Path), Values: f.Values})
	}
	return out
}

func fromAction(a *fis.CreateExperimentTemplateActionInput) model.ExperimentAction {
	return model.ExperimentAction{
		Type: ptr.Val(a.ActionId), Description: ptr.Val(a.Description),
		Parameters: a.Parameters, Targets: a.Targets, StartAfter: a.StartAfter,
	}
}

func fromStopCondition(s *fis.CreateExperimentTemplateStopConditionInput) model.StopCondition {
	return model.StopCondition{Source: ptr.Val(s.Source), Alarm: ptr.Val(s.Value)}
}
