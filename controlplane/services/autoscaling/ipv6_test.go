package autoscaling_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestGroupWithIPv6Addresses(t *testing.T) {
	for _, kind := range []string{"CidrBlock=10.0.0.0/24", "Ipv6Native=true"} {
		c := newCloud(t)
		c.update(func(tx *store.Tx) error {
			h := *store.Hosts.Get(tx, "host-a")
			h.Features = []string{model.FeatureIPv6}
			return store.Hosts.Put(tx, &h)
		})
		vpc := c.ok("ec2", "CreateVpc", "CidrBlock=10.0.0.0/16&AmazonProvidedIpv6CidrBlock=true").(*gen.CreateVpcResult).Vpc
		subnet := *c.ok("ec2", "CreateSubnet", kind+"&VpcId="+*vpc.VpcId+"&AvailabilityZone="+zoneA+
			"&Ipv6CidrBlock="+testkit.Subnet6(*vpc.Ipv6CidrBlockAssociationSet[0].Ipv6CidrBlock, 1)).(*gen.CreateSubnetResult).Subnet.SubnetId
		c.ok("ec2", "CreateLaunchTemplate", "LaunchTemplateName=six&LaunchTemplateData.InstanceType=t3.nano&LaunchTemplateData.ImageId="+c.image+
			"&LaunchTemplateData.NetworkInterface.1.DeviceIndex=0&LaunchTemplateData.NetworkInterface.1.Ipv6AddressCount=2")
		c.ok("autoscaling", "CreateAutoScalingGroup",
			"AutoScalingGroupName=web&LaunchTemplate.LaunchTemplateName=six&MinSize=2&MaxSize=2&VPCZoneIdentifier="+subnet)
		c.want("a=2 b=0 serving=2")
		addresses := 0
		for i := range store.InterfacesBySubnet.All(c.db.Stale(), subnet) {
			addresses += len(i.IPv6)
		}
		if addresses != 4 {
			t.Errorf("%s: two instances have %d IPv6 addresses, want 4", kind, addresses)
		}
	}
}
