package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// addRNG adds a virtio device that supplies random numbers from the host. A new guest has little entropy, and its first
// boot would otherwise wait to generate its keys.
func addRNG(d *libvirtxml.Domain, _ hypervisor.Spec) {
	d.Devices.RNGs = []libvirtxml.DomainRNG{{
		Model:   "virtio",
		Backend: &libvirtxml.DomainRNGBackend{Random: &libvirtxml.DomainRNGBackendRandom{Device: "/dev/urandom"}},
	}}
}
