package lifecycle

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// killedForMemory reports whether a boot has ended because its host ran out of memory.
func killedForMemory(b *model.Boot) bool { return b.Reason.Code == agentpb.CodeHostOutOfMemory }

// awaitsMemory reports whether a host must not restart guests, because it is short of memory and has promised more than
// it has. Another guest would only make the kernel kill one.
func awaitsMemory(r store.Reader, h *model.Host) bool {
	if h.MemoryPressure == "" {
		return false
	}
	used := store.HostUsage.Get(r, h.ID)
	return used != nil && used.MemoryMiB > h.MemoryMiB-h.CephMiB
}
