package ec2

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerRegisterImage(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "RegisterImage", Resource: "+image snapshot", Mutates: true}, a.registerImage)
}

// registerImage creates an image from another image's content, with different boot settings.
func (a *API) registerImage(c *action.Call, in *gen.RegisterImageRequest) (*gen.RegisterImageResult, error) {
	if err := refuseRegister(in); err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "image", "snapshot")
	if err != nil {
		return nil, err
	}
	in, iso := isoAsRoot(in)
	base, err := contentOf(c, in)
	if err != nil {
		return nil, err
	}
	if in.Architecture != nil && *in.Architecture != base.Arch {
		return nil, apierr.New("InvalidParameterValue", "The architecture '%s' does not match the architecture of the snapshot, '%s'.",
			apierr.Clip(*in.Architecture), base.Arch)
	}
	if err := imageNameIsFree(c, ptr.Val(in.Name)); err != nil {
		return nil, err
	}
	mode := ptr.Or(in.BootMode, base.BootMode)
	if base.Arch == archARM {
		mode = ptr.Or(in.BootMode, bootUEFI)
	}
	platform, err := registeredPlatform(c, base, tags["image"])
	if err != nil {
		return nil, err
	}
	secure, err := registeredSecureBoot(tags["image"])
	if err != nil {
		return nil, err
	}
	made, err := RegisterLocalImage(c.Tx, LocalImage{
		Owner: c.Owner(), Name: ptr.Val(in.Name), Description: ptr.Val(in.Description), Digest: base.Digest, Source: base.Source,
		SizeBytes: base.SizeBytes, VirtualBytes: base.VirtualBytes, Arch: base.Arch, RootDevice: ptr.Val(in.RootDeviceName),
		BootMode: mode, SecureBoot: secure, TPM: ptr.Val(in.TpmSupport), Tags: tags["image"], Platform: platform,
		Requirements: lifecycle.ImageRequirements(base),
	})
	if err != nil {
		return nil, err
	}
	next := *made
	next.SnapshotID, next.IMDSSupport = base.SnapshotID, ptr.Val(in.ImdsSupport)
	if next.UefiData, err = uefiData(c, in.UefiData, next.BootMode); err != nil {
		return nil, err
	}
	next.Encrypted = encryptedSnapshot(c, next.SnapshotID)
	if err := checkMappings(in.BlockDeviceMappings); err != nil {
		return nil, err
	}
	ofRoot := rootMapping(in.BlockDeviceMappings, next.RootDevice, nil) // contentOf has found its snapshot
	others := slices.DeleteFunc(slices.Clone(in.BlockDeviceMappings), func(m *gen.BlockDeviceMapping) bool { return m == ofRoot })
	if next.Devices, err = imageDevices(c, others, next.RootDevice); err != nil {
		return nil, err
	}
	settings, err := registerHardware(c, &next, base, iso, ofRoot.Ebs)
	if err != nil {
		return nil, err
	}
	root := rootVolume(&next)
	if err := root.applyMapping(c, settings); err != nil {
		return nil, err
	}
	next.Root = model.ImageDevice{Device: root.device, Shape: root.shape, DeleteOnTermination: root.deleteOnTermination}
	// Terraform replaces an image whose attributes differ from its request.
	next.ENASupport, next.BootMode = ptr.Or(in.EnaSupport, true), mode
	return &gen.RegisterImageResult{ImageId: &next.ID}, store.Images.Put(c.Tx, &next)
}

// refuseRegister refuses the image options that Mica does not support.
func refuseRegister(in *gen.RegisterImageRequest) error {
	unsupported := func(what string) error {
		return apierr.New("UnsupportedOperation", "%s not supported.", what)
	}
	switch {
	case in.ImageLocation != nil:
		return unsupported("Images in S3 are")
	case in.KernelId != nil || in.RamdiskId != nil || ptr.Val(in.VirtualizationType) == "paravirtual":
		return unsupported("Paravirtual images are")
	case len(in.BillingProducts) > 0:
		return unsupported("Billing products are")
	case ptr.Val(in.Name) == "":
		return resource.MissingParameter("Name")
	}
	// EC2 refuses both values of Encrypted (API reference, EbsBlockDevice).
	for _, m := range in.BlockDeviceMappings {
		if e := ptr.Val(ptr.Val(m).Ebs); e.Encrypted != nil && ptr.Val(e.SnapshotId) != "" {
			return apierr.New("InvalidParameter",
				"Parameter encrypted is invalid. You cannot specify the encrypted flag if specifying a snapshot id in a block device mapping.")
		}
	}
	return nil
}

// contentOf returns the image whose snapshot the request uses for the root device.
func contentOf(c *action.Call, in *gen.RegisterImageRequest) (*model.Image, error) {
	root, snapshot := cmp.Or(ptr.Val(in.RootDeviceName), "/dev/xvda"), ""
	if m := rootMapping(in.BlockDeviceMappings, root, nil); m != nil && m.NoDevice == nil && m.VirtualName == nil && m.Ebs != nil {
		snapshot = ptr.Val(m.Ebs.SnapshotId)
	}
	if snapshot == "" {
		return nil, apierr.New("InvalidBlockDeviceMapping", "The root device '%s' has no snapshot in the block device mappings.", apierr.Clip(root))
	}
	for i := range imagesOf(c) {
		if i.SnapshotID == snapshot {
			return i.Image, nil
		}
	}
	from, err := snapshotContent(c, snapshot)
	if err != nil {
		return nil, err
	}
	base := &model.Image{Arch: ptr.Or(in.Architecture, "x86_64"), SnapshotID: snapshot, VirtualBytes: int64(from.sizeGiB) << 30}
	if s := store.Snapshots.Get(c, snapshot); s != nil && s.Import.ISO {
		base.ISO, base.BootMode = true, s.Import.BootMode
	}
	return base, nil
}
