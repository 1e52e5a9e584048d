package e2e

import (
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/browserkit"
	"github.com/micacloud/mica/internal/test/testkit"
)

const otherRegion = "us-west-2"

// TestConsoleDeletesNetworks checks that a refused form leaves nothing behind, and that each kind of network resource
// can be deleted.
func TestConsoleDeletesNetworks(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: []string{"--region", otherRegion}})
	image := m.ImportTiny()
	o := newOwner(t, m)
	before := o.networkInventory()
	o.refusedWizard()
	o.wantInventory("after the refused wizard", before)

	o.Click("Create VPC…")
	o.Submit("Name", "lab", "Number of zones", "1", "NAT gateway", "on")
	o.deleteNetworkParts()
	o.deleteUsedVPC(image)
	o.wantInventory("after deleting the VPC", before)

	o.deleteBalancerAndGroup()
	o.wantInventory("after deleting the load balancer and the Auto Scaling group", before)

	o.balanceInOtherRegion()
	o.wantInventory("after working in another region", before)
	o.deleteWithFewRights(image)
}

// networkInventory returns the IDs of everything that the network and scaling forms create.
func (o *owner) networkInventory() []string {
	o.t.Helper()
	all := o.described("DescribeNatGateways", "natGatewayId", "state", "available")
	for action, element := range map[string]string{
		"DescribeVpcs": "vpcId", "DescribeSubnets": "subnetId", "DescribeRouteTables": "routeTableId", "DescribeNetworkAcls": "networkAclId",
		"DescribeInternetGateways": "internetGatewayId", "DescribeAddresses": "allocationId", "DescribeLaunchTemplates": "launchTemplateId",
		"DescribeSecurityGroups": "groupId", "DescribeSecurityGroupRules": "securityGroupRuleId",
	} {
		all = append(all, o.described(action, element)...)
	}
	if groups := o.askELB("DescribeTargetGroups"); strings.Contains(groups, "<TargetGroupArn>") {
		all = append(all, member(groups, "TargetGroupArn"))
	}
	slices.Sort(all)
	return all
}

func (o *owner) wantInventory(when string, want []string) {
	o.t.Helper()
	if got := o.networkInventory(); !slices.Equal(got, want) {
		o.t.Fatalf("%s the account has\n%v, want\n%v", when, got, want)
	}
}

// refusedWizard uses up the quota of Elastic IPs, so that the wizard fails at its NAT gateway.
func (o *owner) refusedWizard() {
	o.t.Helper()
	var addresses []string
	for range 5 {
		addresses = append(addresses, member(o.m.must("AllocateAddress"), "allocationId"))
	}
	o.open("VPCs")
	o.Click("Create VPC…")
	o.Refused("AddressLimitExceeded", "Name", "lab", "NAT gateway", "on")
	for _, id := range addresses {
		o.m.must("ReleaseAddress", "AllocationId", id)
	}
}

// deleteRow deletes the resource in a row, and waits until the row is gone.
func (o *owner) deleteRow(row, button string) {
	o.t.Helper()
	o.ClickInRow(row, button)
	o.Submit()
	o.until("the row "+row+" to go", `(row) => ![...document.querySelectorAll("#page tr")].some((r) => r.innerText.includes(row))`, row)
}

// deleteNetworkParts deletes one resource of each kind from the VPC "lab".
func (o *owner) deleteNetworkParts() {
	o.t.Helper()
	o.open("Gateways")
	o.Sees("available")
	o.until("a gateway's row with its region", `(region) => [...document.querySelectorAll("td")].some((td) => td.textContent === region)`, otherRegion)
	o.Inspect("network gateways")
	o.deleteRow("lab-nat", "Delete…")
	o.deleteRow("lab-internet", "Delete…")
	o.open("Route tables")
	o.Click("lab-private")
	o.deleteRow("blackhole", "Delete…")
	o.open("Route tables")
	o.deleteRow("lab-private", "Delete…")
	o.open("Subnets")
	o.deleteRow("lab-private-a", "Delete…")
	o.open("Network ACLs")
	o.Click("Create network ACL…")
	o.Submit("Name", "strict", "VPC", "lab")
	o.Sees("strict")
	o.Inspect("network rules")
	o.deleteRow("strict", "Delete…")
}

// deleteUsedVPC checks that "lab" is kept while it has an instance, and then deletes it with groups that refer to each other.
func (o *owner) deleteUsedVPC(image string) {
	o.t.Helper()
	m := o.m
	vpc, subnet := o.describedOne("DescribeVpcs", "vpcId", "tag:Name", "lab"), o.describedOne("DescribeSubnets", "subnetId", "tag:Name", "lab-public-a")
	a := member(m.must("CreateSecurityGroup", "VpcId", vpc, "GroupName", "a", "GroupDescription", "a"), "groupId")
	b := member(m.must("CreateSecurityGroup", "VpcId", vpc, "GroupName", "b", "GroupDescription", "b"), "groupId")
	for group, source := range map[string]string{a: b, b: a} {
		m.must("AuthorizeSecurityGroupIngress", "GroupId", group, "IpPermissions.1.IpProtocol", "-1", "IpPermissions.1.Groups.1.GroupId", source)
	}
	o.open("VPCs")
	o.ClickInRow("lab", "Delete…")
	o.Sees("subnet lab-public-a")
	// Someone else launches an instance while the dialog is open.
	id := member(m.must("RunInstances", "ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1", "SubnetId", subnet), "instanceId")
	o.Refused("Cannot delete lab while it contains instance " + id)
	o.describedOne("DescribeRouteTables", "routeTableId", "association.subnet-id", subnet)
	m.must("TerminateInstances", "InstanceId.1", id)
	m.until("<name>terminated</name>", "DescribeInstances", "InstanceId.1", id)
	o.deleteRow("lab", "Delete…")
}

// deleteBalancerAndGroup creates a network load balancer with an Auto Scaling group, and deletes both.
func (o *owner) deleteBalancerAndGroup() {
	o.t.Helper()
	o.open("Load balancers")
	o.Click("Create load balancer…")
	o.selectAllSubnets()
	o.Submit("Name", "dns", "Type", "Network", "Protocol", "UDP", "Listener port", "53")
	o.Click("dns")
	before := o.networkInventory()
	o.Click("Add listener…")
	o.Refused("A listener already exists", "Protocol", "UDP", "Listener port", "53")
	o.wantInventory("after the refused listener", before)

	o.open("Auto Scaling groups")
	o.Click("Create Auto Scaling group…")
	o.selectAllSubnets()
	o.Submit("Name", "name servers", "Instance type", "t3.nano", "Target group", "dns-53")
	o.ClickInRow("Scale out", "name servers")
	o.Sees("InService")
	o.Click("Delete…")
	o.Sees("will be terminated")
	o.Submit()
	o.Sees("No Auto Scaling groups.")
	o.Sees("aws autoscaling delete-auto-scaling-group")
	o.open("Load balancers")
	o.ClickInRow("network", "Delete…")
	o.Submit()
	o.Sees("No load balancers.")
	o.open("Security groups")
	o.deleteRow("scaling-name-servers", "Delete")
}

// balanceInOtherRegion creates a VPC and a load balancer in the second region, and deletes the load balancer from its page.
func (o *owner) balanceInOtherRegion() {
	o.t.Helper()
	o.open("VPCs")
	o.Click("Create VPC…")
	o.Set("Region", otherRegion)
	o.Sees(otherRegion + "a")
	o.Submit("Name", "far")

	o.open("Load balancers")
	order := []string{"Region", otherRegion, "Name", "edge", "Type", "Network", "VPC", "far"}
	o.Click("Create load balancer…")
	o.Refused("far-private-a has no route to an internet gateway", append(order, "far-private-a", "on")...)
	o.Click("Create load balancer…")
	o.Submit(append(order, "far-public-a", "on")...)
	o.wantAnswer("edge", "LoadBalancers[].LoadBalancerName", "elbv2", "describe-load-balancers", "--region", otherRegion)

	o.Click("edge")
	o.Sees("far-public-a")
	o.Click("Delete…")
	o.holds(`document.activeElement.matches("dialog[open]:has([type=checkbox]) button") && document.activeElement.textContent === "Cancel"`)
	o.Do(browserkit.Execute("history.back()"))
	o.holds(`location.pathname === "/scaling/load-balancers" && document.querySelector("dialog") === null`)
	o.Click("edge")
	o.Sees("far-public-a")
	o.Click("Delete…")
	o.Submit()
	o.Sees("No load balancers.")
	o.Sees("delete-load-balancer")
	o.wantAnswer("default default", "SecurityGroups[].GroupName", "ec2", "describe-security-groups", "--region", otherRegion)
}

// deleteWithFewRights checks that deletions spare what others use, as a user who can neither list Auto Scaling groups nor
// delete internet gateways.
func (o *owner) deleteWithFewRights(image string) {
	o.t.Helper()
	m := o.m
	id := member(m.must("RunInstances", "ImageId", image, "InstanceType", "t3.nano", "MinCount", "2", "MaxCount", "2"), "instanceId")
	o.open("Instances")
	o.until("two running instances", `() => [...document.querySelectorAll("#page tr")].filter((r) => /running/.test(r.innerText)).length === 2`)
	o.open("Load balancers")
	o.Click("Create load balancer…")
	o.selectAllSubnets()
	o.Sees("shares its security group with 1 other instance")
	o.Set(id, "on")
	o.Inspect("load balancer with a shared target")
	o.Submit("Name", "shared")
	own := o.describedOne("DescribeSecurityGroups", "groupId", "group-name", "balancer-shared-*")
	m.must("ModifyInstanceAttribute", "InstanceId", id, "GroupId.1", own)

	m.MustAWS(nil, "iam", "create-user", "--user-name", "amy")
	m.MustAWS(nil, "iam", "create-login-profile", "--user-name", "amy", "--password", "First-word-1")
	m.MustAWS(nil, "iam", "put-user-policy", "--user-name", "amy", "--policy-name", "network", "--policy-document", `{"Version": "2012-10-17", "Statement": [
		{"Effect": "Allow", "Action": ["ec2:*", "elasticloadbalancing:*"], "Resource": "*"},
		{"Effect": "Deny", "Action": "ec2:DeleteInternetGateway", "Resource": "*"}]}`)
	o.SignOut()
	o.enterPassword("amy", "First-word-1")
	o.signedInAs("amy")
	o.open("Load balancers")
	o.ClickInRow("application", "Delete…")
	o.Sees("Security groups are kept. Target groups that an Auto Scaling group may use are kept: shared-80.")
	o.Submit()
	o.Sees("No load balancers.")
	o.describedOne("DescribeSecurityGroups", "groupId", "group-name", "default", "ip-permission.group-id", own)

	o.open("Gateways")
	o.ClickInRow("far-internet", "Delete…")
	o.Refused("ec2:DeleteInternetGateway")
	o.wantAnswer("available available", "InternetGateways[].Attachments[].State", "ec2", "describe-internet-gateways", "--region", otherRegion)
}
