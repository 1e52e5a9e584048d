package autoscaling_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestAttachedInstanceGetsTags(t *testing.T) {
	c := newCloud(t)
	c.ok("autoscaling", "CreateAutoScalingGroup", web+"&MinSize=0&MaxSize=1"+
		"&Tags.member.1.Key=team&Tags.member.1.Value=a&Tags.member.1.PropagateAtLaunch=true"+
		"&Tags.member.2.Key=own&Tags.member.2.Value=b&Tags.member.2.PropagateAtLaunch=false")
	run := c.ok("ec2", "RunInstances", "MinCount=1&MaxCount=1&LaunchTemplate.LaunchTemplateName=web").(*gen.Reservation)
	id := *run.Instances[0].InstanceId
	c.settle()
	c.ok("autoscaling", "AttachInstances", "AutoScalingGroupName=web&InstanceIds.member.1="+id)
	if tags := store.Instances.Get(c.db.Stale(), id).Tags; tags["team"] != "a" || tags["own"] != "" {
		t.Errorf("the instance has the tags %v", tags)
	}
}

func TestBalancedOnlyWaitsForFailingZone(t *testing.T) {
	c := newCloud(t)
	c.host("host-b", zoneB, 0)
	const strategy = "&AvailabilityZoneDistribution.CapacityDistributionStrategy="
	c.ok("autoscaling", "CreateAutoScalingGroup", web+"&MinSize=4&MaxSize=4"+strategy+"balanced-only")
	c.settle()
	if n := len(c.group("web").Instances); n != 2 {
		t.Errorf("balanced-only launched %d instances in one zone", n)
	}
	c.ok("autoscaling", "UpdateAutoScalingGroup", "AutoScalingGroupName=web"+strategy+"balanced-best-effort")
	c.settle()
	if n := len(c.group("web").Instances); n != 4 {
		t.Errorf("balanced-best-effort launched %d instances", n)
	}
}

func TestOverrideImageAndReservationPreference(t *testing.T) {
	c := newCloud(t)
	c.ok("ec2", "CreateLaunchTemplate", "LaunchTemplateName=bare&LaunchTemplateData.InstanceType=t3.nano")
	const policy = "&MixedInstancesPolicy.LaunchTemplate."
	c.ok("autoscaling", "CreateAutoScalingGroup", "AutoScalingGroupName=web&MinSize=1&MaxSize=1&AvailabilityZones.member.1="+zoneA+
		policy+"LaunchTemplateSpecification.LaunchTemplateName=bare"+policy+"Overrides.member.1.ImageId="+c.image+
		"&CapacityReservationSpecification.CapacityReservationPreference=none")
	c.settle()
	i := store.Instances.Get(c.db.Stale(), *c.group("web").Instances[0].InstanceId)
	if i.ImageID != c.image || i.Placement.Preference != "none" {
		t.Errorf("the instance has the image %s and the preference %q", i.ImageID, i.Placement.Preference)
	}
}

func TestGroupOfCustomType(t *testing.T) {
	c := newCloud(t)
	const policy, custom = "&MixedInstancesPolicy.LaunchTemplate.", "custom.1cpu-300mib"
	c.ok("autoscaling", "CreateAutoScalingGroup", "AutoScalingGroupName=web&MinSize=1&MaxSize=1&AvailabilityZones.member.1="+zoneA+
		policy+"LaunchTemplateSpecification.LaunchTemplateName=web"+policy+"Overrides.member.1.InstanceType="+custom)
	c.settle()
	if members := c.group("web").Instances; len(members) != 1 || *members[0].InstanceType != custom {
		t.Errorf("the group has %+v", members)
	}
}

// Each zone has hosts of one architecture, so the first override can be launched in only one of them.
func TestGroupOfTwoArchitectures(t *testing.T) {
	c := newCloud(t)
	var arm *model.Image
	c.update(func(tx *store.Tx) (err error) {
		h := *store.Hosts.Get(tx, "host-b")
		h.Arch, h.Firmware = "arm64", []string{model.FirmwareUEFI}
		arm, err = ec2.RegisterLocalImage(tx, ec2.LocalImage{
			Owner: model.Owned{Account: me, Region: region}, Name: "arm", Arch: "arm64", Digest: strings.Repeat("b", 64), VirtualBytes: 1 << 30,
		})
		return errors.Join(err, store.Hosts.Put(tx, &h))
	})
	const policy = "&MixedInstancesPolicy.LaunchTemplate."
	c.ok("autoscaling", "CreateAutoScalingGroup", "AutoScalingGroupName=web&MinSize=2&MaxSize=2"+
		"&AvailabilityZones.member.1="+zoneA+"&AvailabilityZones.member.2="+zoneB+policy+"LaunchTemplateSpecification.LaunchTemplateName=web"+
		policy+"Overrides.member.1.InstanceType=t4g.nano"+policy+"Overrides.member.1.ImageId="+arm.ID+policy+"Overrides.member.2.InstanceType=t3.nano")
	c.settle()
	types := map[string]string{}
	for _, m := range c.group("web").Instances {
		types[*m.AvailabilityZone] = *m.InstanceType
	}
	if types[zoneA] != "t3.nano" || types[zoneB] != "t4g.nano" {
		t.Errorf("the group has %v", types)
	}
}

func TestGroupFollowsTheImagesRequirements(t *testing.T) {
	const policy = "&MixedInstancesPolicy.LaunchTemplate."
	const anyType = policy + "Overrides.member.1.InstanceRequirements."
	const tag = "&Tags.member.1.Key=mica:requirements&Tags.member.1.Value=memory%3D1G&Tags.member.1.PropagateAtLaunch=true"
	const byRequirements = anyType + "VCpuCount.Min=1" + anyType + "MemoryMiB.Min=512" + anyType + "AllowedInstanceTypes.member.1=t3.*" +
		anyType + "BurstablePerformance=included"
	for parameters, want := range map[string]string{
		byRequirements:       "t3.small",
		byRequirements + tag: "t3.micro",
		policy + "Overrides.member.1.InstanceType=t3.micro" + tag: "t3.micro",
	} {
		c := newCloud(t)
		c.update(func(tx *store.Tx) error {
			image := *store.Images.Get(tx, c.image)
			image.Requirements = "memory=2G"
			return store.Images.Put(tx, &image)
		})
		c.ok("autoscaling", "CreateAutoScalingGroup", "AutoScalingGroupName=web&MinSize=1&MaxSize=1&AvailabilityZones.member.1="+zoneA+
			policy+"LaunchTemplateSpecification.LaunchTemplateName=web"+parameters)
		c.settle()
		if members := c.group("web").Instances; len(members) != 1 || *members[0].InstanceType != want {
			t.Errorf("with %s, the group has %d instances, want one %s", parameters, len(members), want)
		}
	}
}
