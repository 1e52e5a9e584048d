package agent

import (
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/internal/base/backoff"
)

// releaseTimeout is how long ReleaseGuests waits for the servers to agree. It is long enough for a leader election.
const releaseTimeout = 10 * time.Second

// ReleaseGuests lets guests and file servers keep running after the agent exits. Call it before a planned stop of Run.
//
// Without an agent, the host's lease (its time-limited permission to run guests) expires. The guardian, a separate
// process, then kills every guest and file server that has a mark in its folder, and the servers restart them
// elsewhere. ReleaseGuests asks the servers not to restart them, and waits until the marks are removed. It logs a
// warning if marks remain.
func (a *Agent) ReleaseGuests(ctx context.Context) {
	marks := a.guardianMarks()
	if len(marks) == 0 {
		return
	}

	// If the machine is shutting down, the guests end anyway. Keep the marks, so that other hosts can restart the
	// guests.
	if a.executor.HostIsShuttingDown(ctx) {
		return
	}

	if slices.ContainsFunc(marks, a.canBeReleased) {
		a.lease.stopping.Store(true)
		a.requestHeartbeat()

		ctx, cancel := context.WithTimeout(ctx, releaseTimeout)
		defer cancel()
		// The error is ignored, because the marks are checked below.
		_ = backoff.Between(20*time.Millisecond, 200*time.Millisecond).Poll(ctx, func() (bool, error) {
			return !slices.ContainsFunc(a.guardianMarks(), a.canBeReleased), nil
		})
	}

	if left := a.guardianMarks(); len(left) > 0 {
		a.cfg.Log.Warn("the servers have not released this host's guests, so fencing stays; "+
			"start Mica again before the lease expires, or the guardian turns them off", "host_id", a.cfg.HostID, "guests", len(left))
		return
	}
	a.cfg.Log.Info("released this host's guests from the guardian; they are not recovered automatically until Mica runs here again",
		"host_id", a.cfg.HostID, "guests", len(marks))
}

// guardianMarks returns the guests and file servers that the guardian kills if the lease expires.
func (a *Agent) guardianMarks() []guardian.Mark {
	if a.cfg.Guardian == "" {
		return nil
	}

	marks, err := a.cfg.Guardian.Marks()
	if err != nil {
		a.cfg.Log.Error("cannot read the record of a guarded guest", "host_id", a.cfg.HostID, "err", err)
	}
	return marks
}

// canBeReleased reports whether the servers can agree to the removal of a mark. They cannot if they run an older
// version of Mica, or no longer assign the marked guest or file server to this host.
func (a *Agent) canBeReleased(m guardian.Mark) bool {
	return a.assignments.Boot(m.Instance).GetGuard() != nil || a.assignments.Volume(m.Instance).GetFileServer().GetGuard() != nil
}

// mayMarkRunning reports whether a running guest or file server can be marked for the guardian now. More than half of
// the lease must be left, so that the guardian does not kill it right away.
func (a *Agent) mayMarkRunning() bool {
	left := a.cfg.Guardian.Until() - guardian.Now()
	return !a.lease.stopping.Load() && a.cfg.Guardian.CheckLease() == nil && left > time.Duration(a.lease.ttl.Load())/2
}

// requestHeartbeat requests an immediate heartbeat.
func (a *Agent) requestHeartbeat() {
	select {
	case a.heartbeatRequests <- struct{}{}:
	default:
	}
}
