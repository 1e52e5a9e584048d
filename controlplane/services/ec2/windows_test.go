package ec2_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// runsWindows lets all hosts import OVAs and run Windows guests.
func (c *cloud) runsWindows() {
	c.imports()
	c.update(func(tx *store.Tx) error {
		for _, h := range slices.Collect(store.Hosts.List(tx)) {
			next := *h
			next.Features = append(slices.Clone(h.Features), model.FeatureWindows, model.FeatureOVADisks, model.FeatureHardware, model.FeaturePeripherals)
			if err := store.Hosts.Put(tx, &next); err != nil {
				return err
			}
		}
		return nil
	})
}

// importWindows returns the ID of a new Windows image.
func (c *cloud) importWindows() string {
	id := *ok[gen.ImportImageResult](c, "ImportImage", "DiskContainer.1.Url", diskURL, "Platform", "Windows").ImportTaskId
	c.carries(lifecycle.SnapshotReport{ID: c.task(id).Disks[0].Snapshot, State: model.SnapshotCompleted, SizeGiB: 1})
	return c.task(id).Image
}

func launchOf(image string, more ...string) []string {
	return append([]string{"ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}, more...)
}

func (c *cloud) runWindows(image string, more ...string) string {
	id := *ok[gen.Reservation](c, "RunInstances", launchOf(image, more...)...).Instances[0].InstanceId
	c.report(id, model.PhaseRunning, model.EndNone)
	return id
}

func TestThePlatformIsKept(t *testing.T) {
	c := newCloud(t)
	c.imports()
	c.fails("InvalidParameterCombination", "arm64", "ImportImage", "DiskContainer.1.Url", diskURL, "Platform", "Windows", "Architecture", "arm64")
	image := c.importWindows()
	if _, _, err := c.raw("RunInstances", launchOf(image)...); err == nil {
		t.Error("a host of the previous release got a Windows guest")
	}
	c.runsWindows()
	linux, id := c.running(), c.runWindows(image)
	if i := c.describe(id); text(i.Platform) != "windows" || *i.PlatformDetails != "Windows" || *i.UsageOperation != "RunInstances:0002" {
		t.Errorf("the instance has the platform %s, %s, %s", text(i.Platform), *i.PlatformDetails, *i.UsageOperation)
	}
	for name, value := range map[string]string{"platform": "windows", "platform-details": "Windows", "usage-operation": "RunInstances:0002"} {
		if got := c.ids("Filter.1.Name", name, "Filter.1.Value.1", value); !slices.Equal(got, []string{id}) {
			t.Errorf("the filter %s finds %v", name, got)
		}
	}

	snapshotOfRoot := func(instance string) string {
		s := *ok[gen.Snapshot](c, "CreateSnapshot", "VolumeId", c.row(instance).RootVolume).SnapshotId
		c.carries(lifecycle.SnapshotReport{ID: s, State: model.SnapshotCompleted})
		return s
	}
	register := func(name, snapshot string, more ...string) []string {
		return append([]string{"Name", name, "BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.SnapshotId", snapshot}, more...)
	}
	tag := []string{"TagSpecification.1.ResourceType", "image", "TagSpecification.1.Tag.1.Key", model.TagPlatform, "TagSpecification.1.Tag.1.Value"}
	c.fails("InvalidParameterValue", "linux or windows", "RegisterImage", register("bad", snapshotOfRoot(linux), append(tag, "dos")...)...)
	ok[gen.RegisterImageResult](c, "RegisterImage", register("linux", snapshotOfRoot(linux))...)
	want := []string{
		image,
		*ok[gen.CopyImageResult](c, "CopyImage", "SourceImageId", image, "SourceRegion", c.row(id).Region, "Name", "copied").ImageId,
		*ok[gen.RegisterImageResult](c, "RegisterImage", register("registered", snapshotOfRoot(id))...).ImageId,
		*ok[gen.RegisterImageResult](c, "RegisterImage", register("tagged", snapshotOfRoot(linux), append(tag, "windows")...)...).ImageId,
		*ok[gen.CreateImageResult](c, "CreateImage", "InstanceId", id, "Name", "created", "NoReboot", "true").ImageId,
	}
	var got []string
	for _, i := range ok[gen.DescribeImagesResult](c, "DescribeImages", "Filter.1.Name", "platform", "Filter.1.Value.1", "windows").Images {
		got = append(got, *i.ImageId)
		if *i.PlatformDetails != "Windows" || store.Images.Get(c.db.Stale(), *i.ImageId).HardwareSet() != model.HardwareCompatible {
			t.Errorf("the image %s has the platform %s, or is not compatible", *i.Name, *i.PlatformDetails)
		}
	}
	slices.Sort(got)
	if !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		t.Errorf("the Windows images are %v, want %v", got, want)
	}
	c.fails("UnsupportedOperation", "Windows", "EnableFastLaunch", "ImageId", image)
	c.fails("InvalidParameterValue", "platform", "CreateReplaceRootVolumeTask", "InstanceId", id, "ImageId", c.image)
}

func TestACapacityReservationMatchesItsPlatform(t *testing.T) {
	c := newCloud(t)
	c.runsWindows()
	image := c.importWindows()
	reserved := *ok[gen.CreateCapacityReservationResult](c, "CreateCapacityReservation",
		"InstanceType", "t3.nano", "InstancePlatform", "Windows", "AvailabilityZone", zoneA, "InstanceCount", "2").CapacityReservation.CapacityReservationId
	for ami, want := range map[string]bool{image: true, c.image: false} {
		if i := c.describe(c.runWindows(ami)); (text(i.CapacityReservationId) == reserved) != want {
			t.Errorf("an instance with the platform %s is in the reservation %s", *i.PlatformDetails, text(i.CapacityReservationId))
		}
	}
}

func TestPasswordData(t *testing.T) {
	c := newCloud(t)
	c.runsWindows()
	image := c.importWindows()
	ok[gen.KeyPair](c, "CreateKeyPair", "KeyName", "curve", "KeyType", "ed25519")
	ok[gen.KeyPair](c, "CreateKeyPair", "KeyName", "rsa")
	c.fails("Unsupported", "require RSA", "RunInstances", launchOf(image, "KeyName", "curve")...)
	id, linux := c.runWindows(image, "KeyName", "rsa"), c.running()
	prints := func(id, data string) string {
		c.update(func(tx *store.Tx) error {
			b := lifecycle.Boot(tx, store.Instances.Get(tx, id))
			return lifecycle.ReportBoot(tx, b.Host, lifecycle.BootReport{Instance: id, Epoch: b.Epoch, Phase: b.Phase, PasswordData: data})
		})
		return *ok[gen.GetPasswordDataResult](c, "GetPasswordData", "InstanceId", id).PasswordData
	}
	for _, step := range [][2]string{{"", ""}, {"AAAA", "AAAA"}, {"<b>", "AAAA"}, {"BBBB", "BBBB"}} {
		if got := prints(id, step[0]); got != step[1] {
			t.Errorf("after a report of %q the password is %q, want %q", step[0], got, step[1])
		}
	}
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", id)
	c.report(id, model.PhaseReleased, model.EndAsked)
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	if got := prints(id, ""); got != "BBBB" {
		t.Errorf("after a stop and a start the password is %q", got)
	}
	if got := prints(linux, "AAAA"); got != "" {
		t.Errorf("a Linux instance has the password %q", got)
	}
}

func TestImportAnOVAWithSeveralDisks(t *testing.T) {
	c := newCloud(t)
	c.runsWindows()
	begin := func(more ...string) string {
		id := *ok[gen.ImportImageResult](c, "ImportImage", append(more, "DiskContainer.1.Url", diskURL, "DiskContainer.1.Format", "OVA")...).ImportTaskId
		root := c.task(id).Disks[0].Snapshot
		c.carries(lifecycle.SnapshotReport{ID: root, State: model.SnapshotPending, Stage: "converting", BootMode: "uefi",
			Appliance: model.Appliance{Disks: 3, Windows: true, TPM: true, Source: "sha256:00"}})
		c.carries(lifecycle.SnapshotReport{ID: root, State: model.SnapshotCompleted, SizeGiB: 4}) // from an agent that was restarted
		if task := c.task(id); task.State != model.TaskActive || len(task.Disks) != 3 {
			t.Fatalf("after the root disk: %+v", task)
		}
		return id
	}
	finish := func(id string) *model.Image {
		for n, d := range c.task(id).Disks[1:] {
			if from := store.Snapshots.Get(c.db.Stale(), d.Snapshot).Import; from.URL != diskURL || from.Checksum != "sha256:00" || from.OVA.Index != n+1 || from.Bootable {
				t.Errorf("disk %d comes from %+v", n+1, from)
			}
			c.carries(lifecycle.SnapshotReport{ID: d.Snapshot, State: model.SnapshotCompleted, SizeGiB: 5 + n})
		}
		return store.Images.Get(c.db.Stale(), c.task(id).Image)
	}
	i := finish(begin())
	if i.Platform != model.PlatformWindows || i.BootMode != "uefi" || i.TPM != "v2.0" || len(i.Devices) != 2 || i.Devices[1].Device != "/dev/sdc" || i.Devices[1].Shape.SizeGiB != 6 {
		t.Errorf("as the descriptor says: %+v", i)
	}
	i = finish(begin("Platform", "Linux", "BootMode", "legacy-bios", "DiskContainer.1.DeviceName", "/dev/sdb"))
	if i.Platform != "" || i.TPM != "" || i.HardwareSet() != model.HardwareCompatible || i.Devices[0].Device != "/dev/sdc" {
		t.Errorf("as the request says: %+v", i)
	}

	failed := begin()
	c.carries(lifecycle.SnapshotReport{ID: c.task(failed).Disks[2].Snapshot, State: model.SnapshotError, Message: "ClientError: damaged"})
	for _, d := range c.task(failed).Disks {
		if s := store.Snapshots.Get(c.db.Stale(), d.Snapshot); s.State != model.SnapshotDeleted {
			t.Errorf("a failed import left the snapshot of %s %s", d.Device, s.State)
		}
	}
}

func TestAnInterfaceKeepsAnOldMAC(t *testing.T) {
	c := newCloud(t)
	tag := func(mac string) []string {
		return []string{"TagSpecification.1.ResourceType", "network-interface", "TagSpecification.1.Tag.1.Key", model.TagMAC, "TagSpecification.1.Tag.1.Value", mac}
	}
	subnet := c.defaultSubnet(zoneA)
	create := func(mac string) []string { return append(tag(mac), "SubnetId", subnet) }
	if got := *c.describe(c.run(tag("00-50-56-AB-CD-EF")...)).NetworkInterfaces[0].MacAddress; got != "00:50:56:ab:cd:ef" {
		t.Errorf("the instance has the address %s", got)
	}
	for mac, reason := range map[string]string{
		"00:50:56:ab:cd:ef": "Another network interface", "": "Expecting", "00:50:56:ab:cd:ef:00:01": "Expecting", "01:00:5e:00:00:01": "unicast",
		"00:00:00:00:00:00": "unicast", "06:00:00:00:00:01": "reserved", "fe:00:00:00:00:01": "reserved",
	} {
		c.fails("InvalidParameterValue", reason, "CreateNetworkInterface", create(mac)...)
	}

	// Two VPCs can have the same address, unless both reach one LAN.
	vpc := *ok[gen.CreateVpcResult](c, "CreateVpc", "CidrBlock", "10.9.0.0/16").Vpc.VpcId
	first := subnet
	subnet = *ok[gen.CreateSubnetResult](c, "CreateSubnet", "VpcId", vpc, "CidrBlock", "10.9.0.0/24").Subnet.SubnetId
	same := *ok[gen.CreateNetworkInterfaceResult](c, "CreateNetworkInterface", create("00:50:56:ab:cd:ef")...).NetworkInterface.NetworkInterfaceId
	ok[gen.DeleteNetworkInterfaceResult](c, "DeleteNetworkInterface", "NetworkInterfaceId", same)
	onLANOf := func(operator string) {
		c.update(func(tx *store.Tx) error {
			for _, id := range []string{first, subnet} {
				next := *store.Subnets.Get(tx, id)
				next.LAN.ID = "op-1"
				if err := store.Subnets.Put(tx, &next); err != nil {
					return err
				}
			}
			return store.LANs.Put(tx, &model.LAN{ID: "op-1", Name: "home", Owned: model.Owned{Account: operator}})
		})
	}
	onLANOf(store.Subnets.Get(c.db.Stale(), subnet).Account)
	c.fails("InvalidParameterValue", "can join the LAN", "CreateNetworkInterface", create("00:50:56:ab:cd:ef")...)
	ok[gen.CreateNetworkInterfaceResult](c, "CreateNetworkInterface", create("00:50:56:00:00:01")...)
	onLANOf("999999999999")
	c.fails("UnauthorizedOperation", "Only the operator", "CreateNetworkInterface", create("00:50:56:00:00:02")...)
}

func TestAllDisksOfAnOVACountTowardTheQuota(t *testing.T) {
	for limit, want := range map[int]string{2: model.TaskFailed, 3: model.TaskActive} {
		c := newCloud(t)
		c.runsWindows()
		id := *ok[gen.ImportImageResult](c, "ImportImage", "DiskContainer.1.Url", diskURL).ImportTaskId
		root := store.Snapshots.Get(c.db.Stale(), c.task(id).Disks[0].Snapshot)
		r := lifecycle.SnapshotReport{ID: root.ID, State: model.SnapshotCompleted, SizeGiB: 1, Appliance: model.Appliance{Disks: 3}}
		c.update(func(tx *store.Tx) error {
			return quota.Grant(tx, root.Account, root.Region, &quota.Quota{Name: "snapshots-per-region"}, limit)
		})
		for range 2 { // a host may repeat a report
			c.update(func(tx *store.Tx) error {
				return errors.Join(lifecycle.CheckImportQuota(tx, root.Host, r, ec2.SnapshotQuota(nil)), lifecycle.ReportSnapshot(tx, root.Host, r))
			})
		}
		task, used := c.task(id), store.SnapshotsByOwner.Count(c.db.Stale(), store.Key(root.Account, root.Region))
		if task.State != want || (want == model.TaskActive && used != 3) ||
			(want == model.TaskFailed && (used != 0 || !strings.Contains(task.Message, "quota of 2 snapshots"))) {
			t.Errorf("with a quota of %d, the account has %d snapshots and the task %+v", limit, used, task)
		}
	}
}

func TestASpotRequestShowsItsPlatform(t *testing.T) {
	c := newCloud(t)
	c.runsWindows()
	windows, want := c.importWindows(), map[string]string{}
	for product, image := range map[string]string{"Windows": windows, "Linux/UNIX": c.image} {
		want[product] = *ok[gen.RequestSpotInstancesResult](c, "RequestSpotInstances",
			"LaunchSpecification.ImageId", image, "LaunchSpecification.InstanceType", "t3.nano").SpotInstanceRequests[0].SpotInstanceRequestId
	}
	ok[gen.DeregisterImageResult](c, "DeregisterImage", "ImageId", windows)
	for product, id := range want {
		got := ok[gen.DescribeSpotInstanceRequestsResult](c, "DescribeSpotInstanceRequests",
			"Filter.1.Name", "product-description", "Filter.1.Value.1", product).SpotInstanceRequests
		if len(got) != 1 || *got[0].SpotInstanceRequestId != id || text(got[0].LaunchSpecification.InstanceType) != "t3.nano" {
			t.Errorf("the filter for %s finds %d requests, want only %s with its launch specification", product, len(got), id)
		}
	}
}

func TestWindowsAndOVAsWaitForTheUpgrade(t *testing.T) {
	c := newCloud(t)
	c.imports()
	image, host := store.Images.Get(c.db.Stale(), c.image), store.Hosts.Get(c.db.Stale(), "host-a1")
	c.db = store.NewMemoryAt(9)
	c.update(func(tx *store.Tx) error {
		for _, in := range []ec2.LocalImage{{Platform: model.PlatformWindows}, {Data: []ec2.DataDisk{{Digest: "01", VirtualBytes: 1}}}} {
			in.Owner, in.Name, in.Digest = image.Owned, "imported", "02"
			if _, err := ec2.RegisterLocalImage(tx, in); !errors.Is(err, store.ErrUpgrading) {
				t.Errorf("registering %+v: %v", in, err)
			}
		}
		return errors.Join(store.Images.Put(tx, image), store.Hosts.Put(tx, host))
	})
	for action, params := range map[string][]string{
		"ImportImage":               {"DiskContainer.1.Url", diskURL, "Platform", "Windows"},
		"CreateCapacityReservation": {"InstanceType", "t3.nano", "InstancePlatform", "Windows", "AvailabilityZone", zoneA, "InstanceCount", "1"},
		"RegisterImage": {
			"Name", "tagged", "BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.SnapshotId", image.SnapshotID,
			"TagSpecification.1.ResourceType", "image", "TagSpecification.1.Tag.1.Key", model.TagPlatform, "TagSpecification.1.Tag.1.Value", "windows",
		},
	} {
		if _, _, err := c.raw(action, params...); !errors.Is(err, store.ErrUpgrading) {
			t.Errorf("%s: %v", action, err)
		}
	}

	// An OVA with one disk is imported as before, although an upgraded host describes it.
	id := *ok[gen.ImportImageResult](c, "ImportImage", "DiskContainer.1.Url", diskURL).ImportTaskId
	root := store.Snapshots.Get(c.db.Stale(), c.task(id).Disks[0].Snapshot)
	c.carries(lifecycle.SnapshotReport{
		ID: root.ID, State: model.SnapshotCompleted, SizeGiB: 1, BootMode: "uefi", Appliance: model.Appliance{Disks: 1, Windows: true, TPM: true},
	})
	if i := store.Images.Get(c.db.Stale(), c.task(id).Image); root.Import.OVA.All || i == nil || i.Platform+i.Hardware+i.TPM != "" {
		t.Errorf("the import %+v created the image %+v", root.Import, i)
	}
}
