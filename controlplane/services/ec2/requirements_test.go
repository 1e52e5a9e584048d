package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/requirements"
	"github.com/micacloud/mica/internal/test/require"
)

// demanding registers an image with requirements.
func (c *cloud) demanding(name, needs string) string {
	id, err := c.register(ec2.LocalImage{
		Owner: model.Owned{Account: me, Region: region}, Name: name, Digest: "ab", VirtualBytes: 1 << 30, Requirements: requirements.Merge(needs),
	})
	require.NoError(c.t, err)
	return id
}

// withLevel gives a host a processor of an x86-64 level, in a zone whose common model has x86-64-v2.
func (c *cloud) withLevel(host string, level int) {
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, host)
		h.Features = append([]string{model.FeatureHardware, model.FeatureCPUModel}, h.Features...)
		h.Processor = model.Processor{Vendor: "Intel", Models: "Nehalem"}
		for _, features := range model.X86Levels[:level-1] {
			h.Processor.Features += features + " "
		}
		h.CPUModel = model.CPUModel{Vendor: "Intel", Name: "Nehalem", Features: model.X86Levels[0]}
		return store.Hosts.Put(tx, &h)
	})
}

func (c *cloud) overrides(id, needs string) {
	c.t.Helper()
	if _, _, err := c.raw("CreateTags", "ResourceId.1", id, "Tag.1.Key", model.TagRequirements, "Tag.1.Value", needs); err != nil {
		c.t.Fatal(err)
	}
}

func (c *cloud) stop(id string) {
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", id)
	c.report(id, model.PhaseReleased, model.EndAsked)
}

func requirementsTag(value string, more ...string) []string {
	const at = "TagSpecification.1."
	return append(more, at+"ResourceType", "instance", at+"Tag.1.Key", model.TagRequirements, at+"Tag.1.Value", value)
}

func TestMemoryAndDiskOfAnImage(t *testing.T) {
	c := newCloud(t)
	c.image = c.demanding("large", "memory=1G disk=10G")
	c.fails("InvalidParameterValue", "at least 1024 MiB", "RunInstances", c.launch("InstanceType", "t3.nano")...)
	c.fails("InvalidBlockDeviceMapping", "at least 10 GiB", "RunInstances",
		c.launch("BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.VolumeSize", "9")...)
	c.fails("InvalidParameterValue", "expected a size", "RunInstances", c.launch(requirementsTag("memory=little")...)...)
	c.run(requirementsTag("memory=512M", "InstanceType", "t3.nano")...)

	id := c.stopped()
	if size := store.Volumes.Get(c.db.Stale(), c.row(id).RootVolume).SizeGiB; size != 10 {
		t.Errorf("the default root volume has %d GiB", size)
	}
	c.fails("InvalidParameterValue", "at least 1024 MiB", "ModifyInstanceAttribute", "InstanceId", id, "InstanceType.Value", "t3.nano")
	c.fails("InvalidParameterValue", "x86-64-v1", "CreateTags", "ResourceId.1", id, "Tag.1.Key", model.TagRequirements, "Tag.1.Value", "cpu=new")
}

func TestPlacementByCPULevel(t *testing.T) {
	c := newCloud(t)
	c.withLevel("host-a1", 2)
	plain, modern := c.image, c.demanding("modern", "cpu=x86-64-v3")
	c.fails("Unsupported", "x86-64-v3 processor", "RunInstances", c.launch("ImageId", modern)...)
	old := c.running()
	c.fails("Unsupported", "x86-64-v3 processor", "CreateReplaceRootVolumeTask", "InstanceId", old, "ImageId", modern)

	// The new host is smaller, so that spreading would prefer the old host.
	c.host("host-a2", zoneA, 4, 8192)
	c.withLevel("host-a2", 3)
	var id string
	for range 3 {
		id = c.running("ImageId", modern)
		if b := lifecycle.Boot(c.db.Stale(), c.row(id)); b.Host != "host-a2" || b.Hardware.CPUModel.Name != "" {
			t.Fatalf("the guest is on %s with the CPU model %+v", b.Host, b.Hardware.CPUModel)
		}
	}
	other := c.row(c.run("ImageId", plain))
	if b := lifecycle.Boot(c.db.Stale(), other); b.Hardware.CPUModel.Name != "Nehalem" {
		t.Errorf("another image's guest has the CPU model %+v", b.Hardware.CPUModel)
	}

	c.stop(id)
	c.withLevel("host-a2", 2)
	c.fails("Unsupported", "x86-64-v3 processor", "StartInstances", "InstanceId.1", id)
}

func TestDriversOfAnImage(t *testing.T) {
	c := deviceCloud(t)
	c.image = c.demanding("cloud-kernel", "usb-drivers=none gpu-drivers=none")
	c.fails("InvalidParameterCombination", "no USB drivers", "RunInstances", c.launch(deviceTag("zigbee")...)...)
	c.fails("InvalidParameterCombination", "no GPU drivers", "RunInstances", c.launch("InstanceType", "g4dn.xlarge")...)

	// A type need not describe its GPUs, because the host reports what a device is.
	c.update(func(tx *store.Tx) error {
		gpu := func(name string) model.FoundDevice {
			return model.FoundDevice{DeviceRef: model.DeviceRef{Kind: "pci", Name: name}, GPU: true}
		}
		return lifecycle.ReportDevices(tx, "host-a2", []model.FoundDevice{gpu("g1"), gpu("g2"), {DeviceRef: model.DeviceRef{Kind: "usb", Name: "u"}}})
	})
	c.fails("InvalidParameterCombination", "no GPU drivers", "RunInstances", c.launch("InstanceType", "g4dn.metal")...)

	id := c.running(append(deviceTag("zigbee"), "TagSpecification.1.Tag.2.Key", model.TagRequirements, "TagSpecification.1.Tag.2.Value", "usb-drivers=optional")...)
	c.stop(id)
	c.overrides(id, "")
	c.fails("InvalidParameterCombination", "no USB drivers", "StartInstances", "InstanceId.1", id)
}

func TestRequirementsAreInherited(t *testing.T) {
	c := newCloud(t)
	c.keepsSnapshots()
	want := func(what, image, text string) {
		t.Helper()
		if got := lifecycle.ImageRequirements(store.Images.Get(c.db.Stale(), image)).String(); got != text {
			t.Errorf("%s needs %q, want %q", what, got, text)
		}
	}

	source := c.demanding("source", "cpu=x86-64-v2 usb-drivers=none")
	c.overrides(source, "memory=1G")
	copied := *ok[gen.CopyImageResult](c, "CopyImage", "SourceImageId", source, "SourceRegion", region, "Name", "copy").ImageId
	want("a copy without tags", copied, "cpu=x86-64-v2 memory=1024M usb-drivers=none")

	// The owner installs another kernel, and the source changes or is deleted.
	id := c.running("ImageId", copied)
	c.overrides(id, "usb-drivers=included")
	c.overrides(copied, "memory=64G")
	created := *ok[gen.CreateImageResult](c, "CreateImage", "InstanceId", id, "Name", "created", "NoReboot", "true").ImageId
	want("an image of an instance", created, "cpu=x86-64-v2 memory=1024M usb-drivers=included")

	// A new root volume brings the requirements of its image.
	id = c.running()
	ok[gen.CreateReplaceRootVolumeTaskResult](c, "CreateReplaceRootVolumeTask", "InstanceId", id, "ImageId", source)
	c.report(id, model.PhaseReleased, model.EndAsked)
	if got := lifecycle.Requirements(c.row(id)); got.CPULevel != 2 {
		t.Errorf("after its root volume was replaced, the instance needs %+v", got)
	}
}

func TestImagesFromBeforeTheUpgrade(t *testing.T) {
	c := deviceCloud(t)
	id, err := c.register(ec2.LocalImage{
		Owner: model.Owned{Account: me, Region: region}, Name: "debian-12", Digest: "ab", VirtualBytes: 1 << 30,
		Description: "Debian 12 (bookworm) from cloud.debian.org",
	})
	require.NoError(t, err)
	c.fails("InvalidParameterCombination", "mica image get", "RunInstances", c.launch(deviceTag("zigbee", "ImageId", id)...)...)
	c.run("ImageId", id, "InstanceType", "g4dn.xlarge") // with the vendor's driver, this has worked
}

func TestFleetSkipsTypesThatAreTooSmallForTheImage(t *testing.T) {
	c := newCloud(t)
	image := c.demanding("large", "memory=2G")
	const q = fleetOverrides + "1.InstanceRequirements."
	for want, tag := range map[string][]string{"t3.small": nil, "t3.micro": requirementsTag("memory=1G")} {
		template := c.template(want, append(tag, "ImageId", image)...)
		out := ok[gen.CreateFleetResult](c, "CreateFleet", instantFleet(template, "1",
			q+"VCpuCount.Min", "1", q+"MemoryMiB.Min", "512", q+"AllowedInstanceType.1", "t3.*", q+"BurstablePerformance", "included")...)
		if got := list(out.Instances, func(i *gen.CreateFleetInstance) string { return *i.InstanceType }); got != want {
			t.Errorf("the fleet has %q, want %s", got, want)
		}
	}
}
