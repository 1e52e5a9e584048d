package libvirt

import (
	"slices"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

const (
	xhci = "qemu-xhci" // QEMU's model of a USB 3 controller
	// usbPorts is the number of ports on the controller, and QEMU's maximum. With fewer, libvirt would add a hub to a
	// guest with many devices.
	usbPorts = 15
)

// addUSBController replaces the domain's USB controller, which is "none" by default, with a USB 3 (xHCI) controller. It
// is idempotent.
func addUSBController(d *libvirtxml.Domain) {
	at := slices.IndexFunc(d.Devices.Controllers, func(c libvirtxml.DomainController) bool { return c.Type == "usb" })
	d.Devices.Controllers[at] = libvirtxml.DomainController{
		Type: "usb", Model: xhci, USB: &libvirtxml.DomainControllerUSB{Port: new(uint(usbPorts))},
	}
}

// addTablet adds a pointing device with absolute coordinates to a guest with a screen. The default PS/2 mouse reports
// only movements, so the guest's pointer would drift away from the user's pointer in the VNC viewer. An arm64 guest
// also gets a USB keyboard, because it has no PS/2 keyboard.
func addTablet(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.Tablet || !spec.VNC {
		return
	}
	addUSBController(d)
	d.Devices.Inputs = append(d.Devices.Inputs, libvirtxml.DomainInput{Type: "tablet", Bus: "usb"})
	if spec.ARM64() {
		d.Devices.Inputs = append(d.Devices.Inputs, libvirtxml.DomainInput{Type: "keyboard", Bus: "usb"})
	}
}

// usbInputs returns the USB tablet and keyboard of a guest's previous definition, with their addresses.
func usbInputs(theirs *libvirtxml.DomainDeviceList) (out []libvirtxml.DomainInput) {
	for _, i := range theirs.Inputs {
		if i.Bus == "usb" && (i.Type == "tablet" || i.Type == "keyboard") {
			out = append(out, libvirtxml.DomainInput{Type: i.Type, Bus: i.Bus, Address: i.Address})
		}
	}
	return out
}
