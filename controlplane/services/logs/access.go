package logs

import (
	"cmp"
	"reflect"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/arn"
)

// resources returns the group or stream of a request, and the role or key that it names. As at AWS, a group is
// authorized as its stream with an empty name, which the usual ARN in policies, ending in :*, matches.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	member := func(name string) string {
		if f := reflect.ValueOf(in).Elem().FieldByName(name); f.IsValid() && !f.IsNil() {
			return f.Elem().String()
		}
		return ""
	}
	name := nameIn(c, cmp.Or(member("LogGroupName"), member("LogGroupIdentifier"), member("ResourceArn")))
	group := c.ARN("logs", "log-group:"+name)
	if member("ResourceArn") != "" {
		return []wire.Resource{{ARN: group}}
	}
	out := []wire.Resource{{ARN: group + ":log-stream:" + member("LogStreamName")}}
	if create, ok := in.(*logs.CreateLogGroupRequest); ok && len(create.Tags) > 0 {
		out = append(out, wire.Resource{ARN: group, Action: "logs:TagResource"})
	}
	if role := member("RoleArn"); role != "" {
		out = append(out, kit.PassRole(role, "logs.amazonaws.com", group))
	}
	return append(out, kit.UseKey(c, member("KmsKeyId"), "logs", "DescribeKey")...)
}

// tagsOf implements kit.Service.Tags. A stream has the tags of its group.
func tagsOf(c *action.Call, a arn.ARN) model.Tags {
	name, _, _ := strings.Cut(nameIn(c, a.String()), ":")
	if g, err := groupNamed(c, &name); err == nil && strings.HasPrefix(a.String(), g.ARN()) {
		return g.Tags
	}
	return nil
}
