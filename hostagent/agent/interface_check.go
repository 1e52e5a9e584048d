package agent

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

// replugChecker checks that a guest's network works again after one of its taps (the host's end of a virtual NIC) was
// deleted and replaced. The guest sees the replacement as a new device, and most images do not configure it until they
// reboot.
//
// The results are not saved. The deletion is listed in the steps of the guest's status, which are saved, so a restarted
// agent checks again.
type replugChecker struct {
	recovered sync.Map // by instance: the time of the last tap deletion from which the guest has recovered
}

// forget drops the result for an instance.
func (r *replugChecker) forget(instance string) { r.recovered.Delete(instance) }

// impairment returns a message that names the interface of a running guest that has not worked since a tap was deleted.
// It returns "" if all interfaces work.
func (r *replugChecker) impairment(ctx context.Context, net network, want *agentpb.Boot, status *agentpb.BootStatus) string {
	at := slices.IndexFunc(status.Steps, func(s *agentpb.Step) bool { return s.Name == boot.StepInterfaceLost })
	if at < 0 || want.GetEpoch() != status.Epoch {
		return ""
	}

	loss := status.Steps[at]
	if when, _ := r.recovered.Load(status.InstanceId); when == loss.AtUnixNano {
		return ""
	}

	for _, i := range want.Interfaces {
		// Check the interface that was lost, and also the primary interface. The steps name only the latest loss, and
		// the primary interface may have been lost just before it. An interface on a LAN cannot be checked, because its
		// address is unknown.
		if i.Detach != agentpb.Interface_NO || i.Lan != nil || (i.DeviceIndex != 0 && !strings.HasPrefix(loss.Detail, i.Id+":")) {
			continue
		}
		if answers, err := net.Answers(ctx, i); err != nil {
			return fmt.Sprintf("%s cannot be checked after a link on the host was deleted: %v", i.Id, err)
		} else if !answers {
			return fmt.Sprintf("%s has no network: its link on the host was deleted and replaced, and the guest has not "+
				"configured the new device; reboot the instance, or configure the device from the serial console", i.Id)
		}
	}

	r.recovered.Store(status.InstanceId, loss.AtUnixNano)
	return ""
}
