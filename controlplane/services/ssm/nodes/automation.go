package nodes

import (
	"cmp"
	"errors"
	"iter"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/services/ssm/runbook"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const principal = "ssm.amazonaws.com"

func (s *service) registerAutomation(r *kit.Registry) {
	const kind = "automation-execution"
	wire.Handle(r, writes("StartAutomationExecution", kind), s.startAutomationExecution)
	wire.Handle(r, writes("StopAutomationExecution", kind), stopAutomationExecution)
	wire.Handle(r, writes("SendAutomationSignal", kind), sendAutomationSignal)
	wire.Handle(r, reads("GetAutomationExecution", kind), getAutomationExecution)
	wire.Handle(r, reads("DescribeAutomationExecutions", kind), describeAutomationExecutions)
	wire.Handle(r, reads("DescribeAutomationStepExecutions", kind), describeAutomationStepExecutions)
	r.Rehearse("ssm:StartAutomationExecution")
}

func findAutomation(c *action.Call, id string) (*model.Automation, error) {
	if a := store.Automations.Get(c, id); a != nil && a.Owned == c.Owner() {
		return a, nil
	}
	return nil, apierr.New("AutomationExecutionNotFoundException", "The automation execution %s does not exist.", apierr.Clip(id))
}

func automations(c *action.Call) iter.Seq[*model.Automation] {
	return store.AutomationsByNewest.Prefix(c, store.Key(c.Account, c.Region, ""))
}

// automationRequest says what to run. With a spread, the runbook runs for each of the targets.
type automationRequest struct {
	document, version string
	parameters        map[string][]string
	spread            *runbook.Spread
	targets           []string
	tags              model.Tags
}

func (s *service) startAutomationExecution(c *action.Call, in *ssm.StartAutomationExecutionRequest) (*ssm.StartAutomationExecutionResult, error) {
	tags, err := tagRule.Add(nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	r := automationRequest{document: *in.DocumentName, version: ptr.Val(in.DocumentVersion), parameters: in.Parameters, tags: tags}

	if len(in.Targets) > 0 || cmp.Or(in.TargetParameterName, in.MaxConcurrency, in.MaxErrors) != nil {
		r.spread = &runbook.Spread{
			Parameter: ptr.Val(in.TargetParameterName), Targets: targetsOf(in.Targets),
			MaxConcurrency: ptr.Or(in.MaxConcurrency, "10"), MaxErrors: ptr.Or(in.MaxErrors, "0"),
		}
		if r.targets, err = s.spreadTargets(c, r.spread); err != nil {
			return nil, err
		}
	}
	id, err := s.startAutomation(c, r)
	return &ssm.StartAutomationExecutionResult{AutomationExecutionId: &id}, err
}

// spreadTargets returns the values that a request lists, or the instances that it selects.
func (s *service) spreadTargets(c *action.Call, spread *runbook.Spread) ([]string, error) {
	if spread.Parameter == "" || len(spread.Targets) == 0 {
		return nil, invalid("An execution with rate control needs both Targets and TargetParameterName.")
	}
	run := model.RunRequest{Targets: spread.Targets, MaxConcurrency: spread.MaxConcurrency, MaxErrors: spread.MaxErrors}
	if only := run.Targets[0]; len(run.Targets) == 1 && only.Key == "ParameterValues" {
		run.Targets = []model.NodeTarget{{Key: "tag-key", Values: only.Values}} // these values have the same limits
		return only.Values, checkRun(run)
	}

	if err := checkRun(run); err != nil {
		return nil, err
	}
	return matching(c, c.Owner(), run.Targets), nil
}

// matching returns the instances that some targets name or select, whether or not they run or are managed.
func matching(r store.Reader, owner model.Owned, targets []model.NodeTarget) []string {
	found := named(model.RunRequest{Targets: targets})
	if len(found) > 0 {
		return found
	}
	for i := range store.InstancesByAccount.All(r, owner.Account) {
		excludes := func(t model.NodeTarget) bool { return !byID(t) && !matchesTags(i.Tags, t.Key, t.Values) }
		if i.Owned == owner && !terminated(i) && !slices.ContainsFunc(targets, excludes) {
			found = append(found, i.ID)
		}
	}
	return found
}

// forTarget returns the parameters of the execution for one target.
func forTarget(parameters map[string][]string, spread *runbook.Spread, target string) map[string][]string {
	out := map[string][]string{}
	for name, values := range parameters {
		out[name] = kit.Map(values, func(v string) string { return targetPlaceholder.ReplaceAllLiteralString(v, target) })
	}
	if spread.Parameter != "" {
		out[spread.Parameter] = []string{target}
	}
	return out
}

var targetPlaceholder = regexp.MustCompile(`\{\{\s*(RESOURCE|TARGET)_ID\s*\}\}`)

// planAutomation checks a request, and returns an execution that is not yet stored. Of a spread, it checks the first target.
func (s *service) planAutomation(c *action.Call, r automationRequest) (*model.Automation, *runbook.State, error) {
	d, err := loadDocument(c, r.document, r.version, "")
	switch {
	case !c.Knows(schema.Automation):
		return nil, nil, store.ErrUpgrading
	case apierr.Is(err, "InvalidDocumentVersion"):
		return nil, nil, apierr.New("AutomationDefinitionVersionNotFoundException", "The runbook has no version %s.", apierr.Clip(r.version))
	case err != nil || d.Type != document.TypeAutomation:
		return nil, nil, apierr.New("AutomationDefinitionNotFoundException", "No Automation document is named %s.", apierr.Clip(r.document))
	case r.spread != nil && (len(r.targets) == 0 || len(r.targets) > runbook.MaxSteps):
		return nil, nil, apierr.New("InvalidTarget", "The targets select %d resources, but must select 1 to %d.", len(r.targets), runbook.MaxSteps)
	case r.spread != nil:
		r.parameters = forTarget(r.parameters, r.spread, r.targets[0])
	}
	if err := s.useDocument(c, d, r.version); err != nil {
		return nil, nil, err
	}

	a := &model.Automation{
		ID: ids.UUID(), Owned: c.Owner(), Document: d.Name, Version: *decimal(d.version.Number), Caller: c.Identity.ARN(), Tags: r.tags,
		Status: runbook.InProgress, Started: c.Now(),
	}
	state := &runbook.State{Runbook: *d.parsed.Runbook}
	if state.Parameters, err = d.parsed.Values(r.parameters, s.lookup(c)); err != nil {
		return nil, nil, apierr.New("InvalidAutomationExecutionParametersException", "The parameters are not valid: %.1200s.", err.Error())
	}
	state.Begin()

	f := runbook.Filler{Find: func(name string) (any, error) { return state.Resolve(c, a.ID, name) }}
	a.ActsFor, err = s.env.Delegate(c, principal, value.Text(f.Fill(state.Runbook.AssumeRole)), a.ARN())
	return a, state, err
}

func (s *service) roomForAutomation(c *action.Call) error {
	return kit.CheckQuota(c, s.limits, &quotaAutomations, store.AutomationsByEnded.Count(c, unfinished(c.Owner())))
}

func (s *service) startAutomation(c *action.Call, r automationRequest) (id string, err error) {
	a, state, err := s.planAutomation(c, r)
	if err = cmp.Or(err, s.roomForAutomation(c)); err != nil {
		return "", err
	}

	if r.spread != nil { // it starts its children as the caller would
		state = &runbook.State{Spread: r.spread, Parameters: *kit.Alike[value.Map](r.parameters)}
		for _, target := range r.targets {
			state.Steps = append(state.Steps, runbook.Step{ID: ids.UUID(), Name: target, Action: "aws:executeAutomation", Status: runbook.Pending})
		}
		if a.ActsFor, err = s.env.Delegate(c, principal, "", a.ARN()); err != nil {
			return "", err
		}
	}
	return a.ID, errors.Join(saveAutomation(c.Tx, a, state), automationHistory.Prune(c.Tx, a.Owned))
}

func stopAutomationExecution(c *action.Call, in *ssm.StopAutomationExecutionRequest) (*ssm.StopAutomationExecutionResult, error) {
	a, err := findAutomation(c, *in.AutomationExecutionId)
	if err != nil {
		return nil, err
	}
	if !a.Ended.IsZero() {
		return nil, apierr.New("InvalidAutomationStatusUpdateException", "The execution has already ended with the status %s.", a.Status)
	}
	return nil, cancelAutomation(c.Tx, a.ID, c.Identity.ARN()+" has stopped the execution.")
}

func sendAutomationSignal(c *action.Call, in *ssm.SendAutomationSignalRequest) (*ssm.SendAutomationSignalResult, error) {
	a, err := findAutomation(c, *in.AutomationExecutionId)
	if err != nil {
		return nil, err
	}
	if a.Status != runbook.Waiting || store.Closed(a.State) {
		return nil, apierr.New("InvalidAutomationSignalException", "The execution does not wait for approval.")
	}
	if c.Actor != c.Identity.ARN() { // such as another runbook, which an approver may have started for another purpose
		return nil, apierr.New("InvalidAutomationSignalException", "A service cannot approve a step for its user.")
	}

	// The sessions of a role count as one approver, because the caller chooses their names.
	approver, _ := iam.WhoAmI(c)
	other := c.Identity.User
	if session := c.Identity.Session; session != nil && session.Role != "" {
		approver, other = store.Identities.Get(c, session.Role).ARN(), approver
	} else if session != nil && session.Federated != "" {
		other = ""
	}

	state := headOf(a)
	if err := state.Current().Decide(*in.SignalType, note("%s", strings.Join(in.Payload["Comment"], " ")), approver, other); err != nil {
		return nil, apierr.New("InvalidAutomationSignalException", "The signal is not accepted: %v.", err)
	}
	return nil, saveAutomation(c.Tx, new(*a), state)
}
