package agent

import (
	"errors"
	"fmt"
	"sync"
	"syscall"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

// rejectedBoots holds the boots (instance starts) that this host rejected because it could not save the server's
// request to disk. The host has created nothing for them, and reports them as permanently failed.
type rejectedBoots struct {
	mu         sync.Mutex
	byInstance map[string]*agentpb.BootStatus // the failure status of each instance's last rejected boot
}

// rejectBoots is called with an update that could not be saved, and the error. It reports the update's new boots as
// failed, so that a waiting user learns the reason now and not when the launch times out.
func (a *Agent) rejectBoots(u *agentpb.Update, why error) {
	for _, item := range u.Put {
		b := item.GetBoot()
		if b == nil || b.Want != agentpb.Boot_WANT_RUNNING {
			continue
		}
		if have := a.assignments.Boot(b.InstanceId); (have != nil && have.Epoch >= b.Epoch) || a.assignments.KeptBoot(b.InstanceId) != nil {
			continue // this boot is not new: an earlier update saved it
		}

		a.rejected.mu.Lock()
		if a.rejected.byInstance == nil {
			a.rejected.byInstance = map[string]*agentpb.BootStatus{}
		}

		code := "Server.InternalError"
		if errors.Is(why, syscall.ENOSPC) || errors.Is(why, syscall.EDQUOT) {
			code = "Server.InsufficientVolumeCapacity"
		}
		s := &agentpb.BootStatus{
			InstanceId: b.InstanceId, Epoch: b.Epoch, Phase: boot.PhaseReleased, Cause: boot.CauseFailed,
			ReasonCode: code, ReasonMessage: fmt.Sprintf("%s: the host rejected the launch: %v", code, why),
		}
		a.rejected.byInstance[b.InstanceId] = s
		a.rejected.mu.Unlock()

		a.reports.setBoot(s)
	}
}

// statusOf returns the failure status of a boot that was rejected, or nil.
func (r *rejectedBoots) statusOf(b *agentpb.Boot) *agentpb.BootStatus {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.byInstance[b.GetInstanceId()]; s != nil && s.Epoch == b.GetEpoch() {
		return s
	}
	return nil
}
