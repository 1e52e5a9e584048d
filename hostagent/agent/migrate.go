package agent

import (
	"context"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

// servePeers accepts incoming migrations and other requests from other hosts' agents until ctx ends.
func (a *Agent) servePeers(ctx context.Context) {
	if a.mover == nil || a.cfg.PeerAddress == "" {
		return
	}
	for ctx.Err() == nil {
		if err := a.mover.Serve(ctx); err != nil && ctx.Err() == nil {
			a.cfg.Log.Error("cannot accept incoming migrations", "host_id", a.cfg.HostID, "err", err)
		}
		backoff.Sleep(ctx, 5*time.Second)
	}
}
