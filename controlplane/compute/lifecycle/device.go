package lifecycle

import (
	"fmt"
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// This file assigns host devices, such as GPUs, USB devices and disks, to guests for passthrough. A device has at most
// one holder, which is a boot: one run of an instance's guest. DESIGN.md has the rules.

// DevicesOf yields the devices that the operator has added to a host's inventory, sorted by name.
func DevicesOf(r store.Reader, host string) iter.Seq[*model.Device] {
	return store.Devices.Prefix(r, model.DeviceID(host, ""))
}

// StrayWith returns the stray guest that uses a device, or nil. A stray guest runs on a host although the cluster's
// database does not assign it there.
func StrayWith(r store.Reader, d *model.Device) *model.Stray {
	for s := range store.StraysByHost.All(r, d.Host) {
		if s.Holds() && slices.Contains(s.Devices, d.Name) {
			return s
		}
	}
	return nil
}

// freeDevicesOf yields the devices of a host that a new boot can take.
func freeDevicesOf(r store.Reader, host string) iter.Seq[*model.Device] {
	return func(yield func(*model.Device) bool) {
		for d := range DevicesOf(r, host) {
			if d.Idle() && StrayWith(r, d) == nil && !yield(d) {
				return
			}
		}
	}
}

// countDevices counts a host's free devices for the scheduler. There is one count for each pool: the devices of one
// class that the same accounts may use.
func countDevices(r store.Reader, host string) (counts []model.FreeDevices) {
	for d := range freeDevicesOf(r, host) {
		n := poolIndex(counts, d)
		if n < 0 {
			n, counts = len(counts), append(counts, model.FreeDevices{DevicePool: d.Pool(), LocksMemory: d.LocksMemory()})
		}
		counts[n].Count++
	}
	return counts
}

// poolIndex returns the index in counts of the pool (group of interchangeable devices) to which d belongs, or -1.
func poolIndex(counts []model.FreeDevices, d *model.Device) int {
	return slices.IndexFunc(counts, func(f model.FreeDevices) bool { return f.DevicePool == d.Pool() })
}

// recountDevices updates the scheduler's counts after a change to a host's devices.
func recountDevices(tx *store.Tx, host string) error {
	u, counts := usage(tx, host), countDevices(tx, host)
	if slices.Equal(u.Devices, counts) {
		return nil
	}
	u.Devices = counts
	return putUsage(tx, u)
}

// pickDevices chooses the devices for b, a new run of an instance's guest, and appends them to b.Devices. It prefers
// devices that the same account used last. Those may still contain the account's data, so no other account can get them
// until they are wiped.
func pickDevices(tx *store.Tx, i *model.Instance, b *model.Boot) error {
	if len(i.Devices) == 0 {
		return nil
	}

	used := func(d *model.Device) bool { return d.Pool().Account != "" }
	free, preferred := freeDevicesOf(tx, b.Host), func(*model.Device) bool { return true }
	// A guest with dedicated cores needs devices on the NUMA node of those cores, which outranks the last user.
	if b.Pinning.IsSet() {
		free = slices.Values(nearDevices(tx, b, matchingFirst(slices.Collect(free), used)))
	} else if slices.ContainsFunc(usage(tx, b.Host).Devices, func(f model.FreeDevices) bool { return f.Account == i.Account }) {
		preferred = used // only if such a device is free; otherwise the loop below would scan all devices in vain
	}

	for _, need := range i.Devices {
		var first, others []model.DeviceRef
		for d := range free {
			if !d.Pool().Serves(i.Account, need) {
				continue
			}
			if !preferred(d) {
				others = append(others, d.DeviceRef)
			} else if first = append(first, d.DeviceRef); len(first) == need.Count {
				break
			}
		}

		if len(first)+len(others) < need.Count { // not expected: the scheduler counted the devices in this transaction
			return fmt.Errorf("boot %s: host %s has too few free devices of the class %s", b.ID, b.Host, need.Class)
		}
		b.Devices = append(b.Devices, append(first, others...)[:need.Count]...)
	}
	return nil
}

// holdDevices marks the devices of the guest b as taken by it. It also updates u, the host's usage, which the caller
// must store.
func holdDevices(tx *store.Tx, b *model.Boot, u *model.HostUsage) error {
	if len(b.Devices) == 0 {
		return nil
	}
	_, memory := b.Shared()
	if b.LocksMemory() {
		u.LockedMiB += memory
	}

	u.Devices = slices.Clone(u.Devices)
	for _, ref := range b.Devices {
		d := store.Devices.Get(tx, model.DeviceID(b.Host, ref.Name))
		if d == nil { // a guest that was adopted while already running may use a device that is not in the inventory
			continue
		}
		if n := poolIndex(u.Devices, d); d.Idle() && n >= 0 {
			u.Devices[n].Count--
			if u.Devices[n].Count == 0 {
				u.Devices = slices.Delete(u.Devices, n, n+1)
			}
		}
		if err := store.Devices.Put(tx, heldBy(d, b)); err != nil {
			return err
		}
	}
	return nil
}

// heldBy returns a copy of a device's row with a boot as its holder.
func heldBy(d *model.Device, b *model.Boot) *model.Device {
	next := *d
	next.Holder, next.UsedBy = holderOf(b), b.Account
	if d.Grant != "" {
		next.Keeper = b.Instance
	}
	return &next
}

// holderOf returns the value that identifies a boot as a device's holder: its instance, and its sequence number
// (epoch).
func holderOf(b *model.Boot) model.DeviceHolder {
	return model.DeviceHolder{Instance: b.Instance, Epoch: b.Epoch}
}

// holdsDevices reports whether b, one run of an instance's guest, still has any device assigned to it. While it does,
// its row is kept, so that its host is still told to end the guest. Only the host's confirmation frees the devices.
func holdsDevices(r store.Reader, b *model.Boot) bool {
	return slices.ContainsFunc(b.Devices, func(ref model.DeviceRef) bool {
		d := store.Devices.Get(r, model.DeviceID(b.Host, ref.Name))
		return d != nil && d.Holder == holderOf(b)
	})
}

// instanceHoldsDevices reports whether devices are still assigned to any current or earlier guest of an instance.
func instanceHoldsDevices(r store.Reader, instance string) bool {
	for b := range store.BootsByInstance.All(r, instance) {
		if holdsDevices(r, b) {
			return true
		}
	}
	return false
}

// devicesTakenByOther reports whether another guest has one of the devices of the guest b, in which case b must not be
// restarted. That happens only after the cluster's database was restored from a backup.
func devicesTakenByOther(r store.Reader, b *model.Boot) bool {
	return slices.ContainsFunc(b.Devices, func(ref model.DeviceRef) bool {
		d := store.Devices.Get(r, model.DeviceID(b.Host, ref.Name))
		return d != nil && (d.Holder != holderOf(b) || StrayWith(r, d) != nil)
	})
}

// inheritDevices passes the devices of old, a guest that has ended, to b, the guest that restarts the same instance.
func inheritDevices(tx *store.Tx, old, b *model.Boot) error {
	b.Devices = old.Devices
	for _, ref := range b.Devices {
		if d := store.Devices.Get(tx, model.DeviceID(b.Host, ref.Name)); d != nil {
			if err := store.Devices.Put(tx, heldBy(d, b)); err != nil {
				return err
			}
		}
	}
	return nil
}

// confirmsEnd reports whether a host's report st proves that h, the guest that has a device, is gone. The proof is a
// report that h has ended, or that a later guest (higher Epoch) of the same instance runs or has been cleaned up. The
// latter counts because a host ends the older guest first, and then no longer reports on it.
func confirmsEnd(st BootReport, h model.DeviceHolder) bool {
	switch {
	case h.Instance != st.Instance || h.Epoch > st.Epoch:
		return false
	case h.Epoch == st.Epoch:
		return st.Phase >= model.PhaseEnded
	}
	return st.Phase == model.PhaseRunning || st.Phase == model.PhaseReleased
}

// releaseDevices frees the devices whose guests are gone according to a host's report. Nothing else frees a device.
func releaseDevices(tx *store.Tx, host string, st BootReport) error {
	freed := false
	for d := range DevicesOf(tx, host) {
		if !confirmsEnd(st, d.Holder) {
			continue
		}
		next := *d
		next.Holder, freed = model.DeviceHolder{}, true
		if err := store.Devices.Put(tx, &next); err != nil {
			return err
		}
	}

	if !freed {
		return nil
	}
	return recountDevices(tx, host)
}

// updateStrayDevices marks the devices of a stray guest as used by its account, and recounts the host's free devices.
// Call it after writing or deleting the stray guest's row.
func updateStrayDevices(tx *store.Tx, s *model.Stray) error {
	if len(s.Devices) == 0 {
		return nil
	}

	for _, name := range s.Devices {
		d := store.Devices.Get(tx, model.DeviceID(s.Host, name))
		if d == nil || d.UsedBy == s.Account || (!s.Holds() && d.UsedBy != "") {
			continue
		}
		next := *d
		next.UsedBy = s.Account
		if err := store.Devices.Put(tx, &next); err != nil {
			return err
		}
	}
	return recountDevices(tx, s.Host)
}

// DeviceOwner returns the instance that a device belongs to, or "". It is meant for a device that the operator has
// granted to one account. An instance requests such a device by naming it in a tag. It keeps the device even while
// stopped, until it is terminated or the tag no longer names the device.
func DeviceOwner(r store.Reader, d *model.Device) string {
	if d.Holder.Instance != "" {
		return d.Holder.Instance
	}

	i := store.Instances.Get(r, d.Keeper)
	if i == nil || i.Effective() == model.WantTerminated {
		return ""
	}

	recovering := i.Effective() == model.WantRunning && slices.Contains(i.Devices, model.DeviceNeed{Class: d.Class, Count: 1, Granted: true})
	if recovering || slices.Contains(model.DevicesInTag(i.Tags), d.Class) {
		return i.ID
	}
	return ""
}

// deviceNeedsOf derives an instance's device requirements from the devices of a guest that is being adopted while it
// runs. A device that is not in the inventory is required under a class that no device has, so that the instance is not
// restarted elsewhere without the device. When the user next starts the instance, the requirements come from its
// instance type and tags again.
func deviceNeedsOf(r store.Reader, b *model.Boot) (needs []model.DeviceNeed) {
	for _, ref := range b.Devices {
		need := model.DeviceNeed{Class: "(unknown)"}
		if d := store.Devices.Get(r, model.DeviceID(b.Host, ref.Name)); d != nil {
			need = model.DeviceNeed{Class: d.Class, Granted: d.Grant != ""}
		}
		n := slices.IndexFunc(needs, func(o model.DeviceNeed) bool { return o.Class == need.Class })
		if n < 0 {
			n, needs = len(needs), append(needs, need)
		}
		needs[n].Count++
	}
	return needs
}
