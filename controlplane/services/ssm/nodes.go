package ssm

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/controlplane/services/ssm/nodes"
)

const taggedKinds = "parameters, documents, associations, maintenance windows and automations"

// With returns the constructor of the whole service. quotas replace the default values of quotas, by name. lines
// receives the output of commands that ask for CloudWatch Logs, and may be nil.
func With(quotas map[string]int, lines *logs.Writer) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service { return nodes.Extend(New(env), env, quotas, lines) }
}

// tagActions returns the tag actions for any ResourceType.
func tagActions(kind string) kit.TagActions {
	if t, ok := nodes.Taggable[kind]; ok {
		return t
	}
	return taggable(kind)
}

// allResources returns the resources of any request of the service.
func allResources(c *action.Call, name string, in wire.Input) []wire.Resource {
	if strings.Contains(name, "MaintenanceWindow") {
		return nodes.WindowResources(c, in)
	}
	kind := kit.Member(in, "ResourceType")
	if strings.Contains(name, "Parameter") || (kind != "" && nodes.Taggable[kind] == nil) {
		return resources(c, name, in)
	}
	return nodes.Resources(c, in)
}
