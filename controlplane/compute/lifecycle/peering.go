package lifecycle

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// How long a peering request waits for acceptance, and how long an ended peering connection stays visible (Amazon VPC
// peering guide, "VPC peering connection lifecycle").
const (
	PeeringRequestTimeout     = 7 * 24 * time.Hour
	DeletedPeeringVisibleFor  = 2 * time.Hour      // deleted or failed
	RejectedPeeringVisibleFor = 2 * 24 * time.Hour // rejected or expired
)

// PeeringDue returns the time at which ReconcilePeering next has work to do if the peering connection does not change.
// The time may be in the past. Zero means never.
func PeeringDue(r store.Reader, id string) time.Time {
	p := store.Peerings.Get(r, id)
	if p == nil {
		return time.Time{}
	}
	switch p.State {
	case model.PeeringPending:
		return p.Expires
	case model.PeeringDeleted, model.PeeringFailed:
		return p.Changed.Add(DeletedPeeringVisibleFor)
	case model.PeeringRejected, model.PeeringExpired:
		return p.Changed.Add(RejectedPeeringVisibleFor)
	}
	return time.Time{}
}

// ReconcilePeering expires a request that was not accepted in time, and deletes an ended peering connection when its
// period of visibility is over.
func ReconcilePeering(tx *store.Tx, id string) error {
	due := PeeringDue(tx, id)
	if due.IsZero() || tx.Now().Before(due) {
		return nil
	}
	p := *store.Peerings.Get(tx, id)
	if p.State != model.PeeringPending {
		return store.Peerings.Delete(tx, id)
	}
	p.State, p.Message, p.Changed = model.PeeringExpired, "Expired: the request was not accepted in time", tx.Now()
	return store.Peerings.Put(tx, &p)
}
