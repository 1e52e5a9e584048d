// Package runbook interprets the steps of Automation documents. Package nodes stores the executions and has their API.
package runbook

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
)

// MaxSteps limits the steps that an execution runs, including repeated attempts.
const MaxSteps = 200

// The statuses of steps and executions.
const (
	Pending    = "Pending"
	InProgress = "InProgress"
	Waiting    = "Waiting" // for approval
	Success    = "Success"
	Failed     = "Failed"
	TimedOut   = "TimedOut"
	Cancelled  = "Cancelled"
)

// State is the progress of an execution. Later releases must be able to read its JSON.
type State struct {
	Runbook    document.Runbook `json:",omitzero"`
	Parameters value.Map
	// Steps are the attempts so far. Only the last can be unfinished, except in an execution with a Spread.
	Steps []Step
	// Critical is the failure of a critical step after which the execution has continued.
	Critical string  `json:",omitempty"`
	Spread   *Spread `json:",omitempty"`

	// Stored describes what the state's owner has set aside: the runbook, the parameters, and the steps before those in Steps.
	Stored Stored `json:",omitzero"`
	// Earlier returns the newest attempt at a step among those that were set aside, or nil. It may be nil.
	Earlier func(name string) *Step `json:"-"`
}

// Stored is the number of steps that were set aside, and the size of all that was.
type Stored struct{ Steps, Bytes int }

// Head returns the part of the state that changes, without the runbook and the parameters.
func (s *State) Head() *State { return &State{Steps: s.Steps, Critical: s.Critical, Stored: s.Stored} }

// size returns about how long the JSON of the whole state is.
func (s *State) size() int {
	if s.Stored.Bytes == 0 {
		return len(kit.Pack(s))
	}
	return s.Stored.Bytes + len(kit.Pack(s.Head()))
}

// Spread runs a runbook once for each of several targets.
type Spread struct {
	Parameter                 string // receives the target
	Targets                   []model.NodeTarget
	MaxConcurrency, MaxErrors string
}

// Step is one attempt at a step. In a Spread, it has the name of a target and the ID of that target's execution.
type Step struct {
	ID, Name, Action, Status string
	Attempt                  int       `json:",omitempty"` // the first is 0
	Failure                  string    `json:",omitempty"`
	Inputs, Outputs          value.Map `json:",omitempty"`
	Started, Ended           time.Time `json:",omitzero"`
}

// Current returns the newest attempt.
func (s *State) Current() *Step { return &s.Steps[len(s.Steps)-1] }

// Begin adds the first step.
func (s *State) Begin() { s.add(0, 0) }

func (s *State) add(index, attempt int) {
	source := s.Runbook.MainSteps[index]
	s.Steps = append(s.Steps, Step{ID: ids.UUID(), Name: source.Name, Action: source.Action, Status: Pending, Attempt: attempt})
}

func indexOf(r *document.Runbook, name string) int {
	return slices.IndexFunc(r.MainSteps, func(s document.RunbookStep) bool { return s.Name == name })
}

func (s *State) source() document.RunbookStep {
	return s.Runbook.MainSteps[indexOf(&s.Runbook, s.Current().Name)]
}

// Output returns the newest value of STEP.OUTPUT, or nil.
func (s *State) Output(reference string) any {
	name, output, _ := strings.Cut(reference, ".")
	for _, step := range slices.Backward(s.Steps) {
		if step.Name == name && !step.Ended.IsZero() {
			return step.Outputs[output]
		}
	}
	if s.Earlier == nil {
		return nil
	}
	if step := s.Earlier(name); step != nil {
		return step.Outputs[output]
	}
	return nil
}

// proceed adds the attempt that follows the current, ended one. If there is none, it returns the outcome of the execution.
func (s *State) proceed() (status, failure string) {
	step, source := s.Current(), s.source()
	index, next, attempt := indexOf(&s.Runbook, step.Name), source.NextStep, 0
	attempts, _ := strconv.Atoi(string(source.MaxAttempts))
	handler, handled := strings.CutPrefix(source.OnFailure, "step:")
	failure = fmt.Sprintf("The step %s did not succeed: %s", step.Name, step.Failure)

	switch {
	case step.Status == Success && step.Action == "aws:branch":
		next = step.Outputs.Text("NextStep")
	case step.Status == Success:
	case step.Attempt+1 < attempts:
		next, attempt = step.Name, step.Attempt+1
	case source.OnFailure == "Continue":
		if source.IsCritical == "true" {
			s.Critical = cmp.Or(s.Critical, failure)
		}
	case handled:
		next = handler
		if source.IsCritical != "false" {
			s.Critical = cmp.Or(s.Critical, failure)
		}
	default:
		return step.Status, failure
	}

	if next == "" && source.IsEnd != "true" && index+1 < len(s.Runbook.MainSteps) {
		next = s.Runbook.MainSteps[index+1].Name
	}
	switch {
	case next == "" && s.Critical != "":
		return Failed, s.Critical
	case next == "":
		return Success, ""
	case s.Stored.Steps+len(s.Steps) >= MaxSteps:
		return Failed, fmt.Sprintf("The execution has reached the limit of %d steps.", MaxSteps)
	}
	s.add(indexOf(&s.Runbook, next), attempt)
	return InProgress, ""
}

var (
	stepName = lazy.Regexp(`^[\w-]{1,128}$`)
	number   = regexp.MustCompile(`^([1-9]\d{0,6})?$`)
	boolean  = regexp.MustCompile(`^(true|false)?$`)
)

// Check returns an error unless Mica can run a document's runbook.
func Check(d *document.Document) error {
	r, known := d.Runbook, func(name string) bool { return defines(d, name) }
	if len(r.MainSteps) == 0 || len(r.MainSteps) > MaxSteps {
		return fmt.Errorf("a runbook must have from 1 to %d steps", MaxSteps)
	}
	for n, step := range r.MainSteps {
		if !stepName.MatchString(step.Name) || indexOf(r, step.Name) != n {
			return fmt.Errorf("the step name %.130q must be unique, and consist of letters, digits, _ and -", step.Name)
		}
		if err := cmp.Or(checkInputs(step), checkFlow(r, step), checkOutputs(step), CheckPlaceholders(step.Inputs, known)); err != nil {
			return fmt.Errorf("step %s: %w", step.Name, err)
		}
	}
	return CheckPlaceholders(r.AssumeRole, known)
}

func checkInputs(step document.RunbookStep) error {
	kind, known := actions[step.Action]
	if !known {
		return fmt.Errorf("the action %.60q is not supported; use one of %s", step.Action, strings.Join(slices.Sorted(maps.Keys(actions)), ", "))
	}
	for name := range strings.FieldsSeq(kind.required) {
		if !step.Inputs.Has(name) {
			return fmt.Errorf("the input %s is required", name)
		}
	}
	for _, name := range step.Inputs.Names() {
		if kind.optional != anyInput && !slices.Contains(strings.Fields(kind.required+" "+kind.optional), name) {
			return fmt.Errorf("the input %.60q is not supported", name)
		}
	}
	return nil
}

func checkFlow(r *document.Runbook, step document.RunbookStep) error {
	handler, handled := strings.CutPrefix(step.OnFailure, "step:")
	next := []string{step.NextStep}
	switch {
	case !number.MatchString(string(step.MaxAttempts)) || !number.MatchString(string(step.TimeoutSeconds)):
		return errors.New("maxAttempts and timeoutSeconds must be positive numbers")
	case !boolean.MatchString(string(step.IsEnd)) || !boolean.MatchString(string(step.IsCritical)):
		return errors.New("isEnd and isCritical must be true or false")
	case step.IsEnd == "true" && step.NextStep != "":
		return errors.New("a step cannot have both isEnd and nextStep")
	case handled && handler != "":
		next = append(next, handler)
	case !slices.Contains([]string{"", "Abort", "Continue"}, step.OnFailure):
		return errors.New("onFailure must be Abort, Continue or step:NAME")
	}

	if step.Action == "aws:branch" {
		next = append(next, step.Inputs.Text("Default"))
		for _, choice := range step.Inputs.Maps("Choices") {
			next = append(next, cmp.Or(choice.Text("NextStep"), "NextStep"))
		}
	}
	for _, name := range next {
		if name != "" && indexOf(r, name) < 0 {
			return fmt.Errorf("the runbook has no step %.130q", name)
		}
	}
	return nil
}

func checkOutputs(step document.RunbookStep) error {
	if (len(step.Outputs) > 0 && step.Action != "aws:executeAwsApi") || len(step.Outputs) > 20 {
		return errors.New("only aws:executeAwsApi can declare outputs, and at most 20")
	}
	for _, o := range step.Outputs {
		if _, err := selectPath(nil, o.Selector); err != nil {
			return err
		}
	}
	return nil
}
