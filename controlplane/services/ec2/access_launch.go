package ec2

import (
	"cmp"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// runInstances adds the resources of a launch request.
func (r *accessOf) runInstances(in *gen.RunInstancesRequest) {
	if l, err := r.api.resolveLater(r.Call, in); err == nil {
		r.launch(l)
	} else {
		r.unresolvedLaunch(in)
	}
}

// launch adds everything that a launch creates or uses, with the values of its template and the defaults.
func (r *accessOf) launch(l *launch) {
	r.tags = slices.Concat(l.in.TagSpecifications, r.tags)
	instance := &model.Instance{
		Type: l.instanceType.Name, Placement: l.place, Metadata: l.metadata, EBSOptimized: ptr.Val(l.in.EbsOptimized),
		AutoRecovery: ptr.Val(ptr.Val(l.in.MaintenanceOptions).AutoRecovery),
	}
	if l.profile != nil {
		instance.Profile.ARN = l.profile.ARN()
	}
	for _, zone := range l.zones { // the scheduler chooses the zone later, so each candidate must be allowed
		k := conditionKeys{}
		instance.Zone = zone
		r.instanceKeys(instance, k)
		k.set("InstanceMarketType", markets[l.spot != nil])
		r.makes("instance", k)
		for _, v := range l.volumes {
			k := conditionKeys{}
			r.newVolumeKeys(zone, v, k)
			r.makes("volume", k)
		}
		r.launchNetwork(*l, zone)
	}
	r.makesIfTagged(resource.SpotRequests.Name, nil)
	r.withIDs("image", l.image.ID)
	r.withIDs("snapshot", mappedSnapshots(l.in.BlockDeviceMappings)...)
	r.withIDs("key-pair", ptr.Val(l.key).ID)
	r.withIDs("placement-group", l.place.GroupID)
	r.withIDs("dedicated-host", l.place.HostID)
	r.withIDs("capacity-reservation", l.place.Target)
	r.templateKeys(l.in)

	r.passesProfile(l.profile, r.arnOf("instance", "*"))
	for _, v := range l.volumes {
		r.encryptsVolume(v, opAttach)
	}
}

// launchNetwork adds the interfaces, subnets and security groups that a launch has in a zone.
func (r *accessOf) launchNetwork(l launch, zone string) {
	l.nics = slices.Clone(l.nics)
	if r.api.resolveSubnetsAndGroups(&l, r.Call, zone) != nil {
		return // the launch fails in this zone
	}
	for _, n := range l.nics {
		r.withIDs("subnet", n.subnet.ID)
		if n.existing != nil {
			r.existing("network-interface", n.existing.ID).setBool("AssociatePublicIpAddress", false)
			r.withIDs("security-group", n.existing.Groups...)
			continue
		}
		r.withIDs("security-group", n.groups...)
		k := conditionKeys{}
		r.interfaceKeys(&model.Interface{Zone: n.subnet.Zone, Subnet: n.subnet.ID, VPC: n.subnet.VPC}, k)
		k.setBool("AssociatePublicIpAddress", ptr.Or(n.public, n.subnet.MapPublicIP))
		r.makes("network-interface", k)
	}
}

// templateKeys adds the template of a resolved request, and sets ec2:LaunchTemplate and ec2:IsLaunchTemplateResource
// on all resources. A resource is the template's unless the request changes the parameters that select it.
func (r *accessOf) templateKeys(in *gen.RunInstancesRequest) {
	var id string
	var template gen.RunInstancesRequest
	if spec := in.LaunchTemplate; spec != nil {
		id = ptr.Val(spec.LaunchTemplateId)
		r.withIDs("launch-template", id)
		template = r.templateParameters(spec)
	}
	for _, res := range r.out {
		k := conditionKeys(res.Keys)
		k.set("LaunchTemplate", r.arnOf("launch-template", id))
		k.setBool("IsLaunchTemplateResource", id != "" && reflect.DeepEqual(selectors(typeOf(res), in), selectors(typeOf(res), &template)))
	}
}

// templateParameters returns the parameters of a template's version. They are empty if the version does not exist.
func (r *accessOf) templateParameters(spec *gen.LaunchTemplateSpecification) (out gen.RunInstancesRequest) {
	t, err := findTemplate(r.Call, spec.LaunchTemplateId, spec.LaunchTemplateName)
	if err != nil {
		return out
	}
	if v, err := findVersion(r.Call, t, spec.Version); err != nil || unpackParameters(v, &out) != nil {
		return gen.RunInstancesRequest{}
	}
	return out
}

// selectors returns the parameters of a launch that select its resources of a type.
func selectors(resourceType string, in *gen.RunInstancesRequest) []any {
	var subnets, groups []string
	for _, n := range in.NetworkInterfaces {
		subnets = append(subnets, cmp.Or(ptr.Val(n.SubnetId), ptr.Val(n.NetworkInterfaceId)))
		groups = append(append(groups, n.Groups...), ptr.Val(n.NetworkInterfaceId))
	}
	p := ptr.Val(in.Placement)
	switch resourceType {
	case "image":
		return []any{in.ImageId}
	case "key-pair":
		return []any{in.KeyName}
	case "volume", "snapshot":
		return []any{in.BlockDeviceMappings}
	case "subnet":
		return []any{in.SubnetId, subnets}
	case "security-group":
		return []any{in.SecurityGroupIds, in.SecurityGroups, groups}
	case "network-interface":
		return []any{in.SubnetId, in.PrivateIpAddress, in.NetworkInterfaces, in.Ipv6Addresses, in.Ipv6AddressCount}
	case "placement-group":
		return []any{p.GroupName, p.GroupId}
	case "dedicated-host":
		return []any{p.HostId}
	case "capacity-reservation":
		return []any{in.CapacityReservationSpecification}
	}
	return nil
}

// unresolvedLaunch adds the resources of a launch that its handler will refuse. An image that is not known counts as
// "*", which a policy that allows only certain images does not match.
func (r *accessOf) unresolvedLaunch(in *gen.RunInstancesRequest) {
	if spec := in.LaunchTemplate; spec != nil {
		merged := r.templateParameters(spec)
		overlay(&merged, in)
		merged.LaunchTemplate = &gen.LaunchTemplateSpecification{
			LaunchTemplateId: new(r.templateID(spec.LaunchTemplateId, spec.LaunchTemplateName)), Version: spec.Version,
		}
		in = &merged
	}
	r.tags = slices.Concat(in.TagSpecifications, r.tags)
	k := conditionKeys{}
	k.set("InstanceType", ptr.Val(in.InstanceType))
	r.makes("instance", k)
	image := ptr.Val(in.ImageId)
	var parameterErr error
	name, byName := strings.CutPrefix(image, ssmImagePrefix)
	if byName && r.api.env.Parameter != nil {
		image, parameterErr = r.api.env.Parameter(r.Call, name)
	}
	before := len(r.out)
	r.withIDs("image", image)
	if len(r.out) == before {
		r.existing("image", "*")
	}
	r.templateKeys(in)
	if parameterErr != nil && apierr.From(parameterErr).Status == http.StatusForbidden {
		r.readsParameter(name)
	}
}

// readsParameter adds the permission to read an SSM parameter. The handler checks it too, but a dry run of a fleet or
// a Spot request does not reach the handler.
func (r *accessOf) readsParameter(reference string) {
	if a, ok := arn.Parse(reference); ok {
		reference = strings.TrimPrefix(a.Resource, "parameter")
	}
	name, _, _ := strings.Cut(reference, ":") // a version or a label follows
	r.out = append(r.out, wire.Resource{ARN: r.ARN("ssm", "parameter/"+strings.TrimPrefix(name, "/")), Action: "ssm:GetParameters"})
}

// fleetTypes lists the resource types of a fleet's launches that the fleet's action is authorized on, besides
// ec2:RunInstances.
var fleetTypes = map[string][]string{
	"CreateFleet":            {"capacity-reservation", "image", "instance", "launch-template", "placement-group", "subnet", "volume"},
	"ModifyFleet":            {"image", "launch-template", "subnet"},
	"RequestSpotFleet":       {"image", "key-pair", "launch-template", "placement-group", "security-group", "snapshot", "subnet"},
	"ModifySpotFleetRequest": {"launch-template", "subnet"},
}

// laterLaunches adds the resources of the launches that a Spot request or a fleet will make, so that the caller gets
// a refusal at once.
func (r *accessOf) laterLaunches(in wire.Input) {
	switch in := in.(type) {
	case *gen.RequestSpotInstancesRequest:
		later := &accessOf{Call: r.Call, api: r.api, name: "RunInstances"}
		later.runInstances(spotLaunch(in))
		r.out = append(r.out, later.out...)
	case *gen.CreateFleetRequest:
		r.fleetLaunches(fleetOptions(in.LaunchTemplateConfigs), fleetMarkets(in))
	case *gen.ModifyFleetRequest:
		r.fleetLaunches(fleetOptions(in.LaunchTemplateConfigs), r.storedMarkets(ptr.Val(in.FleetId)))
	case *gen.RequestSpotFleetRequest:
		config := ptr.Val(in.SpotFleetRequestConfig)
		r.fleetLaunches(spotFleetOptions(&config), fleetMarkets(&gen.CreateFleetRequest{
			TargetCapacitySpecification: &gen.TargetCapacitySpecificationRequest{
				TotalTargetCapacity: config.TargetCapacity, OnDemandTargetCapacity: config.OnDemandTargetCapacity,
			},
		}))
	case *gen.ModifySpotFleetRequestRequest:
		config := gen.SpotFleetRequestConfigData{LaunchTemplateConfigs: in.LaunchTemplateConfigs}
		r.fleetLaunches(spotFleetOptions(&config), r.storedMarkets(ptr.Val(in.SpotFleetRequestId)))
	}
}

// fleetMarkets returns true for Spot and false for On-Demand, for each market that a fleet has a target in. A fleet
// without a target has its default market.
func fleetMarkets(in *gen.CreateFleetRequest) (spot []bool) {
	size := ptr.Val(in.TargetCapacitySpecification)
	for _, market := range []bool{false, true} {
		if size.TotalTargetCapacity != nil && fleetTarget(in, market) > 0 {
			spot = append(spot, market)
		}
	}
	if spot == nil {
		return []bool{ptr.Or(size.DefaultTargetCapacityType, "spot") == "spot"}
	}
	return spot
}

func (r *accessOf) storedMarkets(id string) []bool {
	if f := ownRow(r, fleetTable(id), id); f != nil {
		return fleetMarkets(requestOf(f))
	}
	return []bool{true}
}

// fleetLaunches adds the resources of each launch that a fleet may make.
func (r *accessOf) fleetLaunches(options []fleetOption, spotMarkets []bool) {
	launchTags := slices.DeleteFunc(slices.Clone(r.tags), func(s *gen.TagSpecification) bool {
		return !slices.Contains([]string{"instance", "volume", "network-interface"}, ptr.Val(ptr.Val(s).ResourceType))
	})
	for _, o := range usableOptions(r.api.chooseTypes(r.Call, options[:min(len(options), maxOverrides)], "units")) {
		for _, spot := range spotMarkets {
			later := &accessOf{Call: r.Call, api: r.api, name: "RunInstances", tags: launchTags}
			if l, err := r.api.fleetLaunch(r.Call, o, spot); err == nil {
				later.launch(l)
			} else {
				in := o.request()
				o.mergeInto(in)
				later.unresolvedLaunch(in)
			}
			r.addFleetLaunch(later.out)
		}
	}
	for _, s := range launchTags { // the fleet's own action also sets these tags
		k := conditionKeys{}
		k.setRequestTags(s.Tags)
		k.set("CreateAction", r.name)
		r.out = append(r.out, wire.Resource{ARN: r.arnOf(*s.ResourceType, "*"), Action: "ec2:CreateTags", Keys: k})
	}
}

func (r *accessOf) addFleetLaunch(resources []wire.Resource) {
	for _, res := range resources {
		if res.Action == "" && slices.Contains(fleetTypes[r.name], typeOf(res)) {
			r.out = append(r.out, wire.Resource{ARN: res.ARN, Keys: maps.Clone(res.Keys)})
		}
		res.Action = cmp.Or(res.Action, "ec2:RunInstances")
		r.out = append(r.out, res)
	}
}
