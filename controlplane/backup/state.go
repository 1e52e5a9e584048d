package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// saveEvery is how often the state is saved between backups. A restored cloud takes these states as the sign that
	// the original still runs.
	saveEvery = time.Hour
	// hourlyKept is how many of them the repository keeps.
	hourlyKept = 10
	// maxSealed is the largest state that fits into a command to a host.
	maxSealed = 60 << 20
)

// save writes the servers' state into the repository under a name, and reads it back.
func (s *Service) save(ctx context.Context, p *model.BackupPlan, name string) error {
	key, err := keyOf(p)
	if err != nil {
		return err
	}
	return s.saveIn(ctx, s.main(p), key, name)
}

func (s *Service) saveIn(ctx context.Context, r repository, key backupkey.Key, name string) error {
	var state bytes.Buffer
	if err := s.WriteState(ctx, &state); err != nil {
		return err
	}
	sealed, err := key.SealState(name, state.Bytes())
	if err != nil {
		return err
	}
	if len(sealed) > maxSealed {
		return fmt.Errorf("the servers' state has %d MiB after compression, and the limit is %d MiB", len(sealed)>>20, maxSealed>>20)
	}
	put := &agentpb.RepositoryCall_PutState{Name: name, Sealed: sealed}
	if _, err := r.do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_PutState_{PutState: put}}); err != nil {
		return err
	}
	_, damage, err := r.readState(ctx, key, name)
	if err == nil && damage != "" {
		err = errors.New(damage)
	}
	return err
}

// saveHourly saves a state that belongs to no backup, and records the outcome in the plan.
func (s *Service) saveHourly(ctx context.Context) error {
	_, err := s.saveNow(ctx)
	return err
}

// saveNow is saveHourly, and returns the state's name.
func (s *Service) saveNow(ctx context.Context) (name string, err error) {
	s.saving.Lock()
	defer s.saving.Unlock()
	var p *model.BackupPlan
	var now time.Time // the state's clock never goes back, so names sort by age
	if err := s.update(ctx, "SaveState", func(tx *store.Tx) error { p, now = active(tx), tx.Now(); return nil }); err != nil || p == nil {
		return "", err
	}
	key, failed := keyOf(p)
	if failed == nil {
		failed = s.reclaim(ctx, p)
	}
	if failed == nil {
		name = key.NameState(now, "")
		failed = s.save(ctx, p, name)
	}
	if ctx.Err() != nil {
		return "", ctx.Err()
	}
	if errors.Is(failed, dispatch.ErrNoHost) { // it has yet to connect to a new leader, or will soon count as down
		return "", failed
	}
	return name, errors.Join(failed, s.editPlan(ctx, "SaveState", func(p *model.BackupPlan) {
		p.Trouble = text(failed)
		if failed == nil {
			p.Saved = now
		}
	}))
}

// reclaim writes the owner file of a repository that lacks one: an earlier release made it, or the file was lost.
func (s *Service) reclaim(ctx context.Context, p *model.BackupPlan) error {
	found, err := s.main(p).inspect(ctx, &agentpb.RepositoryCall_Inspect{})
	switch {
	case err != nil || found.Owner == p.Owner:
		return err
	case found.Owner == "":
		return s.main(p).claim(ctx, "")
	}
	return takenOver(p)
}

func takenOver(p *model.BackupPlan) error {
	message := fmt.Sprintf("another cloud owns the repository at %s now; stop that cloud and run "+
		"`mica backup on %s --take-over`, or choose another location", p.Place, p.Place)
	return &agentpb.Error{Code: agentpb.CodeRepositoryForeign, Message: message}
}

// pruneStates deletes this cloud's states that no backup needs, except the newest hourly ones.
func (s *Service) pruneStates(ctx context.Context, r repository, key backupkey.Key) error {
	found, err := r.inspect(ctx, &agentpb.RepositoryCall_Inspect{})
	if err != nil {
		return err
	}
	v, hourly, old := s.DB.Stale(), 0, &agentpb.RepositoryCall_Delete{} // a backup's row exists before its record
	for _, state := range statesOf(key, found.States) {
		if b := store.Backups.Get(v, state.Backup); b != nil && b.Record == state.Name {
			continue
		}
		if state.Backup == "" {
			hourly++
			if hourly <= hourlyKept {
				continue
			}
		}
		if state.Mark == "" { // the name does not identify the cloud that saved it
			if _, damage, err := r.readState(ctx, key, state.Name); err != nil || damage != "" {
				continue
			}
		}
		old.States = append(old.States, state.Name)
	}
	return r.delete(ctx, old)
}
