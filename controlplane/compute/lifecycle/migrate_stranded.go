package lifecycle

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// IsStranded reports whether a live migration has timed out while its source host is down. b is the row for the guest
// on the destination host. Normally the source must confirm a cancellation. Without EndStranded, the destination would
// keep the guest's capacity reserved, and could not be taken out of service, until the source returned.
func IsStranded(r store.Reader, b *model.Boot, now time.Time) bool {
	source := store.Hosts.Get(r, b.Move.From)
	return b.Incoming() && source != nil && !source.Up && now.Sub(b.Created) >= MigrationLimit
}

// EndStranded fails a migration for which IsStranded is true, and frees the destination's capacity. The disks stay on
// the source. If the source had already handed over the guest, the instance stops when that host returns.
func EndStranded(tx *store.Tx, b *model.Boot) error {
	return failMigration(tx, b, model.PhaseEnded, "the source host went down during the migration")
}
