package agent

import (
	"context"
	"errors"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// shareTimeout is how long the hypervisor may take to change one guest's CPU weight (its priority when CPUs are
	// scarce) and CPU limit.
	shareTimeout = 2 * time.Second
	// liftTimeout is how long an exiting agent may take to remove the CPU limits of all guests.
	liftTimeout = 10 * time.Second
)

// appliedShare is the CPU weight and limit that this process last set for a guest, and the error of that call.
type appliedShare struct {
	epoch int64 // the number of the instance's start, to tell a restarted guest from the previous one
	share hypervisor.CPUShare
	err   error
}

// creditsFile returns the path of the file with the guests' CPU credits. A burstable instance (such as t3) earns
// credits while idle, and spends them to use more than its baseline share of a CPU.
func (a *Agent) creditsFile() string {
	return filepath.Join(a.cfg.DataDir, "agent", "cpu-credits.json")
}

// loadCredits reads the CPU credit balances that the previous agent process saved. If that fails, each guest gets the
// balance of a newly started instance.
func (a *Agent) loadCredits() {
	if err := a.credits.Load(a.creditsFile()); err != nil {
		a.cfg.Log.Warn("cannot read the guests' CPU credits; counting begins again", "err", err)
	}
}

func (a *Agent) saveCredits() {
	if err := a.credits.Save(a.creditsFile()); err != nil {
		a.cfg.Log.Debug("cannot save the guests' CPU credits", "err", err) // a full disk has its own warning
	}
}

// importCredits stores the CPU credit balance of a guest that migrates to this host.
func (a *Agent) importCredits(instance string, epoch int64, data []byte) {
	if err := a.credits.Import(instance, epoch, data); err != nil {
		a.cfg.Log.Warn("migrating a guest without its CPU credits", "instance_id", instance, "err", err)
	}
	a.saveCredits()
}

// shareCPUs counts the CPU credits of burstable instances, and updates the CPU weights and limits of all running
// guests, until ctx ends. A burstable guest that has spent its credits is throttled. This also covers guests that were
// started by an older release of Mica.
func (a *Agent) shareCPUs(ctx context.Context) {
	sharer, ok := a.cfg.Hypervisor.(hypervisor.CPUSharer)
	if !ok {
		return
	}

	applied := map[string]appliedShare{}
	for backoff.Sleep(ctx, sampleEvery) {
		boots := a.guestsOnSharedCPUs()
		a.countCredits(boots)
		applied = a.applyShares(ctx, sharer, boots, applied)
	}
	a.saveCredits()

	// Remove all limits before exiting. Without an agent, a throttled guest would stay throttled forever.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), liftTimeout)
	defer cancel()
	for instance, last := range applied {
		if last.share.Limit == 0 && last.err == nil {
			continue
		}
		last.share.Limit = 0
		if err := sharer.ShareCPU(ctx, instance, last.share); err != nil {
			a.cfg.Log.Warn("cannot lift a guest's CPU limit", "instance_id", instance, "err", err)
		}
	}
}

// guestsOnSharedCPUs returns the running or stopping guests that are not pinned to dedicated cores.
func (a *Agent) guestsOnSharedCPUs() (boots []*agentpb.Boot) {
	var assigned []*agentpb.Boot
	a.assignments.Each("boot/", func(i *agentpb.Item) { assigned = append(assigned, i.GetBoot()) })

	for _, b := range assigned {
		phase := a.reports.phase(b.InstanceId, b.Epoch)
		if b.Pinning == nil && (phase == boot.PhaseRunning || phase == boot.PhaseStopping) {
			boots = append(boots, b)
		}
	}
	return boots
}

// countCredits charges burstable guests for the CPU time that they have used, and saves the balances.
func (a *Agent) countCredits(boots []*agentpb.Boot) {
	counters, at := a.load.latest()
	for _, b := range boots {
		if process, ok := counters[b.InstanceId]; ok && b.CpuCredits != nil {
			a.credits.Count(b, process.Busy, at)
		}
	}

	a.credits.Retain(func(instance string, epoch int64) bool { return a.assignments.Boot(instance).GetEpoch() == epoch })
	a.saveCredits()
}

// applyShares sets the CPU weight and limit of each guest in boots, unless previous shows that they are already set. It
// returns the value of previous for the next call. Both maps are keyed by instance ID.
func (a *Agent) applyShares(ctx context.Context, sharer hypervisor.CPUSharer, boots []*agentpb.Boot, previous map[string]appliedShare) map[string]appliedShare {
	now := map[string]appliedShare{}
	for _, b := range boots {
		next := appliedShare{epoch: b.Epoch, share: hypervisor.CPUShare{VCPUs: int(b.Vcpus), Burstable: b.Burstable}}
		// A guest that is shutting down is not throttled, because the shutdown has a deadline.
		if b.Want == agentpb.Boot_WANT_RUNNING {
			next.share.Limit = a.credits.Limit(b)
		}

		last := previous[b.InstanceId]
		if next != last {
			call, cancel := context.WithTimeout(ctx, shareTimeout)
			next.err = sharer.ShareCPU(call, b.InstanceId, next.share)
			cancel()
		}
		if next.err != nil && last.err == nil && ctx.Err() == nil && !errors.Is(next.err, hypervisor.ErrNoGuest) {
			a.cfg.Log.Warn("cannot set a guest's CPU weight or limit; trying again", "instance_id", b.InstanceId, "err", next.err)
		}
		now[b.InstanceId] = next
	}
	return now
}

// latest returns the guests' CPU counters from the last reading, and the time of that reading.
func (h *loadHistory) latest() (map[string]hypervisor.GuestCounters, time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()

	if h.err != nil {
		return nil, time.Time{}
	}
	return h.last.Guests, h.readAt
}
