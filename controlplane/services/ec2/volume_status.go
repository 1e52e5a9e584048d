package ec2

import (
	"iter"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerVolumeStatus(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeVolumeStatus"}, a.describeVolumeStatus)
	wire.Handle(r, wire.Spec{Name: "DescribeVolumeAttribute", Resource: "volume"}, a.describeVolumeAttribute)
	wire.Handle(r, wire.Spec{Name: "ModifyVolumeAttribute", Resource: "volume", Mutates: true}, a.modifyVolumeAttribute)
	wire.Handle(r, wire.Spec{Name: "EnableVolumeIO", Resource: "volume", Mutates: true}, a.enableVolumeIO)
}

// volumeCheck is one of the checks that a volume's status is made of.
type volumeCheck struct{ name, status string }

// volumeChecks returns a volume's status checks. EC2 reports I/O performance only for types with provisioned IOPS, and
// Mica never reports it.
func volumeChecks(v *model.Volume) []volumeCheck {
	io := "passed"
	if v.Fault != "" {
		io = "failed"
	}
	out := []volumeCheck{{gen.VolumeStatusNameIoEnabled, io}, {gen.VolumeStatusNameIoPerformance, "not-applicable"}}
	if v.Source() == "" {
		return out
	}
	if v.Loading {
		return append(out, volumeCheck{initializationState, "initializing"})
	}
	return append(out, volumeCheck{initializationState, "completed"})
}

// initializationState is the check that reports whether a volume's snapshot has been fully copied to its host.
const initializationState = "initialization-state"

func volumeHealth(v *model.Volume) string {
	if v.Fault != "" {
		return gen.VolumeStatusInfoStatusImpaired
	}
	return gen.VolumeStatusInfoStatusOk
}

// faultEvent is EC2's event type for a volume fault.
const faultEvent = "io-enabled"

// eventOf builds a filter on a volume's event. The event exists only while the volume has a fault.
func eventOf(get func(*model.Volume) []string) func(*model.Volume) []string {
	return resource.When(func(v *model.Volume) bool { return v.Fault != "" }, get)
}

var volumeStatusListing = resource.Volumes.Listing("DescribeVolumeStatus", wire.PageLimits{Min: 5, Max: 1000, NotWithIDs: "volumeSet"},
	resource.Fields[*model.Volume]{
		"action.code":                  resource.NoValue[*model.Volume],
		"action.description":           resource.NoValue[*model.Volume],
		"action.event-id":              resource.NoValue[*model.Volume],
		"availability-zone":            func(v *model.Volume) []string { return resource.StringValue(v.Zone) },
		"availability-zone-id":         func(v *model.Volume) []string { return resource.StringValue(model.ZoneID(v.Zone)) },
		"event.description":            eventOf(func(v *model.Volume) []string { return resource.StringValue(v.Fault) }),
		"event.event-id":               resource.NoValue[*model.Volume],
		"event.event-type":             eventOf(resource.ConstantValue[*model.Volume](faultEvent)),
		"event.not-after":              resource.NoValue[*model.Volume],
		"event.not-before":             resource.NoValue[*model.Volume],
		"volume-status.details-name":   resource.Each(volumeChecks, func(c volumeCheck) []string { return resource.StringValue(c.name) }),
		"volume-status.details-status": resource.Each(volumeChecks, func(c volumeCheck) []string { return resource.StringValue(c.status) }),
		"volume-status.status":         func(v *model.Volume) []string { return resource.StringValue(volumeHealth(v)) },
	}).WithoutTagFilters()

func (a *API) describeVolumeStatus(c *action.Call, in *gen.DescribeVolumeStatusRequest) (*gen.DescribeVolumeStatusResult, error) {
	rows, next, err := withCephOutage(c, *volumeStatusListing).Page(c, in.VolumeIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeVolumeStatusResult{VolumeStatuses: kit.Map(rows, toVolumeStatus), NextToken: next}, err
}

// withCephOutage marks the volumes of an unavailable Ceph cluster as faulty. Their hosts report no fault, because their
// I/O only blocks.
func withCephOutage(c *action.Call, l resource.Listing[*model.Volume]) *resource.Listing[*model.Volume] {
	storage, reason := lifecycle.CephOutage(c)
	if reason == "" {
		return &l
	}
	mark := func(v *model.Volume) *model.Volume {
		if v.Fault != "" || ptr.Val(store.Hosts.Get(c, v.Holder())).Storage != storage {
			return v
		}
		marked := *v
		marked.Fault = "reads and writes may wait, because " + reason
		return &marked
	}

	from, get := l.From, l.Get
	l.From = func(c *action.Call, id string) iter.Seq[*model.Volume] { return resource.MapSeq(from(c, id), mark) }
	l.Get = func(c *action.Call, id string) (*model.Volume, bool) {
		if v, ok := get(c, id); ok {
			return mark(v), true
		}
		return nil, false
	}
	return &l
}

func toVolumeStatus(v *model.Volume) *gen.VolumeStatusItem {
	out := &gen.VolumeStatusItem{
		VolumeId: &v.ID, AvailabilityZone: &v.Zone, Actions: []*gen.VolumeStatusAction{}, Events: []*gen.VolumeStatusEvent{},
		AttachmentStatuses: []*gen.VolumeStatusAttachmentStatus{}, VolumeStatus: &gen.VolumeStatusInfo{Status: new(volumeHealth(v))},
	}
	if v.Source() != "" {
		progress := int64(100)
		if v.Loading {
			progress = int64(v.Loaded)
		}
		out.InitializationStatusDetails = &gen.InitializationStatusDetails{InitializationType: new("default"), Progress: &progress}
	}
	for _, check := range volumeChecks(v) {
		out.VolumeStatus.Details = append(out.VolumeStatus.Details, &gen.VolumeStatusDetails{Name: &check.name, Status: &check.status})
	}
	if v.Fault != "" {
		out.Events = append(out.Events, &gen.VolumeStatusEvent{EventType: new(faultEvent), Description: &v.Fault, InstanceId: ptr.NonZero(v.Instance)})
	}
	return out
}

func (a *API) describeVolumeAttribute(c *action.Call, in *gen.DescribeVolumeAttributeRequest) (*gen.DescribeVolumeAttributeResult, error) {
	v, err := resource.Volumes.Require(c, ptr.Val(in.VolumeId))
	if err != nil {
		return nil, err
	}
	out := &gen.DescribeVolumeAttributeResult{VolumeId: &v.ID}
	switch *in.Attribute {
	case gen.VolumeAttributeNameAutoEnableIO:
		out.AutoEnableIO = &gen.AttributeBooleanValue{Value: &v.AutoEnableIO}
	case gen.VolumeAttributeNameProductCodes:
		out.ProductCodes = []*gen.ProductCode{}
	default:
		return nil, noAttribute(*in.Attribute)
	}
	return out, nil
}

func (a *API) modifyVolumeAttribute(c *action.Call, in *gen.ModifyVolumeAttributeRequest) (*gen.ModifyVolumeAttributeResult, error) {
	v, err := resource.Volumes.Require(c, ptr.Val(in.VolumeId))
	switch {
	case err != nil:
		return nil, err
	case in.AutoEnableIO == nil || in.AutoEnableIO.Value == nil:
		return nil, apierr.New("InvalidParameterCombination", "No attributes specified.")
	case !c.Knows(schema.Volumes):
		return nil, store.ErrUpgrading
	}
	next := *v
	next.AutoEnableIO = *in.AutoEnableIO.Value
	return &gen.ModifyVolumeAttributeResult{}, store.Volumes.Put(c.Tx, &next)
}

// enableVolumeIO has nothing to do: no volume's I/O is ever turned off.
func (a *API) enableVolumeIO(c *action.Call, in *gen.EnableVolumeIORequest) (*gen.EnableVolumeIOResult, error) {
	_, err := resource.Volumes.Require(c, ptr.Val(in.VolumeId))
	return &gen.EnableVolumeIOResult{}, err
}
