package organizations

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// audience says which accounts may use an action. Each includes the later ones.
type audience int

const (
	toMembers audience = iota
	toTeachers
	toOperator
)

// caller is a call in a cloud that has an organization.
type caller struct {
	*action.Call
	org *model.Organization
}

// open returns a handler that admits an audience.
func open[In, Out any](to audience, handle func(caller, In) (*Out, error)) func(*action.Call, In) (*Out, error) {
	return func(call *action.Call, in In) (*Out, error) {
		c, err := admit(call, to)
		if err != nil {
			return nil, err
		}
		return handle(c, in)
	}
}

func admit(call *action.Call, to audience) (caller, error) {
	c := caller{call, org.Get(call)}
	switch {
	case c.org == nil:
		return c, apierr.New("AWSOrganizationsNotInUseException",
			"This cloud has no organization. The operator can create it with `aws organizations create-organization`.")
	case to == toMembers || c.isOperator():
		return c, nil
	case to == toOperator:
		return c, denied("Only the operator's account can use this action.")
	}

	for class := range store.Classes.List(c) {
		if c.teaches(class.Name) {
			return c, nil
		}
	}
	return c, denied("Only the operator's account and the accounts that teach a class can use this action.")
}

func (c caller) isOperator() bool { return c.Account == c.org.Management }

func (c caller) teaches(class string) bool {
	return slices.Contains(ptr.Val(store.Classes.Get(c, class)).Teachers, c.Account)
}

// manages reports whether the caller can attach policies to a node.
func (c caller) manages(id string) bool {
	return c.isOperator() || slices.ContainsFunc(org.Lineage(c, id), func(n *model.OrgNode) bool { return c.teaches(n.Class) })
}

func (c caller) sees(id string) bool { return id == c.org.Root || c.manages(id) }

// node returns a copy of a node that the caller sees, if it is of one of the given kinds. role begins the error code.
func (c caller) node(role, id string, kinds ...string) (*model.OrgNode, error) {
	n := org.Node(c, id)
	if n == nil || !c.sees(id) || (len(kinds) > 0 && !slices.Contains(kinds, org.Kind(id))) {
		return nil, apierr.New(role+"NotFoundException", "%s '%s' was not found among the parts of the organization that you manage.",
			role, apierr.Clip(id))
	}
	return new(*n), nil
}

// nodes returns the IDs of the nodes that the caller sees and that match.
func (c caller) nodes(match func(*model.OrgNode) bool) (found []string) {
	for n := range store.OrgNodes.List(c) {
		if org.Kind(n.ID) != org.Account && match(n) && c.sees(n.ID) {
			found = append(found, n.ID)
		}
	}
	for a := range store.Accounts.List(c) {
		if match(org.Node(c, a.ID)) && c.sees(a.ID) {
			found = append(found, a.ID)
		}
	}
	return found
}

// children returns the IDs of a parent's units or accounts.
func (c caller) children(parent, kind string) ([]string, error) {
	if _, err := c.node("Parent", parent, org.Root, org.Unit); err != nil {
		return nil, err
	}
	return c.nodes(func(n *model.OrgNode) bool { return n.Parent == parent && org.Kind(n.ID) == kind }), nil
}

func isPolicy(id string) bool { return strings.HasPrefix(id, "p-") }

// arnOf returns the ARN of a node or a policy.
func (c caller) arnOf(id string) string {
	switch {
	case id == org.FullAccess.ID:
		return arn.Of("organizations", "", "aws", "policy/service_control_policy/"+id)
	case isPolicy(id):
		return c.org.ARNOf("policy", "service_control_policy/"+id)
	}
	return c.org.ARNOf(org.Kind(id), id)
}

// resources returns what a request is authorized on.
func resources(call *action.Call, name string, in wire.Input) (out []wire.Resource) {
	c := caller{call, org.Get(call)}
	if c.org == nil {
		return nil
	}
	named := kit.Members(in, "PolicyId", "TargetId", "ResourceId", "AccountId", "ChildId", "OrganizationalUnitId", "RootId",
		"ParentId", "SourceParentId", "DestinationParentId")
	if name == "CreatePolicy" {
		named = []string{"p-*"}
	}
	for _, id := range named {
		out = append(out, wire.Resource{ARN: c.arnOf(id)})
	}
	if len(out) == 0 {
		out = []wire.Resource{{ARN: "*"}}
	}
	if tagged, ok := in.(wire.Tagging); ok && name != "TagResource" && len(tagged.RequestTags()) > 0 {
		out = append(out, wire.Resource{ARN: out[0].ARN, Action: "organizations:TagResource"})
	}

	kind := kit.Member(in, "Type", "PolicyType", "Filter")
	if slices.ContainsFunc(named, isPolicy) {
		kind = controlPolicy
	}
	return kit.Map(out, func(r wire.Resource) wire.Resource { return r.With("organizations:PolicyType", kind) })
}
