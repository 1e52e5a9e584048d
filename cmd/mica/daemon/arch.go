package daemon

import (
	"cmp"
	"fmt"
	"log/slog"
	"slices"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/hostagent/hypervisor/cores"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

func archFlags(f *pflag.FlagSet) {
	f.String("guest-arch", "", "`architecture` of this host's guests: x86_64 or arm64; guests of another architecture than the machine's "+
		"are emulated (default: the machine's)")
	f.String("guest-cores", cores.Auto, "`kind` of cores that run guests on an arm64 board with several kinds: big, little, "+
		"or auto for the kind whose cores are fastest together")
}

func (c *Config) checkArch() error {
	_, err := cpuarch.Parse(c.GuestArch)
	return cmp.Or(
		c.require(c.GuestArch == "" || err == nil, "guest-arch", c.GuestArch, "x86_64 or arm64"),
		c.require(c.guestArch().IsNative() || c.Accel != string(accel.KVM), "guest-arch", c.GuestArch,
			fmt.Sprintf("%s with --accel kvm, because KVM runs only the machine's own architecture", cpuarch.Native())),
		c.require(slices.Contains([]string{"", cores.Auto, cores.Big, cores.Little}, c.GuestCores), "guest-cores", c.GuestCores, "auto, big or little"),
	)
}

// guestArch returns the architecture of this host's guests.
func (c *Config) guestArch() cpuarch.Arch {
	arch, _ := cpuarch.Parse(c.GuestArch)
	return cmp.Or(arch, cpuarch.Native())
}

// accelMode returns the acceleration to ask for. There is nothing to measure for another architecture.
func (c *Config) accelMode() accel.Mode {
	if !c.guestArch().IsNative() {
		return accel.TCG
	}
	return accel.Mode(c.Accel)
}

// useCores names the processor of an arm64 host with KVM, and keeps its guests on one kind of core. It returns the number of
// cores for guests, or 0 if they can use all.
func useCores(host *hypervisor.Host, kinds []cores.Kind, setting string, log *slog.Logger) int {
	if len(kinds) == 0 {
		return 0
	}
	kind := cores.Choose(kinds, setting)
	host.CPU = kind.Name
	if len(kinds) == 1 {
		return 0
	}
	host.GuestCPUs = kind.List()
	log.Info("this machine has several kinds of cores, and guests run on one kind", "cpus", host.GuestCPUs, "model", kind.Name)
	return len(kind.CPUs)
}
