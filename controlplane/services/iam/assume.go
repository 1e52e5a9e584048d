package iam

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// WhoAmI returns the caller's ARN and unique id.
func WhoAmI(c *action.Call) (arn, id string) {
	if s := c.Identity.Session; s != nil && s.Federated != "" {
		return c.Identity.ARN(), c.Account + ":" + s.Federated
	}
	who, err := callerOf(c)
	switch {
	case err != nil || who.Identity == nil:
		return c.Identity.ARN(), c.Account
	case who.Principal.Kind == policy.Session:
		return who.SessionARN(), who.Identity.ID + ":" + who.session.Name
	}
	return who.Identity.ARN(), who.Identity.ID
}

// Assume returns the role that the caller may assume. permissions are the actions that the request needs on that role,
// such as sts:AssumeRole and sts:TagSession, with their condition keys.
func Assume(c *action.Call, permissions []wire.Resource) (*model.Identity, error) {
	who, err := callerOf(c)
	if err != nil {
		return nil, err
	}
	if who.Principal.Kind == policy.Root {
		return nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied",
			"Roles may not be assumed by root accounts. Use the access key of an IAM user.")
	}
	role, v, err := assumable(c, who, permissions)
	if err == nil && v.Effect != policy.Allowed {
		return nil, refusal("AccessDenied", who.Principal, v.about, v.Decision)
	}
	return role, err
}

// AssumeByToken is Assume for the holder of a verified token. provider is the ARN of the token's OIDC provider.
func AssumeByToken(c *action.Call, provider string, permissions []wire.Resource) (*model.Identity, error) {
	role, v, err := assumable(c, &caller{Principal: policy.Principal{Kind: policy.Federated, Name: provider}}, permissions)
	if err == nil && v.Effect != policy.Allowed {
		return nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Not authorized to perform %s", v.about.Action)
	}
	return role, err
}

// assumable decides permissions on one role, by its trust policy and the caller's own policies.
func assumable(c *action.Call, who *caller, permissions []wire.Resource) (*model.Identity, verdict, error) {
	v := verdict{Decision: policy.Decision{Effect: policy.ImplicitDeny, Missing: policy.OfResource}, about: permissions[0]}
	role := identityAt(c, v.about.ARN)
	if role == nil || role.Kind != model.IAMRole { // the answer must not reveal which roles another account has
		return nil, v, nil
	}
	policies, err := who.policies(c.Tx)
	if err != nil {
		return nil, v, err
	}
	trust, err := trustOf(c, role)
	if err != nil {
		return nil, v, err
	}
	levels, err := levelsOf(c)
	if err != nil {
		return nil, v, err
	}

	v.policies = policies.Under(trust)
	for _, v.about = range permissions {
		v.context = who.context(c).With(contextOf(v.about.Keys))
		setRoleKeys(v.context, role)
		v.context = withResourceOrg(c, v.context)
		request := &policy.Request{Principal: who.Principal, Action: v.about.Action, Resource: role.ARN(), Context: v.context}
		v.Decision = levels.Limit(request, policy.Decide(request, v.policies))
		if v.Effect != policy.Allowed {
			break
		}
	}
	return role, v, nil
}

// GuestRole returns the role of an instance's profile, or nil. allowed reports whether the role trusts EC2, which
// assumes it for the guest.
func GuestRole(r store.Reader, i *model.Instance) (role *model.Identity, allowed bool, err error) {
	p := store.InstanceProfiles.Get(r, i.Profile.Profile)
	if p == nil {
		return nil, false, nil
	}
	if role = store.Identities.Get(r, p.Role); role == nil {
		return nil, false, nil
	}
	allowed, err = new(Access).Trusts(r, role, "ec2.amazonaws.com", i.ARN())
	return role, allowed, err
}

// Trusts implements kit.Access.
func (*Access) Trusts(r store.Reader, role *model.Identity, service, source string) (bool, error) {
	trust, err := trustOf(r, role)
	if err != nil {
		return false, err
	}
	ctx := ServiceContext(role, service, source)
	if service == "vmie.amazonaws.com" { // the usual trust policy for imports and exports requires this ID
		ctx.Set("sts:ExternalId", "vmimport")
	}
	setRoleKeys(ctx, role)
	request := &policy.Request{Principal: policy.Principal{Kind: policy.Service, Name: service}, Action: "sts:AssumeRole", Resource: role.ARN(), Context: ctx}
	return policy.Decide(request, &policy.Policies{Resource: &trust, Required: true}).Effect == policy.Allowed, nil
}

// CheckSession validates the session policies for a session in an account.
func CheckSession(c *action.Call, account, document string, arns []string) error {
	if document != "" {
		if err := checkDocument(policy.Identity, document, "The session policy's size", maxUserSize); err != nil {
			return err
		}
	}
	if len(arns) > maxAttached {
		return limit("PolicyArns", len(arns), maxAttached)
	}
	for _, arn := range arns {
		if policyNamed(c.Tx, account, arn) == nil {
			return apierr.New("ValidationError", "The policy %s does not exist.", arn)
		}
	}
	return nil
}
