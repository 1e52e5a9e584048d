package ec2_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const hibernateCode = "Client.UserInitiatedHibernate"

// hibernated launches and hibernates an instance, whose host ends it for a reason.
func (c *cloud) hibernated(why model.Reason) string {
	c.t.Helper()
	id := c.running("HibernationOptions.Configured", "true")
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", id, "Hibernate", "true")
	c.report(id, model.PhaseStopping, "")
	c.update(func(tx *store.Tx) error {
		host := lifecycle.Boot(tx, store.Instances.Get(tx, id)).Host
		return lifecycle.ReportBoot(tx, host, lifecycle.BootReport{Instance: id, Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndAsked, Reason: why})
	})
	c.wantState(id, "stopped")
	return id
}

func TestMemoryIsKeptUntilAGuestRuns(t *testing.T) {
	c := newCloud(t)
	id := c.hibernated(model.Reason{Code: hibernateCode})
	if i := c.describe(id); *i.StateReason.Code != hibernateCode || !*i.HibernationOptions.Configured {
		t.Errorf("its reason is %s", *i.StateReason.Message)
	}
	root := c.row(id).RootVolume
	c.fails("IncorrectInstanceState", "hibernated", "ModifyInstanceAttribute", "InstanceId", id, "InstanceType.Value", "t3.small")
	c.fails("IncorrectInstanceState", "hibernated", "DetachVolume", "VolumeId", root)
	c.fails("IncorrectInstanceState", "hibernated", "ModifyVolume", "VolumeId", root, "Size", "100")

	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	c.report(id, model.PhaseReleased, model.EndFailed)
	if !c.row(id).Hibernated() {
		t.Error("a start that failed has cost it its memory")
	}
	ok[gen.StartInstancesResult](c, "StartInstances", "InstanceId.1", id)
	c.report(id, model.PhaseRunning, "")
	if c.row(id).Memory != "" {
		t.Error("it runs, and its next guest would continue from old memory")
	}
}

func TestMemoryIsGivenUp(t *testing.T) {
	c := newCloud(t)
	id := c.hibernated(model.Reason{Code: "Client.UserInitiatedShutdown", Message: "the disk is full"})
	if why := *c.describe(id).StateReason.Message; c.row(id).Hibernated() || !strings.Contains(why, "the disk is full") {
		t.Errorf("its host could not save it, and it says %q", why)
	}
	id = c.hibernated(model.Reason{Code: hibernateCode})
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", id, "Force", "true")
	ok[gen.VolumeAttachment](c, "DetachVolume", "VolumeId", c.row(id).RootVolume)
}

func TestOlderHostsGetNoGuestsThatNeedMore(t *testing.T) {
	c := newCloud(t)
	c.run("InstanceType", "c5d.large")
	c.update(func(tx *store.Tx) error {
		for h := range store.Hosts.List(c.db.Stale()) {
			older := *h
			older.Features = nil
			if err := store.Hosts.Put(tx, &older); err != nil {
				return err
			}
		}
		return nil
	})
	c.fails("InsufficientInstanceCapacity", "", "RunInstances", c.launch("InstanceType", "c5d.large")...)
	c.fails("InsufficientInstanceCapacity", "", "RunInstances", c.launch("HibernationOptions.Configured", "true")...)
	c.run("InstanceType", "c5.large")
}

func TestWhichLaunchesAreFast(t *testing.T) {
	c := newCloud(t)
	fast := func(c *cloud, params ...string) bool {
		return c.row(c.run(append([]string{"InstanceType", "t3.micro"}, params...)...)).Memory != ""
	}
	ok[gen.ModifyImageAttributeResult](c, "ModifyImageAttribute", "ImageId", c.image, "LaunchPermission.Add.1.Group", "all")
	ok[gen.EnableFastLaunchResult](c, "EnableFastLaunch", "ImageId", c.image)
	if fast(c) {
		t.Error("before any host has the template")
	}
	c.update(func(tx *store.Tx) error {
		return lifecycle.ReportTemplate(tx, store.FastLaunchesByRegion.First(tx, region).ID, "")
	})
	if !fast(c) || fast(c.as(other, region)) {
		t.Error("a template is for its account, and no other")
	}
	for _, params := range [][]string{
		{"InstanceType", "t3.nano"},
		{"BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.VolumeSize", "50"},
		{"MetadataOptions.HttpEndpoint", "disabled"},
	} {
		if fast(c, params...) {
			t.Errorf("with %v", params)
		}
	}
	first := c.row(c.run())
	c.update(func(tx *store.Tx) error {
		lan := &model.LAN{ID: "op-1", Owned: first.Owned, Name: "home", Device: "eth0", Accounts: []string{first.Account}}
		s := *store.Subnets.Get(tx, first.SubnetID)
		s.LAN = model.SubnetLAN{ID: lan.ID, Enabled: true}
		errs := []error{store.LANs.Put(tx, lan), store.Subnets.Put(tx, &s)}
		for _, row := range slices.Collect(store.Hosts.List(tx)) {
			h := *row
			h.Features, h.LANs.Usable = append(slices.Clone(h.Features), model.FeatureLAN), []string{lan.ID}
			errs = append(errs, store.Hosts.Put(tx, &h))
		}
		return errors.Join(errs...)
	})
	if fast(c, "SubnetId", first.SubnetID) {
		t.Error("an instance that is only on a LAN cannot reach the metadata service that a template waits for")
	}
	ok[gen.DeregisterImageResult](c, "DeregisterImage", "ImageId", c.image)
	if left := ok[gen.DescribeFastLaunchImagesResult](c, "DescribeFastLaunchImages").FastLaunchImages; len(left) > 0 {
		t.Error("a deregistered image has a template")
	}
}
