package efs

import (
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// clientKeys are the condition keys of every NFS client. Without TLS, all clients are the same anonymous principal, so a policy is
// evaluated once, when it is stored.
var clientKeys = policy.Context{"aws:securetransport": {"false"}, name + ":accessedviamounttarget": {"true"}}

func invalidPolicy(format string, args ...any) error {
	return apierr.New("InvalidPolicyException", format, args...)
}

func putPolicy(c *action.Call, in *api.PutFileSystemPolicyRequest) (*api.FileSystemPolicyDescription, error) {
	f, err := find(c, *in.FileSystemId)
	if err != nil {
		return nil, err
	}
	p, err := parsePolicy(*in.Policy)
	if err != nil {
		return nil, err
	}

	decide := func(operation string) policy.Effect {
		request := &policy.Request{Action: name + ":" + operation, Resource: arnOf(c, f.ID), Context: clientKeys}
		return policy.DecideEndpoint(request, policy.Attached{Policy: p}).Effect
	}
	if decide("ClientMount") != policy.Allowed {
		return nil, invalidPolicy("The policy would block all clients, because TLS mounts are not supported. " +
			"Allow elasticfilesystem:ClientMount without requiring aws:SecureTransport.")
	}
	for _, operation := range api.Operations {
		if decide(operation) == policy.ExplicitDeny {
			return nil, invalidPolicy("A file system policy applies only to NFS clients. Deny actions of the API in IAM policies.")
		}
	}

	f.Policy, f.ReadOnly, f.SquashRoot = *in.Policy, decide("ClientWrite") != policy.Allowed, decide("ClientRootAccess") != policy.Allowed
	return &api.FileSystemPolicyDescription{FileSystemId: &f.ID, Policy: &f.Policy}, store.FileSystems.Put(c.Tx, f)
}

// parsePolicy refuses a policy that tells clients apart.
func parsePolicy(document string) (*policy.Policy, error) {
	p, err := policy.Parse(policy.FileSystem, document)
	if err != nil {
		return nil, invalidPolicy("The policy is invalid: %s", apierr.Clip(err.Error()))
	}

	for _, principal := range p.Principals() {
		if principal.Text != "*" {
			return nil, invalidPolicy("IAM authorization for NFS clients is not supported. Use the principal *, and limit access with security groups.")
		}
	}
	for _, key := range p.Keys() {
		if clientKeys[strings.ToLower(key)] == nil {
			return nil, invalidPolicy("The condition key %s is not supported. Limit access with security groups.", apierr.Clip(key))
		}
	}
	return p, nil
}

func describePolicy(c *action.Call, in *api.DescribeFileSystemPolicyRequest) (*api.FileSystemPolicyDescription, error) {
	f, err := find(c, *in.FileSystemId)
	if err != nil {
		return nil, err
	}
	if f.Policy == "" {
		return nil, apierr.WithStatus(http.StatusNotFound, "PolicyNotFound", "File system '%s' has no policy.", f.ID)
	}
	return &api.FileSystemPolicyDescription{FileSystemId: &f.ID, Policy: &f.Policy}, nil
}

func deletePolicy(c *action.Call, in *api.DeleteFileSystemPolicyRequest) (*api.DeleteFileSystemPolicyResult, error) {
	f, err := find(c, *in.FileSystemId)
	if err != nil {
		return nil, err
	}
	f.Policy, f.ReadOnly, f.SquashRoot = "", false, false
	return nil, store.FileSystems.Put(c.Tx, f)
}
