package doctor

import (
	"cmp"
	"context"
	"fmt"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/hostagent/hypervisor/cores"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// arch returns the architecture of the host's guests.
func (c Config) arch() cpuarch.Arch { return cmp.Or(c.Arch, cpuarch.Native()) }

// architecture says which guests the host runs, and on which cores.
func (h *host) architecture(_ context.Context, cfg Config) Check {
	c := Check{Name: "architecture", Status: Pass, Detail: fmt.Sprintf("this host runs %s guests", cfg.arch())}
	switch kinds := cores.Kinds(h.root); {
	case !cfg.arch().IsNative():
		c.Detail += fmt.Sprintf(", which are emulated because the machine is %s", cpuarch.Native())
	case len(kinds) > 1 && cfg.Accel != accel.TCG:
		kind := cores.Choose(kinds, cfg.Cores)
		c.Detail += fmt.Sprintf("; the machine has %d kinds of cores, so with KVM guests run only on CPUs %s (%s); --guest-cores selects another kind",
			len(kinds), kind.List(), kind.Name)
	}
	return c
}

// loadKVM says how to get /dev/kvm on a machine whose firmware allows virtualization.
func loadKVM(arch cpuarch.Arch) string {
	if arch == cpuarch.ARM64 {
		return "boot a kernel with CONFIG_KVM at exception level 2 (`dmesg | grep -i kvm` shows why KVM is off)"
	}
	return "load the kernel module kvm_intel or kvm_amd"
}
