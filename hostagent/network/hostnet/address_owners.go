package hostnet

import (
	"net/netip"
	"sync"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// addressOwners identifies the guest that is calling a service from its source address. That is safe because the
// kernel's anti-spoofing rules bind each address to one guest. When an address is reassigned, the previous guest can
// still use it until those rules are updated. During that time, the address has no owner.
type addressOwners struct {
	guests

	mu   sync.Mutex
	vpcs map[string]*assigned.Index // by VPC ID: the assignments that the kernel currently enforces
}

// markApplied records that the kernel now enforces the assignments in x, in each planned VPC for which applied returns
// true. The other planned VPCs keep their previous index.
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

// Boot returns the guest that has an address both in the current assignments and in the kernel, or nil. It implements
// imds.Guests.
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
