package document

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// The actions of steps.
const (
	ActionShell     = "aws:runShellScript"
	ActionInventory = "aws:softwareInventory"
	ActionPatch     = "mica:patch"
)

const (
	maxSteps       = 20
	defaultTimeout = 3600 // seconds, as at AWS
	maxTimeout     = 172800
)

// Step is a step with its parameters filled in. Commands store it as JSON.
type Step struct {
	Name, Action      string
	Script, Directory string
	Exports           string // shell commands that set the script's environment
	Timeout           time.Duration
	Skip              bool // its precondition is false
	// OnFailure is "", "exit" or "successAndExit". OnSuccess is "" or "exit". After an exit, only a Finally step runs.
	OnFailure, OnSuccess string
	Finally              bool
	// Operation and RebootOption are the inputs of ActionPatch.
	Operation, RebootOption string
}

type stepSource struct {
	Name, Action, Description string
	Precondition              *struct{ StringEquals list }
	Inputs                    *userdoc.Node

	inputs stepInputs
}

type stepInputs struct {
	ID, WorkingDirectory, TimeoutSeconds  scalar
	RunCommand                            list
	OnFailure, OnSuccess, FinallyStep     scalar
	Applications, Operation, RebootOption scalar
}

var stepName = lazy.Regexp(`^[\w.:-]{1,128}$`)

// forOtherPlatform reports whether a step never runs on Linux. Such a step may have any action.
func (s *stepSource) forOtherPlatform() bool {
	if s.Precondition == nil {
		return false
	}
	operands := s.Precondition.StringEquals
	return slices.Contains(operands, "platformType") &&
		!slices.ContainsFunc(operands, func(v scalar) bool { return strings.EqualFold(string(v), "Linux") })
}

func (d *Document) parseSteps() error {
	if !slices.Contains(list{"1.2", "2.0", "2.2"}, d.SchemaVersion) || d.SessionType != "" {
		return errors.New("a Command document must have schemaVersion 2.2, 2.0 or 1.2, and no sessionType")
	}
	for _, name := range slices.Sorted(maps.Keys(d.RuntimeConfig)) {
		for i, inputs := range d.RuntimeConfig[name].Properties {
			step := stepSource{Name: name, Action: name, Inputs: inputs}
			if i > 0 {
				step.Name = fmt.Sprintf("%d.%s", i, name)
			}
			d.MainSteps = append(d.MainSteps, step)
		}
	}
	if len(d.MainSteps) == 0 || len(d.MainSteps) > maxSteps {
		return fmt.Errorf("a Command document must have from 1 to %d steps", maxSteps)
	}
	seen := map[string]bool{}
	for i := range d.MainSteps {
		s := &d.MainSteps[i]
		if !stepName.MatchString(s.Name) || seen[s.Name] {
			return fmt.Errorf("the step name %.130q must be unique, and consist of letters, digits and _.:-", s.Name)
		}
		seen[s.Name] = true
		if err := s.parse(); err != nil {
			return fmt.Errorf("step %s: %w", s.Name, err)
		}
		s.Inputs = nil // the tree is large, and documents are cached
	}
	d.RuntimeConfig = nil
	return nil
}

func (s *stepSource) parse() error {
	switch {
	case s.Precondition != nil && len(s.Precondition.StringEquals) != 2:
		return errors.New("a precondition must be StringEquals with two values")
	case s.forOtherPlatform():
		return nil
	case s.Action != ActionShell && s.Action != ActionInventory && s.Action != ActionPatch:
		return fmt.Errorf("the action %q is not supported; use %s", s.Action, ActionShell)
	}
	if err := userdoc.Decode(s.Inputs, &s.inputs); err != nil {
		return err
	}
	if (s.Action == ActionShell) != (len(s.inputs.RunCommand) > 0) {
		return fmt.Errorf("%s needs runCommand, and other actions must not have it", ActionShell)
	}
	return nil
}

// Steps returns the steps of a Command document for some parameter values. It passes on the errors of lookup.
func (d *Document) Steps(given Given, lookup Lookup) (steps []Step, err error) {
	f := d.fill(given, lookup)
	for _, s := range d.MainSteps {
		in := s.inputs
		step := Step{
			Name: s.Name, Action: s.Action, Directory: f.text(in.WorkingDirectory), Exports: f.count(f.exports),
			Timeout:      time.Duration(f.number("timeoutSeconds", in.TimeoutSeconds, defaultTimeout, maxTimeout)) * time.Second,
			Skip:         s.forOtherPlatform() || f.choice("applications", in.Applications, "Enabled", "Disabled") == "Disabled",
			OnFailure:    f.choice("onFailure", in.OnFailure, "exit", "successAndExit"),
			OnSuccess:    f.choice("onSuccess", in.OnSuccess, "exit"),
			Finally:      f.boolean("finallyStep", in.FinallyStep),
			Operation:    cmp.Or(f.choice("operation", in.Operation, "Scan", "Install"), "Scan"),
			RebootOption: cmp.Or(f.choice("rebootOption", in.RebootOption, "RebootIfNeeded", "NoReboot"), "RebootIfNeeded"),
		}
		if p := s.Precondition; p != nil && !slices.Contains(p.StringEquals, "platformType") {
			step.Skip = step.Skip || f.text(p.StringEquals[0]) != f.text(p.StringEquals[1])
		}
		var script strings.Builder
		for _, line := range in.RunCommand {
			script.WriteString(f.text(line) + "\n")
		}
		step.Script = script.String()
		steps = append(steps, step)
	}
	return steps, f.err
}

// boolean fills in a field that must be true, false, or a word such as yes. An empty field is false.
func (f *filler) boolean(field string, s scalar) bool {
	text := f.text(s)
	on, ok := userdoc.ParseBool(text)
	if !ok && text != "" {
		f.fail("%s must be true or false", field)
	}
	return on
}
