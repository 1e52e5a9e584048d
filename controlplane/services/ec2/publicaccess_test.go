package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
)

func (c *cloud) blockPublicAccess(mode string) {
	c.t.Helper()
	ok[gen.ModifyVpcBlockPublicAccessOptionsResult](c, "ModifyVpcBlockPublicAccessOptions", "InternetGatewayBlockMode", mode)
}

// exclude creates an exclusion. member is VpcId or SubnetId.
func (c *cloud) exclude(member, id, mode string) string {
	c.t.Helper()
	out := ok[gen.CreateVpcBlockPublicAccessExclusionResult](c, "CreateVpcBlockPublicAccessExclusion", member, id, "InternetGatewayExclusionMode", mode)
	return *out.VpcBlockPublicAccessExclusion.ExclusionId
}

func TestPublicAccessOptions(t *testing.T) {
	c := newCloud(t)
	want := func(c *cloud, want string) {
		t.Helper()
		o := ok[gen.DescribeVpcBlockPublicAccessOptionsResult](c, "DescribeVpcBlockPublicAccessOptions").VpcBlockPublicAccessOptions
		if got := *o.InternetGatewayBlockMode + " " + *o.State; got != want || *o.AwsAccountId != c.account || *o.AwsRegion != c.region {
			t.Errorf("%s in %s has %q, want %q", *o.AwsAccountId, *o.AwsRegion, got, want)
		}
	}
	want(c, "off default-state")
	c.fails("InvalidParameterValue", "", "ModifyVpcBlockPublicAccessOptions", "InternetGatewayBlockMode", "on")
	c.blockPublicAccess("block-ingress")
	want(c, "block-ingress update-complete")
	want(c.as(other, region), "off default-state")
	want(c.as(me, "us-east-1"), "off default-state")
	c.blockPublicAccess("off")
	want(c, "off update-complete")
}

func TestPublicAccessStates(t *testing.T) {
	const off, ingress, both = "off", "block-ingress", "block-bidirectional"
	for _, x := range []struct{ mode, ofVPC, ofSubnet, wantVPC, wantSubnet string }{
		{off, "allow-egress", "", off, off},
		{both, "", "", both, both},
		{both, "allow-egress", "", ingress, ingress},
		{both, "", "allow-bidirectional", both, off},
		{both, "allow-bidirectional", "allow-egress", off, off},
		{ingress, "allow-egress", "", ingress, ingress},
		{ingress, "allow-egress", "allow-bidirectional", ingress, off},
	} {
		c := newCloud(t)
		v, s := c.defaultVPC(), c.defaultSubnet(zoneA)
		c.blockPublicAccess(x.mode)
		if x.ofVPC != "" {
			c.exclude("VpcId", v, x.ofVPC)
		}
		if x.ofSubnet != "" {
			c.exclude("SubnetId", s, x.ofSubnet)
		}
		gotVPC := *ok[gen.DescribeVpcsResult](c, "DescribeVpcs", "VpcId.1", v).Vpcs[0].BlockPublicAccessStates.InternetGatewayBlockMode
		gotSubnet := *ok[gen.DescribeSubnetsResult](c, "DescribeSubnets", "SubnetId.1", s).Subnets[0].BlockPublicAccessStates.InternetGatewayBlockMode
		if gotVPC != x.wantVPC || gotSubnet != x.wantSubnet {
			t.Errorf("%+v: the VPC has %s, and the subnet has %s", x, gotVPC, gotSubnet)
		}
	}
}

func TestPublicAccessExclusions(t *testing.T) {
	const create, mode = "CreateVpcBlockPublicAccessExclusion", "InternetGatewayExclusionMode"
	c := newCloudOf(t, map[string]int{"public-access-exclusions-per-region": 2})
	v := c.vpc("10.0.0.0/16")
	s := c.subnetOf(v, "10.0.0.0/24")
	c.fails("MissingParameter", "VpcId", create, mode, "allow-egress")
	c.fails("InvalidParameterCombination", "", create, mode, "allow-egress", "VpcId", v, "SubnetId", s)
	ofVPC, ofSubnet := c.exclude("VpcId", v, "allow-egress"), c.exclude("SubnetId", s, "allow-egress")
	c.fails("InvalidParameterValue", ofVPC, create, mode, "allow-bidirectional", "VpcId", v)
	c.fails("ResourceLimitExceeded", "exclusions", create, mode, "allow-egress", "VpcId", c.defaultVPC())

	ok[gen.ModifyVpcBlockPublicAccessExclusionResult](c, "ModifyVpcBlockPublicAccessExclusion", "ExclusionId", ofVPC, mode, "allow-bidirectional")
	ok[gen.CreateTagsResult](c, "CreateTags", "ResourceId.1", ofSubnet, "Tag.1.Key", "Name", "Tag.1.Value", "web")
	find := func(params ...string) string {
		found := ok[gen.DescribeVpcBlockPublicAccessExclusionsResult](c, "DescribeVpcBlockPublicAccessExclusions", params...)
		return list(found.VpcBlockPublicAccessExclusions, func(e *gen.VpcBlockPublicAccessExclusion) string { return *e.ExclusionId })
	}
	wantFilters(t, ofVPC, find, "resource-arn=*:vpc/"+v, "state=update-complete", "internet-gateway-exclusion-mode=allow-bidirectional")
	wantFilters(t, ofSubnet, find, "resource-arn=*:subnet/"+s, "state=create-complete", "tag:Name=web")

	ok[gen.DeleteSubnetResult](c, "DeleteSubnet", "SubnetId", s)
	ok[gen.DeleteVpcResult](c, "DeleteVpc", "VpcId", v)
	if got := find("Filter.1.Name", "state", "Filter.1.Value.1", "create-complete", "Filter.1.Value.2", "update-complete"); got != "" {
		t.Errorf("the exclusions %s outlive their resources", got)
	}
}
