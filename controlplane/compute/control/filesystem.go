package control

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
)

// reconcileFileSystem places, moves, recovers or removes an EFS file system, if such a step is due.
func (c *Control) reconcileFileSystem(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	if lifecycle.FileSystemStep(db.Stale(), id, now, c.Placement, c.fileServerFenced(db.Stale(), id)) == nil {
		return 0, nil
	}
	return 0, db.Update(ctx, store.Meta{Action: "TendFileSystem", Actor: "control"}, func(tx *store.Tx) error {
		if step := lifecycle.FileSystemStep(tx, id, now, c.Placement, c.fileServerFenced(tx, id)); step != nil {
			return step(tx)
		}
		return nil
	})
}

// fileServerFenced returns a function that reports whether a host has been silent for so long that it has certainly
// stopped its server for a file system.
func (c *Control) fileServerFenced(r store.Reader, id string) func(host string) bool {
	return func(host string) bool { return c.fenced(host) && !lifecycle.MayServeUnguarded(r, id, host) }
}
