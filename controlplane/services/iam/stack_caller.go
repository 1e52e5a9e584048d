package iam

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// authorizeStackCaller decides for an instance of a stack, or the holder of a wait condition handle. They have no policies.
func authorizeStackCaller(c *action.Call, want wire.Access) error {
	own := c.Identity.Stack.ID
	if want.Action == "cloudformation:SignalResource" || want.Action == "cloudformation:DescribeStackResource" {
		if about := want.Resources(); len(about) == 1 && about[0].ARN == own {
			return nil
		}
	}
	return apierr.WithStatus(http.StatusForbidden, "AccessDenied",
		"Without credentials, an instance can call only SignalResource and DescribeStackResource, and only for its own stack, %s.", own)
}
