package nodes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// associationStatus reduces a status to the three values that associations have.
func associationStatus(s model.RunStatus) string {
	switch {
	case !final(s):
		return "Pending"
	case s == model.RunSuccess:
		return "Success"
	}
	return "Failed"
}

func overview(r store.Reader, a *model.SSMAssociation) *ssm.AssociationOverview {
	counts, status := map[string]int64{}, "Success"
	for result := range store.AssociationResultsByAssociation.All(r, a.ID) {
		counts[associationStatus(result.Status)]++
	}
	switch {
	case a.Problem != "" || counts["Failed"] > 0:
		status = "Failed"
	case counts["Pending"] > 0 || a.LastRun.Before(a.Updated) || counts["Success"] < int64(len(named(a.RunRequest))):
		status = "Pending"
	}
	return &ssm.AssociationOverview{Status: &status, DetailedStatus: new(cmp.Or(a.Problem, status)), AssociationStatusAggregatedCount: counts}
}

func associationOf(r store.Reader, a *model.SSMAssociation) *ssm.AssociationDescription {
	return &ssm.AssociationDescription{
		AssociationId: &a.ID, AssociationName: optional(a.Name), AssociationVersion: decimal(a.Version), Overview: overview(r, a),
		Name: &a.Document, DocumentVersion: &a.DocumentVersion, Parameters: parametersOf(a.RunRequest),
		InstanceId: optional(cmp.Or(a.InstanceIDs...)), Targets: targetList(a.Targets),
		ScheduleExpression: optional(a.Schedule), ApplyOnlyAtCronInterval: &a.OnlyOnSchedule, ComplianceSeverity: optional(a.Severity),
		MaxConcurrency: optional(a.MaxConcurrency), MaxErrors: optional(a.MaxErrors), Date: &a.Created, LastUpdateAssociationDate: &a.Updated,
		LastExecutionDate: optional(a.LastRun), LastSuccessfulExecutionDate: optional(a.LastSuccess),
	}
}

func describeAssociation(c *action.Call, in *ssm.DescribeAssociationRequest) (*ssm.DescribeAssociationResult, error) {
	a, err := namedAssociation(c, ptr.Val(in.AssociationId), ptr.Val(in.Name), ptr.Val(in.InstanceId))
	if err != nil {
		return nil, err
	}
	return &ssm.DescribeAssociationResult{AssociationDescription: associationOf(c, a)}, checkLatest(a, in.AssociationVersion)
}

func listAssociations(c *action.Call, in *ssm.ListAssociationsRequest) (*ssm.ListAssociationsResult, error) {
	type row = *model.SSMAssociation
	id := func(a row) string { return a.ID }
	f := filter[row]{fields: map[string]func(row) string{
		"AssociationId": id, "Name": func(a row) string { return a.Document }, "AssociationName": func(a row) string { return a.Name },
		"InstanceId":            func(a row) string { return cmp.Or(a.InstanceIDs...) },
		"AssociationStatusName": func(a row) string { return *overview(c, a).Status },
	}}
	for _, x := range in.AssociationFilterList {
		if order, ok := timeOrder[*x.Key]; ok {
			f.addTime(func(a row) time.Time { return a.LastRun }, order, *x.Value)
		} else {
			f.add(*x.Key, "", *x.Value)
		}
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[row]{Name: "ListAssociations", Rows: associations(c), Key: id})
	return &ssm.ListAssociationsResult{NextToken: next, Associations: kit.Map(rows, func(a row) *ssm.Association {
		x := associationOf(c, a)
		return &ssm.Association{
			AssociationId: x.AssociationId, AssociationName: x.AssociationName, AssociationVersion: x.AssociationVersion,
			Name: x.Name, DocumentVersion: x.DocumentVersion, InstanceId: x.InstanceId, Targets: x.Targets,
			ScheduleExpression: x.ScheduleExpression, LastExecutionDate: x.LastExecutionDate, Overview: x.Overview,
		}
	})}, err
}

func executionOf(r store.Reader, cmd *model.Command) *ssm.AssociationExecution {
	status, details := commandStatus(r, cmd)
	counts := map[string]int{}
	for inv := range invocations(r, cmd.ID) {
		counts[associationStatus(inv.Status)]++
	}
	pairs := kit.Map(slices.Sorted(maps.Keys(counts)), func(s string) string { return fmt.Sprintf("%s=%d", s, counts[s]) })
	return &ssm.AssociationExecution{
		AssociationId: &cmd.Association, AssociationVersion: decimal(cmd.AssociationVersion), ExecutionId: &cmd.ID,
		Status: new(associationStatus(model.RunStatus(status))), DetailedStatus: &details, CreatedTime: &cmd.Requested,
		LastExecutionDate: optional(cmd.Ended), ResourceCountByStatus: new("{" + strings.Join(pairs, ", ") + "}"),
	}
}

func describeAssociationExecutions(c *action.Call, in *ssm.DescribeAssociationExecutionsRequest) (*ssm.DescribeAssociationExecutionsResult, error) {
	type row = *model.Command
	a, err := findAssociation(c, *in.AssociationId)
	if err != nil {
		return nil, err
	}
	f := filter[row]{tests: []func(row) bool{func(cmd row) bool { return cmd.Association == a.ID }}, fields: map[string]func(row) string{
		"ExecutionId": func(cmd row) string { return cmd.ID }, "Status": func(cmd row) string { return *executionOf(c, cmd).Status },
	}}
	for _, x := range in.Filters {
		if *x.Key == "CreatedTime" {
			f.addTime(func(cmd row) time.Time { return cmd.Requested }, timeOrder[*x.Type], *x.Value)
		} else {
			f.add(*x.Key, *x.Type, *x.Value)
		}
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[row]{Name: "AssociationExecutions", Rows: commands(c, nil), Key: commandKey})
	executions := kit.Map(rows, func(cmd row) *ssm.AssociationExecution { return executionOf(c, cmd) })
	return &ssm.DescribeAssociationExecutionsResult{NextToken: next, AssociationExecutions: executions}, err
}

func describeAssociationExecutionTargets(
	c *action.Call, in *ssm.DescribeAssociationExecutionTargetsRequest,
) (*ssm.DescribeAssociationExecutionTargetsResult, error) {
	type row = *model.Invocation
	a, err := findAssociation(c, *in.AssociationId)
	if err != nil {
		return nil, err
	}
	cmd := store.Commands.Get(c, *in.ExecutionId)
	if cmd == nil || cmd.Association != a.ID {
		return nil, apierr.New("AssociationExecutionDoesNotExist", "The association has no execution %s.", apierr.Clip(*in.ExecutionId))
	}
	instance := func(inv row) string { return inv.Instance }
	f := filter[row]{fields: map[string]func(row) string{
		"ResourceId": instance, "ResourceType": func(row) string { return managedInstance },
		"Status": func(inv row) string { return associationStatus(inv.Status) },
	}}
	for _, x := range in.Filters {
		f.add(*x.Key, "", *x.Value)
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[row]{Name: "ExecutionTargets", Rows: invocations(c, cmd.ID), Key: instance})
	targets := kit.Map(rows, func(inv row) *ssm.AssociationExecutionTarget {
		return &ssm.AssociationExecutionTarget{
			AssociationId: &a.ID, AssociationVersion: decimal(cmd.AssociationVersion), ExecutionId: &cmd.ID,
			ResourceId: &inv.Instance, ResourceType: new(managedInstance), LastExecutionDate: optional(inv.Steps[inv.Current].Ended),
			Status: new(associationStatus(inv.Status)), DetailedStatus: new(string(inv.Status)),
			OutputSource: &ssm.OutputSource{OutputSourceId: &cmd.ID, OutputSourceType: new("RunCommand")},
		}
	})
	return &ssm.DescribeAssociationExecutionTargetsResult{NextToken: next, AssociationExecutionTargets: targets}, err
}
