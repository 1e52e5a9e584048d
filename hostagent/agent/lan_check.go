package agent

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/proto/agentpb"
)

// checkLANs checks the devices of the assigned LANs. If a LAN has failed or is back, it has the guests on LANs reported again.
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
	a.set.Each("boot/", func(item *agentpb.Item) {
		if b := item.GetBoot(); slices.ContainsFunc(b.GetInterfaces(), func(i *agentpb.Interface) bool { return i.Lan != nil }) {
			a.boots.Hint(b.InstanceId)
		}
	})
	return statuses
}

// lostLAN says which interface of a guest is on a LAN whose device has failed, or returns "". The instance's owner reads
// this, so it does not name the host's devices. An interface that the operator has disconnected is not a failure.
func (s *hostStatus) lostLAN(want *agentpb.Boot) string {
	failed := s.failedLANs.Load()
	for _, i := range want.GetInterfaces() {
		if failed != nil && i.Detach == agentpb.Interface_NO && i.Lan.GetDevice() != "" && slices.Contains(*failed, i.Lan.Id) {
			return fmt.Sprintf("%s has no network: its host has lost the LAN %s; the operator can see why with `mica lan ls`", i.Id, i.Lan.Name)
		}
	}
	return ""
}
