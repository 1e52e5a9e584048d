package hostnet

import (
	"net/netip"
	"sync"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// addressOwners identifies the guest that is calling the metadata service by its source address. That is safe because
// firewall rules let only one guest send from each address. When an address is reassigned, the previous guest can still
// use it until those rules are updated. During that time, the address identifies no guest.
type addressOwners struct {
	guests // looks up guests in the assignments (what the control plane wants on this host)

	mu   sync.Mutex
	vpcs map[string]*assigned.Index // by VPC ID: the assignments from which the VPC's current firewall rules were built
}

// markApplied records that a VPC's firewall rules now match the assignments x. It does so for each VPC in planned for
// which applied returns true. The other VPCs in planned keep their previous assignments, and the rest are forgotten.
func (h *addressOwners) markApplied(planned []plan.VPC, x *assigned.Index, applied func(vpcID string) bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	next := map[string]*assigned.Index{}
	for _, v := range planned {
		next[v.ID] = h.vpcs[v.ID]
		if applied(v.ID) {
			next[v.ID] = x
		}
	}
	h.vpcs = next
}

// Boot returns the running guest that has the address ip according to both the current assignments and the firewall
// rules, or nil. The metadata service calls it through the interface imds.Guests.
func (h *addressOwners) Boot(vpcID string, ip netip.Addr) *agentpb.Boot {
	h.mu.Lock()
	x := h.vpcs[vpcID]
	h.mu.Unlock()
	b := h.guests.Boot(vpcID, ip)
	if x == nil || b == nil || x.ByAddress[vpcID+"/"+ip.String()].GetInstanceId() != b.InstanceId {
		return nil
	}
	return b
}
