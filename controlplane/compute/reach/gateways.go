package reach

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// publicAccessBlocked is the explanation code for a packet that VPC Block Public Access stops.
const publicAccessBlocked = "VPC_BLOCK_PUBLIC_ACCESS_ENABLED"

// blockMode returns the mode of VPC Block Public Access in an interface's subnet.
func (w *walker) blockMode(i *model.Interface) model.BlockMode {
	return store.BlockModeOf(w.r, i.Owned, i.VPC, i.Subnet)
}
