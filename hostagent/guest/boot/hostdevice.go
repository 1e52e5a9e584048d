package boot

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/micacloud/mica/hostagent/host/hostdev"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// The steps that reconnect a running guest's USB device. A USB device gets a new bus address whenever it is reset or
// plugged in again.
const (
	OpUnplugUSB Op = "unplug-usb" // remove the device at its old address from the guest
	OpPlugUSB   Op = "plug-usb"   // give the guest the device at its current address
)

// The names of the events that are added to a guest's timeline, the history that is reported with its status.
const (
	StepUSBLost    = "usb-disconnected" // added by OpUnplugUSB
	StepUSBPlugged = "usb-reconnected"  // added by OpPlugUSB
)

// maxDeviceDelays is how many times a guest's start is postponed for an unavailable host device before it fails. The
// pauses add up to about a minute, which a USB device may need to appear after the host boots.
const maxDeviceDelays = 5

var (
	errDeviceTaken = errors.New("is in use by another guest")
	errHasDevices  = errors.New("the guest has host devices, whose state cannot be saved or moved")
)

// deviceClaims reserves host devices (physical hardware that is passed through to a guest) for the guests that this
// process is starting. The hypervisor does not list these guests yet.
type deviceClaims struct {
	mu       sync.Mutex
	byDevice map[string]string // the instance, by device ID
}

// claim reserves the device id for an instance. overlaps lists the IDs of the devices that cannot be given to another
// guest at the same time, including id. claim returns false if another instance has reserved one of them.
func (s *deviceClaims) claim(instance, id string, overlaps []string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.ContainsFunc(overlaps, func(id string) bool { return s.byDevice[id] != "" && s.byDevice[id] != instance }) {
		return false
	}
	if s.byDevice == nil {
		s.byDevice = map[string]string{}
	}
	s.byDevice[id] = instance
	return true
}

// release ends all reservations of an instance.
func (s *deviceClaims) release(instance string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, holder := range s.byDevice {
		if holder == instance {
			delete(s.byDevice, id)
		}
	}
}

// launchWithDevices starts a guest, paused, with the host devices that are assigned to it, if any.
//
// A device is claimed before the hypervisor is asked whether another guest has it, and stays claimed until the
// hypervisor lists the new guest. Two simultaneous starts therefore cannot both find it free.
func (t *task) launchWithDevices(ctx context.Context, spec hypervisor.Spec) error {
	if len(t.want.GetDevices()) == 0 {
		return t.launch(ctx, spec)
	}

	defer t.deviceClaims.release(t.instance)
	for _, want := range t.want.GetDevices() {
		d, err := t.claimDevice(ctx, want)
		if err != nil {
			return t.deviceUnavailable(want, err)
		}
		spec.HostDevices = append(spec.HostDevices, d)
	}

	return t.Hypervisor.Start(ctx, spec) // a guest with host devices is never restored from saved memory
}

// claimDevice finds the hardware that want describes, checks that neither the host nor another guest uses it, and
// reserves it for this task's instance.
func (t *task) claimDevice(ctx context.Context, want *agentpb.BootDevice) (hypervisor.HostDevice, error) {
	if t.Devices == nil {
		return hypervisor.HostDevice{}, hostdev.ErrMissing
	}

	d, overlaps, err := hostdev.Find(t.Devices, want)
	if err != nil {
		return d, err
	}
	if !t.deviceClaims.claim(t.instance, d.ID, overlaps) {
		return d, errDeviceTaken
	}

	guests, err := t.Hypervisor.Observe(ctx, "")
	for _, g := range guests {
		for _, has := range g.HostDevices {
			if g.Instance != t.instance && slices.Contains(overlaps, has.ID) {
				return d, fmt.Errorf("%w: %s has %s", errDeviceTaken, g.Instance, has.ID)
			}
		}
	}
	return d, err
}

// deviceUnavailable turns an error of claimDevice into a temporary error, or into a permanent failure after
// maxDeviceDelays attempts. The instance's user sees the result. The original error can name the host's mounts and
// other accounts' instances, so it is only logged.
func (t *task) deviceUnavailable(want *agentpb.BootDevice, err error) error {
	reasons := []error{hostdev.ErrMissing, hostdev.ErrReplaced, hostdev.ErrRefused, errDeviceTaken}
	at := slices.IndexFunc(reasons, func(reason error) bool { return errors.Is(err, reason) })
	if at < 0 {
		return err
	}

	t.log().Warn("a guest cannot have a host device", "instance_id", t.instance, "boot", t.want.GetEpoch(), "device", want.GetId(), "why", err)
	message := fmt.Sprintf("the %s device %s %v", want.GetKind(), want.GetId(), reasons[at])
	if t.observed.Record.Delays < maxDeviceDelays {
		return fmt.Errorf("%w: %s", hypervisor.ErrTransient, message)
	}
	return &Failure{Code: "Server.InsufficientInstanceCapacity", Message: message + "; ask the operator to check `mica host device ls`"}
}

// observeUSB looks up the current addresses of a running guest's USB devices. It skips a device whose lookup fails, so
// that the error does not keep the guest from being stopped.
func (e *Executor) observeUSB(want *agentpb.Boot, o *Observed) {
	if e.Devices == nil || o.Guest == nil || o.Guest.State != hypervisor.Running {
		return
	}

	for _, d := range want.GetDevices() {
		if d.GetKind() != hostdev.USB {
			continue
		}
		addresses, err := e.Devices.USBAddresses(d.GetId())
		if err != nil {
			e.log().Warn("cannot look up a guest's USB device", "instance_id", want.GetInstanceId(), "device", d.GetId(), "err", err)
			continue
		}
		if o.USB == nil {
			o.USB = map[string][]hypervisor.USBAddress{}
		}
		o.USB[d.GetId()] = addresses
	}
}

// planUSBReconnect returns the steps that give a running guest its USB devices again after they were reset or
// reconnected. libvirt, which manages the guests, does not do that by itself.
func planUSBReconnect(o Observed) []Step {
	var steps []Step
	for _, has := range o.Guest.HostDevices {
		addresses, isUSB := o.USB[has.ID]
		if !isUSB || slices.Contains(addresses, has.USB) {
			continue
		}

		var do []Step
		if has.USB != (hypervisor.USBAddress{}) {
			do = append(do, Step{Op: OpUnplugUSB, Epoch: o.Record.Epoch, USB: has.ID})
		}
		if len(addresses) > 0 {
			do = append(do, Step{Op: OpPlugUSB, Epoch: o.Record.Epoch, USB: has.ID})
		}
		if left := o.RetryAt[has.ID].Sub(o.Now); left > 0 && len(do) > 0 {
			do = append([]Step{{Op: OpWait, After: left, Why: "before retrying " + has.ID}}, do...)
		}
		steps = mergePlans(steps, do)
	}
	return steps
}

// usbStep runs OpUnplugUSB or OpPlugUSB. A reconnected device gets the same checks as at a guest's start, because the
// host may have mounted a file system on it in the meantime.
func (t *task) usbStep(ctx context.Context, s Step) (err error) {
	d, state, moment := hypervisor.HostDevice{ID: s.USB}, hypervisor.Gone, StepUSBLost
	if s.Op == OpPlugUSB {
		defer t.deviceClaims.release(t.instance)
		at := slices.IndexFunc(t.want.GetDevices(), func(d *agentpb.BootDevice) bool { return d.GetId() == s.USB })
		if d, err = t.claimDevice(ctx, t.want.GetDevices()[at]); err != nil {
			return fmt.Errorf("the USB device %s: %w", s.USB, err)
		}
		state, moment = hypervisor.Up, StepUSBPlugged
	}

	if err := t.Hypervisor.Plug(ctx, t.instance, s.Epoch, d, state); err != nil {
		return err
	}
	t.log().Info("a guest's USB device changed", "instance_id", t.instance, "boot", s.Epoch, "device", s.USB, "change", moment)
	t.observed.Record.setEvent(moment, t.at, s.USB)
	return t.save()
}
