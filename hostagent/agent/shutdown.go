package agent

import (
	"context"
	"sync"

	"github.com/micacloud/mica/internal/upkeep"
)

// stopStorage is this host's part in a stage of `mica cluster shutdown`. The guests of all hosts have stopped by then.
func (a *Agent) stopStorage(ctx context.Context, stage upkeep.Stage) {
	if stage == upkeep.StopClients && a.cfg.FileServers != nil {
		var all sync.WaitGroup
		for _, volume := range a.cfg.FileServers.List() {
			all.Go(func() {
				if err := a.cfg.FileServers.Stop(volume); err != nil {
					a.cfg.Log.Warn("cannot stop a file server for the shutdown", "volume_id", volume, "err", err)
				}
			})
		}
		all.Wait()
	}

	if a.cfg.Ceph == nil {
		return
	}
	if err := a.cfg.Ceph.Halt(ctx, stage == upkeep.StopCeph); err != nil {
		a.cfg.Log.Warn("cannot stop Ceph for the shutdown", "err", err)
	}
}
