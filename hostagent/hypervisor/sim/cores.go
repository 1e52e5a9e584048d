package sim

import (
	"fmt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/cpuset"
)

// checkCoresFree fails if another guest still has the spec's dedicated cores, as the libvirt driver does. The caller
// holds h.mu.
func (h *Hypervisor) checkCoresFree(spec hypervisor.Spec) error {
	if spec.Pinning == nil {
		return nil
	}
	cpus := cpuset.Set(spec.Pinning.CPUs())
	for instance, g := range h.guests {
		if instance != spec.Instance && g.Guest.State != hypervisor.Ended && cpus.Overlaps(g.Spec.Pinning.CPUs()) {
			return fmt.Errorf("%w: another guest still uses the dedicated cores", hypervisor.ErrTransient)
		}
	}
	return nil
}
