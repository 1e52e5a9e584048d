package iam

import (
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/store"
)

// DecideForService returns what a resource's own policy says about a request by a service, such as cloudtrail.amazonaws.com.
func DecideForService(r store.Reader, service string, about wire.Resource) (policy.Effect, error) {
	policies, err := withResourcePolicy(r, new(policy.Policies), about)
	if err != nil || about.Policy == "" {
		return policy.ImplicitDeny, err
	}
	keys := policy.ServiceContext(service, "", "").With(contextOf(about.Keys))
	request := &policy.Request{
		Principal: policy.Principal{Kind: policy.Service, Name: service}, Action: about.Action, Resource: about.ARN, Context: keys,
	}
	policies.Required = true
	return policy.Decide(request, policies).Effect, nil
}
