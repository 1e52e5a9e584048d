package nemesis

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// gpuType is the instance type that has one of the hosts' GPUs.
const gpuType = "gpu.nano"

// offerGPUs adds the GPUs of all hosts to the inventory.
func (c *cluster) offerGPUs(perHost int) {
	for _, h := range c.hosts {
		c.until(time.Minute, h.name+" to report its devices", func() bool { return lifecycle.ReportedDevices(c.leader().node().Stale(), h.id) != nil })
		c.must(c.leader().node().Update(context.Background(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
			for n := range perHost {
				offer := lifecycle.DeviceOffer{Name: fmt.Sprintf("0000:%02x:00", n+1), Class: "gpu"}
				if _, err := lifecycle.AddDevice(tx, store.Hosts.Get(tx, h.id), offer); err != nil {
					return err
				}
			}
			return nil
		}))
	}
}

func typesWithGPU() *ec2.TypeTable {
	types := ec2.StandardTypes()
	if err := types.Add(ec2.InstanceType{Name: gpuType, VCPUs: 2, MemoryMiB: 512, Devices: map[string]int{"gpu": 1}}); err != nil {
		panic(err)
	}
	return types
}

// devicesApart checks that no two guests of a simulated hypervisor have the same device.
func (w *witness) devicesApart(h *host) {
	holder := map[string]string{}
	for _, g := range h.guests() {
		for _, d := range g.HostDevices {
			if other := holder[d.ID]; other != "" {
				w.c.fail("device %s of %s has two guests: %s and %s", d.ID, h.name, other, g.Instance)
			}
			holder[d.ID] = g.Instance
			w.sawDevice.Store(true)
		}
	}
}

// devicesOffered checks that an update asks for no guest with a device that another instance's guest still has. The agent
// would refuse that guest, which would hide the servers' mistake from devicesApart.
func (w *witness) devicesOffered(h *host, u *agentpb.Update) {
	for _, item := range u.Put {
		b := item.GetBoot()
		if len(b.GetDevices()) == 0 || b.Want != agentpb.Boot_WANT_RUNNING {
			continue
		}
		for _, g := range h.guests() {
			for _, has := range g.HostDevices {
				if g.Instance != b.InstanceId && slices.ContainsFunc(b.Devices, func(d *agentpb.BootDevice) bool { return d.Id == has.ID }) {
					w.c.fail("device %s of %s would have two guests: %s has it, and it was assigned to %s", has.ID, h.name, g.Instance, b.InstanceId)
				}
			}
		}
	}
}

// devices checks a version of the state: no device has two live boots, each live boot holds the devices of its instance,
// and the scheduler's counts match the inventory.
func devices(v store.View, bad func(string, ...any)) {
	boots := map[string]string{}
	for b := range store.Boots.List(v) {
		if b.Phase >= model.PhaseEnded {
			continue
		}
		if i := store.Instances.Get(v, b.Instance); i != nil && i.Type == gpuType && len(b.Devices) != 1 {
			bad("boot %s of the type %s has %d devices", b.ID, gpuType, len(b.Devices))
		}
		for _, ref := range b.Devices {
			id := model.DeviceID(b.Host, ref.Name)
			if other := boots[id]; other != "" {
				bad("device %s has two guests: boots %s and %s", id, other, b.ID)
			}
			boots[id] = b.ID
		}
	}
	counted := map[string]int{}
	for d := range store.Devices.List(v) {
		if b := boots[d.ID]; b != "" && b != model.BootID(d.Holder.Instance, d.Holder.Epoch) {
			bad("device %s could get two guests: boot %s has it, and its holder is %+v", d.ID, b, d.Holder)
		}
		if d.Idle() && lifecycle.StrayWith(v, d) == nil {
			counted[d.Host]++
		}
	}
	for u := range store.HostUsage.List(v) {
		free := 0
		for _, pool := range u.Devices {
			free += pool.Count
		}
		if free != counted[u.ID] {
			bad("%s has %d free devices, and the scheduler counts %d", u.ID, counted[u.ID], free)
		}
	}
}

// unfreedDevices lists the devices whose boots have ended. A settled cloud has none.
func unfreedDevices(v store.View) (why []string) {
	for d := range store.Devices.List(v) {
		b := store.Boots.Get(v, model.BootID(d.Holder.Instance, d.Holder.Epoch))
		if d.Holder.Instance != "" && (b == nil || b.Phase >= model.PhaseEnded) {
			why = append(why, fmt.Sprintf("device %s is still held by %+v", d.ID, d.Holder))
		}
	}
	return why
}
