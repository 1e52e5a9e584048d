package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const zoneBID = "euc1-az2"

func wantZoneB(t *testing.T, what string, name, id *string) {
	t.Helper()
	if ptr.Val(name) != zoneB || ptr.Val(id) != zoneBID {
		t.Errorf("%s is in the zone %q with the id %q, want %s and %s", what, ptr.Val(name), ptr.Val(id), zoneB, zoneBID)
	}
}

func TestLaunchByZoneID(t *testing.T) {
	c := newCloud(t)
	c.host("host-b1", zoneB, 8, 8192)
	check := func(what, instance string) {
		p := c.describe(instance).Placement
		wantZoneB(t, what, p.AvailabilityZone, p.AvailabilityZoneId)
	}
	check("a launch", c.run("Placement.AvailabilityZoneId", zoneBID))
	c.fails("InvalidParameterValue", "does not match", "RunInstances",
		c.launch("Placement.AvailabilityZoneId", zoneBID, "SubnetId", c.row(c.run("Placement.AvailabilityZone", zoneA)).SubnetID)...)

	for name, zone := range map[string]string{"in-a": "euc1-az1", "in-b": zoneBID} {
		ok[gen.CreateLaunchTemplateResult](c, "CreateLaunchTemplate", "LaunchTemplateName", name, "LaunchTemplateData.ImageId", c.image,
			"LaunchTemplateData.InstanceType", "t3.nano", "LaunchTemplateData.Placement.AvailabilityZoneId", zone)
	}
	check("a launch from a template", c.run("LaunchTemplate.LaunchTemplateName", "in-b"))
	for member, zone := range map[string]string{"AvailabilityZone": zoneB, "AvailabilityZoneId": zoneBID} {
		fleet := ok[gen.CreateFleetResult](c, "CreateFleet", "Type", "instant",
			"TargetCapacitySpecification.TotalTargetCapacity", "1", "TargetCapacitySpecification.DefaultTargetCapacityType", "on-demand",
			"LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateName", "in-a",
			"LaunchTemplateConfigs.1.Overrides.1."+member, zone)
		check("a fleet that overrides "+member, fleet.Instances[0].InstanceIds[0])
	}

	c.fails("InvalidParameterValue", "Invalid availability zone", "RequestSpotInstances", "LaunchSpecification.ImageId", c.image,
		"LaunchSpecification.Placement.AvailabilityZoneId", "use1-az1")
	c.fails("InvalidParameterValue", "Invalid availability zone", "RequestSpotFleet",
		"SpotFleetRequestConfig.IamFleetRole", "arn:aws:iam::"+me+":role/fleet", "SpotFleetRequestConfig.TargetCapacity", "1",
		"SpotFleetRequestConfig.LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateName", "in-a",
		"SpotFleetRequestConfig.LaunchTemplateConfigs.1.Overrides.1.AvailabilityZoneId", "use1-az1")
}

func TestResourcesByZoneID(t *testing.T) {
	c := newCloudOf(t, map[string]int{"dedicated-hosts-per-region": 1})
	c.host("host-b1", zoneB, 8, 8192)
	v := ok[gen.Volume](c, "CreateVolume", "Size", "1", "AvailabilityZoneId", zoneBID)
	wantZoneB(t, "a volume", v.AvailabilityZone, v.AvailabilityZoneId)
	c.fails("InvalidZone.NotFound", "use1-az1", "CreateVolume", "Size", "1", "AvailabilityZoneId", "use1-az1")

	ok[gen.AllocateHostsResult](c, "AllocateHosts", "InstanceType", "t3.nano", "AvailabilityZoneId", zoneBID)
	h := ok[gen.DescribeHostsResult](c, "DescribeHosts").Hosts[0]
	wantZoneB(t, "a Dedicated Host", h.AvailabilityZone, h.AvailabilityZoneId)

	c.fails("DefaultSubnetAlreadyExistsInAvailabilityZone", zoneB, "CreateDefaultSubnet", "AvailabilityZoneId", zoneBID)

	prices := ok[gen.DescribeSpotPriceHistoryResult](c, "DescribeSpotPriceHistory", "InstanceType.1", "t3.nano", "AvailabilityZoneId", zoneBID)
	if len(prices.SpotPriceHistory) != 1 {
		t.Fatalf("got %d prices, want 1", len(prices.SpotPriceHistory))
	}
	wantZoneB(t, "a price", prices.SpotPriceHistory[0].AvailabilityZone, prices.SpotPriceHistory[0].AvailabilityZoneId)

	s := &model.Snapshot{ID: ids.New(ids.Snapshot), Owned: model.Owned{Account: me, Region: region}, State: model.SnapshotCompleted}
	c.update(func(tx *store.Tx) error { return store.Snapshots.Put(tx, s) })
	restores := []string{"SourceSnapshotId.1", s.ID, "AvailabilityZoneId.1", zoneBID}
	on := ok[gen.EnableFastSnapshotRestoresResult](c, "EnableFastSnapshotRestores", restores...).Successful[0]
	wantZoneB(t, "an enabled fast restore", on.AvailabilityZone, on.AvailabilityZoneId)
	off := ok[gen.DisableFastSnapshotRestoresResult](c, "DisableFastSnapshotRestores", restores...).Successful[0]
	wantZoneB(t, "a disabled fast restore", off.AvailabilityZone, off.AvailabilityZoneId)
}

func TestZoneIsNamedOnce(t *testing.T) {
	c := newCloud(t)
	snapshot := []string{"SourceSnapshotId.1", ids.New(ids.Snapshot)}
	for _, x := range []struct {
		action, prefix string
		required       bool
		params         []string
	}{
		{"CreateVolume", "", true, []string{"Size", "1"}},
		{"AllocateHosts", "", true, []string{"InstanceType", "t3.nano"}},
		{"CreateDefaultSubnet", "", true, nil},
		{"EnableFastSnapshotRestores", "", true, snapshot},
		{"DisableFastSnapshotRestores", "", true, snapshot},
		{"DescribeSpotPriceHistory", "", false, nil},
		{"RunInstances", "Placement.", false, c.launch()},
		{"CreateLaunchTemplate", "LaunchTemplateData.Placement.", false, []string{"LaunchTemplateName", "web"}},
	} {
		both := []string{x.prefix + "AvailabilityZone", zoneB, x.prefix + "AvailabilityZoneId", zoneBID}
		c.fails("InvalidParameterCombination", "not both", x.action, append(both, x.params...)...)
		if x.required {
			c.fails("MissingParameter", "AvailabilityZone", x.action, x.params...)
		}
	}
}
