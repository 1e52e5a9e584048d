package conformance

import (
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
)

// World is a cloud with two accounts. Each has an instance and the resources that the instance needs.
type World struct {
	// First and Second make a call as one account or the other.
	First, Second func(action string, form url.Values) Answer
	// Changes returns a value that changes with every write.
	Changes func() string
	// Private is an image of the first account, and Shared is an image that all accounts may launch.
	Private, Shared string
	// KeyName and GroupName name a key pair and a security group of the first account. The second account has neither
	// name.
	KeyName, GroupName string
}

// Answer is what a client sees.
type Answer struct {
	Status     int
	Code, Text string
}

// KMSKey is a key of KMS that the first account has.
const KMSKey = "01234567-89ab-4cde-8f01-23456789abcd"

// Foreign lists, for every action, the expected response when a request names another account's resource. Each line has
// an error code and a request. In a request, {sg} is the other account's ID with that prefix, and {own:sg} is the
// caller's own. The code OK marks requests that succeed at EC2 even if the resource does not exist; they must not
// change or reveal anything. An action whose parameters name no resources has an empty entry.
// which no parameter names an account's things has an empty entry.
var Foreign = map[string][]string{
	"CreateKeyPair": {}, "ImportKeyPair": {}, "GetCallerIdentity": {},
	"GetDefaultCreditSpecification": {}, "ModifyDefaultCreditSpecification": {},
	"DescribeAccountAttributes": {}, "GetInstanceMetadataDefaults": {}, "ModifyInstanceMetadataDefaults": {}, "DescribeAvailabilityZones": {}, "DescribeRegions": {},
	"GetSerialConsoleAccessStatus": {}, "EnableSerialConsoleAccess": {}, "DisableSerialConsoleAccess": {}, "GetInstanceTypesFromInstanceRequirements": {},
	"EnableAllowedImagesSettings": {}, "DisableAllowedImagesSettings": {}, "GetAllowedImagesSettings": {}, "ReplaceImageCriteriaInAllowedImagesSettings": {},
	"DescribeInstanceTopology":      {"InvalidInstanceID.NotFound InstanceId.1={i}", "InvalidPlacementGroup.Unknown GroupName.1={placement-group}"},
	"DescribeInstanceTypeOfferings": {}, "DescribeInstanceTypes": {}, "CreatePlacementGroup": {}, "CreateCapacityReservation": {},
	"DescribeReservedInstancesOfferings": {"InvalidReservedInstancesOfferingId ReservedInstancesOfferingId.1=x"},
	"PurchaseReservedInstancesOffering":  {"InvalidReservedInstancesOfferingId ReservedInstancesOfferingId=x&InstanceCount=1"},
	"DescribeReservedInstances":          {"OK Filter.1.Name=state&Filter.1.Value.1=active"},

	"AllocateHosts":                {"Unsupported AvailabilityZone=x&InstanceType=t3.nano&AssetId.1=x"},
	"ReleaseHosts":                 {"OK HostId.1={h}"},
	"ModifyHosts":                  {"OK HostId.1={h}&AutoPlacement=off"},
	"DescribeHosts":                {"InvalidHostID.NotFound HostId.1={h}", "OK Filter.1.Name=auto-placement&Filter.1.Value.1=on"},
	"DeletePlacementGroup":         {"InvalidPlacementGroup.Unknown GroupName={placement-group}"},
	"DescribePlacementGroups":      {"InvalidPlacementGroup.Unknown GroupId.1={pg}", "InvalidPlacementGroup.Unknown GroupName.1={placement-group}", "OK Filter.1.Name=strategy&Filter.1.Value.1=cluster"},
	"CancelCapacityReservation":    {"InvalidCapacityReservationId.NotFound CapacityReservationId={cr}"},
	"ModifyCapacityReservation":    {"InvalidCapacityReservationId.NotFound CapacityReservationId={cr}&InstanceCount=2"},
	"GetCapacityReservationUsage":  {"InvalidCapacityReservationId.NotFound CapacityReservationId={cr}"},
	"DescribeCapacityReservations": {"InvalidCapacityReservationId.NotFound CapacityReservationId.1={cr}", "OK Filter.1.Name=owner-id&Filter.1.Value.1={account}"},
	"ModifyInstancePlacement": {
		"InvalidInstanceID.NotFound InstanceId={i}&GroupName=", "InvalidPlacementGroup.Unknown InstanceId={own:i}&GroupId={pg}",
		"InvalidPlacementGroup.Unknown InstanceId={own:i}&GroupName={placement-group}", "InvalidHostID.NotFound InstanceId={own:i}&HostId={h}",
	},
	"ModifyInstanceCapacityReservationAttributes": {
		"InvalidInstanceID.NotFound InstanceId={i}&CapacityReservationSpecification.CapacityReservationPreference=none",
		"InvalidCapacityReservationId.NotFound InstanceId={own:i}&CapacityReservationSpecification.CapacityReservationTarget.CapacityReservationId={cr}",
	},

	"AuthorizeSecurityGroupEgress": {
		"InvalidGroup.NotFound GroupId={sg}&" + onePermission + "&IpPermissions.1.IpRanges.1.CidrIp=10.0.0.0/8",
		"InvalidGroup.NotFound GroupId={own:sg}&" + onePermission + "&IpPermissions.1.Groups.1.GroupId={sg}",
	},
	"AuthorizeSecurityGroupIngress": {
		"InvalidGroup.NotFound GroupId={sg}&IpProtocol=tcp&FromPort=1&ToPort=1&CidrIp=10.0.0.0/8",
		"InvalidGroup.NotFound GroupName={group-name}&IpProtocol=tcp&FromPort=1&ToPort=1&CidrIp=10.0.0.0/8",
		"InvalidGroup.NotFound GroupId={own:sg}&" + onePermission + "&IpPermissions.1.Groups.1.GroupId={sg}",
		"InvalidGroup.NotFound GroupId={own:sg}&" + onePermission + "&IpPermissions.1.Groups.1.GroupId={sg}&IpPermissions.1.Groups.1.UserId={account}",
		"InvalidGroup.NotFound GroupId={own:sg}&" + onePermission + "&IpPermissions.1.Groups.1.GroupName={group-name}",
		"InvalidPrefixListID.NotFound GroupId={own:sg}&" + onePermission + "&IpPermissions.1.PrefixListIds.1.PrefixListId={pl}",
	},
	"CreateSecurityGroup": {"InvalidVpcID.NotFound GroupName=new&GroupDescription=new&VpcId={vpc}"},
	"CreateTags":          tagged("&Tag.1.Key=mine&Tag.1.Value=now"),
	"DeleteTags":          tagged("&Tag.1.Key=Name"),
	"DeleteKeyPair":       {"OK KeyName={key-name}", "OK KeyPairId={key}"},
	"DeleteSecurityGroup": {"InvalidGroup.NotFound GroupId={sg}", "InvalidGroup.NotFound GroupName={group-name}"},
	"RegisterImage":       {"InvalidSnapshot.NotFound Name=mine&BlockDeviceMapping.1.DeviceName=/dev/xvda&BlockDeviceMapping.1.Ebs.SnapshotId={private-snap}"},
	"MonitorInstances":    {"InvalidInstanceID.NotFound InstanceId.1={i}", "InvalidInstanceID.NotFound InstanceId.1={own:i}&InstanceId.2={i}"}, "UnmonitorInstances": {"InvalidInstanceID.NotFound InstanceId.1={i}"},
	"GetPasswordData": {"InvalidInstanceID.NotFound InstanceId={i}"}, "GetEbsEncryptionByDefault": {}, "EnableEbsEncryptionByDefault": {}, "DisableEbsEncryptionByDefault": {},
	"GetEbsDefaultKmsKeyId": {}, "ResetEbsDefaultKmsKeyId": {}, "ModifyEbsDefaultKmsKeyId": {"InvalidParameterValue KmsKeyId=" + KMSKey},
	"CopyImage":   {"InvalidAMIID.NotFound Name=mine&SourceRegion=eu-central-1&SourceImageId={ami}"},
	"EnableImage": {"InvalidAMIID.NotFound ImageId={ami}", "AuthFailure ImageId={shared}"}, "DisableImage": {"InvalidAMIID.NotFound ImageId={ami}", "AuthFailure ImageId={shared}"},
	"ImportImage": {"InvalidSnapshot.NotFound DiskContainer.1.SnapshotId={private-snap}"}, "ImportSnapshot": {"InvalidParameterValue DiskContainer.Url=https://example.com/disk.raw&Encrypted=true&KmsKeyId=" + KMSKey},
	"DescribeImportImageTasks": {"OK Filters.1.Name=task-state&Filters.1.Value.1=active"}, "DescribeImportSnapshotTasks": {"OK Filters.1.Name=task-state&Filters.1.Value.1=active"},
	// The world has no import tasks.
	"CancelImportTask":         {"InvalidConversionTaskId ImportTaskId=import-ami-0123456789abcdef0"},
	"ExportImage":              {"InvalidAMIID.NotFound ImageId={ami}&DiskImageFormat=VMDK&S3ExportLocation.S3Bucket=x"},
	"DescribeExportImageTasks": {"OK Filter.1.Name=task-state&Filter.1.Value.1=active"}, "CancelExportTask": {"InvalidExportTaskID.NotFound ExportTaskId=export-ami-0123456789abcdef0"},
	"EnableImageDeprecation": {"InvalidAMIID.NotFound ImageId={ami}&DeprecateAt=2030-01-01T00:00:00Z"}, "DisableImageDeprecation": {"InvalidAMIID.NotFound ImageId={ami}"},
	"EnableFastLaunch": {"InvalidAMIID.NotFound ImageId={ami}"}, "DisableFastLaunch": {"InvalidAMIID.NotFound ImageId={ami}"}, "DescribeFastLaunchImages": {"InvalidAMIID.NotFound ImageId.1={ami}"},
	"EnableImageDeregistrationProtection": {"InvalidAMIID.NotFound ImageId={ami}"}, "DisableImageDeregistrationProtection": {"InvalidAMIID.NotFound ImageId={ami}"},
	"CreateImage":       {"InvalidInstanceID.NotFound InstanceId={i}&Name=mine"},
	"CreateSnapshot":    {"InvalidVolume.NotFound VolumeId={vol}"},
	"CopySnapshot":      {"InvalidSnapshot.NotFound SourceSnapshotId={private-snap}&SourceRegion=eu-central-1"},
	"CreateSnapshots":   {"InvalidInstanceID.NotFound InstanceSpecification.InstanceId={i}"},
	"DeleteSnapshot":    {"InvalidSnapshot.NotFound SnapshotId={private-snap}"},
	"DescribeSnapshots": {"InvalidSnapshot.NotFound SnapshotId.1={private-snap}", "OK Filter.1.Name=owner-id&Filter.1.Value.1={account}"},
	"DeregisterImage":   {"InvalidAMIID.NotFound ImageId={ami}", "AuthFailure ImageId={shared}"},

	"DescribeAddresses":          {"InvalidAllocationID.NotFound AllocationId.1=eipalloc-0123456789abcdef0", "OK Filter.1.Name=instance-id&Filter.1.Value.1={i}"},
	"DescribeAddressesAttribute": {"InvalidAllocationID.NotFound AllocationId.1=eipalloc-0123456789abcdef0&Attribute=domain-name"},
	"DescribeDhcpOptions":        {"InvalidDhcpOptionID.NotFound DhcpOptionsId.1={dopt}", "OK Filter.1.Name=dhcp-options-id&Filter.1.Value.1={dopt}"},
	"DescribeImageAttribute":     {"InvalidAMIID.NotFound ImageId={ami}&Attribute=launchPermission", "AuthFailure ImageId={shared}&Attribute=launchPermission"},
	"DescribeImages":             {"InvalidAMIID.NotFound ImageId.1={ami}", "OK Filter.1.Name=image-id&Filter.1.Value.1={ami}", "OK Owner.1={account}"},
	"DescribeInstanceAttribute":  {"InvalidInstanceID.NotFound InstanceId={i}&Attribute=userData"},
	"DescribeInstances":          {"InvalidInstanceID.NotFound InstanceId.1={i}", "OK Filter.1.Name=instance-id&Filter.1.Value.1={i}", "OK Filter.1.Name=owner-id&Filter.1.Value.1={account}"},
	"DescribeInternetGateways":   {"InvalidInternetGatewayID.NotFound InternetGatewayId.1={igw}", "OK Filter.1.Name=attachment.vpc-id&Filter.1.Value.1={vpc}"},
	"DescribeKeyPairs":           {"InvalidKeyPair.NotFound KeyName.1={key-name}", "InvalidKeyPair.NotFound KeyPairId.1={key}"},
	"DescribeNetworkAcls":        {"InvalidNetworkAclID.NotFound NetworkAclId.1={acl}", "OK Filter.1.Name=vpc-id&Filter.1.Value.1={vpc}"},
	"DescribeNetworkInterfaces":  {"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId.1={eni}", "OK Filter.1.Name=vpc-id&Filter.1.Value.1={vpc}"},
	"CreateManagedPrefixList":    {}, "DescribePrefixLists": {"InvalidPrefixListID.NotFound PrefixListId.1={pl}"},
	"DeleteManagedPrefixList": {"InvalidPrefixListID.NotFound PrefixListId={pl}"}, "DescribeManagedPrefixLists": {"InvalidPrefixListID.NotFound PrefixListId.1={pl}", "OK Filter.1.Name=owner-id&Filter.1.Value.1={account}"},
	"GetManagedPrefixListAssociations": {"InvalidPrefixListID.NotFound PrefixListId={pl}"}, "GetManagedPrefixListEntries": {"InvalidPrefixListID.NotFound PrefixListId={pl}"},
	"ModifyManagedPrefixList": {"InvalidPrefixListID.NotFound PrefixListId={pl}&PrefixListName=mine"}, "RestoreManagedPrefixListVersion": {"InvalidPrefixListID.NotFound PrefixListId={pl}&PreviousVersion=1&CurrentVersion=1"},
	"DescribeSecurityGroupReferences": {"InvalidGroup.NotFound GroupId.1={sg}"}, "DescribeStaleSecurityGroups": {"InvalidVpcID.NotFound VpcId={vpc}"}, "GetSecurityGroupsForVpc": {"InvalidVpcID.NotFound VpcId={vpc}"},

	"AssignPrivateIpAddresses":          {"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId={eni}&SecondaryPrivateIpAddressCount=1"},
	"UnassignPrivateIpAddresses":        {"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId={eni}&PrivateIpAddress.1=172.31.0.9"},
	"AttachNetworkInterface":            {"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId={eni}&InstanceId={own:i}&DeviceIndex=1", "InvalidInstanceID.NotFound NetworkInterfaceId={own:eni}&InstanceId={i}&DeviceIndex=1"},
	"CreateNetworkInterface":            {"InvalidSubnetID.NotFound SubnetId={subnet}", "InvalidGroup.NotFound SubnetId={own:subnet}&SecurityGroupId.1={sg}"},
	"DeleteNetworkInterface":            {"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId={eni}"},
	"DescribeNetworkInterfaceAttribute": {"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId={eni}&Attribute=description"},
	"DetachNetworkInterface":            {"InvalidAttachmentID.NotFound AttachmentId={eni-attach}"},
	"ModifyNetworkInterfaceAttribute":   {"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId={eni}&Description.Value=mine", "InvalidGroup.NotFound NetworkInterfaceId={own:eni}&SecurityGroupId.1={sg}"},
	"ResetNetworkInterfaceAttribute":    {"InvalidNetworkInterfaceID.NotFound NetworkInterfaceId={eni}&SourceDestCheck=true"},
	"CreateNetworkAcl":                  {"InvalidVpcID.NotFound VpcId={vpc}"},
	"CreateNetworkAclEntry":             {"InvalidNetworkAclID.NotFound NetworkAclId={acl}&" + oneEntry},
	"DeleteNetworkAcl":                  {"InvalidNetworkAclID.NotFound NetworkAclId={acl}"},
	"DeleteNetworkAclEntry":             {"InvalidNetworkAclID.NotFound NetworkAclId={acl}&RuleNumber=100&Egress=false"},
	"ReplaceNetworkAclAssociation":      {"InvalidAssociationID.NotFound AssociationId={aclassoc}&NetworkAclId={own:acl}", "InvalidNetworkAclID.NotFound AssociationId={own:aclassoc}&NetworkAclId={acl}"},
	"ReplaceNetworkAclEntry":            {"InvalidNetworkAclID.NotFound NetworkAclId={acl}&" + oneEntry},

	"DescribeRouteTables":        {"InvalidRouteTableID.NotFound RouteTableId.1={rtb}", "OK Filter.1.Name=vpc-id&Filter.1.Value.1={vpc}"},
	"DescribeSecurityGroupRules": {"InvalidSecurityGroupRuleId.NotFound SecurityGroupRuleId.1={sgr}", "OK Filter.1.Name=group-id&Filter.1.Value.1={sg}"},
	"DescribeSecurityGroups":     {"InvalidGroup.NotFound GroupId.1={sg}", "InvalidGroup.NotFound GroupName.1={group-name}", "OK Filter.1.Name=vpc-id&Filter.1.Value.1={vpc}"},
	"DescribeSubnets":            {"InvalidSubnetID.NotFound SubnetId.1={subnet}", "OK Filter.1.Name=vpc-id&Filter.1.Value.1={vpc}"},
	"DescribeTags":               {"OK Filter.1.Name=resource-id&Filter.1.Value.1={i}"},
	"DescribeVolumes":            {"InvalidVolume.NotFound VolumeId.1={vol}", "OK Filter.1.Name=attachment.instance-id&Filter.1.Value.1={i}"},
	"DescribeVpcAttribute":       {"InvalidVpcID.NotFound VpcId={vpc}&Attribute=enableDnsSupport"},
	"DescribeVpcs":               {"InvalidVpcID.NotFound VpcId.1={vpc}", "OK Filter.1.Name=owner-id&Filter.1.Value.1={account}"},
	"DescribeInstanceStatus":     {"InvalidInstanceID.NotFound InstanceId.1={i}", "InvalidInstanceID.NotFound IncludeAllInstances=true&InstanceId.1={own:i}&InstanceId.2={i}"},
	"GetInstanceUefiData":        {"InvalidInstanceID.NotFound InstanceId={i}"},
	"GetConsoleScreenshot":       {"InvalidInstanceID.NotFound InstanceId={i}"},
	"GetConsoleOutput":           {"InvalidInstanceID.NotFound InstanceId={i}"},
	"ModifyImageAttribute":       {"InvalidAMIID.NotFound ImageId={ami}&LaunchPermission.Add.1.UserId={own:account}", "AuthFailure ImageId={shared}&Description.Value=mine"},
	"ModifyInstanceAttribute":    {"InvalidInstanceID.NotFound InstanceId={i}&DisableApiTermination.Value=true", "InvalidGroup.NotFound InstanceId={own:i}&GroupId.1={sg}", "InvalidGroup.NotFound InstanceId={own:i}&GroupId.1={own:sg}&GroupId.2={sg}"},
	"RebootInstances":            {"InvalidInstanceID.NotFound InstanceId.1={i}", "InvalidInstanceID.NotFound InstanceId.1={own:i}&InstanceId.2={i}"},
	"ResetInstanceAttribute":     {"InvalidInstanceID.NotFound InstanceId={i}&Attribute=sourceDestCheck"},
	"RevokeSecurityGroupEgress":  {"InvalidGroup.NotFound GroupId={sg}&SecurityGroupRuleId.1={sgr}", "InvalidSecurityGroupRuleId.NotFound GroupId={own:sg}&SecurityGroupRuleId.1={sgr}"},
	"StartInstances":             {"InvalidInstanceID.NotFound InstanceId.1={i}", "InvalidInstanceID.NotFound InstanceId.1={own:i}&InstanceId.2={i}"},
	"StopInstances":              {"InvalidInstanceID.NotFound InstanceId.1={i}", "InvalidInstanceID.NotFound InstanceId.1={own:i}&InstanceId.2={i}"},
	"TerminateInstances":         {"InvalidInstanceID.NotFound InstanceId.1={i}", "InvalidInstanceID.NotFound InstanceId.1={own:i}&InstanceId.2={i}"},
	"RevokeSecurityGroupIngress": {
		"InvalidGroup.NotFound GroupId={sg}&SecurityGroupRuleId.1={sgr}", "InvalidGroup.NotFound GroupName={group-name}&IpProtocol=-1&CidrIp=0.0.0.0/0",
		"InvalidSecurityGroupRuleId.NotFound GroupId={own:sg}&SecurityGroupRuleId.1={sgr}",
	},
	"DescribeInstanceCreditSpecifications": {"InvalidInstanceID.NotFound InstanceId.1={i}"},
	"ModifyInstanceMetadataOptions":        {"InvalidInstanceID.NotFound InstanceId={i}&HttpTokens=required"},
	"ModifyInstanceCreditSpecification":    {"OK InstanceCreditSpecification.1.InstanceId={i}&InstanceCreditSpecification.1.CpuCredits=standard", "OK InstanceCreditSpecification.1.InstanceId={i}&InstanceCreditSpecification.1.CpuCredits=standard&InstanceCreditSpecification.2.InstanceId={i}&InstanceCreditSpecification.2.CpuCredits=standard"},
	"ModifyInstanceCpuOptions":             {"InvalidInstanceID.NotFound InstanceId={i}&CoreCount=1&ThreadsPerCore=1"},
	"ModifyInstanceMaintenanceOptions":     {"InvalidInstanceID.NotFound InstanceId={i}&AutoRecovery=disabled"},
	"ModifyPrivateDnsNameOptions":          {"InvalidInstanceID.NotFound InstanceId={i}&EnableResourceNameDnsARecord=true"},
	"ModifySecurityGroupRules": {
		"InvalidGroup.NotFound GroupId={sg}&" + oneRule + "&SecurityGroupRule.1.SecurityGroupRule.CidrIpv4=10.0.0.0/8",
		"InvalidSecurityGroupRuleId.NotFound GroupId={own:sg}&" + oneRule + "&SecurityGroupRule.1.SecurityGroupRule.CidrIpv4=10.0.0.0/8",
	},
	"UpdateSecurityGroupRuleDescriptionsEgress":  {"InvalidGroup.NotFound GroupId={sg}&SecurityGroupRuleDescription.1.SecurityGroupRuleId={sgr}&SecurityGroupRuleDescription.1.Description=x"},
	"UpdateSecurityGroupRuleDescriptionsIngress": {"InvalidGroup.NotFound GroupId={sg}&SecurityGroupRuleDescription.1.SecurityGroupRuleId={sgr}&SecurityGroupRuleDescription.1.Description=x"},
	"RunInstances": {
		"InvalidAMIID.NotFound ImageId={ami}&" + oneInstance,
		"InvalidSubnetID.NotFound ImageId={shared}&" + oneInstance + "&SubnetId={subnet}",
		"InvalidGroup.NotFound ImageId={shared}&" + oneInstance + "&SecurityGroupId.1={sg}",
		"InvalidGroup.NotFound ImageId={shared}&" + oneInstance + "&SecurityGroup.1={group-name}",
		"InvalidKeyPair.NotFound ImageId={shared}&" + oneInstance + "&KeyName={key-name}",
		"InvalidHostID.NotFound ImageId={shared}&" + oneInstance + "&Placement.HostId={h}",
		"InvalidPlacementGroup.Unknown ImageId={shared}&" + oneInstance + "&Placement.GroupId={pg}",
		"InvalidPlacementGroup.Unknown ImageId={shared}&" + oneInstance + "&Placement.GroupName={placement-group}",
		"InvalidCapacityReservationId.NotFound ImageId={shared}&" + oneInstance + "&CapacityReservationSpecification.CapacityReservationTarget.CapacityReservationId={cr}",
		"InvalidNetworkInterfaceID.NotFound ImageId={shared}&" + oneInstance + "&NetworkInterface.1.DeviceIndex=0&NetworkInterface.1.NetworkInterfaceId={eni}",
		"InvalidSubnetID.NotFound ImageId={shared}&" + oneInstance + "&NetworkInterface.1.DeviceIndex=0&NetworkInterface.1.SubnetId={subnet}",
		"InvalidGroup.NotFound ImageId={shared}&" + oneInstance + "&NetworkInterface.1.DeviceIndex=0&NetworkInterface.1.SecurityGroupId.1={sg}",
		"InvalidSnapshot.NotFound ImageId={shared}&" + oneInstance + "&BlockDeviceMapping.1.DeviceName=/dev/xvda&BlockDeviceMapping.1.Ebs.SnapshotId={private-snap}",
		"InvalidLaunchTemplateId.NotFound ImageId={shared}&" + oneInstance + "&LaunchTemplate.LaunchTemplateId={lt}",
		"InvalidLaunchTemplateName.NotFoundException ImageId={shared}&" + oneInstance + "&LaunchTemplate.LaunchTemplateName=" + templateName,
	},
}

const (
	onePermission = "IpPermissions.1.IpProtocol=tcp&IpPermissions.1.FromPort=1&IpPermissions.1.ToPort=1"
	oneRule       = "SecurityGroupRule.1.SecurityGroupRuleId={sgr}&SecurityGroupRule.1.SecurityGroupRule.IpProtocol=-1"
	oneEntry      = "RuleNumber=100&Protocol=-1&RuleAction=deny&Egress=false&CidrBlock=10.0.0.0/8"
	oneInstance   = "InstanceType=t3.nano&MinCount=1&MaxCount=1"
)

// tagged returns the requests of a tag action for each kind of resource.
func tagged(tag string) []string {
	out := []string{"InvalidInstanceID.NotFound ResourceId.1={own:i}&ResourceId.2={i}" + tag, "InvalidPlacementGroup.Unknown ResourceId.1={pg}" + tag}
	for prefix, code := range map[string]string{
		"i": "InvalidInstanceID", "ami": "InvalidAMIID", "shared": "InvalidAMIID", "vol": "InvalidVolume", "eni": "InvalidNetworkInterfaceID", "vpc": "InvalidVpcID",
		"subnet": "InvalidSubnetID", "sg": "InvalidGroup", "sgr": "InvalidSecurityGroupRuleId", "rtb": "InvalidRouteTableID", "igw": "InvalidInternetGatewayID",
		"eigw": "InvalidEgressOnlyInternetGatewayId", "acl": "InvalidNetworkAclID", "pl": "InvalidPrefixListID", "lt": "InvalidLaunchTemplateId", "fl": "InvalidFlowLogId", "nip": "InvalidNetworkInsightsPathId", "nia": "InvalidNetworkInsightsAnalysisId", "dopt": "InvalidDhcpOptionID", "key": "InvalidKeyPair", "h": "InvalidHostID", "cr": "InvalidCapacityReservationId",
	} {
		out = append(out, code+".NotFound ResourceId.1={"+prefix+"}"+tag)
	}
	return out
}

// someID matches IDs in responses. The responses that list an account's resources are searched for these IDs.
var (
	someID = regexp.MustCompile(`\b([a-z]+(?:-attach|-rtb)?)-(?:[0-9a-f]{17}|[0-9a-f]{8}-[-0-9a-f]{27})\b`)
	lists  = []string{
		"DescribeIamInstanceProfileAssociations", // before others that have associations
		"DescribeInstances", "DescribeVolumes", "DescribeNetworkInterfaces", "DescribeKeyPairs", "DescribeVpcs", "DescribeSubnets", "DescribeSecurityGroups",
		"DescribeSecurityGroupRules", "DescribeRouteTables", "DescribeInternetGateways", "DescribeNetworkAcls", "DescribeDhcpOptions", "DescribeManagedPrefixLists", "DescribeLaunchTemplates", "DescribeFlowLogs", "DescribeNetworkInsightsPaths", "DescribeNetworkInsightsAnalyses",
		"DescribeHosts", "DescribePlacementGroups", "DescribeCapacityReservations",
	}
	placeholder = regexp.MustCompile(`\{[a-z:-]+\}`)
	accountID   = regexp.MustCompile(`<Account>([0-9]{12})</Account>`)
)

// CheckForeign checks every action of a registry against Foreign. A request that names another account's resource must
// get exactly the same response as for a nonexistent resource, and must change nothing.
func CheckForeign(t *testing.T, registry *wire.Registry[*action.Call], w World) {
	t.Helper()
	refused := w.full(t)
	w.place(t)
	w.network(t)
	w.gateways(t)
	w.resources(t)
	w.mirrors(t)
	w.filter(t)
	w.market(t)
	for i, text := range w.full(t) {
		if text != refused[i] {
			t.Errorf("a refusal tells what other accounts have on the hosts:\n%s\n%s", refused[i], text)
		}
	}
	w.sharing(t)
	w.profile(t)
	things, foreign := w.things(t)
	for a := range registry.Actions() {
		if !ofEC2(a.Of) {
			continue // see unseen
		}
		cases, known := Foreign[a.Name]
		if !known {
			t.Errorf("%s is not in Foreign: say there what it answers to an account that names another's things", a.Name)
		}
		if !a.Mutates { // an unfiltered list must not include the other account's resources
			form, err := url.ParseQuery(a.Of.Minimal[a.Name])
			if err != nil {
				t.Fatal(err)
			}
			quiet(t, a.Name, w.Second(a.Name, form), foreign)
		}
		for _, c := range cases {
			code, request, _ := strings.Cut(c, " ")
			form, nobodys := fill(t, request, things), fill(t, request, unowned(things))
			before := w.Changes()
			got := w.Second(a.Name, form)
			if got.Status == http.StatusOK {
				got.Code = "OK"
				quiet(t, a.Name+" "+form.Encode(), got, foreign)
			}
			if got.Code != code {
				t.Errorf("%s %s: %d %s, want %s\n%s", a.Name, request, got.Status, got.Code, code, got.Text)
			}
			if code != "OK" && code != "AuthFailure" {
				w.checkMalformed(t, a.Name, request, things)
			}
			listsShared := a.Name == "DescribeImages" && strings.Contains(got.Text, w.Shared)
			if want := w.Second(a.Name, nobodys); !listsShared && words(got, form) != words(want, nobodys) {
				t.Errorf("%s %s: another account's can be told from nobody's:\n%s\n%s", a.Name, request, got.Text, want.Text)
			}
			if after := w.Changes(); after != before {
				t.Errorf("%s %s changed something: %s", a.Name, request, strings.TrimPrefix(after, before))
			}
		}
	}
}

// placementGroup is the name of the first account's placement group.
const placementGroup = "close"

var zoneName = regexp.MustCompile(`<availabilityZone>([^<]*)</availabilityZone>`)

// place gives the first account a placement group, a Dedicated Host and reserved
// capacity, in the first zone that has an empty host.
func (w World) place(t *testing.T) {
	t.Helper()
	last := w.First("CreatePlacementGroup", url.Values{"GroupName": {placementGroup}, "Strategy": {"cluster"}})
	if last.Status != http.StatusOK {
		t.Fatal(last.Text)
	}
	for _, m := range zoneName.FindAllStringSubmatch(w.First("DescribeSubnets", url.Values{}).Text, -1) {
		in := url.Values{"AvailabilityZone": {m[1]}, "InstanceType": {"t3.nano"}}
		if last = w.First("AllocateHosts", in); last.Status != http.StatusOK {
			continue
		}
		in.Set("InstancePlatform", "Linux/UNIX")
		in.Set("InstanceCount", "1")
		if last = w.First("CreateCapacityReservation", in); last.Status == http.StatusOK {
			return
		}
	}
	t.Fatal(last.Text)
}

// quiet checks that a response reveals none of the other account's resources, except those that the request named.
func quiet(t *testing.T, asked string, got Answer, foreign map[string]bool) {
	t.Helper()
	for _, id := range someID.FindAllString(got.Text, -1) {
		if foreign[id] && got.Status == http.StatusOK && !strings.Contains(asked, id) {
			t.Errorf("%s tells of %s, which is another account's", asked, id)
			return
		}
	}
}

// things returns the values of the placeholders, and all resource IDs of the first account.
func (w World) things(t *testing.T) (map[string]string, map[string]bool) {
	t.Helper()
	things, foreign := map[string]string{"{ami}": w.Private, "{shared}": w.Shared, "{key-name}": w.KeyName, "{group-name}": w.GroupName, "{placement-group}": placementGroup}, map[string]bool{w.Private: true}
	for owner, call := range map[string]func(string, url.Values) Answer{"": w.First, "own:": w.Second} {
		who := call("GetCallerIdentity", url.Values{})
		m := accountID.FindStringSubmatch(who.Text)
		if m == nil {
			t.Fatalf("who is the %saccount? %s", owner, who.Text)
		}
		things["{"+owner+"account}"] = m[1]
		for _, list := range lists {
			for _, m := range someID.FindAllStringSubmatch(call(list, url.Values{}).Text, -1) {
				id, key := m[0], "{"+owner+m[1]+"}"
				if m[1] != "ami" && m[1] != "snap" {
					foreign[id] = foreign[id] || owner == ""
					if things[key] == "" {
						things[key] = id
					}
				}
			}
		}
	}
	image := w.First("DescribeImages", url.Values{"ImageId.1": {w.Private}})
	for _, m := range someID.FindAllStringSubmatch(image.Text, -1) {
		if m[1] == "snap" {
			things["{private-snap}"], foreign[m[0]] = m[0], true
		}
	}
	if len(foreign) < 20 {
		t.Fatalf("the first account has only %v", slices.Sorted(maps.Keys(foreign)))
	}
	return things, foreign
}
