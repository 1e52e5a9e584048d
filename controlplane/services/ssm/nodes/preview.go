package nodes

import (
	"encoding/json"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/selector"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxPreviewTargets is the API's limit on the targets of a request.
const maxPreviewTargets = 5

// SelectForAutomation returns the instances that a runbook with some Targets would run for now.
func SelectForAutomation(_ *kit.Env, c *action.Call, raw json.RawMessage) (selector.Selection, error) {
	_, out, err := selectInstances(c, raw)
	return out, err
}

// SelectForCommand returns the instances that the Targets of a command or an association match, and those that it would miss.
func SelectForCommand(env *kit.Env, c *action.Call, raw json.RawMessage) (selector.Selection, error) {
	run, out, err := selectInstances(c, raw)
	if err != nil {
		return out, err
	}
	return withMissed(env, c, out, selected(c, c.Owner(), run)), nil
}

// SelectForWindowCommand is SelectForCommand for the task of a maintenance window.
func SelectForWindowCommand(env *kit.Env, c *action.Call, raw json.RawMessage) (selector.Selection, error) {
	_, out, err := selectInstances(c, raw)
	if err != nil {
		return out, err
	}
	instances := kit.Map(out.Matched, func(r selector.Resource) string { return r.ID })
	return withMissed(env, c, out, managedAmong(c, instances, new(model.WindowTaskRun))), nil
}

func selectInstances(c *action.Call, raw json.RawMessage) (run model.RunRequest, out selector.Selection, err error) {
	run.Targets, err = selector.Decode[[]model.NodeTarget](raw)
	if err != nil {
		return run, out, err
	}
	if len(run.Targets) > maxPreviewTargets {
		return run, out, invalid("A request can have at most %d targets.", maxPreviewTargets)
	}
	if err := checkRun(run); err != nil {
		return run, out, err
	}

	out.Candidates = ownResources(c, matching(c, c.Owner(), nil))
	out.Matched = ownResources(c, matching(c, c.Owner(), run.Targets))
	return run, out, nil
}

// ownResources leaves out other accounts' instances, which a target can name by ID.
func ownResources(c *action.Call, instances []string) (out []selector.Resource) {
	for _, id := range instances {
		if i := ownInstance(c, c.Owner(), id); !terminated(i) {
			out = append(out, selector.Resource{ID: id, Tags: i.Tags})
		}
	}
	return out
}

// withMissed notes the matched instances that do not get a command, or whose guests do not answer.
func withMissed(env *kit.Env, c *action.Call, s selector.Selection, receivers []string) selector.Selection {
	answers := map[string]bool{}
	for _, id := range receivers {
		n := ptr.Val(ownNode(c, id))
		answers[id] = !n.LastPing.IsZero() && n.Problem == ""
	}

	seesNodes := env.Require(c, wire.Resource{ARN: "*", Action: "ssm:DescribeInstanceInformation"}) == nil
	for _, r := range s.Matched {
		switch {
		case lifecycle.State(c, ownInstance(c, c.Owner(), r.ID)) != model.StateRunning:
			s.Stopped = append(s.Stopped, r)
		case seesNodes && !answers[r.ID]:
			s.Unmanaged = append(s.Unmanaged, r)
		}
	}
	return s
}
