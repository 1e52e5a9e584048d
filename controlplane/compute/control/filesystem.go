package control

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
)

// fileSystem places, moves, recovers or removes a file system, if that is due.
func (c *Control) fileSystem(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	if lifecycle.FileSystemStep(db.Stale(), id, now, c.Placement, c.serverEnded(db.Stale(), id)) == nil {
		return 0, nil
	}
	return 0, db.Update(ctx, store.Meta{Action: "TendFileSystem", Actor: "control"}, func(tx *store.Tx) error {
		if step := lifecycle.FileSystemStep(tx, id, now, c.Placement, c.serverEnded(tx, id)); step != nil {
			return step(tx)
		}
		return nil
	})
}

// serverEnded returns a function that reports whether a host's lease has ended its server of a file system.
func (c *Control) serverEnded(r store.Reader, id string) func(host string) bool {
	return func(host string) bool { return c.fenced(host) && !lifecycle.MayServeUnguarded(r, id, host) }
}
