package kit

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Access evaluates policies. The service iam implements it.
type Access interface {
	// Authorize returns nil if the caller may do what want describes, or the error for the client.
	Authorize(c *action.Call, want wire.Access) error
	// Denies reports whether a statement denies a permission. It is for permissions that need no Allow.
	Denies(c *action.Call, permission wire.Resource) (bool, error)
	// CheckControl is like Authorize, but evaluates only the service control policies.
	CheckControl(c *action.Call, want wire.Access) error
	// Trusts reports whether a role's trust policy lets a service, such as dlm.amazonaws.com, assume the role on behalf
	// of the resource with the ARN source.
	Trusts(r store.Reader, role *model.Identity, service, source string) (bool, error)
	// KeyAllows reports whether the policy of a KMS key gives a permission to a service, such as
	// logs.us-east-1.amazonaws.com.
	KeyAllows(r store.Reader, service string, permission wire.Resource) bool
	// UsesKey reports whether a policy that applies to a permission looks at a condition key with the given prefix, in
	// lower case. A service can leave out keys that are slow to find if no policy uses them.
	UsesKey(c *action.Call, permission wire.Resource, prefix string) bool
}

// Require returns an error unless the caller may do each resource's Action to it. The front checks the resources that
// a request names; Require is for permissions that only a handler can know about.
func (e *Env) Require(c *action.Call, resources ...wire.Resource) error {
	if len(resources) == 0 {
		return nil
	}
	return e.Access.Authorize(c, wire.Access{Action: resources[0].Action, ResourcePolicies: true, Resources: func() []wire.Resource {
		return e.Registry.WithResourceTags(c, resources)
	}})
}

// PassRole returns the permission to hand a role to a service, such as "dlm.amazonaws.com". Every request that names a
// role must have it among its resources. user is the ARN of the resource that will use the role.
func PassRole(role, service, user string) wire.Resource {
	return wire.Resource{ARN: role, Action: "iam:PassRole"}.With("iam:PassedToService", service).With("iam:AssociatedResourceArn", user)
}

// UseKey returns the permissions to use a KMS key through a service, such as "ec2", for operations such as "Decrypt".
// key is an id, an alias or an ARN. The result is empty if the key does not exist, which the handler will report.
// Keys that AWS manages, such as alias/aws/ebs, need no permission.
func UseKey(c *action.Call, key, via string, operations ...string) (out []wire.Resource) {
	k := envelope.Find(c, c.Account, c.Region, key)
	if k == nil {
		k = envelope.ByARN(c, key) // the key of a shared snapshot belongs to another account
	}
	if k == nil || k.Managed {
		return nil
	}
	for _, op := range operations {
		r := wire.Resource{ARN: k.ARN(), Action: "kms:" + op}
		if op == "CreateGrant" {
			r = r.With("kms:GrantIsForAWSResource", "true")
		}
		out = append(out, r.With("kms:ViaService", via+"."+c.Region+".amazonaws.com").With("kms:CallerAccount", c.Account))
	}
	return out
}
