package lifecycle

import (
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// FailoverDelay is how long a host must be down before its instances fail over by themselves. A host that only restarts should
// keep its instances, because it has their last writes.
const FailoverDelay = 5 * time.Minute

// failsOverByItself reports whether the guardian must fence an instance's guests on a host with local disks.
func failsOverByItself(r store.Reader, i *model.Instance, h *model.Host) bool {
	return h.Guardian && ReplicaInterval(r, i) > 0 && ReplicationSettings(r).Automatic
}

// isFreshEnough reports whether an instance or a file system may return to a copy without a command. The copy may be nil. It must
// be a replica or newer than one, because nobody expects a return to last week's backup.
func isFreshEnough(r store.Reader, id string, c *copies.Copy) bool {
	if c == nil {
		return false
	}
	for _, replica := range Replicas(r, id) {
		if replica.Protects() {
			return !c.Points[0].At.Before(replica[0].Created) || c.Points[0].Snapshot.Replica == id
		}
	}
	return false
}

// failOverLost is the automatic failover of an instance whose guest has certainly ended. It does nothing unless the instance can
// start, because its host may still return with the last writes.
func failOverLost(tx *store.Tx, i *model.Instance, was *model.Host, policy scheduler.Policy) error {
	if tx.Now().Sub(was.UpChanged) < FailoverDelay || !Recoverable(tx, i, Boot(tx, i)) {
		return nil
	}
	c, _ := instanceCopy(tx, i, was)
	if !isFreshEnough(tx, i.ID, c) {
		return nil
	}

	before := tx.Savepoint()
	items, err := failOver(tx, i, c, policy)
	if err != nil || items[0].StartsOn != "" {
		return err
	}
	return tx.RollBack(before)
}

// RecoversByItself reports whether an instance is set up to start elsewhere without a command if its boot's host dies now. Only
// RehearseLoss also knows whether another host has room.
func RecoversByItself(r store.Reader, i *model.Instance, b *model.Boot) bool {
	if b == nil || !b.Guarded || b.Phase >= model.PhaseEnded || !Recoverable(r, i, b) {
		return false
	}
	host := store.Hosts.Get(r, b.Host)
	if host.Storage == "" {
		c, _ := instanceCopy(r, i, host)
		return isFreshEnough(r, i.ID, c)
	}

	for h := range store.HostsByZone.All(r, store.Key(i.Region, i.Zone)) {
		if h.Up && h.ID != host.ID && h.Storage == host.Storage {
			return true
		}
	}
	return false
}
