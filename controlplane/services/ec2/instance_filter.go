package ec2

import (
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
)

// instanceFilters has every filter of DescribeInstances that the EC2 API reference documents. Filters on features that
// Mica lacks match nothing.
var instanceFilters = wire.FilterTable[*instanceRow]{
	Tags:   func(i *instanceRow) map[string]string { return i.Tags },
	Fields: instanceFields(),
}

type instanceField = func(*instanceRow) []string

func instanceFields() map[string]instanceField {
	all := map[string]instanceField{
		"architecture":         func(i *instanceRow) []string { return resource.StringValue(i.Arch) },
		"availability-zone":    func(i *instanceRow) []string { return resource.StringValue(i.Zone) },
		"availability-zone-id": func(i *instanceRow) []string { return resource.StringValue(model.ZoneID(i.Zone)) },
		"client-token":         func(i *instanceRow) []string { return resource.StringValue(i.ClientToken) },
		"ebs-optimized":        func(i *instanceRow) []string { return resource.BoolValue(i.EBSOptimized) },
		"ena-support":          func(i *instanceRow) []string { return resource.BoolValue(i.hasVirtio()) },
		model.TagHardware:      func(i *instanceRow) []string { return resource.StringValue(i.currentHardware()) },
		"hypervisor":           resource.ConstantValue[*instanceRow]("xen"),
		"image-id":             func(i *instanceRow) []string { return resource.StringValue(i.ImageID) },
		"instance-id":          func(i *instanceRow) []string { return resource.StringValue(i.ID) },
		"instance-lifecycle": func(i *instanceRow) []string {
			return resource.StringValue(map[bool]string{true: "spot"}[i.Spot.Request != ""])
		},
		"spot-instance-request-id":            func(i *instanceRow) []string { return resource.StringValue(i.Spot.Request) },
		"instance-state-code":                 func(i *instanceRow) []string { return resource.IntValue(i.state.Code) },
		"instance-state-name":                 func(i *instanceRow) []string { return resource.StringValue(i.state.Name) },
		"instance-type":                       func(i *instanceRow) []string { return resource.StringValue(i.Type) },
		"key-name":                            func(i *instanceRow) []string { return resource.StringValue(i.KeyName) },
		"launch-index":                        func(i *instanceRow) []string { return resource.IntValue(i.LaunchIndex) },
		"launch-time":                         func(i *instanceRow) []string { return resource.TimeValue(i.LaunchTime) },
		"monitoring-state":                    func(i *instanceRow) []string { return resource.StringValue(monitoringState(i)) },
		"operator.managed":                    resource.ConstantValue[*instanceRow]("false"),
		"owner-id":                            func(i *instanceRow) []string { return resource.StringValue(i.Account) },
		"platform-details":                    func(i *instanceRow) []string { return resource.StringValue(model.PlatformDetails(i.Platform)) },
		"platform":                            func(i *instanceRow) []string { return resource.StringValue(i.Platform) },
		"reason":                              func(i *instanceRow) []string { return resource.StringValue(transition(i)) },
		"reservation-id":                      func(i *instanceRow) []string { return resource.StringValue(i.ReservationID) },
		"root-device-name":                    func(i *instanceRow) []string { return resource.StringValue(i.RootDevice) },
		"root-device-type":                    resource.ConstantValue[*instanceRow]("ebs"),
		"state-reason-code":                   func(i *instanceRow) []string { return resource.StringValue(reasonOf(i).Code) },
		"state-reason-message":                func(i *instanceRow) []string { return resource.StringValue(reasonOf(i).Message) },
		"subnet-id":                           whileNetworked(func(i *instanceRow) []string { return resource.StringValue(i.SubnetID) }),
		"usage-operation":                     func(i *instanceRow) []string { return resource.StringValue(usageOperation(i.Platform)) },
		"virtualization-type":                 resource.ConstantValue[*instanceRow]("hvm"),
		"vpc-id":                              whileNetworked(func(i *instanceRow) []string { return resource.StringValue(i.VPCID) }),
		"enclave-options.enabled":             resource.ConstantValue[*instanceRow]("false"),
		"hibernation-options.configured":      func(i *instanceRow) []string { return resource.BoolValue(i.Hibernation) },
		"maintenance-options.auto-recovery":   func(i *instanceRow) []string { return resource.StringValue(autoRecovery(i)) },
		"metadata-options.http-endpoint":      func(i *instanceRow) []string { return resource.StringValue(i.Metadata.HTTPEndpoint) },
		"metadata-options.http-protocol-ipv4": resource.ConstantValue[*instanceRow]("enabled"),
		"metadata-options.http-protocol-ipv6": func(i *instanceRow) []string { return resource.StringValue(i.Metadata.HTTPIPv6) },
		"metadata-options.http-put-response-hop-limit": func(i *instanceRow) []string { return resource.IntValue(i.Metadata.HopLimit) },
		"metadata-options.state":                       resource.ConstantValue[*instanceRow]("applied"),
		"metadata-options.http-tokens":                 func(i *instanceRow) []string { return resource.StringValue(i.Metadata.HTTPTokens) },
		"metadata-options.instance-metadata-tags":      func(i *instanceRow) []string { return resource.StringValue(i.Metadata.InstanceTags) },
		"boot-mode":                                                     bootMode,
		"current-instance-boot-mode":                                    func(i *instanceRow) []string { return resource.StringValue(currentBootMode(i.Instance)) },
		"usage-operation-update-time":                                   func(i *instanceRow) []string { return resource.TimeValue(i.Created) },
		"private-dns-name-options.hostname-type":                        func(i *instanceRow) []string { kind, _ := privateNames(i); return resource.StringValue(kind) },
		"private-dns-name-options.enable-resource-name-dns-a-record":    func(i *instanceRow) []string { _, record := privateNames(i); return resource.BoolValue(record) },
		"private-dns-name-options.enable-resource-name-dns-aaaa-record": func(i *instanceRow) []string { return resource.BoolValue(i.AAAARecord) },

		"block-device-mapping.attach-time":           ofVolumes(func(v *model.Volume) []string { return resource.TimeValue(v.Attached) }),
		"block-device-mapping.delete-on-termination": ofVolumes(func(v *model.Volume) []string { return resource.BoolValue(v.DeleteOnTermination) }),
		"block-device-mapping.device-name":           ofVolumes(func(v *model.Volume) []string { return resource.StringValue(v.Device) }),
		"block-device-mapping.status":                ofVolumes(func(v *model.Volume) []string { return resource.StringValue(v.AttachmentState()) }),
		"block-device-mapping.volume-id":             ofVolumes(func(v *model.Volume) []string { return resource.StringValue(v.ID) }),

		"iam-instance-profile.arn": func(i *instanceRow) []string { return resource.StringValue(i.Profile.ARN) },
		"iam-instance-profile.id":  func(i *instanceRow) []string { return resource.StringValue(i.Profile.Profile) },
		"iam-instance-profile.name": func(i *instanceRow) []string {
			return resource.StringValue(i.Profile.ARN[strings.LastIndexByte(i.Profile.ARN, '/')+1:])
		},

		"dns-name":            func(i *instanceRow) []string { return resource.StringValue(publicName(i)) },
		"instance.group-id":   ofPrimary(func(e *model.Interface) []string { return e.Groups }),
		"instance.group-name": groupNames,
		"ip-address":          ofPrimary(func(e *model.Interface) []string { return resource.AddrValue(e.PublicIP) }),
		"ipv6-address":        ofPrimary(func(e *model.Interface) []string { return kit.Map(e.IPv6Addrs(), netip.Addr.String) }),
		"outpost-arn":         func(i *instanceRow) []string { return resource.StringValue(i.outpostARN()) },
		"private-dns-name":    func(i *instanceRow) []string { return resource.StringValue(instanceName(i)) },
		"private-ip-address":  ofPrimary(func(e *model.Interface) []string { return resource.AddrValue(e.IPv4()) }),
		"source-dest-check":   ofPrimary(func(e *model.Interface) []string { return resource.BoolValue(e.SourceDestCheck) }),
	}
	for _, name := range []string{
		"capacity-reservation-specification.capacity-reservation-target.capacity-reservation-resource-group-arn",
		"kernel-id", "network-performance-options.bandwidth-weighting", "operator.principal",
		"product-code", "product-code.type", "ramdisk-id", "requester-id",
		"tpm-support",
	} {
		all[name] = resource.NoValue[*instanceRow]
	}
	maps.Copy(all, placementFields())
	addInterfaceFields(all)
	return all
}

// whileNetworked wraps a filter field that a terminated instance no longer shows.
func whileNetworked(field instanceField) instanceField {
	return resource.When(func(i *instanceRow) bool { return i.state != model.StateTerminated }, field)
}

func ofPrimary(field func(*model.Interface) []string) instanceField {
	return func(i *instanceRow) []string {
		if eni := i.primary(); eni != nil {
			return field(eni)
		}
		return nil
	}
}

func ofVolumes(field func(*model.Volume) []string) instanceField {
	return resource.Each(func(i *instanceRow) []*model.Volume { return slices.Collect(i.volumes()) }, field)
}

func groupNames(i *instanceRow) []string {
	if eni := i.primary(); eni != nil {
		return vpc.InterfaceGroupNames(vpc.InterfaceRow{Row: eni, Reader: i.r})
	}
	return nil
}

// publicName is the public DNS name of an instance, empty where it has none.
func publicName(i *instanceRow) string {
	if eni := i.primary(); eni != nil {
		return vpc.PublicDNSName(i.r, eni)
	}
	return ""
}

// addInterfaceFields adds the network-interface.* filters. Each matches if any of the instance's interfaces matches.
func addInterfaceFields(all map[string]instanceField) {
	for name, field := range vpc.InstanceFilters() {
		all[name] = func(i *instanceRow) (out []string) {
			for eni := range i.interfaces() {
				out = append(out, field(vpc.InterfaceRow{Row: eni, Reader: i.r})...)
			}
			return out
		}
	}
}
