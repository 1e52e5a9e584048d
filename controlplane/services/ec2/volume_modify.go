package ec2

import (
	"cmp"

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

func (a *API) registerVolumeModifications(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "ModifyVolume", Resource: "volume", Mutates: true, Partial: "no Multi-Attach"}, a.modifyVolume)
	wire.Check(r, "ModifyVolume", checkModifyVolume)
	wire.Handle(r, wire.Spec{Name: "DescribeVolumesModifications"}, a.describeVolumesModifications)
}

func checkModifyVolume(in *gen.ModifyVolumeRequest) error {
	switch {
	case ptr.Val(in.MultiAttachEnabled):
		return noMultiAttach()
	case in.Size == nil && in.VolumeType == nil && in.Iops == nil && in.Throughput == nil && in.MultiAttachEnabled == nil:
		return apierr.New("MissingParameter", "The request must contain the parameter size, volumeType, iops, throughput or multiAttachEnabled")
	}
	return nil
}

func (a *API) modifyVolume(c *action.Call, in *gen.ModifyVolumeRequest) (*gen.ModifyVolumeResult, error) {
	if !c.Knows(schema.Volumes) {
		return nil, store.ErrUpgrading
	}
	v, err := resource.Volumes.Require(c, ptr.Val(in.VolumeId))
	if err != nil {
		return nil, err
	}
	size := ptr.Or(in.Size, int64(v.SizeGiB))
	switch {
	case v.State != model.VolumeInUse && v.State != model.VolumeAvailable:
		return nil, apierr.New("IncorrectState", "Volume '%s' is '%s'. Only volumes that are 'available' or 'in-use' can be modified.", v.ID, v.State)
	case v.IsCD():
		return nil, apierr.New("IncorrectState", "Volume '%s' is in a CD drive. Detach it before you modify it.", v.ID)
	case v.Change.Running() || v.PoolMove.Running:
		return nil, apierr.New("IncorrectModificationState", "Cannot modify volume '%s' while it is being modified.", v.ID)
	case size < int64(v.SizeGiB):
		return nil, apierr.New("InvalidParameterValue", "New size cannot be smaller than existing size: volume '%s' has %dGiB.", v.ID, v.SizeGiB)
	}
	shape, err := modifiedShape(v, size, in)
	if err != nil {
		return nil, err
	}
	if i := store.Instances.Get(c, v.Instance); i != nil && i.RootVolume == v.ID && !volumeTypes[shape.Type].boots {
		return nil, apierr.New("InvalidParameterValue", "Volume type %s cannot be used as a boot volume.", shape.Type)
	}
	if h := store.Hosts.Get(c, v.Host); h != nil && h.Disks == 0 && shape.SizeGiB > v.SizeGiB {
		return nil, apierr.New("UnsupportedOperation",
			"The host of volume '%s' runs an older release that cannot resize volumes. Ask the operator to upgrade the host.", v.ID)
	}
	if err := resource.CheckNotHibernated(c, v.Instance); err != nil && shape.SizeGiB > v.SizeGiB {
		return nil, err
	}
	if err := a.moreGiB(c, v.Shape(), shape); err != nil {
		return nil, err
	}
	next := *v
	setShape(&next, shape)
	changed, err := lifecycle.ModifyVolume(c.Tx, v, next, a.deps.Placement)
	if err != nil {
		return nil, err
	}
	out := toModification(changed)
	out.ModificationState, out.Progress, out.EndTime = new(gen.VolumeModificationStateModifying), new(int64(0)), nil
	return &gen.ModifyVolumeResult{VolumeModification: out}, nil
}

// modifiedShape returns a volume's shape with a request's changes. IOPS and throughput that the request omits are kept
// if the new type supports them.
func modifiedShape(v *model.Volume, size int64, in *gen.ModifyVolumeRequest) (model.VolumeShape, error) {
	kind, rates := ptr.Or(in.VolumeType, v.Type), shapeRequest{in.Iops, in.Throughput}
	if t := volumeTypes[kind]; kind == v.Type || (t.required && volumeTypes[v.Type].required) {
		iops, throughput := v.Rates()
		if t.maxIOPS > 0 {
			rates.iops = cmp.Or(rates.iops, rate(iops))
		}
		if t.throughput {
			rates.throughput = cmp.Or(rates.throughput, rate(throughput))
		}
	}
	return shapeOf(kind, size, rates)
}

// ofChange builds a filter on a volume's last modification.
func ofChange[T int | string](get func(model.VolumeChange) T) func(*model.Volume) []string {
	return func(v *model.Volume) []string {
		switch x := any(get(v.Change)).(type) {
		case string:
			return resource.StringValue(x)
		case int:
			if x > 0 {
				return resource.IntValue(x)
			}
		}
		return nil
	}
}

var modificationFilters = resource.Fields[*model.Volume]{
	"modification-state":         func(v *model.Volume) []string { return resource.StringValue(v.ChangeState()) },
	"original-iops":              ofChange(func(c model.VolumeChange) int { return c.From.IOPS }),
	"original-size":              ofChange(func(c model.VolumeChange) int { return c.From.SizeGiB }),
	"original-volume-type":       ofChange(func(c model.VolumeChange) string { return c.From.Type }),
	"originalMultiAttachEnabled": resource.ConstantValue[*model.Volume]("false"),
	"start-time":                 func(v *model.Volume) []string { return resource.TimeValue(v.Change.Begun) },
	"target-iops":                ofChange(func(c model.VolumeChange) int { return c.To.IOPS }),
	"target-size":                ofChange(func(c model.VolumeChange) int { return c.To.SizeGiB }),
	"target-volume-type":         ofChange(func(c model.VolumeChange) string { return c.To.Type }),
	"targetMultiAttachEnabled":   resource.ConstantValue[*model.Volume]("false"),
	"volume-id":                  func(v *model.Volume) []string { return resource.StringValue(v.ID) },
}

// modificationListing skips the volumes that were never modified.
var modificationListing = resource.Volumes.Listing("DescribeVolumesModifications", wire.PageLimits{Min: 1, Max: 500}, modificationFilters).
	WithoutTagFilters().Where(func(v *model.Volume) bool { return !v.Change.Begun.IsZero() })

func (a *API) describeVolumesModifications(c *action.Call, in *gen.DescribeVolumesModificationsRequest) (*gen.DescribeVolumesModificationsResult, error) {
	for _, id := range in.VolumeIds {
		v, err := resource.Volumes.Require(c, id)
		if err != nil {
			return nil, err
		}
		if v.Change.Begun.IsZero() {
			return nil, apierr.New("InvalidVolumeModification.NotFound", "Modification for volume '%s' does not exist.", v.ID)
		}
	}
	rows, next, err := modificationListing.Page(c, in.VolumeIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeVolumesModificationsResult{VolumesModifications: kit.Map(rows, toModification), NextToken: next}, err
}

func toModification(v *model.Volume) *gen.VolumeModification {
	from, to := v.Change.From, v.Change.To
	out := &gen.VolumeModification{
		VolumeId: &v.ID, ModificationState: new(v.ChangeState()), Progress: new(int64(0)), StartTime: &v.Change.Begun,
		OriginalSize: new(int64(from.SizeGiB)), OriginalVolumeType: &from.Type, OriginalIops: rate(from.IOPS), OriginalThroughput: rate(from.ThroughputMiB), OriginalMultiAttachEnabled: no,
		TargetSize: new(int64(to.SizeGiB)), TargetVolumeType: &to.Type, TargetIops: rate(to.IOPS), TargetThroughput: rate(to.ThroughputMiB), TargetMultiAttachEnabled: no,
	}
	switch v.ChangeState() {
	case model.ChangeOptimizing:
		out.Progress = new(int64(v.PoolMove.Percent))
	case model.ChangeCompleted:
		out.Progress, out.EndTime = new(int64(100)), &v.Change.Ended
	case model.ChangeFailed:
		out.EndTime = &v.Change.Ended
		out.StatusMessage = new("The volume has its new type and size, but could not move to the pool " + v.PoolMove.To + ": " + v.PoolMove.Failure)
	}
	return out
}
