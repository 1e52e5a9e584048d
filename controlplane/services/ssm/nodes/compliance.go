package nodes

import (
	"cmp"
	"iter"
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

const (
	managedInstance = "ManagedInstance"
	compliant       = "COMPLIANT"
	nonCompliant    = "NON_COMPLIANT"
	unspecified     = "UNSPECIFIED"
)

// severities are in descending order.
var severities = []string{"CRITICAL", "HIGH", "MEDIUM", "LOW", "INFORMATIONAL", unspecified}

// assessment is the compliance of one instance with its associations, or with the patch baseline. It is not stored.
type assessment struct {
	instance, kind string
	at             time.Time
	items          []*ssm.ComplianceItem // in the order of itemKey
}

func itemKey(x *ssm.ComplianceItem) string {
	return store.Key(*x.ResourceId, *x.ComplianceType, x.Details["PatchState"], *x.Id, *x.Title)
}

func (a *assessment) add(x *ssm.ComplianceItem, ok bool, command string, at time.Time) {
	x.ComplianceType, x.ResourceType, x.ResourceId, x.Status = &a.kind, new(managedInstance), &a.instance, new(nonCompliant)
	if ok {
		x.Status = new(compliant)
	}
	x.ExecutionSummary = &ssm.ComplianceExecutionSummary{ExecutionTime: &at, ExecutionId: &command, ExecutionType: new("Command")}
	a.items = append(a.items, x)
	if at.After(a.at) {
		a.at = at
	}
}

func assessAssociations(r store.Reader, instance string) *assessment {
	out := &assessment{instance: instance, kind: "Association"}
	for result := range store.AssociationResultsByInstance.All(r, instance) {
		a := store.SSMAssociations.Get(r, result.Association)
		if final(result.Status) {
			out.add(&ssm.ComplianceItem{
				Id: &a.ID, Title: &a.Name, Severity: new(cmp.Or(a.Severity, unspecified)),
				Details: map[string]string{"DocumentName": a.Document, "DocumentVersion": a.DocumentVersion},
			}, result.Status == model.RunSuccess, result.Command, result.At)
		}
	}
	return out
}

func assessPatches(r store.Reader, instance string) *assessment {
	state := ptr.Val(store.PatchStates.Get(r, instance))
	out := &assessment{instance: instance, kind: "Patch", at: state.Ended}
	for _, p := range state.Patches {
		out.add(&ssm.ComplianceItem{
			Id: &p.Name, Title: new(p.Name + ":" + p.Version), Severity: new(unspecified),
			Details: map[string]string{"PatchState": p.State, "Classification": "Security", "PatchBaselineId": baselineID},
		}, p.State == "INSTALLED", state.Command, state.Ended)
	}
	return out
}

// assessments returns those of the caller's instances, beginning at the instance in a page's key. An empty only is all.
func assessments(c *action.Call, key string, only []string) iter.Seq[*assessment] {
	from, _, _ := strings.Cut(key, store.Key("", ""))
	return func(yield func(*assessment) bool) {
		for n := range store.ManagedNodesByOwner.From(c, ownerKey(c.Owner()), from) {
			if len(only) > 0 && !slices.Contains(only, n.ID) {
				continue
			}
			for _, a := range []*assessment{assessAssociations(c, n.ID), assessPatches(c, n.ID)} {
				if !a.at.IsZero() && !yield(a) {
					return
				}
			}
		}
	}
}

// tally counts the items with a status, and returns their highest severity.
func (a *assessment) tally(status string) (total int64, summary *ssm.SeveritySummary, highest string) {
	counts, top := make([]int64, len(severities)), len(severities)-1
	for _, x := range a.items {
		at := slices.Index(severities, *x.Severity)
		if *x.Status == status {
			counts[at]++
			total, top = total+1, min(top, at)
		}
	}
	return total, &ssm.SeveritySummary{
		CriticalCount: &counts[0], HighCount: &counts[1], MediumCount: &counts[2], LowCount: &counts[3],
		InformationalCount: &counts[4], UnspecifiedCount: &counts[5],
	}, severities[top]
}

func (a *assessment) summary() *ssm.ResourceComplianceSummaryItem {
	good, goodSummary, _ := a.tally(compliant)
	bad, badSummary, severity := a.tally(nonCompliant)
	status := compliant
	if bad > 0 {
		status = nonCompliant
	}
	return &ssm.ResourceComplianceSummaryItem{
		ComplianceType: &a.kind, ResourceType: new(managedInstance), ResourceId: &a.instance, Status: &status, OverallSeverity: &severity,
		ExecutionSummary:    &ssm.ComplianceExecutionSummary{ExecutionTime: &a.at},
		CompliantSummary:    &ssm.CompliantSummary{CompliantCount: &good, SeveritySummary: goodSummary},
		NonCompliantSummary: &ssm.NonCompliantSummary{NonCompliantCount: &bad, SeveritySummary: badSummary},
	}
}

func listComplianceItems(c *action.Call, in *ssm.ListComplianceItemsRequest) (*ssm.ListComplianceItemsResult, error) {
	type row = *ssm.ComplianceItem
	if slices.ContainsFunc(in.ResourceTypes, func(kind string) bool { return kind != managedInstance }) {
		return nil, apierr.New("InvalidResourceType", "The only resource type is %s.", managedInstance)
	}
	f := filter[row]{fields: map[string]func(row) string{
		"ComplianceType": func(x row) string { return *x.ComplianceType }, "Status": func(x row) string { return *x.Status },
		"Severity": func(x row) string { return *x.Severity }, "Id": func(x row) string { return *x.Id }, "Title": func(x row) string { return *x.Title },
	}}
	for _, x := range in.Filters {
		f.add(ptr.Val(x.Key), ptr.Val(x.Type), x.Values...)
	}
	from := func(key string) iter.Seq[row] {
		return func(yield func(row) bool) {
			for a := range assessments(c, key, in.ResourceIds) {
				if slices.ContainsFunc(a.items, func(x row) bool { return !yield(x) }) {
					return
				}
			}
		}
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[row]{Name: "ListComplianceItems", From: from, Key: itemKey})
	return &ssm.ListComplianceItemsResult{NextToken: next, ComplianceItems: append([]row{}, rows...)}, err
}

func listResourceComplianceSummaries(
	c *action.Call, in *ssm.ListResourceComplianceSummariesRequest,
) (*ssm.ListResourceComplianceSummariesResult, error) {
	type row = *assessment
	f := filter[row]{fields: map[string]func(row) string{
		"ComplianceType": func(a row) string { return a.kind }, "InstanceId": func(a row) string { return a.instance },
		"Status": func(a row) string { return *a.summary().Status }, "OverallSeverity": func(a row) string { return *a.summary().OverallSeverity },
	}}
	for _, x := range in.Filters {
		f.add(ptr.Val(x.Key), ptr.Val(x.Type), x.Values...)
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[row]{
		Name: "ListResourceComplianceSummaries", Key: func(a row) string { return store.Key(a.instance, a.kind) },
		From: func(key string) iter.Seq[row] { return assessments(c, key, nil) },
	})
	return &ssm.ListResourceComplianceSummariesResult{NextToken: next, ResourceComplianceSummaryItems: kit.Map(rows, row.summary)}, err
}
