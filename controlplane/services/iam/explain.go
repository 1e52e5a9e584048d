package iam

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Explanation is the decision on a call, with the statements that caused it.
type Explanation struct {
	Who        string              `json:"who"` // an ARN
	Action     string              `json:"action"`
	Resource   string              `json:"resource"`
	Decision   string              `json:"decision"` // allowed, implicitDeny or explicitDeny
	Because    string              `json:"because"`
	Statements []ExplainedPart     `json:"statements"` // that decided
	Conditions map[string][]string `json:"conditions"` // the condition keys of the request
	// Warnings are about condition keys that Mica never sets. The caller of Explain adds them.
	Warnings []string `json:"warnings,omitempty"`
	// Policies are those whose statements about the action use condition keys.
	Policies []PolicyKeys `json:"-"`
}

// ExplainedPart is a statement that contributed to a decision.
type ExplainedPart struct {
	Policy    string `json:"policy"`
	Sort      string `json:"sort"`      // such as identity-based policy
	Statement int    `json:"statement"` // the first is 1
	Sid       string `json:"sid,omitempty"`
	Line      int    `json:"line"` // of the policy's document, where it begins
	Effect    string `json:"effect"`
}

// Explain evaluates a hypothetical call with the code that authorizes real calls. c supplies the state and the region.
// who is an ARN, an access key id or a name. resource is called once the caller's account is known, and returns the
// resource with its action set.
func (a *Access) Explain(c *action.Call, who string, resource func(*action.Call) (wire.Resource, error)) (*Explanation, error) {
	id, err := callerNamed(c.Tx, who)
	if err != nil {
		return nil, err
	}
	c.Identity, c.Account = *id, id.Account
	about, err := resource(c)
	if err != nil {
		return nil, err
	}
	out := &Explanation{Who: id.ARN(), Action: about.Action, Resource: about.ARN, Statements: []ExplainedPart{}}
	if err := stands(c); err != nil {
		out.Decision, out.Because = policy.ExplicitDeny.String(), "the access key has expired or is inactive"
		return out, nil
	}
	caller, err := callerOf(c)
	if err != nil {
		return nil, err
	}
	v := verdict{about: about, context: caller.context(c)}
	switch {
	case about.Action == "sts:AssumeRole":
		_, v, err = assumable(c, caller, []wire.Resource{about})
	case unasked[about.Action]:
		out.Because = "this action requires no permission"
	case !c.Identity.IsRoot() || limitsRoot(c, about) || controlled(c):
		v, err = a.decide(c, caller, wire.Access{Action: about.Action, ResourcePolicies: true,
			Resources: func() []wire.Resource { return []wire.Resource{about} }})
		if v.Effect == policy.ImplicitDeny && v.Level == "" && ownPassword(c, caller, about.Action) {
			v.Decision, out.Because = policy.Decision{}, "the account's password policy allows users to change their own password"
		}
	}
	if err != nil {
		return nil, err
	}
	out.Decision, out.Conditions = v.Effect.String(), v.context
	out.Policies = keysFor(v.policies, c.Account, about.Action)
	out.Because = cmp.Or(out.Because, v.Decision.String())
	for _, m := range v.By {
		out.Statements = append(out.Statements, ExplainedPart{Policy: m.Policy, Sort: string(m.Sort), Statement: m.Statement.Index + 1, Sid: m.Statement.Sid, Line: m.Statement.Start.Line, Effect: effectOf(v.Effect)})
	}
	return out, nil
}

func effectOf(e policy.Effect) string {
	if e == policy.Allowed {
		return "Allow"
	}
	return "Deny"
}

// callerNamed finds a caller by an ARN, an access key id, or a unique user or role name.
func callerNamed(r store.Reader, name string) (*action.Identity, error) {
	if k := store.AccessKeys.Get(r, name); k != nil {
		return &action.Identity{Account: k.Account, User: k.User, AccessKey: k.ID}, nil
	}
	var found []*model.Identity
	if p, err := principalNamed(name); err == nil {
		switch p.Kind {
		case policy.Root:
			if store.Accounts.Get(r, p.Account) != nil {
				return &action.Identity{Account: p.Account, User: root}, nil
			}
		case policy.Session:
			if i := store.IdentitiesByName.First(r, store.IAMName(p.Account, model.IAMRole, p.Name)); i != nil {
				return roleIdentity(i, p.Session), nil
			}
		default:
			if i := store.IdentitiesByName.First(r, store.IAMName(p.Account, model.IAMUser, p.Name)); i != nil {
				found = append(found, i)
			}
		}
	} else {
		for i := range store.Identities.List(r) {
			if i.Kind != model.IAMGroup && folded(i.Name) == folded(name) {
				found = append(found, i)
			}
		}
	}
	switch {
	case len(found) == 0:
		return nil, noSuchEntity("Principal %s not found. Specify the ARN of a user, role or account root, an "+
			"access key ID, or a user name.", strconv.Quote(name))
	case len(found) > 1:
		arns := kit.Map(found, (*model.Identity).ARN)
		slices.Sort(arns)
		return nil, apierr.New("InvalidParameterValue", "%d principals are named %q. Specify one by ARN: %s", len(found), name, strings.Join(arns, ", "))
	case found[0].Kind == model.IAMRole:
		return roleIdentity(found[0], ""), nil
	}
	return &action.Identity{Account: found[0].Account, User: found[0].Name}, nil
}

// roleIdentity returns the identity of a role session. The session need not exist.
func roleIdentity(i *model.Identity, session string) *action.Identity {
	return &action.Identity{Account: i.Account, Session: &action.Session{Role: i.ID, RoleName: i.Name, Name: cmp.Or(session, "explained")}}
}

// ResourceNamed returns an IAM resource as policies see it.
func ResourceNamed(c *action.Call, name string) wire.Resource {
	out := wire.Resource{ARN: name, Keys: map[string][]string{}}
	a, _ := arn.Parse(name)
	for k, v := range resourceTags(c, a) {
		out.Keys["aws:ResourceTag/"+k], out.Keys["iam:ResourceTag/"+k] = []string{v}, []string{v}
	}
	return out
}
