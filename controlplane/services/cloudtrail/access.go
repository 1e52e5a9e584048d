package cloudtrail

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudtrail"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

const principal = "cloudtrail.amazonaws.com"

// trailARN returns the ARN of a trail.
func trailARN(t *model.Trail) string { return t.ARNOf("cloudtrail", "trail/"+t.Name) }

// trails returns the resources that policies evaluate for some trail names or ARNs.
func trails(c *action.Call, references ...string) (out []wire.Resource) {
	for _, reference := range references {
		if !arn.Is(reference) {
			reference = c.ARN("cloudtrail", "trail/"+reference)
		}
		out = append(out, wire.Resource{ARN: reference})
	}
	return out
}

// resources returns the resources of a request.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	switch in := in.(type) {
	case *cloudtrail.CreateTrailRequest:
		out := withRoleAndKey(c, *in.Name, in.CloudWatchLogsRoleArn, in.KmsKeyId)
		if len(in.TagsList) > 0 {
			out = append(out, wire.Resource{ARN: out[0].ARN, Action: "cloudtrail:AddTags"})
		}
		return out
	case *cloudtrail.UpdateTrailRequest:
		return withRoleAndKey(c, *in.Name, in.CloudWatchLogsRoleArn, in.KmsKeyId)
	}
	return trails(c, kit.Members(in, "Name", "TrailName", "ResourceId", "ResourceIdList")...)
}

// withRoleAndKey returns a trail, followed by the permissions for the role and the key that it is given.
func withRoleAndKey(c *action.Call, trail string, role, key *string) []wire.Resource {
	out := trails(c, trail)
	if ptr.Val(role) != "" {
		out = append(out, kit.PassRole(*role, principal, out[0].ARN))
	}
	return append(out, kit.UseKey(c, ptr.Val(key), "cloudtrail", "GenerateDataKey")...)
}

// requireLogAccess returns an error unless the caller, or the role that the caller passes, may write the trail's stream
// in its log group. Delivery does not check again.
func (a *API) requireLogAccess(c *action.Call, t *model.Trail) error {
	stream := c.ARN("logs", "log-group:"+t.LogGroupName()+":log-stream:"+t.Account+"_CloudTrail_"+t.Region)
	needs := []wire.Resource{{ARN: stream, Action: "logs:CreateLogStream"}, {ARN: stream, Action: "logs:PutLogEvents"}}
	return a.env.RequireOfEither(c, principal, t.LogRole, trailARN(t), needs...)
}
