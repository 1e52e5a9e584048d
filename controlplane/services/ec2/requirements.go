package ec2

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/requirements"
)

// This file checks an instance against the requirements of its image. The scheduler checks the CPU level.

// checkRequirementsTag validates the tag that overrides an image's requirements.
func checkRequirementsTag(tags model.Tags) error {
	if _, err := requirements.Parse(tags[model.TagRequirements]); err != nil {
		return invalidTag(model.TagRequirements, tags[model.TagRequirements], "It has an "+err.Error()+".")
	}
	return nil
}

// requirements returns what the instances of a launch need.
func (l *launch) requirements() requirements.Set {
	return lifecycle.Requirements(&model.Instance{
		Arch: l.image.Arch, Tags: l.tags["instance"], ImageRequirements: lifecycle.ImageRequirements(l.image).String(),
	})
}

// requestedMemory returns the least memory, in MiB, that an instance from a request needs.
func requestedMemory(in *gen.RunInstancesRequest, image *model.Image) int {
	texts := []string{lifecycle.ImageRequirements(image).String()}
	for _, s := range in.TagSpecifications {
		for _, t := range s.Tags {
			if ptr.Val(s.ResourceType) == "instance" && ptr.Val(t.Key) == model.TagRequirements {
				texts = append(texts, ptr.Val(t.Value))
			}
		}
	}
	return requirements.Merge(texts...).MemoryMiB
}

// checkRequirements refuses a launch whose guests could not boot, or could not use their devices.
func (l *launch) checkRequirements(c *action.Call) error {
	needs := l.requirements()
	if size := l.volumes[0].shape.SizeGiB; size < needs.DiskGiB {
		return apierr.New("InvalidBlockDeviceMapping", "The image needs a root volume of at least %d GiB, but the volume has %d GiB. "+
			"Specify a larger volume.", needs.DiskGiB, size)
	}
	if err := checkMemory(needs, l.instanceType); err != nil {
		return err
	}
	return checkDrivers(c, needs, l.instanceType, l.devices)
}

func checkMemory(needs requirements.Set, t *InstanceType) error {
	if t.MemoryMiB >= needs.MemoryMiB {
		return nil
	}
	return apierr.New("InvalidParameterValue", "The image needs at least %d MiB of memory, but the instance type %s has %d MiB. "+
		"Choose a larger type. To try it anyway, give the instance the tag %s with the value memory=%dM (mica launch --requirements).",
		needs.MemoryMiB, t.Name, t.MemoryMiB, model.TagRequirements, t.MemoryMiB)
}

// checkDrivers refuses host devices that would never appear in the guest.
func checkDrivers(c *action.Call, needs requirements.Set, t *InstanceType, devices []model.DeviceNeed) error {
	for _, need := range devices {
		d := store.DevicesByClass.First(c, need.Class)
		if need.Granted {
			d = store.DevicesByGrant.First(c, store.Key(c.Account, need.Class))
		}

		switch {
		case needs.USB == requirements.None && d != nil && d.Kind == model.DeviceUSB:
			return noDrivers("USB", need.Class)
		case needs.GPU == requirements.None && ((!need.Granted && t.GPU != GPU{}) || (d != nil && isGPU(c, d))):
			return noDrivers("GPU", need.Class)
		}
	}
	return nil
}

func isGPU(r store.Reader, d *model.Device) bool {
	report := store.HostDevices.Get(r, d.Host)
	return report != nil && slices.ContainsFunc(report.Found, func(f model.FoundDevice) bool { return f.Name == d.Name && f.GPU })
}

func noDrivers(kind, device string) error {
	return apierr.New("InvalidParameterCombination", "The image's kernel has no %s drivers, so the guest cannot use the device '%s'. "+
		"Use an image that has them, such as the one from `mica image get debian/13`. If you install another kernel or the drivers "+
		"yourself, give the instance the tag %s with the value %s-drivers=included (mica launch --requirements).",
		kind, device, model.TagRequirements, strings.ToLower(kind))
}

// checkNewRoot refuses to replace the root volume of a running instance by an image that could not boot there. The
// instance keeps its host and its type.
func (a *API) checkNewRoot(c *action.Call, i *model.Instance, image *model.Image) error {
	next := *i
	next.ImageRequirements = lifecycle.ImageRequirements(image).String()
	needs := lifecycle.Requirements(&next)

	h := store.Hosts.Get(c, lifecycle.Boot(c, i).Host)
	if h != nil && h.HasCPUModels() && h.Processor.Features.X86Level() < needs.CPULevel {
		return apierr.New("Unsupported", "The image '%s' needs an %s processor, which the host of the instance '%s' lacks. "+
			"Launch a new instance from the image.", image.ID, requirements.LevelName(needs.CPULevel), i.ID)
	}

	t := a.deps.Types.Get(i.Type)
	if t == nil { // the type is no longer offered
		return nil
	}
	if err := checkMemory(needs, t); err != nil {
		return err
	}
	return checkDrivers(c, needs, t, i.Devices)
}

func noCPULevel(level int, zones []string) error {
	return apierr.New("Unsupported", "The requested configuration is currently not supported: the image needs an %s processor, "+
		"and no available host in the Availability Zone (%s) has one. Choose another zone, or an older release of the system.",
		requirements.LevelName(level), strings.Join(zones, ", "))
}
