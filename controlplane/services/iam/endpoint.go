package iam

import (
	"cmp"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// checkEndpointPolicy refuses a call that the policy of its VPC endpoint does not allow. The policy grants nothing, and
// applies to every caller, also to an account's root. It covers only the actions of the endpoint's service: the other
// permissions that a request needs, such as iam:PassRole, are not requests through the endpoint.
func checkEndpointPolicy(c *action.Call, want wire.Access) error {
	if c.Identity.Endpoint == "" {
		return nil
	}
	e := store.VPCEndpoints.Get(c, c.Identity.Endpoint)
	if e == nil || e.Deleting {
		return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "The VPC endpoint %s has been deleted.", c.Identity.Endpoint)
	}
	if e.Policy == "" || !isEndpointAction(e, want.Action) {
		return nil
	}
	limit, err := stored.read(policy.Resource, "of "+e.ID, e.Policy)
	if err != nil {
		return err
	}
	principal, common, err := CallerContext(c)
	if err != nil {
		return err
	}
	decided := false
	for _, r := range want.Resources() {
		if r.Action = cmp.Or(r.Action, want.Action); !isEndpointAction(e, r.Action) {
			continue
		}
		decided = decided || r.Action == want.Action
		if key := keyOf(c.Tx, r); key != nil {
			r = withKeyConditions(c, r, key)
		}
		if err := checkUnderEndpoint(limit, principal, common, r); err != nil {
			return err
		}
	}
	if decided {
		return nil
	}
	return checkUnderEndpoint(limit, principal, common, wire.Resource{ARN: "*", Action: want.Action})
}

func isEndpointAction(e *model.VPCEndpoint, name string) bool {
	prefix := model.EndpointServiceNamed(e.Service).Signs
	if prefix == "monitoring" { // the only signing name that differs from the prefix in policies
		prefix = "cloudwatch"
	}
	return strings.HasPrefix(name, prefix+":")
}

// CallerContext returns the caller and its condition keys. Only the principal "*" matches an unsigned request.
func CallerContext(c *action.Call) (policy.Principal, policy.Context, error) {
	if c.Identity.IsNobody() || c.Identity.Stack != nil {
		keys := policy.Context{}
		keys.SetTime()
		setNetworkKeys(keys, c)
		return policy.Principal{Kind: policy.Federated, Name: action.Nobody}, keys, nil
	}
	who, err := callerOf(c)
	if err != nil {
		return policy.Principal{}, nil, err
	}
	return who.Principal, who.context(c), nil
}

func checkUnderEndpoint(limit policy.Attached, p policy.Principal, common policy.Context, r wire.Resource) error {
	if a, ok := arn.Parse(r.ARN); ok && a.Account != "" && a.Account != everyAccount { // a role can be in another account
		r = r.With("aws:ResourceAccount", a.Account)
	}
	cases, ok := casesOf(r.Keys)
	if !ok {
		return apierr.WithStatus(http.StatusForbidden, "UnauthorizedOperation",
			"%s has too many tag keys that differ only in case, so the VPC endpoint policy cannot be evaluated.", r.ARN)
	}
	for _, keys := range cases {
		d := policy.DecideEndpoint(&policy.Request{Principal: p, Action: r.Action, Resource: r.ARN, Context: common.With(keys)}, limit)
		if d.Effect != policy.Allowed {
			return refusal("UnauthorizedOperation", p, r, d)
		}
	}
	return nil
}
