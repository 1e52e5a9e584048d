package agent

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// A storage pool is a directory for volumes, usually on its own drive. A volume moves to another pool of its host when
// the servers set its PoolMove field. This file copies volumes that no guest has open. For an open volume, QEMU makes
// the copy (pool_move_live.go). An interrupted move starts again from the beginning.

// maxMoveAttempts limits how often a move is restarted. QEMU does not say whether a copy was ended by a snapshot, which
// is harmless, or by a write error, which would otherwise be retried forever.
const maxMoveAttempts = 10

var errMoveInterrupted = fmt.Errorf("the copy was interrupted %d times, by snapshots, starts of the guest or write errors", maxMoveAttempts)

// poolMoves tracks the progress of the moves that this process has worked on.
type poolMoves struct {
	mu  sync.Mutex
	all map[string]poolMove // by volume
}

// poolMove is the progress of one volume's move to another pool.
type poolMove struct {
	number   int64 // distinguishes this move from earlier moves of the volume
	percent  int   // how much the current attempt has copied
	attempts int   // how often the copy was started
	failure  error // if not nil, the move has failed and is not retried
	arrived  bool  // the volume is in the target pool
}

// update applies change to the progress of the move that want asks for, and returns the result. The progress of an
// earlier move of the volume is discarded.
func (m *poolMoves) update(want *agentpb.Volume, change func(*poolMove)) poolMove {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.all[want.Id]
	if number := want.GetPoolMove().GetNumber(); now.number != number {
		now = poolMove{number: number}
	}

	if now.number == 0 {
		delete(m.all, want.Id)
		return now
	}
	change(&now)
	m.all[want.Id] = now
	return now
}

func (m *poolMoves) get(want *agentpb.Volume) poolMove { return m.update(want, func(*poolMove) {}) }

// targetPool returns the pool to which a volume still has to move, or "".
func (a *Agent) targetPool(want *agentpb.Volume) string {
	to := want.GetPoolMove().GetTo()
	if to == "" || to == a.cfg.Images.PoolOf(want.Id) || want.Deleted || want.Incoming || want.From != nil || a.poolMoves.get(want).failure != nil {
		return ""
	}
	return to
}

// updateMove applies a change to a move's progress, and reports the volume's status if anything has changed.
func (a *Agent) updateMove(want *agentpb.Volume, change func(*poolMove)) {
	if before := a.poolMoves.get(want); a.poolMoves.update(want, change) != before {
		a.reportVolume(want, a.stallReason(want.InstanceId))
	}
}

// beginAttempt counts an attempt to move a volume, and reports whether the move may still go ahead.
func (a *Agent) beginAttempt(want *agentpb.Volume) bool {
	a.updateMove(want, func(m *poolMove) {
		if m.attempts, m.percent = m.attempts+1, 0; m.attempts > maxMoveAttempts {
			m.failure = errMoveInterrupted
		}
	})
	return a.targetPool(want) != ""
}

// failMove gives up a volume's move, and reports err to the servers.
func (a *Agent) failMove(want *agentpb.Volume, err error) {
	a.cfg.Log.Warn("a volume stays in its pool", "volume", want.Id, "to", want.GetPoolMove().GetTo(), "err", err)
	a.updateMove(want, func(m *poolMove) { m.failure = err })
}

// cleanUpMove deletes the unused copies of a volume whose move has finished, failed or been canceled, and reports to
// the servers whether the volume is in the target pool.
func (a *Agent) cleanUpMove(want *agentpb.Volume) (err error) {
	if a.cfg.Images.HasMoveLeftovers(want.Id) {
		err = a.cfg.Images.DeleteMoveLeftovers(want.Id)
		a.status.hint()
	}
	a.updateMove(want, func(m *poolMove) { m.arrived = a.cfg.Images.PoolOf(want.Id) == want.GetPoolMove().GetTo() })
	return err
}

// addPoolStatus adds a volume's pool and the progress of its move to its status.
func (a *Agent) addPoolStatus(s *agentpb.VolumeStatus, want *agentpb.Volume) {
	s.Pool = a.cfg.Images.PoolOf(want.Id)
	if m := a.poolMoves.get(want); m.number != 0 {
		// The percentage is rounded, because the servers store each change.
		s.PoolMove = &agentpb.PoolMoveStatus{Number: m.number, Percent: int32(m.percent / 5 * 5), Arrived: m.arrived}
		if m.failure != nil {
			s.PoolMove.Failure = m.failure.Error()
		}
	}
}

// moveUnused advances the move of a volume that no guest has open, and returns when to call it again (0 if there is no
// need).
func (a *Agent) moveUnused(ctx context.Context, want *agentpb.Volume) (time.Duration, error) {
	if a.cfg.Images == nil || (want.PoolMove == nil && !a.cfg.Images.HasMoveLeftovers(want.Id)) {
		return 0, nil
	}
	// While a guest has the volume open, moveDisks handles the move.
	if guest, err := a.openedBy(want.Id); err != nil || guest != "" {
		return 2 * time.Second, err
	}

	if a.targetPool(want) == "" {
		return 0, a.cleanUpMove(want)
	}
	if _, err := a.cfg.Images.Volume(want.Id); a.snapshots.hasPending(want.Id) || a.mustFinishLoading(want) || (err != nil && !want.Exists) {
		return 2 * time.Second, nil
	}

	ctx, cancel := context.WithTimeout(ctx, time.Millisecond) // only the wait times out; the copy continues in the background
	defer cancel()
	a.fetches.wait(ctx, "pool "+want.Id, func(ctx context.Context, _ string) error {
		a.copyUnused(ctx, want)
		return nil
	})
	return time.Second, nil
}

// copyUnused copies a volume to its target pool. It gives up when a guest or a snapshot needs the volume, or the
// assignment changes.
func (a *Agent) copyUnused(ctx context.Context, want *agentpb.Volume) {
	proceed := func(percent int) error {
		guest, err := a.openedBy(want.Id)
		now := a.assignments.Volume(want.Id)
		if err != nil || guest != "" || ctx.Err() != nil || a.snapshots.hasPending(want.Id) ||
			now.GetPoolMove().GetNumber() != want.PoolMove.Number || a.targetPool(now) == "" {
			return errors.Join(imagestore.ErrChanged, err)
		}
		a.updateMove(now, func(m *poolMove) { m.percent = percent })
		return nil
	}

	if proceed(0) != nil || !a.beginAttempt(want) {
		return
	}

	failpoint.Hit("pool.before.copy")
	err := a.cfg.Images.Move(want.Id, want.PoolMove.To, proceed)
	failpoint.Hit("pool.after.copy")
	if err != nil && !errors.Is(err, imagestore.ErrChanged) {
		a.failMove(want, err)
	}
}
