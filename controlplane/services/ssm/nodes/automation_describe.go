package nodes

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/ssm/runbook"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func textLists(values value.Map) map[string][]string {
	out := map[string][]string{}
	for name, v := range values {
		out[name] = runbook.Texts(v)
	}
	return out
}

func stepOf(s runbook.Step) *ssm.StepExecution {
	inputs := map[string]string{}
	for name, v := range s.Inputs {
		inputs[name] = value.JSON(v)
	}
	return &ssm.StepExecution{
		StepExecutionId: &s.ID, StepName: &s.Name, Action: &s.Action, StepStatus: &s.Status, FailureMessage: optional(s.Failure),
		ExecutionStartTime: optional(s.Started), ExecutionEndTime: optional(s.Ended), Inputs: inputs, Outputs: textLists(s.Outputs),
		OverriddenParameters: textLists(nil),
	}
}

func automationOf(r store.Reader, a *model.Automation) *ssm.AutomationExecution {
	state := stateOf(r, a)
	out := &ssm.AutomationExecution{
		AutomationExecutionId: &a.ID, DocumentName: &a.Document, DocumentVersion: &a.Version, ExecutedBy: &a.Caller, Mode: new("Auto"),
		AutomationExecutionStatus: &a.Status, FailureMessage: optional(a.Failure), ExecutionStartTime: &a.Started, ExecutionEndTime: optional(a.Ended),
		ParentAutomationExecutionId: optional(a.Parent), Target: optional(a.Target), Targets: targetList(nil),
		Parameters: textLists(state.Parameters), Outputs: map[string][]string{},
		StepExecutions: kit.Map(state.Steps, stepOf), StepExecutionsTruncated: new(false),
	}
	for _, name := range state.Runbook.Outputs {
		out.Outputs[name] = runbook.Texts(state.Output(name))
	}

	if spread := state.Spread; spread != nil {
		out.TargetParameterName, out.Targets = optional(spread.Parameter), targetList(spread.Targets)
		out.MaxConcurrency, out.MaxErrors = &spread.MaxConcurrency, &spread.MaxErrors
		targets := kit.Map(state.Steps, func(s runbook.Step) string { return s.Name })
		out.ResolvedTargets = &ssm.ResolvedTargets{ParameterValues: targets, Truncated: new(false)}
	} else if a.Ended.IsZero() && len(state.Steps) > 0 {
		out.CurrentStepName, out.CurrentAction = &state.Current().Name, &state.Current().Action
	}
	return out
}

func getAutomationExecution(c *action.Call, in *ssm.GetAutomationExecutionRequest) (*ssm.GetAutomationExecutionResult, error) {
	a, err := findAutomation(c, *in.AutomationExecutionId)
	if err != nil {
		return nil, err
	}
	return &ssm.GetAutomationExecutionResult{AutomationExecution: automationOf(c, a)}, nil
}

func describeAutomationExecutions(c *action.Call, in *ssm.DescribeAutomationExecutionsRequest) (*ssm.DescribeAutomationExecutionsResult, error) {
	type row = *model.Automation
	f := filter[row]{tags: func(a row) model.Tags { return a.Tags }, time: func(a row) time.Time { return a.Started }}
	f.fields = map[string]func(row) string{
		"ExecutionStatus": func(a row) string { return a.Status }, "DocumentNamePrefix": func(a row) string { return a.Document },
		"ExecutionId": func(a row) string { return a.ID }, "ParentExecutionId": func(a row) string { return a.Parent },
		"AutomationType": func(row) string { return "Local" },
	}
	for _, x := range in.Filters {
		switch *x.Key {
		case "DocumentNamePrefix":
			f.add(*x.Key, "BeginWith", x.Values...)
		case "TagKey":
			f.add("tag-key", "", x.Values...)
		default:
			f.add(*x.Key, "", x.Values...)
		}
	}

	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[row]{
		Name: "DescribeAutomationExecutions", Rows: automations(c), Key: func(a row) string { return store.NewestFirst(a.Started, a.ID) },
	})
	list := kit.Map(rows, func(r row) *ssm.AutomationExecutionMetadata {
		a := automationOf(c, r)
		a.StepExecutions = nil
		return kit.Alike[ssm.AutomationExecutionMetadata](a)
	})
	return &ssm.DescribeAutomationExecutionsResult{AutomationExecutionMetadataList: list, NextToken: next}, err
}

func describeAutomationStepExecutions(c *action.Call,
	in *ssm.DescribeAutomationStepExecutionsRequest) (*ssm.DescribeAutomationStepExecutionsResult, error) {
	type row = runbook.Step
	a, err := findAutomation(c, *in.AutomationExecutionId)
	if err != nil {
		return nil, err
	}
	f := filter[row]{time: func(s row) time.Time { return s.Started }, fields: map[string]func(row) string{
		"StepExecutionStatus": func(s row) string { return s.Status }, "StepExecutionId": func(s row) string { return s.ID },
		"StepName": func(s row) string { return s.Name }, "Action": func(s row) string { return s.Action },
	}}
	for _, x := range in.Filters {
		f.add(*x.Key, "", x.Values...)
	}

	steps, keys := stateOf(c, a).Steps, map[string]string{}
	for n, s := range steps {
		if ptr.Val(in.ReverseOrder) {
			n = runbook.MaxSteps - n
		}
		keys[s.ID] = fmt.Sprintf("%04d", n)
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Sorted("DescribeAutomationStepExecutions", steps, func(s row) string { return keys[s.ID] }))
	return &ssm.DescribeAutomationStepExecutionsResult{StepExecutions: kit.Map(rows, stepOf), NextToken: next}, err
}
