// Package cloudwatch has the actions of Amazon CloudWatch: metrics, alarms and dashboards.
package cloudwatch

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
)

// Deps is what the actions need besides the store.
type Deps struct {
	// Actions are what alarms may do. Register adds EC2's.
	Actions *alarm.Actions
	// Metrics keeps samples; nil is for tests that have none.
	Metrics metric.Store
}

type api struct{ Deps }

// Register adds the actions to a registry.
func Register(r *wire.Registry[*action.Call], deps Deps) {
	r.Add(cloudwatch.Service)
	a := &api{deps}
	registerDashboards(r)
	a.registerMetrics(r)
	a.registerAlarms(r)
	addInstanceActions(r, deps.Actions)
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
