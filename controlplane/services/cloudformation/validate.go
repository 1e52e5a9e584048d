package cloudformation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/spec"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

// The limits of evaluated definitions, which a stack stores.
const (
	maxDefinition  = 512 << 10
	maxDefinitions = 4 << 20
)

const (
	groupType    = "AWS::AutoScaling::AutoScalingGroup"
	functionType = "AWS::Lambda::Function"
)

// checkDeclarations checks what does not depend on parameters.
func (s *Service) checkDeclarations(t *template.Template) error {
	for _, p := range t.Parameters {
		if _, ok := parameterTypes[p.Item]; !ok {
			return template.ErrorAt(p.Line, "the parameter %s has the unknown Type %.100q", p.Name, p.Type)
		}
	}
	for _, r := range t.Declared() {
		if r.Conditional {
			continue
		}
		if err := s.checkType(r); err != nil {
			return err
		}
		if err := r.CheckNames(&s.Providers[r.Type].Schema().Shape); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) checkType(r *template.Resource) error {
	why := ""
	switch is := func(prefix string) bool { return strings.HasPrefix(r.Type, prefix) }; {
	case s.Providers[r.Type] != nil:
		return nil
	case r.Type == "":
		return template.ErrorAt(r.Line, "the resource %.255s needs a Type", r.Name)
	case is("AWS::Lambda::"):
		why = ": Mica has no Lambda"
	case is("Custom::"), is("AWS::CloudFormation::CustomResource"):
		why = ": custom resources need Lambda"
	case is("AWS::Serverless::"):
		why = ": SAM needs Lambda"
	case is("AWS::CloudFormation::Macro"):
		why = ": macros need Lambda"
	case is("AWS::CloudFormation::StackSet"):
		why = ": Mica has no StackSets"
	}
	return template.ErrorAt(r.Line, "the type %.100s of %.255s is not supported%s", r.Type, r.Name, why)
}

// checkFunctions refuses Lambda functions, except those of the custom resources that Mica implements by itself.
func checkFunctions(plan *template.Plan) error {
	for _, f := range plan.Resources {
		if f.Type != functionType {
			continue
		}
		users := slices.DeleteFunc(slices.Clone(plan.Resources), func(r *template.Resource) bool { return !slices.Contains(r.Needs, f.Name) })
		if len(users) == 0 || slices.ContainsFunc(users, func(r *template.Resource) bool { return !strings.HasPrefix(r.Type, "Custom::") }) {
			return template.ErrorAt(f.Line, "the type %s of %s is not supported: Mica has no Lambda", f.Type, f.Name)
		}
	}
	return nil
}

// checkAttribute returns an error unless Fn::GetAtt can ask a resource for an attribute.
func (s *Service) checkAttribute(r *template.Resource, attribute string) error {
	known := s.Providers[r.Type].Schema().Attributes
	if r.Type == stackType {
		known = []string{"Outputs.NAME"}
	}
	if attribute == "" || slices.Contains(known, attribute) || (r.Type == stackType && strings.HasPrefix(attribute, "Outputs.")) {
		return nil
	}
	return fmt.Errorf("%s has no attribute %.100s; those of %s are [%.400s]", r.Name, attribute, r.Type, strings.Join(known, ", "))
}

// attributeOf returns an attribute of an existing resource, or its Ref.
func (s *Service) attributeOf(as *action.Call, row *model.StackResource, attribute string) (any, error) {
	if attribute == "" {
		return row.Physical, nil
	}
	r := &provider.Resource{Record: recordOf(row), Provider: s.Providers[row.Type], Env: s.env, As: as, Row: row}
	if v := r.LiveAttribute(attribute); v != nil {
		return v, nil
	}
	if v := r.Attributes.Get(attribute); v != nil {
		return v, nil
	}
	return nil, fmt.Errorf("the attribute %s of %s has no value", attribute, row.Logical)
}

// hasWritten reports whether a template has written a dynamic reference that is in an attribute of a resource. Otherwise the
// attribute has it as data, as in the signal of a wait condition.
func hasWritten(row *model.StackResource, reference string) bool {
	switch {
	case row == nil:
		return false
	case row.Type == stackType: // the nested stack's evaluator has checked its outputs
		return template.HasReference(reference)
	}
	return template.Refers(recordOf(row).Definition.Properties, reference)
}

// define evaluates a resource, and checks the result.
func (s *Service) define(e *template.Evaluator, r *template.Resource, tags model.Tags) (provider.Definition, error) {
	p := s.Providers[r.Type]
	d := provider.Definition{
		Properties: e.Part(r, "Properties"), Metadata: e.Part(r, "Metadata"),
		CreationPolicy: e.Part(r, "CreationPolicy"), UpdatePolicy: e.Part(r, "UpdatePolicy"),
	}
	if err := e.Err(); err != nil {
		return d, err
	}

	// This comes before anything copies the values, because the budget does not pay for those copies.
	tooLarge := template.ErrorAt(r.Line, "the resource %s is larger than %d KiB", r.Name, maxDefinition>>10)
	if template.SizeOf([]any{d.Properties, d.Metadata, d.CreationPolicy, d.UpdatePolicy}) > 4*maxDefinition {
		return d, tooLarge
	}

	err := cmp.Or(r.Check("Properties", d.Properties, &p.Schema().Shape),
		r.Check("CreationPolicy", d.CreationPolicy, creationPolicy), r.Check("UpdatePolicy", d.UpdatePolicy, updatePolicy))
	if err != nil {
		return d, err
	}

	for _, name := range d.Properties.Names() {
		v, path := d.Properties[name], []string{"Properties", name}
		switch only, fixed := p.Fixed[name]; {
		case v == "" && name == p.Name.Property: // templates write that for an optional name
			delete(d.Properties, name)
		case !p.Supports(s.env, name):
			return d, r.Error(path, "is a property that Mica does not support")
		case fixed && template.IsKnown(v) && !strings.EqualFold(value.Text(v), only):
			return d, r.Error(path, "is supported only with the value %s", only)
		}
	}
	p.AddTags(d.Properties, tags)

	switch {
	case p.Snapshot == nil && (r.OnDelete == template.Snapshot || r.OnReplace == template.Snapshot):
		return d, template.ErrorAt(r.Line, "%s has no snapshots, so the policy of %s cannot be Snapshot", r.Type, r.Name)
	case len(encode(d)) > maxDefinition:
		return d, tooLarge
	}
	return d, nil
}

// replacing returns the changed properties for which a resource is replaced, or an error if a change is not possible.
func (s *Service) replacing(r *template.Resource, old value.Map, next provider.Definition) ([]string, error) {
	p := s.Providers[r.Type]
	changed, replacing := value.Changed(old, next.Properties), p.Replacing(old, next.Properties)
	if r.Type == groupType && next.UpdatePolicy.Bool("AutoScalingReplacingUpdate.WillReplace") {
		for _, name := range []string{"LaunchConfigurationName", "LaunchTemplate", "MixedInstancesPolicy", "VPCZoneIdentifier"} {
			if slices.Contains(changed, name) {
				replacing = append(replacing, name)
			}
		}
	}

	keepsName := old[p.Name.Property] != nil && !slices.Contains(changed, p.Name.Property) && !p.DeleteFirst && p.Create.Result == ""
	for _, name := range changed {
		path := []string{"Properties", name}
		switch {
		case !template.IsKnown(next.Properties[name]):
		case keepsName && slices.Contains(replacing, name):
			return nil, r.Error(path, "can be changed only by replacing the resource, so change its %s too", p.Name.Property)
		case len(replacing) == 0 && !p.Updates(name):
			return nil, r.Error(path, "cannot be changed in Mica. Another logical ID would create a new resource, and delete this one with its data")
		}
	}
	return replacing, nil
}

// The capabilities with which a caller acknowledges that a template changes permissions.
const (
	capabilityIAM      = "CAPABILITY_IAM"
	capabilityNamedIAM = "CAPABILITY_NAMED_IAM"
)

// capabilityFor returns the capability that some resources require, if any, and the types that require it.
func (s *Service) capabilityFor(resources []*template.Resource) (capability string, types []string) {
	for _, r := range resources {
		if p := s.Providers[r.Type]; p != nil && strings.HasPrefix(r.Type, "AWS::IAM::") {
			capability, types = cmp.Or(capability, capabilityIAM), append(types, r.Type)
			if r.Has(p.Name.Property) {
				capability = capabilityNamedIAM
			}
		}
	}
	slices.Sort(types)
	return capability, slices.Compact(types)
}

type members = map[string]*spec.Shape

func objectOf(m members) *spec.Shape { return &spec.Shape{Kind: spec.Object, Members: m} }

var (
	aNumber, aBoolean, aString = &spec.Shape{Kind: "integer"}, &spec.Shape{Kind: "boolean"}, &spec.Shape{Kind: "string"}

	creationPolicy = objectOf(members{
		"ResourceSignal":            objectOf(members{"Count": aNumber, "Timeout": aString}),
		"AutoScalingCreationPolicy": objectOf(members{"MinSuccessfulInstancesPercent": aNumber}),
	})
	updatePolicy = objectOf(members{
		"AutoScalingReplacingUpdate": objectOf(members{"WillReplace": aBoolean}),
		"AutoScalingScheduledAction": objectOf(members{"IgnoreUnmodifiedGroupSizeProperties": aBoolean}),
		"AutoScalingRollingUpdate": objectOf(members{
			"MaxBatchSize": aNumber, "MinInstancesInService": aNumber, "MinSuccessfulInstancesPercent": aNumber,
			"MinActiveInstancesPercent": aNumber, "PauseTime": aString, "WaitOnResourceSignals": aBoolean,
			"SuspendProcesses": {Kind: spec.List, Item: aString},
		}),
	})
)
