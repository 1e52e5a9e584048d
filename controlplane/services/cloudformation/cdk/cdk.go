// Package cdk has the resource types that the AWS CDK adds to templates by itself. Mica has neither Lambda nor ECR, so those
// types are placeholders, and the two custom resources of ordinary applications are implemented here.
package cdk

import (
	"encoding/json"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/spec"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Providers are the CDK's resource types.
var Providers = []*provider.Provider{metadata, repository, function, restrictDefaultGroup, autoDeleteObjects}

var text = &spec.Shape{Kind: "string"}

var metadata = &provider.Provider{
	Type:        "AWS::CDK::Metadata",
	Placeholder: "A placeholder: the CDK's usage data is not sent anywhere.",
	Spec:        &spec.Type{Shape: spec.Shape{Kind: spec.Object, Members: map[string]*spec.Shape{"Analytics": text, "Modules": text}}},
}

var repository = &provider.Provider{
	Type: "AWS::ECR::Repository", Name: provider.Name{Property: "RepositoryName", Max: 256, Lower: true},
	Placeholder: "A placeholder for cdk bootstrap: no registry exists, so you cannot push images.",
	Read: provider.Op{Func: func(r *provider.Resource, found provider.Map) {
		found["Arn"] = r.As.ARN("ecr", "repository/"+r.ID)
		found["RepositoryUri"] = "ecr.invalid/" + r.ID // with Amazon's host name, a push would go to a stranger's account
	}},
}

var function = &provider.Provider{
	Type: "AWS::Lambda::Function", Name: provider.Name{Property: "FunctionName", Max: 64},
	Placeholder: "A placeholder for the CDK's custom resources: Mica does their work, and never runs the function's code.",
	Read: provider.Op{Func: func(r *provider.Resource, found provider.Map) {
		found["Arn"] = r.As.ARN("lambda", "function:"+r.ID)
	}},
}

// customType returns the schema of a custom resource. It is replaced when its target changes.
func customType(target string, others ...string) *spec.Type {
	t := &spec.Type{CreateOnly: []string{target}}
	t.Kind, t.Required, t.Members = spec.Object, append(others, target, "ServiceToken"), map[string]*spec.Shape{}
	for _, name := range t.Required {
		t.Members[name] = text
	}
	return t
}

// sibling returns another resource of the same stack, or nil.
func sibling(r *provider.Resource, typeName, physical string) (_ *model.StackResource, record provider.Record) {
	for row := range store.StackResourcesByPhysical.All(r.As, store.Key(r.As.Account, r.As.Region, physical)) {
		if row.Stack == r.Stack.ID && row.Type == typeName {
			r.Check(json.Unmarshal(row.Record, &record))
			return row, record
		}
	}
	return nil, record
}

// asFunction does the work of a custom resource with the role of its function. The stack must be allowed to pass that role.
func asFunction(r *provider.Resource, work func()) {
	token := r.Props.Text("ServiceToken")
	_, name, _ := strings.Cut(token, ":function:")
	_, record := sibling(r, function.Type, name)
	role := record.Actual().Text("Role")
	if role == "" || record.Attributes.Text("Arn") != token {
		r.Fail("The ServiceToken must be the ARN of a function that is in this stack and has a role.")
		return
	}

	d, err := r.Env.Delegate(r.As, "lambda.amazonaws.com", role, token)
	r.Check(err)
	d.Session = name
	r.ActFor(r.Stack.Owned, d, token, work)
}
