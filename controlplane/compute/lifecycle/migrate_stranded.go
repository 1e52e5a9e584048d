package lifecycle

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// IsStranded reports whether a migration has run out of time while its source host is down. Only the source can confirm a
// cancellation, so the destination would otherwise keep its capacity, and could not be drained, until that host returns.
func IsStranded(r store.Reader, b *model.Boot, now time.Time) bool {
	source := store.Hosts.Get(r, b.Move.From)
	return b.Incoming() && source != nil && !source.Up && now.Sub(b.Created) >= MoveLimit
}

// EndStranded ends the destination's part of a migration for which IsStranded is true. The disks stay on the source. If the
// source had already given the guest up, the instance stops when that host returns.
func EndStranded(tx *store.Tx, b *model.Boot) error {
	return stays(tx, b, model.PhaseEnded, "the source host went down during the migration")
}
