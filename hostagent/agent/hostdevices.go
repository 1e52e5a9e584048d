package agent

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/host/hostdev"
	"github.com/micacloud/mica/proto/agentpb"
)

// hostDevices returns the hardware devices that can be passed through to guests, for the host's status report. If they
// cannot be listed, the host offers none.
func (a *Agent) hostDevices() []*agentpb.HostDevice {
	if a.cfg.Devices == nil {
		return nil
	}
	all, err := a.cfg.Devices.List()
	if err != nil {
		a.cfg.Log.Warn("cannot list the host's devices", "host_id", a.cfg.HostID, "err", err)
	}
	return hostdev.Reports(all)
}

func sameDevices(a, b []*agentpb.HostDevice) bool {
	return slices.EqualFunc(a, b, func(a, b *agentpb.HostDevice) bool { return proto.Equal(a, b) })
}
