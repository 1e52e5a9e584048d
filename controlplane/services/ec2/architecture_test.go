package ec2_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// armImage registers an arm64 image, and makes it the image of the cloud's launches.
func (c *cloud) armImage() {
	c.update(func(tx *store.Tx) error {
		i, err := ec2.RegisterLocalImage(tx, ec2.LocalImage{
			Owner: model.Owned{Account: me, Region: region}, Name: "arm", Arch: "arm64", Digest: strings.Repeat("b", 64), VirtualBytes: 1 << 30,
		})
		c.image = i.ID
		return err
	})
}

// armHosts turns the hosts of some zones into arm64 hosts with UEFI firmware, and then applies change to them.
func (c *cloud) armHosts(change func(*model.Host), zones ...string) {
	c.update(func(tx *store.Tx) error {
		for _, was := range slices.Collect(store.Hosts.List(tx)) {
			if h := *was; slices.Contains(zones, h.Zone) {
				h.Arch, h.Hypervisor, h.Features, h.Firmware = "arm64", "libvirt", []string{model.FeatureARM64}, []string{model.FirmwareUEFI}
				change(&h)
				if err := store.Hosts.Put(tx, &h); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

func asItIs(*model.Host) {}

func (c *cloud) offeredIn(instanceType string) string {
	out := ok[gen.DescribeInstanceTypeOfferingsResult](c, "DescribeInstanceTypeOfferings",
		"LocationType", "availability-zone", "Filter.1.Name", "instance-type", "Filter.1.Value.1", instanceType)
	return list(out.InstanceTypeOfferings, func(o *gen.InstanceTypeOffering) string { return *o.Location })
}

func TestZonesOfDifferentArchitectures(t *testing.T) {
	c := newCloud(t)
	x86 := c.image
	c.host("host-arm", zoneB, 8, 8192)
	c.armHosts(asItIs, zoneB)
	if x86, arm := c.offeredIn("t3.micro"), c.offeredIn("t4g.micro"); !strings.Contains(x86, zoneA) || strings.Contains(x86, zoneB) || arm != zoneB {
		t.Errorf("x86_64 is offered in %s, and arm64 in %s", x86, arm)
	}
	c.fails("Unsupported", "no x86_64 hosts", "RunInstances", c.launch("InstanceType", "t3.micro", "Placement.AvailabilityZone", zoneB)...)
	c.armImage()
	const missing = "no arm64 hosts. The type is offered in " + zoneB
	c.fails("Unsupported", missing, "RunInstances", c.launch("InstanceType", "t4g.micro", "Placement.AvailabilityZone", zoneA)...)
	c.fails("Unsupported", missing, "AllocateHosts", "InstanceType", "m6g.large", "AvailabilityZone", zoneA, "Quantity", "1")
	c.fails("Unsupported", missing, "CreateCapacityReservation",
		"InstanceType", "m6g.large", "AvailabilityZone", zoneA, "InstanceCount", "1", "InstancePlatform", "Linux/UNIX")
	c.fails("InsufficientInstanceCapacity", "", "RunInstances", c.launch("InstanceType", "r8g.2xlarge", "Placement.AvailabilityZone", zoneB)...)

	template := c.template("arm", "ImageId", c.image, "InstanceType", "t4g.nano")
	fleet := ok[gen.CreateFleetResult](c, "CreateFleet",
		instantFleet(template, "1", fleetOverrides+"1.AvailabilityZone", zoneA, fleetOverrides+"2.AvailabilityZone", zoneB)...)
	if len(fleet.Instances) != 1 {
		t.Errorf("a fleet did not use the zone that has arm64 hosts: %+v", fleet.Errors)
	}

	c.armHosts(asItIs, zoneA)
	if got := c.offeredIn("t3.micro"); got != "" {
		t.Errorf("a cloud of arm64 hosts offers x86_64 in %s", got)
	}
	c.fails("Unsupported", "this cloud has no x86_64 hosts", "RunInstances", c.launch("ImageId", x86, "InstanceType", "t3.micro")...)
}

// The previous release, built for arm64, registers as an arm64 host but defines x86-64 guests.
func TestARMHostOfThePreviousRelease(t *testing.T) {
	c := newCloud(t)
	c.armImage()
	c.host("host-old", zoneB, 64, 1<<20)
	c.host("host-new", zoneB, 2, 1024)
	c.armHosts(func(h *model.Host) { h.Features = nil }, zoneB)
	c.fails("Unsupported", "no arm64 hosts", "RunInstances", c.launch("InstanceType", "t4g.nano")...)
	c.armHosts(func(h *model.Host) {
		if h.ID == "host-old" {
			h.Features = nil
		}
	}, zoneB)
	c.run("InstanceType", "t4g.nano")
	c.fails("InsufficientInstanceCapacity", "", "RunInstances", c.launch("InstanceType", "t4g.large")...)
}

func TestARMBootsOnlyWithUEFI(t *testing.T) {
	c := newCloud(t)
	c.armImage()
	c.host("host-arm", zoneB, 8, 8192)
	c.update(func(tx *store.Tx) error {
		if mode := store.Images.Get(tx, c.image).BootMode; mode != "uefi" {
			t.Errorf("the image's boot mode is %s", mode)
		}
		_, err := ec2.RegisterLocalImage(tx, ec2.LocalImage{Name: "bios", Arch: "arm64", BootMode: "legacy-bios"})
		if err == nil || !strings.Contains(err.Error(), "arm64 image cannot have the boot mode") {
			t.Errorf("an arm64 image with a BIOS: %v", err)
		}
		return nil
	})
	for _, mode := range []string{"uefi-preferred", "legacy-bios"} { // earlier releases registered arm64 images with the latter
		c.update(func(tx *store.Tx) error {
			i := *store.Images.Get(tx, c.image)
			i.BootMode = mode
			return store.Images.Put(tx, &i)
		})
		c.armHosts(func(h *model.Host) { h.Firmware = nil }, zoneB)
		c.fails("Unsupported", "qemu-efi-aarch64", "RunInstances", c.launch("InstanceType", "t4g.nano")...)
		c.armHosts(asItIs, zoneB)
		if i := c.row(c.run("InstanceType", "t4g.nano")); !slices.Contains(i.Firmware, model.FirmwareUEFI) {
			t.Errorf("%s: the instance's firmware is %v", mode, i.Firmware)
		}
	}
	c.fails("Unsupported", "nested virtualization on arm64", "RunInstances",
		c.launch("InstanceType", "t4g.nano", "CpuOptions.NestedVirtualization", "enabled")...)
}
