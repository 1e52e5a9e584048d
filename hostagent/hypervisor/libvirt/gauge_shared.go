package libvirt

import (
	"fmt"
	"io/fs"
	"time"

	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// sharedLoad limits a host's load to what ordinary guests can use. Otherwise idle dedicated cores, or a board's other
// kind of core, would hide an overload, and unused huge pages would look like one.
func sharedLoad(root fs.FS, load hypervisor.LoadCounters, host topology.Host) (hypervisor.LoadCounters, error) {
	load.MemoryKiB = max(load.MemoryKiB-int64(host.HugeMiB())<<10, load.AvailableKiB, 1)
	shared := host.Shared(nil)
	if len(shared) == 0 || len(shared) == load.CPUs { // the topology is unknown, or guests use all CPUs
		return load, nil
	}
	stat, err := fs.ReadFile(root, "proc/stat")
	load.CPUs, load.Busy, load.Idle = len(shared), 0, 0
	for _, cpu := range shared {
		t := fieldsAfter(string(stat), fmt.Sprintf("cpu%d ", cpu)) // the columns of readLoad
		load.Busy += tick * time.Duration(sumOf(t, 0, 1, 2, 5, 6, 7))
		load.Idle += tick * time.Duration(sumOf(t, 3, 4))
	}
	return load, err
}
