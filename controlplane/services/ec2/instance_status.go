package ec2

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerInstanceStatus(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeInstanceStatus"}, a.describeInstanceStatus)
}

var statusListing = &resource.Listing[*instanceRow]{
	Action:  "DescribeInstanceStatus",
	Kind:    resource.Instances.Kind,
	Rows:    instanceListing.Rows,
	Get:     instanceListing.Get,
	ID:      instanceListing.ID,
	Filters: statusFilters,
	Limits:  wire.PageLimits{Min: 5, Max: 1000, NotWithIDs: "instanceIds"},
}

var statusFilters = wire.FilterTable[*instanceRow]{Fields: map[string]instanceField{
	"availability-zone":            func(i *instanceRow) []string { return resource.StringValue(i.Zone) },
	"availability-zone-id":         func(i *instanceRow) []string { return resource.StringValue(model.ZoneID(i.Zone)) },
	"instance-state-code":          func(i *instanceRow) []string { return resource.IntValue(i.state.Code) },
	"instance-state-name":          func(i *instanceRow) []string { return resource.StringValue(i.state.Name) },
	"instance-status.reachability": func(i *instanceRow) []string { return resource.StringValue(reachability[instanceStatus(i)]) },
	"instance-status.status":       func(i *instanceRow) []string { return resource.StringValue(string(instanceStatus(i))) },
	"system-status.reachability":   func(i *instanceRow) []string { return resource.StringValue(reachability[systemStatus(i)]) },
	"system-status.status":         func(i *instanceRow) []string { return resource.StringValue(string(systemStatus(i))) },
	"operator.managed":             resource.ConstantValue[*instanceRow]("false"),
	"attached-ebs-status.status":   func(i *instanceRow) []string { return resource.StringValue(string(systemStatus(i))) },

	"event.code":                resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.StringValue(*e.Code) }),
	"event.description":         resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.StringValue(*e.Description) }),
	"event.instance-event-id":   resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.StringValue(*e.InstanceEventId) }),
	"event.not-after":           resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.TimeValue(ptr.Val(e.NotAfter)) }),
	"event.not-before":          resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.TimeValue(ptr.Val(e.NotBefore)) }),
	"event.not-before-deadline": resource.NoValue[*instanceRow],
	"operator.principal":        resource.NoValue[*instanceRow],
}}

// statusChecks returns the checks of an instance. EC2 shows them only while it is running.
func statusChecks(i *instanceRow) (system, instance model.Check) {
	if i.state != model.StateRunning {
		return lifecycle.StatusChecks(i.r, nil)
	}
	return lifecycle.StatusChecks(i.r, i.boot)
}

func systemStatus(i *instanceRow) model.Status {
	system, _ := statusChecks(i)
	return system.Status
}

func instanceStatus(i *instanceRow) model.Status {
	_, instance := statusChecks(i)
	return instance.Status
}

// reachability has the word for each status in a check's details. A check that is not applicable has no details.
var reachability = map[model.Status]string{
	model.StatusOK:           "passed",
	model.StatusImpaired:     "failed",
	model.StatusInitializing: "initializing",
	model.StatusUnknown:      "insufficient-data",
}

func (a *API) describeInstanceStatus(c *action.Call, in *gen.DescribeInstanceStatusRequest) (*gen.DescribeInstanceStatusResult, error) {
	wanted := func(i *instanceRow) bool { return ptr.Val(in.IncludeAllInstances) || i.state == model.StateRunning }
	rows, next, err := statusListing.Where(wanted).Page(c, in.InstanceIds, in.Filters, in.MaxResults, in.NextToken)
	rows = slices.DeleteFunc(rows, func(i *instanceRow) bool { return !wanted(i) }) // the request may have named them
	return &gen.DescribeInstanceStatusResult{InstanceStatuses: kit.Map(rows, toStatus), NextToken: next}, err
}

func toStatus(i *instanceRow) *gen.InstanceStatus {
	system, instance := statusChecks(i)
	return &gen.InstanceStatus{
		AvailabilityZone: &i.Zone, InstanceId: &i.ID, InstanceState: toState(i.state), Events: eventsOf(i),
		InstanceStatus: toStatusSummary(instance), SystemStatus: toStatusSummary(system),
	}
}

func toStatusSummary(check model.Check) *gen.InstanceStatusSummary {
	out := &gen.InstanceStatusSummary{Status: new(string(check.Status)), Details: []*gen.InstanceStatusDetails{}}
	if word, ok := reachability[check.Status]; ok {
		out.Details = append(out.Details, &gen.InstanceStatusDetails{
			Name: new("reachability"), Status: &word, ImpairedSince: resource.NonZeroTime(check.Since),
		})
	}
	return out
}
