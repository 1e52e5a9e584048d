package backup

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// grantStick connects a USB stick to a host, and grants it to the account as zigbee.
func (c *cloud) grantStick(host string) {
	c.change(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, host)
		h.Features = append(slices.Clip(h.Features), model.FeatureHostDevices)
		found := []model.FoundDevice{{DeviceRef: model.DeviceRef{Kind: model.DeviceUSB, Name: "u"}}}
		if err := errors.Join(store.Hosts.Put(tx, &h), lifecycle.ReportDevices(tx, host, found)); err != nil {
			return err
		}
		_, err := lifecycle.AddDevice(tx, &h, lifecycle.DeviceOffer{Name: "u", Class: "zigbee", Grant: account.Account})
		return err
	})
}

// addInstanceWithStick adds a running instance that asks for the stick.
func (c *cloud) addInstanceWithStick() string {
	c.grantStick(c.firstHost().ID)
	id, _, _ := c.addInstance(c.firstHost().ID)
	c.change(func(tx *store.Tx) error {
		return edit(tx, store.Instances, id, func(i *model.Instance) {
			i.Type, i.Tags = "t3.nano", model.Tags{model.TagDevices: "zigbee", "team": "home"}
			i.Devices = []model.DeviceNeed{{Class: "zigbee", Count: 1, Granted: true}}
		})
	})
	return id
}

func TestARestoredCloudWaitsForDevices(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		id := c.addInstanceWithStick()
		c.on(Settings{})
		c.stop()

		n, _ := c.restored(c.source(), RestoreOptions{})
		if old := slices.Collect(store.Devices.List(n.db.Stale())); len(old) > 0 {
			t.Errorf("the inventory still has %+v", old[0])
		}
		host := n.addHost(zoneA)
		n.pass(time.Minute)
		if p := n.Progress(); p.InstancesLeft != 1 || !strings.Contains(strings.Join(p.Waiting, "\n"), "devices") {
			t.Errorf("without the stick the progress is %+v", p)
		}
		n.grantStick(host)
		n.wantDisks(c.disks)
		if b := lifecycle.Boot(n.db.Stale(), store.Instances.Get(n.db.Stale(), id)); b.Host != host || len(b.Devices) != 1 {
			t.Errorf("the instance starts as %+v", b)
		}
	})
}

// addDefaultVPC creates the network in which restored copies are launched.
func (c *cloud) addDefaultVPC() {
	c.change(func(tx *store.Tx) error {
		err := ec2.EnsureAccountNetwork(tx, account.Account, region, []string{zoneA})
		for _, s := range slices.Collect(store.Subnets.List(tx)) { // this cloud has no public addresses
			err = errors.Join(err, edit(tx, store.Subnets, s.ID, func(s *model.Subnet) { s.MapPublicIP = false }))
		}
		return err
	})
}

func TestARestoredCopyLeavesDevicesWithTheOriginal(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.addDefaultVPC()
		id := c.addInstanceWithStick()
		c.on(Settings{})
		out, err := c.restore(Request{ID: id})
		c.must(err)
		i := store.Instances.Get(c.db.Stale(), out.Instance)
		if len(i.Devices) > 0 || i.Tags[model.TagDevices] != "" || i.Tags["team"] != "home" {
			t.Errorf("the copy has the devices %v and the tags %v", i.Devices, i.Tags)
		}
		if !strings.Contains(strings.Join(out.Notes, "\n"), "devices: zigbee") {
			t.Errorf("the notes are %q", out.Notes)
		}
	})
}

// A copy that booted once with EC2's identity would have lost its SSH host keys.
func TestARestoredCopyHasTheHardwareButNotTheUUID(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.addDefaultVPC()
		host := c.firstHost().ID
		id, _, _ := c.addInstance(host)
		tags := model.Tags{
			model.TagHardware: "scsi", model.TagEC2Identity: "off", model.TagWatchdog: "reset", model.TagUUID: "6f1c2a9e-4b7d-4e35-9a10-c3d58e7f0b24",
		}
		features := []string{model.FeatureHardware, model.FeaturePeripherals, model.FeatureKeptHardware}
		c.change(func(tx *store.Tx) error {
			return errors.Join(
				edit(tx, store.Hosts, host, func(h *model.Host) { h.Features = slices.Concat(h.Features, features) }),
				edit(tx, store.Instances, id, func(i *model.Instance) { i.Type, i.Tags = "t3.nano", tags }))
		})
		c.on(Settings{})

		out, err := c.restore(Request{ID: id})
		c.must(err)
		i := store.Instances.Get(c.db.Stale(), out.Instance)
		want := model.Peripherals{Tablet: true, SCSI: true, Watchdog: true, NoEC2Identity: true}
		if first := lifecycle.Boot(c.db.Stale(), i).Hardware.Peripherals; first != want || i.Peripherals() != want {
			t.Errorf("the copy boots with %+v, and later with %+v", first, i.Peripherals())
		}
	})
}
