package agent

import (
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/internal/base/backoff"
)

// releasePatience is how long an agent that stops waits for the release of its guests. It allows for an election.
const releasePatience = 10 * time.Second

// ReleaseGuests asks the servers to stop counting on this host's guardian, so that guests and file servers outlive the
// agent's lease. Call it before you end Run on purpose. It returns when the marks are removed, or logs that fencing stays.
func (a *Agent) ReleaseGuests(ctx context.Context) {
	marks := a.marks()
	if len(marks) == 0 {
		return
	}

	// The guests end with the machine, and other hosts can then recover them.
	if a.exec.HostIsGoingDown(ctx) {
		return
	}

	if slices.ContainsFunc(marks, a.canBeReleased) {
		a.lease.stopping.Store(true)
		a.beatNow()

		ctx, cancel := context.WithTimeout(ctx, releasePatience)
		defer cancel()
		_ = backoff.Between(20*time.Millisecond, 200*time.Millisecond).Poll(ctx, func() (bool, error) { // the marks show the result
			return !slices.ContainsFunc(a.marks(), a.canBeReleased), nil
		})
	}

	if left := a.marks(); len(left) > 0 {
		a.cfg.Log.Warn("the servers have not released this host's guests, so fencing stays; "+
			"start Mica again before the lease expires, or the guardian turns them off", "host_id", a.cfg.HostID, "guests", len(left))
		return
	}
	a.cfg.Log.Info("released this host's guests from the guardian; they are not recovered automatically until Mica runs here again",
		"host_id", a.cfg.HostID, "guests", len(marks))
}

// marks returns the guests and file servers that the guardian would end.
func (a *Agent) marks() []guardian.Mark {
	if a.cfg.Guardian == "" {
		return nil
	}

	marks, err := a.cfg.Guardian.Marks()
	if err != nil {
		a.cfg.Log.Error("cannot read the record of a guarded guest", "host_id", a.cfg.HostID, "err", err)
	}
	return marks
}

// canBeReleased is false if the servers are of an earlier release, or no longer assign what is marked.
func (a *Agent) canBeReleased(m guardian.Mark) bool {
	return a.set.Boot(m.Instance).GetGuard() != nil || a.set.Volume(m.Instance).GetFileServer().GetGuard() != nil
}

// mayMarkRunning reports whether a guest or a file server that already runs can be marked without being ended at once.
func (a *Agent) mayMarkRunning() bool {
	left := a.cfg.Guardian.Until() - guardian.Now()
	return !a.lease.stopping.Load() && a.cfg.Guardian.May() == nil && left > time.Duration(a.lease.ttl.Load())/2
}

// beatNow sends a heartbeat without waiting for its time.
func (a *Agent) beatNow() {
	select {
	case a.beats <- struct{}{}:
	default:
	}
}
