package ec2_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/test/require"
)

// about returns the resources on which a request is authorized.
func (c *cloud) about(name string, params ...string) []wire.Resource {
	c.t.Helper()
	a, err := c.reg.Find(wire.EC2, name)
	require.NoError(c.t, err)
	form, _ := url.ParseQuery(wire.EC2.Minimal[name])
	for n := 0; n < len(params); n += 2 {
		form.Set(params[n], params[n+1])
	}
	in, err := a.Decode(form)
	if err != nil {
		c.t.Fatalf("%s: %v", name, err)
	}
	return c.reg.Resources(a, &action.Call{Tx: c.db.Stale().ReadOnly(), Account: c.account, Region: c.region}, in)
}

func arns(all []wire.Resource) (out []string) {
	for _, r := range all {
		out = append(out, strings.TrimPrefix(r.Action+"@", "@")+strings.TrimPrefix(r.ARN, "arn:aws:ec2:eu-central-1:"))
	}
	return out
}

func TestWhatRequestsAreAbout(t *testing.T) {
	c := newCloud(t)
	r := ok[gen.Reservation](c, "RunInstances", "ImageId", c.image, "MinCount", "1", "MaxCount", "1", "InstanceType", "t3.nano", "TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "team", "TagSpecification.1.Tag.1.Value", "a")
	i := r.Instances[0]
	table := ok[gen.CreateRouteTableResult](c, "CreateRouteTable", "VpcId", *i.VpcId).RouteTable.RouteTableId
	association := ok[gen.AssociateRouteTableResult](c, "AssociateRouteTable", "RouteTableId", *table, "SubnetId", *i.SubnetId).AssociationId
	ok[gen.KeyPair](c, "CreateKeyPair", "KeyName", "door")

	about := c.about("StopInstances", "InstanceId.1", *i.InstanceId)
	if len(about) != 1 || about[0].ARN != "arn:aws:ec2:eu-central-1:"+me+":instance/"+*i.InstanceId {
		t.Fatalf("StopInstances is about %v", about)
	}
	for key, want := range map[string]string{"aws:ResourceTag/team": "a", "ec2:ResourceTag/team": "a", "ec2:InstanceType": "t3.nano", "ec2:Tenancy": "default"} {
		if got := about[0].Keys[key]; len(got) != 1 || got[0] != want {
			t.Errorf("%s is %v, want %s", key, got, want)
		}
	}
	for _, x := range []struct {
		name   string
		params []string
		want   []string
	}{
		{"DescribeInstances", nil, nil},
		{"CreateVpc", []string{"CidrBlock", "10.0.0.0/16"}, []string{me + ":vpc/*"}},
		{"CreateSubnet", []string{"VpcId", *i.VpcId, "CidrBlock", "172.31.200.0/24"}, []string{me + ":subnet/*", me + ":vpc/" + *i.VpcId}},
		{"DisassociateRouteTable", []string{"AssociationId", *association}, []string{me + ":route-table/" + *table, me + ":subnet/" + *i.SubnetId}},
		{"DeleteKeyPair", []string{"KeyName", "door"}, []string{me + ":key-pair/door"}},
		{"DeregisterImage", []string{"ImageId", c.image}, []string{":image/" + c.image}},
		{"DeleteVpc", []string{"VpcId", "vpc-0123456789abcdef0"}, []string{me + ":vpc/vpc-0123456789abcdef0"}},
		{"CreateTags", []string{"ResourceId.1", *i.InstanceId, "ResourceId.2", *i.VpcId, "Tag.1.Key", "a"}, []string{me + ":instance/" + *i.InstanceId, me + ":vpc/" + *i.VpcId}},
		{"CreateVpc", []string{"CidrBlock", "10.0.0.0/16", "TagSpecification.1.ResourceType", "vpc", "TagSpecification.1.Tag.1.Key", "a"}, []string{me + ":vpc/*", "ec2:CreateTags@" + me + ":vpc/*"}},
	} {
		if got := arns(c.about(x.name, x.params...)); !slices.Equal(got, x.want) {
			t.Errorf("%s %v is about %v, want %v", x.name, x.params, got, x.want)
		}
	}

	// A launch is authorized on all resources that it uses, including those that the request does not name.
	launch := c.about("RunInstances", "ImageId", c.image, "MinCount", "1", "MaxCount", "1", "InstanceType", "t3.nano", "KeyName", "door", "Placement.AvailabilityZone", zoneA,
		"TagSpecification.1.ResourceType", "volume", "TagSpecification.1.Tag.1.Key", "a", "TagSpecification.1.Tag.1.Value", "b")
	got := arns(launch)
	for _, want := range []string{me + ":instance/*", ":image/" + c.image, me + ":subnet/" + *i.SubnetId, me + ":security-group/" + *i.SecurityGroups[0].GroupId, me + ":key-pair/door",
		me + ":network-interface/*", me + ":volume/*", "ec2:CreateTags@" + me + ":volume/*"} {
		if !slices.Contains(got, want) {
			t.Errorf("RunInstances is about %v, without %s", got, want)
		}
	}
	if v := launch[0].Keys["ec2:InstanceType"]; len(v) != 1 || v[0] != "t3.nano" {
		t.Errorf("the launch's type is %v", v)
	}
}
