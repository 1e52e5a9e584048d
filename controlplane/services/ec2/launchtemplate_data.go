package ec2

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A version's parameters are stored as JSON with the API's member names. The API has separate structures for requests,
// responses and RunInstances. Their members have the same names, except those handled in withTemplate, so all three are
// decoded from the same JSON.

// packParameters encodes a template's parameters, and omits those that are not set.
func packParameters(data *gen.RequestLaunchTemplateData) ([]byte, error) {
	all, err := json.Marshal(data)
	if err != nil {
		return nil, err
	}
	d := json.NewDecoder(bytes.NewReader(all))
	d.UseNumber()
	var tree any
	if err := d.Decode(&tree); err != nil {
		return nil, err
	}
	return json.Marshal(given(tree))
}

// given drops the members that are null.
func given(tree any) any {
	switch t := tree.(type) {
	case map[string]any:
		for k, v := range t {
			if v == nil {
				delete(t, k)
			} else {
				t[k] = given(v)
			}
		}
	case []any:
		for i := range t {
			t[i] = given(t[i])
		}
	}
	return tree
}

func unpackParameters(v *model.LaunchTemplateVersion, into any) error {
	if err := json.Unmarshal(v.Parameters, into); err != nil {
		return fmt.Errorf("version %d of launch template %s: %w", v.Number, v.Template, err)
	}
	return nil
}

// moveGroupsToInterfaces gives a template's security groups to the request's new interfaces that name none. Otherwise
// the merged launch would be refused for having both. Karpenter validates a node class with such a request.
func moveGroupsToInterfaces(merged, request *gen.RunInstancesRequest) {
	if len(request.NetworkInterfaces) == 0 || len(request.SecurityGroupIds) > 0 || len(merged.SecurityGroupIds) == 0 {
		return
	}
	merged.NetworkInterfaces = nil
	for _, n := range request.NetworkInterfaces {
		own := ptr.Val(n) // a copy, because the request is resolved more than once
		if len(own.Groups) == 0 && own.NetworkInterfaceId == nil {
			own.Groups = merged.SecurityGroupIds
		}
		merged.NetworkInterfaces = append(merged.NetworkInterfaces, &own)
	}
	merged.SecurityGroupIds = nil
}

// overlay copies each member that is set in over to under.
func overlay[T any](under, over *T) {
	u, o := reflect.ValueOf(under).Elem(), reflect.ValueOf(over).Elem()
	for i := range o.NumField() {
		if !o.Field(i).IsZero() {
			u.Field(i).Set(o.Field(i))
		}
	}
}

// checkTemplate rejects the parameters that would be invalid in every launch. A launch can override the other
// parameters, so they are checked at launch.
func checkTemplate(description *string, data *gen.RequestLaunchTemplateData) error {
	if len(ptr.Val(description)) > 255 {
		return apierr.New("InvalidParameterValue", "The version description is longer than 255 characters.")
	}
	if data == nil {
		return resource.MissingParameter("LaunchTemplateData")
	}
	if data.InstanceRequirements != nil && data.InstanceType != nil {
		return apierr.New("InvalidParameterCombination", "Specify either an instance type or instance requirements, not both.")
	}
	placement := ptr.Val(data.Placement)
	if err := resource.CheckOneZone(placement.AvailabilityZone, placement.AvailabilityZoneId); err != nil {
		return err
	}
	if _, err := decodeUserData(data.UserData); err != nil {
		return err
	}
	for _, s := range data.TagSpecifications {
		if err := resource.CheckOneOf("resourceType", s.ResourceType, "instance", "volume", "network-interface", "spot-instances-request", "elastic-gpu"); err != nil {
			return err
		}
		if err := resource.CheckTags(s.Tags); err != nil {
			return err
		}
	}
	return nil
}

// withTemplate merges a request with its launch template. A parameter in the request replaces the template's parameter
// as a whole.
func (a *API) withTemplate(c *action.Call, in *gen.RunInstancesRequest) (*gen.RunInstancesRequest, error) {
	if in.LaunchTemplate == nil {
		return in, nil
	}
	t, err := findTemplate(c, in.LaunchTemplate.LaunchTemplateId, in.LaunchTemplate.LaunchTemplateName)
	if err != nil {
		return nil, err
	}
	v, err := findVersion(c, t, in.LaunchTemplate.Version)
	if err != nil {
		return nil, err
	}
	out := new(gen.RunInstancesRequest)
	if err := unpackParameters(v, out); err != nil {
		return nil, err
	}
	data := new(gen.RequestLaunchTemplateData) // for the members that RunInstances names differently or lacks
	if err := unpackParameters(v, data); err != nil {
		return nil, err
	}
	if member := unsupportedMember(data); member != "" {
		return nil, apierr.New("Unsupported", "The requested configuration is currently not supported: %s in the launch template.", member)
	}
	out.ElasticGpuSpecification = data.ElasticGpuSpecifications
	if it := a.deps.Types.Get(ptr.Val(cmp.Or(in.InstanceType, out.InstanceType))); it != nil && !it.Burstable {
		out.CreditSpecification = nil // one template may serve burstable and other types
	}
	if data.InstanceRequirements != nil && in.InstanceType == nil {
		return nil, apierr.New("InvalidParameterCombination",
			"The launch template has instance requirements, which RunInstances does not support. Specify an instance type.")
	}
	if len(in.SecurityGroupIds)+len(in.SecurityGroups) > 0 { // two ways to say the same
		out.SecurityGroupIds, out.SecurityGroups = nil, nil
	}
	out.TagSpecifications = slices.DeleteFunc(out.TagSpecifications, func(s *gen.TagSpecification) bool {
		onDemand := cmp.Or(out.InstanceMarketOptions, in.InstanceMarketOptions) == nil
		// No such resource will be created.
		return (ptr.Val(s.ResourceType) == resource.SpotRequests.Name && onDemand) || ptr.Val(s.ResourceType) == "elastic-gpu"
	})
	overlay(out, in)
	moveGroupsToInterfaces(out, in)
	out.NetworkInterfaces = withoutStoredOnly(out.NetworkInterfaces, data)
	out.LaunchTemplate = nil
	if err := checkRunInstances(out); err != nil {
		return nil, err
	}
	out.LaunchTemplate = &gen.LaunchTemplateSpecification{LaunchTemplateId: &t.ID, Version: new(strconv.FormatInt(v.Number, 10))}
	return out, nil
}

// The tags that name an instance's launch template and version.
const (
	templateTag        = "aws:ec2launchtemplate:id"
	templateVersionTag = "aws:ec2launchtemplate:version"
)

// fromTemplate adds these tags to those of an instance.
func fromTemplate(tags model.Tags, from *gen.LaunchTemplateSpecification) model.Tags {
	if from == nil {
		return tags
	}
	out := tags.Clone()
	out[templateTag], out[templateVersionTag] = *from.LaunchTemplateId, *from.Version
	return out
}

// getLaunchTemplateData returns the launch template data for launching more instances like the given instance.
func (a *API) getLaunchTemplateData(c *action.Call, in *gen.GetLaunchTemplateDataRequest) (*gen.GetLaunchTemplateDataResult, error) {
	i, err := getInstance(c, in.InstanceId)
	if err != nil {
		return nil, err
	}
	shown := a.toInstance(i)
	out := &gen.ResponseLaunchTemplateData{
		ImageId: &i.ImageID, InstanceType: &i.Type, KeyName: ptr.NonZero(i.KeyName), EbsOptimized: &i.EBSOptimized,
		Monitoring: &gen.LaunchTemplatesMonitoring{Enabled: &i.Monitoring}, DisableApiTermination: &i.NoAPITerminate, DisableApiStop: &i.NoAPIStop,
		InstanceInitiatedShutdownBehavior: &i.ShutdownAction,
		MetadataOptions: &gen.LaunchTemplateInstanceMetadataOptions{
			HttpTokens: &i.Metadata.HTTPTokens, HttpEndpoint: &i.Metadata.HTTPEndpoint, HttpPutResponseHopLimit: new(int64(i.Metadata.HopLimit)),
			HttpProtocolIpv6: &i.Metadata.HTTPIPv6, InstanceMetadataTags: &i.Metadata.InstanceTags,
		},
	}
	if len(i.UserData) > 0 {
		out.UserData = new(base64.StdEncoding.EncodeToString(i.UserData))
	}
	if i.CreditSpec != "" {
		out.CreditSpecification = &gen.CreditSpecification{CpuCredits: &i.CreditSpec}
	}
	if p := shown.Placement; p != nil {
		out.Placement = &gen.LaunchTemplatePlacement{AvailabilityZone: p.AvailabilityZone, GroupName: p.GroupName, Tenancy: p.Tenancy}
	}
	for v := range i.volumes() {
		iops, throughput := v.Rates()
		out.BlockDeviceMappings = append(out.BlockDeviceMappings, &gen.LaunchTemplateBlockDeviceMapping{DeviceName: &v.Device, Ebs: &gen.LaunchTemplateEbsBlockDevice{
			Encrypted: new(v.KMSKey != ""), KmsKeyId: ptr.NonZero(v.KMSKey), DeleteOnTermination: &v.DeleteOnTermination, VolumeSize: new(int64(v.SizeGiB)), VolumeType: &v.Type,
			SnapshotId: ptr.NonZero(v.SnapshotID), Iops: rate(iops), Throughput: rate(throughput),
		}})
	}
	for _, n := range shown.NetworkInterfaces {
		spec := &gen.LaunchTemplateInstanceNetworkInterfaceSpecification{
			DeviceIndex: n.Attachment.DeviceIndex, DeleteOnTermination: n.Attachment.DeleteOnTermination, Description: n.Description,
			SubnetId: n.SubnetId, InterfaceType: n.InterfaceType, NetworkCardIndex: n.Attachment.NetworkCardIndex,
		}
		if *n.Attachment.DeviceIndex == 0 && len(shown.NetworkInterfaces) == 1 {
			spec.AssociatePublicIpAddress = new(n.Association != nil)
		}
		if len(n.Ipv6Addresses)+len(n.Ipv6Prefixes) > 0 { // counts, because the instance keeps its addresses
			spec.Ipv6AddressCount, spec.Ipv6PrefixCount = new(int64(len(n.Ipv6Addresses))), ptr.NonZero(int64(len(n.Ipv6Prefixes)))
		}
		for _, g := range n.Groups {
			spec.Groups = append(spec.Groups, *g.GroupId)
		}
		out.NetworkInterfaces = append(out.NetworkInterfaces, spec)
	}
	if tags := userTagsOf(i.Tags); len(tags) > 0 {
		out.TagSpecifications = []*gen.LaunchTemplateTagSpecification{{ResourceType: new("instance"), Tags: resource.ToTags(tags)}}
	}
	return &gen.GetLaunchTemplateDataResult{LaunchTemplateData: out}, nil
}

// userTagsOf are the tags that a user may set.
func userTagsOf(all model.Tags) model.Tags {
	out := all.Clone()
	maps.DeleteFunc(out, func(key, _ string) bool { return kit.ReservedTag(key) })
	return out
}
