package backup

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// takeOverAfter is how long a restored cloud waits for a sign of the original, which saves its state every hour.
const takeOverAfter = saveEvery + 15*time.Minute

// takeover watches the repository of a restored cloud that does not own it yet.
type takeover struct {
	*Service
	looked time.Time
}

// step takes the repository over once the original cloud has been silent for long enough, and reports an
// original that still runs.
func (r *takeover) step(ctx context.Context) error {
	p := Plan(r.DB.Stale())
	if p == nil || p.Access != model.AccessWaiting || r.now().Sub(r.looked) < time.Minute {
		return nil
	}
	key, err := keyOf(p)
	if err != nil {
		return err
	}
	found, err := r.main(p).inspect(ctx, &agentpb.RepositoryCall_Inspect{})
	if err != nil {
		if r.now().Sub(p.Restore.Begun) < takeOverAfter { // Progress says so
			return nil
		}
		return errors.Join(err, r.editPlan(ctx, "TakeOverBackups", func(p *model.BackupPlan) { p.Trouble = err.Error() }))
	}
	r.looked = r.now()
	trouble, access := "", p.Access
	if found.Owner != p.Owner && (found.Owner != p.FormerOwner || originalRuns(p, statesOf(key, found.States))) {
		trouble = fmt.Sprintf("another cloud still writes to %s, so this cloud creates no backups; "+
			"stop that cloud and run `mica backup on %s --take-over`", p.Place, p.Place)
	} else if r.now().Sub(p.Restore.Begun) > takeOverAfter {
		if err := r.main(p).claim(ctx, found.Owner); err != nil {
			return err
		}
		access = model.AccessOwner
	}
	return r.update(ctx, "TakeOverBackups", func(tx *store.Tx) error {
		return edit(tx, store.BackupPlans, p.ID, func(p *model.BackupPlan) {
			if p.Access != model.AccessWaiting {
				return
			}
			p.Trouble, p.Access = trouble, access
			if access == model.AccessOwner {
				p.Since, p.Due = tx.Now(), tx.Now()
			}
		})
	})
}
