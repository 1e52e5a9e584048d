package config

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The types of compliance.
const (
	compliant    = "COMPLIANT"
	nonCompliant = "NON_COMPLIANT"
	unknown      = "INSUFFICIENT_DATA"
)

// whyUnknown says why a rule's stored results for some types may be out of date, or returns "".
func (r *rule) whyUnknown(recorder *model.Recorder, types ...string) string {
	if !recorder.Recording {
		return "The recorder is not running."
	}
	for _, name := range types {
		if problem, read := recorder.Read[name]; problem != "" || !read || r.Evaluated.IsZero() {
			return cmp.Or(problem, "The rule has not been evaluated yet.")
		}
	}
	return ""
}

func resultOf(all []model.ConfigResult, rule string) *model.ConfigResult {
	if n := slices.IndexFunc(all, func(r model.ConfigResult) bool { return r.Rule == rule }); n >= 0 {
		return &all[n]
	}
	return nil
}

func verdict(r *model.ConfigResult) string {
	switch {
	case r == nil:
		return "NOT_APPLICABLE"
	case r.Violation != "":
		return nonCompliant
	case r.Unknown != "":
		return unknown
	}
	return compliant
}

// judgment is a result as the API reports it.
type judgment struct {
	model.ConfigResult
	rule                   *rule
	resource               *model.ConfigResource
	compliance, annotation string
}

func (j judgment) key() string { return store.Key(j.resource.Type, j.resource.ID, j.rule.Name) }

// judgments returns what some rules say about a resource.
func judgments(recorder *model.Recorder, row *model.ConfigResource, among ...*rule) (all []judgment) {
	for _, r := range among {
		result := resultOf(row.Results, r.ID)
		switch why := r.whyUnknown(recorder, row.Type); {
		case !slices.Contains(r.types, row.Type) || !row.Deleted.IsZero():
		case why != "" && (result != nil || r.Evaluated.IsZero()):
			all = append(all, judgment{ptr.Val(result), r, row, unknown, why})
		case result != nil:
			all = append(all, judgment{*result, r, row, verdict(result), cmp.Or(result.Violation, result.Unknown)})
		}
	}
	return all
}

// judgments returns what a rule says about all resources.
func (r *rule) judgments(v store.Reader) (all []judgment) {
	recorder := recorderOf(v, r.Owned)
	for _, name := range r.types {
		for row := range store.ConfigResources.Prefix(v, under(r.Owned, name, "")) {
			all = append(all, judgments(recorder, row, r)...)
		}
	}
	return all
}

// overall sums up some judgments. Without any, nothing was checked.
func overall(all []judgment) *api.Compliance {
	counts := map[string]int64{}
	for _, j := range all {
		counts[j.compliance]++
	}
	switch {
	case counts[nonCompliant] > 0:
		contributors := &api.ComplianceContributorCount{CappedCount: new(counts[nonCompliant]), CapExceeded: new(false)}
		return &api.Compliance{ComplianceType: new(nonCompliant), ComplianceContributorCount: contributors}
	case counts[unknown] > 0 || len(all) == 0:
		return &api.Compliance{ComplianceType: new(unknown)}
	}
	return &api.Compliance{ComplianceType: new(compliant)}
}

func complianceByRule(c *action.Call, in *api.DescribeComplianceByConfigRuleRequest) (*api.DescribeComplianceByConfigRuleResponse, error) {
	found, next, err := pageOfRules(c, in.ConfigRuleNames, nil, in.NextToken)
	list := kit.Map(found, func(r *rule) *api.ComplianceByConfigRule {
		all := r.judgments(c)
		if r.whyUnknown(recorderOf(c, r.Owned), r.types...) != "" { // a type that cannot be read may have no rows
			all = append(all, judgment{compliance: unknown})
		}
		return &api.ComplianceByConfigRule{ConfigRuleName: &r.Name, Compliance: overall(all)}
	})
	list = slices.DeleteFunc(list, func(x *api.ComplianceByConfigRule) bool {
		return !wanted(in.ComplianceTypes, *x.Compliance.ComplianceType)
	})
	return &api.DescribeComplianceByConfigRuleResponse{ComplianceByConfigRules: list, NextToken: next}, err
}

func complianceByResource(c *action.Call, in *api.DescribeComplianceByResourceRequest) (*api.DescribeComplianceByResourceResponse, error) {
	type row = *model.ConfigResource
	recorder, all := recorderOf(c, c.Owner()), rulesOf(c, c.Owner())
	found, next, err := page(c, in.Limit, in.NextToken, kit.Listing[row]{
		Name: "DescribeComplianceByResource", Rows: store.ConfigResources.Prefix(c, under(c.Owner(), "")), Key: store.ConfigResources.KeyOf,
		Match: func(x row) bool {
			if ptr.Or(in.ResourceType, x.Type) != x.Type || ptr.Or(in.ResourceId, x.ID) != x.ID {
				return false
			}
			said := judgments(recorder, x, all...)
			return len(said) > 0 && wanted(in.ComplianceTypes, *overall(said).ComplianceType)
		},
	})
	return &api.DescribeComplianceByResourceResponse{NextToken: next, ComplianceByResources: kit.Map(found, func(x row) *api.ComplianceByResource {
		return &api.ComplianceByResource{ResourceType: &x.Type, ResourceId: &x.ID, Compliance: overall(judgments(recorder, x, all...))}
	})}, err
}

func (j judgment) evaluation() *api.EvaluationResult {
	at := new(cmp.Or(j.Since, j.rule.Created))
	about := &api.EvaluationResultQualifier{
		ConfigRuleName: &j.rule.Name, ResourceType: &j.resource.Type, ResourceId: &j.resource.ID, EvaluationMode: new("DETECTIVE"),
	}
	return &api.EvaluationResult{
		EvaluationResultIdentifier: &api.EvaluationResultIdentifier{EvaluationResultQualifier: about, OrderingTimestamp: at},
		ComplianceType:             &j.compliance, Annotation: ptr.NonZero(j.annotation), ResultRecordedTime: at, ConfigRuleInvokedTime: at,
	}
}

func evaluations(c *action.Call, all []judgment, types []string, limit *int64, token *string) ([]*api.EvaluationResult, *string, error) {
	all = slices.DeleteFunc(all, func(j judgment) bool { return !wanted(types, j.compliance) })
	found, next, err := page(c, limit, token, kit.Sorted("Evaluations", all, judgment.key))
	return kit.Map(found, judgment.evaluation), next, err
}

func detailsByRule(c *action.Call, in *api.GetComplianceDetailsByConfigRuleRequest) (*api.GetComplianceDetailsByConfigRuleResponse, error) {
	found, err := namedRules(c, *in.ConfigRuleName)
	if err != nil {
		return nil, err
	}
	list, next, err := evaluations(c, found[0].judgments(c), in.ComplianceTypes, in.Limit, in.NextToken)
	return &api.GetComplianceDetailsByConfigRuleResponse{EvaluationResults: list, NextToken: next}, err
}

func detailsByResource(c *action.Call, in *api.GetComplianceDetailsByResourceRequest) (*api.GetComplianceDetailsByResourceResponse, error) {
	if in.ResourceType == nil || in.ResourceId == nil {
		return nil, invalid("Specify ResourceType and ResourceId.")
	}
	row := ptr.Val(store.ConfigResources.Get(c, under(c.Owner(), *in.ResourceType, *in.ResourceId)))
	list, next, err := evaluations(c, judgments(recorderOf(c, c.Owner()), &row, rulesOf(c, c.Owner())...), in.ComplianceTypes, nil, in.NextToken)
	return &api.GetComplianceDetailsByResourceResponse{EvaluationResults: list, NextToken: next}, err
}

func complianceEvent(r *rule, row *model.ConfigResource, old, fresh *model.ConfigResult, now time.Time) value.Map {
	shown := func(result *model.ConfigResult) any {
		j := judgment{ptr.Val(result), r, row, verdict(result), ptr.Val(result).Violation}
		j.Since = cmp.Or(j.Since, now)
		return lowerCamel(value.Of(j.evaluation()))
	}
	out := value.Map{
		"messageType": "ComplianceChangeNotification", "awsAccountId": row.Account, "awsRegion": row.Region, "configRuleName": r.Name,
		"configRuleARN": r.ARN(), "resourceType": row.Type, "resourceId": row.ID, "newEvaluationResult": shown(fresh),
	}
	if old != nil {
		out["oldEvaluationResult"] = shown(old)
	}
	return out
}
