package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// panics lets the guest's kernel say that it panicked, which then ends as a crash and
// not as a machine that answers nobody. arm64 has no ISA bus, and libvirt 9.0 has no other panic device for it.
func panics(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if spec.ARM64() {
		return
	}
	d.Devices.Panics = []libvirtxml.DomainPanic{{Model: "isa"}}
}
