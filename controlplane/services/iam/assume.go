package iam

import (
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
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

// Assume returns a role that the caller may take on. By the role's trust policy and, where that
// leaves it to them, by the caller's own. keys are condition keys of the request, such as
// sts:ExternalId; tagged says that it sets tags of the session.
func Assume(c *action.Call, arn string, keys map[string][]string, tagged bool) (*model.Identity, error) {
	who, err := callerOf(c)
	if err != nil {
		return nil, err
	}
	if who.Principal.Kind == policy.Root {
		return nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Roles may not be assumed by root accounts. Use a key of a user.")
	}
	names := []string{"sts:AssumeRole"}
	if tagged {
		names = append(names, "sts:TagSession")
	}
	role, v, err := assumable(c, who, arn, keys, names...)
	if err == nil && v.Effect != policy.Allowed {
		err = refusal("AccessDenied", who.Principal, v.about, v.Decision)
	}
	if err != nil {
		return nil, err
	}
	return role, nil
}

// assumable decides whether a caller may take on a role, by its trust policy and the caller's own.
func assumable(c *action.Call, who *caller, arn string, keys map[string][]string, names ...string) (*model.Identity, verdict, error) {
	about := wire.Resource{ARN: arn, Action: names[0], Keys: keys}
	role := roleNamed(c.Tx, arn)
	if role == nil { // which roles another account has is its own business
		return nil, verdict{Decision: policy.Decision{Effect: policy.ImplicitDeny, Missing: policy.OfResource}, about: about}, nil
	}
	policies, err := who.policies(c.Tx)
	if err != nil {
		return nil, verdict{}, err
	}
	trust, err := stored.read(policy.Trust, "of the role "+role.Name, role.Role.Trust)
	if err != nil {
		return nil, verdict{}, err
	}
	policies.Resource, policies.Required = &trust, true
	ctx := who.context(c).With(contextOf(keys))
	setRoleKeys(ctx, role)
	v := verdict{context: ctx, about: about, policies: policies}
	for _, name := range names {
		v.about.Action = name
		v.Decision = policy.Decide(&policy.Request{Principal: who.Principal, Action: name, Resource: arn, Context: ctx}, policies)
		if v.Effect != policy.Allowed {
			break
		}
	}
	return role, v, nil
}

// AssumeByToken returns a role that somebody may take on for whom an issuer vouches. keys are what its token says.
func AssumeByToken(c *action.Call, arn, issuer string, keys map[string][]string) (*model.Identity, error) {
	who := &caller{Principal: policy.Principal{Kind: policy.Federated, Name: issuer}}
	keys["aws:FederatedProvider"] = []string{issuer}
	role, v, err := assumable(c, who, arn, keys, "sts:AssumeRoleWithWebIdentity")
	if err == nil && v.Effect != policy.Allowed {
		return nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Not authorized to perform sts:AssumeRoleWithWebIdentity")
	}
	return role, err
}

// GuestRole returns the role that an instance's guests have by its profile, or nil. allowed says that
// the role trusts EC2, which takes it on for them.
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
func (*Access) Trusts(_ store.Reader, role *model.Identity, service, source string) (bool, error) {
	trust, err := stored.read(policy.Trust, "of the role "+role.Name, role.Role.Trust)
	if err != nil {
		return false, err
	}
	ctx := serviceContext(role, service, source)
	setRoleKeys(ctx, role)
	request := &policy.Request{Principal: policy.Principal{Kind: policy.Service, Name: service}, Action: "sts:AssumeRole", Resource: role.ARN(), Context: ctx}
	return policy.Decide(request, &policy.Policies{Resource: &trust, Required: true}).Effect == policy.Allowed, nil
}

// roleNamed returns the role of an ARN, of any account, or nil.
func roleNamed(r store.Reader, arn string) *model.Identity {
	f := strings.SplitN(arn, ":", 6)
	if len(f) != 6 {
		return nil
	}
	role := store.Identities.First(r, "name", store.IAMName(f[4], model.IAMRole, f[5][strings.LastIndexByte(f[5], '/')+1:]))
	if role == nil || role.ARN() != arn {
		return nil
	}
	return role
}

// CheckSession refuses policies that a session in an account cannot have.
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
			return apierr.New("ValidationError", "The policy %s is not there.", arn)
		}
	}
	return nil
}
