package backup

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// cancelCommands returns the steps that cancel Run Command's unfinished invocations. They may have run after the backup,
// and the restored disks have no record of that.
func cancelCommands(r store.Reader) (steps []func(*store.Tx) error) {
	for inv := range store.Invocations.List(r) {
		if inv.Status == model.RunPending || inv.Status == model.RunInProgress {
			steps = append(steps, func(tx *store.Tx) error {
				return edit(tx, store.Invocations, inv.ID, func(inv *model.Invocation) { inv.Cancel = true })
			})
		}
	}
	return steps
}
