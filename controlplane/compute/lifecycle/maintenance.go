package lifecycle

import (
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// maintenanceReason is the explanation that users see for an instance that is stopped for its host's maintenance. The
// maintenance job starts such instances again afterwards.
var maintenanceReason = model.ReasonFor(DrainReason.Code, "Stopped for the maintenance of its host")

// BeginMaintenance marks a host as draining for maintenance: it accepts no new guests, and its guests migrate away.
// Instances that cannot migrate keep running until the maintenance job stops them.
func BeginMaintenance(tx *store.Tx, h *model.Host) error {
	next := *h
	next.Cordoned, next.Draining, next.Maintenance = true, true, tx.Now()
	return store.Hosts.Put(tx, &next)
}

// UnderMaintenance reports whether a maintenance job is working on a host now.
func UnderMaintenance(r store.Reader, h *model.Host) bool {
	j := store.JobsByLock.First(r, model.LockMachines)
	return j != nil && !h.Maintenance.Before(j.Created)
}

// ScheduleStop records the time at which an instance's guest on a host will be stopped. The instance's user sees that
// time in advance, as a scheduled event. If a stop is already scheduled, its time is kept.
func ScheduleStop(tx *store.Tx, host, instance string, at time.Time) error {
	for b := range store.BootsByInstance.All(tx, instance) {
		if b.Host == host && b.Phase < model.PhaseEnded && b.ScheduledStop.IsZero() {
			next := *b
			next.ScheduledStop = at
			return store.Boots.Put(tx, &next)
		}
	}
	return nil
}

// cancelStops cancels the scheduled stops of all guests on a host.
func cancelStops(tx *store.Tx, host string) error {
	for _, b := range liveBoots(tx, host) {
		if b.ScheduledStop.IsZero() {
			continue
		}
		next := *b
		next.ScheduledStop = time.Time{}
		if err := store.Boots.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// StopForMaintenance asks an instance that cannot migrate to shut down.
func StopForMaintenance(tx *store.Tx, i *model.Instance, why string) error {
	reason := maintenanceReason
	reason.Message += ", because it cannot be migrated: " + why
	return stopFor(tx, i, model.WantStopped, reason)
}

// StoppedForMaintenance returns the instances that a host's maintenance has stopped or is stopping, and that nobody has
// started since.
func StoppedForMaintenance(r store.Reader, host string) (all []*model.Instance) {
	for v := range store.VolumesByHost.All(r, host) {
		i := store.Instances.Get(r, v.Instance)
		if i != nil && i.RootVolume == v.ID && v.Host == host && i.Effective() == model.WantStopped &&
			strings.HasPrefix(i.Reason.Message, maintenanceReason.Message) {
			all = append(all, i)
		}
	}
	slices.SortFunc(all, func(a, b *model.Instance) int { return a.Created.Compare(b.Created) })
	return all
}
