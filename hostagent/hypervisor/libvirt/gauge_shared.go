package libvirt

import (
	"fmt"
	"io/fs"
	"time"

	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// sharedLoad restricts a host's load to the CPUs and memory that ordinary guests share. It leaves out the cores and
// huge pages that are reserved for guests with dedicated cores. If they were counted, idle reserved cores would hide an
// overload, and unused huge pages would look like a memory shortage.
func sharedLoad(root fs.FS, load hypervisor.LoadCounters, host topology.Host) (hypervisor.LoadCounters, error) {
	load.MemoryKiB = max(load.MemoryKiB-int64(host.HugeMiB())<<10, load.AvailableKiB, 1)
	shared := host.Shared(nil)
	if len(shared) == 0 || len(shared) == load.CPUs { // the topology is unknown, or guests use all CPUs
		return load, nil
	}

	stat, err := fs.ReadFile(root, "proc/stat")
	load.CPUs, load.Busy, load.Idle = len(shared), 0, 0
	for _, cpu := range shared {
		t := fieldsAfter(string(stat), fmt.Sprintf("cpu%d ", cpu)) // user, nice, system, idle, iowait, irq, softirq, steal
		load.Busy += clockTick * time.Duration(sumOf(t, 0, 1, 2, 5, 6, 7))
		load.Idle += clockTick * time.Duration(sumOf(t, 3, 4))
	}
	return load, err
}
