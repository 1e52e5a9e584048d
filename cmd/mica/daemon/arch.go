package daemon

import (
	"log/slog"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/cores"
)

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
