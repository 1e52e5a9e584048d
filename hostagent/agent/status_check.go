package agent

import (
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/statuscheck"
	"github.com/micacloud/mica/proto/agentpb"
)

// newStatusChecks creates the monitor for instance status checks, which test whether running guests respond on the
// network.
func (a *Agent) newStatusChecks() *statuscheck.Monitor {
	cfg := statuscheck.Config{
		RunnableShare: a.runnableFraction,
		Changed:       func(instance string) { a.bootLoop.Hint(instance) },
	}
	if a.cfg.Kernel != nil {
		cfg.NewProbe = statuscheck.Network{Prefix: a.cfg.Prefix, VPC: a.assignments.VPC, LANPort: a.cfg.Kernel.LANPort, Log: a.cfg.Log}.NewProbe
	}
	return statuscheck.NewMonitor(cfg)
}

// statusCheck makes sure that a running guest is monitored, and returns the latest result of its status check. It
// returns nil if the guest does not run, and an empty result if status is about another run of the instance than want.
func (a *Agent) statusCheck(want *agentpb.Boot, status *agentpb.BootStatus) *agentpb.StatusCheck {
	if status.Phase != boot.PhaseRunning {
		a.statusChecks.Forget(status.InstanceId)
		return nil
	}
	if want.GetEpoch() != status.Epoch {
		a.statusChecks.Forget(status.InstanceId)
		return &agentpb.StatusCheck{}
	}

	isCD := func(d *agentpb.Disk) bool { return a.assignments.Volume(d.VolumeId).GetCd() }
	return a.statusChecks.Track(statuscheck.Guest{
		Boot:   want,
		Booted: lastBoot(status),
		HasCD:  slices.ContainsFunc(want.Disks, isCD),
	})
}

// lastBoot returns when a guest's operating system last started or rebooted on this host, or zero. The status check
// expects network traffic from a guest after that time. Resuming after a migration or from saved memory does not count,
// because such a guest already has its addresses and may have no reason to send anything.
func lastBoot(status *agentpb.BootStatus) time.Time {
	continues := slices.ContainsFunc(status.Steps, func(s *agentpb.Step) bool {
		return s.Name == boot.StepArrived || s.Name == boot.StepRestored
	})

	var latest int64
	for _, s := range status.Steps {
		if s.Name == boot.StepReboot || (s.Name == boot.StepResumed && !continues) {
			latest = max(latest, s.AtUnixNano)
		}
	}

	if latest == 0 {
		return time.Time{}
	}
	return time.Unix(0, latest)
}

// runnableFraction returns the fraction of time, from 0 to 1, in which the host lets a guest run. A status check
// measures a guest's silence only in that time, so that a starved guest is not blamed. The result is 0 whenever the
// guest's silence could have a cause on the host.
func (a *Agent) runnableFraction(b *agentpb.Boot) float64 {
	switch {
	case b.To != nil: // the guest is migrating away, and QEMU may slow it down so that its memory can be copied
		return 0
	case a.status.hypervisorUp() == 0: // without the hypervisor, a pause or a reboot would go unnoticed
		return 0
	case a.executor.Paused(b.InstanceId), a.reports.memoryPressure():
		return 0
	}

	served := a.load.receivedFraction(b.InstanceId)
	if limit := a.credits.Limit(b); limit > 0 {
		return min(served, limit)
	}
	return served
}

// receivedFraction returns the share of its recent CPU demand that a guest has received. The demand is the CPUs that it
// used (busy) plus those that it waited for. A demand below one CPU is rounded up to one, because an idle guest's short
// waits are no sign of starvation.
func (h *loadHistory) receivedFraction(instance string) float64 {
	h.mu.Lock()
	defer h.mu.Unlock()

	g := h.guests[instance]
	return 1 - g.waiting/max(g.busy+g.waiting, 1)
}

// memoryPressure reports whether the host's latest status says that it is short of memory.
func (r *reports) memoryPressure() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.host.GetMemoryPressure() != ""
}
