package ec2_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func typesFrom(t *testing.T, text string) (*ec2.TypeTable, error) {
	file, types := filepath.Join(t.TempDir(), "types.yaml"), ec2.StandardTypes()
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return types, types.AddFile(file)
}

// deviceCloud has two GPUs, and a USB stick that is granted to me, on host-a2.
func deviceCloud(t *testing.T) *cloud {
	types, err := typesFrom(t, `
types:
- {name: g4dn.xlarge, vcpus: 2, memory_mib: 1740, devices: {t4: 1}, gpu: {name: T4, manufacturer: NVIDIA, memory_mib: 16384}}
- {name: g4dn.12xlarge, vcpus: 4, memory_mib: 4096, devices: {t4: 2}, gpu: {name: T4, manufacturer: NVIDIA, memory_mib: 16384}}
- {name: g4dn.metal, vcpus: 4, memory_mib: 8192, devices: {t4: 3}}
- {name: z1.large, vcpus: 2, memory_mib: 4096, devices: {zigbee: 1}}
- {name: f1.large, vcpus: 2, memory_mib: 4096, devices: {fpga: 1}}`)
	require.NoError(t, err)
	c := newCloudWith(t, types)
	c.host("host-a2", zoneA, 8, 16384)
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-a2")
		h.Features = append([]string{model.FeatureHostDevices}, h.Features...)
		offers := []lifecycle.DeviceOffer{
			{Kind: "pci", Name: "g1", Class: "t4"}, {Kind: "pci", Name: "g2", Class: "t4"}, {Kind: "usb", Name: "u", Class: "zigbee", Grant: me},
		}
		var found []model.FoundDevice
		for _, o := range offers {
			found = append(found, model.FoundDevice{DeviceRef: model.DeviceRef{Kind: o.Kind, Name: o.Name}})
		}
		image := *store.Images.Get(tx, c.image)
		image.Public = true
		for _, err := range []error{store.Hosts.Put(tx, &h), store.Images.Put(tx, &image), lifecycle.ReportDevices(tx, h.ID, found)} {
			if err != nil {
				return err
			}
		}
		for _, o := range offers {
			if _, err := lifecycle.AddDevice(tx, &h, o); err != nil {
				return err
			}
		}
		return nil
	})
	return c
}

// devicesOf returns the names of the devices of an instance's boot.
func (c *cloud) devicesOf(id string) string {
	var names []string
	for _, d := range lifecycle.Boot(c.db.Stale(), c.row(id)).Devices {
		names = append(names, d.Name)
	}
	return strings.Join(names, " ")
}

func deviceTag(value string, more ...string) []string {
	const at = "TagSpecification.1."
	return append(more, at+"ResourceType", "instance", at+"Tag.1.Key", model.TagDevices, at+"Tag.1.Value", value)
}

func TestDevicesOfAType(t *testing.T) {
	c := deviceCloud(t)
	const small, full = "g4dn.xlarge", "InsufficientInstanceCapacity"
	c.fails(full, "No host there has a device of the class 'fpga'", "RunInstances", c.launch("InstanceType", "f1.large")...)
	c.fails(full, "class 't4'", "RunInstances", c.launch("InstanceType", small, "Placement.AvailabilityZone", zoneB)...)
	c.fails(full, "class 'zigbee'", "RunInstances", c.launch("InstanceType", "z1.large")...) // a type gets no granted device
	stopped := c.stopped("InstanceType", small)
	if id := c.running("InstanceType", small); c.devicesOf(id) != c.devicesOf(stopped) {
		t.Errorf("the account took the clean GPU %s instead of %s", c.devicesOf(id), c.devicesOf(stopped))
	}
	if got := c.as(other, region).reserve("InstanceType", small, "MaxCount", "5").Instances; len(got) != 1 {
		t.Errorf("%d instances were launched with one free GPU", len(got))
	}
	c.fails(full, "1 free of the device class 't4'", "StartInstances", "InstanceId.1", stopped)
	ok[gen.ModifyInstanceAttributeResult](c, "ModifyInstanceAttribute", "InstanceId", stopped, "InstanceType.Value", "t3.micro")
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", stopped)
	if c.devicesOf(stopped) != "" {
		t.Error("an instance kept the GPU of its earlier type")
	}
	usual := ok[gen.Reservation](c, "RunInstances", "ImageId", c.image, "MinCount", "1", "MaxCount", "1")
	if got := *usual.Instances[0].InstanceType; got == small {
		t.Errorf("a launch without a type got %s", got)
	}
}

func TestGrantedDevice(t *testing.T) {
	c := deviceCloud(t)
	c.fails("InvalidParameterValue", "'t4' in the tag mica:devices is not granted", "RunInstances", c.launch(deviceTag("t4")...)...)
	c.as(other, region).fails("InvalidParameterValue", "is not granted", "RunInstances", c.launch(deviceTag("zigbee")...)...)
	c.fails("InvalidParameterCombination", "only one instance", "RunInstances", c.launch(deviceTag("zigbee", "MinCount", "2", "MaxCount", "2")...)...)
	c.fails("InsufficientInstanceCapacity", "'zigbee' is in "+zoneA, "RunInstances", c.launch(deviceTag("zigbee", "Placement.AvailabilityZone", zoneB)...)...)
	first := c.stopped(deviceTag(" zigbee,zigbee", "InstanceType", "g4dn.12xlarge")...)
	if got := c.devicesOf(first); got != "u g1 g2" {
		t.Errorf("the instance had the devices %q", got)
	}
	c.fails("IncorrectState", first, "RunInstances", c.launch(deviceTag("zigbee")...)...)
	ok[gen.DeleteTagsResult](c, "DeleteTags", "ResourceId.1", first, "Tag.1.Key", model.TagDevices)
	second := c.running(deviceTag("zigbee")...)
	ok[gen.CreateTagsResult](c, "CreateTags", "ResourceId.1", first, "Tag.1.Key", model.TagDevices, "Tag.1.Value", "zigbee")
	c.fails("IncorrectState", second, "StartInstances", "InstanceId.1", first)
	ok[gen.TerminateInstancesResult](c, "TerminateInstances", "InstanceId.1", second)
	c.fails("IncorrectState", second, "StartInstances", "InstanceId.1", first)
	c.report(second, model.PhaseEnded, model.EndAsked)
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", first)

	for account, want := range map[string]string{me: "zigbee", other: ""} {
		out := ok[gen.DescribeAccountAttributesResult](c.as(account, region), "DescribeAccountAttributes", "AttributeName.1", model.TagDevices)
		if got := list(out.AccountAttributes[0].AttributeValues, func(v *gen.AccountAttributeValue) string { return *v.AttributeValue }); got != want {
			t.Errorf("account %s sees the devices %q", account, got)
		}
	}
}

func TestWhatDevicesRuleOut(t *testing.T) {
	c := deviceCloud(t)
	const hibernation = "UnsupportedHibernationConfiguration"
	for _, with := range [][]string{{"InstanceType", "g4dn.xlarge"}, deviceTag("zigbee")} {
		c.fails(hibernation, "device", "RunInstances", c.launch(append(with, "HibernationOptions.Configured", "true")...)...)
		c.fails("Unsupported", "Spot", "RunInstances", c.launch(append(with, "InstanceMarketOptions.MarketType", "spot")...)...)
	}
	c.fails("Unsupported", "host devices", "CreateCapacityReservation",
		"InstanceType", "g4dn.xlarge", "InstancePlatform", "Linux/UNIX", "AvailabilityZone", zoneA, "InstanceCount", "1")
	c.update(func(tx *store.Tx) error { return lifecycle.Cordon(tx, "host-a1", true) })
	id := c.hibernated(model.Reason{Code: hibernateCode})
	ok[gen.CreateTagsResult](c, "CreateTags", "ResourceId.1", id, "Tag.1.Key", model.TagDevices, "Tag.1.Value", "zigbee")
	c.fails(hibernation, "device", "StartInstances", "InstanceId.1", id)
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", id, "Force", "true")
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	c.report(id, model.PhaseRunning, "")
	c.fails(hibernation, "device", "StopInstances", "InstanceId.1", id, "Hibernate", "true")
}

func TestDeviceQuota(t *testing.T) {
	c := deviceCloud(t)
	c.update(func(tx *store.Tx) error { return store.Accounts.Put(tx, &model.Account{ID: me, Limited: true}) })
	c.fails("InstanceLimitExceeded", "limit of 0", "RunInstances", c.launch("InstanceType", "g4dn.xlarge")...)
	gpu := c.template("gpu", "ImageId", c.image, "InstanceType", "g4dn.xlarge")
	c.fails("InstanceLimitExceeded", "limit of 0", "RunInstances", "LaunchTemplate.LaunchTemplateId", gpu, "MinCount", "1", "MaxCount", "1")
	if out := ok[gen.CreateFleetResult](c, "CreateFleet", instantFleet(gpu, "1")...); len(out.Instances) > 0 {
		t.Error("a fleet got a GPU without a quota")
	}
	changed := c.stopped()
	ok[gen.ModifyInstanceAttributeResult](c, "ModifyInstanceAttribute", "InstanceId", changed, "InstanceType.Value", "g4dn.xlarge")
	c.fails("InstanceLimitExceeded", "limit of 0", "StartInstances", "InstanceId.1", changed)
	c.run(deviceTag("zigbee")...)
	c.update(func(tx *store.Tx) error {
		return quota.Grant(tx, me, region, &quota.Quota{Name: "devices-per-region"}, 1)
	})
	stopped := c.stopped("InstanceType", "g4dn.xlarge")
	if got := c.reserve("InstanceType", "g4dn.xlarge", "MaxCount", "2").Instances; len(got) != 1 {
		t.Errorf("%d instances were launched with a quota of one device", len(got))
	}
	c.fails("InstanceLimitExceeded", "limit of 1", "StartInstances", "InstanceId.1", stopped)
}

func TestGpuInfo(t *testing.T) {
	c := deviceCloud(t)
	types := ok[gen.DescribeInstanceTypesResult](c, "DescribeInstanceTypes", "Filter.1.Name", "gpu-info.gpus.count", "Filter.1.Value.1", "2").InstanceTypes
	if len(types) != 1 {
		t.Fatalf("%d types have two GPUs", len(types))
	}
	if g := types[0].GpuInfo; *g.TotalGpuMemoryInMiB != 32768 || *g.Gpus[0].Name != "T4" || *g.Gpus[0].MemoryInfo.SizeInMiB != 16384 {
		t.Errorf("GpuInfo is %+v", g)
	}
	const both = "g4dn.12xlarge g4dn.xlarge"
	for requirement, want := range map[string]string{
		"AcceleratorType.1=gpu": both, "AcceleratorType.1=fpga": "", "AcceleratorName.1=t4": both, "AcceleratorManufacturer.1=amd": "",
		"AcceleratorCount.Min=2": "g4dn.12xlarge", "AcceleratorCount.Max=0": "f1.large g4dn.metal", "AcceleratorTotalMemoryMiB.Min=20000": "g4dn.12xlarge",
	} {
		name, value, _ := strings.Cut(requirement, "=")
		const q = "InstanceRequirements."
		out := ok[gen.GetInstanceTypesFromInstanceRequirementsResult](c, "GetInstanceTypesFromInstanceRequirements",
			"ArchitectureType.1", "x86_64", "VirtualizationType.1", "hvm", q+"VCpuCount.Min", "1", q+"MemoryMiB.Min", "1",
			q+"AllowedInstanceType.1", "g4*", q+"AllowedInstanceType.2", "f1*", q+name, value)
		if got := list(out.InstanceTypes, func(x *gen.InstanceTypeInfoFromInstanceRequirements) string { return *x.InstanceType }); got != want {
			t.Errorf("%s: %q, want %q", requirement, got, want)
		}
	}
}

func TestInvalidDeviceTypes(t *testing.T) {
	const gpu = "gpu: {name: T4, manufacturer: NVIDIA, memory_mib: 1}"
	for fields, want := range map[string]string{
		"devices: {GPU: 1}": "invalid device class", "devices: {a: 0}": "expected 1 to 16", "devices: {a: 9, b: 9}": "at most 16",
		gpu: "add devices", "devices: {a: 1}, gpu: {name: T4}": "needs a name", "devices: {a: 1, b: 1}, " + gpu: "needs a count",
	} {
		if _, err := typesFrom(t, "types: [{name: g.a, vcpus: 1, memory_mib: 512, "+fields+"}]"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", fields, err, want)
		}
	}
}

func TestDeviceTypesAreOfferedWhereAHostHasTheDevices(t *testing.T) {
	c := deviceCloud(t)
	c.running("InstanceType", "g4dn.12xlarge") // the offerings do not show that the GPUs are in use
	for kind, where := range map[string]string{"region": region, "availability-zone": zoneA, "availability-zone-id": "euc1-az1"} {
		out := ok[gen.DescribeInstanceTypeOfferingsResult](c, "DescribeInstanceTypeOfferings", "LocationType", kind,
			"Filter.1.Name", "instance-type", "Filter.1.Value.1", "g4*", "Filter.1.Value.2", "f1*", "Filter.1.Value.3", "z1*")
		got := list(out.InstanceTypeOfferings, func(o *gen.InstanceTypeOffering) string { return *o.InstanceType + "@" + *o.Location })
		if want := "g4dn.12xlarge@" + where + " g4dn.xlarge@" + where; got != want {
			t.Errorf("by %s the offerings are %q, want %q", kind, got, want)
		}
	}
	if got := c.as(me, "us-east-1").offeredIn("g4dn.xlarge"); got != "" {
		t.Errorf("another region offers the type in %s", got)
	}
}

func TestDevicesRuleOutFastLaunch(t *testing.T) {
	c := deviceCloud(t)
	c.fails("UnsupportedOperation", "host devices", "EnableFastLaunch", "ImageId", c.image,
		"LaunchTemplate.LaunchTemplateId", c.template("gpu", "InstanceType", "g4dn.xlarge"), "LaunchTemplate.Version", "1")
	ok[gen.EnableFastLaunchResult](c, "EnableFastLaunch", "ImageId", c.image)
	c.update(func(tx *store.Tx) error {
		return lifecycle.ReportTemplate(tx, store.FastLaunchesByRegion.First(tx, region).ID, "")
	})
	micro := []string{"InstanceType", "t3.micro"}
	if c.row(c.run(micro...)).Memory == "" || c.row(c.run(deviceTag("zigbee", micro...)...)).Memory != "" {
		t.Error("only the instance without a device must continue from the template's memory")
	}
}

// Groups choose their types with the same code as fleets.
func TestRequirementsChooseDevicesOnlyOnRequest(t *testing.T) {
	const q = fleetOverrides + "1.InstanceRequirements."
	c := deviceCloud(t)
	plain := c.template("plain", "ImageId", c.image)
	fleet := func(more ...string) []string { // only g4dn.xlarge has this size
		return instantFleet(plain, "1", append(more, q+"VCpuCount.Min", "2", q+"MemoryMiB.Min", "1740", q+"MemoryMiB.Max", "1740")...)
	}
	c.fails("InvalidParameterValue", "No instance type", "CreateFleet", fleet()...)
	if out := ok[gen.CreateFleetResult](c, "CreateFleet", fleet(q+"AcceleratorType.1", "gpu")...); len(out.Instances) != 1 {
		t.Errorf("a fleet that asks for a GPU launched %d instances", len(out.Instances))
	}
}

func TestDevicesWaitForTheUpgrade(t *testing.T) {
	c := deviceCloud(t)
	image, host := store.Images.Get(c.db.Stale(), c.image), store.Hosts.Get(c.db.Stale(), "host-a2")
	c.db = store.NewMemoryAt(schema.Devices.Number() - 1)
	c.update(func(tx *store.Tx) error {
		_, err := lifecycle.AddDevice(tx, host, lifecycle.DeviceOffer{Name: "g1", Class: "t4"})
		if err == nil || !strings.Contains(err.Error(), store.ErrUpgrading.Error()) {
			t.Errorf("adding a device: %v", err)
		}
		return errors.Join(ec2.EnsureAccountNetwork(tx, me, region, []string{zoneA}), store.Images.Put(tx, image))
	})
	for _, with := range [][]string{{"InstanceType", "g4dn.xlarge"}, deviceTag("zigbee")} {
		if _, _, err := c.raw("RunInstances", c.launch(with...)...); !errors.Is(err, store.ErrUpgrading) {
			t.Errorf("%v: %v", with, err)
		}
	}
}

// This is the policy of docs/how-to/devices.md.
func TestAPolicyCanDenyTheDeviceTag(t *testing.T) {
	root := newPolicyCloud(t)
	root.Update(func(tx *store.Tx) error {
		host := lifecycle.Boot(tx, store.Instances.Get(tx, root.Vars["instance"])).Host
		return store.Devices.Put(tx, &model.Device{ID: model.DeviceID(host, "u"), Host: host, Class: "zigbee", Grant: servicetest.Account})
	})
	root.Vars["tag"] = `"Tag":[{"Key":"mica:devices","Value":"zigbee"}]`
	root.Do(`CreateLaunchTemplate {"LaunchTemplateName":"stick","LaunchTemplateData":{"ImageId":"$image","InstanceType":"t3.nano",
		"TagSpecification":[{"ResourceType":"instance",$tag}]}}`)
	user := root.User(allowEverything, servicetest.DenyIf("ForAnyValue:StringEquals", "aws:TagKeys", model.TagDevices))
	user.Do(`RunInstances {$run,"ImageId":"$image"}`)
	for _, request := range []string{
		`CreateTags {"ResourceId":["$instance"],$tag}`,
		`RunInstances {$run,"ImageId":"$image","TagSpecification":[{"ResourceType":"instance",$tag}]}`,
		`RunInstances {$run,"LaunchTemplate":{"LaunchTemplateName":"stick"}}`,
		fleetOf("stick", "on-demand"),
		strings.TrimSuffix(fleetOf("web", "on-demand"), "}") + `,"Type":"instant","TagSpecification":[{"ResourceType":"instance",$tag}]}`,
	} {
		user.Denied("%s", request)
	}
}
