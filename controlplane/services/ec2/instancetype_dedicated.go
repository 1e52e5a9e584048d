package ec2

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// hugePageMiB is the size of the smallest huge page that backs a guest.
const hugePageMiB = 2

// checkDedicated validates the field dedicated of a types file.
func (t *InstanceType) checkDedicated() error {
	switch {
	case t.Dedicated && t.Burstable:
		return fmt.Errorf("instance type %s: a type cannot be both dedicated and burstable", t.Name)
	case t.Dedicated && t.MemoryMiB%hugePageMiB != 0:
		return fmt.Errorf("instance type %s: the memory of a dedicated type is in huge pages, so it must be a multiple of %d MiB",
			t.Name, hugePageMiB)
	}
	return nil
}

func (t *InstanceType) cpuClass() model.CPUClass {
	switch {
	case t.Dedicated:
		return model.CPUDedicated
	case t.Burstable:
		return model.CPUBurstable
	}
	return model.CPUShared
}

// dedicatedCores returns what an instance of the type needs without CPU options.
func (t *InstanceType) dedicatedCores() scheduler.Cores {
	if !t.Dedicated {
		return scheduler.Cores{}
	}
	return scheduler.Cores{Count: t.cores(), Threads: t.ThreadsPer}
}

// processorFeatures is ProcessorInfo.SupportedFeatures. EC2 has no field for dedicated cores, so Mica adds a value there.
func (t *InstanceType) processorFeatures() []string {
	if t.Dedicated {
		return []string{"dedicated-cores"}
	}
	return nil
}

// checkCoresKnown refuses a dedicated type until all servers can record its cores.
func checkCoresKnown(c *action.Call, t *InstanceType) error {
	if t.Dedicated && !c.Knows(schema.DedicatedCores) {
		return store.ErrUpgrading
	}
	return nil
}

// refuseDedicated is for features that count only shared capacity. what is a plural, such as "Spot Instances".
func refuseDedicated(t *InstanceType, what string) error {
	if !t.Dedicated {
		return nil
	}
	return apierr.New("Unsupported", "%s do not support the instance type %s, because it has dedicated cores. Choose another type.", what, t.Name)
}

// noNodeAdvice explains the refusal of a dedicated type, without figures about other accounts' instances. The result is
// empty, or sentences with a leading space.
func noNodeAdvice(why scheduler.Explanation) string {
	lack := why.NoNode()
	if lack == "" {
		return ""
	}
	return " The type needs its own cores and huge pages of one NUMA node. The closest match is a host " + lack + "."
}
