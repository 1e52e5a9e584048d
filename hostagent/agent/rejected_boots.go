package agent

import (
	"errors"
	"fmt"
	"sync"
	"syscall"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

// refusals are boots that this host could not take on, because it could not write their
// assignment down. Nothing of them is here; they are reported as failed, and stay so.
type refusals struct {
	mu   sync.Mutex
	seen map[string]*agentpb.BootStatus // by instance
}

// refuse reports the boots of an update that are new here as failed: a user who waits
// should hear why now, and not when the launch has run out of time.
func (a *Agent) refuse(u *agentpb.Update, why error) {
	for _, item := range u.Put {
		b := item.GetBoot()
		if b == nil || b.Want != agentpb.Boot_WANT_RUNNING {
			continue
		}
		if have := a.set.Boot(b.InstanceId); have != nil && have.Epoch >= b.Epoch || a.set.KeptBoot(b.InstanceId) != nil {
			continue // taken on before: its assignment is on disk
		}
		a.refusals.mu.Lock()
		if a.refusals.seen == nil {
			a.refusals.seen = map[string]*agentpb.BootStatus{}
		}
		code := "Server.InternalError"
		if errors.Is(why, syscall.ENOSPC) || errors.Is(why, syscall.EDQUOT) {
			code = "Server.InsufficientVolumeCapacity"
		}
		s := &agentpb.BootStatus{
			InstanceId: b.InstanceId, Epoch: b.Epoch, Phase: boot.PhaseReleased, Cause: boot.CauseFailed,
			ReasonCode: code, ReasonMessage: fmt.Sprintf("%s: the host rejected the launch: %v", code, why),
		}
		a.refusals.seen[b.InstanceId] = s
		a.refusals.mu.Unlock()
		a.reports.boot(s)
	}
}

// of returns the report of a boot that was refused, or nil.
func (r *refusals) of(b *agentpb.Boot) *agentpb.BootStatus {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.seen[b.GetInstanceId()]; s != nil && s.Epoch == b.GetEpoch() {
		return s
	}
	return nil
}
