package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// addConsole adds the serial port. libvirt binds a Unix socket for interactive use, and its daemon virtlogd writes the
// output to a log. By default, virtlogd rotates the log at 2 MiB and keeps three old files
// (/etc/libvirt/virtlogd.conf), so a guest can fill only 8 MiB of the host's disk. That limit is lost if qemu.conf
// changes stdio_handler from its default, logd.
func addConsole(d *libvirtxml.Domain, spec hypervisor.Spec) {
	port := uint(0)
	d.Devices.Serials = []libvirtxml.DomainSerial{{
		Source: &libvirtxml.DomainChardevSource{UNIX: &libvirtxml.DomainChardevSourceUNIX{Mode: "bind", Path: spec.ConsoleSocket}},
		Log:    &libvirtxml.DomainChardevLog{File: spec.ConsoleLog, Append: "on"},
		Target: &libvirtxml.DomainSerialTarget{Port: &port},
	}}
}
