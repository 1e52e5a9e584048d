package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
)

// These tests send the requests of tools that work at AWS, although the API reference does not promise that they do.

func TestJenkinsRepeatsTheRootMapping(t *testing.T) {
	c := newCloud(t)
	launched := ok[gen.Reservation](c, "RunInstances", "ImageId", c.image, "MinCount", "1", "MaxCount", "1", "InstanceType", "t3.nano",
		"BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.VolumeSize", "9",
		"BlockDeviceMapping.2.DeviceName", "/dev/xvda", "BlockDeviceMapping.2.Ebs.VolumeSize", "12").Instances[0]

	volumes := ok[gen.DescribeVolumesResult](c, "DescribeVolumes", filter("attachment.instance-id", *launched.InstanceId)...).Volumes
	if len(volumes) != 1 || *volumes[0].Size != 9 {
		t.Errorf("got %d volumes, want only the root of the first mapping", len(volumes))
	}
}

func TestAProfileByNameAndARN(t *testing.T) {
	c := newCloud(t)
	c.profiles("web", "db")
	id := *ok[gen.Reservation](c, "RunInstances", "ImageId", c.image, "MinCount", "1", "MaxCount", "1", "InstanceType", "t3.nano").Instances[0].InstanceId
	both := func(name string) []string {
		return []string{"InstanceId", id, "IamInstanceProfile.Name", name, "IamInstanceProfile.Arn", "arn:aws:iam::" + me + ":instance-profile/web"}
	}

	c.fails("InvalidParameterCombination", "different", "AssociateIamInstanceProfile", both("db")...)
	ok[gen.AssociateIamInstanceProfileResult](c, "AssociateIamInstanceProfile", both("web")...)
}

func TestATemplateVersionWithOnlyASource(t *testing.T) {
	c := newCloud(t)
	ok[gen.CreateLaunchTemplateResult](c, "CreateLaunchTemplate", "LaunchTemplateName", "web", "LaunchTemplateData.InstanceType", "t3.nano")
	c.fails("MissingParameter", "LaunchTemplateData", "CreateLaunchTemplateVersion", "LaunchTemplateName", "web")

	version := ok[gen.CreateLaunchTemplateVersionResult](c, "CreateLaunchTemplateVersion", "LaunchTemplateName", "web", "SourceVersion", "1")
	if got := *version.LaunchTemplateVersion.LaunchTemplateData.InstanceType; got != "t3.nano" {
		t.Errorf("the copy has the type %s", got)
	}
}

func TestAnImageKeepsItsRootSettings(t *testing.T) {
	c := newCloud(t)
	id := c.running()
	c.keepsSnapshots()
	image := *ok[gen.CreateImageResult](c, "CreateImage", "InstanceId", id, "Name", "web", "BlockDeviceMapping.1.DeviceName", "/dev/xvda",
		"BlockDeviceMapping.1.Ebs.VolumeType", "gp2", "BlockDeviceMapping.1.Ebs.DeleteOnTermination", "false",
		"BlockDeviceMapping.1.Ebs.VolumeInitializationRate", "100").ImageId

	root := ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", image).Images[0].BlockDeviceMappings[0].Ebs
	if *root.VolumeType != "gp2" || *root.DeleteOnTermination || root.Throughput != nil {
		t.Errorf("the root is %s, and is deleted: %v", *root.VolumeType, *root.DeleteOnTermination)
	}
}

func TestAnsibleComparesTheTagsOfDHCPOptionsInOrder(t *testing.T) {
	c := newCloud(t)
	id := *ok[gen.CreateDhcpOptionsResult](c, "CreateDhcpOptions", "DhcpConfiguration.1.Key", "ntp-servers", "DhcpConfiguration.1.Value.1", "10.0.0.2",
		"TagSpecification.1.ResourceType", "dhcp-options", "TagSpecification.1.Tag.1.Key", "z", "TagSpecification.1.Tag.2.Key", "m").DhcpOptions.DhcpOptionsId
	ok[gen.CreateTagsResult](c, "CreateTags", "ResourceId.1", id, "Tag.1.Key", "a")

	tags := ok[gen.DescribeDhcpOptionsResult](c, "DescribeDhcpOptions", "DhcpOptionsId.1", id).DhcpOptions[0].Tags
	if got := list(tags, func(tag *gen.Tag) string { return *tag.Key }); got != "z m a" {
		t.Errorf("the tags are %s", got)
	}
}

func TestADetachedVPNGatewayListsItsVPC(t *testing.T) {
	c := newCloud(t)
	id := *ok[gen.CreateVpnGatewayResult](c, "CreateVpnGateway", "Type", "ipsec.1").VpnGateway.VpnGatewayId
	ok[gen.AttachVpnGatewayResult](c, "AttachVpnGateway", "VpnGatewayId", id, "VpcId", c.defaultVPC())
	ok[gen.DetachVpnGatewayResult](c, "DetachVpnGateway", "VpnGatewayId", id, "VpcId", c.defaultVPC())

	if found := ok[gen.DescribeVpnGatewaysResult](c, "DescribeVpnGateways", filter("attachment.state", "detached")...); len(found.VpnGateways) != 1 {
		t.Error("the gateway has no detached attachment")
	}
}

func TestAnsibleCapitalizesTheAttributeOfAnImage(t *testing.T) {
	c := newCloud(t)
	ok[gen.ModifyImageAttributeResult](c, "ModifyImageAttribute", "ImageId", c.image, "Attribute", "Description", "Description.Value", "new")

	if got := *ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", c.image).Images[0].Description; got != "new" {
		t.Errorf("the description is %q", got)
	}
}
