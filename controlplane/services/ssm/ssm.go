// Package ssm has the Parameter Store of AWS Systems Manager: named values with versions and
// labels, and the public parameters that name the newest images. Package nodes has the rest of the service.
package ssm

import (
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// API implements the actions.
type API struct{ env *kit.Env }

// New returns the service with only the Parameter Store. See With.
func New(env *kit.Env) kit.Service {
	a := &API{env}
	env.Parameter = a.Value
	return kit.Service{
		API: ssm.Service, Register: a.register, Tags: tagsOf, TagIndex: tagIndex, TagKey: tagKey, Policies: managedPolicies,
		Sensitive:  map[string]string{"PutParameter": "Value"},
		Title:      "AWS Systems Manager",
		LinkedRole: "AmazonSSM",
		Reading: kit.Reading{
			ReadOnly: []string{"Describe*", "Get*", "List*"},
			Audit:    []string{"Describe*", "ListDocuments"},
			ViewOnly: []string{"Describe*", "List*"},
		},
	}
}

func (a *API) register(r *kit.Registry) {
	const parameter = "parameter"
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "PutParameter", Mutates: true, Resource: parameter, Partial: "no parameter policies"}, a.putParameter)
	r.Rehearse("ssm:PutParameter") // it matches the value against a pattern
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "GetParameter", Resource: parameter}, a.getParameter)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "GetParameters", Resource: parameter}, a.getParameters)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "GetParametersByPath", Resource: parameter}, a.getParametersByPath)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "GetParameterHistory", Resource: parameter}, a.getParameterHistory)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "DescribeParameters", Resource: parameter}, a.describeParameters)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "DeleteParameter", Mutates: true, Resource: parameter}, a.deleteParameter)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "DeleteParameters", Mutates: true, Resource: parameter}, a.deleteParameters)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "LabelParameterVersion", Mutates: true, Resource: parameter}, a.labelParameterVersion)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "UnlabelParameterVersion", Mutates: true, Resource: parameter}, a.unlabelParameterVersion)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "AddTagsToResource", Mutates: true, Resource: parameter, Partial: taggedKinds}, a.addTags)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "RemoveTagsFromResource", Mutates: true, Resource: parameter, Partial: taggedKinds}, a.removeTags)
	wire.Handle(r, wire.Spec{Service: "ssm", Name: "ListTagsForResource", Resource: parameter, Partial: taggedKinds}, a.listTags)
	r.ResourcesOf("ssm", allResources)
}

func invalid(format string, args ...any) error {
	return apierr.New("ValidationException", format, args...)
}
