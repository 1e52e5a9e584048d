package sim

import (
	"cmp"
	"errors"
	"slices"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// hostDevicesOf returns the host's devices that are passed through to a guest at its start. The simulation does not
// stop two guests from having the same device, so that tests notice if the calling code assigns a device twice.
func hostDevicesOf(spec hypervisor.Spec) []hypervisor.AssignedDevice {
	var out []hypervisor.AssignedDevice
	for _, d := range spec.HostDevices {
		out = append(out, hypervisor.AssignedDevice{ID: d.ID, USB: d.USB})
	}
	slices.SortFunc(out, func(a, b hypervisor.AssignedDevice) int { return cmp.Compare(a.ID, b.ID) })
	return out
}

// plugUSB connects or disconnects a USB device that the guest started with; the caller holds mu.
func (h *Hypervisor) plugUSB(g *guest, d hypervisor.HostDevice, want hypervisor.DeviceState) error {
	at := slices.IndexFunc(g.Guest.HostDevices, func(has hypervisor.AssignedDevice) bool { return has.ID == d.ID })
	if at < 0 {
		return errors.New("the guest did not start with the device")
	}

	has := &g.Guest.HostDevices[at]
	if want == hypervisor.Gone {
		has.USB = hypervisor.USBAddress{}
	} else if has.USB == (hypervisor.USBAddress{}) {
		has.USB = d.USB
	}
	h.save(g)
	h.report(g.Guest.Instance, "device "+d.ID+" "+want.String())
	return nil
}
