package ec2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// defaultVolumeType is the default type of the volumes that a launch creates.
const defaultVolumeType = "gp3"

func (a *API) registerVolumes(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeVolumes"}, a.describeVolumes)
	a.registerVolumeChanges(r)
	a.registerVolumeAttachments(r)
	a.revealMissingVolumes(r)
	a.registerVolumeModifications(r)
	a.registerVolumeStatus(r)
	a.registerRootTasks(r)
	a.registerEncryption(r)
}

var volumeListing = resource.Volumes.Listing("DescribeVolumes", wire.PageLimits{Min: 5, Max: 1000, NotWithIDs: "volumeSet"},
	resource.Fields[*model.Volume]{
		"attachment.attach-time": ifInstance(func(v *model.Volume) []string { return resource.TimeValue(v.Attached) }),
		"attachment.delete-on-termination": ifInstance(func(v *model.Volume) []string {
			return resource.BoolValue(v.DeleteOnTermination)
		}),
		"attachment.device":      ifInstance(func(v *model.Volume) []string { return resource.StringValue(v.Device) }),
		"attachment.instance-id": ifInstance(func(v *model.Volume) []string { return resource.StringValue(v.Instance) }),
		"attachment.status":      ifInstance(func(v *model.Volume) []string { return resource.StringValue(v.AttachmentState()) }),
		"availability-zone":      func(v *model.Volume) []string { return resource.StringValue(v.Zone) },
		"availability-zone-id":   func(v *model.Volume) []string { return resource.StringValue(model.ZoneID(v.Zone)) },
		"create-time":            func(v *model.Volume) []string { return resource.TimeValue(v.Created) },
		"encrypted":              func(v *model.Volume) []string { return resource.BoolValue(v.KMSKey != "") },
		"fast-restored":          func(*model.Volume) []string { return resource.BoolValue(false) },
		"multi-attach-enabled":   func(*model.Volume) []string { return resource.BoolValue(false) },
		"operator.managed":       func(*model.Volume) []string { return resource.BoolValue(false) },
		"operator.principal":     resource.NoValue[*model.Volume],
		"size":                   func(v *model.Volume) []string { return resource.IntValue(v.SizeGiB) },
		"snapshot-id":            func(v *model.Volume) []string { return resource.StringValue(v.SnapshotID) },
		"status":                 func(v *model.Volume) []string { return resource.StringValue(string(v.Shown())) },
		"volume-id":              func(v *model.Volume) []string { return resource.StringValue(v.ID) },
		"volume-type":            func(v *model.Volume) []string { return resource.StringValue(v.Type) },
	})

func ifInstance(get func(*model.Volume) []string) func(*model.Volume) []string {
	return resource.When(func(v *model.Volume) bool { return v.Instance != "" }, get)
}

func (a *API) describeVolumes(c *action.Call, in *gen.DescribeVolumesRequest) (*gen.DescribeVolumesResult, error) {
	rows, next, err := volumeListing.Page(c, in.VolumeIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeVolumesResult{Volumes: kit.Map(rows, toVolume), NextToken: next}, err
}

func toVolume(v *model.Volume) *gen.Volume {
	out := &gen.Volume{
		Attachments: []*gen.VolumeAttachment{}, AvailabilityZone: &v.Zone, CreateTime: &v.Created, Encrypted: new(v.KMSKey != ""), KmsKeyId: ptr.NonZero(v.KMSKey),
		Size: new(int64(v.SizeGiB)), SnapshotId: &v.SnapshotID, State: new(string(v.Shown())), VolumeId: &v.ID, Tags: resource.ToTags(v.Tags),
		VolumeType: &v.Type, MultiAttachEnabled: new(false),
	}
	out.AvailabilityZoneId = new(model.ZoneID(v.Zone))
	iops, throughput := v.Rates()
	out.Iops, out.Throughput = rate(iops), rate(throughput)
	if v.Instance != "" {
		out.Attachments = append(out.Attachments, toVolumeAttachment(v))
	}
	return out
}

func toVolumeAttachment(v *model.Volume) *gen.VolumeAttachment {
	return &gen.VolumeAttachment{
		AttachTime: &v.Attached, Device: &v.Device, InstanceId: &v.Instance, State: new(v.AttachmentState()),
		VolumeId: &v.ID, DeleteOnTermination: &v.DeleteOnTermination,
	}
}

// rate returns IOPS or a throughput for a response. EC2 omits a rate that the volume type does not have.
func rate(n int) *int64 { return ptr.NonZero(int64(n)) }
