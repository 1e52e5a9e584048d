package ec2_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

const oddType = "custom.3cpu-1500mib"

// customTypes returns the custom types of a listing that does not name any.
func (c *cloud) customTypes() string {
	out := ok[gen.DescribeInstanceTypesResult](c, "DescribeInstanceTypes", "Filter.1.Name", "instance-type", "Filter.1.Value.1", "custom*")
	return list(out.InstanceTypes, func(t *gen.InstanceTypeInfo) string { return *t.InstanceType })
}

func TestCustomTypeRuns(t *testing.T) {
	c := newCloudOf(t, map[string]int{"vcpus-standard": 8})
	c.update(func(tx *store.Tx) error { return store.Accounts.Put(tx, &model.Account{ID: me, Limited: true}) })
	id := c.run("InstanceType", oddType)
	if b := lifecycle.Boot(c.db.Stale(), c.row(id)); b.VCPUs != 3 || b.MemoryMiB != 1500 {
		t.Errorf("the boot has %d vCPUs and %d MiB", b.VCPUs, b.MemoryMiB)
	}
	if cpu := c.describe(id).CpuOptions; *cpu.CoreCount != 3 || *cpu.ThreadsPerCore != 1 {
		t.Errorf("%d cores of %d threads", *cpu.CoreCount, *cpu.ThreadsPerCore)
	}
	c.fails("VcpuLimitExceeded", "", "RunInstances", c.launch("InstanceType", "custom.6cpu-1gib")...)
	c.fails("InvalidParameterValue", "8 GiB of memory for each vCPU", "RunInstances", c.launch("InstanceType", "custom.1cpu-9gib")...)

	stopped := c.stopped()
	c.fails("InvalidParameterValue", "vCPU quota", "ModifyInstanceAttribute", "InstanceId", stopped, "InstanceType.Value", "custom.1cpu-9gib")
	ok[gen.TerminateInstancesResult](c, "TerminateInstances", "InstanceId.1", c.run("InstanceType", "custom.1cpu-200mib"))
	if _, _, err := c.raw("ModifyInstanceAttribute", "InstanceId", stopped, "InstanceType.Value", "custom.4cpu-5gib"); err != nil {
		t.Fatal(err)
	}
	if got := c.customTypes(); got != oddType+" custom.4cpu-5gib" {
		t.Errorf("the account's custom types are %q", got)
	}
	if got := c.as(other, region).customTypes() + c.as(me, "us-east-1").customTypes(); got != "" {
		t.Errorf("another account or region lists %q", got)
	}
}

func TestCustomTypeIsAcceptedEverywhere(t *testing.T) {
	c := newCloud(t)
	byName := []string{"Filter.1.Name", "instance-type", "Filter.1.Value.1", oddType}
	for _, params := range [][]string{byName, {"InstanceType.1", oddType}} {
		types := ok[gen.DescribeInstanceTypesResult](c, "DescribeInstanceTypes", params...).InstanceTypes
		if len(types) != 1 || *types[0].MemoryInfo.SizeInMiB != 1500 || *types[0].NetworkInfo.MaximumNetworkInterfaces != 4 {
			t.Errorf("%q: %+v", params, types)
		}
		if len(ok[gen.DescribeSpotPriceHistoryResult](c, "DescribeSpotPriceHistory", params...).SpotPriceHistory) == 0 {
			t.Errorf("%q has no Spot price", params)
		}
	}
	if n := len(ok[gen.DescribeInstanceTypeOfferingsResult](c, "DescribeInstanceTypeOfferings", byName...).InstanceTypeOfferings); n != 1 {
		t.Errorf("%d offerings", n)
	}
	ok[gen.CreateCapacityReservationResult](c, "CreateCapacityReservation",
		"InstanceType", oddType, "InstancePlatform", "Linux/UNIX", "AvailabilityZone", zoneA, "InstanceCount", "1")
	if c.describe(c.run("InstanceType", oddType)).CapacityReservationId == nil {
		t.Error("the instance does not use the reservation")
	}
	c.run("InstanceType", "custom.1cpu-9gib") // the account has no quota
	if got := c.about("RunInstances", c.launch("InstanceType", oddType)...)[0].Keys["ec2:InstanceType"]; len(got) != 1 || got[0] != oddType {
		t.Errorf("policies see the type %q", got)
	}
	c.run("InstanceType", oddType, "InstanceMarketOptions.MarketType", "spot")

	ok[gen.CreateLaunchTemplateResult](c, "CreateLaunchTemplate", "LaunchTemplateName", "odd",
		"LaunchTemplateData.ImageId", c.image, "LaunchTemplateData.InstanceType", oddType)
	const config, requires = "LaunchTemplateConfigs.1.", "LaunchTemplateConfigs.1.Overrides.1.InstanceRequirements."
	for want, override := range map[string][]string{
		oddType:            nil,
		"custom.5cpu-1gib": {config + "Overrides.1.InstanceType", "custom.5cpu-1gib"},
		"custom.7cpu-1gib": {requires + "VCpuCount.Min", "1", requires + "MemoryMiB.Min", "1", requires + "AllowedInstanceType.1", "custom.7cpu-1gib"},
	} {
		out := ok[gen.CreateFleetResult](c, "CreateFleet", append(override, "Type", "instant",
			config+"LaunchTemplateSpecification.LaunchTemplateName", "odd", config+"LaunchTemplateSpecification.Version", "1",
			"TargetCapacitySpecification.TotalTargetCapacity", "1", "TargetCapacitySpecification.DefaultTargetCapacityType", "on-demand")...)
		if len(out.Instances) != 1 || c.row(out.Instances[0].InstanceIds[0]).Type != want {
			t.Errorf("a fleet of %s: %+v", want, out)
		}
	}
}

func TestCustomTypeRefusals(t *testing.T) {
	c := newCloud(t)
	for name, says := range map[string]string{
		"custom.3cpu-6144mib": "The name of this size is custom.3cpu-6gib.",
		"custom.3cpu-1.5gib":  "whole numbers",
		"custom.193cpu-1gib":  "1 to 192 vCPUs",
		"custom.1cpu-127mib":  "128 MiB to 1536 GiB",
	} {
		c.fails("InvalidParameterValue", says, "RunInstances", c.launch("InstanceType", name)...)
		c.fails("InvalidInstanceType", says, "DescribeInstanceTypes", "InstanceType.1", name)
	}
	c.fails("InsufficientInstanceCapacity", "Choose a type with fewer vCPUs", "RunInstances", c.launch("InstanceType", "custom.65cpu-65gib")...)
	c.host("host-a2", zoneA, 128, 1024) // enough CPUs, but too little memory
	c.fails("InsufficientInstanceCapacity", "). Cause:", "RunInstances", c.launch("InstanceType", "custom.65cpu-65gib")...)
	c.fails("Unsupported", "no arm64 hosts", "RunInstances", c.launch("InstanceType", "customg.2cpu-1gib")...)
}

func TestOperatorLimitsCustomTypes(t *testing.T) {
	for rules, says := range map[string]string{"{enabled: false}": "turned custom types off", "{max_memory_mib_per_vcpu: 499}": "499 MiB"} {
		file, types := filepath.Join(t.TempDir(), "types.yaml"), ec2.StandardTypes()
		text := "custom_types: " + rules + "\ntypes: [{name: custom.1cpu-1gib, vcpus: 1, memory_mib: 1024}]"
		require.NoError(t, errors.Join(os.WriteFile(file, []byte(text), 0o600), types.AddFile(file)))
		c := newCloudWith(t, types)
		c.fails("InvalidParameterValue", says, "RunInstances", c.launch("InstanceType", oddType)...)
		c.run("InstanceType", "custom.1cpu-1gib") // the operator's own types are exempt
		if got := c.customTypes(); got != "custom.1cpu-1gib" {
			t.Errorf("%s: the listing has %q", rules, got)
		}
	}
}

func TestCustomTypesWaitForTheUpgrade(t *testing.T) {
	c := newCloud(t)
	c.db = store.NewMemoryAt(8)
	for action, params := range map[string][]string{
		"DescribeInstanceTypes":     {"InstanceType.1", oddType},
		"CreateCapacityReservation": {"InstanceType", oddType, "InstancePlatform", "Linux/UNIX", "AvailabilityZone", zoneA, "InstanceCount", "1"},
		"AllocateHosts":             {"InstanceType", oddType, "AvailabilityZone", zoneA, "Quantity", "1"},
	} {
		if _, _, err := c.raw(action, params...); !errors.Is(err, store.ErrUpgrading) {
			t.Errorf("%s: %v", action, err)
		}
	}
}
