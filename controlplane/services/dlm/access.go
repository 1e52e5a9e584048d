package dlm

import (
	"cmp"
	"context"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// principal is the service that an execution role must trust.
const principal = "dlm.amazonaws.com"

// resources returns the policy that a request is about, the role that it passes, and the KMS keys of its copies.
func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	if name == "GetLifecyclePolicies" {
		return nil
	}
	id := cmp.Or(kit.Member(in, "PolicyId"), idOf(c, kit.Member(in, "ResourceArn")), "*")
	out := []wire.Resource{{ARN: policyARN(c.Owner(), id)}}
	if role := kit.Member(in, "ExecutionRoleArn"); role != "" {
		out = append(out, kit.PassRole(role, principal, out[0].ARN))
	}

	var details *dlm.PolicyDetails
	switch in := in.(type) {
	case *dlm.CreateLifecyclePolicyRequest:
		details = in.PolicyDetails
	case *dlm.UpdateLifecyclePolicyRequest:
		details = in.PolicyDetails
	}
	for _, s := range ptr.Val(details).Schedules {
		for _, rule := range s.CrossRegionCopyRules {
			out = append(out, kit.UseKey(c, ptr.Val(rule.CmkArn), "dlm", "DescribeKey")...)
		}
	}
	return out
}

// delegate checks that the caller may pass a policy's role, and records the role in the policy.
func (a api) delegate(c *action.Call, p *model.LifecyclePolicy) (err error) {
	if kit.Role(c, c.Account, p.Role) == nil { // clients that have just created the role retry on this error
		return invalid("The execution role '%.200s' does not exist in this account.", p.Role)
	}
	p.ActsFor, err = a.Delegate(c, principal, p.Role, policyARN(p.Owned, p.ID))
	p.ActsFor.Session = "dlm-" + p.ID
	return err
}

// actFor returns the call in which a policy acts on the resources of an owner.
func (r *Runner) actFor(ctx context.Context, tx *store.Tx, p *model.LifecyclePolicy, owner model.Owned) (*action.Call, error) {
	d := p.ActsFor
	if d.Service == "" && p.Account != "" { // from before schema 8: it keeps its role, whatever that trusts
		role := kit.Role(tx, p.Account, p.Role)
		if role == nil {
			return nil, invalid("The execution role %s no longer exists.", p.Role)
		}
		d = model.Delegation{Service: principal, Principal: role.ID, Session: "dlm-" + p.ID, Secure: true}
	}

	// A copy is made in another region, but the role's trust policy knows the policy by its own ARN.
	home := p.Owned
	if home.Account == "" {
		home = owner
	}
	return r.ActFor(ctx, tx, owner, d, policyARN(home, p.ID))
}

// findings lists the policies that cannot use their role, and those from an earlier release whose role would now be refused.
func (r *Runner) findings(ctx context.Context, tx *store.Tx) (out []kit.Finding) {
	for p := range store.LifecyclePolicies.List(tx) {
		if p.Account == "" || !p.Enabled {
			continue
		}
		source := policyARN(p.Owned, p.ID)
		if _, err := r.actFor(ctx, tx, p, p.Owned); err != nil {
			out = append(out, kit.Finding{Resource: source, Problem: apierr.From(err).Message})
		} else if p.ActsFor.Service == "" {
			if trusts, _ := r.Access.Trusts(tx, kit.Role(tx, p.Account, p.Role), principal, source); !trusts {
				out = append(out, kit.Finding{Resource: source, Problem: "The policy uses the role " + p.Role + ", which does not trust " + principal +
					". New policies cannot use this role. Update its trust policy, or choose another role."})
			}
		}
	}
	return out
}
