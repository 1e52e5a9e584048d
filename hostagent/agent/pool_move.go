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

// A disk moves to another pool when its assignment asks for that. The volume loop copies a disk that no guest has, and the boot
// loop has a guest copy its own disk (pool_move_live.go). A move that is interrupted starts again from the beginning.

// maxMoveAttempts limits how often a move starts again. QEMU does not say whether a snapshot or a write error has ended a copy.
const maxMoveAttempts = 10

var errMoveInterrupted = fmt.Errorf("the copy was interrupted %d times, by snapshots, starts of the guest or write errors", maxMoveAttempts)

// poolMoves has the progress of the moves that this process has worked on.
type poolMoves struct {
	mu  sync.Mutex
	all map[string]poolMove // by volume
}

type poolMove struct {
	number   int64
	percent  int
	attempts int
	failure  error // it is final
	arrived  bool
}

// update changes the progress of a volume's assigned move, and returns it.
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

func (m *poolMoves) of(want *agentpb.Volume) poolMove { return m.update(want, func(*poolMove) {}) }

// destination returns the pool to which a volume's disk still has to move, or "".
func (a *Agent) destination(want *agentpb.Volume) string {
	to := want.GetPoolMove().GetTo()
	if to == "" || to == a.cfg.Images.PoolOf(want.Id) || want.Deleted || want.Incoming || want.From != nil || a.poolMoves.of(want).failure != nil {
		return ""
	}
	return to
}

// noteMove records a change in a move's progress, and reports it.
func (a *Agent) noteMove(want *agentpb.Volume, change func(*poolMove)) {
	if before := a.poolMoves.of(want); a.poolMoves.update(want, change) != before {
		a.tellVolume(want, a.stall(want.InstanceId))
	}
}

// beginAttempt counts an attempt, and reports whether it may be made.
func (a *Agent) beginAttempt(want *agentpb.Volume) bool {
	a.noteMove(want, func(m *poolMove) {
		if m.attempts, m.percent = m.attempts+1, 0; m.attempts > maxMoveAttempts {
			m.failure = errMoveInterrupted
		}
	})
	return a.destination(want) != ""
}

func (a *Agent) failMove(want *agentpb.Volume, err error) {
	a.cfg.Log.Warn("a volume stays in its pool", "volume", want.Id, "to", want.GetPoolMove().GetTo(), "err", err)
	a.noteMove(want, func(m *poolMove) { m.failure = err })
}

// settleMove deletes what a move has left of a disk that does not move any more, and reports an arrival.
func (a *Agent) settleMove(want *agentpb.Volume) (err error) {
	if a.cfg.Images.HasSpares(want.Id) {
		err = a.cfg.Images.DropSpares(want.Id)
		a.status.hint()
	}
	a.noteMove(want, func(m *poolMove) { m.arrived = a.cfg.Images.PoolOf(want.Id) == want.GetPoolMove().GetTo() })
	return err
}

// addPool adds a volume's pool and the progress of its move to its status.
func (a *Agent) addPool(s *agentpb.VolumeStatus, want *agentpb.Volume) {
	s.Pool = a.cfg.Images.PoolOf(want.Id)
	if m := a.poolMoves.of(want); m.number != 0 {
		s.PoolMove = &agentpb.PoolMoveStatus{Number: m.number, Percent: int32(m.percent / 5 * 5), Arrived: m.arrived} // the servers store each change
		if m.failure != nil {
			s.PoolMove.Failure = m.failure.Error()
		}
	}
}

// moveUnused advances the move of a disk that no guest has.
func (a *Agent) moveUnused(ctx context.Context, want *agentpb.Volume) (time.Duration, error) {
	if a.cfg.Images == nil || (want.PoolMove == nil && !a.cfg.Images.HasSpares(want.Id)) {
		return 0, nil
	}
	if guest, err := a.holder(want.Id); err != nil || guest != "" { // until it ends or lets go, the boot loop has the move
		return 2 * time.Second, err
	}
	if a.destination(want) == "" {
		return 0, a.settleMove(want)
	}
	if _, err := a.cfg.Images.Volume(want.Id); a.snapshots.wanted(want.Id) || a.completes(want) || (err != nil && !want.Exists) {
		return 2 * time.Second, nil
	}

	ctx, cancel := context.WithTimeout(ctx, time.Millisecond) // the copy itself goes on
	defer cancel()
	a.fetches.wait(ctx, "pool "+want.Id, func(ctx context.Context, _ string) error {
		a.copyUnused(ctx, want)
		return nil
	})
	return time.Second, nil
}

func (a *Agent) copyUnused(ctx context.Context, want *agentpb.Volume) {
	proceed := func(percent int) error {
		guest, err := a.holder(want.Id)
		now := a.set.Volume(want.Id)
		if err != nil || guest != "" || ctx.Err() != nil || a.snapshots.wanted(want.Id) ||
			now.GetPoolMove().GetNumber() != want.PoolMove.Number || a.destination(now) == "" {
			return errors.Join(imagestore.ErrChanged, err)
		}
		a.noteMove(now, func(m *poolMove) { m.percent = percent })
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
