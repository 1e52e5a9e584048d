package daemon

import (
	"log/slog"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/internal/guest/cpuset"
)

// hostTopology returns this machine's topology with the dedicated cores set aside. If sysfs is unreadable, the host has
// no dedicated cores and runs other guests as usual. guestCPUs is hypervisor.Host's.
func hostTopology(cfg *settings.Config, guestCPUs string, log *slog.Logger) (topology.Host, error) {
	wanted, err := cpuset.Parse(cfg.DedicatedCPUs)
	if err != nil {
		return topology.Host{}, err
	}
	host, err := topology.Read("/sys")
	if only, _ := cpuset.Parse(guestCPUs); len(only) > 0 {
		host = host.Only(only)
	}
	if err == nil {
		host = host.Dedicate(wanted)
	} else if len(wanted) > 0 {
		host.Problems = []topology.Problem{{Detail: err.Error(), Fix: "mount sysfs, or remove --dedicated-cpus"}}
	}
	for _, p := range host.Problems {
		log.Error("dedicated-cpus: "+p.Detail, "fix", p.Fix)
	}
	return host, doctor.RecordDedicatedCPUs(cfg.DataDir, wanted.String())
}

// simTopology returns the topology of a simulated host. Its dedicated CPUs get their share of the memory as huge pages.
func simTopology(cfg *settings.Config, memoryMiB int64) topology.Host {
	wanted, _ := cpuset.Parse(cfg.DedicatedCPUs) // Check has accepted it
	if len(wanted) == 0 {
		return topology.Host{}
	}
	return topology.Simulated(cfg.SimVCPUs, wanted, int(memoryMiB)/cfg.SimVCPUs)
}
