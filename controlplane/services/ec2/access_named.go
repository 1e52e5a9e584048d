package ec2

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// ResourceNamed returns a resource of the caller's account as policies see it, by its id or ARN. It reports false if
// the resource does not exist.
func ResourceNamed(c *action.Call, name string) (wire.Resource, bool) {
	id := name[strings.LastIndexByte(name, '/')+1:]
	for _, t := range resource.Taggables() {
		if !t.Kind.Valid(id) {
			continue
		}
		if tags, ok := t.Get(c, id); ok {
			r := &accessOf{Call: c}
			r.existing(t.ResourceType, id).setResourceTags(tags)
			return r.out[0], true
		}
	}
	return wire.Resource{}, false
}

// indirectIDs returns the ids that a request has in nested members, and the ids of the resources that its handler
// finds by a name or by default.
func (r *accessOf) indirectIDs(in wire.Input) (out []string) {
	switch in := in.(type) {
	case *gen.ModifySecurityGroupRulesRequest:
		for _, u := range in.SecurityGroupRules {
			out = append(out, ptr.Val(ptr.Val(u).SecurityGroupRuleId), ptr.Val(ptr.Val(ptr.Val(u).SecurityGroupRule).PrefixListId))
		}
	case *gen.ModifyInstanceCreditSpecificationRequest:
		for _, s := range in.InstanceCreditSpecifications {
			out = append(out, ptr.Val(ptr.Val(s).InstanceId))
		}
	case *gen.ModifyInstanceCapacityReservationAttributesRequest:
		out = append(out, ptr.Val(ptr.Val(ptr.Val(in.CapacityReservationSpecification).CapacityReservationTarget).CapacityReservationId))
	case *gen.ModifyInstanceAttributeRequest:
		out = r.mappedVolumes(in)
	case *gen.ModifyNetworkInterfaceAttributeRequest:
		out = append(out, ptr.Val(ptr.Val(in.Attachment).AttachmentId))
	case *gen.CreateSnapshotsRequest:
		out = append(out, ptr.Val(ptr.Val(in.InstanceSpecification).InstanceId))
		for _, v := range r.snapshotSources(in) {
			out = append(out, v.ID)
		}
	case *gen.DetachVolumeRequest:
		out = append(out, ptr.Val(ownRow(r, store.Volumes, ptr.Val(in.VolumeId))).Instance)
	case *gen.RegisterImageRequest:
		out = mappedSnapshots(in.BlockDeviceMappings)
	case *gen.ImportImageRequest:
		for _, d := range in.DiskContainers {
			out = append(out, ptr.Val(ptr.Val(d).SnapshotId))
		}
	case *gen.EnableFastLaunchRequest:
		t := ptr.Val(in.LaunchTemplate)
		out = append(out, r.templateID(t.LaunchTemplateId, t.LaunchTemplateName))
	case *gen.CreateSecurityGroupRequest:
		if in.VpcId == nil {
			out = append(out, ptr.Val(vpc.FindDefaultVPC(r, r.Account, r.Region)).ID)
		}
	case *gen.CreateNetworkInterfaceRequest:
		out = r.defaultGroup(in.SubnetId, in.Groups)
	case *gen.CreateClientVpnEndpointRequest:
		out = r.defaultVPNGroup("", in.VpcId, in.SecurityGroupIds)
	case *gen.ModifyClientVpnEndpointRequest:
		out = r.defaultVPNGroup(ptr.Val(in.ClientVpnEndpointId), in.VpcId, in.SecurityGroupIds)
	case *gen.CreateInstanceConnectEndpointRequest:
		out = r.defaultGroup(in.SubnetId, in.SecurityGroupIds)
	case *gen.CreateVpcEndpointRequest:
		if v := ownRow(r, store.VPCs, ptr.Val(in.VpcId)); v != nil && ptr.Val(in.VpcEndpointType) == "Interface" && len(in.SecurityGroupIds) == 0 {
			out, _ = r.api.network.ResolveGroups(r.Call, v.ID, nil, nil) // the default group; the handler reports the error
		}
		out = append(out, configuredSubnets(in.SubnetConfigurations)...)
	case *gen.ModifyVpcEndpointRequest:
		out = configuredSubnets(in.SubnetConfigurations)
	case *gen.ModifyTransitGatewayRequest:
		options := ptr.Val(in.Options)
		out = append(out, ptr.Val(options.AssociationDefaultRouteTableId), ptr.Val(options.PropagationDefaultRouteTableId))
	case *gen.ModifyTrafficMirrorFilterRuleRequest:
		out = append(out, ptr.Val(ownRow(r, store.MirrorRules, ptr.Val(in.TrafficMirrorFilterRuleId))).Filter)
	case *gen.DeleteTrafficMirrorFilterRuleRequest:
		out = append(out, ptr.Val(ownRow(r, store.MirrorRules, ptr.Val(in.TrafficMirrorFilterRuleId))).Filter)
	case *gen.DisassociateAddressRequest:
		out = append(out, ptr.Val(r.addressNamed()).Interface)
	case *gen.CreateNetworkInsightsPathRequest:
		for _, end := range []string{ptr.Val(in.Source), ptr.Val(in.Destination)} { // an id or an ARN
			out = append(out, end[strings.LastIndexByte(end, '/')+1:])
		}
	}
	return out
}

// mappedVolumes returns the ids of the volumes whose mappings a request changes.
func (r *accessOf) mappedVolumes(in *gen.ModifyInstanceAttributeRequest) (out []string) {
	for _, v := range r.volumesOf(ptr.Val(in.InstanceId)) {
		isMapping := func(m *gen.InstanceBlockDeviceMappingSpecification) bool {
			return namesRoot(ptr.Val(ptr.Val(m).DeviceName), v.Device) // includes every volume that the name can stand for
		}
		if slices.ContainsFunc(in.BlockDeviceMappings, isMapping) {
			out = append(out, v.ID)
		}
	}
	return out
}

// volumesOf returns the volumes of one of the caller's instances.
func (r *accessOf) volumesOf(instance string) []*model.Volume {
	if ownRow(r, store.Instances, instance) == nil {
		return nil
	}
	return slices.Collect(store.VolumesByInstance.All(r, instance))
}

// snapshotSources returns the volumes that CreateSnapshots takes snapshots of.
func (r *accessOf) snapshotSources(in *gen.CreateSnapshotsRequest) []*model.Volume {
	i := ownRow(r, store.Instances, ptr.Val(ptr.Val(in.InstanceSpecification).InstanceId))
	if i == nil {
		return nil
	}
	chosen, _ := chosenVolumes(r.Call, i, in.InstanceSpecification) // the handler reports the error
	return chosen
}

func configuredSubnets(configurations []*gen.SubnetConfiguration) (out []string) {
	for _, c := range configurations {
		out = append(out, ptr.Val(ptr.Val(c).SubnetId))
	}
	return out
}

func mappedSnapshots(mappings []*gen.BlockDeviceMapping) (out []string) {
	for _, m := range mappings {
		out = append(out, ptr.Val(ptr.Val(ptr.Val(m).Ebs).SnapshotId))
	}
	return out
}

// defaultGroup returns the id of the default security group of a subnet's VPC, unless the request names groups.
func (r *accessOf) defaultGroup(subnet *string, groups []string) []string {
	s := ownRow(r, store.Subnets, ptr.Val(subnet))
	if s == nil || len(groups) > 0 {
		return nil
	}
	found, _ := r.api.network.ResolveGroups(r.Call, s.VPC, nil, nil) // the handler reports the error
	return found
}

func (r *accessOf) templateID(id, name *string) string {
	return ptr.Or(id, ptr.Val(templateNamed(r.Call, ptr.Val(name))).ID)
}

// addressNamed returns the caller's Elastic IP address in the member PublicIp, or nil.
func (r *accessOf) addressNamed() *model.ElasticIP {
	return ownRow(r, store.ElasticIPs, ptr.Val(store.ElasticIPsByPublic.First(r, r.field("PublicIp"))).ID)
}

// idByName returns the id of the resource of a type that the request identifies by its name, or "".
func (r *accessOf) idByName(resourceType string) string {
	switch resourceType {
	case "key-pair":
		return ptr.Val(keyPairNamed(r.Call, r.field("KeyName"))).ID
	case "placement-group":
		return ptr.Val(store.PlacementGroupsByName.First(r, store.Key(r.Account, r.Region, r.field("GroupName")))).ID
	case "launch-template":
		return ptr.Val(templateNamed(r.Call, r.field("LaunchTemplateName"))).ID
	case "elastic-ip":
		return ptr.Val(r.addressNamed()).ID
	case "security-group":
		if name := r.field("GroupName"); name != "" {
			inVPC := ptr.Val(vpc.FindDefaultVPC(r, r.Account, r.Region)).ID
			return ptr.Val(store.SecurityGroupsByName.First(r, store.Key(inVPC, name))).ID
		}
	}
	return ""
}

// behind returns the resources that an association, attachment or peering connects.
func behind(c *action.Call, id string) (out []string) {
	prefix, _, _ := strings.Cut(id, "-")
	switch {
	case strings.HasPrefix(id, ids.AddressAssoc+"-"):
		if e := store.ElasticIPsByAssociation.First(c, id); e != nil {
			out = append(out, e.ID, e.Interface)
		}
	case strings.HasPrefix(id, ids.Attachment+"-"):
		for i := range resource.OwnedRows(store.InterfacesByAccount)(c) {
			if i.AttachmentID == id {
				out = append(out, i.ID, i.Instance)
			}
		}
	case prefix == ids.Peering:
		if p := store.Peerings.Get(c, id); p != nil && p.Accepter.Account == c.Account {
			out = append(out, p.Accepter.VPC)
		}
	case prefix == ids.RouteTableAssoc:
		if t, subnet, err := vpc.FindRouteTableAssociation(c, id); err == nil {
			out = append(out, t.ID, subnet)
		}
	case prefix == ids.NetworkACLAssoc:
		if n, subnet, err := vpc.FindACLAssociation(c, id); err == nil {
			out = append(out, n.ID, subnet)
		}
	case strings.HasPrefix(id, ids.ProfileAssoc+"-"):
		if i := store.InstancesByProfile.First(c, store.Key(c.Account, c.Region, id)); i != nil {
			out = append(out, i.ID)
		}
	case strings.HasPrefix(id, ids.VPCCIDRAssoc+"-"):
		for v := range resource.OwnedRows(store.VPCsByAccount)(c) {
			if slices.ContainsFunc(v.Secondary, func(b model.CIDRBlock) bool { return b.ID == id }) ||
				slices.ContainsFunc(v.IPv6Blocks, func(b model.IPv6Block) bool { return b.ID == id }) {
				out = append(out, v.ID)
			}
		}
	case strings.HasPrefix(id, ids.SubnetCIDRAssoc+"-"):
		if s := vpc.FindSubnetBlock(c, id); s != nil {
			out = append(out, s.ID)
		}
	}
	return out
}
