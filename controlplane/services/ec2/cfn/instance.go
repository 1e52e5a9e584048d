package cfn

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

var instance = &provider.Provider{
	Type: "AWS::EC2::Instance", Key: "InstanceIds", Tags: tags("instance"), Lingers: true,
	Live: []string{"PublicIp", "PublicDnsName"},
	Rename: map[string]string{
		"AvailabilityZone": "Placement.AvailabilityZone", "PlacementGroupName": "Placement.GroupName",
		"Tenancy": "Placement.Tenancy", "HostId": "Placement.HostId", "Affinity": "Placement.Affinity",
		"IamInstanceProfile": "IamInstanceProfile.Name", "Monitoring": "Monitoring.Enabled",
		"PrivateIp": "PrivateIpAddress", "PublicIp": "PublicIpAddress",
	},
	Create: provider.Op{
		Action: "ec2:RunInstances", Result: "Instances.0.InstanceId", Edit: editLaunch, Uses: []string{"PropagateTagsToVolumeOnCreation"},
		Skips: []string{"AdditionalInfo", "ElasticInferenceAccelerators", "KernelId", "LicenseSpecifications", "RamdiskId"},
		Func:  func(r *provider.Resource, response Map) { r.Notes["type"] = response.Text("Instances.0.InstanceType") },
	},
	Read: provider.Op{Action: "ec2:DescribeInstances", Result: "Reservations.0.Instances.0", Func: readInstance},
	Ready: func(r *provider.Resource, found Map) {
		if r.Creating() {
			awaitRunning(r, found)
		}
	},
	Delete: provider.Op{Action: "ec2:TerminateInstances"},
	Replaces: func(property string, old, next Map) bool {
		return (property == "BlockDeviceMappings" && !value.Equal(disks(old), disks(next))) ||
			(property == "Tenancy" && isShared(old) != isShared(next))
	},
	Constant: []string{"LaunchTemplate", "PropagateTagsToVolumeOnCreation"},
	Filled: map[string]string{
		"MetadataOptions.HttpEndpoint":            "enabled",
		"MetadataOptions.HttpProtocolIpv6":        "disabled",
		"MetadataOptions.InstanceMetadataTags":    "disabled",
		"MetadataOptions.HttpTokens":              "optional|required",
		"MetadataOptions.HttpPutResponseHopLimit": "1|2",
		"CpuOptions.CoreCount":                    provider.AnyValue,
		"CpuOptions.ThreadsPerCore":               provider.AnyValue,
		"PrivateDnsNameOptions.HostnameType":      "ip-name",
	},
	Gets: []provider.Get{{Properties: []string{"NetworkInterfaces", "Ipv6AddressCount", "Ipv6Addresses"}, Read: readInterfaces}},
	Settings: []provider.Setting{
		provider.SetBy(func(*provider.Resource) {}, "PropagateTagsToVolumeOnCreation"), // it applies only to the launch
		instanceAttribute("DisableApiTermination"),
		instanceAttribute("InstanceInitiatedShutdownBehavior"),
		provider.SetBy(setSourceDestCheck, "SourceDestCheck"),
		provider.SetBy(setInstanceGroups, "SecurityGroupIds"),
		provider.SetBy(setProfile, "IamInstanceProfile"),
		provider.SetBy(setMonitoring, "Monitoring"),
		provider.SetBy(setMetadataOptions, "MetadataOptions"),
		provider.SetBy(setDeleteOnTermination, "BlockDeviceMappings").ReadBy(readMappings),
		provider.SetBy(modifyStopped, needStop...).
			ReadBy(func(r *provider.Resource) Map {
				return r.Find().With(Map{"UserData": readAttribute(r, "Instance", "UserData")})
			}),
		provider.SetBy(setCredits, "CreditSpecification").
			ReadBy(func(r *provider.Resource) Map { return Map{"CreditSpecification": readCredits(r)} }),
		provider.SetBy(setVolumes, "Volumes").ReadBy(readVolumes),
	},
}

func editLaunch(r *provider.Resource, request Map) {
	request["MinCount"], request["MaxCount"] = 1, 1
	r.ResolveImage(request)
	for _, eni := range request.Maps("NetworkInterfaces") {
		eni.Move("GroupSet", "Groups")
	}
	for _, mapping := range request.Maps("BlockDeviceMappings") {
		if mapping.Has("NoDevice") {
			mapping["NoDevice"] = ""
		}
	}
	if r.Props.Bool("PropagateTagsToVolumeOnCreation") && r.Props.Has("Tags.0") {
		request["TagSpecifications"] = append(request.List("TagSpecifications"), Map{"ResourceType": "volume", "Tags": r.Props["Tags"]})
	}

	// Ref of a security group returns its name or its ID, and templates put both into both lists.
	delete(request, "SecurityGroups")
	delete(request, "SecurityGroupIds")
	for _, group := range groupsIn(r.Props) {
		list := "SecurityGroups"
		if strings.HasPrefix(group, "sg-") {
			list = "SecurityGroupIds"
		}
		request[list] = append(request.List(list), group)
	}
}

func groupsIn(properties Map) []string {
	return append(properties.Texts("SecurityGroupIds"), properties.Texts("SecurityGroups")...)
}

func readInstance(r *provider.Resource, found Map) {
	if state := found.Text("State.Name"); state == "terminated" {
		ended(r, state, found.Text("StateReason.Message"))
	}
	found.Set("Monitoring.Enabled", found.Text("Monitoring.State") == "enabled")
	if arn := found.Text("IamInstanceProfile.Arn"); arn != "" {
		found.Set("IamInstanceProfile.Name", path.Base(arn))
	}
	r.RestateImage(found, r.Props.Text("ImageId"))
	if strings.HasPrefix(r.Props.Text("ImageId"), "resolve:") {
		found["ImageId"] = r.Props["ImageId"]
	}

	// Each list gets the groups that the other list does not state, in the template's spelling.
	groups := value.Each(found.Maps("SecurityGroups"), func(g Map) any {
		if slices.Contains(groupsIn(r.Props), g.Text("GroupName")) {
			return g["GroupName"]
		}
		return g["GroupId"]
	})
	found["SecurityGroupIds"] = value.Without(groups, r.Props.List("SecurityGroups"))
	found["SecurityGroups"] = value.Without(groups, r.Props.List("SecurityGroupIds"))
}

func awaitRunning(r *provider.Resource, found Map) {
	switch state := found.Text("State.Name"); state {
	case "running":
	case "stopped":
		r.Fail("The instance %s did not start. %s", r.ID, found.Text("StateReason.Message"))
	default:
		r.Wait("the instance is %s", state)
	}
}

// disks returns the block device mappings by device, without the only member that can change in place.
func disks(properties Map) Map {
	out := Map{}
	for _, mapping := range properties.Clone().Maps("BlockDeviceMappings") {
		delete(mapping.Map("Ebs"), "DeleteOnTermination")
		out[mapping.Text("DeviceName")] = mapping
	}
	return out
}

func isShared(properties Map) bool { return cmp.Or(properties.Text("Tenancy"), "default") == "default" }
