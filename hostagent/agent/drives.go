package agent

import (
	"context"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

const drivesEvery = time.Hour // how often the drives' health is read

// watchDrives reads the SMART health of the host's drives until ctx ends. It has its own goroutine, because a broken
// drive answers slowly.
func (a *Agent) watchDrives(ctx context.Context) {
	for a.cfg.Drives != nil {
		var all []*agentpb.Drive
		for _, d := range a.cfg.Drives(ctx) {
			all = append(all, &agentpb.Drive{Device: d.Device, Model: d.Model, Serial: d.Serial, Health: d.Health, Detail: d.Detail})
		}
		if ctx.Err() != nil {
			return
		}

		a.status.drives.Store(&all)
		a.status.hint()

		select {
		case <-ctx.Done():
			return
		case <-time.After(drivesEvery):
		}
	}
}
