// Package cloudwatch has the actions of Amazon CloudWatch: metrics, alarms and dashboards.
package cloudwatch

import (
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

type api struct{ *kit.Env }

// New returns the service.
func New(env *kit.Env) kit.Service {
	a := &api{env}
	a.addInstanceActions()
	alarms := &alarm.Evaluator{Metrics: env.Metrics, Actions: env.Alarms}
	return kit.Service{
		API: cloudwatch.Service, Register: a.register, Tags: tagsOf, TagIndex: tagIndex, UnsetKeys: unsetKeys, Findings: a.findings,
		Problems: problem.Join(alarmProblems, kit.FindingProblems(alarmCannotAct, a.findings)),
		Loops: []reconcile.Loop{{Name: "alarm", Keys: alarms.Keys, Do: alarms.Do, Hint: alarms.Hint, Interval: time.Hour, Workers: 4,
			Account: store.Alarms.Account}},
		ResourceMembers: map[string]string{"DashboardName": "AWS::CloudWatch::Dashboard"},
		Reading: kit.Reading{
			ReadOnly: []string{"Describe*", "Get*", "List*"},
			Audit:    []string{"Describe*"},
			ViewOnly: []string{"Describe*", "List*"},
		},
	}
}

func (a *api) register(r *kit.Registry) {
	registerDashboards(r)
	a.registerMetrics(r)
	a.registerAlarms(r)
	a.registerDetectors(r)
	registerTags(r)
	r.ResourcesOf(cloudwatch.Service.Name, resources)
}

func pager(most int64) kit.Pager {
	return kit.Pager{Max: most, Invalid: "InvalidParameterValue", BadToken: "InvalidNextToken"}
}
