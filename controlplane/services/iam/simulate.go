package iam

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

func registerSimulator(r *registry) {
	wire.Handle(r, reads("SimulateCustomPolicy", "policy"), simulateCustom)
	wire.Handle(r, reads("SimulatePrincipalPolicy", "user"), simulatePrincipal)
	wire.Handle(r, reads("GetContextKeysForCustomPolicy", "policy"), func(_ *action.Call, in *iam.GetContextKeysForCustomPolicyRequest) (*iam.GetContextKeysForPolicyResponse, error) {
		all, err := inputs("PolicyInputList", in.PolicyInputList)
		return &iam.GetContextKeysForPolicyResponse{ContextKeyNames: keysIn(all)}, err
	})
	wire.Handle(r, reads("GetContextKeysForPrincipalPolicy", "user"), func(c *action.Call, in *iam.GetContextKeysForPrincipalPolicyRequest) (*iam.GetContextKeysForPolicyResponse, error) {
		all, err := inputs("PolicyInputList", in.PolicyInputList)
		if err != nil {
			return nil, err
		}
		_, own, err := source(c, *in.PolicySourceArn)
		if err != nil {
			return nil, err
		}
		return &iam.GetContextKeysForPolicyResponse{ContextKeyNames: keysIn(append(all, own.Identity...))}, nil
	})
}

// inputs reads the documents of a request's list.
func inputs(parameter string, all []string) (out []policy.Attached, err error) {
	const mostValues = 15_000
	values := 0
	for i, document := range all {
		if values += strings.Count(document, ","); values > mostValues {
			return nil, apierr.New("InvalidInput", "The policies in %s have more than %d values together.", parameter, mostValues)
		}
		name := fmt.Sprintf("%s.%d", parameter, i+1)
		p, err := input(policy.Identity, name, document)
		if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	return out, nil
}

func input(kind policy.Kind, name, document string) (policy.Attached, error) {
	p, err := policy.Parse(kind, document)
	if fault, ok := errors.AsType[*policy.SyntaxError](err); ok {
		return policy.Attached{}, apierr.New("InvalidInput", "Invalid Input Policy %s: %s", name, fault)
	}
	return policy.Attached{Name: name, Policy: p}, err
}

func keysIn(all []policy.Attached) []string {
	out := []string{}
	for _, p := range all {
		out = append(out, p.Keys()...)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// simulation has the inputs that both simulator actions share.
type simulation struct {
	policies  policy.Policies
	levels    policy.Levels
	principal policy.Principal
	owner     string // the request's ResourceOwner, or empty
	context   policy.Context
	keys      []string // the condition keys that the policies use
}

func simulateCustom(c *action.Call, in *iam.SimulateCustomPolicyRequest) (*iam.SimulatePolicyResponse, error) {
	own, err := inputs("PolicyInputList", in.PolicyInputList)
	if err != nil {
		return nil, err
	}
	if in.ResourcePolicy != nil && in.CallerArn == nil {
		return nil, apierr.New("InvalidInput", "CallerArn is required when you specify a ResourcePolicy.")
	}
	s := &simulation{policies: policy.Policies{Identity: own}, principal: policy.Principal{Kind: policy.User, Account: c.Account}}
	return s.run(c, &iam.SimulatePrincipalPolicyRequest{PermissionsBoundaryPolicyInputList: in.PermissionsBoundaryPolicyInputList, ActionNames: in.ActionNames, ResourceArns: in.ResourceArns, ResourcePolicy: in.ResourcePolicy,
		ResourceOwner: in.ResourceOwner, CallerArn: in.CallerArn, ContextEntries: in.ContextEntries, MaxItems: in.MaxItems, Marker: in.Marker})
}

// source returns an identity of the account with its policies.
func source(c *action.Call, name string) (*model.Identity, *policy.Policies, error) {
	if _, err := principalNamed(name); err != nil {
		return nil, nil, err
	}
	i := identityAt(c, name)
	if i == nil || i.Account != c.Account {
		return nil, nil, noSuchEntity("The entity %s cannot be found.", name)
	}
	own, err := stored.of(c.Tx, i)
	return i, own, err
}

func simulatePrincipal(c *action.Call, in *iam.SimulatePrincipalPolicyRequest) (*iam.SimulatePolicyResponse, error) {
	i, own, err := source(c, *in.PolicySourceArn)
	if err != nil {
		return nil, err
	}
	more, err := inputs("PolicyInputList", in.PolicyInputList)
	if err != nil {
		return nil, err
	}
	s := &simulation{policies: *own, principal: principalOf(i)}
	s.policies.Identity = append(slices.Clip(own.Identity), more...)
	if s.levels, err = levelsOf(c); err != nil {
		return nil, err
	}
	return s.run(c, in)
}

// run evaluates each action on each resource, with the code that authorizes real calls.
func (s *simulation) run(c *action.Call, in *iam.SimulatePrincipalPolicyRequest) (*iam.SimulatePolicyResponse, error) {
	if err := s.prepare(in); err != nil {
		return nil, err
	}
	resources := in.ResourceArns
	if len(resources) == 0 {
		resources = []string{"*"}
	}
	type pair struct{ key, action, resource string }
	var all []pair
	for _, a := range in.ActionNames {
		if !strings.Contains(a, ":") {
			return nil, apierr.New("InvalidInput", "Invalid Action Name: %q. Use the form service:action, such as ec2:StopInstances.", a)
		}
		for _, r := range resources {
			all = append(all, pair{fmt.Sprintf("%09d", len(all)), a, r})
		}
	}
	rows, truncated, next, err := page(c, "Simulate", in.Marker, in.MaxItems, all, func(p pair) string { return p.key })
	results := kit.Map(rows, func(p pair) *iam.EvaluationResult { return s.decide(p.action, p.resource) })
	return &iam.SimulatePolicyResponse{EvaluationResults: results, IsTruncated: truncated, Marker: next}, err
}

// prepare parses a request's parameters other than its own policies.
func (s *simulation) prepare(in *iam.SimulatePrincipalPolicyRequest) error {
	boundary, err := inputs("PermissionsBoundaryPolicyInputList", in.PermissionsBoundaryPolicyInputList)
	if err != nil {
		return err
	}
	if len(boundary) > 1 {
		return apierr.New("InvalidInput", "You can specify at most one permissions boundary.")
	}
	if len(boundary) == 1 {
		s.policies.Boundary = &boundary[0]
	}
	if in.CallerArn != nil {
		if s.principal, err = principalNamed(*in.CallerArn); err != nil {
			return err
		}
	}
	if in.ResourcePolicy != nil {
		kind := policy.Resource
		if !slices.ContainsFunc(in.ActionNames, func(a string) bool { return !strings.HasPrefix(folded(a), "sts:") }) {
			kind, s.policies.Required = policy.Trust, true
		}
		p, err := input(kind, "ResourcePolicy", *in.ResourcePolicy)
		if err != nil {
			return err
		}
		s.policies.Resource = &p
	}
	if s.owner = ptr.Val(in.ResourceOwner); arn.Is(s.owner) {
		if p, err := principalNamed(s.owner); err == nil {
			s.owner = p.Account
		}
	}
	given := policy.Context{}
	for _, e := range in.ContextEntries {
		if e == nil || ptr.Val(e.ContextKeyName) == "" {
			return apierr.New("InvalidInput", "Each context entry requires a ContextKeyName.")
		}
		given.Set(*e.ContextKeyName, e.ContextKeyValues...)
	}
	s.context = keysOfPrincipal(s.principal).With(given)
	all := slices.Clone(s.policies.Identity)
	for _, p := range []*policy.Attached{s.policies.Boundary, s.policies.Resource} {
		if p != nil {
			all = append(all, *p)
		}
	}
	s.keys = keysIn(all)
	return nil
}

var accountForm = regexp.MustCompile(`^\d{12}$`)

// ownerOf returns a resource's account. If that is not the caller's, the resource policy must allow too. A simulation
// without a caller only tests its policies, so the account in an ARN does not matter there.
func (s *simulation) ownerOf(resource string) string {
	hasCaller := s.principal.Name != "" || s.principal.Kind == policy.Root
	if a, _ := arn.Parse(resource); hasCaller && accountForm.MatchString(a.Account) && a.Account != s.principal.Account {
		return a.Account
	}
	return cmp.Or(s.owner, s.principal.Account)
}

func (s *simulation) decide(name, resource string) *iam.EvaluationResult {
	p := s.policies
	p.Required = p.Required || (p.Resource != nil && strings.HasPrefix(folded(name), "kms:"))
	request := &policy.Request{Principal: s.principal, Action: name, Resource: resource, Owner: s.ownerOf(resource), Context: s.context}
	d := policy.Decide(request, &p)
	out := &iam.EvaluationResult{EvalActionName: &name, EvalResourceName: &resource, EvalDecision: new(d.Effect.String()), MissingContextValues: []string{}, MatchedStatements: []*iam.Statement{}}
	for _, key := range s.keys {
		if _, ok := s.context[folded(key)]; !ok {
			out.MissingContextValues = append(out.MissingContextValues, key)
		}
	}
	for _, m := range d.By {
		out.MatchedStatements = append(out.MatchedStatements, &iam.Statement{SourcePolicyId: &m.Policy, SourcePolicyType: new(sourceType(m)), StartPosition: positionOf(m.Statement.Start), EndPosition: positionOf(m.Statement.End)})
	}
	if p.Boundary != nil {
		allowed := d.Missing != policy.OfBoundary && (len(d.By) == 0 || d.Effect != policy.ExplicitDeny || d.By[0].Sort != policy.OfBoundary)
		out.PermissionsBoundaryDecisionDetail = &iam.PermissionsBoundaryDecisionDetail{AllowedByPermissionsBoundary: &allowed}
	}
	if len(s.levels) > 0 {
		limit := s.levels.Limit(request, policy.Decision{}).Effect
		out.EvalDecision = new(max(d.Effect, limit).String())
		out.OrganizationsDecisionDetail = &iam.OrganizationsDecisionDetail{AllowedByOrganizations: new(limit == policy.Allowed)}
	}
	return out
}

func positionOf(p policy.Position) *iam.Position {
	return &iam.Position{Line: new(int64(p.Line)), Column: new(int64(p.Column))}
}

// sourceType says where a policy is kept, in the simulator's words.
func sourceType(m policy.Match) string {
	switch {
	case m.Sort == policy.OfResource:
		return iam.PolicySourceTypeResource
	case strings.HasPrefix(m.Policy, arn.IAM(everyAccount, "")):
		return iam.PolicySourceTypeAwsManaged
	case arn.Is(m.Policy):
		return iam.PolicySourceTypeUserManaged
	}
	for _, kind := range []string{iam.PolicySourceTypeUser, iam.PolicySourceTypeGroup, iam.PolicySourceTypeRole} {
		if strings.Contains(m.Policy, " of the "+kind+" ") {
			return kind
		}
	}
	return iam.PolicySourceTypeNone
}
