package libvirt

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"libvirt.org/go/libvirtxml"
)

var _ hypervisor.MachineTypeLister = (*Driver)(nil)

// Machines implements hypervisor.MachineTypeLister. A machine type, such as "pc-q35-9.2", is a fixed version of the
// mainboard that QEMU emulates.
func (d *Driver) Machines(ctx context.Context, a hypervisor.Accel) ([]string, error) {
	if d.opt.Host.Emulator != "" { // libvirt's capabilities describe only its default QEMU
		help, err := exec.CommandContext(ctx, d.opt.Host.Emulator, "-machine", "help").Output()
		if err != nil {
			return nil, fmt.Errorf("list the machine types of %s: %w", d.opt.Host.Emulator, err)
		}
		return machinesInHelp(string(help), d.opt.Host.Arch), nil
	}

	var text string
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		text, err = l.ConnectGetCapabilities()
		return err
	})
	if err != nil {
		return nil, err
	}
	return machinesOf(text, virtType(a), d.opt.Host.Arch)
}

// machinesOf returns the machine types for arch and virtType ("kvm", or "qemu" for emulation) from libvirt's
// capabilities, an XML description of the host. It leaves out the aliases "q35" and "virt", which mean a different
// version on each host.
func machinesOf(capabilities, virtType string, arch cpuarch.Arch) ([]string, error) {
	var caps libvirtxml.Caps
	if err := caps.Unmarshal(capabilities); err != nil {
		return nil, err
	}

	var out []string
	for _, g := range caps.Guests {
		if g.OSType != "hvm" || g.Arch.Name != arch.QEMU() {
			continue
		}
		all := g.Arch.Machines
		for _, d := range g.Arch.Domains {
			if d.Type == virtType && len(d.Machines) > 0 { // libvirt can have a separate list for this virtType
				all = d.Machines
			}
		}

		for _, m := range all {
			if strings.HasPrefix(m.Name, arch.MachinePrefix()) {
				out = append(out, m.Name)
			}
		}
	}

	slices.Sort(out)
	return slices.Compact(out), nil
}

// machinesInHelp reads the versions of an architecture's machine type from the output of QEMU's "-machine help".
func machinesInHelp(help string, arch cpuarch.Arch) []string {
	var out []string
	for line := range strings.Lines(help) {
		if strings.HasPrefix(line, arch.MachinePrefix()) {
			out = append(out, strings.Fields(line)[0])
		}
	}
	slices.Sort(out)
	return out
}
