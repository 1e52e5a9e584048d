package config

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/config"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/runbook"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const startAutomation = "ssm:StartAutomationExecution"

// maxStarts limits the remediations of one rule that run at once.
const maxStarts = 20

func remediationARN(o model.Owned, rule string) string {
	return o.ARNOf("config", "remediation-configuration/"+rule)
}

func remediationOf(row *model.ConfigRule) *api.RemediationConfiguration {
	return kit.Unpack[api.RemediationConfiguration](row.Remediation)
}

func noRemediation(rule string) error {
	return apierr.New("NoSuchRemediationConfigurationException", "The rule '%s' has no remediation configuration.", apierr.Clip(rule))
}

// automationFor returns the request that remediates a resource.
func automationFor(x *api.RemediationConfiguration, resource string) *ssm.StartAutomationExecutionRequest {
	in := &ssm.StartAutomationExecutionRequest{DocumentName: new(ptr.Val(x.TargetId)), DocumentVersion: x.TargetVersion, Parameters: map[string][]string{}}
	for name, v := range x.Parameters {
		in.Parameters[name] = ptr.Val(ptr.Val(v).StaticValue).Values
		if ptr.Val(v).ResourceValue != nil {
			in.Parameters[name] = []string{resource}
		}
	}
	return in
}

// delegateRemediation has a rule's remediation run as the caller, who must be able to start its runbook.
func (s *service) delegateRemediation(c *action.Call, row *model.ConfigRule) (err error) {
	row.ActsFor, err = s.env.Delegate(c, principal, "", row.ARN())
	return cmp.Or(err, s.env.Check(c, startAutomation, automationFor(remediationOf(row), "")))
}

// checkRunbook refuses a remediation whose parameters do not fit its runbook.
func (s *service) checkRunbook(c *action.Call, x *api.RemediationConfiguration) error {
	found, err := kit.Do[ssm.DescribeDocumentResult](s.env, c, "ssm:DescribeDocument",
		&ssm.DescribeDocumentRequest{Name: x.TargetId, DocumentVersion: x.TargetVersion})
	if err != nil || *found.Document.DocumentType != "Automation" {
		return invalid("%s cannot be used as a runbook: %v", *x.TargetId, cmp.Or(err, errors.New("it is not an Automation document")))
	}

	given := automationFor(x, "").Parameters
	for _, p := range found.Document.Parameters {
		if len(given[*p.Name]) == 0 && p.DefaultValue == nil {
			return invalid("The runbook needs the parameter %s.", *p.Name)
		}
		delete(given, *p.Name)
	}
	if len(given) > 0 {
		return invalid("The runbook has no parameter %s.", slices.Sorted(maps.Keys(given))[0])
	}
	return nil
}

func (s *service) putRemediations(c *action.Call, in *api.PutRemediationConfigurationsRequest) (*api.PutRemediationConfigurationsResponse, error) {
	for _, x := range in.RemediationConfigurations {
		found, err := namedRules(c, *x.ConfigRuleName)
		if err != nil {
			return nil, err
		}
		row := *found[0].ConfigRule
		row.Remediation = kit.Pack(x)
		if len(row.Remediation) > 32<<10 || (x.ResourceType != nil && !slices.Contains(found[0].types, *x.ResourceType)) {
			return nil, invalid("A remediation can have at most 32 KiB, and its ResourceType must be one that the rule evaluates.")
		}
		if err := s.delegateRemediation(c, &row); err != nil {
			return nil, err
		}
		if err := s.checkRunbook(c, x); err != nil {
			return nil, err
		}
		if err := found[0].forgetFailures(c.Tx); err != nil {
			return nil, err
		}
		if err := store.ConfigRules.Put(c.Tx, &row); err != nil {
			return nil, err
		}
	}
	return &api.PutRemediationConfigurationsResponse{FailedBatches: []*api.FailedRemediationBatch{}}, revise(c.Tx, recorderOf(c, c.Owner()))
}

func deleteRemediation(c *action.Call, in *api.DeleteRemediationConfigurationRequest) (*api.DeleteRemediationConfigurationResponse, error) {
	row, err := findRule(c, *in.ConfigRuleName)
	if err != nil || row.Remediation == "" {
		return nil, noRemediation(*in.ConfigRuleName)
	}
	row.Remediation, row.ActsFor = "", model.Delegation{}
	if err := store.ConfigRules.Put(c.Tx, row); err != nil {
		return nil, err
	}
	return nil, revise(c.Tx, recorderOf(c, row.Owned))
}

func describeRemediations(c *action.Call, in *api.DescribeRemediationConfigurationsRequest) (*api.DescribeRemediationConfigurationsResponse, error) {
	list := []*api.RemediationConfiguration{}
	for _, name := range in.ConfigRuleNames {
		if row, err := findRule(c, name); err == nil && row.Remediation != "" {
			x := remediationOf(row)
			x.Arn, x.Automatic, x.CreatedByService = new(remediationARN(row.Owned, name)), new(ptr.Val(x.Automatic)), nil
			list = append(list, x)
		}
	}
	return &api.DescribeRemediationConfigurationsResponse{RemediationConfigurations: list}, nil
}

// violators returns the resources that a rule's remediation applies to now.
func (r *rule) violators(v store.Reader) []judgment {
	kind := remediationOf(r.ConfigRule).ResourceType
	return slices.DeleteFunc(r.judgments(v), func(j judgment) bool {
		return j.compliance != nonCompliant || (kind != nil && *kind != j.resource.Type)
	})
}

// settling is how long after a successful automation the resource may still be known as not compliant.
const settling = longestRest + 30*time.Second

// state returns the state of the last remediation.
func (j judgment) state(r store.Reader) string {
	switch a := store.Automations.Get(r, j.Execution); {
	case j.Attempted.IsZero():
		return ""
	case j.Refusal != "" || (a != nil && !a.Ended.IsZero() && a.Status != runbook.Success):
		return "FAILED"
	case a != nil && a.Ended.IsZero():
		return "IN_PROGRESS"
	case a == nil || j.compliance == unknown:
		return "UNKNOWN"
	case j.Attempts == 0: // the resource has been compliant since
		return "SUCCEEDED"
	case r.Now().Sub(a.Ended) < settling:
		return "IN_PROGRESS"
	}
	return "FAILED"
}

// editable returns a copy of the resource's row, and the rule's result in it.
func (j judgment) editable(tx *store.Tx) (*model.ConfigResource, *model.ConfigResult) {
	row := *store.ConfigResources.Get(tx, store.ConfigResources.KeyOf(j.resource))
	row.Results = slices.Clone(row.Results)
	return &row, resultOf(row.Results, j.rule.ID)
}

// forgetFailures gives a corrected remediation all its attempts again.
func (r *rule) forgetFailures(tx *store.Tx) (err error) {
	for _, j := range r.judgments(tx) {
		if j.Attempts > 0 && j.state(tx) != "IN_PROGRESS" {
			row, result := j.editable(tx)
			result.Attempts, result.Attempted, result.Execution, result.Refusal = 0, time.Time{}, "", ""
			if err := store.ConfigResources.Put(tx, row); err != nil {
				return err
			}
		}
	}
	return nil
}

// unremediated returns the resources that still violate a rule after its automatic remediation has run.
func (r *rule) unremediated(v store.Reader) []judgment {
	if !ptr.Val(remediationOf(r.ConfigRule).Automatic) {
		return nil
	}
	return slices.DeleteFunc(r.violators(v), func(j judgment) bool { return j.Attempts == 0 || j.state(v) == "IN_PROGRESS" })
}

// attempt records the outcome of starting a remediation.
func (j judgment) attempt(tx *store.Tx, start func(wire.Input) (*ssm.StartAutomationExecutionResult, error)) error {
	row, result := j.editable(tx)
	result.Attempts, result.Attempted, result.Execution, result.Refusal = result.Attempts+1, tx.Now(), "", ""

	if started, err := start(automationFor(remediationOf(j.rule.ConfigRule), row.ID)); err != nil {
		result.Refusal = fmt.Sprintf("%.500s", err)
	} else {
		result.Execution = *started.AutomationExecutionId
	}
	return store.ConfigResources.Put(tx, row)
}

// due returns the resources for which an automatic remediation starts now, and whether more may follow.
func (r *rule) due(v store.Reader) (due []judgment, more bool) {
	x := remediationOf(r.ConfigRule)
	if !ptr.Val(x.Automatic) {
		return nil, false
	}
	all, controls := r.violators(v), ptr.Val(ptr.Val(x.ExecutionControls).SsmControls)
	free, failed := min(max(len(all)*int(ptr.Or(controls.ConcurrentExecutionRatePercentage, 100))/100, 1), maxStarts), 0
	for _, j := range all {
		switch {
		case j.state(v) == "IN_PROGRESS":
			free, more = free-1, true
		case int64(j.Attempts) >= ptr.Or(x.MaximumAutomaticAttempts, 5):
			failed++
		case j.Attempts > 0 && v.Now().Sub(j.Attempted) < time.Duration(ptr.Or(x.RetryAttemptSeconds, 60))*time.Second:
			more = true
		default:
			due, more = append(due, j), true
		}
	}

	if 100*failed > len(all)*int(ptr.Or(controls.ErrorPercentage, 100)) {
		return nil, false
	}
	return due[:min(len(due), max(free, 0))], more
}

// remediate starts the automatic remediations that are due, and reports whether more may follow.
func (p *pass) remediate() (more bool, err error) {
	for _, r := range rulesOf(p.db.Stale(), p.recorder.Owned) {
		due, later := r.due(p.db.Stale())
		more = more || later
		if len(due) == 0 {
			continue
		}

		// One rule's failure must not hold up the others.
		failure := p.update(func(tx *store.Tx, _ *model.Recorder) error {
			due, _ := r.due(tx)
			for _, j := range due {
				err := j.attempt(tx, func(in wire.Input) (*ssm.StartAutomationExecutionResult, error) {
					c, err := p.env.ActOnInputs(p.ctx, tx, r.Owned, r.ActsFor, r.ARN())
					if err != nil {
						return nil, err
					}
					return kit.Do[ssm.StartAutomationExecutionResult](p.env, c, startAutomation, in)
				})
				if err != nil {
					return err
				}
			}
			return nil
		})
		err = cmp.Or(err, failure)
	}
	return more, err
}

func remediatedRule(c *action.Call, name string) (*rule, error) {
	found, err := namedRules(c, name)
	if err != nil || found[0].Remediation == "" {
		return nil, noRemediation(name)
	}
	return found[0], nil
}

func (j judgment) is(key *api.ResourceKey) bool {
	return *key.ResourceType == j.resource.Type && *key.ResourceId == j.resource.ID
}

// startRemediation acts with the caller's permissions.
func (s *service) startRemediation(c *action.Call, in *api.StartRemediationExecutionRequest) (*api.StartRemediationExecutionResponse, error) {
	r, err := remediatedRule(c, *in.ConfigRuleName)
	if err != nil {
		return nil, err
	}
	left := slices.Clone(in.ResourceKeys)
	for _, j := range r.violators(c) {
		if !slices.ContainsFunc(left, j.is) || j.state(c) == "IN_PROGRESS" {
			continue
		}
		var refusal error
		err := j.attempt(c.Tx, func(in wire.Input) (out *ssm.StartAutomationExecutionResult, _ error) {
			out, refusal = kit.Do[ssm.StartAutomationExecutionResult](s.env, c, startAutomation, in)
			return out, refusal
		})
		if left, err = slices.DeleteFunc(left, j.is), cmp.Or(refusal, err); err != nil {
			return nil, err
		}
	}

	out := &api.StartRemediationExecutionResponse{FailedItems: left}
	if len(left) > 0 {
		out.FailureMessage = new("These resources are not known to violate the rule, or are already being remediated.")
	}
	return out, nil
}

func describeRemediationStatus(c *action.Call, in *api.DescribeRemediationExecutionStatusRequest) (*api.DescribeRemediationExecutionStatusResponse, error) {
	r, err := remediatedRule(c, *in.ConfigRuleName)
	if err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(r.judgments(c), func(j judgment) bool {
		return j.Attempted.IsZero() || (len(in.ResourceKeys) > 0 && !slices.ContainsFunc(in.ResourceKeys, j.is))
	})

	found, next, err := page(c, in.Limit, in.NextToken, kit.Sorted("DescribeRemediationExecutionStatus", all, judgment.key))
	list := kit.Map(found, func(j judgment) *api.RemediationExecutionStatus {
		state, a := j.state(c), ptr.Val(store.Automations.Get(c, j.Execution))
		step := &api.RemediationExecutionStep{Name: new(cmp.Or(j.Execution, "Start")), State: &state, StartTime: &j.Attempted, StopTime: ptr.NonZero(a.Ended)}
		if state == "FAILED" {
			step.ErrorMessage = new(cmp.Or(j.Refusal, a.Failure, "The runbook has succeeded, but the resource still violates the rule."))
		}
		return &api.RemediationExecutionStatus{
			ResourceKey: &api.ResourceKey{ResourceType: &j.resource.Type, ResourceId: &j.resource.ID}, State: &state,
			StepDetails: []*api.RemediationExecutionStep{step}, InvocationTime: &j.Attempted, LastUpdatedTime: new(cmp.Or(a.Ended, j.Attempted)),
		}
	})
	return &api.DescribeRemediationExecutionStatusResponse{RemediationExecutionStatuses: list, NextToken: next}, err
}
