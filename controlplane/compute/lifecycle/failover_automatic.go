package lifecycle

import (
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// FailoverDelay is how long a host must be down before its instances fail over automatically. A host that is only
// rebooting should keep its instances, because its disks have writes that the replicas lack.
const FailoverDelay = 5 * time.Minute

// failsOverAutomatically reports whether an instance on local disks restarts from its replica, without an operator's
// command, if its host fails. That needs the host's guardian, a watchdog process that kills the guest when the host
// loses contact, so that the guest never runs twice.
func failsOverAutomatically(r store.Reader, i *model.Instance, h *model.Host) bool {
	return h.Guardian && ReplicaInterval(r, i) > 0 && ReplicationSettings(r).Automatic
}

// isFreshEnough reports whether c, a copy of the disks of the instance or file system id, is recent enough for an
// automatic failover. It must be at least as new as the latest intact replica (the copy that is regularly sent to
// another host), because nobody expects an automatic rollback to last week's backup. A nil c is not fresh.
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

// failOverAutomatically restores an instance from a recent copy of its disks and starts it elsewhere, once its host has
// been down for FailoverDelay. The caller must know that the old guest has ended. If no other host can start the
// instance, the change is undone, because the failed host may still return with newer data.
func failOverAutomatically(tx *store.Tx, i *model.Instance, was *model.Host, policy scheduler.Policy) error {
	if tx.Now().Sub(was.UpChanged) < FailoverDelay || !Recoverable(tx, i, Boot(tx, i)) {
		return nil
	}
	c, _ := instanceCopy(tx, i, was)
	if !isFreshEnough(tx, i.ID, c) {
		return nil
	}

	before := tx.Savepoint()
	items, err := restoreInstanceFromCopy(tx, i, c, policy)
	if err != nil || items[0].StartsOn != "" {
		return err
	}
	return tx.RollBack(before)
}

// RecoversAutomatically reports whether an instance is set up to restart on another host, without an operator's
// command, if its host fails now. b is the instance's current guest, or nil. It does not check that another host has
// capacity.
func RecoversAutomatically(r store.Reader, i *model.Instance, b *model.Boot) bool {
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
