package document

import (
	"errors"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// Runbook is the part of an Automation document that package runbook checks and runs. Executions store it as JSON.
type Runbook struct {
	AssumeRole string `json:",omitempty"`
	MainSteps  []RunbookStep
	Outputs    []string `json:",omitempty"` // each is STEP.OUTPUT
}

// RunbookStep is a step of a runbook, with placeholders in its inputs.
type RunbookStep struct {
	Name, Action                     string
	Description, NextStep, OnFailure string `json:",omitempty"`
	Inputs                           value.Map
	Outputs                          []struct{ Name, Selector, Type string } `json:",omitempty"`

	IsEnd, IsCritical           flag   `json:",omitempty"`
	MaxAttempts, TimeoutSeconds scalar `json:",omitempty"`
}

func parseRunbook(root *userdoc.Node) (*Document, error) {
	var source struct {
		SchemaVersion scalar
		Description   string
		Parameters    map[string]Parameter
		Runbook
	}
	if err := userdoc.Decode(root, &source); err != nil {
		return nil, err
	}
	if source.SchemaVersion != "0.3" {
		return nil, errors.New("an Automation document must have schemaVersion 0.3")
	}

	for name, p := range source.Parameters { // these types only choose a widget in AWS's console
		if strings.HasPrefix(p.Type, "AWS::") {
			p.Type = "String"
		} else if strings.HasPrefix(p.Type, "List<AWS::") {
			p.Type = "StringList"
		}
		source.Parameters[name] = p
	}
	d := &Document{SchemaVersion: source.SchemaVersion, Description: source.Description, Parameters: source.Parameters, Runbook: &source.Runbook}
	return d, d.checkParameters()
}

// Values checks some parameter values, and adds the defaults. A StringList is a list in the result, and all else is a string.
func (d *Document) Values(given map[string][]string, lookup Lookup) (value.Map, error) {
	f := d.fill(Given{Values: given}, lookup)
	if f.err != nil {
		return nil, f.err
	}

	out := value.Map{}
	for name, values := range f.values {
		out[name] = value.Each(values, func(v string) any { return v })
		if d.Parameters[name].Type != "StringList" {
			out[name] = values[0]
		}
	}
	return out, nil
}
