package fis

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen/fis"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

const singleAccount = "single-account"

func emptyTargetMode(p *model.ExperimentPlan) *string {
	if p.SkipEmpty {
		return new("skip")
	}
	return new("fail")
}

func toTemplateSummary(t *model.ExperimentTemplate) *fis.ExperimentTemplateSummary {
	return &fis.ExperimentTemplateSummary{
		Id: &t.ID, Arn: new(t.ARN()), Description: &t.Plan.Description, CreationTime: &t.Created, LastUpdateTime: &t.Updated, Tags: t.Tags,
	}
}

func toTemplate(t *model.ExperimentTemplate) *fis.ExperimentTemplate {
	p := &t.Plan
	out := &fis.ExperimentTemplate{
		Id: &t.ID, Arn: new(t.ARN()), Description: &p.Description, RoleArn: &p.Role, Tags: t.Tags,
		CreationTime: &t.Created, LastUpdateTime: &t.Updated,
		ExperimentOptions: &fis.ExperimentTemplateExperimentOptions{
			AccountTargeting: new(singleAccount), EmptyTargetResolutionMode: emptyTargetMode(p),
		},
	}
	out.Targets = mapValues(p.Targets, func(t model.ExperimentTarget) *fis.ExperimentTemplateTarget {
		target := &fis.ExperimentTemplateTarget{
			ResourceType: &t.Type, ResourceArns: t.ARNs, ResourceTags: t.Tags, SelectionMode: &t.Selection, Parameters: t.Parameters,
		}
		for _, f := range t.Filters {
			target.Filters = append(target.Filters, &fis.ExperimentTemplateTargetFilter{Path: &f.Path, Values: f.Values})
		}
		return target
	})
	out.Actions = mapValues(p.Actions, func(a model.ExperimentAction) *fis.ExperimentTemplateAction {
		return &fis.ExperimentTemplateAction{
			ActionId: &a.Type, Description: ptr.NonZero(a.Description), Parameters: a.Parameters, Targets: a.Targets, StartAfter: a.StartAfter,
		}
	})
	out.StopConditions = kit.Map(p.StopConditions, func(s model.StopCondition) *fis.ExperimentTemplateStopCondition {
		return &fis.ExperimentTemplateStopCondition{Source: &s.Source, Value: ptr.NonZero(s.Alarm)}
	})
	if p.LogGroup != "" {
		out.LogConfiguration = &fis.ExperimentTemplateLogConfiguration{
			LogSchemaVersion:            &p.LogVersion,
			CloudWatchLogsConfiguration: &fis.ExperimentTemplateCloudWatchLogsLogConfiguration{LogGroupArn: &p.LogGroup},
		}
	}
	return out
}

func toExperimentSummary(e *model.Experiment) *fis.ExperimentSummary {
	out := &fis.ExperimentSummary{
		Id: &e.ID, Arn: new(e.ARN()), ExperimentTemplateId: &e.Template, CreationTime: &e.Created, Tags: e.Tags,
		State: &fis.ExperimentState{Status: &e.Status, Reason: &e.Reason},
		ExperimentOptions: &fis.ExperimentOptions{
			AccountTargeting: new(singleAccount), EmptyTargetResolutionMode: emptyTargetMode(&e.Plan), ActionsMode: new("run-all"),
		},
	}
	if e.Preview {
		out.ExperimentOptions.ActionsMode = new("skip-all")
	}
	if e.ErrorCode != "" {
		out.State.Error = &fis.ExperimentError{AccountId: &e.Account, Code: &e.ErrorCode, Location: &e.ErrorLocation}
	}
	return out
}

func toExperiment(e *model.Experiment) *fis.Experiment {
	p, summary := &e.Plan, toExperimentSummary(e)
	out := &fis.Experiment{
		Id: &e.ID, Arn: summary.Arn, ExperimentTemplateId: &e.Template, RoleArn: &p.Role, Tags: e.Tags,
		State: summary.State, ExperimentOptions: summary.ExperimentOptions, Actions: map[string]*fis.ExperimentAction{},
		CreationTime: &e.Created, StartTime: ptr.NonZero(e.Started), EndTime: ptr.NonZero(e.Ended),
	}
	out.Targets = mapValues(p.Targets, func(t model.ExperimentTarget) *fis.ExperimentTarget {
		target := &fis.ExperimentTarget{
			ResourceType: &t.Type, ResourceArns: t.ARNs, ResourceTags: t.Tags, SelectionMode: &t.Selection, Parameters: t.Parameters,
		}
		for _, f := range t.Filters {
			target.Filters = append(target.Filters, &fis.ExperimentTargetFilter{Path: &f.Path, Values: f.Values})
		}
		return target
	})
	for name, a := range p.Actions {
		progress := e.Progress[name]
		out.Actions[name] = &fis.ExperimentAction{
			ActionId: &a.Type, Description: ptr.NonZero(a.Description), Parameters: a.Parameters, Targets: a.Targets, StartAfter: a.StartAfter,
			State:     &fis.ExperimentActionState{Status: &progress.Status, Reason: ptr.NonZero(progress.Reason)},
			StartTime: ptr.NonZero(progress.Started), EndTime: ptr.NonZero(progress.Ended),
		}
	}
	out.StopConditions = kit.Map(p.StopConditions, func(s model.StopCondition) *fis.ExperimentStopCondition {
		return &fis.ExperimentStopCondition{Source: &s.Source, Value: ptr.NonZero(s.Alarm)}
	})
	if p.LogGroup != "" {
		out.LogConfiguration = &fis.ExperimentLogConfiguration{
			LogSchemaVersion:            &p.LogVersion,
			CloudWatchLogsConfiguration: &fis.ExperimentCloudWatchLogsLogConfiguration{LogGroupArn: &p.LogGroup},
		}
	}
	return out
}
