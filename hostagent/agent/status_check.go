package agent

import (
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/statuscheck"
	"github.com/micacloud/mica/proto/agentpb"
)

func (a *Agent) newStatusChecks() *statuscheck.Monitor {
	cfg := statuscheck.Config{
		Pace:    a.pace,
		Changed: func(instance string) { a.boots.Hint(instance) },
	}
	if a.cfg.Kernel != nil {
		cfg.NewProbe = statuscheck.Network{Prefix: a.cfg.Prefix, VPC: a.set.VPC, LANPort: a.cfg.Kernel.LANPort, Log: a.cfg.Log}.NewProbe
	}
	return statuscheck.NewMonitor(cfg)
}

// statusCheck has a boot's guest probed while it runs, and returns the result. It returns nil for any other boot.
func (a *Agent) statusCheck(want *agentpb.Boot, status *agentpb.BootStatus) *agentpb.StatusCheck {
	if status.Phase != boot.PhaseRunning {
		a.checks.Forget(status.InstanceId)
		return nil
	}
	if want.GetEpoch() != status.Epoch {
		a.checks.Forget(status.InstanceId)
		return &agentpb.StatusCheck{}
	}

	isCD := func(d *agentpb.Disk) bool { return a.set.Volume(d.VolumeId).GetCd() }
	return a.checks.Track(statuscheck.Guest{
		Boot:   want,
		Booted: lastBoot(status),
		HasCD:  slices.ContainsFunc(want.Disks, isCD),
	})
}

// lastBoot returns when a guest last started or rebooted on this host, or zero. A guest that continues from a migration
// or from saved memory has not started: it already has its addresses, and on a LAN it may have no reason to send anything.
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

// pace returns the share of the time in which a guest can run. A guest is not to blame for the rest.
func (a *Agent) pace(b *agentpb.Boot) float64 {
	switch {
	case b.To != nil: // a migration slows down a guest that changes its memory too fast
		return 0
	case a.status.hypervisorUp() == 0: // a pause or a reboot would go unnoticed
		return 0
	case a.exec.Paused(b.InstanceId), a.reports.memoryPressure():
		return 0
	}

	served := a.load.served(b.InstanceId)
	if limit := a.credits.Limit(b); limit > 0 {
		return min(served, limit)
	}
	return served
}

// served returns the share of the CPU time that a guest has recently received, of the time that it wanted. Wanting less
// than one CPU counts as wanting one, because the waits of an idle guest are no sign of starvation.
func (h *loadHistory) served(instance string) float64 {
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
