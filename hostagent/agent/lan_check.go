package agent

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/proto/agentpb"
)

// checkLANs returns the status of the host's network devices that connect guests to physical LANs. When a LAN fails or
// recovers, it also has the status of every guest on a LAN reported again.
func (a *Agent) checkLANs() []*agentpb.LANStatus {
	statuses := a.net.LANs()
	var failed []string
	for _, s := range statuses {
		if s.Problem != "" {
			failed = append(failed, s.Id)
		}
	}
	slices.Sort(failed)

	if old := a.status.failedLANs.Swap(&failed); old != nil && slices.Equal(*old, failed) {
		return statuses
	}

	a.assignments.Each("boot/", func(item *agentpb.Item) {
		if b := item.GetBoot(); slices.ContainsFunc(b.GetInterfaces(), func(i *agentpb.Interface) bool { return i.Lan != nil }) {
			a.bootLoop.Hint(b.InstanceId)
		}
	})
	return statuses
}

// lanFailureMessage returns a message that names a guest's interface whose LAN device has failed, or "". The message is
// for the instance's user, so it does not name the host's devices. An interface whose access to the LAN was revoked has
// no device, and does not count as failed.
func (s *hostStatus) lanFailureMessage(want *agentpb.Boot) string {
	failed := s.failedLANs.Load()
	for _, i := range want.GetInterfaces() {
		if failed != nil && i.Detach == agentpb.Interface_NO && i.Lan.GetDevice() != "" && slices.Contains(*failed, i.Lan.Id) {
			return fmt.Sprintf("%s has no network: its host has lost the LAN %s; the operator can see why with `mica lan ls`", i.Id, i.Lan.Name)
		}
	}
	return ""
}
