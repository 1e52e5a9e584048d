package kubernetes

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// These are the calls of aws/karpenter-provider-aws 1.14.

const (
	classTags = clusterTag + "=owned eks:eks-cluster-name=demo karpenter.k8s.aws/ec2nodeclass=default"
	poolTags  = classTags + " karpenter.sh/nodepool=default"
)

// karpenterPolicy omits the documented permissions for its optional queue, and for EKS, pricing and zonal shifts, which Mica lacks.
func karpenterPolicy() []string {
	const (
		ec2      = "arn:aws:ec2:$region:*:"
		launch   = "ec2:CreateFleet ec2:RunInstances"
		profiles = "arn:aws:iam::$account:instance-profile/*"

		owned     = `"aws:ResourceTag/` + clusterTag + `":"owned"`
		requested = `"aws:RequestTag/` + clusterTag + `":"owned","aws:RequestTag/eks:eks-cluster-name":"demo"`
		inPool    = `"StringLike":{"aws:ResourceTag/karpenter.sh/nodepool":"*"}`
		forPool   = `"StringLike":{"aws:RequestTag/karpenter.sh/nodepool":"*"}`
		inClass   = `"aws:ResourceTag/karpenter.k8s.aws/ec2nodeclass":"*"`
		forClass  = `"aws:RequestTag/karpenter.k8s.aws/ec2nodeclass":"*"`
		inRegion  = `"aws:ResourceTag/topology.kubernetes.io/region":"$region"`
		forRegion = `"aws:RequestTag/topology.kubernetes.io/region":"$region"`
	)
	equals := func(keys ...string) string { return `"StringEquals":{` + strings.Join(keys, ",") + "}" }
	like := func(keys ...string) string { return `"StringLike":{` + strings.Join(keys, ",") + "}" }
	created := prefixed(ec2, "fleet/* instance/* launch-template/* network-interface/* spot-instances-request/* volume/*")
	return []string{
		allow(launch, prefixed("arn:aws:ec2:$region::", "image/* snapshot/*")+
			prefixed(ec2, "capacity-reservation/* placement-group/* security-group/* subnet/*")),
		allow(launch, ec2+"launch-template/*", equals(owned), inPool),
		allow(launch+" ec2:CreateLaunchTemplate", created, equals(requested), forPool),
		allow("ec2:CreateTags", created, equals(requested, `"ec2:CreateAction":["CreateFleet","CreateLaunchTemplate","RunInstances"]`), forPool),
		allow("ec2:CreateTags", ec2+"instance/*", equals(owned), inPool, `"StringEqualsIfExists":{"aws:RequestTag/eks:eks-cluster-name":"demo"}`,
			`"ForAllValues:StringEquals":{"aws:TagKeys":["Name","eks:eks-cluster-name","karpenter.sh/nodeclaim"]}`),
		allow("ec2:DeleteLaunchTemplate ec2:TerminateInstances", prefixed(ec2, "instance/* launch-template/*"), equals(owned), inPool),
		allow(prefixed("ec2:Describe", `CapacityReservations Images Instances InstanceStatus InstanceTypeOfferings InstanceTypes LaunchTemplates
			PlacementGroups SecurityGroups SpotPriceHistory Subnets`), "*", equals(`"aws:RequestedRegion":"$region"`)),
		allow("ssm:GetParameter", "arn:aws:ssm:$region::parameter/aws/service/*"),
		allow("iam:PassRole", "arn:aws:iam::$account:role/node", equals(`"iam:PassedToService":"ec2.amazonaws.com"`)),
		allow("iam:CreateInstanceProfile", profiles, equals(requested, forRegion), like(forClass)),
		allow("iam:TagInstanceProfile", profiles, equals(owned, inRegion, requested, forRegion), like(inClass, forClass)),
		allow("iam:AddRoleToInstanceProfile iam:DeleteInstanceProfile iam:RemoveRoleFromInstanceProfile", profiles, equals(owned, inRegion), like(inClass)),
		allow("iam:GetInstanceProfile", profiles),
		allow("iam:ListInstanceProfiles", "*"),
	}
}

// newKarpenter returns Karpenter's role, after it has created the instance profile "demo_1" for the role "node".
func newKarpenter(t *testing.T) *client {
	c := newCloud(t).role(karpenterPolicy()...)
	trust := c.document(`{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"ec2.amazonaws.com"}}`)
	c.admin.do("iam:CreateRole RoleName=node AssumeRolePolicyDocument=" + trust)
	c.refused("NoSuchEntity", "iam:GetInstanceProfile InstanceProfileName=demo_1")
	c.do("iam:CreateInstanceProfile InstanceProfileName=demo_1 Path=/karpenter/$region/demo/0123/" +
		pairs("Tags.member", classTags+" topology.kubernetes.io/region=$region"))
	c.do("iam:AddRoleToInstanceProfile InstanceProfileName=demo_1 RoleName=node")
	return c
}

func nodeTemplate(market, profile string) string {
	types := []string{"network-interface"}
	if market == "spot" {
		types = append(types, "spot-instances-request")
	}
	return "CreateLaunchTemplate LaunchTemplateName=karpenter.k8s.aws/" + market + tagged(poolTags, "launch-template") + `LaunchTemplateData{
		ImageId=$image UserData=IyEvYmluL3NoCg== SecurityGroupId.1=$nodeGroup Monitoring.Enabled=false EnclaveOptions.Enabled=false
		BlockDeviceMapping.1{ DeviceName=/dev/xvda Ebs{ Encrypted=true VolumeType=gp3 VolumeSize=20 } }
		MetadataOptions{ HttpEndpoint=enabled HttpProtocolIpv6=disabled HttpPutResponseHopLimit=1 HttpTokens=required InstanceMetadataTags=disabled }
		Placement.Tenancy=default CapacityReservationSpecification.CapacityReservationPreference=none
		IamInstanceProfile.Name=` + profile + tagged(poolTags, types...) + "}"
}

var strategies = map[string]string{
	"on-demand": "OnDemandOptions.AllocationStrategy=lowest-price",
	"spot":      "SpotOptions.AllocationStrategy=price-capacity-optimized",
}

// fleet returns the request for one node. Each offering is an instance type and the letter of a zone.
func fleet(market, tags string, offerings ...string) string {
	request := "CreateFleet Type=instant TargetCapacitySpecification{ TotalTargetCapacity=1 DefaultTargetCapacityType=" + market + " } " +
		strategies[market] + tagged(tags, "instance", "volume", "fleet") +
		"LaunchTemplateConfigs.1{ LaunchTemplateSpecification{ Version=$Latest LaunchTemplateName=karpenter.k8s.aws/" + market + " }"
	for i, offering := range offerings {
		kind, zone, _ := strings.Cut(offering, " ")
		request += fmt.Sprintf(" Overrides.%d{ InstanceType=%s SubnetId=$subnet%s AvailabilityZone=$zone%[3]s ImageId=$image Priority=0.115 }", i+1, kind, zone)
	}
	return request + " } "
}

func TestKarpenterDiscovers(t *testing.T) {
	c := newKarpenter(t)
	c.refused("DryRunOperation", "DescribeInstanceTypes DryRun=true")
	c.do("DescribeInstanceTypes MaxResults=100"+filters("supported-virtualization-type=hvm", "processor-info.supported-architecture=x86_64,arm64")).
		each("instanceTypeSet", "instanceType", "vCpuInfo.defaultVCpus", "memoryInfo.sizeInMiB", "supportedUsageClasses", "hypervisor",
			"processorInfo.supportedArchitectures", "networkInfo.defaultNetworkCardIndex", "networkInfo.networkCards.maximumNetworkInterfaces",
			"networkInfo.ipv4AddressesPerInterface", "networkInfo.encryptionInTransitSupported", "placementGroupInfo.supportedStrategies").
		includes("instanceTypeSet.supportedUsageClasses", "spot")
	c.do("DescribeInstanceTypeOfferings LocationType=availability-zone MaxResults=1000").includes("instanceTypeOfferingSet.location", "$zoneB")
	c.do("DescribeSpotPriceHistory MaxResults=2000 ProductDescription{ 1=Linux/UNIX 2=Linux/UNIX+(Amazon+VPC) } StartTime="+
		time.Now().UTC().Format("2006-01-02T15:04:05.999Z")).each("spotPriceHistorySet", "instanceType", "spotPrice", "availabilityZone", "timestamp")
	c.do("DescribeSubnets MaxResults=500"+filters("tag:karpenter.sh/discovery=demo")).want("subnetSet.subnetId", "$subnetA", "$subnetB").
		each("subnetSet", "subnetId", "availabilityZoneId", "availableIpAddressCount", "vpcId")
	c.do("DescribeSecurityGroups MaxResults=500"+filters("tag:karpenter.sh/discovery=demo")).want("securityGroupInfo.groupName", "nodes")
	c.do("DescribeImages IncludeDeprecated=true MaxResults=1000"+filters("image-id=$image", "state=available")).
		each("imagesSet", "imageId", "name", "creationDate", "architecture")
	c.do("DescribeCapacityReservations MaxResults=1000" + filters("state=active", "tag:karpenter.sh/discovery=demo"))
	c.admin.do("CreatePlacementGroup GroupName=nodes Strategy=spread")
	c.do("DescribePlacementGroups GroupName.1=nodes"+filters("state=available")).want("placementGroupSet.strategy", "spread")
	for _, filter := range []string{
		"instance-status.status=impaired", "system-status.status=impaired",
		"event.code=instance-reboot,system-reboot,system-maintenance,instance-retirement,instance-stop",
	} {
		c.do("DescribeInstanceStatus" + filters(filter)).want("instanceStatusSet.instanceId")
	}

	c.do("iam:ListInstanceProfiles PathPrefix=/karpenter/$region/demo/").want("InstanceProfiles.Roles.RoleName", "node")
	c.do("iam:GetInstanceProfile InstanceProfileName=demo_1").includes("InstanceProfile.Tags.Key", clusterTag)
	c.do("iam:RemoveRoleFromInstanceProfile InstanceProfileName=demo_1 RoleName=node")
	c.denied("iam:AddRoleToInstanceProfile InstanceProfileName=demo_1 RoleName=controller")
	c.do("iam:DeleteInstanceProfile InstanceProfileName=demo_1")
	c.refused("NoSuchEntity", "iam:GetInstanceProfile InstanceProfileName=demo_1")
	c.denied("iam:CreateInstanceProfile InstanceProfileName=untagged")
}

// Karpenter launches nothing until dry runs show that a node class is usable.
func TestKarpenterValidatesNodeClass(t *testing.T) {
	c := newKarpenter(t)
	run := "RunInstances DryRun=true MinCount=1 MaxCount=1 InstanceType=m5.large NetworkInterface.1{ DeviceIndex=0 SubnetId=$subnetA } " +
		tagged(poolTags, "instance", "volume", "network-interface") + "LaunchTemplate.Version=$Latest LaunchTemplate.LaunchTemplateName=karpenter.k8s.aws/"
	c.do(nodeTemplate("on-demand", "demo_1"))
	c.refused("DryRunOperation", fleet("on-demand", poolTags, "m5.large A", "m5.large B")+"DryRun=true")
	c.refused("DryRunOperation", run+"on-demand")

	// The interface gets the template's security groups, unless it names its own.
	launch := strings.Replace(run, "DryRun=true", "", 1) + "on-demand "
	c.do(launch).want("instancesSet.networkInterfaceSet.groupSet.groupId", "$nodeGroup")
	c.admin.do("CreateSecurityGroup VpcId=$vpc GroupName=other GroupDescription=other").keep("other", "groupId")
	c.do(launch+"NetworkInterface.1.SecurityGroupId.1=$other").want("instancesSet.networkInterfaceSet.groupSet.groupId", "$other")

	// After this message, Karpenter waits for the profile to appear.
	c.do(nodeTemplate("spot", "missing"))
	c.refused("InvalidParameterValue: Invalid IAM Instance Profile name", run+"spot")
}

func TestKarpenterLaunches(t *testing.T) {
	for _, market := range []string{"on-demand", "spot"} {
		t.Run(market, func(t *testing.T) {
			c := newKarpenter(t)
			c.refused("InvalidLaunchTemplateName.NotFoundException", "DescribeLaunchTemplates LaunchTemplateName.1=karpenter.k8s.aws/"+market)
			c.do(nodeTemplate(market, "demo_1")).keep("template", "launchTemplate.launchTemplateId")
			c.do("DescribeLaunchTemplates MaxResults=200"+filters("tag:eks:eks-cluster-name=demo")).want("launchTemplates.launchTemplateId", "$template")
			launchNode(c, market)
			checkKarpenterDenials(c, market)

			// Karpenter avoids an offering for a while after this error.
			c.fillZoneA()
			const failed = "errorSet.launchTemplateAndOverrides.overrides."
			c.do(fleet(market, poolTags, "m5.xlarge A")).want("fleetInstanceSet.instanceIds").want("errorSet.errorCode", "InsufficientInstanceCapacity").
				want(failed+"instanceType", "m5.xlarge").want(failed+"availabilityZone", "$zoneA").want(failed+"subnetId", "$subnetA")

			c.do("TerminateInstances InstanceId.1=$claimed").want("instancesSet.currentState.name", "shutting-down")
			c.settle()
			c.do("DescribeInstances InstanceId.1=$claimed" + filters(notTerminated)).want(instances + "instanceId")
			c.do("DeleteLaunchTemplate LaunchTemplateId=$template")

			// Karpenter creates a cached template again after this error.
			c.refused("InvalidLaunchTemplateName.NotFoundException", fleet(market, poolTags, "m5.large B"))
		})
	}
}

func launchNode(c *client, market string) {
	const chosen = "fleetInstanceSet.launchTemplateAndOverrides.overrides."
	request := fleet(market, poolTags, "m5.xlarge B", "m5.large B", "m6i.2xlarge B") + "ClientToken=6f1c2a9e-0b1d-4c57-9a41-3d2e8f7b5c10"
	c.do(request).keep("claimed", "fleetInstanceSet.instanceIds").want("errorSet.errorCode").want("fleetInstanceSet.instanceType", "m5.large").
		want("fleetInstanceSet.lifecycle", market).want(chosen+"imageId", "$image").want(chosen+"availabilityZone", "$zoneB").
		want(chosen+"subnetId", "$subnetB")
	c.do(request).want("fleetInstanceSet.instanceIds", "$claimed")
	c.settle()
	c.do("CreateTags ResourceId.1=$claimed" + pairs("Tag", "Name=node karpenter.sh/nodeclaim=default-abcde eks:eks-cluster-name=demo"))
	node := c.do("DescribeInstances MaxResults=1000"+
		filters("tag-key=karpenter.sh/nodepool", "tag-key=karpenter.k8s.aws/ec2nodeclass", "tag:eks:eks-cluster-name=demo", notTerminated)).
		want(instances+"instanceId", "$claimed").want(instances+"instanceState.name", "running").want(instances+"groupSet.groupId", "$nodeGroup").
		want(instances+"placement.availabilityZoneId", "euc1-az2").has(instances+"launchTime", instances+"iamInstanceProfile.arn")
	if id := node.get(instances + "spotInstanceRequestId"); (id != "") != (market == "spot") {
		c.t.Errorf("the %s node has the Spot request %q", market, id)
	}
}

func checkKarpenterDenials(c *client, market string) {
	c.denied(fleet(market, classTags, "m5.large B"))
	c.denied("CreateLaunchTemplate LaunchTemplateName=untagged LaunchTemplateData.ImageId=$image")
	c.denied("TerminateInstances InstanceId.1=$node")
	c.denied("CreateTags ResourceId.1=$node" + pairs("Tag", poolTags))
	c.denied("CreateTags ResourceId.1=$claimed" + pairs("Tag", "karpenter.sh/nodepool=other"))
}
