package iam

import (
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/store"
)

// KeyAllows implements kit.Access.
func (*Access) KeyAllows(r store.Reader, service string, about wire.Resource) bool {
	k := keyOf(r, about)
	if k == nil {
		return false
	}
	own, err := stored.read(policy.Resource, "of the key "+k.ID, ShowPolicy(r, policy.Resource, k.Policy))
	if err != nil {
		return false
	}
	request := &policy.Request{
		Principal: policy.Principal{Kind: policy.Service, Name: service}, Action: about.Action, Resource: about.ARN,
		Context: policy.ServiceContext(service, "", "").With(contextOf(about.Keys)),
	}
	return policy.Decide(request, &policy.Policies{Resource: &own, Required: true}).Effect == policy.Allowed
}
