package ec2

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// An ISO is an image with an empty root volume and a CD. Its Digest or SnapshotID holds the CD, so it is stored, shared, copied
// and backed up like any other image. See docs/adr/0189-an-iso-is-an-image-with-a-cd.md.

// isoRootGiB is the default size of the empty root volume.
const isoRootGiB = 20

// contentVolume returns a volume with an image's own content: its root volume, or the CD of an ISO.
func contentVolume(image *model.Image, device string) volumeSpec {
	return volumeSpec{
		device: device, deleteOnTermination: true, from: content{image.SnapshotID, image.Digest, sizeGiB(image)},
		shape: model.VolumeShape{Type: defaultVolumeType, SizeGiB: sizeGiB(image), IOPS: model.GP3IOPS, ThroughputMiB: model.GP3ThroughputMiB},
	}
}

// isoMappings moves an ISO's snapshot from the mapping of its root to a mapping of the first CD drive.
func isoMappings(root *gen.BlockDeviceMapping, image *model.Image) []*gen.BlockDeviceMapping {
	cd := contentVolume(image, model.CDDevices[0])
	root.Ebs.SnapshotId, root.Ebs.Encrypted = nil, new(false)
	return []*gen.BlockDeviceMapping{root, {DeviceName: &cd.device, Ebs: &gen.EbsBlockDevice{
		DeleteOnTermination: &cd.deleteOnTermination, SnapshotId: &image.SnapshotID, VolumeSize: new(int64(cd.shape.SizeGiB)),
		VolumeType: &cd.shape.Type, Iops: rate(cd.shape.IOPS), Throughput: rate(cd.shape.ThroughputMiB), Encrypted: &image.Encrypted,
	}}}
}

// isoAsRoot recognizes a RegisterImage request with the mappings of an ISO: a snapshot in the first CD drive, and none for the
// root. It returns that request with the snapshot moved to the root's mapping. It returns any other request unchanged.
func isoAsRoot(in *gen.RegisterImageRequest) (out *gen.RegisterImageRequest, iso bool) {
	device := cmp.Or(ptr.Val(in.RootDeviceName), "/dev/xvda")
	root := rootMapping(in.BlockDeviceMappings, device, nil)
	at := slices.IndexFunc(in.BlockDeviceMappings, func(m *gen.BlockDeviceMapping) bool {
		return m != nil && ptr.Val(m.DeviceName) == model.CDDevices[0] && m.Ebs != nil && ptr.Val(m.Ebs.SnapshotId) != ""
	})
	ebs := ptr.Val(ptr.Val(root).Ebs)
	if at < 0 || ptr.Val(ebs.SnapshotId) != "" {
		return in, false
	}
	cd, next := in.BlockDeviceMappings[at], *in
	ebs.SnapshotId = cd.Ebs.SnapshotId
	next.BlockDeviceMappings = append(
		slices.DeleteFunc(slices.Clone(in.BlockDeviceMappings), func(m *gen.BlockDeviceMapping) bool { return m == cd || (m == root && m != nil) }),
		&gen.BlockDeviceMapping{DeviceName: &device, Ebs: &ebs})
	return &next, true
}

// registerHardware gives a registered image the hardware set of the image that has its content, and makes it an ISO if the
// request or the content says so. It returns the settings of the root volume, without the snapshot of an ISO.
func registerHardware(c *action.Call, image, base *model.Image, iso bool, root *gen.EbsBlockDevice) (*gen.EbsBlockDevice, error) {
	switch image.ISO = iso || base.ISO; {
	case base.ID != "" && base.Platform == image.Platform:
		image.Hardware = model.StoredHardware(base.HardwareSet())
	case image.ISO:
		image.Hardware = model.HardwareCompatible
	}
	takes := func(d model.ImageDevice) bool { return d.Device == model.CDDevices[0] }
	switch {
	case model.IsCDDevice(image.RootDevice):
		return nil, apierr.New("InvalidBlockDeviceMapping", "The CD drive '%s' cannot be the root device.", image.RootDevice)
	case !image.ISO:
		return root, checkHardwareTags(c, image.Arch, image.Tags)
	case !c.Knows(schema.Peripherals):
		return nil, store.ErrUpgrading
	case slices.ContainsFunc(image.Devices, takes):
		return nil, apierr.New("InvalidBlockDeviceMapping", "The ISO itself is in '%s'. Use '%s' for a second CD.", model.CDDevices[0], model.CDDevices[1])
	}
	empty := *root
	empty.SnapshotId = nil
	return &empty, checkHardwareTags(c, image.Arch, image.Tags)
}
