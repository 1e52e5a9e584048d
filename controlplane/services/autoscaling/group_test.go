package autoscaling_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	gen "github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/services/autoscaling"
	"github.com/micacloud/mica/controlplane/state/store"
)

const web = "AutoScalingGroupName=web&LaunchTemplate.LaunchTemplateName=web&AvailabilityZones.member.1=" + zoneA + "&AvailabilityZones.member.2=" + zoneB

// shape returns how many instances a group has in each zone, and how many of them are in service.
func (c *cloud) shape(name string) string {
	c.t.Helper()
	zones, serving := map[string]int{}, 0
	for _, i := range c.group(name).Instances {
		zones[strings.TrimPrefix(*i.AvailabilityZone, region)]++
		if *i.LifecycleState == "InService" && *i.HealthStatus == "Healthy" {
			serving++
		}
	}
	return fmt.Sprintf("a=%d b=%d serving=%d", zones["a"], zones["b"], serving)
}

func (c *cloud) want(shape string) {
	c.t.Helper()
	c.settle()
	if got := c.shape("web"); got != shape {
		c.t.Fatalf("the group has %s, want %s", got, shape)
	}
}

// TestGroup checks that a group reaches and follows its desired capacity, replaces failed instances, and can be
// deleted.
func TestGroup(t *testing.T) {
	c := newCloud(t)
	c.ok("autoscaling", "CreateAutoScalingGroup", web+"&MinSize=1&MaxSize=5&DesiredCapacity=4&Tags.member.1.Key=crew&Tags.member.1.Value=amber&Tags.member.1.PropagateAtLaunch=true&Tags.member.2.Key=note&Tags.member.2.Value=own")
	c.want("a=2 b=2 serving=4")
	first := *c.group("web").Instances[0].InstanceId
	if tags := store.Instances.Get(c.db.Stale(), first).Tags; tags["crew"] != "amber" || tags[autoscaling.GroupTag] != "web" || tags["note"] != "" {
		t.Errorf("its tags are %v", tags)
	}
	all := c.activities("web")
	if len(all) != 4 || *all[0].StatusCode != "Successful" || !strings.Contains(*all[0].Cause, "a user request created an AutoScalingGroup changing the desired capacity from 0 to 4") || !strings.Contains(*all[0].Description, "Launching a new EC2 instance: i-") {
		t.Errorf("%d activities, the first: %s, %s, %s", len(all), *all[0].StatusCode, *all[0].Cause, *all[0].Description)
	}

	c.ok("autoscaling", "SetDesiredCapacity", "AutoScalingGroupName=web&DesiredCapacity=3")
	c.settle()
	if got := c.shape("web"); got != "a=1 b=2 serving=3" && got != "a=2 b=1 serving=3" {
		t.Errorf("scaled in it has %s", got)
	}
	c.ok("autoscaling", "SetDesiredCapacity", "AutoScalingGroupName=web&DesiredCapacity=4")
	c.want("a=2 b=2 serving=4")

	dead := *c.group("web").Instances[0].InstanceId
	c.ok("ec2", "TerminateInstances", "InstanceId.1="+dead)
	c.want("a=2 b=2 serving=4")
	if newest := c.activities("web"); !strings.Contains(*newest[0].Description+*newest[1].Description, dead) || !strings.Contains(*newest[0].Cause+*newest[1].Cause, "EC2 health check") {
		t.Errorf("the newest activities: %s; %s", *newest[0].Cause, *newest[1].Cause)
	}

	c.refused("ValidationError", "is above max value", "SetDesiredCapacity", "AutoScalingGroupName=web&DesiredCapacity=6")
	c.refused("ResourceInUse", "still in the group", "DeleteAutoScalingGroup", "AutoScalingGroupName=web")
	c.ok("autoscaling", "UpdateAutoScalingGroup", "AutoScalingGroupName=web&MinSize=4")
	one := *c.group("web").Instances[0].InstanceId
	c.refused("ValidationError", "min size constraint", "TerminateInstanceInAutoScalingGroup", "ShouldDecrementDesiredCapacity=true&InstanceId="+one)
	c.ok("autoscaling", "TerminateInstanceInAutoScalingGroup", "ShouldDecrementDesiredCapacity=false&InstanceId="+one)
	c.want("a=2 b=2 serving=4")

	c.ok("autoscaling", "DeleteAutoScalingGroup", "AutoScalingGroupName=web&ForceDelete=true")
	c.settle()
	c.refused("ValidationError", "not found", "UpdateAutoScalingGroup", "AutoScalingGroupName=web&MinSize=0")
	for i := range store.Instances.List(c.db.Stale()) {
		if i.Terminated.IsZero() {
			t.Errorf("%s outlives its group", i.ID)
		}
	}
}

// TestRoom checks that a zone without capacity is skipped for a while, the other zone takes its share, and the activity
// gives the reason.
func TestRoom(t *testing.T) {
	c := newCloud(t)
	c.host("host-b", zoneB, 0)
	c.ok("autoscaling", "CreateAutoScalingGroup", web+"&MinSize=4&MaxSize=4")
	c.want("a=4 b=0 serving=4")
	failures := 0
	for _, a := range c.activities("web") {
		if *a.StatusCode == "Failed" {
			failures++
			if !strings.Contains(*a.StatusMessage, "sufficient t3.nano capacity") || *a.Progress != 100 {
				t.Errorf("it failed for %s", *a.StatusMessage)
			}
		}
	}
	if failures != 1 {
		t.Errorf("%d failures are reported", failures)
	}
}

// TestBrokenImage checks that instances that never start do not exceed the maximum size, and that the backoff grows
// with each attempt.
func TestBrokenImage(t *testing.T) {
	c := newCloud(t)
	c.broken = true
	c.ok("autoscaling", "CreateAutoScalingGroup", web+"&MinSize=2&MaxSize=3")
	for range 60 {
		c.settle()
		c.later += time.Minute
	}
	made := 0
	for range store.Instances.List(c.db.Stale()) {
		made++
	}
	if made > 30 || made < 8 {
		t.Errorf("%d instances were made in an hour", made)
	}
	c.broken = false
	c.later += time.Hour
	c.want("a=1 b=1 serving=2")
}

// TestNetworkInterfaces: a template's interface goes into the group's subnet.
func TestNetworkInterfaces(t *testing.T) {
	c := newCloud(t)
	c.ok("ec2", "CreateLaunchTemplateVersion", "LaunchTemplateName=web&SourceVersion=1&LaunchTemplateData.NetworkInterface.1.DeviceIndex=0&LaunchTemplateData.NetworkInterface.1.AssociatePublicIpAddress=false")
	subnet := ""
	for s := range store.Subnets.List(c.db.Stale()) {
		if s.Zone == zoneB {
			subnet = s.ID
		}
	}
	c.ok("autoscaling", "CreateAutoScalingGroup", "AutoScalingGroupName=web&LaunchTemplate.LaunchTemplateName=web&LaunchTemplate.Version=$Latest&MinSize=2&MaxSize=2&VPCZoneIdentifier="+subnet)
	c.want("a=0 b=2 serving=2")
	g := c.group("web")
	if *g.LaunchTemplate.Version != "$Latest" || *g.Instances[0].LaunchTemplate.Version != "2" || *g.VPCZoneIdentifier != subnet {
		t.Errorf("the group has %s, its instance %s", *g.LaunchTemplate.Version, *g.Instances[0].LaunchTemplate.Version)
	}
}

func TestZoneIDs(t *testing.T) {
	c := newCloud(t)
	const group, id = "AutoScalingGroupName=web", "&AvailabilityZoneIds.member.1="
	c.ok("autoscaling", "CreateAutoScalingGroup", group+"&LaunchTemplate.LaunchTemplateName=web&MinSize=2&MaxSize=2"+id+"euc1-az2")
	c.want("a=0 b=2 serving=2")
	if g := c.group("web"); fmt.Sprint(g.AvailabilityZoneIds) != "[euc1-az2]" || *g.Instances[0].AvailabilityZoneId != "euc1-az2" {
		t.Errorf("the group has the zone ids %v, and its instance %s", g.AvailabilityZoneIds, *g.Instances[0].AvailabilityZoneId)
	}
	c.refused("ValidationError", "euc1-az9", "UpdateAutoScalingGroup", group+id+"euc1-az9")
	c.refused("ValidationError", "not both", "UpdateAutoScalingGroup", group+id+"euc1-az1&AvailabilityZones.member.1="+zoneA)
	c.ok("autoscaling", "UpdateAutoScalingGroup", group+id+"euc1-az1")
	if zones := c.group("web").AvailabilityZones; len(zones) != 1 || zones[0] != zoneA {
		t.Errorf("the updated group has the zones %v", zones)
	}
}

func TestIncludeInstances(t *testing.T) {
	c := newCloud(t)
	c.ok("autoscaling", "CreateAutoScalingGroup", web+"&MinSize=2&MaxSize=2")
	c.settle()
	for form, want := range map[string]int{"": 2, "IncludeInstances=true": 2, "IncludeInstances=false": 0} {
		g := c.ok("autoscaling", "DescribeAutoScalingGroups", form).(*gen.AutoScalingGroupsType).AutoScalingGroups[0]
		if len(g.Instances) != want {
			t.Errorf("%q: got %d instances, want %d", form, len(g.Instances), want)
		}
	}
}

func TestActivityFilters(t *testing.T) {
	c := newCloud(t)
	c.host("host-b", zoneB, 0)
	c.ok("autoscaling", "CreateAutoScalingGroup", web+"&MinSize=2&MaxSize=2")
	c.settle()
	filter := func(n int, name, value string) string {
		return fmt.Sprintf("&Filters.member.%d.Name=%s&Filters.member.%[1]d.Values.member.1=%[3]s", n, name, value)
	}
	const past, future = "2000-01-01T00:00:00Z", "2100-01-01T00:00:00Z"
	newest := c.activities("web")[0].StartTime.UTC().Format("2006-01-02T15:04:05.000Z")
	for form, want := range map[string]int{
		filter(1, "Status", "Failed"):                                              1,
		filter(1, "StartTimeLowerBound", future):                                   0,
		filter(1, "StartTimeUpperBound", past):                                     0,
		filter(1, "StartTimeUpperBound", newest):                                   3,
		filter(1, "StartTimeLowerBound", past) + filter(2, "Status", "Successful"): 2,
	} {
		got := c.ok("autoscaling", "DescribeScalingActivities", "AutoScalingGroupName=web"+form).(*gen.ActivitiesType).Activities
		if len(got) != want {
			t.Errorf("%s: got %d activities, want %d", form, len(got), want)
		}
	}
	c.refused("ValidationError", "Color", "DescribeScalingActivities", filter(1, "Color", "red"))
	c.refused("ValidationError", "one time", "DescribeScalingActivities", filter(1, "StartTimeLowerBound", "today"))
}
