package ec2_test

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	fleetOverrides = "LaunchTemplateConfigs.1.Overrides."
	fleetSize      = "TargetCapacitySpecification."
)

// instantFleet returns the parameters of an instant On-Demand fleet that uses the latest version of a template.
func instantFleet(template, capacity string, more ...string) []string {
	const spec = "LaunchTemplateConfigs.1.LaunchTemplateSpecification."
	return append([]string{
		"Type", "instant", spec + "LaunchTemplateId", template, spec + "Version", "$Latest",
		fleetSize + "TotalTargetCapacity", capacity, fleetSize + "DefaultTargetCapacityType", "on-demand",
	}, more...)
}

func TestARMTypesNeedARMHosts(t *testing.T) {
	c := newCloud(t)
	c.armImage()
	offered := func(kind string) string {
		out := ok[gen.DescribeInstanceTypeOfferingsResult](c, "DescribeInstanceTypeOfferings",
			"LocationType", kind, "Filter.1.Name", "instance-type", "Filter.1.Value.1", "t4g.micro")
		return list(out.InstanceTypeOfferings, func(o *gen.InstanceTypeOffering) string { return *o.Location })
	}
	if got := offered("region"); got != "" {
		t.Errorf("without arm64 hosts, t4g.micro is offered in %s", got)
	}
	c.fails("Unsupported", "this cloud has no arm64 hosts", "RunInstances", c.launch("InstanceType", "t4g.micro")...)

	c.host("host-arm", zoneB, 8, 8192)
	c.armHosts(asItIs, zoneB)
	for kind, want := range map[string]string{"region": region, "availability-zone": zoneB, "availability-zone-id": "euc1-az2"} {
		if got := offered(kind); got != want {
			t.Errorf("t4g.micro is offered in %q, want %q", got, want)
		}
	}
	if i := c.row(c.run("InstanceType", "t4g.micro")); i.Arch != "arm64" || i.Zone != zoneB {
		t.Errorf("the instance is %s in %s", i.Arch, i.Zone)
	}
}

func TestFleetSkipsUnusableTypes(t *testing.T) {
	c := newCloud(t)
	template := c.template("web", "ImageId", c.image, "MetadataOptions.HttpTokens", "required", "CreditSpecification.CpuCredits", "standard")
	unusable := instantFleet(template, "1", fleetOverrides+"1.InstanceType", "t4g.nano", fleetOverrides+"2.InstanceType", "m9.giant")
	c.fails("Unsupported", "no arm64 hosts", "CreateFleet", unusable...)

	const third = fleetOverrides + "3."
	usable := append(unusable, third+"InstanceType", "m6i.large", third+"MetadataOptions.HttpPutResponseHopLimit", "3",
		third+"BlockDeviceMapping.1.DeviceName", "/dev/xvda", third+"BlockDeviceMapping.1.Ebs.VolumeSize", "17")
	c.fails("InvalidParameterValue", "cheapest", "CreateFleet", append(usable, "SpotOptions.AllocationStrategy", "cheapest")...)
	out := ok[gen.CreateFleetResult](c, "CreateFleet", append(usable,
		"OnDemandOptions.AllocationStrategy", "lowestPrice", "SpotOptions.AllocationStrategy", "priceCapacityOptimized")...)
	if len(out.Instances) != 1 {
		t.Fatalf("the fleet launched %d kinds of instances", len(out.Instances))
	}
	if version := *out.Instances[0].LaunchTemplateAndOverrides.LaunchTemplateSpecification.Version; version != "1" {
		t.Errorf("the version is %s", version)
	}
	i := c.row(out.Instances[0].InstanceIds[0])
	if i.Type != "m6i.large" || i.Metadata.HopLimit != 3 || i.Metadata.HTTPTokens != "required" {
		t.Errorf("the instance is %s with %+v", i.Type, i.Metadata)
	}
	if size := store.Volumes.Get(c.db.Stale(), i.RootVolume).SizeGiB; size != 17 {
		t.Errorf("the root volume has %d GiB", size)
	}
}

// amdRequirements match c5a.large first.
func amdRequirements(prefix string) []string {
	prefix += "InstanceRequirements."
	return []string{prefix + "VCpuCount.Min", "2", prefix + "MemoryMiB.Min", "4096", prefix + "CpuManufacturer.1", "amd"}
}

func TestFleetRequirements(t *testing.T) {
	c := newCloud(t)
	plain := c.template("plain", "ImageId", c.image)
	newer := append(amdRequirements(fleetOverrides+"1."),
		fleetOverrides+"1.InstanceRequirements.BaselinePerformanceFactors.Cpu.Reference.1.InstanceFamily", "m6a")
	for want, params := range map[string][]string{
		"c5a.large": instantFleet(c.template("any", append(amdRequirements(""), "ImageId", c.image)...), "4"),
		"c6a.large": instantFleet(plain, "4", newer...),
	} {
		out := ok[gen.CreateFleetResult](c, "CreateFleet", append(params, fleetSize+"TargetCapacityUnitType", "vcpu")...)
		if len(out.Instances) != 1 || *out.Instances[0].InstanceType != want || len(out.Instances[0].InstanceIds) != 2 {
			t.Errorf("4 vCPUs are not two instances of %s: %+v", want, out.Instances)
		}
	}
	c.fails("InvalidParameterCombination", "requires instance requirements", "CreateFleet",
		instantFleet(plain, "4", fleetSize+"TargetCapacityUnitType", "vcpu")...)
	c.fails("InvalidParameterValue", "No instance type", "CreateFleet",
		instantFleet(plain, "1", append(newer, fleetOverrides+"1.InstanceRequirements.AcceleratorTotalMemoryMiB.Min", "1")...)...)
}

func TestSpotFleetRequirements(t *testing.T) {
	inMarket(t, func(c *cloud) {
		const config, spec = "SpotFleetRequestConfig.", "SpotFleetRequestConfig.LaunchSpecifications.1."
		const q = spec + "InstanceRequirements."
		id := *ok[gen.RequestSpotFleetResponse](c, "RequestSpotFleet", config+"IamFleetRole", "any", config+"TargetCapacity", "1",
			spec+"ImageId", c.image, q+"VCpuCount.Min", "1", q+"MemoryMiB.Min", "2048").SpotFleetRequestId
		c.trade(time.Minute)
		active := ok[gen.DescribeSpotFleetInstancesResponse](c, "DescribeSpotFleetInstances", "SpotFleetRequestId", id).ActiveInstances
		if got := list(active, func(i *gen.ActiveInstance) string { return *i.InstanceType }); got != "c7a.medium" {
			c.t.Errorf("the fleet has %q", got)
		}
	})
}

func TestTemplateStoresMoreThanLaunchesSupport(t *testing.T) {
	c := newCloud(t)
	launch := func(template string) []string {
		return []string{"MinCount", "1", "MaxCount", "1", "LaunchTemplate.LaunchTemplateId", template}
	}
	for member, value := range map[string]string{
		"NetworkInterface.1.EnaQueueCount":                  "4",
		"NetworkPerformanceOptions.BandwidthWeighting":      "vpc-1",
		"BlockDeviceMapping.1.Ebs.VolumeInitializationRate": "100",
	} {
		name := member[strings.LastIndex(member, ".")+1:]
		c.fails("Unsupported", name, "RunInstances", launch(c.template(name, "ImageId", c.image, member, value))...)
	}
	const nic = "NetworkInterface.1."
	stored := c.template("stored", "ImageId", c.image, nic+"DeviceIndex", "0", nic+"InterfaceType", "efa",
		nic+"ConnectionTrackingSpecification.UdpTimeout", "60",
		"InstanceMarketOptions.MarketType", "spot", "InstanceMarketOptions.SpotOptions.BlockDurationMinutes", "60")
	if i := ok[gen.Reservation](c, "RunInstances", launch(stored)...).Instances[0]; *i.InstanceType != "t2.small" {
		t.Errorf("the default type is %s", *i.InstanceType)
	} else if i.NetworkInterfaces[0].ConnectionTrackingConfiguration == nil {
		t.Error("the interface lacks the template's connection tracking timeouts")
	}
	if r := ok[gen.DescribeSpotInstanceRequestsResult](c, "DescribeSpotInstanceRequests").SpotInstanceRequests[0]; *r.BlockDurationMinutes != 60 {
		t.Errorf("the block duration is %d", *r.BlockDurationMinutes)
	}
	c.fails("Unsupported", "efa", "RunInstances", c.launch(nic+"DeviceIndex", "0", nic+"InterfaceType", "efa")...)
}
