package autoscaling

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

// GroupTag is the tag by which an instance says which group it is of.
const GroupTag = "aws:autoscaling:groupName"

// sourceOf reads what a request has instances made from.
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
		t = store.LaunchTemplates.First(r, "name", store.Key(of.Account, of.Region, *template.LaunchTemplateName))
	}
	if t == nil || !t.OwnedBy(of.Account, of.Region) {
		return model.LaunchSource{}, invalid("You must use a valid fully-formed launch template. The specified launch template, with template %s, does not exist.", apierr.Clip(ptr.Val(template.LaunchTemplateId)+ptr.Val(template.LaunchTemplateName)))
	}
	out := model.LaunchSource{Template: t.ID, TemplateName: t.Name, Version: ptr.Val(template.Version)}
	if _, err := versionOf(r, out); err != nil {
		return out, err
	}
	return out, nil
}

// versionOf returns the version of a template that a group means at the moment.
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

// order is the request by which a group has instances made in a zone, and what they will have been made from.
func order(r store.Reader, g *model.ScalingGroup, zone string, n int, option model.LaunchOption) (*gen.RunInstancesRequest, model.LaunchSource, error) {
	in := &gen.RunInstancesRequest{}
	from := cmp.Or(option.Launch, g.Launch)
	if from.Configuration != "" {
		l := configurationNamed(r, g.Owned, from.Configuration)
		if l == nil {
			return nil, from, invalid("Launch configuration name not found - %s", from.Configuration)
		}
		said := new(autoscaling.CreateLaunchConfigurationType)
		if err := json.Unmarshal(l.Parameters, said); err != nil {
			return nil, from, err
		}
		in = ofConfiguration(said)
	} else {
		v, err := versionOf(r, from)
		if err != nil {
			return nil, from, err
		}
		from.Version = strconv.FormatInt(v.Number, 10)
		said := new(gen.RunInstancesRequest)
		if err := json.Unmarshal(v.Parameters, said); err != nil {
			return nil, from, err
		}
		if m := said.InstanceMarketOptions; m != nil && (ptr.Val(ptr.Val(m.SpotOptions).SpotInstanceType) == "persistent" || g.Mixed.Request != "" || g.Pool.State != "") {
			return nil, from, invalid("Incompatible launch template: a group's Spot requests are one-time, and with a mixed instances policy or a warm pool its template has no market options.")
		}
		// What the group has to say goes before the template, each parameter as a whole: so those are taken over.
		in.LaunchTemplate = &gen.LaunchTemplateSpecification{LaunchTemplateId: &from.Template, Version: &from.Version}
		in.Placement, in.NetworkInterfaces = said.Placement, said.NetworkInterfaces
		in.TagSpecifications = slices.DeleteFunc(said.TagSpecifications, func(s *gen.TagSpecification) bool {
			return ptr.Val(s.ResourceType) == "spot-instances-request" || ptr.Val(s.ResourceType) == "elastic-gpu"
		})
	}
	in.MinCount, in.MaxCount = new(int64(1)), new(int64(n))
	in.InstanceType = cmp.Or(ptr.NonZero(option.Type), in.InstanceType)
	place(r, g, in, zone)
	in.TagSpecifications = withTags(in.TagSpecifications, g.Tags)
	return in, from, nil
}

// place says where instances are to be: in the zone's subnet that has the fewest interfaces, or in the default one.
func place(r store.Reader, g *model.ScalingGroup, in *gen.RunInstancesRequest, zone string) {
	if in.Placement == nil {
		in.Placement = new(gen.Placement)
	}
	in.Placement.AvailabilityZone = nil
	if g.PlacementGroup != "" {
		in.Placement.GroupName = &g.PlacementGroup
	}
	subnet, fewest := "", 0
	for _, id := range g.Subnets {
		if s := store.Subnets.Get(r, id); s != nil && s.Zone == zone {
			if n := store.Interfaces.Count(r, "subnet", id); subnet == "" || n < fewest {
				subnet, fewest = id, n
			}
		}
	}
	switch {
	case subnet == "":
		in.Placement.AvailabilityZone = &zone
	case len(in.NetworkInterfaces) > 0:
		for _, n := range in.NetworkInterfaces {
			n.SubnetId = &subnet
		}
	default:
		in.SubnetId = &subnet
	}
}

// withTags adds a group's tags for its instances to those of the template, and goes before them.
func withTags(of []*gen.TagSpecification, tags []model.ScalingTag) []*gen.TagSpecification {
	var mine []*gen.Tag
	for _, t := range tags {
		if t.Propagate {
			mine = append(mine, &gen.Tag{Key: &t.Key, Value: &t.Value})
		}
	}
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

// ofConfiguration is a launch configuration as EC2 takes it.
func ofConfiguration(l *autoscaling.CreateLaunchConfigurationType) *gen.RunInstancesRequest {
	in := &gen.RunInstancesRequest{
		ImageId: l.ImageId, KeyName: l.KeyName, InstanceType: l.InstanceType, KernelId: l.KernelId, RamdiskId: l.RamdiskId, EbsOptimized: l.EbsOptimized, UserData: l.UserData,
	}
	if ptr.Val(l.SpotPrice) != "" {
		in.InstanceMarketOptions = spotAt(*l.SpotPrice)
	}
	groups := func(in *gen.RunInstancesRequest) { in.SecurityGroupIds = l.SecurityGroups }
	if !slices.ContainsFunc(l.SecurityGroups, func(s string) bool { return strings.HasPrefix(s, "sg-") }) {
		groups = func(in *gen.RunInstancesRequest) { in.SecurityGroups = l.SecurityGroups }
	}
	if l.AssociatePublicIpAddress != nil {
		in.NetworkInterfaces = []*gen.InstanceNetworkInterfaceSpecification{{DeviceIndex: new(int64(0)), AssociatePublicIpAddress: l.AssociatePublicIpAddress, DeleteOnTermination: new(true), Groups: l.SecurityGroups}}
	} else {
		groups(in)
	}
	if p := ptr.Val(l.IamInstanceProfile); strings.HasPrefix(p, "arn:") {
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

// try looks up all that a group's launches name, so that a mistake is reported to the caller who makes it.
func (a *API) try(c *action.Call, g *model.ScalingGroup) error {
	for _, zone := range g.Zones {
		for _, option := range optionsOf(g) {
			if err := a.tryIn(c, g, zone, option); err != nil {
				return err
			}
		}
	}
	return nil
}

func (a *API) tryIn(c *action.Call, g *model.ScalingGroup, zone string, option model.LaunchOption) error {
	in, _, err := order(c, g, zone, 1, option)
	if err != nil {
		return err
	}
	run, err := a.Registry.Find(wire.EC2, "RunInstances")
	if err != nil {
		return err
	}
	if err := run.Try(c, in); err != nil {
		if e, ok := errors.AsType[*apierr.Error](err); ok && g.Launch.Template != "" {
			return invalid("You must use a valid fully-formed launch template. %s", e.Message)
		} else if ok {
			return invalid("%s", e.Message)
		}
		return err
	}
	return nil
}

// launchAccess is what who makes a group has to be allowed besides: to launch what it launches.
func (a *API) launchAccess(c *action.Call, g *model.ScalingGroup) []wire.Resource {
	run, err := a.Registry.Find(wire.EC2, "RunInstances")
	if err != nil {
		return nil
	}
	var out []wire.Resource
	for _, option := range optionsOf(g) {
		if in, _, err := order(c, g, cmp.Or(g.Zones...), 1, option); err == nil { // else the action says so
			out = append(out, a.Registry.Resources(run, c, in)...)
		}
	}
	for i := range out {
		if out[i].Action == "" {
			out[i].Action = "ec2:RunInstances"
		}
	}
	return out
}
