package dispatch

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// assignedInterface returns a network interface as its host must configure it. If the setting VPC Block Public Access
// cuts the interface off from the internet, the public addresses are left out, so the host neither translates nor
// forwards its internet traffic. The instance's metadata and DNS names still show those addresses, as in EC2.
func (a *assigner) assignedInterface(n *model.Interface) *agentpb.Interface {
	out := toInterface(n)
	if n.LAN != "" {
		out.Lan = a.lanOf(n)
	}
	if len(n.PublicIPs()) == 0 || !store.BlockModeOf(a.r, n.Owned, n.VPC, n.Subnet).Blocks(n) {
		return out
	}
	out.PublicIp = ""
	for _, s := range out.Secondary {
		s.PublicIp = ""
	}
	return out
}
