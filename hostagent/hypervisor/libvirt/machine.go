package libvirt

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

var _ hypervisor.Machiner = (*Driver)(nil)

// Machines implements hypervisor.Machiner.
func (d *Driver) Machines(ctx context.Context, a hypervisor.Accel) ([]string, error) {
	if d.opt.Host.Emulator != "" { // libvirt's capabilities describe only its default QEMU
		help, err := exec.CommandContext(ctx, d.opt.Host.Emulator, "-machine", "help").Output()
		if err != nil {
			return nil, fmt.Errorf("list the machine types of %s: %w", d.opt.Host.Emulator, err)
		}
		return machinesInHelp(string(help)), nil
	}
	var text string
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		text, err = l.ConnectGetCapabilities()
		return err
	})
	if err != nil {
		return nil, err
	}
	return machinesOf(text, virtType(a))
}

// machinesOf reads the versions of q35 from libvirt's capabilities. "q35" itself is another
// one on each host.
func machinesOf(capabilities, virtType string) ([]string, error) {
	var caps libvirtxml.Caps
	if err := caps.Unmarshal(capabilities); err != nil {
		return nil, err
	}
	var out []string
	for _, g := range caps.Guests {
		if g.OSType != "hvm" || g.Arch.Name != "x86_64" {
			continue
		}
		all := g.Arch.Machines
		for _, d := range g.Arch.Domains {
			if d.Type == virtType && len(d.Machines) > 0 { // where they are not those of all
				all = d.Machines
			}
		}
		for _, m := range all {
			if strings.HasPrefix(m.Name, "pc-q35-") {
				out = append(out, m.Name)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out), nil
}

// machinesInHelp reads the versions of q35 from the output of QEMU's "-machine help".
func machinesInHelp(help string) []string {
	var out []string
	for line := range strings.Lines(help) {
		if strings.HasPrefix(line, "pc-q35-") {
			out = append(out, strings.Fields(line)[0])
		}
	}
	slices.Sort(out)
	return out
}
