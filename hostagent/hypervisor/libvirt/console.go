package libvirt

import (
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// addConsole adds the serial port. libvirt binds a Unix socket for interactive use, and its daemon virtlogd writes the
// output to a log. virtlogd rotates the log by max_size (2 MiB) and max_backups (3) in /etc/libvirt/virtlogd.conf, so a
// guest can use only 8 MiB of the host's disk. This requires that stdio_handler in qemu.conf has its default value,
// logd.
func addConsole(d *libvirtxml.Domain, spec hypervisor.Spec) {
	port := uint(0)
	d.Devices.Serials = []libvirtxml.DomainSerial{{
		Source: &libvirtxml.DomainChardevSource{UNIX: &libvirtxml.DomainChardevSourceUNIX{Mode: "bind", Path: spec.ConsoleSocket}},
		Log:    &libvirtxml.DomainChardevLog{File: spec.ConsoleLog, Append: "on"},
		Target: &libvirtxml.DomainSerialTarget{Port: &port},
	}}
}
