package dispatch

import (
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// addLANs tells host h about the physical networks (LANs) for which it has a network device, so that the host checks
// and reports whether guests can join them.
func (a *assigner) addLANs(h *model.Host) {
	for l := range store.LANs.List(a.r) {
		if device := l.DeviceOn(h); device != "" {
			a.put("lan/"+l.ID, &agentpb.Item{Value: &agentpb.Item_Lan{Lan: toLAN(l, device)}})
		}
	}
}

// lanOf returns the physical network (LAN) to which an interface is attached, with this host's network device for it.
// The device is empty unless the interface's account may use the LAN, so revoking that permission disconnects running
// guests.
func (a *assigner) lanOf(n *model.Interface) *agentpb.LAN {
	l, h := store.LANs.Get(a.r, n.LAN), store.Hosts.Get(a.r, a.host)
	switch {
	case l == nil:
		return &agentpb.LAN{Id: n.LAN, Name: n.LAN}
	case h == nil || !l.GrantedTo(n.Owned):
		return toLAN(l, "")
	}
	return toLAN(l, l.DeviceOn(h))
}

// toLAN returns the message that describes a LAN to a host. device is the host's network device on that LAN.
func toLAN(l *model.LAN, device string) *agentpb.LAN {
	return &agentpb.LAN{Id: l.ID, Name: l.Name, Device: device, Vlan: int32(l.VLAN)}
}

func fromLANStatuses(statuses []*agentpb.LANStatus) (out []lifecycle.LANReport) {
	for _, s := range statuses {
		out = append(out, lifecycle.LANReport{ID: s.Id, Problem: s.Problem, Warning: s.Warning})
	}
	return out
}
