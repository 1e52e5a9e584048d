package doctor

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/guest/cpuset"
)

// hugeMiBPerCPU is the least memory in huge pages that doctor expects for each dedicated CPU. It is the size of the
// smallest built-in instance types.
const hugeMiBPerCPU = 512

// dedicatedFile holds the agent's setting, for the same reason as nestedFile.
func dedicatedFile(dataDir string) string { return filepath.Join(dataDir, "agent", "dedicated-cpus") }

// RecordDedicatedCPUs notes the setting that the agent runs with, for later checks. The agent's folder must exist.
func RecordDedicatedCPUs(dataDir, list string) error {
	if list != "" {
		return atomicfile.Write(dedicatedFile(dataDir), []byte(list), 0o600)
	}
	if err := os.Remove(dedicatedFile(dataDir)); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// dedicatedCPUs returns the setting dedicated-cpus, or else the value that the agent last ran with.
func dedicatedCPUs(cfg Config) string {
	if cfg.DedicatedCPUs != "" {
		return cfg.DedicatedCPUs
	}

	recorded, _ := os.ReadFile(dedicatedFile(cfg.DataDir)) // missing if the agent runs without the setting
	return string(recorded)
}

// dedicatedCores checks the setting dedicated-cpus against the host's cores and huge pages.
func (h *host) dedicatedCores(_ context.Context, cfg Config) Check {
	c := Check{Name: "dedicated cores", Status: Pass, Detail: "none are set aside (--dedicated-cpus)"}
	list := dedicatedCPUs(cfg)
	wanted, listErr := cpuset.Parse(list)
	host, err := topology.Read(h.root + "/sys")
	switch err := errors.Join(listErr, err); {
	case list == "" && host.HugeMiB() > 0:
		c.Detail += fmt.Sprintf("; guests cannot use the %d MiB in huge pages", host.HugeMiB())
		return c
	case list == "":
		return c
	case err != nil:
		c.Status, c.Detail, c.Fix = Fail, err.Error(), "correct or remove --dedicated-cpus"
		return c
	}
	host = host.Dedicate(wanted)
	var details, fixes []string
	for _, p := range host.Problems {
		c.Status, details, fixes = Fail, append(details, p.Detail), append(fixes, p.Fix)
	}
	for _, n := range host.Nodes {
		cpus := n.CPUs().Intersect(host.Dedicated)
		if len(cpus) == 0 {
			continue
		}
		detail := fmt.Sprintf("node %d has the dedicated CPUs %v and %d MiB in huge pages", n.ID, cpus, n.HugeMiB())
		if least := len(cpus) * hugeMiBPerCPU; n.HugeMiB() < least {
			if n.HugeMiB() == 0 {
				c.Status, detail = Fail, detail+", so no guest can use those CPUs"
			} else {
				c.Status = Worst([]Check{c, {Status: Warn}})
				detail += fmt.Sprintf(", which is less than %d MiB for each CPU", hugeMiBPerCPU)
			}
			c.suggest(reserveHugePages(n.ID, least), fmt.Sprintf("that is %d MiB; reserve as much as the guests need", least))
		}
		details = append(details, detail)
	}
	if len(host.Dedicated) > 0 {
		details = append(details, fmt.Sprintf("the shared CPUs are %v", host.Shared(nil)))
	}
	c.Detail = strings.Join(details, "; ")

	const restart = "then restart Mica on this host"
	if len(c.Commands) > 0 {
		c.suggest(c.Commands[0], append(fixes, restart)...)
	} else if len(fixes) > 0 {
		c.Fix = strings.Join(append(fixes, restart), "; ")
	}
	return c
}

// cpuWeight checks whether burstable instances yield to other instances.
func (h *host) cpuWeight(context.Context, Config) Check {
	if host, _ := topology.Read(h.root + "/sys"); host.DefaultShares > 0 { // dedicatedCores reports an error that matters
		return Check{Name: "cpu weight", Status: Pass, Detail: "the cpu cgroup controller is available, so burstable instances get a lower weight"}
	}
	return Check{
		Name: "cpu weight", Status: Warn,
		Detail: "the cpu cgroup controller is not available, so all instances have the same CPU weight, and CPU credits cannot be enforced",
		Fix:    "enable the controller in /sys/fs/cgroup (in a container, delegate it), then restart libvirtd and Mica",
	}
}
