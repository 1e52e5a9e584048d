package iam

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/internal/aws/apierr"
)

var errAnonymous = apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Access denied. The request is not signed, and the resource is not public.")

// authorizeAnonymous allows an unsigned request only if the policy of each resource allows it to everybody.
func authorizeAnonymous(c *action.Call, want wire.Access) error {
	if err := checkEndpointPolicy(c, want); err != nil {
		return err
	}
	principal, common, err := CallerContext(c)
	if err != nil {
		return err
	}
	common.Set("aws:PrincipalType", "Anonymous")
	common.Set("aws:PrincipalAccount", action.Nobody)
	common.Set("aws:userid", action.Nobody)
	resources := want.Resources()
	for _, r := range resources {
		policies, err := withResourcePolicy(c, new(policy.Policies), r)
		cases, ok := casesOf(r.With("aws:ResourceAccount", r.Owner).Keys)
		if err != nil || !ok {
			return errAnonymous
		}
		for _, keys := range cases {
			// A principal without a name matches only "*".
			request := &policy.Request{Principal: policy.Principal{Kind: principal.Kind}, Action: r.Action, Resource: r.ARN, Context: common.With(keys)}
			if policy.Decide(request, policies).Effect != policy.Allowed {
				return errAnonymous
			}
		}
	}
	if len(resources) == 0 {
		return errAnonymous
	}
	return nil
}
