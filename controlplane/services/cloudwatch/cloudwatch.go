// Package cloudwatch has the actions of Amazon CloudWatch: metrics, alarms and dashboards.
package cloudwatch

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/compute/reconcile"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/services/kit"
)

type api struct{ *kit.Env }

// New returns the service.
func New(env *kit.Env) kit.Service {
	alarms := &alarm.Evaluator{Metrics: env.Metrics, Actions: env.Alarms}
	return kit.Service{
		API: cloudwatch.Service, Register: (&api{env}).register,
		Loops: []reconcile.Loop{{Name: "alarm", Keys: alarms.Keys, Do: alarms.Do, Hint: alarms.Hint, Rarely: 3600, Workers: 4}},
	}
}

func (a *api) register(r *kit.Registry) {
	registerDashboards(r)
	a.registerMetrics(r)
	a.registerAlarms(r)
	addInstanceActions(r, a.Alarms)
	const tags = "tag"
	wire.Handle(r, wire.Spec{Service: "cloudwatch", Name: "TagResource", Mutates: true, Resource: tags, Partial: "of alarms alone"}, tagResource)
	wire.Handle(r, wire.Spec{Service: "cloudwatch", Name: "UntagResource", Mutates: true, Resource: tags, Partial: "of alarms alone"}, untagResource)
	wire.Handle(r, wire.Spec{Service: "cloudwatch", Name: "ListTagsForResource", Resource: tags, Partial: "of alarms alone"}, listTags)
	wire.Resources(r, "cloudwatch:TagResource", func(c *action.Call, in *cloudwatch.TagResourceInput) []wire.Resource {
		return alarmsNamed(c, nameIn(c, *in.ResourceARN))
	})
	wire.Resources(r, "cloudwatch:UntagResource", func(c *action.Call, in *cloudwatch.UntagResourceInput) []wire.Resource {
		return alarmsNamed(c, nameIn(c, *in.ResourceARN))
	})
	wire.Resources(r, "cloudwatch:ListTagsForResource", func(c *action.Call, in *cloudwatch.ListTagsForResourceInput) []wire.Resource {
		return alarmsNamed(c, nameIn(c, *in.ResourceARN))
	})
}
