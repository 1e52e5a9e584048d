package boot

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// deviceStep does a step on one of a boot's devices.
func (t *task) deviceStep(ctx context.Context, s Step) error {
	r, d := t.o.Record, s.device()
	switch s.Op {
	case OpRecordDevice:
		r.put(d)
	case OpForgetDevice:
		if r.Resuming {
			r.markDevice(d, deviceLetGo, t.at)
		}
		r.remove(d)
		delete(t.seen(t.instance, t.want.GetEpoch()).fenced, d.id())
	case OpPlug:
		if _, nic := d.(NIC); nic {
			return t.plug(ctx, s, hypervisor.Down)
		}
		if err := t.plug(ctx, s, hypervisor.Up); err != nil {
			return err
		}
		r.markDevice(d, devicePlugged, t.at)
	case OpShape:
		shape := t.Volumes.Shape(d.id())
		if err := t.Hypervisor.Plug(ctx, t.instance, s.Epoch, hypervisor.Disk{Serial: d.key(), Shape: shape}, hypervisor.Up); err != nil {
			return err
		}
		t.shaped(d.id(), shape)
		return nil
	case OpLink:
		if err := t.plug(ctx, s, hypervisor.Up); err != nil {
			return err
		}
		r.markDevice(d, devicePlugged, t.at)
	case OpUnplug:
		// Saved before the guest is asked: a device that is assigned again meanwhile has to
		// leave first.
		p := r.part(d)
		if p.Leaving.IsZero() {
			p.Leaving = t.at
		}
		p.Asked = t.at
		if s.Why != "" {
			t.lost(s)
		}
		if err := t.save(); err != nil {
			return err
		}
		return t.plug(ctx, s, hypervisor.Gone)
	case OpCut:
		if _, disk := d.(Disk); disk {
			if err := t.plug(ctx, s, hypervisor.Down); err != nil {
				return err
			}
		}
		r.part(d).Cut = t.at
		r.markDevice(d, deviceCut, t.at)
	case OpStuck:
		r.part(d).Stuck = t.at
		r.markDevice(d, deviceStuck, t.at)
		t.log().Warn("a guest has not released a detached device", "instance_id", t.instance, "boot", s.Epoch, "device", d.id())
	}
	return t.save()
}

// lost notes that a running guest is without an interface.
func (t *task) lost(s Step) {
	r := t.o.Record
	for i := range r.NICs {
		if n := &r.NICs[i]; n.ID == s.NIC.ID && n.Lost.IsZero() {
			n.Lost = t.at
			r.mark(StepLost, t.at, n.ID+": "+s.Why)
			t.log().Warn("a running guest lost an interface", "instance_id", t.instance, "boot", s.Epoch, "interface", n.ID, "why", s.Why)
		}
	}
}

// plug brings the guest's device to a state.
func (t *task) plug(ctx context.Context, s Step, want hypervisor.DeviceState) error {
	var d hypervisor.Device = s.NIC.forGuest()
	if s.Disk.ID != "" {
		disk := hypervisor.Disk{Serial: s.Disk.key()}
		if want == hypervisor.Up {
			var err error
			if disk, err = t.disk(ctx, s.Disk); err != nil {
				return err
			}
			if err := t.fence(ctx, s.Disk); err != nil {
				return err
			}
		}
		d = disk
	}
	return t.Hypervisor.Plug(ctx, t.instance, s.Epoch, d, want)
}

// disk sees to a volume, and says what the guest gets of it.
func (t *task) disk(ctx context.Context, d Disk) (hypervisor.Disk, error) {
	disk, err := t.Volumes.Volume(ctx, d.ID)
	disk.Serial, disk.Name, disk.Shape = d.key(), d.name(), t.Volumes.Shape(d.ID)
	disk.Hotplugged = d.Hotplugged
	return disk, err
}

// shaped notes what a guest has of a volume.
func (t *task) shaped(volume string, shape hypervisor.Shape) {
	l := t.seen(t.instance, t.want.GetEpoch())
	if l.shapes == nil {
		l.shapes = map[string]hypervisor.Shape{}
	}
	l.shapes[volume] = shape
}

// hold has a device left alone for a while whose step has failed, so that it holds up no other
// one. It reports false for what is no fault of the device.
func (t *task) hold(s Step, err error) bool {
	switch s.Op {
	case OpPlug, OpLink, OpUnplug, OpCut, OpShape, OpPlugUSB, OpUnplugUSB:
	default:
		return false
	}
	pause := t.o.Limits.Button
	switch {
	case errors.Is(err, ErrNotYet):
		pause = t.o.Limits.Poll
	case errors.Is(err, hypervisor.ErrUnavailable), errors.Is(err, hypervisor.ErrNoGuest), errors.Is(err, hypervisor.ErrEpoch),
		errors.Is(err, hypervisor.ErrState), errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return false
	default:
		t.log().Warn("a device change failed; will retry", "instance_id", t.instance, "boot", s.Epoch, "step", s.String(), "err", err)
	}
	l := t.seen(t.instance, t.want.GetEpoch())
	if l.held == nil {
		l.held = map[string]time.Time{}
	}
	l.held[cmp.Or(s.USB, s.device().id())] = t.now().Add(pause)
	return true
}
