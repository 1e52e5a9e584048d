package instance

import (
	"cmp"
	"context"
	"slices"

	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/requirements"
)

// fitImage chooses the sizes that the user has left open, so that they meet the image's requirements. The server checks
// the result.
func (l *launch) fitImage(ctx context.Context) error {
	needs := requirements.Merge(client.Tag(l.image.Tags, model.TagRequirements), l.requirements)
	if ptr.Val(l.image.Platform) == model.PlatformWindows {
		l.fitWindows(&needs)
	}
	if !l.memoryChosen {
		l.memoryMiB = max(l.memoryMiB, needs.MemoryMiB)
	}
	if disks := l.image.BlockDeviceMappings; l.diskGiB == 0 && len(disks) > 0 &&
		ptr.Val(ptr.Val(disks[0].Ebs).VolumeSize) < int64(needs.DiskGiB) {
		l.diskGiB = needs.DiskGiB
	}
	if len(l.devices) > 0 && (needs.USB == requirements.Optional || needs.GPU == requirements.Optional) {
		l.cmd.PrintErrln("This image has only some drivers. If a device does not appear, install the system's full set of " +
			"kernel modules in the guest.")
	}
	if l.instanceType != "" {
		return nil
	}

	types, err := ami.TypesOfSize(ctx, l.api, l.cpus, l.memoryMiB, ptr.Val(l.image.Architecture), ptr.Val(l.image.BootMode))
	if err != nil {
		return err
	}

	// A policy may allow only some types. If it allows none, the launch reports that for the best type.
	best := 0
	if len(types) > 1 {
		best = max(0, slices.IndexFunc(types, func(name string) bool { return l.mayLaunch(ctx, name) }))
	}
	l.instanceType = types[best]
	return nil
}

// Windows 11's minimum sizes. Its Setup refuses a smaller machine.
const (
	windowsCPUs      = 2
	windowsMemoryMiB = 4 << 10
	windowsDiskGiB   = 64
)

// fitWindows raises the default sizes to those that Windows 11 needs. They are not requirements, because Windows Server runs
// with less.
func (l *launch) fitWindows(needs *requirements.Set) {
	if !l.cpusChosen {
		l.cpus = windowsCPUs
	}
	needs.MemoryMiB = cmp.Or(needs.MemoryMiB, windowsMemoryMiB)
	needs.DiskGiB = cmp.Or(needs.DiskGiB, windowsDiskGiB)
}

// mayLaunch reports whether the caller's policies allow an instance type.
func (l *launch) mayLaunch(ctx context.Context, instanceType string) bool {
	request := &gen.RunInstancesRequest{
		DryRun: new(true), ImageId: l.image.ImageId, InstanceType: &instanceType, SubnetId: ptr.NonZero(l.subnet),
		MinCount: new(int64(1)), MaxCount: new(int64(1)), TagSpecifications: client.TagSpecs("instance", l.tags()),
	}
	return !apierr.Is(client.Call(ctx, l.api.Client, request), "UnauthorizedOperation")
}
