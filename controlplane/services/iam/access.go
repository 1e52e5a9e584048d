package iam

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Access decides what callers may do, by the policies of their account. An account's root may do
// everything that no resource policy or service control policy prevents. It implements the server's Authorizer.
type Access struct {
	mu   sync.Mutex
	made editions
	all  map[wanted]*policy.Policies
	size int // of all, in bytes

	levels levelCache
}

// editions identifies the state from which the cached policies were built.
type editions struct {
	identities, managed store.Edition
	documents           int64 // stored.resets, so that this cache does not keep old documents in memory
}

// wanted is the key of the policy cache. It includes the texts of a session's policies.
type wanted struct{ identity, session, action string }

// cachedPolicies is the maximum size of each policy cache, in bytes. A full cache is cleared.
const cachedPolicies = 8 << 20

// entrySize estimates the bytes of an entry in a cache of policies. The statements themselves belong to the cache of documents.
func entrySize(key wanted, policies ...[]policy.Attached) int {
	const perEntry, perPolicy, perStatement = 384, 96, 16
	size := perEntry + len(key.identity) + len(key.session) + 2*len(key.action)
	for _, p := range slices.Concat(policies...) {
		size += perPolicy + len(p.Name) + perStatement*len(p.Statements)
	}
	return size
}

// Authorize implements the server's Authorizer.
func (a *Access) Authorize(c *action.Call, want wire.Access) error {
	if c.Identity.IsNobody() && strings.HasPrefix(want.Action, "s3:") {
		return authorizeAnonymous(c, want)
	}
	if c.Identity.IsNobody() && want.Action != "sts:AssumeRoleWithWebIdentity" {
		return auth.Unknown(c.Identity.Service)
	}
	if err := stands(c); err != nil {
		return err
	}
	if err := accounts.Refusal(c, c.Identity.Account); err != nil {
		return err
	}
	if s := c.Identity.Session; s != nil && s.Federated != "" && want.Action != "sts:GetCallerIdentity" && (strings.HasPrefix(want.Action, "iam:") || strings.HasPrefix(want.Action, "sts:")) {
		return apierr.WithStatus(403, "AccessDenied", "Cannot call %s with the credentials of a federated user", want.Action)
	}
	if err := checkEndpointPolicy(c, want); err != nil {
		return err
	}
	if c.Identity.Stack != nil {
		return authorizeStackCaller(c, want)
	}
	unlimited := c.Identity.IsRoot() && !want.ResourcePolicies && !someKeyBindsRoot(c) && !controlled(c)
	if unlimited || unasked[want.Action] || strings.HasPrefix(want.Action, asksForItself) {
		return nil
	}
	who, err := callerOf(c)
	if err != nil {
		return err
	}
	v, err := a.decide(c, who, want)
	if err != nil || v.Effect == policy.Allowed || (v.Effect == policy.ImplicitDeny && v.Level == "" && ownPassword(c, who, want.Action)) {
		return err
	}
	err = refusal("UnauthorizedOperation", who.Principal, v.about, v.Decision)
	if e, ok := errors.AsType[*apierr.Error](err); ok && strings.HasPrefix(want.Action, "ec2:") {
		if sealed := auth.SealMessage(c.Tx, c.Account, explained(who, v.about, v.context, v.Decision)); sealed != "" {
			e.Message += ". Encoded authorization failure message: " + sealed
		}
	}
	return err
}

// Denies implements kit.Access.
func (a *Access) Denies(c *action.Call, permission wire.Resource) (bool, error) {
	who, err := callerOf(c)
	if err != nil {
		return false, err
	}
	v, err := a.decide(c, who, wire.Access{ResourcePolicies: true, Resources: func() []wire.Resource { return []wire.Resource{permission} }})
	return v.Effect == policy.ExplicitDeny, err
}

// ownPassword reports whether an account lets its users change their password whatever their policies say. This includes
// a user's own sessions, such as the web console's. Authorize has already refused federated users.
func ownPassword(c *action.Call, who *caller, name string) bool {
	if (name != "iam:ChangePassword" && name != "iam:GetAccountPasswordPolicy") || who.Principal.Kind != policy.User {
		return false
	}
	p := passwordPolicy(c.Tx, c.Account)
	return p != nil && p.UsersChange
}

// verdict is the decision on a call, and the resource that it applies to.
type verdict struct {
	policy.Decision
	about   wire.Resource
	context policy.Context
	// policies are all that were consulted.
	policies *policy.Policies
}

// decide returns the most restrictive decision among a call's resources.
func (a *Access) decide(c *action.Call, who *caller, want wire.Access) (worst verdict, err error) {
	about := want.Resources()
	if len(about) == 0 {
		about = []wire.Resource{{ARN: "*"}}
	}
	common := who.context(c)
	for _, r := range about {
		r.Action = cmp.Or(r.Action, want.Action)
		levels, err := a.levels.of(c, r.Action)
		if err != nil {
			return worst, err
		}
		granted := who.onlyControl || (c.Identity.IsRoot() && !(want.ResourcePolicies && limitsRoot(c, r)) && !keyLimitsRoot(c, r))
		if granted && len(levels) == 0 {
			continue
		}
		if c.Context != nil && c.Err() != nil { // large policies can take long for many resources
			return worst, c.Err()
		}
		policies, err := a.policies(c, who, r.Action)
		if err != nil {
			return worst, err
		}
		key, owner := keyOf(c.Tx, r), c.Account
		if key != nil {
			policies, r, owner = underKey(c, policies, key), withKeyConditions(c, r, key), key.Account
		} else if r.Owner != "" {
			r, owner = r.With("aws:ResourceAccount", r.Owner), r.Owner
			if policies, err = withResourcePolicy(c, policies, r); err != nil {
				return worst, err
			}
		}
		cases, ok := casesOf(r.Keys)
		if !ok {
			return worst, apierr.WithStatus(403, "UnauthorizedOperation", "%s has too many tag keys that differ only in case, so policies cannot "+
				"be evaluated. Only the account's root user can perform this operation on it.", r.ARN)
		}
		for _, keys := range cases {
			ctx := common
			if len(keys) > 0 {
				ctx = withResourceOrg(c, common.With(keys))
			}
			request := &policy.Request{Principal: who.Principal, Action: r.Action, Resource: r.ARN, Owner: owner, Context: ctx}
			var d policy.Decision
			if !granted {
				d = policy.Decide(request, policies)
			}
			if key != nil && d.Effect == policy.ImplicitDeny {
				if g := grantOf(c.Tx, key, who.Principal, r); g != nil {
					d = policy.Decision{By: []policy.Match{{Policy: "the grant " + g.ID, Sort: policy.OfResource, Statement: new(policy.Statement)}}}
				}
			}
			if d = levels.Limit(request, d); d.Effect > worst.Effect || worst.about.ARN == "" {
				worst = verdict{d, r, ctx, policies}
			}
		}
	}
	return worst, nil
}

// stands rejects a call whose access key is no longer valid, which the server that checked the signature may not know
// yet. It also rejects a session of a renamed user, because the name in its token may now belong to another user.
func stands(c *action.Call) error {
	id := c.Identity.AccessKey
	if s := c.Identity.Session; s != nil {
		id = s.By
	}
	if id == "" {
		return nil
	}
	if k := store.AccessKeys.Get(c.Tx, id); k == nil || !k.Good(c.Now()) || (c.Identity.Session != nil && k.User != c.Identity.User) {
		return auth.Unknown(c.Identity.Service)
	}
	return nil
}

// unasked are the actions that Authorize does not evaluate. AssumeRole also depends on the role's trust policy, and
// everybody may call the others.
var unasked = map[string]bool{"sts:AssumeRole": true, "sts:AssumeRoleWithWebIdentity": true, "sts:GetCallerIdentity": true, "sts:GetSessionToken": true}

// asksForItself is the prefix of the jobs actions. They require the permissions for the EC2 actions that they perform,
// so a policy that allows those actions needs no further statement.
const asksForItself = "jobs:"

// caller is the sender of a request, with the identity whose policies apply: a user, or the role of a session. An
// account's root has no such identity.
type caller struct {
	policy.Principal
	*model.Identity
	session *action.Session
	// onlyControl leaves out all policies except the service control policies.
	onlyControl bool
}

func callerOf(c *action.Call) (*caller, error) {
	out := &caller{session: c.Identity.Session}
	switch {
	case c.Identity.IsRoot():
		out.Principal = policy.Principal{Kind: policy.Root, Account: c.Identity.Account}
		return out, nil
	case out.session != nil && out.session.Federated != "" && c.Identity.User == root:
		out.Principal = policy.Principal{Kind: policy.User, Account: c.Identity.Account, Federated: out.session.Federated}
		return out, nil
	case out.session != nil && out.session.Role != "":
		out.Identity = store.Identities.Get(c.Tx, out.session.Role)
	default:
		out.Identity = store.IdentitiesByName.First(c.Tx, store.IAMName(c.Identity.Account, model.IAMUser, c.Identity.User))
		if s := out.session; s != nil && out.Identity != nil && !s.Issued.IsZero() && out.Created.After(s.Issued) {
			out.Identity = nil // the session belongs to an earlier user of that name
		}
	}
	if out.Identity == nil { // the identity was deleted, so its credentials are invalid
		return nil, apierr.WithStatus(403, "InvalidClientTokenId", "The security token included in the request is invalid.")
	}
	out.Principal = principalOf(out.Identity)
	if out.Principal.Kind == policy.Session {
		out.Principal.Session = out.session.Name
	}
	if out.session != nil {
		out.Principal.Federated = out.session.Federated
	}
	return out, nil
}

// policies returns all policies that apply to a caller.
func (who *caller) policies(r store.Reader) (*policy.Policies, error) {
	out, err := new(policy.Policies), error(nil)
	if who.Identity != nil {
		out, err = stored.of(r, who.Identity)
	} else if who.session != nil && who.session.Federated != "" { // federated by the account's root, who may do everything
		all, err := stored.managed(r, who.Principal.Account, arn.IAM(everyAccount, "policy/AdministratorAccess"))
		if err != nil {
			return nil, err
		}
		out.Identity = append(out.Identity, all)
	}
	if err != nil || who.session == nil {
		return out, err
	}
	if who.session.Federated != "" { // a federated user without session policies has no permissions
		out.Session = []policy.Attached{}
	}
	for i, text := range who.session.Policies {
		p := policy.Attached{Name: text, Policy: new(policy.Policy)} // a managed policy that was deleted allows nothing
		switch {
		case !arn.Is(text):
			p, err = stored.read(policy.Identity, "of the session", text)
		case policyNamed(r, who.Principal.Account, text) != nil:
			p, err = stored.managed(r, who.Principal.Account, text)
		}
		if err != nil {
			return nil, fmt.Errorf("session policy %d: %w", i, err)
		}
		out.Session = append(out.Session, p)
	}
	return out, nil
}

// refusal returns the error for a denied call. It names the principal, the action, the resource and the reason.
func refusal(code string, p policy.Principal, r wire.Resource, d policy.Decision) error {
	because := "no " + string(d.Missing) + " allows the " + r.Action + " action"
	if d.Effect == policy.ExplicitDeny {
		because = "it is " + d.String()
	}
	return apierr.WithStatus(403, code, "You are not authorized to perform this operation. User: %s is not authorized to perform: %s on resource: %s because %s", p.SessionARN(), r.Action, r.ARN, because)
}

// policies returns an identity's statements about an action. The result is cached until IAM's tables change.
func (a *Access) policies(c *action.Call, who *caller, name string) (*policy.Policies, error) {
	now := editions{store.Identities.Edition(c.Tx), store.ManagedPolicies.Edition(c.Tx), stored.resets.Load()}
	key := wanted{identity: who.Principal.Account, action: name}
	if who.Identity != nil {
		key.identity = who.Identity.ID
	}
	if who.session != nil && (len(who.session.Policies) > 0 || who.session.Federated != "") {
		// The access key cannot be the cache key, because a service's session has none.
		key.session = fmt.Sprintf("%t %q", who.session.Federated != "", who.session.Policies)
	}
	a.mu.Lock()
	if a.made != now || a.size >= cachedPolicies {
		a.made, a.all, a.size = now, map[wanted]*policy.Policies{}, 0
	}
	p := a.all[key]
	a.mu.Unlock()
	if p != nil {
		return p, nil
	}
	whole, err := who.policies(c.Tx)
	if err != nil {
		return nil, err
	}
	p = whole.For(name)
	a.mu.Lock()
	if a.made == now {
		a.all[key] = p
		a.size += entrySize(key, p.Identity, p.Session)
	}
	a.mu.Unlock()
	return p, nil
}

// maxCases limits the number of contexts that casesOf builds for one resource.
const maxCases = 81

// casesOf builds the contexts for a resource's condition keys. Condition keys ignore case, so one key can match several
// tags. There is one context for each such tag and one with none, and all must allow the call. Adding a tag therefore
// cannot satisfy a condition or avoid a denial.
func casesOf(keys map[string][]string) (cases []policy.Context, ok bool) {
	plain := contextOf(keys)
	cases = []policy.Context{plain}
	if len(plain) == len(keys) {
		return cases, true
	}
	alike := map[string][][]string{}
	for k, v := range keys {
		if name := strings.ToLower(k); plain[name] == nil {
			alike[name] = append(alike[name], v)
		}
	}
	for name, values := range alike {
		if len(cases)*(len(values)+1) > maxCases {
			return nil, false
		}
		for _, c := range slices.Clone(cases) {
			for _, v := range values {
				with := policy.Context{}
				with.Set(name, v...)
				cases = append(cases, c.With(with))
			}
		}
	}
	return cases, true
}

// contextOf returns the context of a resource's keys. It leaves out all tags whose keys differ only in case.
func contextOf(keys map[string][]string) policy.Context {
	out := make(policy.Context, len(keys))
	var ambiguous []string
	for k, v := range keys {
		name := strings.ToLower(k)
		if _, taken := out[name]; taken {
			ambiguous = append(ambiguous, name)
		}
		out[name] = v
	}

	for _, name := range ambiguous {
		delete(out, name)
	}
	return out
}
