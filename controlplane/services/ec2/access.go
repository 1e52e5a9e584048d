package ec2

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/arn"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/internal/ptr"
)

// access says, for each action, on which types of resources policies decide it (Service
// Authorization Reference, "Actions, resources, and condition keys for Amazon EC2"). A plus is
// before a type that the action makes, and a question mark before one that it makes and policies
// look at only if the request tags it; the others are those that the request names. None means
// that policies can say "*" alone. What only looks at things is not here: none, too.
var access = map[string]string{
	"RunInstances":         "+instance", // and all that launchAccess finds
	"RequestSpotInstances": "+spot-instances-request", "CancelSpotInstanceRequests": "spot-instances-request",
	"CreateFleet": "+fleet", "ModifyFleet": "fleet", "DeleteFleets": "fleet", "DescribeFleetInstances": "fleet",
	"RequestSpotFleet": "+spot-fleet-request", "ModifySpotFleetRequest": "spot-fleet-request", "CancelSpotFleetRequests": "spot-fleet-request", "DescribeSpotFleetInstances": "spot-fleet-request",

	"StartInstances": "instance", "StopInstances": "instance", "RebootInstances": "instance", "TerminateInstances": "instance", "GetConsoleOutput": "instance", "GetConsoleScreenshot": "instance",
	"GetPasswordData": "instance", "MonitorInstances": "instance", "UnmonitorInstances": "instance", "SendDiagnosticInterrupt": "instance",
	"DescribeInstanceAttribute": "instance", "ModifyInstanceAttribute": "instance security-group", "ResetInstanceAttribute": "instance", "ModifyInstanceMetadataOptions": "instance", "ModifyPrivateDnsNameOptions": "instance",
	"GetInstanceUefiData": "instance", "ModifyInstancePlacement": "instance placement-group dedicated-host", "ModifyInstanceCapacityReservationAttributes": "instance capacity-reservation",
	"ModifyInstanceMetadataDefaults": "", "ModifyInstanceMaintenanceOptions": "instance", "ModifyInstanceCreditSpecification": "instance",
	"ModifyInstanceCpuOptions":    "instance",
	"AssociateIamInstanceProfile": "instance", "DisassociateIamInstanceProfile": "instance", "ReplaceIamInstanceProfileAssociation": "instance",

	"RegisterImage": "+image snapshot", "CreateImage": "+image +snapshot instance", "CopyImage": "+image +snapshot", "DeregisterImage": "image", "DescribeImageAttribute": "image", "ModifyImageAttribute": "image", "ResetImageAttribute": "image",
	"ImportImage": "+import-image-task +image +snapshot", "ImportSnapshot": "+import-snapshot-task +snapshot", "CancelImportTask": "import-image-task import-snapshot-task", "ExportImage": "+export-image-task image", "CancelExportTask": "export-image-task",
	"EnableImageDeprecation": "image", "DisableImageDeprecation": "image", "EnableImage": "image", "DisableImage": "image",
	"EnableFastLaunch": "image launch-template", "DisableFastLaunch": "image",
	"EnableAllowedImagesSettings": "", "DisableAllowedImagesSettings": "", "ReplaceImageCriteriaInAllowedImagesSettings": "",

	"CreateKeyPair": "+key-pair", "ImportKeyPair": "+key-pair", "DeleteKeyPair": "key-pair",

	"CreateVpc": "+vpc", "DeleteVpc": "vpc", "DescribeVpcAttribute": "vpc", "ModifyVpcAttribute": "vpc", "ModifyVpcTenancy": "vpc", "AssociateVpcCidrBlock": "vpc", "DisassociateVpcCidrBlock": "vpc",
	"CreateDefaultVpc": "", "CreateDefaultSubnet": "", "CreateSubnet": "+subnet vpc", "DeleteSubnet": "subnet", "ModifySubnetAttribute": "subnet",
	"CreateRouteTable": "+route-table vpc", "DeleteRouteTable": "route-table", "AssociateRouteTable": "route-table subnet internet-gateway", "DisassociateRouteTable": "route-table subnet internet-gateway",
	"ReplaceRouteTableAssociation": "route-table subnet internet-gateway", "CreateRoute": "route-table", "ReplaceRoute": "route-table", "DeleteRoute": "route-table",
	"CreateInternetGateway": "+internet-gateway", "AttachInternetGateway": "internet-gateway vpc", "DetachInternetGateway": "internet-gateway vpc", "DeleteInternetGateway": "internet-gateway",
	"CreateEgressOnlyInternetGateway": "+egress-only-internet-gateway vpc", "DeleteEgressOnlyInternetGateway": "egress-only-internet-gateway",
	"CreateNatGateway": "+natgateway subnet vpc elastic-ip", "DeleteNatGateway": "natgateway",
	"CreateInstanceConnectEndpoint": "+instance-connect-endpoint subnet security-group", "DeleteInstanceConnectEndpoint": "instance-connect-endpoint",
	"CreateSubnetCidrReservation": "+subnet-cidr-reservation subnet", "DeleteSubnetCidrReservation": "subnet-cidr-reservation",
	"AllocateAddress": "+elastic-ip", "AssociateAddress": "elastic-ip instance network-interface", "DisassociateAddress": "elastic-ip network-interface", "ReleaseAddress": "elastic-ip",
	"ModifyAddressAttribute": "elastic-ip", "ResetAddressAttribute": "elastic-ip",
	"CreateVpcPeeringConnection": "+vpc-peering-connection vpc", "AcceptVpcPeeringConnection": "vpc-peering-connection vpc", "RejectVpcPeeringConnection": "vpc-peering-connection",
	"DeleteVpcPeeringConnection": "vpc-peering-connection", "ModifyVpcPeeringConnectionOptions": "vpc-peering-connection",

	"AllocateHosts": "+dedicated-host", "ReleaseHosts": "dedicated-host", "ModifyHosts": "dedicated-host", "CreatePlacementGroup": "+placement-group", "DeletePlacementGroup": "placement-group",
	"CreateCapacityReservation": "+capacity-reservation", "GetCapacityReservationUsage": "capacity-reservation", "ModifyCapacityReservation": "capacity-reservation", "CancelCapacityReservation": "capacity-reservation",

	"CreateSecurityGroup": "+security-group vpc", "DeleteSecurityGroup": "security-group", "AuthorizeSecurityGroupIngress": "security-group ?security-group-rule", "AuthorizeSecurityGroupEgress": "security-group ?security-group-rule",
	"RevokeSecurityGroupIngress": "security-group", "RevokeSecurityGroupEgress": "security-group", "ModifySecurityGroupRules": "security-group security-group-rule prefix-list", "DescribeSecurityGroupReferences": "security-group",
	"UpdateSecurityGroupRuleDescriptionsIngress": "security-group", "UpdateSecurityGroupRuleDescriptionsEgress": "security-group",

	"CreateNetworkInterface": "+network-interface subnet security-group", "AttachNetworkInterface": "network-interface instance", "DetachNetworkInterface": "network-interface instance", "DeleteNetworkInterface": "network-interface",
	"ModifyNetworkInterfaceAttribute": "network-interface security-group", "ResetNetworkInterfaceAttribute": "network-interface",
	"AssignPrivateIpAddresses": "network-interface", "UnassignPrivateIpAddresses": "network-interface",

	"CreateNetworkAcl": "+network-acl vpc", "DeleteNetworkAcl": "network-acl", "CreateNetworkAclEntry": "network-acl", "ReplaceNetworkAclEntry": "network-acl", "DeleteNetworkAclEntry": "network-acl",
	"ReplaceNetworkAclAssociation": "network-acl subnet", "CreateDhcpOptions": "+dhcp-options", "DeleteDhcpOptions": "dhcp-options", "AssociateDhcpOptions": "dhcp-options vpc",
	"GetSecurityGroupsForVpc": "vpc", "CreateManagedPrefixList": "+prefix-list", "ModifyManagedPrefixList": "prefix-list", "DeleteManagedPrefixList": "prefix-list", "GetManagedPrefixListEntries": "prefix-list",
	"GetManagedPrefixListAssociations": "prefix-list", "RestoreManagedPrefixListVersion": "prefix-list", "CreateFlowLogs": "+vpc-flow-log vpc subnet network-interface natgateway", "DeleteFlowLogs": "vpc-flow-log",
	"CreateNetworkInsightsPath": "+network-insights-path instance internet-gateway network-interface vpc-peering-connection", "DeleteNetworkInsightsPath": "network-insights-path", "StartNetworkInsightsAnalysis": "+network-insights-analysis network-insights-path",
	"DeleteNetworkInsightsAnalysis": "network-insights-analysis",

	"CreateVolume": "+volume snapshot", "DeleteVolume": "volume", "AttachVolume": "volume instance", "DetachVolume": "volume instance", "ModifyVolume": "volume", "ModifyVolumeAttribute": "volume",
	"DescribeVolumeAttribute": "volume", "EnableVolumeIO": "volume", "RestoreVolumeFromRecycleBin": "volume", "CreateReplaceRootVolumeTask": "instance snapshot image volume",
	"CreateSnapshot": "+snapshot volume", "CreateSnapshots": "+snapshot instance volume", "DeleteSnapshot": "snapshot", "CopySnapshot": "+snapshot", "ModifySnapshotAttribute": "snapshot", "ResetSnapshotAttribute": "snapshot",
	"DescribeSnapshotAttribute": "snapshot", "LockSnapshot": "snapshot", "UnlockSnapshot": "snapshot", "ModifySnapshotTier": "snapshot", "RestoreSnapshotTier": "snapshot", "RestoreSnapshotFromRecycleBin": "snapshot", "RestoreImageFromRecycleBin": "image",
	"EnableEbsEncryptionByDefault": "", "DisableEbsEncryptionByDefault": "", "ModifyEbsDefaultKmsKeyId": "", "ResetEbsDefaultKmsKeyId": "", "EnableSnapshotBlockPublicAccess": "", "DisableSnapshotBlockPublicAccess": "",
	"EnableImageBlockPublicAccess": "", "DisableImageBlockPublicAccess": "", "EnableFastSnapshotRestores": "snapshot", "DisableFastSnapshotRestores": "snapshot",
	"EnableSerialConsoleAccess": "", "DisableSerialConsoleAccess": "", "EnableImageDeregistrationProtection": "image", "DisableImageDeregistrationProtection": "image",

	"CreateLaunchTemplate": "+launch-template", "CreateLaunchTemplateVersion": "launch-template", "DeleteLaunchTemplate": "launch-template", "DeleteLaunchTemplateVersions": "launch-template", "ModifyLaunchTemplate": "launch-template",
	"GetLaunchTemplateData": "instance",

	"CreateTags": "*", "DeleteTags": "*", // whatever the request names
}

// decided returns the types on which policies decide an action.
func decided(name string) (types []string, known bool) {
	row, ok := access[name]
	if ok {
		return strings.Fields(row), true
	}
	for _, verb := range []string{"Describe", "Get", "List", "Search"} {
		if strings.HasPrefix(name, verb) {
			return nil, true
		}
	}
	return nil, false
}

// accessOf is one request on the way to the resources that it is about.
type accessOf struct {
	*action.Call
	name  string
	texts []string // all that the request's own members say
	in    reflect.Value
	tags  []*gen.TagSpecification
	out   []wire.Resource
}

// resources returns what a request is about, as policies see it.
func (a *API) resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	r := &accessOf{Call: c, name: name, in: reflect.ValueOf(in).Elem()}
	for i := range r.in.NumField() {
		switch v := r.in.Field(i).Interface().(type) {
		case *string:
			if v != nil {
				r.texts = append(r.texts, *v)
			}
		case []string:
			r.texts = append(r.texts, v...)
		case []*gen.TagSpecification:
			r.tags = v
		}
	}
	r.texts = append(r.texts, nested(in)...)
	for _, id := range slices.Clone(r.texts) {
		r.texts = append(r.texts, behind(c, id)...)
	}
	types, _ := decided(name)
	for _, t := range types {
		switch {
		case t[0] == '+':
			r.makes(t[1:], nil)
		case t[0] == '?':
			if slices.ContainsFunc(r.tags, func(s *gen.TagSpecification) bool { return s != nil && ptr.Val(s.ResourceType) == t[1:] }) {
				r.makes(t[1:], nil)
			}
		case t == "*":
			r.tagged(in)
		default:
			r.named(t)
		}
	}
	switch in := in.(type) {
	case *gen.RunInstancesRequest:
		a.launchAccess(r, in)
	case *gen.RequestSpotInstancesRequest:
		a.laterAccess(r, "ec2:RequestSpotInstances", spotLaunch(in))
	case *gen.CreateFleetRequest:
		a.fleetAccess(r, fleetOptions(in.LaunchTemplateConfigs))
	case *gen.ModifyFleetRequest:
		a.fleetAccess(r, fleetOptions(in.LaunchTemplateConfigs))
	case *gen.RequestSpotFleetRequest:
		a.fleetAccess(r, spotFleetOptions(in.SpotFleetRequestConfig))
	case *gen.ModifySpotFleetRequestRequest:
		a.fleetAccess(r, spotFleetOptions(&gen.SpotFleetRequestConfigData{LaunchTemplateConfigs: in.LaunchTemplateConfigs}))
	case *gen.AssociateIamInstanceProfileRequest:
		r.newProfile(in.IamInstanceProfile)
	case *gen.ReplaceIamInstanceProfileAssociationRequest:
		r.newProfile(in.IamInstanceProfile)
	}
	r.encryptedBy(in)
	if len(r.out) == 0 && len(types) > 0 && types[0] != "*" { // nothing that it names is known: the action says so
		r.add(types[0], "*", nil)
	}
	return r.out
}

// nested returns the ids of a request that are not at its top.
func nested(in wire.Input) (out []string) {
	if in, ok := in.(*gen.ModifySecurityGroupRulesRequest); ok {
		for _, u := range in.SecurityGroupRules {
			if u != nil && u.SecurityGroupRule != nil {
				out = append(out, ptr.Val(u.SecurityGroupRuleId), ptr.Val(u.SecurityGroupRule.PrefixListId))
			}
		}
	}
	return out
}

// behind returns the resources that an association, attachment or peering is between.
func behind(c *action.Call, id string) (out []string) {
	prefix, _, _ := strings.Cut(id, "-")
	switch {
	case strings.HasPrefix(id, ids.AddressAssoc+"-"):
		if e := store.ElasticIPs.First(c, "association", id); e != nil {
			out = append(out, e.ID, e.Interface)
		}
	case strings.HasPrefix(id, ids.Attachment+"-"):
		for i := range resource.OwnedRows(store.Interfaces)(c) {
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
		if i := store.Instances.First(c, "profile", store.Key(c.Account, c.Region, id)); i != nil {
			out = append(out, i.ID)
		}
	case strings.HasPrefix(id, ids.VPCCIDRAssoc+"-"):
		for v := range resource.OwnedRows(store.VPCs)(c) {
			if slices.ContainsFunc(v.Secondary, func(b model.CIDRBlock) bool { return b.ID == id }) {
				out = append(out, v.ID)
			}
		}
	}
	return out
}

// field returns a member of the request that is one text, or nothing.
func (r *accessOf) field(name string) string {
	if f := r.in.FieldByName(name); f.IsValid() {
		if s, ok := f.Interface().(*string); ok {
			return ptr.Val(s)
		}
	}
	return ""
}

// named adds the resources of a type that the request names, by id or otherwise.
func (r *accessOf) named(resourceType string) {
	i := slices.IndexFunc(taggables, func(t resource.Taggable) bool { return t.ResourceType == resourceType })
	if i < 0 {
		return
	}
	for _, id := range r.texts {
		if ids.Valid(taggables[i].Kind.Prefix, id) {
			r.existing(taggables[i], id)
		}
	}
	switch resourceType {
	case "key-pair":
		if k := keyPairNamed(r.Call, r.field("KeyName")); k != nil {
			r.existing(taggables[i], k.ID)
		}
	case "placement-group":
		if g := store.PlacementGroups.First(r, "name", store.Key(r.Account, r.Region, r.field("GroupName"))); g != nil {
			r.existing(taggables[i], g.ID)
		}
	case "launch-template":
		if t := templateNamed(r.Call, r.field("LaunchTemplateName")); t != nil {
			r.existing(taggables[i], t.ID)
		}
	case "security-group":
		for g := range resource.OwnedRows(store.SecurityGroups)(r.Call) {
			if g.Name == r.field("GroupName") && isDefaultVPC(r.Call, g.VPC) {
				r.existing(taggables[i], g.ID)
			}
		}
	case "elastic-ip":
		for e := range resource.OwnedRows(store.ElasticIPs)(r.Call) {
			if e.PublicIP.String() == r.field("PublicIp") {
				r.existing(taggables[i], e.ID)
			}
		}
	}
}

// tagged adds what CreateTags and DeleteTags are about.
func (r *accessOf) tagged(in wire.Input) {
	var about []string
	var tags []*gen.Tag
	switch in := in.(type) {
	case *gen.CreateTagsRequest:
		about, tags = in.Resources, in.Tags
	case *gen.DeleteTagsRequest:
		about, tags = in.Resources, in.Tags
	}
	for _, id := range about {
		for _, t := range taggables {
			if ids.Valid(t.Kind.Prefix, id) {
				r.existing(t, id)
				maps.Copy(r.out[len(r.out)-1].Keys, requested(tags))
			}
		}
	}
}

// requested returns the condition keys of tags that a request sets.
func requested(tags []*gen.Tag) map[string][]string {
	keys := map[string][]string{}
	for _, t := range tags {
		keys["aws:TagKeys"] = append(keys["aws:TagKeys"], ptr.Val(t.Key))
		keys["aws:RequestTag/"+ptr.Val(t.Key)] = []string{ptr.Val(t.Value)}
	}
	return keys
}

// makes adds a resource that the action makes. Tags on it need ec2:CreateTags, too.
func (r *accessOf) makes(resourceType string, keys map[string][]string) {
	all := map[string][]string{}
	maps.Copy(all, keys)
	for _, s := range r.tags {
		if s != nil && ptr.Val(s.ResourceType) == resourceType {
			maps.Copy(all, requested(s.Tags))
		}
	}
	r.add(resourceType, "*", all)
	if len(all["aws:TagKeys"]) > 0 {
		r.add(resourceType, "*", maps.Clone(all))
		last := &r.out[len(r.out)-1]
		last.Action, last.Keys["ec2:CreateAction"] = "ec2:CreateTags", []string{r.name}
	}
}

// existing adds a resource by its id. Of what is not there or another's there is the name alone.
func (r *accessOf) existing(t resource.Taggable, id string) {
	keys := map[string][]string{}
	tags, own := t.Get(r.Call, id)
	for k, v := range tags {
		keys["aws:ResourceTag/"+k], keys["ec2:ResourceTag/"+k] = []string{v}, []string{v}
	}
	name := id
	if own {
		name = r.describe(t.ResourceType, id, keys)
	} else if t.ResourceType == "image" {
		r.describe(t.ResourceType, id, keys)
	}
	r.add(t.ResourceType, name, keys)
}

func (r *accessOf) add(resourceType, name string, keys map[string][]string) {
	if keys == nil {
		keys = map[string][]string{}
	}
	account := r.Account
	if resourceType == "image" || resourceType == "snapshot" {
		account = "" // they can be shared, and their ARNs have no account
	}
	text := arn.Of("ec2", r.Region, account, resourceType+"/"+name)
	if !slices.ContainsFunc(r.out, func(x wire.Resource) bool { return x.ARN == text && name != "*" }) {
		r.out = append(r.out, wire.Resource{ARN: text, Keys: keys})
	}
}

// describe adds the condition keys that EC2 has for a type, and returns how its ARN calls it.
func (r *accessOf) describe(resourceType, id string, keys map[string][]string) string {
	set := func(name, value string) {
		if value != "" {
			keys["ec2:"+name] = []string{value}
		}
	}
	setNumber := func(name string, n int) {
		if n > 0 {
			set(name, strconv.Itoa(n))
		}
	}
	arnOf := func(resourceType, id string) string {
		if id == "" {
			return ""
		}
		return r.ARN("ec2", resourceType+"/"+id)
	}
	switch resourceType {
	case "instance":
		i := store.Instances.Get(r, id)
		set("InstanceID", id)
		set("InstanceType", i.Type)
		set("AvailabilityZone", i.Zone)
		set("Tenancy", orText(i.Placement.Tenancy, "default"))
		set("RootDeviceType", "ebs")
		set("EbsOptimized", strconv.FormatBool(i.EBSOptimized))
		set("MetadataHttpTokens", i.Metadata.HTTPTokens)
		set("MetadataHttpEndpoint", i.Metadata.HTTPEndpoint)
		set("MetadataHttpPutResponseHopLimit", strconv.Itoa(i.Metadata.HopLimit))
		set("InstanceProfile", i.Profile.ARN)
		set("InstanceMetadataTags", i.Metadata.InstanceTags)
		set("InstanceAutoRecovery", orText(i.AutoRecovery, "default"))
	case "volume":
		v := store.Volumes.Get(r, id)
		set("VolumeID", id)
		set("VolumeType", v.Type)
		set("VolumeSize", strconv.Itoa(v.SizeGiB))
		iops, throughput := v.Rates()
		setNumber("VolumeIops", iops)
		setNumber("VolumeThroughput", throughput)
		set("AvailabilityZone", v.Zone)
		set("Encrypted", strconv.FormatBool(v.KMSKey != ""))
	case "image":
		if i := store.Images.Get(r, id); i != nil {
			imageKeys(i, set)
		}
	case "subnet":
		s := store.Subnets.Get(r, id)
		set("SubnetID", id)
		set("Vpc", arnOf("vpc", s.VPC))
		set("AvailabilityZone", s.Zone)
	case "security-group":
		set("SecurityGroupID", id)
		set("Vpc", arnOf("vpc", store.SecurityGroups.Get(r, id).VPC))
	case "network-interface":
		i := store.Interfaces.Get(r, id)
		set("NetworkInterfaceID", id)
		set("Subnet", arnOf("subnet", i.Subnet))
		set("Vpc", arnOf("vpc", i.VPC))
		set("AvailabilityZone", i.Zone)
	case "vpc":
		set("VpcID", id)
		set("Tenancy", orText(store.VPCs.Get(r, id).Tenancy, "default"))
	case "route-table":
		set("RouteTableID", id)
		set("Vpc", arnOf("vpc", store.RouteTables.Get(r, id).VPC))
	case "network-acl":
		set("NetworkAclID", id)
		set("Vpc", arnOf("vpc", store.NetworkACLs.Get(r, id).VPC))
	case "internet-gateway":
		set("InternetGatewayID", id)
	case "elastic-ip":
		set("AllocationId", id)
		set("Domain", "vpc")
		set("PublicIpAddress", store.ElasticIPs.Get(r, id).PublicIP.String())
	case "natgateway":
		set("Vpc", arnOf("vpc", store.NATGateways.Get(r, id).VPC))
	case "instance-connect-endpoint":
		set("SubnetID", store.ConnectEndpoints.Get(r, id).Subnet)
	case "dhcp-options":
		set("DhcpOptionsID", id)
	case "dedicated-host":
		d := store.DedicatedHosts.Get(r, id)
		set("AvailabilityZone", d.Zone)
		set("InstanceType", d.InstanceType)
		set("AutoPlacement", d.AutoPlacement)
		set("HostRecovery", d.HostRecovery)
	case "capacity-reservation":
		c := store.CapacityReservations.Get(r, id)
		set("AvailabilityZone", c.Zone)
		set("InstanceType", c.InstanceType)
		set("InstanceCount", strconv.Itoa(c.Total))
		set("InstanceMatchCriteria", c.Match)
		set("Tenancy", c.Tenancy)
	case "vpc-peering-connection":
		p := store.Peerings.Get(r, id)
		set("VpcPeeringConnectionID", id)
		set("RequesterVpc", p.Requester.ARNOf("ec2", "vpc/"+p.Requester.VPC))
		set("AccepterVpc", p.Accepter.ARNOf("ec2", "vpc/"+p.Accepter.VPC))
	case "key-pair":
		k := store.KeyPairs.Get(r, id)
		set("KeyPairName", k.Name)
		set("KeyPairType", k.Type)
		return k.Name
	case "placement-group":
		g := store.PlacementGroups.Get(r, id)
		set("PlacementGroupName", g.Name)
		set("PlacementGroupStrategy", g.Strategy)
		return g.Name
	}
	return id
}

func imageKeys(i *model.Image, set func(name, value string)) {
	set("ImageID", i.ID)
	set("ImageType", "machine")
	set("RootDeviceType", "ebs")
	set("Owner", i.Account)
	set("Public", strconv.FormatBool(i.Public))
}

func orText(s, otherwise string) string {
	if s == "" {
		return otherwise
	}
	return s
}

// launchAccess adds what a launch touches besides its instances, and what policies can ask of
// these. A launch that cannot be resolved will be refused for that.
func (a *API) launchAccess(r *accessOf, in *gen.RunInstancesRequest) {
	l, err := a.resolve(r.Call, in)
	if err != nil {
		return
	}
	in, r.tags = l.in, l.in.TagSpecifications // with what its template says
	zone := ""
	if len(l.zones) == 1 {
		zone = l.zones[0]
	}
	common := map[string][]string{
		"ec2:InstanceType": {l.instanceType.Name}, "ec2:Tenancy": {orText(l.place.Tenancy, "default")}, "ec2:RootDeviceType": {"ebs"}, "ec2:EbsOptimized": {strconv.FormatBool(ptr.Val(in.EbsOptimized))},
		"ec2:MetadataHttpTokens": {l.metadata.HTTPTokens}, "ec2:MetadataHttpEndpoint": {l.metadata.HTTPEndpoint}, "ec2:MetadataHttpPutResponseHopLimit": {strconv.Itoa(l.metadata.HopLimit)},
	}
	if zone != "" {
		common["ec2:AvailabilityZone"] = []string{zone}
	}
	r.out = nil
	if l.profile != nil {
		common["ec2:InstanceProfile"] = []string{l.profile.ARN()}
	}
	r.makes("instance", common)
	if l.profile != nil {
		r.passes(l.profile)
	}
	r.texts = []string{l.image.ID, l.place.GroupID, l.place.HostID, l.place.Target}
	if l.key != nil {
		r.texts = append(r.texts, l.key.ID)
	}
	if in.LaunchTemplate != nil {
		r.texts = append(r.texts, *in.LaunchTemplate.LaunchTemplateId)
	}
	for _, m := range in.BlockDeviceMappings {
		if m != nil && m.Ebs != nil {
			r.texts = append(r.texts, ptr.Val(m.Ebs.SnapshotId))
		}
	}
	for _, zone := range l.zones { // without a subnet in the request it will be one of theirs
		here := *l
		here.nics = slices.Clone(l.nics)
		if a.settleNetwork(&here, r.Call, zone) != nil {
			continue
		}
		for _, n := range here.nics {
			r.texts = append(append(r.texts, n.subnet.ID), n.groups...)
			if n.existing != nil {
				r.texts = append(append(r.texts, n.existing.ID), n.existing.Groups...)
				continue
			}
			keys := map[string][]string{"ec2:AvailabilityZone": {n.subnet.Zone}, "ec2:AssociatePublicIpAddress": {strconv.FormatBool(ptr.Or(n.public, n.subnet.MapPublicIP))},
				"ec2:Subnet": {r.ARN("ec2", "subnet/"+n.subnet.ID)}, "ec2:Vpc": {r.ARN("ec2", "vpc/"+n.subnet.VPC)}}
			r.makes("network-interface", keys)
		}
	}
	for _, t := range []string{"image", "snapshot", "subnet", "security-group", "key-pair", "network-interface", "placement-group", "dedicated-host", "capacity-reservation", "launch-template"} {
		r.named(t)
	}
	for _, v := range l.volumes {
		r.usesKey(v.encryption.ownKey(r.Call, store.Snapshots.Get(r, v.from.snapshot), false), "kms:CreateGrant")
		keys := map[string][]string{"ec2:VolumeType": {v.shape.Type}, "ec2:VolumeSize": {strconv.Itoa(v.shape.SizeGiB)}, "ec2:VolumeIops": {strconv.Itoa(v.shape.IOPS)}, "ec2:Encrypted": {strconv.FormatBool(v.encrypts(r.Call))}}
		if v.shape.ThroughputMiB > 0 {
			keys["ec2:VolumeThroughput"] = []string{strconv.Itoa(v.shape.ThroughputMiB)}
		}
		if zone != "" {
			keys["ec2:AvailabilityZone"] = []string{zone}
		}
		r.makes("volume", keys)
	}
}
