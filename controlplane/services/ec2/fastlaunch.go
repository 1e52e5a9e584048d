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
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// These limits exist because each host boots each template once, next to its guests, and stores the template's memory
// on disk.
const (
	maxFastLaunches  = 5 // of an account in a region
	maxFastLaunchMiB = 16 << 10
)

// fastLaunchType is the type that launches fast when no launch template names one. arm64 images get the second.
const fastLaunchType, fastLaunchTypeARM = "t3.micro", "t4g.micro"

func (a *API) registerFastLaunch(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "EnableFastLaunch", Resource: "image launch-template", Mutates: true}, a.enableFastLaunch)
	wire.Check(r, "EnableFastLaunch", func(in *gen.EnableFastLaunchRequest) error {
		return resource.CheckOneOf("resourceType", in.ResourceType, "snapshot")
	})
	wire.Handle(r, wire.Spec{Name: "DisableFastLaunch", Resource: "image", Mutates: true}, a.disableFastLaunch)
	wire.Handle(r, wire.Spec{Name: "DescribeFastLaunchImages"}, a.describeFastLaunches)
}

// fastLaunchOf returns the caller's fast launch of an image, or nil.
func fastLaunchOf(c *action.Call, image string) *model.FastLaunch {
	if f := store.FastLaunchesByImage.First(c, store.Key(c.Account, image)); f != nil && f.Region == c.Region {
		return f
	}
	return nil
}

// template returns the saved guest that a launch's instances resume from, or "" if they boot normally.
func (l *launch) template(c *action.Call) string {
	f, root := fastLaunchOf(c, l.image.ID), &l.volumes[0]
	if f == nil || f.State != model.FastLaunchEnabled || f.Type != l.instanceType.Name || f.RootGiB != root.shape.SizeGiB ||
		!slices.Equal(f.Firmware, l.firmware) || root.encrypts(c) || len(l.nics) > 1 || l.metadata.HTTPEndpoint != "enabled" ||
		len(l.devices) > 0 || !l.cpu.IsDefault() || l.needsPeripherals() || l.instanceType.Dedicated || l.nics[0].lan() != "" ||
		l.requirements().CPULevel != lifecycle.ImageRequirements(l.image).CPULevel {
		return ""
	}
	return f.ID
}

func (a *API) enableFastLaunch(c *action.Call, in *gen.EnableFastLaunchRequest) (*gen.EnableFastLaunchResult, error) {
	image, err := getImage(c, ptr.Val(in.ImageId))
	if err != nil {
		return nil, err
	}
	f, err := a.newFastLaunch(c, image, in.LaunchTemplate)
	if err != nil {
		return nil, err
	}
	f.MaxParallel, f.TargetCount = ptr.Or(in.MaxParallelLaunches, 6), 5 // EC2's defaults
	if s := in.SnapshotConfiguration; s != nil {
		f.TargetCount = ptr.Or(s.TargetResourceCount, f.TargetCount)
	}
	switch old := fastLaunchOf(c, image.ID); {
	case old == nil && len(slices.Collect(resource.OwnedRows(store.FastLaunchesByAccount)(c))) >= maxFastLaunches:
		return nil, apierr.New("ResourceLimitExceeded",
			"Fast launch is already enabled for the maximum of %d images. Disable it for another image first.", maxFastLaunches)
	case old == nil:
	// The hosts keep their saved guests.
	case old.State != model.FastLaunchFailed && old.Type == f.Type && old.RootGiB == f.RootGiB:
		f.ID, f.State, f.Changed = old.ID, old.State, old.Changed
	default:
		if err := store.FastLaunches.Delete(c.Tx, old.ID); err != nil {
			return nil, err
		}
	}
	return (*gen.EnableFastLaunchResult)(toFastLaunch(f)), store.FastLaunches.Put(c.Tx, f)
}

// newFastLaunch determines the guest to save. A launch template gives its instance type and root volume size.
func (a *API) newFastLaunch(c *action.Call, image *model.Image, from *gen.FastLaunchLaunchTemplateSpecificationRequest) (*model.FastLaunch, error) {
	run := &gen.RunInstancesRequest{ImageId: &image.ID, MinCount: new(int64(1)), MaxCount: new(int64(1))}
	if from != nil {
		run.LaunchTemplate = &gen.LaunchTemplateSpecification{LaunchTemplateId: from.LaunchTemplateId, LaunchTemplateName: from.LaunchTemplateName, Version: from.Version}
	}
	run, err := a.withTemplate(c, run)
	if err != nil {
		return nil, err
	}
	usual := fastLaunchType
	if image.Arch == archARM {
		usual = fastLaunchTypeARM
	}
	t, err := a.instanceType(c, new(ptr.Or(run.InstanceType, usual)))
	if err == nil {
		err = refuseDedicated(t, "Fast launches")
	}
	if err != nil {
		return nil, err
	}
	firmware, err := firmwareOf(image, t)
	if err != nil {
		return nil, err
	}
	volumes, err := launchVolumes(c, run.BlockDeviceMappings, image)
	switch {
	case err != nil:
		return nil, err
	case image.Platform == model.PlatformWindows:
		return nil, apierr.New("UnsupportedOperation", "Fast launch does not support Windows images, because the instances would share their identity.")
	case image.ISO || image.HardwareSet() != model.HardwareVirtio:
		return nil, apierr.New("UnsupportedOperation", "Fast launch does not support ISOs, or images with SCSI or compatible hardware.")
	case image.TPM != "" || volumes[0].encrypts(c):
		return nil, apierr.New("UnsupportedOperation",
			"Fast launch does not support images with a TPM or an encrypted root volume, because the instances would share their keys.")
	case len(t.Devices) > 0:
		return nil, apierr.New("UnsupportedOperation",
			"Fast launch does not support the instance type %s, because the state of its host devices cannot be saved.", t.Name)
	case t.Arch != image.Arch || t.MemoryMiB > maxFastLaunchMiB || t.Store.Disks > 0:
		return nil, apierr.New("UnsupportedOperation",
			"Fast launch does not support the instance type %s. "+
				"Specify a launch template with an %s instance type that has at most %d GiB of memory and no instance store.",
			t.Name, image.Arch, maxFastLaunchMiB>>10)
	}

	// The hosts boot the guest for the caller, so the caller's policies and quotas must allow such a launch.
	run.InstanceType = &t.Name
	if err := a.env.Check(c, "ec2:RunInstances", run); err != nil {
		return nil, err
	}
	if err := a.moreInstances(c, t.Name, t.size(), 1); err != nil {
		return nil, err
	}
	if err := a.moreGiB(c, model.VolumeShape{}, volumes[0].shape); err != nil {
		return nil, err
	}
	f := &model.FastLaunch{
		ID: ids.New(ids.Template), Owned: c.Owner(), Image: image.ID, Firmware: firmware, RootGiB: volumes[0].shape.SizeGiB,
		Type: t.Name, VCPUs: t.VCPUs, MemoryMiB: t.MemoryMiB, Interfaces: t.Interfaces, Threads: t.ThreadsPer,
		State: model.FastLaunchEnabling, Reason: "Client.UserInitiated", Changed: c.Now(),
	}
	if from != nil {
		f.LaunchTemplate, f.LaunchTemplateVersion = *run.LaunchTemplate.LaunchTemplateId, *run.LaunchTemplate.Version
	}
	return f, nil
}

func (a *API) disableFastLaunch(c *action.Call, in *gen.DisableFastLaunchRequest) (*gen.DisableFastLaunchResult, error) {
	f := fastLaunchOf(c, ptr.Val(in.ImageId)) // look this up first, because the image may no longer be shared
	if f == nil {
		if _, err := getImage(c, ptr.Val(in.ImageId)); err != nil {
			return nil, err
		}
		return nil, apierr.New("IncorrectState", "Fast launch is not enabled for the image '%s'.", *in.ImageId)
	}
	out := toFastLaunch(f)
	out.State, out.StateTransitionTime = new("disabling"), new(c.Now())
	return (*gen.DisableFastLaunchResult)(out), store.FastLaunches.Delete(c.Tx, f.ID)
}

var fastLaunches = resource.Listing[*model.FastLaunch]{
	Action: "DescribeFastLaunchImages", Kind: resource.Images.Kind, ID: func(f *model.FastLaunch) string { return f.ID },
	Limits: wire.PageLimits{Min: 1, Max: 200}, Rows: resource.OwnedRows(store.FastLaunchesByAccount),
	Filters: wire.FilterTable[*model.FastLaunch]{Fields: map[string]func(*model.FastLaunch) []string{
		"owner-id":      func(f *model.FastLaunch) []string { return resource.StringValue(f.Account) },
		"resource-type": resource.ConstantValue[*model.FastLaunch]("snapshot"),
		"state":         func(f *model.FastLaunch) []string { return resource.StringValue(f.State) },
	}},
}

func (a *API) describeFastLaunches(c *action.Call, in *gen.DescribeFastLaunchImagesRequest) (*gen.DescribeFastLaunchImagesResult, error) {
	for _, id := range in.ImageIds {
		if _, err := getImage(c, id); err != nil && fastLaunchOf(c, id) == nil {
			return nil, err
		}
	}
	rows, next, err := fastLaunches.Page(c, nil, in.Filters, in.MaxResults, in.NextToken)
	rows = slices.DeleteFunc(rows, func(f *model.FastLaunch) bool { return len(in.ImageIds) > 0 && !slices.Contains(in.ImageIds, f.Image) })
	return &gen.DescribeFastLaunchImagesResult{FastLaunchImages: kit.Map(rows, toFastLaunch), NextToken: next}, err
}

func toFastLaunch(f *model.FastLaunch) *gen.DescribeFastLaunchImagesSuccessItem {
	out := &gen.DescribeFastLaunchImagesSuccessItem{
		ImageId: &f.Image, OwnerId: &f.Account, ResourceType: new("snapshot"), MaxParallelLaunches: &f.MaxParallel,
		SnapshotConfiguration: &gen.FastLaunchSnapshotConfigurationResponse{TargetResourceCount: &f.TargetCount},
		State:                 &f.State, StateTransitionReason: &f.Reason, StateTransitionTime: &f.Changed,
	}
	if f.LaunchTemplate != "" {
		out.LaunchTemplate = &gen.FastLaunchLaunchTemplateSpecificationResponse{LaunchTemplateId: &f.LaunchTemplate, Version: &f.LaunchTemplateVersion}
	}
	return out
}
