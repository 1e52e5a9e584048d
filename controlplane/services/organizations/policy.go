package organizations

import (
	"cmp"
	"slices"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/organizations"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const controlPolicy = "SERVICE_CONTROL_POLICY"

const (
	maxPolicySize        = 10240 // bytes, including white space
	maxAttached          = 10    // to one node
	maxPolicies          = 2000
	maxPoliciesOfTeacher = 50
)

func checkType(kind string) error {
	if kind != controlPolicy {
		return apierr.New("PolicyTypeNotAvailableForOrganizationException", "The policy type %s is not supported. Use %s.", kind, controlPolicy)
	}
	return nil
}

func (c caller) notEnforcing() error {
	return apierr.New("PolicyTypeNotEnabledException", "Service control policies are not enabled. The operator can run "+
		"`aws organizations enable-policy-type --root-id %s --policy-type %s`.", c.org.Root, controlPolicy)
}

// seesPolicy reports whether the caller may read a policy. Teachers see their own policies and those that apply to their classes.
func (c caller) seesPolicy(p *model.ControlPolicy) bool {
	if c.isOperator() || p.ID == org.FullAccess.ID || p.Teacher == c.Account {
		return true
	}
	for n := range store.OrgNodesByPolicy.All(c, p.ID) {
		if c.sees(n.ID) {
			return true
		}
	}
	return false
}

func (c caller) findPolicy(id string) (*model.ControlPolicy, error) {
	if p := org.Policy(c, id); p != nil && c.seesPolicy(p) {
		return p, nil
	}
	return nil, apierr.New("PolicyNotFoundException", "The policy '%s' does not exist.", apierr.Clip(id))
}

// editPolicy returns a copy of a policy that the caller may change.
func (c caller) editPolicy(id string) (*model.ControlPolicy, error) {
	p, err := c.findPolicy(id)
	switch {
	case err != nil:
		return nil, err
	case p.ID == org.FullAccess.ID:
		return nil, invalid("The policy %s is built in, and cannot be changed.", p.Name)
	case !c.isOperator() && p.Teacher != c.Account:
		return nil, denied("The policy %s belongs to the operator or to another teacher.", p.Name)
	}

	for n := range store.OrgNodesByPolicy.All(c, id) {
		if !c.manages(n.ID) {
			return nil, denied("The policy %s also applies outside your classes, so only the operator can change it.", p.Name)
		}
	}
	return new(*p), nil
}

func (c caller) savePolicy(p *model.ControlPolicy) (*api.Policy, error) {
	if p.Content = policy.TrimBOM(p.Content); len(p.Content) > maxPolicySize {
		return nil, violation("The policy has %d bytes, and the limit is %d.", len(p.Content), maxPolicySize)
	}
	parsed, err := policy.Parse(policy.Identity, p.Content)
	if err != nil {
		return nil, apierr.New("MalformedPolicyDocumentException", "The policy is not valid: %v", err)
	}
	if p.Teacher != "" && !parsed.OnlyDenies() {
		return nil, violation("A teacher's policy can have only Deny statements, so that it cannot lift the operator's limits. " +
			"To allow only some actions, use Deny with NotAction.")
	}

	for other := range store.ControlPolicies.List(c) {
		if other.ID != p.ID && other.Name == p.Name && other.Teacher == p.Teacher {
			return nil, apierr.New("DuplicatePolicyException", "The policy %s is already named %q.", other.ID, p.Name)
		}
	}
	if err := store.ControlPolicies.Put(c.Tx, p); err != nil {
		return nil, err
	}
	return &api.Policy{PolicySummary: c.summary(p.ID), Content: &p.Content}, nil
}

func (c caller) summary(id string) *api.PolicySummary {
	p := org.Policy(c, id)
	return &api.PolicySummary{Id: &id, Arn: new(c.arnOf(id)), Name: &p.Name, Description: &p.Description, Type: new(controlPolicy),
		AwsManaged: new(p.ID == org.FullAccess.ID)}
}

func createPolicy(c caller, in *api.CreatePolicyRequest) (*api.CreatePolicyResponse, error) {
	tags, err := tagRule.Add(nil, in.RequestTags())
	if err = cmp.Or(err, checkType(*in.Type)); err != nil {
		return nil, err
	}
	p := &model.ControlPolicy{ID: org.NewID("p-", 10), Name: *in.Name, Description: *in.Description, Content: *in.Content, Tags: tags}

	have, most := store.ControlPolicies.Len(c), maxPolicies
	if !c.isOperator() {
		p.Teacher = c.Account
		have, most = len(slices.Collect(store.ControlPoliciesByTeacher.All(c, c.Account))), maxPoliciesOfTeacher
	}
	if have >= most {
		return nil, violation("You can have at most %d service control policies.", most)
	}
	saved, err := c.savePolicy(p)
	return &api.CreatePolicyResponse{Policy: saved}, err
}

func updatePolicy(c caller, in *api.UpdatePolicyRequest) (*api.UpdatePolicyResponse, error) {
	p, err := c.editPolicy(*in.PolicyId)
	if err != nil {
		return nil, err
	}
	p.Name, p.Description, p.Content = ptr.Or(in.Name, p.Name), ptr.Or(in.Description, p.Description), ptr.Or(in.Content, p.Content)
	saved, err := c.savePolicy(p)
	return &api.UpdatePolicyResponse{Policy: saved}, err
}

func deletePolicy(c caller, in *api.DeletePolicyRequest) (*api.DeletePolicyResult, error) {
	p, err := c.editPolicy(*in.PolicyId)
	if err != nil {
		return nil, err
	}
	if n := store.OrgNodesByPolicy.First(c, p.ID); n != nil {
		return nil, apierr.New("PolicyInUseException", "The policy is attached to %s (%s). Detach it first.", c.nameOf(n.ID), n.ID)
	}
	return nil, store.ControlPolicies.Delete(c.Tx, p.ID)
}

func describePolicy(c caller, in *api.DescribePolicyRequest) (*api.DescribePolicyResponse, error) {
	p, err := c.findPolicy(*in.PolicyId)
	if err != nil {
		return nil, err
	}
	return &api.DescribePolicyResponse{Policy: &api.Policy{PolicySummary: c.summary(p.ID), Content: &p.Content}}, nil
}

func listPolicies(c caller, in *api.ListPoliciesRequest) (*api.ListPoliciesResponse, error) {
	var all []string
	if *in.Filter == controlPolicy {
		all = append(all, org.FullAccess.ID)
		for p := range store.ControlPolicies.List(c) {
			if c.seesPolicy(p) {
				all = append(all, p.ID)
			}
		}
	}
	page, next, err := pageOf(c, "ListPolicies", all, in.MaxResults, in.NextToken, c.summary)
	return &api.ListPoliciesResponse{Policies: page, NextToken: next}, err
}

// target returns a copy of a node, if the caller may attach a policy to it and detach the policy.
func (c caller) target(id, policyID string) (*model.OrgNode, error) {
	p, noPolicy := c.findPolicy(policyID)
	n, noTarget := c.node("Target", id)
	switch err := cmp.Or(noPolicy, noTarget); {
	case err != nil:
		return nil, err
	case !c.org.Enforcing:
		return nil, c.notEnforcing()
	case !c.manages(id) || (!c.isOperator() && p.Teacher == ""):
		return nil, denied("A teacher can attach and detach only the policies of teachers, and only in the teacher's own classes.")
	}
	n.Policies = slices.Clone(n.Policies)
	return n, nil
}

func attachPolicy(c caller, in *api.AttachPolicyRequest) (*api.AttachPolicyResult, error) {
	n, err := c.target(*in.TargetId, *in.PolicyId)
	switch {
	case err != nil:
		return nil, err
	case slices.Contains(n.Policies, *in.PolicyId):
		return nil, apierr.New("DuplicatePolicyAttachmentException", "The policy %s is already attached to %s.", *in.PolicyId, n.ID)
	case len(n.Policies) >= maxAttached:
		return nil, violation("At most %d service control policies can be attached to one target.", maxAttached)
	}
	n.Policies = append(n.Policies, *in.PolicyId)
	return nil, store.OrgNodes.Put(c.Tx, n)
}

func detachPolicy(c caller, in *api.DetachPolicyRequest) (*api.DetachPolicyResult, error) {
	n, err := c.target(*in.TargetId, *in.PolicyId)
	switch {
	case err != nil:
		return nil, err
	case !slices.Contains(n.Policies, *in.PolicyId):
		return nil, apierr.New("PolicyNotAttachedException", "The policy %s is not attached to %s.", *in.PolicyId, n.ID)
	case len(n.Policies) == 1:
		return nil, violation("A target needs at least one service control policy. Attach another policy first.")
	}
	n.Policies = slices.DeleteFunc(n.Policies, func(id string) bool { return id == *in.PolicyId })
	return nil, store.OrgNodes.Put(c.Tx, n)
}

func listPoliciesForTarget(c caller, in *api.ListPoliciesForTargetRequest) (*api.ListPoliciesForTargetResponse, error) {
	n, err := c.node("Target", *in.TargetId)
	if err != nil {
		return nil, err
	}
	if *in.Filter != controlPolicy || !c.org.Enforcing {
		n.Policies = nil
	}
	page, next, err := pageOf(c, "ListPoliciesForTarget", n.Policies, in.MaxResults, in.NextToken, c.summary)
	return &api.ListPoliciesForTargetResponse{Policies: page, NextToken: next}, err
}

func listTargets(c caller, in *api.ListTargetsForPolicyRequest) (*api.ListTargetsForPolicyResponse, error) {
	p, err := c.findPolicy(*in.PolicyId)
	if err != nil {
		return nil, err
	}
	all := c.nodes(func(n *model.OrgNode) bool { return c.org.Enforcing && slices.Contains(n.Policies, p.ID) })
	page, next, err := pageOf(c, "ListTargetsForPolicy", all, in.MaxResults, in.NextToken, func(id string) *api.PolicyTargetSummary {
		return &api.PolicyTargetSummary{TargetId: &id, Arn: new(c.arnOf(id)), Name: new(c.nameOf(id)), Type: new(typeNames[org.Kind(id)])}
	})
	return &api.ListTargetsForPolicyResponse{Targets: page, NextToken: next}, err
}
