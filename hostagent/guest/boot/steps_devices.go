package boot

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// deviceStep runs a step that acts on a guest's network interface or disk, and updates the record, the guest's state
// that this host keeps on disk.
func (t *task) deviceStep(ctx context.Context, s Step) error {
	r, d := t.observed.Record, s.device()
	switch s.Op {
	case OpRecordDevice:
		r.put(d)
	case OpForgetDevice:
		if r.Resuming {
			r.setDeviceEvent(d, deviceUnplugged, t.at)
		}
		r.remove(d)
		delete(t.cacheFor(t.instance, t.want.GetEpoch()).fenced, d.id())
	case OpPlug:
		// An interface is plugged in with its link down, because its tap (the host's end of it) is not yet behind the
		// firewall.
		if _, nic := d.(NIC); nic {
			return t.setDeviceState(ctx, s, hypervisor.Down)
		}
		if err := t.setDeviceState(ctx, s, hypervisor.Up); err != nil {
			return err
		}
		r.setDeviceEvent(d, devicePlugged, t.at)
	case OpApplyShape:
		shape := t.Volumes.Shape(d.id())
		if err := t.Hypervisor.Plug(ctx, t.instance, s.Epoch, hypervisor.Disk{Serial: d.key(), Shape: shape}, hypervisor.Up); err != nil {
			return err
		}
		t.rememberShape(d.id(), shape)
		return nil
	case OpLinkUp:
		if err := t.setDeviceState(ctx, s, hypervisor.Up); err != nil {
			return err
		}
		r.setDeviceEvent(d, devicePlugged, t.at)
	case OpUnplug:
		// Save that the unplug has begun before asking the guest, because the request cannot be taken back. If the
		// device is attached again meanwhile, the unplug must complete before the device is plugged in again.
		p := r.unplugProgressOf(d)
		if p.Leaving.IsZero() {
			p.Leaving = t.at
		}
		p.Asked = t.at
		if s.Why != "" {
			t.recordInterfaceLost(s)
		}
		if err := t.save(); err != nil {
			return err
		}
		return t.setDeviceState(ctx, s, hypervisor.Gone)
	case OpForceDetach:
		// A disk is cut off by closing its file. An interface needs nothing here: an earlier step has set up the host's
		// network without it, which blocks its traffic.
		if _, disk := d.(Disk); disk {
			if err := t.setDeviceState(ctx, s, hypervisor.Down); err != nil {
				return err
			}
		}
		r.unplugProgressOf(d).Cut = t.at
		r.setDeviceEvent(d, deviceCutOff, t.at)
	case OpRecordStuck:
		r.unplugProgressOf(d).Stuck = t.at
		r.setDeviceEvent(d, deviceStuck, t.at)
		t.log().Warn("a guest has not released a detached device", "instance_id", t.instance, "boot", s.Epoch, "device", d.id())
	}
	return t.save()
}

// recordInterfaceLost records that a running guest has lost an interface because its tap was deleted.
func (t *task) recordInterfaceLost(s Step) {
	r := t.observed.Record
	for i := range r.NICs {
		if n := &r.NICs[i]; n.ID == s.NIC.ID && n.Lost.IsZero() {
			n.Lost = t.at
			r.setEvent(StepInterfaceLost, t.at, n.ID+": "+s.Why)
			t.log().Warn("a running guest lost an interface", "instance_id", t.instance, "boot", s.Epoch, "interface", n.ID, "why", s.Why)
		}
	}
}

// setDeviceState asks the hypervisor to bring the step's device to a state: plugged in and working (Up), plugged in but
// disconnected (Down), or unplugged (Gone).
func (t *task) setDeviceState(ctx context.Context, s Step, want hypervisor.DeviceState) error {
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

// disk makes sure that a volume is on this host, and returns its description for the hypervisor.
func (t *task) disk(ctx context.Context, d Disk) (hypervisor.Disk, error) {
	disk, err := t.Volumes.Volume(ctx, d.ID)
	disk.Serial, disk.Name, disk.Shape = d.key(), d.virtioName(), t.Volumes.Shape(d.ID)
	disk.Hotplugged = d.Hotplugged
	return disk, err
}

// rememberShape caches the shape (size and I/O limits) that was applied to a volume, so that it is not applied again.
func (t *task) rememberShape(volume string, shape hypervisor.Shape) {
	l := t.cacheFor(t.instance, t.want.GetEpoch())
	if l.shapes == nil {
		l.shapes = map[string]hypervisor.Shape{}
	}
	l.shapes[volume] = shape
}

// deferRetry postpones the next attempt for a device whose step failed, so that the device does not block the others.
// It returns false if the step or the error is not specific to a device.
func (t *task) deferRetry(s Step, err error) bool {
	switch s.Op {
	case OpPlug, OpLinkUp, OpUnplug, OpForceDetach, OpApplyShape, OpPlugUSB, OpUnplugUSB:
	default:
		return false
	}

	pause := t.observed.Limits.RetryInterval
	switch {
	case errors.Is(err, ErrNotYet):
		pause = t.observed.Limits.Poll
	case errors.Is(err, hypervisor.ErrUnavailable), errors.Is(err, hypervisor.ErrNoGuest), errors.Is(err, hypervisor.ErrEpoch),
		errors.Is(err, hypervisor.ErrState), errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return false
	default:
		t.log().Warn("a device change failed; will retry", "instance_id", t.instance, "boot", s.Epoch, "step", s.String(), "err", err)
	}

	l := t.cacheFor(t.instance, t.want.GetEpoch())
	if l.retryAt == nil {
		l.retryAt = map[string]time.Time{}
	}
	l.retryAt[cmp.Or(s.USB, s.device().id())] = t.now().Add(pause)
	return true
}
