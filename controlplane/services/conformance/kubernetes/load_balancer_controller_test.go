package kubernetes

import (
	"net/url"
	"testing"
)

// These are the calls of kubernetes-sigs/aws-load-balancer-controller 3.5.

const ingressTags = "elbv2.k8s.aws/cluster=demo ingress.k8s.aws/stack=default/web ingress.k8s.aws/resource=LoadBalancer"

// loadBalancerPolicy omits the documented permissions for Cognito, WAF and Shield, which Mica lacks.
func loadBalancerPolicy() []string {
	const (
		elb       = "elasticloadbalancing:"
		arns      = "arn:aws:elasticloadbalancing:*:*:"
		groups    = "arn:aws:ec2:*:*:security-group/*"
		requested = `"Null":{"aws:RequestTag/elbv2.k8s.aws/cluster":"false"}`
		owned     = `"Null":{"aws:ResourceTag/elbv2.k8s.aws/cluster":"false"}`
		retagged  = `"Null":{"aws:ResourceTag/elbv2.k8s.aws/cluster":"false","aws:RequestTag/elbv2.k8s.aws/cluster":"true"}`
	)
	parents := prefixed(arns, "loadbalancer/app/*/* loadbalancer/net/*/* targetgroup/*/*")
	return []string{
		allow("iam:CreateServiceLinkedRole", "*", `"StringEquals":{"iam:AWSServiceName":"elasticloadbalancing.amazonaws.com"}`),
		allow("acm:DescribeCertificate acm:ListCertificates iam:GetServerCertificate iam:ListServerCertificates", "*"),
		allow(prefixed("ec2:Describe", `AccountAttributes Addresses AvailabilityZones CoipPools Instances InternetGateways IpamPools
			NetworkInterfaces RouteTables SecurityGroups Subnets Tags VpcPeeringConnections Vpcs`), "*"),
		allow(prefixed("ec2:", "AuthorizeSecurityGroupIngress CreateSecurityGroup GetCoipPoolUsage GetSecurityGroupsForVpc RevokeSecurityGroupIngress"), "*"),
		allow("ec2:CreateTags", groups, requested, `"StringEquals":{"ec2:CreateAction":"CreateSecurityGroup"}`),
		allow("ec2:CreateTags ec2:DeleteTags", groups, retagged),
		allow("ec2:DeleteSecurityGroup", "*", owned),
		allow(prefixed(elb+"Describe", `CapacityReservation ListenerAttributes ListenerCertificates Listeners LoadBalancerAttributes LoadBalancers
			Rules SSLPolicies Tags TargetGroupAttributes TargetGroups TargetHealth TrustStores`), "*"),
		allow(prefixed(elb, "CreateLoadBalancer CreateTargetGroup"), "*", requested),
		allow(elb+"AddTags", parents, requested, `"StringEquals":{"elasticloadbalancing:CreateAction":["CreateLoadBalancer","CreateTargetGroup"]}`),
		allow(prefixed(elb, "AddTags RemoveTags"), parents, retagged),
		allow(prefixed(elb, "AddTags RemoveTags"), prefixed(arns, "listener/app/*/*/* listener/net/*/*/* listener-rule/app/*/*/* listener-rule/net/*/*/*")),
		allow(prefixed(elb, `DeleteLoadBalancer DeleteTargetGroup ModifyCapacityReservation ModifyIpPools ModifyListenerAttributes
			ModifyLoadBalancerAttributes ModifyTargetGroup ModifyTargetGroupAttributes SetIpAddressType SetSecurityGroups SetSubnets`), "*", owned),
		allow(prefixed(elb, "DeregisterTargets RegisterTargets"), arns+"targetgroup/*/*"),
		allow(prefixed(elb, `AddListenerCertificates CreateListener CreateRule DeleteListener DeleteRule ModifyListener ModifyRule
			RemoveListenerCertificates SetRulePriorities SetWebAcl`), "*"),
	}
}

func TestLoadBalancerControllerIngress(t *testing.T) {
	c := newCloud(t).role(loadBalancerPolicy()...)
	discoverNetwork(c)
	createBalancerGroups(c)
	createIngress(c)
	changeIngressRules(c)
	changeIngressSettings(c)
	checkLoadBalancerDenials(c)

	c.refused("ResourceInUse", "elb:DeleteTargetGroup TargetGroupArn=$targets")
	c.refused("DependencyViolation", "DeleteSecurityGroup GroupId=$frontend")
	c.do("elb:DeleteRule RuleArn=$rule")
	c.do("elb:DeleteListener ListenerArn=$listener")
	deleteBalancer(c)
}

func TestLoadBalancerControllerService(t *testing.T) {
	c := newCloud(t).role(loadBalancerPolicy()...)
	createBalancerGroups(c)
	tags := pairs("Tags.member", "elbv2.k8s.aws/cluster=demo service.k8s.aws/stack=default/db service.k8s.aws/resource=LoadBalancer")
	c.do("elb:CreateTargetGroup Name=k8s-default-db-0123456789 TargetType=ip Port=5432 Protocol=TCP VpcId=$vpc HealthCheckEnabled=true "+
		"HealthCheckPort=traffic-port HealthCheckProtocol=TCP HealthCheckIntervalSeconds=10 HealthCheckTimeoutSeconds=10 "+
		"HealthyThresholdCount=3 UnhealthyThresholdCount=3"+tags).keep("targets", "TargetGroups.TargetGroupArn")
	c.do("elb:ModifyTargetGroupAttributes TargetGroupArn=$targets" + pairs("Attributes.member",
		"proxy_protocol_v2.enabled=true deregistration_delay.connection_termination.enabled=true deregistration_delay.timeout_seconds=30"))
	c.do("elb:CreateLoadBalancer Name=k8s-default-db-0123456789 Type=network Scheme=internal IpAddressType=ipv4 "+
		"SubnetMappings.member{ 1.SubnetId=$subnetA 2.SubnetId=$subnetB } SecurityGroups.member{ 1=$frontend 2=$backend }"+tags).
		keep("balancer", "LoadBalancers.LoadBalancerArn")
	c.do("elb:CreateListener LoadBalancerArn=$balancer Port=5432 Protocol=TCP DefaultActions.member.1{ Type=forward Order=1 "+
		"ForwardConfig.TargetGroups.member.1.TargetGroupArn=$targets }"+tags).keep("listener", "Listeners.ListenerArn")
	c.do("elb:DescribeListenerAttributes ListenerArn=$listener").includes("Attributes.Key", "tcp.idle_timeout.seconds")
	c.do("elb:ModifyListenerAttributes ListenerArn=$listener" + pairs("Attributes.member", "tcp.idle_timeout.seconds=400"))
	c.do("elb:SetSecurityGroups LoadBalancerArn=$balancer SecurityGroups.member{ 1=$frontend 2=$backend } " +
		"EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic=off")
	c.do("elb:DescribeLoadBalancers").want("LoadBalancers.EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic", "off")

	// A pod has a secondary address of its node, or an address outside the VPC.
	c.do("DescribeInstances InstanceId.1=$node").keep("interface", instances+"networkInterfaceSet.networkInterfaceId")
	c.admin.do("AssignPrivateIpAddresses NetworkInterfaceId=$interface SecondaryPrivateIpAddressCount=1").
		keep("pod", "assignedPrivateIpAddressesSet.privateIpAddress")
	c.do("DescribeNetworkInterfaces"+filters("vpc-id=$vpc", "addresses.private-ip-address=$pod")).
		want("networkInterfaceSet.groupSet.groupId", "$nodeGroup")
	const pods = " TargetGroupArn=$targets Targets.member{ 1.Id=$pod 1.Port=5432 2.Id=10.244.0.5 2.Port=5432 "
	c.do("elb:RegisterTargets" + pods + "2.AvailabilityZone=all }")
	c.settle()
	c.do("elb:DescribeTargetHealth"+pods+"}").want("TargetHealthDescriptions.TargetHealth.State", "healthy", "healthy")
	c.do("elb:DeregisterTargets" + pods + "2.AvailabilityZone=all }")
	deleteBalancer(c)
}

func discoverNetwork(c *client) {
	c.do("DescribeVpcs VpcId.1=$vpc").want("vpcSet.cidrBlockAssociationSet.cidrBlock", "10.0.0.0/16").
		want("vpcSet.cidrBlockAssociationSet.cidrBlockState.state", "associated")
	c.do("DescribeSubnets"+filters("vpc-id=$vpc", "tag:kubernetes.io/role/elb=,1")).want("subnetSet.subnetId", "$subnetA", "$subnetB").
		each("subnetSet", "subnetId", "availabilityZoneId", "availableIpAddressCount")
	c.do("DescribeAvailabilityZones ZoneId.1=euc1-az1").want("availabilityZoneInfo.zoneType", "availability-zone")
	c.do("DescribeSecurityGroups"+filters("tag:"+clusterTag+"=owned,shared", "vpc-id=$vpc")).want("securityGroupInfo.groupId", "$nodeGroup")
	c.do("elb:DescribeLoadBalancers").want("LoadBalancers.LoadBalancerArn")
	c.do("elb:DescribeTargetGroups").want("TargetGroups.TargetGroupArn")
}

const backendRule = "SecurityGroupIngress GroupId=$nodeGroup IpPermissions.1{ IpProtocol=tcp FromPort=30080 ToPort=30080 " +
	"Groups.1{ GroupId=$backend Description=elbv2.k8s.aws/targetGroupBinding=shared } }"

func createBalancerGroups(c *client) {
	c.do("CreateSecurityGroup VpcId=$vpc GroupName=k8s-traffic-demo-0123456789 GroupDescription=[k8s]+Shared+Backend+SecurityGroup"+
		tagged("elbv2.k8s.aws/cluster=demo elbv2.k8s.aws/resource=backend-sg", "security-group")).keep("backend", "groupId")
	c.do("DescribeSecurityGroups"+filters("vpc-id=$vpc", "tag:elbv2.k8s.aws/cluster=demo", "tag:elbv2.k8s.aws/resource=backend-sg")).
		want("securityGroupInfo.groupId", "$backend")
	c.do("CreateSecurityGroup VpcId=$vpc GroupName=k8s-default-web-0123456789 GroupDescription=[k8s]+Managed+SecurityGroup"+
		tagged(ingressTags, "security-group")).keep("frontend", "groupId")
	const open = "AuthorizeSecurityGroupIngress GroupId=$frontend IpPermissions.1{ IpProtocol=tcp FromPort=80 ToPort=80 "
	c.do(open + "IpRanges.1{ CidrIp=0.0.0.0/0 Description= } }")
	c.do(open + "Ipv6Ranges.1{ CidrIpv6=::/0 Description= } }")
	c.do("Authorize" + backendRule)
	c.refused("InvalidPermission.Duplicate", "Authorize"+backendRule)
	c.do("DescribeSecurityGroups GroupId.1=$nodeGroup").
		want("securityGroupInfo.ipPermissions.groups.description", "elbv2.k8s.aws/targetGroupBinding=shared")
}

const ingressHealthCheck = " HealthCheckEnabled=true HealthCheckPort=traffic-port HealthCheckProtocol=HTTP Matcher.HttpCode=200 " +
	"HealthCheckIntervalSeconds=15 HealthCheckTimeoutSeconds=5 HealthyThresholdCount=2 UnhealthyThresholdCount=2 "

func createIngress(c *client) {
	tags := pairs("Tags.member", ingressTags)
	c.do("elb:CreateTargetGroup Name=k8s-default-web-0123456789 TargetType=instance Port=30080 Protocol=HTTP ProtocolVersion=HTTP1 VpcId=$vpc "+
		"HealthCheckPath=/"+ingressHealthCheck+tags).keep("targets", "TargetGroups.TargetGroupArn")
	c.do("elb:CreateLoadBalancer Name=k8s-default-web-0123456789 Type=application Scheme=internet-facing IpAddressType=ipv4 "+
		"SubnetMappings.member{ 1.SubnetId=$subnetA 2.SubnetId=$subnetB } SecurityGroups.member{ 1=$frontend 2=$backend }"+tags).
		keep("balancer", "LoadBalancers.LoadBalancerArn").has("LoadBalancers.DNSName")
	c.do("elb:CreateListener LoadBalancerArn=$balancer Port=80 Protocol=HTTP DefaultActions.member.1{ Type=fixed-response Order=1 "+
		"FixedResponseConfig{ ContentType=text/plain StatusCode=404 } }"+tags).keep("listener", "Listeners.ListenerArn")
	c.do("elb:RegisterTargets TargetGroupArn=$targets Targets.member.1{ Id=$node Port=30080 }")

	// The controller replaces or modifies whatever reads back differently.
	c.do("elb:DescribeLoadBalancers").want("LoadBalancers.VpcId", "$vpc").want("LoadBalancers.Scheme", "internet-facing").
		want("LoadBalancers.IpAddressType", "ipv4").want("LoadBalancers.SecurityGroups", "$frontend", "$backend").
		want("LoadBalancers.AvailabilityZones.SubnetId", "$subnetA", "$subnetB")
	c.do("elb:DescribeTargetGroups").want("TargetGroups.ProtocolVersion", "HTTP1").want("TargetGroups.Matcher.HttpCode", "200").
		want("TargetGroups.IpAddressType", "ipv4").want("TargetGroups.VpcId", "$vpc").want("TargetGroups.HealthCheckTimeoutSeconds", "5")
	c.do("elb:DescribeListeners LoadBalancerArn=$balancer").want("Listeners.DefaultActions.FixedResponseConfig.StatusCode", "404").
		want("Listeners.SslPolicy")
	c.do("elb:DescribeTags ResourceArns.member{ 1=$balancer 2=$targets 3=$listener }").
		want("TagDescriptions.ResourceArn", "$balancer", "$targets", "$listener").includes("TagDescriptions.Tags.Value", "default/web")
}

func changeIngressRules(c *client) {
	const forward = " Actions.member.1{ Type=forward Order=1 ForwardConfig.TargetGroups.member.1.TargetGroupArn=$targets } "
	const paths = "Conditions.member{ 1{ Field=host-header HostHeaderConfig.Values.member.1=web.example.org } " +
		"2{ Field=path-pattern PathPatternConfig.Values.member{ 1=/api 2=/api/* } } }"
	c.do("elb:CreateRule ListenerArn=$listener Priority=1"+forward+paths+pairs("Tags.member", ingressTags)).keep("rule", "Rules.RuleArn")
	c.do("elb:DescribeRules ListenerArn=$listener").want("Rules.Priority", "1", "default").want("Rules.IsDefault", "false", "true").
		want("Rules.Conditions.PathPatternConfig.Values", "/api", "/api/*").want("Rules.Actions.ForwardConfig.TargetGroups.TargetGroupArn", "$targets")
	c.settle()
	c.do("elb:DescribeTargetHealth TargetGroupArn=$targets").want("TargetHealthDescriptions.TargetHealth.State", "healthy")

	// The controller moves a rule out of the way, to the highest priority, before it reorders rules.
	c.do("elb:SetRulePriorities RulePriorities.member.1{ RuleArn=$rule Priority=50000 }")

	const pattern = "^/api/(.+)"
	c.do("elb:ModifyRule RuleArn=$rule" + forward + "Conditions.member.1{ Field=path-pattern PathPatternConfig.RegexValues.member.1=" +
		url.QueryEscape(pattern) + " } Transforms.member.1{ Type=url-rewrite UrlRewriteConfig.Rewrites.member.1{ Replace=/%241 Regex=" +
		url.QueryEscape(pattern) + " } }")
	c.do("elb:DescribeRules ListenerArn=$listener").want("Rules.Conditions.PathPatternConfig.RegexValues", pattern).
		want("Rules.Conditions.PathPatternConfig.Values").want("Rules.Transforms.UrlRewriteConfig.Rewrites.Regex", pattern)
	c.do("elb:ModifyRule RuleArn=$rule ResetTransforms=true" + forward + paths)
	c.do("elb:DescribeRules ListenerArn=$listener").want("Rules.Transforms.Type")
}

func changeIngressSettings(c *client) {
	c.do("elb:ModifyTargetGroup TargetGroupArn=$targets HealthCheckPath=/ready" + ingressHealthCheck)
	c.do("elb:DescribeLoadBalancerAttributes LoadBalancerArn=$balancer").includes("Attributes.Key", "deletion_protection.enabled")
	c.do("elb:ModifyLoadBalancerAttributes LoadBalancerArn=$balancer" + pairs("Attributes.member", "idle_timeout.timeout_seconds=120"))
	c.do("elb:ModifyListenerAttributes ListenerArn=$listener" + pairs("Attributes.member", "routing.http.response.server.enabled=false"))
	c.do("elb:DescribeCapacityReservation LoadBalancerArn=$balancer").want("MinimumLoadBalancerCapacity.CapacityUnits")
	c.do("elb:SetSubnets LoadBalancerArn=$balancer SubnetMappings.member{ 1.SubnetId=$subnetA 2.SubnetId=$subnetB }")
	c.do("elb:ModifyListener ListenerArn=$listener Port=80 Protocol=HTTP DefaultActions.member.1{ Type=redirect Order=1 "+
		"RedirectConfig{ Protocol=HTTPS Port=443 StatusCode=HTTP_301 } }").want("Listeners.DefaultActions.RedirectConfig.Port", "443")
	for _, arn := range []string{"$balancer", "$targets", "$listener", "$rule"} {
		c.do("elb:AddTags ResourceArns.member.1=" + arn + pairs("Tags.member", "team=web"))
		c.do("elb:RemoveTags TagKeys.member.1=team ResourceArns.member.1=" + arn)
	}
	c.do("CreateTags ResourceId.1=$frontend" + pairs("Tag", "team=web"))
	c.do("DeleteTags ResourceId.1=$frontend" + pairs("Tag", "team=web"))
}

func checkLoadBalancerDenials(c *client) {
	const create = "elb:CreateTargetGroup Name=foreign Port=80 Protocol=HTTP VpcId=$vpc"
	c.denied(create)
	c.admin.do(create).keep("foreign", "TargetGroups.TargetGroupArn")
	c.denied("elb:DeleteTargetGroup TargetGroupArn=$foreign")
	c.denied("elb:AddTags ResourceArns.member.1=$foreign" + pairs("Tags.member", ingressTags))
	c.denied("elb:AddTags ResourceArns.member.1=$balancer" + pairs("Tags.member", "elbv2.k8s.aws/cluster=other"))
	c.denied("elb:CreateLoadBalancer Name=foreign Subnets.member{ 1=$subnetA 2=$subnetB }")
	c.denied("CreateTags ResourceId.1=$nodeGroup" + pairs("Tag", ingressTags))
	c.denied("DeleteSecurityGroup GroupId=$nodeGroup")
}

func deleteBalancer(c *client) {
	c.do("elb:DeleteLoadBalancer LoadBalancerArn=$balancer")
	c.do("elb:DeleteTargetGroup TargetGroupArn=$targets")
	c.refused("TargetGroupNotFound", "elb:DescribeTargetHealth TargetGroupArn=$targets")
	c.settle()
	c.do("DeleteSecurityGroup GroupId=$frontend")
	c.refused("DependencyViolation", "DeleteSecurityGroup GroupId=$backend")
	c.do("Revoke" + backendRule)
	c.do("DeleteSecurityGroup GroupId=$backend")
	c.refused("InvalidGroup.NotFound", "DescribeSecurityGroups GroupId.1=$backend")
}
