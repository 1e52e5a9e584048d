package boot

import (
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// nicsKey returns a string that identifies the set of network interfaces that should carry traffic. When it changes,
// the host's network must be set up again. want is the assignment: the state that the control plane wants the guest to
// have.
func nicsKey(want *agentpb.Boot) string {
	var ids []string
	for _, i := range want.GetInterfaces() {
		if CarriesTraffic(i) {
			ids = append(ids, i.GetId())
		}
	}
	slices.Sort(ids)
	return "nics " + strings.Join(ids, " ")
}

// CarriesTraffic reports whether an assigned interface should carry traffic. An interface that is being detached
// normally keeps its traffic until the guest releases it. Only a forced detach cuts it off earlier.
func CarriesTraffic(i *agentpb.Interface) bool { return i.GetDetach() != agentpb.Interface_FORCED }

// detachOf returns whether the assignment detaches a device, and whether by force. A device that is missing from the
// assignment counts as a normal detach: the control plane has forgotten it, and only the cleanup remains.
func detachOf(want *agentpb.Boot, id string) agentpb.Interface_Detach {
	for _, a := range assignedDevices(want) {
		if a.id == id {
			return a.detach
		}
	}
	return agentpb.Interface_ASKED
}

// attachments returns the status of each assigned device whose attach or detach is complete. Devices in transition are
// omitted.
func (o *Observed) attachments(want *agentpb.Boot) []*agentpb.AttachmentStatus {
	r := o.Record
	if r == nil || r.Ended != nil || r.Epoch != want.GetEpoch() {
		return nil
	}

	var out []*agentpb.AttachmentStatus
	for _, a := range assignedDevices(want) {
		d, there := find(r.devices(), a.id)
		at := o.deviceState(a.key)
		state := agentpb.AttachmentStatus_ATTACHED
		switch {
		// Attached: the guest runs, and the device works and is not being unplugged.
		case a.detach == agentpb.Interface_NO && there && d.unplugProgress().Leaving.IsZero() && r.Resumed && at == hypervisor.Up:
		case a.detach != agentpb.Interface_NO && !there && at == hypervisor.Gone && o.Taps[a.id] == TapAbsent,
			a.detach == agentpb.Interface_FORCED && there && !d.unplugProgress().Cut.IsZero():
			state = agentpb.AttachmentStatus_DETACHED
		default:
			continue
		}
		out = append(out, &agentpb.AttachmentStatus{Id: a.attachment, State: state})
	}

	return out
}

// deviceState returns the state of a device in the guest. The key is an interface's MAC address or a disk's serial
// number.
func (o *Observed) deviceState(key string) hypervisor.DeviceState {
	if o.Guest == nil {
		return hypervisor.Gone
	}
	return max(o.Guest.NICs[key], o.Guest.Disks[key])
}

// recordDevice returns the step that adds a device to the record, which is the guest's state on this host's disk. It
// also updates o to the state after that step.
func (o *Observed) recordDevice(d device) Step {
	r := *o.Record
	r.put(d)
	o.Record = &r
	return stepFor(OpRecordDevice, r.Epoch, d)
}

// forgetDevice returns the step that removes a device from the record, and updates o to the state after that step.
func (o *Observed) forgetDevice(d device) Step {
	r := *o.Record
	r.remove(d)
	o.Record = &r
	return stepFor(OpForgetDevice, r.Epoch, d)
}

// syncDevices makes the record's devices match the assignment, including their order, for a guest that has not run yet.
// A guest that was already started paused is destroyed, so that it starts again with the new devices.
func (o *Observed) syncDevices(want *agentpb.Boot) []Step {
	wanted := newRecord(want, o.Now, o.TapName)
	if sameDevices(o.Record.devices(), wanted.devices()) {
		return nil
	}

	var steps []Step
	if o.Guest != nil && o.Guest.State == hypervisor.Paused {
		steps = append(steps, Step{Op: OpDestroy, Epoch: o.Record.Epoch, Why: "its devices changed before it first ran"})
		*o = o.withGuestEnded()
	}

	for _, d := range o.Record.devices() {
		if _, keep := find(wanted.devices(), d.id()); keep {
			continue
		}
		steps = append(steps, o.cleanUpDevice(d)...)
	}

	steps = append(steps, recordInOrder(o, wanted.NICs, func(r *Record) []NIC { return r.NICs })...)
	return append(steps, recordInOrder(o, wanted.Disks, func(r *Record) []Disk { return r.Disks })...)
}

// recordInOrder returns the steps that make the record's list of devices, which have returns, equal to wanted.
// Recording a device puts it at the end of the list, so recording each in turn also corrects the order.
func recordInOrder[D device](o *Observed, wanted []D, have func(*Record) []D) []Step {
	var steps []Step
	for _, d := range wanted {
		if !sameDevices(have(o.Record), wanted) {
			steps = append(steps, o.recordDevice(d))
		}
	}
	return steps
}

// sameDevices reports whether two lists have the same device IDs in the same order.
func sameDevices[D device](a, b []D) bool {
	return slices.EqualFunc(a, b, func(a, b D) bool { return a.id() == b.id() })
}

// cleanUpDevice returns the steps for a device that has left the guest: they delete its tap (the host's end of a
// network interface), if it has one, and its entry in the record.
func (o *Observed) cleanUpDevice(d device) []Step {
	var steps []Step
	if o.Taps[d.id()] != TapAbsent {
		steps = append(steps, stepFor(OpDeleteTap, o.Record.Epoch, d))
	}
	return append(steps, o.forgetDevice(d))
}

// planHotplug returns the steps that plug and unplug devices until a running guest has exactly its assigned devices. A
// device that has to wait does not delay the others.
func planHotplug(want *agentpb.Boot, o Observed) []Step {
	wanted := newRecord(want, o.Now, o.TapName).devices()
	had := o.Record.devices()

	var steps, waits []Step
	add := func(d device, do []Step) {
		if left := o.RetryAt[d.id()].Sub(o.Now); left > 0 && len(do) > 0 && do[0].Op != OpWait {
			do = append([]Step{{Op: OpWait, After: left, Why: "before retrying " + d.id()}}, do...)
		}
		if len(do) > 0 && do[0].Op == OpWait {
			waits = mergePlans(waits, do)
		} else {
			steps = append(steps, do...)
		}
	}

	// Unplug the devices that are no longer wanted. An unplug that has begun always runs to completion.
	for _, d := range had {
		if _, keep := find(wanted, d.id()); !keep || !d.unplugProgress().Leaving.IsZero() {
			add(d, planUnplug(&o, d, detachOf(want, d.id()) == agentpb.Interface_FORCED))
		}
	}

	// Plug in the missing devices, and apply changed sizes and I/O limits.
	for _, d := range wanted {
		have, there := find(had, d.id())
		if there && !have.unplugProgress().Leaving.IsZero() {
			continue // it is plugged in again after its unplug completes
		}
		if !there && slices.ContainsFunc(o.Record.Disks, func(other Disk) bool { return other.key() == d.key() }) {
			continue // another CD must leave the drive first
		}
		if !there {
			steps = append(steps, o.recordDevice(d))
		}

		switch d := d.(type) {
		case NIC:
			add(d, planPlugNIC(&o, d))
		case Disk:
			switch {
			case o.deviceState(d.key()) == hypervisor.Gone:
				add(d, []Step{stepFor(OpPlug, o.Record.Epoch, d)})
			case o.NeedsShape[d.ID] && !d.isCD():
				add(d, []Step{stepFor(OpApplyShape, o.Record.Epoch, d)})
			}
		}
	}

	if root := (Disk{ID: want.GetRootVolume(), Device: want.GetRootDevice()}); o.NeedsShape[root.ID] {
		add(root, []Step{stepFor(OpApplyShape, o.Record.Epoch, root)})
	}

	return mergePlans(steps, waits)
}

// planPlugNIC returns the steps that hot-plug a network interface into a running guest. The guest sees the link come up
// only after the tap is in its VPC's network namespace, where the firewall filters its packets.
func planPlugNIC(o *Observed, n NIC) []Step {
	epoch := o.Record.Epoch
	at, tap := o.deviceState(n.MAC), o.Taps[n.ID]
	step := func(op Op) Step { return Step{Op: op, Epoch: epoch, NIC: n} }

	var steps []Step
	switch {
	case at == hypervisor.Up && tap == TapAttached:
		return nil
	// Someone deleted the tap, and QEMU cannot open a replacement without a new hot plug.
	case at != hypervisor.Gone && tap == TapAbsent:
		lost := step(OpUnplug)
		lost.Why = reasonTapDeleted
		return []Step{lost}
	// The tap was left behind by an agent that crashed, or by a guest that ejected the device. It is recreated, because
	// QEMU can open a tap only in the host's network namespace.
	case at == hypervisor.Gone && tap == TapAttached:
		steps, tap = append(steps, step(OpDeleteTap)), TapAbsent
	}

	if tap == TapAbsent {
		steps, tap = append(steps, step(OpCreateTap)), TapInHost
	}
	if at == hypervisor.Gone {
		steps = append(steps, step(OpPlug))
	}

	if tap == TapInHost {
		if !o.NetworkReady {
			steps, o.NetworkReady = append(steps, Step{Op: OpApplyNetwork, Epoch: epoch}), true
		}
		steps = append(steps, step(OpAttachTap))
	}

	if at == hypervisor.Up { // the tap had only been moved out of its VPC, and the guest's link stayed up
		return steps
	}
	return append(steps, step(OpLinkUp))
}

// reasonTapDeleted is the reason for unplugging an interface that must be plugged in again with a new tap.
const reasonTapDeleted = "its tap was deleted"

// impairment returns a message for the user if a running guest has lost an interface's tap, or else "".
func (r *Record) impairment() string {
	if r.Ended != nil {
		return ""
	}
	for _, n := range r.NICs {
		if !n.Lost.IsZero() {
			return fmt.Sprintf("%s has no network: its link %s on the host was deleted, and the guest has not released the old device yet; "+
				"if this persists, reboot the instance", n.ID, n.Tap)
		}
	}
	return ""
}

// planUnplug returns the steps that remove a device from a running guest. A hot unplug needs the guest's cooperation,
// so the request is repeated until the guest releases the device. With force, the device is cut off after a short wait:
// the interface's traffic is blocked, or the volume's file is closed. The guest may then still list the device, but
// cannot use it.
func planUnplug(o *Observed, d device, force bool) []Step {
	epoch, p := o.Record.Epoch, d.unplugProgress()
	after := o.cleanUpDevice(d) // the tap is deleted last, because QEMU has it open
	if o.deviceState(d.key()) == hypervisor.Gone {
		return after
	}

	wait := Step{Op: OpWait, After: o.Limits.Poll, Why: "for the guest to release " + d.id()}
	again := o.Limits.RetryInterval
	// The guest is overdue: record that once, and ask less often.
	if !p.Leaving.IsZero() && o.Now.Sub(p.Leaving) >= o.Limits.Unplug {
		wait.Why += fmt.Sprintf(": not released within %v", o.Limits.Unplug)
		wait.After, again = o.Limits.RetryInterval, o.Limits.Unplug
		if p.Stuck.IsZero() {
			return append([]Step{stepFor(OpRecordStuck, epoch, d), wait}, after...)
		}
	}

	if p.Leaving.IsZero() || o.Now.Sub(p.Asked) >= again {
		return append([]Step{stepFor(OpUnplug, epoch, d), wait}, after...)
	}

	if force && p.Cut.IsZero() && o.Now.Sub(p.Leaving) >= o.Limits.ForceDetach {
		var cut []Step
		if _, nic := d.(NIC); nic && !o.NetworkReady {
			cut, o.NetworkReady = append(cut, Step{Op: OpApplyNetwork, Epoch: epoch}), true
		}
		return append(append(cut, stepFor(OpForceDetach, epoch, d), wait), after...)
	}

	return append([]Step{wait}, after...)
}

// mergePlans concatenates two independent plans. Only the first step of a plan is run, so b goes first if a begins with
// a wait and b can proceed sooner.
func mergePlans(a, b []Step) []Step {
	waits := func(s []Step) bool { return len(s) > 0 && s[0].Op == OpWait }
	switch {
	case len(a) == 0:
		return b
	case waits(a) && len(b) > 0 && (!waits(b) || b[0].After < a[0].After):
		return append(slices.Clone(b), a...)
	}
	return append(slices.Clone(a), b...)
}
