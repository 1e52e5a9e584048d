// Package tagging implements the Resource Groups Tagging API. It stores nothing: it reads and changes the tags of all
// services through their kit.TagIndex.
package tagging

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/tagging"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

const invalidParameter = "InvalidParameterException"

type api struct{ env *kit.Env }

var managedPolicies = []kit.Policy{
	{
		Name: "ResourceGroupsandTagEditorFullAccess", Description: "Allows finding resources by tag, and changing tags where their service allows it too.",
		Statements: []string{kit.AllowAll("tag:Get*", "tag:TagResources", "tag:UntagResources")},
	},
	{
		Name: "ResourceGroupsandTagEditorReadOnlyAccess", Description: "Allows finding resources by tag.",
		Statements: []string{kit.AllowAll("tag:Get*")},
	},
}

// New returns the service.
func New(env *kit.Env) kit.Service {
	return kit.Service{
		API: tagging.Service, Register: api{env}.register, Policies: managedPolicies,
		Reading: kit.Reading{
			ReadOnly: []string{"Get*"},
			Audit:    []string{"Get*"},
		},
	}
}

func (a api) register(r *kit.Registry) {
	spec := func(name string, mutates bool) wire.Spec {
		return wire.Spec{Service: "tagging", Name: name, Resource: "tag", Mutates: mutates}
	}
	wire.Handle(r, spec("GetResources", false), a.getResources)
	wire.Handle(r, spec("GetTagKeys", false), a.getKeys)
	wire.Handle(r, spec("GetTagValues", false), a.getValues)
	wire.Handle(r, spec("TagResources", true), a.tag)
	wire.Handle(r, spec("UntagResources", true), a.untag)
	r.ResourcesOf("tagging", func(*action.Call, string, wire.Input) []wire.Resource { return []wire.Resource{{ARN: "*"}} })
}

func invalid(format string, args ...any) error { return apierr.New(invalidParameter, format, args...) }

// servicesOf returns the service of each ARN.
func servicesOf(resources []string) (services []string, err error) {
	for _, text := range resources {
		a, ok := arn.Parse(text)
		if !ok {
			return nil, invalid("%q is not a valid ARN.", apierr.Clip(text))
		}
		services = append(services, a.Service)
	}
	return services, nil
}
