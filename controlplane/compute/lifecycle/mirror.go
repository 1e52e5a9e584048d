package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/state/store"
)

// EndMirrorSessions deletes the sessions of an interface that is being deleted.
func EndMirrorSessions(tx *store.Tx, eni string) error {
	for _, s := range slices.Collect(store.MirrorSessions.By(tx, "interface", eni)) {
		if err := store.MirrorSessions.Delete(tx, s.ID); err != nil {
			return err
		}
	}
	return nil
}
