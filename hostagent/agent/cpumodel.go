package agent

import (
	"context"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// watchProcessor periodically reads the CPU models that the hypervisor can offer to guests, until ctx ends. Upgrades of
// the hypervisor, the kernel or the CPU's microcode change the models. Reading them takes many calls to the hypervisor,
// so it runs in its own goroutine, where it does not delay the host's status report.
func (a *Agent) watchProcessor(ctx context.Context) {
	h, ok := a.cfg.Hypervisor.(hypervisor.CPUModeler)
	if !ok {
		return
	}

	var host hypervisor.Host
	if c, ok := a.cfg.Hypervisor.(hypervisor.HostSettingsProvider); ok {
		host = c.Host()
	}

	for failures := 0; ; {
		p, err := h.Processor(ctx, a.cfg.Accel)
		pause := capabilitiesInterval
		switch {
		case ctx.Err() != nil, err == nil && len(p.Features) == 0: // the agent is stopping, or the architecture has no CPU models
			return
		case err != nil:
			a.cfg.Log.Warn("cannot report this host's CPU models; will retry", "host_id", a.cfg.HostID, "err", err)
			failures++
			pause = backoff.Between(statusInterval, capabilitiesInterval).After(failures)
		default:
			a.status.processor.Store(&agentpb.Processor{
				Vendor: p.Vendor, Models: p.Models, Features: p.Features, NestedFeatures: p.NestedFeatures, NestedByDefault: host.Nested,
			})
			a.status.hint()
		}

		if !backoff.Sleep(ctx, pause) {
			return
		}
	}
}
