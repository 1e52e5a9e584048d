package ec2

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxAttachments is the maximum number of volumes and network interfaces of an instance, as for most EC2 instance types
// (EC2 user guide, "Amazon EBS volume limits for Amazon EC2 instances").
const maxAttachments = 28

func (a *API) registerVolumeAttachments(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "AttachVolume", Resource: "volume instance", Mutates: true}, a.attachVolume)
	wire.Check(r, "AttachVolume", func(in *gen.AttachVolumeRequest) error { return checkDevice(ptr.Val(in.Device)) })
	wire.HandlePrepared(r, wire.Spec{Name: "DetachVolume", Resource: "volume instance", Mutates: true}, a.fetchTPM, a.detachVolume)
}

func (a *API) attachVolume(c *action.Call, in *gen.AttachVolumeRequest) (*gen.VolumeAttachment, error) {
	if !c.Knows(schema.Volumes) {
		return nil, store.ErrUpgrading
	}
	v, err := resource.Volumes.Require(c, ptr.Val(in.VolumeId))
	if err != nil {
		return nil, err
	}
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	switch {
	case v.Instance != "" && v.State != model.VolumeDeleting:
		return nil, apierr.New("VolumeInUse", "%s is already attached to an instance", v.ID)
	case v.State != model.VolumeAvailable:
		return nil, apierr.New("IncorrectState", "Volume '%s' is '%s', not 'available'.", v.ID, v.State)
	case v.Zone != i.Zone:
		return nil, apierr.New("InvalidVolume.ZoneMismatch", "The volume '%s' is not in the same availability zone as instance '%s'", v.ID, i.ID)
	case i.state != model.StateRunning && i.state != model.StateStopped:
		return nil, apierr.New("IncorrectState", "Instance '%s' is '%s', not 'running' or 'stopped'.", i.ID, i.state.Name)
	}
	if err := a.takesVolume(i, v, *in.Device); err != nil {
		return nil, err
	}
	if err := checkInsert(c, i.Instance, *in.Device); err != nil {
		return nil, err
	}
	if err := opensVolume(c, v); err != nil {
		return nil, err
	}
	target := *i.Instance
	if target.RootVolume == "" && namesRoot(*in.Device, target.RootDevice) {
		target.RootDevice = *in.Device // stored only if the volume becomes the root
	}
	v, err = lifecycle.AttachVolume(c.Tx, v, &target, *in.Device)
	if err != nil {
		return nil, err
	}
	out := toVolumeAttachment(v)
	out.State = new(model.Attaching)
	return out, nil
}

// hasAt reports whether a device name can stand for one of the instance's volumes.
func (i *instanceRow) hasAt(v *model.Volume, device string) bool {
	return attachmentPoint(v.Device) == attachmentPoint(device) || (v.ID == i.RootVolume && namesRoot(device, v.Device))
}

// takesVolume returns an error if the volume cannot be attached to the instance at the device name.
func (a *API) takesVolume(i *instanceRow, v *model.Volume, device string) error {
	have := slices.Collect(i.volumes())
	for _, other := range have {
		if i.hasAt(other, device) {
			return apierr.New("InvalidParameterValue", "Invalid value '%s' for unixDevice. Attachment point %s is already in use", device, device)
		}
	}
	if len(have)+len(i.Interfaces) >= maxAttachments {
		return apierr.New("AttachmentLimitExceeded", "Instance '%s' has %d volumes and network interfaces attached, which is the limit.", i.ID, len(have)+len(i.Interfaces))
	}
	if i.state != model.StateRunning {
		return a.startsWith(i, v)
	}
	h := store.Hosts.Get(i.r, i.boot.Host)
	switch {
	case h == nil:
		return apierr.New("IncorrectState", "The host of instance '%s' was lost.", i.ID)
	case h.Disks == 0:
		return apierr.New("UnsupportedOperation",
			"The host of instance '%s' runs an older release that supports only root volumes. Ask the operator to upgrade the host.", i.ID)
	case len(have) >= h.Disks:
		return apierr.New("AttachmentLimitExceeded", "Instance '%s' has %d volumes attached, which is the limit.", i.ID, len(have))
	case !lifecycle.CanBring(i.r, v, h.ID):
		return farVolume(v, i)
	}
	return nil
}

// startsWith returns an error if no host could start a stopped instance with the volume attached.
func (a *API) startsWith(i *instanceRow, v *model.Volume) error {
	for _, hosts := range lifecycle.HostsToStart(i.r, i.Instance) {
		if hosts == nil || slices.ContainsFunc(hosts, func(h string) bool { return lifecycle.CanBring(i.r, v, h) }) {
			return nil
		}
	}
	return farVolume(v, i)
}

// farVolume is the error for a volume whose file cannot be brought to the instance's host.
func farVolume(v *model.Volume, i *instanceRow) error {
	return apierr.New("UnsupportedOperation",
		"The volume '%s' is stored on a different host than instance '%s' and cannot be moved: one of the two hosts is down, needs an upgrade, "+
			"stores its volumes in Ceph, or cannot connect to other hosts. Attach the volume to an instance on the same host.", v.ID, i.ID)
}

func (a *API) detachVolume(c *action.Call, in *gen.DetachVolumeRequest) (*gen.VolumeAttachment, error) {
	v, err := resource.Volumes.Require(c, ptr.Val(in.VolumeId))
	if err != nil {
		return nil, err
	}
	notThere := func(what, name string) error {
		return apierr.New("InvalidAttachment.NotFound", "Volume '%s' is not attached to %s '%s'.", v.ID, what, apierr.Clip(name))
	}
	switch {
	case v.Instance == "" || v.State == model.VolumeDeleting:
		return nil, apierr.New("IncorrectState", "Volume '%s' is in the '%s' state.", v.ID, v.State)
	case in.InstanceId != nil && *in.InstanceId != v.Instance:
		return nil, notThere("instance", *in.InstanceId)
	}
	i, err := getInstance(c, &v.Instance)
	if err != nil {
		return nil, err
	}
	if in.Device != nil && !i.hasAt(v, *in.Device) {
		return nil, notThere("device", *in.Device)
	}
	if i.RootVolume == v.ID && i.state != model.StateStopped {
		return nil, apierr.New("OperationNotPermitted", "Unable to detach root volume '%s' from instance '%s'", v.ID, i.ID)
	}
	if err := resource.CheckNotHibernated(c, i.ID); err != nil {
		return nil, err
	}
	if err := checkUnplug(c, i.Instance, v); err != nil {
		return nil, err
	}
	if err := keepTPM(c, i.Instance, v, ptr.Val(in.Force)); err != nil {
		return nil, err
	}
	out := toVolumeAttachment(v)
	out.State = new(model.Detaching)
	return out, lifecycle.DetachVolume(c.Tx, v, ptr.Val(in.Force))
}
