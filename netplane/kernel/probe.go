package kernel

import (
	"context"

	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/netplane/plan"
)

// Probe sends one test packet on behalf of an interface, and reports what the firewall did with it. It blocks all other
// network changes while it runs.
func (k *Kernel) Probe(ctx context.Context, p probe.Packet) (probe.Result, error) {
	k.mu.Lock()
	defer k.mu.Unlock()

	k.steps = nil
	k.mergeDeltas()

	var others []plan.Namespace
	for _, id := range p.Others {
		if o, ok := k.applied[id]; ok && id != p.VPC {
			others = append(others, o)
		}
	}
	return probe.Send(ctx, p, k.applied[p.VPC], others, k.runStep)
}

// Watch starts watching for the arrival of a test packet, which Probe sends from this host or from another.
func (k *Kernel) Watch(ctx context.Context, of probe.Watch) (*probe.ActiveWatch, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.mergeDeltas()
	return probe.Start(ctx, of, k.applied[of.VPC], k.cfg.Prefix)
}
