package ec2

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A launch template stores more than a launch supports. This file decides what a launch does with those members.

// unsupportedMember returns the name of a member that a template stores but that RunInstances refuses while it decodes
// a request. It returns "" if the template has none.
func unsupportedMember(data *gen.RequestLaunchTemplateData) string {
	if len(data.SecondaryInterfaces) > 0 {
		return "SecondaryInterfaces"
	}
	if ptr.Or(ptr.Val(data.NetworkPerformanceOptions).BandwidthWeighting, "default") != "default" {
		return "NetworkPerformanceOptions.BandwidthWeighting"
	}
	for _, n := range data.NetworkInterfaces {
		if ptr.Val(ptr.Val(n).EnaQueueCount) != 0 {
			return "NetworkInterfaces.EnaQueueCount"
		}
	}
	for _, m := range data.BlockDeviceMappings {
		switch ebs := ptr.Val(ptr.Val(m).Ebs); {
		case ptr.Val(ebs.EbsCardIndex) != 0:
			return "BlockDeviceMappings.Ebs.EbsCardIndex"
		case ptr.Val(ebs.VolumeInitializationRate) != 0:
			return "BlockDeviceMappings.Ebs.VolumeInitializationRate"
		}
	}
	return ""
}

// withoutStoredOnly returns a launch's interfaces without the type "efa", which a template only stores and which becomes
// an ordinary interface. Groups repeat the template's interfaces in their requests, so the interfaces are compared by
// position. RunInstances refuses the type in any other case.
func withoutStoredOnly(nics []*gen.InstanceNetworkInterfaceSpecification, data *gen.RequestLaunchTemplateData,
) []*gen.InstanceNetworkInterfaceSpecification {
	nics = slices.Clone(nics)
	for k := range min(len(nics), len(data.NetworkInterfaces)) {
		n, stored := ptr.Val(nics[k]), ptr.Val(data.NetworkInterfaces[k])
		if ptr.Val(stored.InterfaceType) == "efa" && ptr.Val(n.InterfaceType) == "efa" {
			n.InterfaceType = nil
		}
		nics[k] = &n
	}
	return nics
}
