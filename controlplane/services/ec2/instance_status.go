package ec2

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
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
	"instance-status.reachability": func(i *instanceRow) []string { return resource.StringValue(instanceCheck(i).reachability) },
	"instance-status.status":       func(i *instanceRow) []string { return resource.StringValue(instanceCheck(i).status) },
	"system-status.reachability":   func(i *instanceRow) []string { return resource.StringValue(systemCheck(i).reachability) },
	"system-status.status":         func(i *instanceRow) []string { return resource.StringValue(systemCheck(i).status) },
	"operator.managed":             resource.ConstantValue[*instanceRow]("false"),
	"attached-ebs-status.status":   func(i *instanceRow) []string { return resource.StringValue(systemCheck(i).status) },

	"event.code":                resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.StringValue(*e.Code) }),
	"event.description":         resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.StringValue(*e.Description) }),
	"event.instance-event-id":   resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.StringValue(*e.InstanceEventId) }),
	"event.not-after":           resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.TimeValue(ptr.Val(e.NotAfter)) }),
	"event.not-before":          resource.Each(eventsOf, func(e *gen.InstanceStatusEvent) []string { return resource.TimeValue(ptr.Val(e.NotBefore)) }),
	"event.not-before-deadline": resource.NoValue[*instanceRow],
	"operator.principal":        resource.NoValue[*instanceRow],
}}

// check is the outcome of one of EC2's status checks.
type check struct {
	status       string // ok, impaired, insufficient-data, not-applicable
	reachability string // passed, failed, insufficient-data; empty if not applicable
	since        time.Time
}

var (
	checkPassed   = check{status: "ok", reachability: "passed"}
	checkUnknown  = check{status: "insufficient-data", reachability: "insufficient-data"}
	notApplicable = check{status: "not-applicable"}
)

// systemCheck says whether the instance's host answers.
func systemCheck(i *instanceRow) check {
	if i.state != model.StateRunning {
		return notApplicable
	}
	h := store.Hosts.Get(i.r, i.boot.Host)
	switch {
	case h == nil:
		return checkUnknown
	case !h.Up:
		return check{status: "impaired", reachability: "failed", since: h.UpChanged}
	}
	return checkPassed
}

// instanceCheck says whether the guest runs and has what it needs, as far as its host knows.
func instanceCheck(i *instanceRow) check {
	switch s := systemCheck(i); {
	case s.status == "ok" && i.boot.Impaired != "":
		return check{status: "impaired", reachability: "failed", since: i.boot.ImpairedSince}
	case s.status == "ok" && i.boot.Phase < model.PhaseRunning:
		return check{status: "initializing", reachability: "initializing"} // it is started again
	case s.status != "impaired":
		return s
	}
	return checkUnknown // the host that would know does not answer
}

func (a *API) describeInstanceStatus(c *action.Call, in *gen.DescribeInstanceStatusRequest) (*gen.DescribeInstanceStatusResult, error) {
	wanted := func(i *instanceRow) bool { return ptr.Val(in.IncludeAllInstances) || i.state == model.StateRunning }
	rows, next, err := statusListing.Where(wanted).Page(c, in.InstanceIds, in.Filters, in.MaxResults, in.NextToken)
	rows = slices.DeleteFunc(rows, func(i *instanceRow) bool { return !wanted(i) }) // the request may have named them
	return &gen.DescribeInstanceStatusResult{InstanceStatuses: kit.Map(rows, toStatus), NextToken: next}, err
}

func toStatus(i *instanceRow) *gen.InstanceStatus {
	return &gen.InstanceStatus{
		AvailabilityZone: &i.Zone, InstanceId: &i.ID, InstanceState: toState(i.state), Events: eventsOf(i),
		InstanceStatus: instanceCheck(i).shown(), SystemStatus: systemCheck(i).shown(),
	}
}

func (k check) shown() *gen.InstanceStatusSummary {
	out := &gen.InstanceStatusSummary{Status: &k.status, Details: []*gen.InstanceStatusDetails{}}
	if k.reachability == "" {
		return out
	}
	d := &gen.InstanceStatusDetails{Name: new("reachability"), Status: &k.reachability}
	d.ImpairedSince = resource.NonZeroTime(k.since)
	out.Details = append(out.Details, d)
	return out
}
