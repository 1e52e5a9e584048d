package autoscaling

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// GroupTag is the tag that names an instance's group.
const GroupTag = "aws:autoscaling:groupName"

// sourceOf returns the launch template or launch configuration that a request names.
func sourceOf(r store.Reader, of model.Owned, template *autoscaling.LaunchTemplateSpecification, configuration *string) (model.LaunchSource, error) {
	if configuration != nil {
		if configurationNamed(r, of, *configuration) == nil {
			return model.LaunchSource{}, invalid("Launch configuration name not found - %s", apierr.Clip(*configuration))
		}
		return model.LaunchSource{Configuration: *configuration}, nil
	}
	if template.LaunchTemplateId != nil && template.LaunchTemplateName != nil {
		return model.LaunchSource{}, invalid("Valid requests must contain either launchTemplateId or LaunchTemplateName")
	}
	t := store.LaunchTemplates.Get(r, ptr.Val(template.LaunchTemplateId))
	if template.LaunchTemplateName != nil {
		t = store.LaunchTemplatesByName.First(r, store.Key(of.Account, of.Region, *template.LaunchTemplateName))
	}
	if t == nil || !t.OwnedBy(of.Account, of.Region) {
		return model.LaunchSource{}, invalid("You must use a valid fully-formed launch template. The specified launch template, with template %s, does not exist.", apierr.Clip(ptr.Val(template.LaunchTemplateId)+ptr.Val(template.LaunchTemplateName)))
	}
	out := model.LaunchSource{Template: t.ID, TemplateName: t.Name, Version: ptr.Val(template.Version)}
	_, err := versionOf(r, out)
	return out, err
}

// versionOf returns the template version that a launch source currently resolves to.
func versionOf(r store.Reader, s model.LaunchSource) (*model.LaunchTemplateVersion, error) {
	t := store.LaunchTemplates.Get(r, s.Template)
	if t == nil {
		return nil, invalid("You must use a valid fully-formed launch template. The specified launch template, with template ID %s, does not exist.", s.Template)
	}
	number := t.Default
	switch s.Version {
	case "", "$Default":
	case "$Latest":
		number = t.Latest
	default:
		number, _ = strconv.ParseInt(s.Version, 10, 64)
	}
	if v := store.LaunchTemplateVersions.Get(r, store.TemplateVersion(t.ID, number)); v != nil {
		return v, nil
	}
	return nil, invalid("You must use a valid fully-formed launch template. Could not find the specified version %s for the launch template with ID %s.", apierr.Clip(s.Version), t.ID)
}

// launchData returns the parameters in a launch configuration or template, and the source with its version's number.
func launchData(r store.Reader, owner model.Owned, from model.LaunchSource) (*gen.RunInstancesRequest, model.LaunchSource, error) {
	if from.Configuration != "" {
		l := configurationNamed(r, owner, from.Configuration)
		if l == nil {
			return nil, from, invalid("Launch configuration name not found - %s", from.Configuration)
		}
		stored := new(autoscaling.CreateLaunchConfigurationType)
		err := json.Unmarshal(l.Parameters, stored)
		return ofConfiguration(stored), from, err
	}
	v, err := versionOf(r, from)
	if err != nil {
		return nil, from, err
	}
	from.Version = strconv.FormatInt(v.Number, 10)
	data := new(gen.RunInstancesRequest)
	return data, from, json.Unmarshal(v.Parameters, data)
}

// numbered reports whether a source names a template's version by its number.
func numbered(s model.LaunchSource) bool {
	_, err := strconv.Atoi(s.Version)
	return err == nil
}

// launchRequest returns the request that launches one instance of a group, and the instance's source. An empty subnet
// is the zone's default subnet. The group's own tags are added after the launch.
func launchRequest(
	r store.Reader, g *model.ScalingGroup, option model.LaunchOption, zone, subnet string,
) (*gen.RunInstancesRequest, model.LaunchSource, error) {
	in, from, err := launchData(r, g.Owned, cmp.Or(option.Launch, g.Launch))
	if err != nil {
		return nil, from, err
	}
	if from.Template != "" {
		m := in.InstanceMarketOptions
		if m != nil && (ptr.Val(ptr.Val(m.SpotOptions).SpotInstanceType) == "persistent" || g.Mixed.Request != "" || g.Pool.State != "") {
			return nil, from, invalid("Incompatible launch template: a group cannot use persistent Spot requests, " +
				"and a group with a mixed instances policy or a warm pool cannot use a template with market options.")
		}
		// A parameter of the request replaces the template's as a whole, so the parameters that the group edits are copied.
		in = &gen.RunInstancesRequest{
			LaunchTemplate: &gen.LaunchTemplateSpecification{LaunchTemplateId: &from.Template, Version: &from.Version},
			Placement:      in.Placement, NetworkInterfaces: in.NetworkInterfaces,
			TagSpecifications: slices.DeleteFunc(in.TagSpecifications, func(s *gen.TagSpecification) bool {
				return ptr.Val(s.ResourceType) == "spot-instances-request" || ptr.Val(s.ResourceType) == "elastic-gpu"
			}),
		}
	}
	in.MinCount, in.MaxCount = new(int64(1)), new(int64(1))
	in.InstanceType = cmp.Or(ptr.NonZero(option.Type), in.InstanceType)
	in.ImageId = cmp.Or(ptr.NonZero(option.Image), in.ImageId)
	in.CapacityReservationSpecification = reservationOf(g)
	in.TagSpecifications = withTags(in.TagSpecifications, requirementsTag(g))
	place(r, g, in, zone, subnet)
	return in, from, nil
}

// subnetsIn returns a group's subnets in a zone. If it has none there, the result is one empty id.
func subnetsIn(r store.Reader, g *model.ScalingGroup, zone string) []string {
	if ids := without(g.Subnets, func(id string) bool { return ptr.Val(store.Subnets.Get(r, id)).Zone != zone }); len(ids) > 0 {
		return ids
	}
	return []string{""}
}

// emptiestSubnet returns the group's subnet in a zone that has the fewest interfaces.
func emptiestSubnet(r store.Reader, g *model.ScalingGroup, zone string) string {
	return slices.MinFunc(subnetsIn(r, g, zone), func(a, b string) int {
		return store.InterfacesBySubnet.Count(r, a) - store.InterfacesBySubnet.Count(r, b)
	})
}

// place sets a request's placement group, and its subnet or zone.
func place(r store.Reader, g *model.ScalingGroup, in *gen.RunInstancesRequest, zone, subnet string) {
	in.Placement = cmp.Or(in.Placement, new(gen.Placement))
	in.Placement.AvailabilityZone, in.Placement.AvailabilityZoneId = nil, nil
	if g.PlacementGroup != "" {
		in.Placement.GroupName = &g.PlacementGroup
	}
	switch {
	case subnet == "":
		in.Placement.AvailabilityZone = &zone
	case len(in.NetworkInterfaces) > 0:
		for _, n := range in.NetworkInterfaces {
			// A secondary interface on a LAN keeps its subnet. In the group's subnet, it would silently be in the VPC.
			if index := int(ptr.Val(n.DeviceIndex)); index == 0 || !joinsLAN(r, ptr.Val(n.SubnetId), index) || joinsLAN(r, subnet, index) {
				n.SubnetId = &subnet
			}
		}
	default:
		in.SubnetId = &subnet
	}
}

// joinsLAN reports whether an interface of a subnet is a local network interface at a device index.
func joinsLAN(r store.Reader, subnet string, deviceIndex int) bool {
	s := store.Subnets.Get(r, subnet)
	return s != nil && s.LANAt(deviceIndex) != ""
}

// withTags adds a group's tags to the instance tags of its template. The group's value of a key wins.
func withTags(of []*gen.TagSpecification, mine []*gen.Tag) []*gen.TagSpecification {
	if len(mine) == 0 {
		return of
	}
	out := []*gen.TagSpecification{{ResourceType: new("instance"), Tags: mine}}
	for _, s := range of {
		if ptr.Val(s.ResourceType) != "instance" {
			out = append(out, s)
			continue
		}
		for _, t := range s.Tags {
			if !slices.ContainsFunc(mine, func(m *gen.Tag) bool { return *m.Key == ptr.Val(t.Key) }) {
				out[0].Tags = append(out[0].Tags, t)
			}
		}
	}
	return out
}

// ofConfiguration converts a launch configuration to EC2's launch parameters.
func ofConfiguration(l *autoscaling.CreateLaunchConfigurationType) *gen.RunInstancesRequest {
	in := &gen.RunInstancesRequest{
		ImageId: l.ImageId, KeyName: l.KeyName, InstanceType: l.InstanceType, KernelId: l.KernelId, RamdiskId: l.RamdiskId, EbsOptimized: l.EbsOptimized, UserData: l.UserData,
	}
	if ptr.Val(l.SpotPrice) != "" {
		in.InstanceMarketOptions = spotAt(*l.SpotPrice)
	}
	switch {
	case l.AssociatePublicIpAddress != nil:
		in.NetworkInterfaces = []*gen.InstanceNetworkInterfaceSpecification{{DeviceIndex: new(int64(0)), AssociatePublicIpAddress: l.AssociatePublicIpAddress, DeleteOnTermination: new(true), Groups: l.SecurityGroups}}
	case slices.ContainsFunc(l.SecurityGroups, func(s string) bool { return strings.HasPrefix(s, "sg-") }):
		in.SecurityGroupIds = l.SecurityGroups
	default:
		in.SecurityGroups = l.SecurityGroups
	}
	if p := ptr.Val(l.IamInstanceProfile); arn.Is(p) {
		in.IamInstanceProfile = &gen.IamInstanceProfileSpecification{Arn: &p}
	} else if p != "" {
		in.IamInstanceProfile = &gen.IamInstanceProfileSpecification{Name: &p}
	}
	in.Monitoring = &gen.RunInstancesMonitoringEnabled{Enabled: new(l.InstanceMonitoring == nil || ptr.Val(l.InstanceMonitoring.Enabled))}
	if l.PlacementTenancy != nil {
		in.Placement = &gen.Placement{Tenancy: l.PlacementTenancy}
	}
	if m := l.MetadataOptions; m != nil {
		in.MetadataOptions = &gen.InstanceMetadataOptionsRequest{HttpTokens: m.HttpTokens, HttpPutResponseHopLimit: m.HttpPutResponseHopLimit, HttpEndpoint: m.HttpEndpoint}
	}
	for _, b := range l.BlockDeviceMappings {
		next := &gen.BlockDeviceMapping{DeviceName: b.DeviceName, VirtualName: b.VirtualName}
		if ptr.Val(b.NoDevice) {
			next.NoDevice = new("")
		}
		if e := b.Ebs; e != nil {
			next.Ebs = &gen.EbsBlockDevice{SnapshotId: e.SnapshotId, VolumeSize: e.VolumeSize, VolumeType: e.VolumeType, DeleteOnTermination: e.DeleteOnTermination, Iops: e.Iops, Throughput: e.Throughput, Encrypted: e.Encrypted}
		}
		in.BlockDeviceMappings = append(in.BlockDeviceMappings, next)
	}
	return in
}
