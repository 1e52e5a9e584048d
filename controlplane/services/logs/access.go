package logs

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/arn"
)

// resources returns the group or stream of a request, and the role or key that it names. As at AWS, a group is
// authorized as its stream with an empty name, which the usual ARN in policies, ending in :*, matches.
func resources(c *action.Call, operation string, in wire.Input) []wire.Resource {
	if strings.Contains(operation, "QueryDefinition") {
		return nil
	}
	name := nameIn(c, kit.Member(in, "LogGroupName", "LogGroupIdentifier", "ResourceIdentifier", "ResourceArn"))
	group := c.ARN("logs", "log-group:"+name)
	if kit.Member(in, "ResourceArn") != "" {
		return []wire.Resource{{ARN: group}}
	}
	out := []wire.Resource{{ARN: group + ":log-stream:" + kit.Member(in, "LogStreamName")}}
	if create, ok := in.(*logs.CreateLogGroupRequest); ok && len(create.Tags) > 0 {
		out = append(out, wire.Resource{ARN: group, Action: "logs:TagResource"})
	}
	if role := kit.Member(in, "RoleArn"); role != "" {
		out = append(out, kit.PassRole(role, "logs.amazonaws.com", group))
	}
	return append(out, kit.UseKey(c, kit.Member(in, "KmsKeyId"), "logs", "DescribeKey")...)
}

// tagsOf implements kit.Service.Tags. A stream has the tags of its group.
func tagsOf(c *action.Call, a arn.ARN) model.Tags {
	name, _, _ := strings.Cut(nameIn(c, a.String()), ":")
	if g, err := groupNamed(c, &name); err == nil && strings.HasPrefix(a.String(), g.ARN()) {
		return g.Tags
	}
	return nil
}
