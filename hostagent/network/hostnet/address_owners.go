package hostnet

import (
	"net/netip"
	"sync"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// holders are the guests as the kernel has them, for the metadata service: who calls is known
// by the address, and the kernel binds that to a guest. One whose address was given to another
// may use it until the kernel has heard of that. Meanwhile the address is nobody's.
type holders struct {
	guests

	mu   sync.Mutex
	vpcs map[string]*assigned.Index // that the kernel has in force, by VPC
}

// inForce says that the kernel has those of all planned VPCs for which applied holds as they
// were assigned when the index was made.
func (h *holders) inForce(planned []plan.VPC, x *assigned.Index, applied func(vpcID string) bool) {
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

// Boot implements imds.Guests.
func (h *holders) Boot(vpcID string, ip netip.Addr) *agentpb.Boot {
	h.mu.Lock()
	x := h.vpcs[vpcID]
	h.mu.Unlock()
	b := h.guests.Boot(vpcID, ip)
	if x == nil || b == nil || x.ByAddress[vpcID+"/"+ip.String()].GetInstanceId() != b.InstanceId {
		return nil
	}
	return b
}
