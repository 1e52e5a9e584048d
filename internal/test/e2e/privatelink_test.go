package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestPrivateLinkAndClientAddress: a real guest is the target of a network load balancer. A guest in another VPC with the same
// CIDR block reaches it through an endpoint. The target's group admits only the load balancer's group.
//
//testrun:covers controlplane/services/elbv2 hostagent/network/balancer
func TestPrivateLinkAndClientAddress(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	testkit.NeedProgram(t, "haproxy")
	m := real(t)
	image := m.ImportTiny()
	shell := m.withShell()
	target := m.launch(t, image, shell...)
	out := strings.Fields(m.Python(balanced + fmt.Sprintf("i, front = %q, %q", target, m.Group("front", TCP(80))) + `
subnets.sort(key=lambda s: s["AvailabilityZone"])  # the host is in the first zone
net, group = balancer("net", Type="network", SecurityGroups=[front]), targets("TCP", 8080, i)
listen(net, "TCP", 80, group)
ec2.authorize_security_group_ingress(GroupName="default",
    IpPermissions=[{"IpProtocol": "tcp", "FromPort": 8080, "ToPort": 8080, "UserIdGroupPairs": [{"GroupId": front}]}])
service = ec2.create_vpc_endpoint_service_configuration(NetworkLoadBalancerArns=[net["LoadBalancerArn"]])["ServiceConfiguration"]
vpc = ec2.create_vpc(CidrBlock="172.31.0.0/16")["Vpc"]["VpcId"]
subnet = ec2.create_subnet(VpcId=vpc, CidrBlock=subnets[0]["CidrBlock"], AvailabilityZone=subnets[0]["AvailabilityZone"])["Subnet"]["SubnetId"]
gateway = ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"]
ec2.attach_internet_gateway(InternetGatewayId=gateway, VpcId=vpc)
ec2.modify_subnet_attribute(SubnetId=subnet, MapPublicIpOnLaunch={"Value": True})
ours = [{"Name": "vpc-id", "Values": [vpc]}]
ec2.create_route(RouteTableId=ec2.describe_route_tables(Filters=ours)["RouteTables"][0]["RouteTableId"], DestinationCidrBlock="0.0.0.0/0", GatewayId=gateway)
default = ec2.describe_security_groups(Filters=ours)["SecurityGroups"][0]["GroupId"]
ec2.authorize_security_group_ingress(GroupId=default, IpProtocol="-1", CidrIp="0.0.0.0/0")
e = ec2.create_vpc_endpoint(VpcId=vpc, VpcEndpointType="Interface", ServiceName=service["ServiceName"], SubnetIds=[subnet])["VpcEndpoint"]
ec2.accept_vpc_endpoint_connections(ServiceId=service["ServiceId"], VpcEndpointIds=[e["VpcEndpointId"]])
until("the endpoint", lambda: ec2.describe_vpc_endpoints()["VpcEndpoints"][0]["State"] == "available")
until("the load balancer", lambda: elb.describe_load_balancers()["LoadBalancers"][0]["State"]["Code"] == "active")
node = ec2.describe_network_interfaces(Filters=[{"Name": "description", "Values": ["ELB net/*"]},
    {"Name": "subnet-id", "Values": [subnets[0]["SubnetId"]]}])["NetworkInterfaces"][0]
print(subnet, default, e["DnsEntries"][0]["DnsName"], node["PrivateIpAddress"], node["Association"]["PublicIp"],
    service["ServiceId"], e["VpcEndpointId"], e["NetworkInterfaceIds"][0])`))
	subnet, group, name, node, public, service, endpoint, eni := out[0], out[1], out[2], out[3], out[4], out[5], out[6], out[7]
	client := m.launch(t, image, append(shell, "SubnetId", subnet, "SecurityGroupId.1", group)...)

	// The target answers with its open connections, among which is the one that asks.
	m.sh(t, target, "(setsid nc -ll -p 8080 -e netstat -tn </dev/null >/dev/null 2>&1 &)")
	peer := func(connections string) string {
		for line := range strings.Lines(connections) {
			if f := strings.Fields(line); len(f) == 6 && strings.HasSuffix(f[3], ":8080") && f[5] == "ESTABLISHED" {
				return strings.TrimPrefix(f[4][:strings.LastIndexByte(f[4], ':')], "::ffff:")
			}
		}
		return ""
	}
	ask := "sleep 3 | nc -w 3 " + name + " 80; true"
	testkit.Wait(t, patience, "the target to see the node's address through the endpoint", func() bool { return peer(m.sh(t, client, ask)) == node })
	if got := m.CLI("explain", "path", client, eni, "--port", "80"); !strings.Contains(got, "tcp: reachable") || !strings.Contains(got, "uses PrivateLink") {
		t.Errorf("explain path says:\n%s", got)
	}
	own := m.describe(t, client)[0].Public
	testkit.Wait(t, patience, "the target to see the client's public address", func() bool {
		return peer(m.sh(t, client, "sleep 3 | nc -w 3 "+public+" 80; true")) == own
	})
	m.must("RejectVpcEndpointConnections", "ServiceId", service, "VpcEndpointId.1", endpoint)
	testkit.Wait(t, patience, "the rejection to take effect", func() bool { return peer(m.sh(t, client, ask)) == "" })
}
