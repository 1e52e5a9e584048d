package ec2

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/base/ptr"
)

// This file chooses types for groups and fleets.

// typeChooser implements kit.InstanceTypes.
type typeChooser struct{ api *API }

// Weight implements kit.InstanceTypes.
func (x typeChooser) Weight(name, unit string) int {
	switch t := x.api.deps.Types.Get(name); {
	case t != nil && unit == "vcpu":
		return t.VCPUs
	case t != nil && unit == "memory-mib":
		return t.MemoryMiB
	}
	return 0
}

// LacksHosts implements kit.InstanceTypes.
func (x typeChooser) LacksHosts(c *action.Call, name string) bool {
	t := x.api.deps.Types.Get(name)
	return t != nil && x.api.checkOffered(c, t) != nil
}

// Matching implements kit.InstanceTypes.
func (x typeChooser) Matching(c *action.Call, launch *gen.RunInstancesRequest, q *gen.InstanceRequirementsRequest) ([]string, error) {
	if err := checkInstanceRequirements(q); err != nil {
		return nil, err
	}
	in := new(*launch)
	in.InstanceType = new("") // withTemplate requires a type if the template has requirements
	in, err := x.api.withTemplate(c, in)
	if err != nil {
		return nil, err
	}
	image, err := x.api.launchImage(c, ptr.Val(in.ImageId))
	if err != nil || !x.api.regionOffers(c, image.Arch) {
		return nil, err
	}
	types, memory := x.api.deps.Types.including(c, q.AllowedInstanceTypes), requestedMemory(in, image)
	types = slices.DeleteFunc(types, func(t *InstanceType) bool {
		return !t.canRun(in, image) || t.MemoryMiB < memory || !t.meets(q) || t.wastesDevices(q)
	})
	prices := price.Current(c)
	slices.SortStableFunc(types, func(s, t *InstanceType) int { return cmp.Compare(s.onDemand(prices), t.onDemand(prices)) })
	names := make([]string, len(types))
	for n, t := range types {
		names[n] = t.Name
	}
	return names, nil
}

// canRun reports whether a type supports the image and the options of a launch.
func (t *InstanceType) canRun(in *gen.RunInstancesRequest, image *model.Image) bool {
	if t.Arch != image.Arch || len(in.NetworkInterfaces) > t.Interfaces {
		return false
	}
	if ptr.Val(ptr.Val(in.HibernationOptions).Configured) && !t.hibernates() {
		return false
	}
	if cpu := ptr.Val(in.CpuOptions); cpu.CoreCount != nil && !t.allows(int(*cpu.CoreCount), int(ptr.Or(cpu.ThreadsPerCore, 1))) {
		return false
	}
	_, err := firmwareOf(image, t)
	return err == nil
}
