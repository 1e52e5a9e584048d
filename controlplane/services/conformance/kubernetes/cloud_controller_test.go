package kubernetes

import "testing"

// These are the calls of kubernetes/cloud-provider-aws 1.36.

// instances is the path of the instances in a DescribeInstances response.
const instances = "reservationSet.instancesSet."

const notTerminated = "instance-state-name=pending,running,shutting-down,stopping,stopped"

func cloudControllerPolicy() []string {
	return []string{
		allow(prefixed("autoscaling:Describe", "AutoScalingGroups LaunchConfigurations Tags"), "*"),
		allow(prefixed("ec2:Describe", "AvailabilityZones Instances InstanceTopology Regions RouteTables SecurityGroups Subnets Volumes Vpcs"), "*"),
		allow(prefixed("ec2:", `AttachVolume AuthorizeSecurityGroupIngress CreateRoute CreateSecurityGroup CreateTags CreateVolume DeleteRoute
			DeleteSecurityGroup DeleteVolume DetachVolume ModifyInstanceAttribute ModifyVolume RevokeSecurityGroupIngress`), "*"),
		allow(prefixed("elasticloadbalancing:", `AddTags CreateListener CreateLoadBalancer CreateTargetGroup DeleteListener DeleteLoadBalancer
			DeleteTargetGroup DeregisterTargets DescribeListeners DescribeLoadBalancerAttributes DescribeLoadBalancers DescribeTargetGroups
			DescribeTargetHealth ModifyListener ModifyLoadBalancerAttributes ModifyTargetGroup RegisterTargets SetSecurityGroups`), "*"),
		// The documented policy also has the actions of Classic Load Balancers, which Mica lacks.
		allow("iam:CreateServiceLinkedRole kms:DescribeKey", "*"),
	}
}

func TestCloudController(t *testing.T) {
	c := newCloud(t).role(cloudControllerPolicy()...)
	initializeNodes(c)
	routePods(c)
	createNodePortBalancer(c)
	openNodePorts(c, "Authorize")
	changeNodePortBalancer(c)

	c.do("elb:DeleteLoadBalancer LoadBalancerArn=$balancer")
	c.do("elb:DeleteTargetGroup TargetGroupArn=$targets")
	openNodePorts(c, "Revoke")
	c.do("DescribeSecurityGroups GroupId.1=$nodeGroup").want("securityGroupInfo.ipPermissions.ipProtocol")

	c.denied("TerminateInstances InstanceId.1=$node")
	c.denied("DeleteTags ResourceId.1=$node Tag.1.Key=" + clusterTag)
	c.denied("DeleteRouteTable RouteTableId=$routes")

	// The controller deletes a node whose instance is terminated. The node's route stays as a black hole until then.
	c.admin.do("TerminateInstances InstanceId.1=$node")
	c.settle()
	c.do("DescribeInstances InstanceId.1=$node").want(instances+"instanceState.name", "terminated")
	c.do("DescribeRouteTables"+filters("route-table-id=$routes")).includes("routeTableSet.routeSet.state", "blackhole")
	c.do("DeleteRoute RouteTableId=$routes DestinationCidrBlock=10.244.0.0/24")
}

func initializeNodes(c *client) {
	const name = "ip-10-0-1-10.$region.compute.internal"
	c.do("DescribeInstances InstanceId.1=$node").want(instances+"privateDnsName", name).want(instances+"vpcId", "$vpc").
		want(instances+"subnetId", "$subnetA").want(instances+"placement.availabilityZone", "$zoneA").want(instances+"instanceType", "m5.large").
		includes(instances+"tagSet.key", clusterTag).want(instances+"groupSet.groupId", "$nodeGroup").
		want(instances+"networkInterfaceSet.status", "in-use").want(instances+"networkInterfaceSet.attachment.deviceIndex", "0").
		want(instances+"networkInterfaceSet.privateIpAddressesSet.privateIpAddress", "10.0.1.10")
	c.do("DescribeInstances MaxResults=1000"+filters("private-dns-name="+name, notTerminated)).want(instances+"instanceId", "$node")
	c.do("DescribeAvailabilityZones").want("availabilityZoneInfo.zoneId", "euc1-az1", "euc1-az2").
		want("availabilityZoneInfo.zoneType", "availability-zone", "availability-zone")
	c.do("DescribeInstanceTopology InstanceId.1=$node")
	c.do("CreateTags ResourceId.1=$node" + pairs("Tag", "team=web"))

	c.admin.do("RunInstances ImageId=$image InstanceType=m5.large MinCount=1 MaxCount=1 SubnetId=$subnetB "+
		"PrivateDnsNameOptions.HostnameType=resource-name").keep("named", "instancesSet.instanceId")
	c.settle()
	c.do("DescribeInstances InstanceId.1=$named").want(instances+"privateDnsName", "$named.$region.compute.internal")
}

func routePods(c *client) {
	c.do("DescribeRouteTables").includes("routeTableSet.tagSet.key", clusterTag)
	c.do("ModifyInstanceAttribute InstanceId=$node SourceDestCheck.Value=false")
	c.do("CreateRoute RouteTableId=$routes DestinationCidrBlock=10.244.0.0/24 InstanceId=$node")
	c.do("DescribeRouteTables"+filters("route-table-id=$routes")).want("routeTableSet.routeSet.instanceId", "$node").
		includes("routeTableSet.routeSet.destinationCidrBlock", "10.244.0.0/24").want("routeTableSet.routeSet.state", "active", "active", "active")
}

func createNodePortBalancer(c *client) {
	const name = "a0123456789abcdef0123456789abcde"
	tags := pairs("Tags.member", clusterTag+"=owned kubernetes.io/service-name=default/web")
	c.do("DescribeSubnets"+filters("vpc-id=$vpc")).want("subnetSet.availabilityZone", "$zoneA", "$zoneB")
	c.do("DescribeRouteTables"+filters("vpc-id=$vpc")).want("routeTableSet.associationSet.subnetId", "$subnetA", "$subnetB").
		includes("routeTableSet.routeSet.gatewayId", "$gateway")
	c.refused("LoadBalancerNotFound", "elb:DescribeLoadBalancers Names.member.1="+name)
	c.do("elb:CreateLoadBalancer Type=network SubnetMappings.member{ 1.SubnetId=$subnetA 2.SubnetId=$subnetB } Name="+name+tags).
		keep("balancer", "LoadBalancers.LoadBalancerArn").want("LoadBalancers.VpcId", "$vpc").has("LoadBalancers.DNSName")
	c.do("elb:CreateTargetGroup VpcId=$vpc Name=k8s-default-web-0123456789 Port=30080 Protocol=TCP TargetType=instance "+
		"HealthCheckIntervalSeconds=30 HealthCheckPort=traffic-port HealthCheckProtocol=TCP HealthyThresholdCount=3 UnhealthyThresholdCount=3"+tags).
		keep("targets", "TargetGroups.TargetGroupArn")
	c.do("elb:RegisterTargets TargetGroupArn=$targets Targets.member{ 1.Id=$node 1.Port=30080 2.Id=$named 2.Port=30080 }")
	c.do("elb:CreateListener LoadBalancerArn=$balancer Port=80 Protocol=TCP DefaultActions.member.1{ Type=forward TargetGroupArn=$targets }"+tags).
		keep("listener", "Listeners.ListenerArn")
	c.do("elb:DescribeLoadBalancerAttributes LoadBalancerArn=$balancer").includes("Attributes.Key", "load_balancing.cross_zone.enabled").
		includes("Attributes.Key", "access_logs.s3.enabled")
	c.do("elb:ModifyLoadBalancerAttributes LoadBalancerArn=$balancer" + pairs("Attributes.member", "load_balancing.cross_zone.enabled=true"))
	c.settle()
	c.do("elb:DescribeLoadBalancers Names.member.1="+name).want("LoadBalancers.State.Code", "active").want("LoadBalancers.Type", "network")
}

// openNodePorts adds or revokes the rules for clients, health checks and path MTU discovery. The controller recognizes
// its rules by their descriptions.
func openNodePorts(c *client, verb string) {
	for _, rule := range []struct{ ports, cidr, description string }{
		{"IpProtocol=tcp FromPort=30080 ToPort=30080", "10.0.1.0/24", "kubernetes.io/rule/nlb/health=a0123"},
		{"IpProtocol=tcp FromPort=30080 ToPort=30080", "0.0.0.0/0", "kubernetes.io/rule/nlb/client=a0123"},
		{"IpProtocol=icmp FromPort=3 ToPort=4", "0.0.0.0/0", "kubernetes.io/rule/nlb/mtu"},
	} {
		c.do(verb + "SecurityGroupIngress GroupId=$nodeGroup IpPermissions.1{ " + rule.ports +
			" IpRanges.1{ CidrIp=" + rule.cidr + " Description=" + rule.description + " } }")
		groups := c.do("DescribeSecurityGroups")
		if verb == "Authorize" {
			groups.includes("securityGroupInfo.ipPermissions.ipRanges.description", rule.description)
		}
	}
}

func changeNodePortBalancer(c *client) {
	c.do("elb:DescribeListeners LoadBalancerArn=$balancer").want("Listeners.Port", "80").want("Listeners.DefaultActions.TargetGroupArn", "$targets")
	c.do("elb:DescribeTargetGroups LoadBalancerArn=$balancer").want("TargetGroups.Port", "30080").want("TargetGroups.HealthCheckProtocol", "TCP").
		want("TargetGroups.HealthCheckIntervalSeconds", "30").want("TargetGroups.HealthCheckPort", "traffic-port")
	c.do("elb:DeregisterTargets TargetGroupArn=$targets Targets.member.1{ Id=$named Port=30080 }")
	c.do("elb:DescribeTargetHealth TargetGroupArn=$targets").want("TargetHealthDescriptions.TargetHealth.State", "healthy", "draining").
		want("TargetHealthDescriptions.TargetHealth.Reason", "Target.DeregistrationInProgress")

	// externalTrafficPolicy: Local replaces the target group with one that checks kube-proxy's health port.
	c.vars["old"] = c.vars["targets"]
	c.do("elb:CreateTargetGroup VpcId=$vpc Name=k8s-default-web-9876543210 Port=30080 Protocol=TCP TargetType=instance HealthCheckPath=/healthz "+
		"HealthCheckIntervalSeconds=10 HealthCheckPort=32000 HealthCheckProtocol=HTTP HealthyThresholdCount=2 UnhealthyThresholdCount=2").
		keep("targets", "TargetGroups.TargetGroupArn")
	c.do("elb:ModifyListener ListenerArn=$listener Port=80 Protocol=TCP DefaultActions.member.1{ Type=forward TargetGroupArn=$targets }")
	c.do("elb:DeleteTargetGroup TargetGroupArn=$old")
	c.do("elb:ModifyTargetGroup TargetGroupArn=$targets HealthCheckPort=32001 HealthCheckPath=/healthz").want("TargetGroups.HealthCheckPort", "32001")

	// The annotation for target group attributes needs a permission that the documented policy lacks.
	c.denied("elb:DescribeTargetGroupAttributes TargetGroupArn=$targets")
	c.admin.do("elb:DescribeTargetGroupAttributes TargetGroupArn=$targets").includes("Attributes.Key", "preserve_client_ip.enabled").
		includes("Attributes.Key", "proxy_protocol_v2.enabled")
}
