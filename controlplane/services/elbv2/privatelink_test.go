package elbv2_test

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

var upgraded = []string{model.FeatureBalancer, model.FeatureBalancerRewrites, model.FeatureClientAddress, model.FeaturePrivateLink}

func TestClientAddressDefaults(t *testing.T) {
	c := setup(t) // its groups were created before the host was upgraded
	setFeatures(c, true, upgraded...)
	preserves := func(arn string) bool {
		attributes := c.Do(`DescribeTargetGroupAttributes {"TargetGroupArn":%q}`, arn)
		for i := range 30 {
			if at := "Attributes." + strconv.Itoa(i); attributes.Get(at+".Key") == "preserve_client_ip.enabled" {
				return attributes.Get(at+".Value") == "true"
			}
		}
		t.Fatalf("%s does not have the attribute", arn)
		return false
	}
	c.Do(modify, "TargetGroup", "$tcp", "deregistration_delay.timeout_seconds", "5")
	if preserves(c.Vars["tcp"]) {
		t.Error("an existing group has changed")
	}
	for kind, want := range map[string]bool{"TCP instance": true, "TLS instance": true, "UDP ip": true, "TCP_UDP ip": true, "TCP ip": false, "TLS ip": false} {
		protocol, targets, _ := strings.Cut(kind, " ")
		arn := c.Do(`CreateTargetGroup {"Name":%q,"Protocol":%q,"TargetType":%q,"Port":80,"VpcId":"$vpc"}`,
			strings.NewReplacer(" ", "-", "_", "-").Replace(kind), protocol, targets).Get("TargetGroups.0.TargetGroupArn")
		if preserves(arn) != want {
			t.Errorf("%s: the default is not %v", kind, want)
		}
	}
}

func TestClientAddressAssignments(t *testing.T) {
	c := setup(t)
	const attribute = "preserve_client_ip.enabled"
	forwarders := func() int {
		return len(dispatch.Assignments(c.DB.Stale(), "host-1")["vpc/"+c.Vars["vpc"]].GetVpc().GetForwarders())
	}
	setFeatures(c, true, model.FeatureBalancer)
	c.Vars["i"] = c.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1,"SubnetId":"$subnet"}`, servicetest.Image).
		Get("Instances.0.InstanceId")
	c.Vars["ips"] = c.Do(`CreateTargetGroup {"Name":"ips","Protocol":"TCP","TargetType":"ip","Port":80,"VpcId":"$vpc"}`).
		Get("TargetGroups.0.TargetGroupArn")
	inside := balancing.Primary(c.DB.Stale(), c.Vars["i"]).PrivateIP.String()
	c.Do(`RegisterTargets {"TargetGroupArn":"$ips","Targets":[{"Id":%q},{"Id":"10.99.0.1","AvailabilityZone":"all"}]}`, inside)
	c.Do(`CreateListener {"LoadBalancerArn":"$nlb","Protocol":"TCP","Port":80,"DefaultActions":[{"Type":"forward","TargetGroupArn":"$ips"}]}`)
	c.Refused("InvalidConfigurationRequest: cannot preserve", modify, "TargetGroup", "$ips", attribute, "true")
	if forwarders() != 0 {
		t.Error("a load balancer that never kept addresses is a forwarder")
	}

	setFeatures(c, true, upgraded...)
	c.Do(modify, "TargetGroup", "$ips", attribute, "true")
	g := assigned(c, "nlb").Groups[0]
	for _, target := range g.Targets {
		if target.SeesClient != strings.HasPrefix(target.Address, inside) {
			t.Errorf("target %v", target)
		}
	}
	if !g.KeepsClient || len(g.Targets) != 2 || forwarders() != 1 {
		t.Errorf("group %v, %d forwarders", g, forwarders())
	}
	if found := balancing.Findings(c.DB.Stale()); len(found) != 1 || !strings.Contains(found[0].Problem, "10.99.0.1") {
		t.Errorf("findings: %v", found)
	}
	moveTarget := func(host string) {
		c.Update(func(tx *store.Tx) error {
			boot := *lifecycle.Boot(tx, store.Instances.Get(tx, c.Vars["i"]))
			boot.Host = host
			return errors.Join(store.Hosts.Put(tx, &model.Host{ID: "host-old", Name: "old", Region: servicetest.Region}), store.Boots.Put(tx, &boot))
		})
	}
	moveTarget("host-old")
	if g := assigned(c, "nlb").Groups[0]; len(g.Targets) != 2 || g.Targets[0].SeesClient || g.Targets[1].SeesClient {
		t.Errorf("a target on an older host must see the node's address: %v", g)
	}
	moveTarget("host-1")
	setFeatures(c, false, model.FeatureBalancer)
	if b := assigned(c, "nlb"); len(b.Listeners) > 0 {
		t.Error("an older host gets a listener whose group keeps client addresses")
	}
	setFeatures(c, true, upgraded...)
	c.Do(modify, "TargetGroup", "$ips", attribute, "false")
	if assigned(c, "nlb").Groups[0].KeepsClient || forwarders() != 1 {
		t.Error("turning it off must affect only new connections")
	}
}

// linkOf returns the link of an endpoint's node as a host is told it, or nil if the host does not have the node.
func linkOf(c *servicetest.Caller, host string) *agentpb.ServiceLink {
	for _, item := range dispatch.Assignments(c.DB.Stale(), host) {
		if n := item.GetNat(); n.GetServiceLink() != nil && n.VpcEndpoint == "" { // it must not serve the API
			return n.ServiceLink
		}
	}
	return nil
}

func TestPrivateLink(t *testing.T) {
	const (
		create      = `ec2:CreateVpcEndpointServiceConfiguration {"NetworkLoadBalancerArn":[%q]%s}`
		permit      = `ec2:ModifyVpcEndpointServicePermissions {"ServiceId":"$service","%sAllowedPrincipals":[%q]}`
		connect     = `ec2:CreateVpcEndpoint {"VpcId":"$theirVPC","VpcEndpointType":"Interface","ServiceName":"$name","SubnetId":["$theirSubnet"]%s}`
		decide      = `ec2:%sVpcEndpointConnections {"ServiceId":"$service","VpcEndpointId":["$endpoint"]}`
		remove      = `ec2:DeleteVpcEndpointServiceConfigurations {"ServiceId":["$service"]}`
		offered     = `ec2:DescribeVpcEndpointServices {"ServiceName":["$name"]}`
		connections = `ec2:DescribeVpcEndpointConnections {}`
	)
	c := setup(t)
	v, consumer := c.Vars, c.Root(servicetest.Operator, servicetest.Region)
	subnet := store.SubnetsByAccount.First(c.DB.Stale(), servicetest.Operator)
	v["theirVPC"], v["theirSubnet"] = subnet.VPC, subnet.ID
	setFeatures(c, true, model.FeatureBalancer)
	c.Refused("Unsupported: upgrade", create, "$nlb", "")
	setFeatures(c, true, upgraded...)
	c.Refused("InvalidParameter: not a network load balancer", create, "$alb", "")
	c.Refused("Unsupported: ipv6", create, "$nlb", `,"SupportedIpAddressType":["ipv6"]`)
	consumer.Refused("InvalidParameter: does not exist", create, "$nlb", "")
	service := c.Do(create, "$nlb", "").Want("ServiceConfiguration.AvailabilityZones.0", servicetest.Zone)
	v["service"], v["name"] = service.Get("ServiceConfiguration.ServiceId"), service.Get("ServiceConfiguration.ServiceName")
	c.Refused("InvalidParameter: already belongs", create, "$nlb", "")
	c.Refused("ResourceInUse", `DeleteLoadBalancer {"LoadBalancerArn":"$nlb"}`)

	for _, list := range []string{"Services", "ServiceConfigurations", "Connections"} {
		answer := consumer.Do(`ec2:DescribeVpcEndpoint%s {}`, list)
		if strings.Contains(fmt.Sprint(answer), v["service"]) {
			t.Errorf("DescribeVpcEndpoint%s shows the service to an account that is not allowed", list)
		}
	}
	consumer.Refused("InvalidVpcEndpointServiceId.NotFound", `ec2:DescribeVpcEndpointServicePermissions {"ServiceId":"$service"}`)
	consumer.Do(remove).Want("Unsuccessful.0.Error.Code", "InvalidVpcEndpointService.NotFound")
	consumer.Refused("InvalidServiceName", offered)
	consumer.Refused("InvalidServiceName", connect, "")
	consumer.Refused("InvalidVpcEndpointServiceId.NotFound", permit, "Add", "*")
	c.Refused("InvalidPrincipal", permit, "Add", "everyone")
	c.Do(permit, "Add", "arn:aws:iam::"+servicetest.Operator+":user/someone")
	consumer.Refused("InvalidServiceName", connect, "")
	root := "arn:aws:iam::" + servicetest.Operator + ":root"
	c.Do(permit, "Add", root).Want("AddedPrincipals.0.PrincipalType", "Account")
	if answer := consumer.Do(offered).Want("ServiceDetails.0.Owner", servicetest.Account); !strings.Contains(fmt.Sprint(answer), v["service"]) {
		t.Errorf("an allowed account does not see the service: %v", answer)
	}
	consumer.Refused("InvalidParameter: no private DNS name", connect, `,"PrivateDnsEnabled":true`)
	v["endpoint"] = consumer.Do(connect, "").Want("VpcEndpoint.State", "pendingAcceptance").Get("VpcEndpoint.VpcEndpointId")
	if l := linkOf(c, "host-1"); l == nil || l.Node != "" {
		t.Errorf("before it is accepted, the endpoint has the link %v", l)
	}
	consumer.Refused("InvalidVpcEndpointServiceId.NotFound", decide, "Accept")
	c.Do(connections).Want("VpcEndpointConnections.0.VpcEndpointOwner", servicetest.Operator)
	c.Do(decide, "Accept")
	c.Do(permit, "Remove", root) // which does not affect the endpoint
	node := lifecycle.BalancerNodes(c.DB.Stale(), v["nlb"])[0]
	if l := linkOf(c, "host-1"); l.GetNode() != node.Interface || !l.Filtered || !netip.MustParseAddr(l.Address).IsLinkLocalUnicast() {
		t.Errorf("the accepted endpoint has the link %v", l)
	}
	c.Do(`SetSecurityGroups {"LoadBalancerArn":"$nlb","SecurityGroups":["$sg"],"EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic":"off"}`)

	c.Update(func(tx *store.Tx) error { // the endpoint follows the load balancer
		h := *store.Hosts.Get(tx, "host-1")
		h.ID, h.Name = "host-2", "host-2"
		return errors.Join(store.Hosts.Put(tx, &h), lifecycle.RescueNodes(tx, v["nlb"], []string{"host-1"}),
			lifecycle.ReconcileNetworkNode(tx, lifecycle.EndpointNodes(tx, v["endpoint"])[0].ID))
	})
	if l := linkOf(c, "host-2"); l.GetNode() != node.Interface || l.Filtered || linkOf(c, "host-1") != nil {
		t.Errorf("after the load balancer has moved, its host has the link %v", l)
	}

	c.Do(remove).Want("Unsuccessful.0.Error.Code", "ExistingVpcEndpointConnections")
	c.Do(decide, "Reject")
	consumer.Do(`ec2:DescribeVpcEndpoints {}`).Want("VpcEndpoints.0.State", "rejected")
	if l := linkOf(c, "host-2"); l != nil {
		t.Errorf("the rejected endpoint has the link %v", l)
	}
	c.Do(remove)
	c.Do(`DeleteLoadBalancer {"LoadBalancerArn":"$nlb"}`)
	consumer.Do(`ec2:DeleteVpcEndpoints {"VpcEndpointId":["$endpoint"]}`)
	if left := slices.Collect(store.VPCEndpoints.List(c.DB.Stale())); len(left) > 0 {
		t.Errorf("left: %v", left)
	}
}
