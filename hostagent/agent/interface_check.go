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

// replugged checks that a guest uses the interface that replaced one whose tap was deleted. To the guest the replacement is a
// new device, and most images do not configure it until they reboot.
//
// The loss is in the boot's timeline, so nothing here is saved: a restarted agent checks again.
type replugged struct {
	recovered sync.Map // by instance: the time of the latest loss after which the guest answered
}

// forget drops what is known of an instance.
func (r *replugged) forget(instance string) { r.recovered.Delete(instance) }

// impaired says which interface of a running guest has not worked since a tap was deleted. It is empty if there is none.
func (r *replugged) impaired(ctx context.Context, net network, want *agentpb.Boot, status *agentpb.BootStatus) string {
	at := slices.IndexFunc(status.Steps, func(s *agentpb.Step) bool { return s.Name == boot.StepLost })
	if at < 0 || want.GetEpoch() != status.Epoch {
		return ""
	}
	loss := status.Steps[at]
	if when, _ := r.recovered.Load(status.InstanceId); when == loss.AtUnixNano {
		return ""
	}
	for _, i := range want.Interfaces {
		// The timeline names only the latest loss. The primary interface may have been lost just before it.
		// The address of an interface on a LAN is not known, so that interface cannot be checked.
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
