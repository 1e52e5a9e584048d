package e2e

import (
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/chromedp/chromedp"
)

// openPort opens a TCP port and a UDP range on the instance "web", and checks that no other instance got them.
func (o *owner) openPort() {
	o.t.Helper()
	o.openInstance("web")
	o.openTab("Network")
	o.Do(chromedp.SendKeys(`form input[placeholder="Port"]`, "8443\r"))
	o.Sees("on TCP port 8443")
	o.Do(chromedp.SendKeys(`[aria-label="Protocol to open"]`, "U"), chromedp.SendKeys(`form input[placeholder="Port"]`, "60000 - 60010\r"))
	o.Sees("on UDP ports 60000 to 60010")
	o.Inspect("instance with open ports")
	for protocol, port := range map[string]string{"tcp": "8443", "udp": "60010"} {
		groups := o.described("DescribeSecurityGroups", "groupId", "ip-permission.protocol", protocol, "ip-permission.to-port", port)
		if len(groups) != 1 {
			o.t.Fatalf("%s port %s is open in the groups %v, want one group", protocol, port, groups)
		}
		got := o.described("DescribeInstances", "instanceId", "instance.group-id", groups[0])
		if len(got) != 1 || !slices.Contains(o.described("DescribeInstances", "instanceId", "tag:Name", "web"), got[0]) {
			o.t.Errorf("%s port %s is open on %v, want only on web", protocol, port, got)
		}
	}
}

// createVPC creates the VPC "shop" with the wizard, adds a subnet, a route and a security group, and changes each.
func (o *owner) createVPC() {
	o.t.Helper()
	o.open("VPCs")
	o.Click("Create VPC…")
	o.Set("Name", "shop")
	o.Set("CIDR block", "10.40.0.0/16")
	o.Sees("shop-private-a")
	o.Submit("NAT gateway", "on")
	o.ClickInRow("shop", "Edit…")
	o.Submit("DNS hostnames", "off")
	o.Inspect("network VPCs")

	o.open("Subnets")
	o.Click("Create subnet…")
	o.Submit("Name", "shop-data", "VPC", "shop", "CIDR block", "10.40.99.0/24")
	o.ClickInRow("shop-data", "Edit…")
	o.Submit("Name", "shop database", "Route table", "shop-private", "Assign a public address", "on")
	o.Sees("shop database")
	o.Inspect("network subnets")

	o.open("Route tables")
	o.Sees("shop-private")
	o.Inspect("network route tables")
	o.Click("shop-private")
	o.Click("Add route…")
	o.Submit("Destination", "192.88.99.0/24", "Target", "shop-nat")
	o.ClickInRow("192.88.99.0/24", "Replace…")
	o.Submit("Target", "shop-internet")
	o.Sees("shop-internet")
	o.Inspect("network route table")

	o.open("Security groups")
	o.Click("Create security group…")
	o.Submit("Name", "shop servers", "VPC", "shop")
	o.ClickInRow("unused", "shop servers")
	o.Do(chromedp.SendKeys(`.halves .part:first-child [name=ports]`, "5432\r"))
	o.Sees("on TCP port 5432")
	o.checkShopVPC()
}

// checkShopVPC checks the result of createVPC.
func (o *owner) checkShopVPC() {
	o.t.Helper()
	vpc := o.describedOne("DescribeVpcs", "vpcId", "tag:Name", "shop", "cidr", "10.40.0.0/16")
	if got := o.m.must("DescribeVpcAttribute", "VpcId", vpc, "Attribute", "enableDnsHostnames"); member(got, "value") != "false" {
		o.t.Errorf("DNS hostnames are still on: %s", got)
	}
	gateway := o.describedOne("DescribeInternetGateways", "internetGatewayId", "attachment.vpc-id", vpc)
	public := o.describedOne("DescribeSubnets", "subnetId", "tag:Name", "shop-public-a", "map-public-ip-on-launch", "true")
	private := o.describedOne("DescribeSubnets", "subnetId", "tag:Name", "shop-private-a", "map-public-ip-on-launch", "false")
	added := o.describedOne("DescribeSubnets", "subnetId", "tag:Name", "shop database", "cidr-block", "10.40.99.0/24", "map-public-ip-on-launch", "true")
	nat := o.describedOne("DescribeNatGateways", "natGatewayId", "subnet-id", public)
	o.describedOne("DescribeRouteTables", "routeTableId", "association.subnet-id", public, "route.gateway-id", gateway)
	for _, subnet := range []string{private, added} {
		o.describedOne("DescribeRouteTables", "routeTableId", "association.subnet-id", subnet, "route.nat-gateway-id", nat,
			"route.gateway-id", gateway, "route.destination-cidr-block", "192.88.99.0/24")
	}
	o.describedOne("DescribeSecurityGroups", "groupId", "vpc-id", vpc, "group-name", "shop servers", "ip-permission.to-port", "5432")
}

// balanceAndScale creates the load balancer "front" and the Auto Scaling group "workers" behind it, and resizes the group.
func (o *owner) balanceAndScale() {
	o.t.Helper()
	o.open("Load balancers")
	o.Click("Create load balancer…")
	o.selectAllSubnets()
	o.Submit("Name", "front", "Target port", "8080")
	o.Sees("aws elbv2 create-load-balancer")

	o.open("Auto Scaling groups")
	o.Click("Create Auto Scaling group…")
	o.selectAllSubnets()
	o.Submit("Name", "workers", "Image", "tiny", "Instance type", "t3.nano", "User data", "#!/bin/sh\necho héllo",
		"Target group", "front-8080", "Target CPU", "60")
	o.Sees("aws autoscaling create-auto-scaling-group")
	o.ClickInRow("Scale out", "workers")
	o.Sees("target CPU 60%")
	o.Click("Edit…")
	o.Submit("Minimum size", "2", "Desired size", "2", "Target CPU", "45")
	o.Sees("desired size 2 (from 2 to 3), target CPU 45%")
	o.Sees("InService")
	o.Inspect("scaling group")

	o.open("Target groups")
	o.until("two healthy targets", `() => [...document.querySelectorAll("tr")].filter((r) => /workers\s+healthy/.test(r.innerText)).length === 2`)
	o.Inspect("scaling")
	o.open("Load balancers")
	o.Click("front")
	o.Sees(o.describedOne("DescribeNetworkInterfaces", "publicIp", "description", "ELB app/front/*", "availability-zone", Region+"a"))
	o.Sees("healthy")
	o.Inspect("load balancer")

	group := member(o.askELB("DescribeTargetGroups", "Names.member.1", "front-8080"), "TargetGroupArn")
	if got := o.askELB("DescribeTargetHealth", "TargetGroupArn", group); strings.Count(got, "<State>healthy</State>") != 2 {
		o.t.Errorf("want two healthy targets: %s", got)
	}
	// Simulated hosts carry no traffic, so check the rules that traffic needs.
	front := o.describedOne("DescribeSecurityGroups", "groupId", "group-name", "balancer-front-*", "ip-permission.to-port", "80")
	workers := o.describedOne("DescribeSecurityGroups", "groupId", "ip-permission.group-id", front, "ip-permission.to-port", "8080")
	if got := o.described("DescribeInstances", "instanceId", "instance.group-id", workers, "tag:Name", "workers"); len(got) != 2 {
		o.t.Errorf("the load balancer may reach %v, want two workers", got)
	}
}

// selectAllSubnets selects every subnet in the open dialog. The default VPC has one in each zone.
func (o *owner) selectAllSubnets() {
	o.t.Helper()
	o.until("all subnets to be selected", `() => {
		const set = [...document.querySelectorAll("dialog[open] fieldset")].find((f) => f.querySelector("legend").textContent === "Subnets");
		const boxes = [...(set?.querySelectorAll("input") ?? [])], next = boxes.find((b) => !b.checked);
		next?.click();
		return boxes.length > 0 && next === undefined;
	}`)
}

// described calls an EC2 action with filters, given as pairs of name and value. It returns the distinct texts of the
// elements with a name.
func (o *owner) described(action, element string, filters ...string) []string {
	o.t.Helper()
	var params, found []string
	for n := 0; n < len(filters); n += 2 {
		prefix := "Filter." + strconv.Itoa(n/2+1)
		params = append(params, prefix+".Name", filters[n], prefix+".Value.1", filters[n+1])
	}
	for _, match := range regexp.MustCompile("<"+element+">([^<]+)<").FindAllStringSubmatch(o.m.must(action, params...), -1) {
		if !slices.Contains(found, match[1]) {
			found = append(found, match[1])
		}
	}
	return found
}

// describedOne returns the first result of described, and fails if there is none.
func (o *owner) describedOne(action, element string, filters ...string) string {
	o.t.Helper()
	found := o.described(action, element, filters...)
	if len(found) == 0 {
		o.t.Fatalf("%s finds nothing for %q", action, filters)
	}
	return found[0]
}

// askELB calls a load balancing action that must succeed.
func (o *owner) askELB(action string, params ...string) string {
	o.t.Helper()
	form := url.Values{}
	for n := 0; n < len(params); n += 2 {
		form.Set(params[n], params[n+1])
	}
	status, body, err := o.m.Post("elasticloadbalancing", "2015-12-01", action, form)
	if err != nil || status != http.StatusOK {
		o.t.Fatalf("%s: status %d, %v: %s", action, status, err, body)
	}
	return string(body)
}
