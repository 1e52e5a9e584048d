package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// addDisplay adds a graphics card and a VNC server, if the spec asks for them. The server never listens on a TCP port.
// It uses a Unix socket in libvirt's private directory for the guest, and libvirt sets the socket's path and
// permissions. If QEMU was built without VNC, Driver.Start has already cleared spec.VNC.
func addDisplay(d *libvirtxml.Domain, spec hypervisor.Spec) {
	d.Devices.Videos = []libvirtxml.DomainVideo{{Model: libvirtxml.DomainVideoModel{Type: "none"}}}
	if !spec.VNC {
		return
	}

	d.Devices.Videos[0].Model = libvirtxml.DomainVideoModel{Type: "vga"}
	if spec.ARM64() {
		d.Devices.Videos[0].Model.Type = "virtio"
	}
	d.Devices.Graphics = []libvirtxml.DomainGraphic{{VNC: &libvirtxml.DomainGraphicVNC{
		Listeners: []libvirtxml.DomainGraphicListener{{Socket: &libvirtxml.DomainGraphicListenerSocket{}}},
	}}}
}

// vncSocketOf returns the VNC socket from the definition of a running guest, or "" if the guest has no screen.
func vncSocketOf(definition string) string {
	var d libvirtxml.Domain
	if err := d.Unmarshal(definition); err != nil || d.Devices == nil {
		return ""
	}

	for _, g := range d.Devices.Graphics {
		if g.VNC == nil {
			continue
		}
		for _, l := range g.VNC.Listeners {
			if l.Socket != nil {
				return l.Socket.Socket
			}
		}
	}
	return ""
}

// hasVNC reports whether VNC is listed in capabilities, libvirt's XML about the devices that this host's QEMU supports.
func hasVNC(capabilities string) bool {
	var caps libvirtxml.DomainCaps
	if err := caps.Unmarshal(capabilities); err != nil || caps.Devices == nil || caps.Devices.Graphics == nil {
		return false
	}

	for _, e := range caps.Devices.Graphics.Enums {
		for _, v := range e.Values {
			if e.Name == "type" && v == "vnc" {
				return true
			}
		}
	}
	return false
}
