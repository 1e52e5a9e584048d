package boot

import (
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// nicsKey names the set of interfaces that the network serves, in whatever order.
func nicsKey(want *agentpb.Boot) string {
	var ids []string
	for _, i := range want.GetInterfaces() {
		if Served(i) {
			ids = append(ids, i.GetId())
		}
	}
	slices.Sort(ids)
	return "nics " + strings.Join(ids, " ")
}

// Served reports whether an assigned interface is to have traffic: one that the guest is asked
// for has, until it is let go.
func Served(i *agentpb.Interface) bool { return i.GetDetach() != agentpb.Interface_FORCED }

// detachOf says how a device is to leave the guest. One that is not assigned at all is
// given up by the servers, and is only to be cleared away.
func detachOf(want *agentpb.Boot, id string) agentpb.Interface_Detach {
	for _, a := range assignedTo(want) {
		if a.id == id {
			return a.detach
		}
	}
	return agentpb.Interface_ASKED
}

// attachments says which of the assigned devices the guest has, and which of those that it
// is asked for it has no more.
func (o *Observed) attachments(want *agentpb.Boot) []*agentpb.AttachmentStatus {
	r := o.Record
	if r == nil || r.Ended != nil || r.Epoch != want.GetEpoch() {
		return nil
	}
	var out []*agentpb.AttachmentStatus
	for _, a := range assignedTo(want) {
		d, there := find(r.devices(), a.id)
		at := o.has(a.key)
		state := agentpb.AttachmentStatus_ATTACHED
		switch {
		case a.detach == agentpb.Interface_NO && there && d.parting().Leaving.IsZero() && r.Resumed && at == hypervisor.Up: // a link comes after its rules
		case a.detach != agentpb.Interface_NO && !there && at == hypervisor.Gone && o.Taps[a.id] == TapAbsent,
			a.detach == agentpb.Interface_FORCED && there && !d.parting().Cut.IsZero():
			state = agentpb.AttachmentStatus_DETACHED
		default:
			continue
		}
		out = append(out, &agentpb.AttachmentStatus{Id: a.attachment, State: state})
	}
	return out
}

// has says how far the guest has a device.
func (o *Observed) has(key string) hypervisor.DeviceState {
	if o.Guest == nil {
		return hypervisor.Gone
	}
	return max(o.Guest.NICs[key], o.Guest.Disks[key])
}

// recordDevice and forgetDevice are steps on the record's devices; they note in o that they are done.
func (o *Observed) recordDevice(d device) Step {
	r := *o.Record
	r.put(d)
	o.Record = &r
	return about(OpRecordDevice, r.Epoch, d)
}

func (o *Observed) forgetDevice(d device) Step {
	r := *o.Record
	r.remove(d)
	o.Record = &r
	return about(OpForgetDevice, r.Epoch, d)
}

// reassign gives a boot that has not run yet the devices that it is assigned now, in their
// order.
func (o *Observed) reassign(want *agentpb.Boot) []Step {
	wanted := newRecord(want, o.Now, o.TapName)
	if alike(o.Record.devices(), wanted.devices()) {
		return nil
	}
	var steps []Step
	if o.Guest != nil && o.Guest.State == hypervisor.Paused {
		steps = append(steps, Step{Op: OpDestroy, Epoch: o.Record.Epoch, Why: "its devices changed before it first ran"})
		*o = o.ended()
	}
	for _, d := range o.Record.devices() {
		if _, keep := find(wanted.devices(), d.id()); keep {
			continue
		}
		steps = append(steps, o.clearDevice(d)...)
	}
	steps = append(steps, enlistAll(o, wanted.NICs, func(r *Record) []NIC { return r.NICs })...)
	return append(steps, enlistAll(o, wanted.Disks, func(r *Record) []Disk { return r.Disks })...)
}

// enlistAll puts each device last, until all are in order.
func enlistAll[D device](o *Observed, wanted []D, have func(*Record) []D) []Step {
	var steps []Step
	for _, d := range wanted {
		if !alike(have(o.Record), wanted) {
			steps = append(steps, o.recordDevice(d))
		}
	}
	return steps
}

func alike[D device](a, b []D) bool {
	return slices.EqualFunc(a, b, func(a, b D) bool { return a.id() == b.id() })
}

// clearDevice clears away what the host has of a device that the guest does not have.
func (o *Observed) clearDevice(d device) []Step {
	var steps []Step
	if o.Taps[d.id()] != TapAbsent {
		steps = append(steps, about(OpDeleteTap, o.Record.Epoch, d))
	}
	return append(steps, o.forgetDevice(d))
}

// rewire plugs devices into a running guest and has it let go of others, until it has
// those that it is assigned. One that has to wait holds up no other.
func rewire(want *agentpb.Boot, o Observed) []Step {
	wanted := newRecord(want, o.Now, o.TapName).devices()
	had := o.Record.devices()
	var steps, waits []Step
	add := func(d device, do []Step) {
		if left := o.Held[d.id()].Sub(o.Now); left > 0 && len(do) > 0 && do[0].Op != OpWait {
			do = append([]Step{{Op: OpWait, After: left, Why: "before retrying " + d.id()}}, do...)
		}
		if len(do) > 0 && do[0].Op == OpWait {
			waits = abreast(waits, do)
		} else {
			steps = append(steps, do...)
		}
	}
	for _, d := range had {
		if _, keep := find(wanted, d.id()); !keep || !d.parting().Leaving.IsZero() {
			add(d, leave(&o, d, detachOf(want, d.id()) == agentpb.Interface_FORCED))
		}
	}
	for _, d := range wanted {
		have, there := find(had, d.id())
		if there && !have.parting().Leaving.IsZero() {
			continue // it is plugged again when it has left
		}
		if !there && slices.ContainsFunc(o.Record.Disks, func(other Disk) bool { return other.key() == d.key() }) {
			continue // another CD must leave the drive first
		}
		if !there {
			steps = append(steps, o.recordDevice(d))
		}
		switch d := d.(type) {
		case NIC:
			add(d, join(&o, d))
		case Disk:
			switch {
			case o.has(d.key()) == hypervisor.Gone:
				add(d, []Step{about(OpPlug, o.Record.Epoch, d)})
			case o.Shapeless[d.ID] && !d.isCD():
				add(d, []Step{about(OpShape, o.Record.Epoch, d)})
			}
		}
	}
	if root := (Disk{ID: want.GetRootVolume(), Device: want.GetRootDevice()}); o.Shapeless[root.ID] {
		add(root, []Step{about(OpShape, o.Record.Epoch, root)})
	}
	return abreast(steps, waits)
}

// join gives a running guest an interface. It sees the link when the tap is where its
// packets are filtered, and not before.
func join(o *Observed, n NIC) []Step {
	epoch := o.Record.Epoch
	at, tap := o.has(n.MAC), o.Taps[n.ID]
	step := func(op Op) Step { return Step{Op: op, Epoch: epoch, NIC: n} }
	var steps []Step
	switch {
	case at == hypervisor.Up && tap == TapAttached:
		return nil
	case at != hypervisor.Gone && tap == TapAbsent: // somebody deleted the tap that it has open
		lost := step(OpUnplug)
		lost.Why = lostTap
		return []Step{lost}
	case at == hypervisor.Gone && tap == TapAttached: // of an agent that died, or a guest that let go unasked
		steps, tap = append(steps, step(OpDeleteTap)), TapAbsent
	}
	if tap == TapAbsent {
		steps, tap = append(steps, step(OpTap)), TapInHost
	}
	if at == hypervisor.Gone {
		steps = append(steps, step(OpPlug))
	}
	if tap == TapInHost {
		if !o.NetworkReady {
			steps, o.NetworkReady = append(steps, Step{Op: OpNetwork, Epoch: epoch}), true
		}
		steps = append(steps, step(OpAttach))
	}
	if at == hypervisor.Up { // somebody had moved the tap
		return steps
	}
	return append(steps, step(OpLink))
}

const lostTap = "its tap was deleted"

// impaired says what a running guest lacks of the host, and what to do; empty if nothing.
func (r *Record) impaired() string {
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

// leave has a running guest let go of a device. One that is taken by force is given up soon:
// the network serves the interface no more, or the volume's file is closed, and what the guest
// has of it leads nowhere.
func leave(o *Observed, d device, force bool) []Step {
	epoch, p := o.Record.Epoch, d.parting()
	after := o.clearDevice(d) // the tap goes last: QEMU has it open
	if o.has(d.key()) == hypervisor.Gone {
		return after
	}
	wait := Step{Op: OpWait, After: o.Limits.Poll, Why: "for the guest to release " + d.id()}
	again := o.Limits.Button
	if !p.Leaving.IsZero() && o.Now.Sub(p.Leaving) >= o.Limits.Unplug { // overdue
		wait.Why += fmt.Sprintf(": not released within %v", o.Limits.Unplug)
		wait.After, again = o.Limits.Button, o.Limits.Unplug
		if p.Stuck.IsZero() {
			return append([]Step{about(OpStuck, epoch, d), wait}, after...)
		}
	}
	if p.Leaving.IsZero() || o.Now.Sub(p.Asked) >= again {
		return append([]Step{about(OpUnplug, epoch, d), wait}, after...)
	}
	if force && p.Cut.IsZero() && o.Now.Sub(p.Leaving) >= o.Limits.Force {
		var cut []Step
		if _, nic := d.(NIC); nic && !o.NetworkReady {
			cut, o.NetworkReady = append(cut, Step{Op: OpNetwork, Epoch: epoch}), true
		}
		return append(append(cut, about(OpCut, epoch, d), wait), after...)
	}
	return append([]Step{wait}, after...)
}

// abreast puts one plan before another, so that what only waits holds up nothing.
func abreast(a, b []Step) []Step {
	waits := func(s []Step) bool { return len(s) > 0 && s[0].Op == OpWait }
	switch {
	case len(a) == 0:
		return b
	case waits(a) && len(b) > 0 && (!waits(b) || b[0].After < a[0].After):
		return append(slices.Clone(b), a...)
	}
	return append(slices.Clone(a), b...)
}
