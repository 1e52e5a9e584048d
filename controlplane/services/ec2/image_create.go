package ec2

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerCreateImage(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateImage", Resource: "+image +snapshot instance", Mutates: true}, a.createImage)
	wire.Check(r, "CreateImage", checkCreateImage)
	wire.Awaits(r, "CreateImage", func(c *action.Call, made string) bool {
		i := store.Images.Get(c, made)
		if i == nil {
			return true
		}
		s := store.Snapshots.Get(c, i.SnapshotID)
		return s == nil || s.Rebooted || allBegun(c, s.ID) // if the guest reboots, the snapshot is taken during the reboot
	})
}

func checkCreateImage(in *gen.CreateImageRequest) error {
	if in.InstanceId == nil {
		return resource.MissingParameter("instanceId")
	}
	if in.Name == nil {
		return resource.MissingParameter("name")
	}
	if err := checkImageName(*in.Name); err != nil {
		return err
	}
	return cmp.Or(checkMappings(in.BlockDeviceMappings), resource.CheckTagSpecs(in.TagSpecifications, "image", "snapshot"))
}

// createImage creates an image from all of an instance's volumes at the same point in time. Unless NoReboot is set, the
// instance is rebooted, because its file systems are consistent while it is shut down.
func (a *API) createImage(c *action.Call, in *gen.CreateImageRequest) (*gen.CreateImageResult, error) {
	if err := checkCreateImage(in); err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "image", "snapshot")
	if err != nil {
		return nil, err
	}
	i, err := resource.Instances.Require(c, *in.InstanceId)
	if err != nil {
		return nil, err
	}
	state := lifecycle.State(c, i)
	if state != model.StateRunning && state != model.StateStopped {
		return nil, apierr.New("IncorrectState", "The instance '%s' is %s. It must be 'running' or 'stopped' to create an image.", i.ID, state.Name)
	}
	if err := imageNameIsFree(c, *in.Name); err != nil {
		return nil, err
	}
	v := store.Volumes.Get(c, i.RootVolume)
	if v == nil {
		return nil, apierr.New("IncorrectState", "The instance '%s' has no root volume.", i.ID)
	}
	image := imageOf(c, i, v)
	image.ID, image.Owned, image.Name, image.Description, image.Tags = ids.New(ids.Image), c.Owner(), *in.Name, ptr.Val(in.Description), tags["image"].Clone()
	if err := checkHardwareTags(c, image.Arch, image.Tags); err != nil {
		return nil, err
	}
	reboot := state == model.StateRunning && !ptr.Val(in.NoReboot)
	of := imageMaker{api: a, c: c, image: image, snapshot: model.Snapshot{
		Description: "Created by CreateImage(" + i.ID + ") for " + image.ID, Tags: tags["snapshot"], Rebooted: reboot, Moment: ids.New(ids.Snapshot),
	}}
	if err := of.volumes(i, v, in.BlockDeviceMappings); err != nil {
		return nil, err
	}
	if reboot {
		next := *i
		next.RebootCount++
		if err := store.Instances.Put(c.Tx, &next); err != nil {
			return nil, err
		}
	}
	c.Made = image.ID
	return &gen.CreateImageResult{ImageId: &image.ID}, store.Images.Put(c.Tx, image)
}

// imageOf describes an instance's content, as far as its own image does. The host replaces the UEFI variables with the
// instance's when it completes the root's snapshot.
func imageOf(c *action.Call, i *model.Instance, v *model.Volume) *model.Image {
	out := &model.Image{
		VirtualBytes: int64(v.SizeGiB) << 30, Arch: i.Arch, RootDevice: i.RootDevice, BootMode: defaultBootMode(i.Arch), ENASupport: true,
		State: lifecycle.ImagePending, Created: c.Now(), OfInstance: i.ID, Platform: i.Platform,
	}
	if base := store.Images.Get(c, i.ImageID); base != nil {
		out.BootMode, out.SecureBoot, out.TPM, out.IMDSSupport = base.BootMode, base.SecureBoot, base.TPM, base.IMDSSupport
		out.UefiData = base.UefiData
		if base.ISO { // the system was installed for one kind of firmware
			out.BootMode = currentBootMode(i)
		}
	} else { // it was adopted, and the state does not know its image
		out.BootMode, out.SecureBoot, out.TPM = currentBootMode(i), slices.Contains(i.Firmware, model.FirmwareSecureBoot), ptr.Val(tpmSupport(i))
	}
	out.Hardware, out.Requirements = model.StoredHardware(i.HardwareSet()), lifecycle.Requirements(i).String()
	return out
}

// imageMaker gives an image the snapshots of an instance's volumes.
type imageMaker struct {
	api      *API
	c        *action.Call
	image    *model.Image
	snapshot model.Snapshot // the fields that all of the snapshots share
}

func (m *imageMaker) of(v *model.Volume) (*model.Snapshot, error) {
	s := m.snapshot
	s.Tags = s.Tags.Clone()
	return beginSnapshot(m.c, v, s)
}

// volumes snapshots all volumes except CDs and those that the mappings omit. It applies the mappings' settings, and
// includes the volumes that the mappings add.
func (m *imageMaker) volumes(i *model.Instance, root *model.Volume, mappings []*gen.BlockDeviceMapping) error {
	said := map[string]*gen.BlockDeviceMapping{}
	for _, x := range mappings {
		said[attachmentPoint(*x.DeviceName)] = x
	}
	data := slices.DeleteFunc(lifecycle.DataVolumes(m.c, i), (*model.Volume).IsCD)
	ofRoot := rootMapping(mappings, i.RootDevice, kit.Map(data, func(v *model.Volume) string { return v.Device }))
	sizes := []int{root.SizeGiB}
	for _, v := range data {
		if x := said[attachmentPoint(v.Device)]; x == nil || x.NoDevice == nil {
			sizes = append(sizes, v.SizeGiB)
		}
	}
	if err := m.api.moreSnapshots(m.c, sizes...); err != nil {
		return err
	}
	if err := m.root(root, ofRoot); err != nil {
		return err
	}
	if ofRoot != nil {
		delete(said, attachmentPoint(*ofRoot.DeviceName))
	}
	for _, v := range data {
		x := said[attachmentPoint(v.Device)]
		delete(said, attachmentPoint(v.Device))
		if x != nil && x.NoDevice != nil {
			continue
		}
		s, err := m.of(v)
		if err != nil {
			return err
		}
		spec := volumeSpec{device: v.Device, shape: v.Shape(), deleteOnTermination: v.DeleteOnTermination, from: content{snapshot: s.ID, sizeGiB: v.SizeGiB}}
		if x != nil && x.Ebs != nil {
			if x.Ebs.SnapshotId != nil {
				return apierr.New("InvalidBlockDeviceMapping",
					"You cannot specify a snapshot for the device '%s', because the image uses a new snapshot of the attached volume.", v.Device)
			}
			if err := spec.applyMapping(m.c, x.Ebs); err != nil {
				return err
			}
		}
		m.image.Devices = append(m.image.Devices, model.ImageDevice{Device: v.Device, Shape: spec.shape, SnapshotID: s.ID, DeleteOnTermination: spec.deleteOnTermination, Encrypted: s.KMSKey != ""})
	}
	var more []*gen.BlockDeviceMapping
	for _, x := range mappings {
		if said[attachmentPoint(*x.DeviceName)] != nil {
			more = append(more, x)
		}
	}
	added, err := imageDevices(m.c, more, i.RootDevice)
	m.image.Devices = append(m.image.Devices, added...)
	return err
}

// root makes the snapshot of the root volume, and keeps what the request's mapping says about that volume.
func (m *imageMaker) root(v *model.Volume, x *gen.BlockDeviceMapping) error {
	switch {
	case x == nil:
	case x.NoDevice != nil:
		return apierr.New("InvalidBlockDeviceMapping", "The root device '%s' cannot be omitted.", apierr.Clip(*x.DeviceName))
	case x.Ebs == nil:
	case x.Ebs.SnapshotId != nil:
		return apierr.New("InvalidBlockDeviceMapping", "You cannot specify a snapshot for the root device, because the image uses a new snapshot.")
	case ptr.Or(x.Ebs.VolumeSize, int64(v.SizeGiB)) < int64(v.SizeGiB):
		return apierr.New("InvalidBlockDeviceMapping",
			"Volume of size %dGB is smaller than the root volume, expect size >= %dGB", *x.Ebs.VolumeSize, v.SizeGiB)
	default:
		root := rootVolume(m.image)
		if err := root.applyMapping(m.c, x.Ebs); err != nil {
			return err
		}
		m.image.VirtualBytes = int64(root.shape.SizeGiB) << 30
		m.image.Root = model.ImageDevice{Device: root.device, Shape: root.shape, DeleteOnTermination: root.deleteOnTermination}
	}

	s, err := m.of(v)
	if err == nil {
		m.image.SnapshotID, m.image.Encrypted = s.ID, s.KMSKey != ""
	}
	return err
}
