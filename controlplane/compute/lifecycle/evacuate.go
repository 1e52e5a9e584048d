package lifecycle

import (
	"errors"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Limits for draining a host, which means moving all guests off it.
const (
	maxDrainMigrations = 2 // how many guests migrate away at the same time
	maxDrainAttempts   = 2 // how many migrations of a guest may fail before the guest is stopped instead
)

// drainRequester is the requester recorded for migrations that a drain starts.
const drainRequester = "drain"

// EvacuationResult is the result of one call to Evacuate.
type EvacuationResult struct {
	Moving []string // instances whose migration was started
	// Instances that must wait for other migrations, for a start or disk change to finish, or for a host to return.
	Waiting []string
	Stopped map[string]string // instances that were stopped because they cannot migrate, with the reasons
	// Stuck has the instances that cannot migrate but still run, with the reasons. `mica host maintain` stops them
	// later.
	Stuck map[string]string
}

// Evacuate closes a host to new guests (cordons it), and migrates its instances to other hosts, a few at a time. An
// instance that cannot migrate is stopped. Call Evacuate repeatedly for as long as NeedsEvacuation is true.
func Evacuate(tx *store.Tx, id string, policy scheduler.Policy) (out EvacuationResult, err error) {
	h := store.Hosts.Get(tx, id)
	if h == nil {
		return out, nil
	}
	if !h.Cordoned || !h.Draining {
		next := *h
		next.Cordoned, next.Draining = true, true
		if err := store.Hosts.Put(tx, &next); err != nil {
			return out, err
		}
	}

	out.Stopped, out.Stuck = map[string]string{}, map[string]string{}
	leaving := 0
	for _, b := range liveBoots(tx, id) {
		if b.Incoming() { // a guest is migrating to the draining host
			if err := CancelMigration(tx, b, "host "+id+" is being drained"); err != nil {
				return out, err
			}
		}
		if IncomingMigration(tx, b.Instance) != nil {
			leaving++
		}
	}

	for _, b := range liveBoots(tx, id) {
		i := store.Instances.Get(tx, b.Instance)
		switch {
		case i == nil || i.Epoch != b.Epoch || i.Effective() != model.WantRunning || IncomingMigration(tx, i.ID) != nil:
			continue
		// A guest that is starting, or whose volumes are changing, migrates later.
		case leaving >= maxDrainMigrations || b.Phase < model.PhaseRunning || hasPendingDiskChange(tx, i.ID) || loadingVolume(tx, i.ID) != nil || ReplacingRoot(tx, i.ID) != nil:
			out.Waiting = append(out.Waiting, i.ID)
			continue
		}

		why, final, err := startDrainMigration(tx, i, b, policy)
		if err != nil {
			return out, err
		}
		if why == "" {
			leaving++
			out.Moving = append(out.Moving, i.ID)
			continue
		}

		if !final && mayMigrateSoon(tx, h) {
			out.Waiting = append(out.Waiting, i.ID)
			continue
		}
		if !h.Maintenance.IsZero() {
			out.Stuck[i.ID] = why
			continue
		}
		out.Stopped[i.ID] = why
		if err := stopFor(tx, i, model.WantStopped, drainStopReason(why)); err != nil {
			return out, err
		}
	}
	return out, nil
}

// mayMigrateSoon reports whether a guest that cannot migrate from a host now may be able to soon, and so should not be
// stopped yet. That is the case if a host of the zone is down, because hosts disconnect briefly whenever the control
// plane elects a new leader. It is also the case during a migration, which temporarily takes capacity on two hosts.
func mayMigrateSoon(r store.Reader, from *model.Host) bool {
	for h := range store.HostsByZone.All(r, store.Key(from.Region, from.Zone)) {
		if !h.Up && (h.ID == from.ID || !h.Cordoned) {
			return true
		}
		for _, b := range liveBoots(r, h.ID) {
			if i := store.Instances.Get(r, b.Instance); i == nil || i.Epoch != b.Epoch {
				return true
			}
		}
	}
	return false
}

// startDrainMigration starts the migration of an instance away from a draining host. If the instance cannot migrate, it
// returns the reason and whether that reason is permanent. A lack of capacity and a host that is down are not
// permanent.
func startDrainMigration(tx *store.Tx, i *model.Instance, current *model.Boot, policy scheduler.Policy) (why string, final bool, err error) {
	// Since is when the host's maintenance began, if any; earlier failures do not count.
	failed, last, since := 0, "", hostOf(tx, i).Maintenance
	for b := range store.BootsByInstance.All(tx, i.ID) {
		hasFailed := b.Move.By == drainRequester && b.Move.Epoch == i.Epoch && b.Migrating() && b.Phase >= model.PhaseEnded
		if hasFailed && !b.Created.Before(since) && !hadOutage(tx, b) {
			failed, last = failed+1, b.Reason.Message
		}
	}
	if failed >= maxDrainAttempts {
		return last, true, nil
	}

	if err = checkCanLeaveHost(tx, i, current); err == nil {
		_, err = migrate(tx, current, "", drainRequester, policy)
	}
	if refused, ok := errors.AsType[*apierr.Error](err); ok {
		return strings.TrimSuffix(refused.Message, stopInsteadAdvice), refused.Code == "IncorrectInstanceState" && hostOf(tx, i).Up, nil
	}
	return "", false, err
}

// hadOutage reports whether a migration's source or destination host has been down since the migration began. Such a
// failure does not count as one of the guest's attempts.
func hadOutage(r store.Reader, migration *model.Boot) bool {
	for _, id := range []string{migration.Move.From, migration.Host} {
		h := store.Hosts.Get(r, id)
		if h == nil || !h.Up || h.UpChanged.After(migration.Created) {
			return true
		}
	}
	return false
}

// hostOf returns the host of an instance's current or last guest, or the zero Host if there is none.
func hostOf(r store.Reader, i *model.Instance) model.Host {
	if b := Boot(r, i); b != nil {
		if h := store.Hosts.Get(r, b.Host); h != nil {
			return *h
		}
	}
	return model.Host{}
}

// NeedsEvacuation reports whether Evacuate has work to do on a host.
func NeedsEvacuation(r store.Reader, h *model.Host) bool {
	return h.Draining && slices.ContainsFunc(liveBoots(r, h.ID), func(b *model.Boot) bool {
		i := store.Instances.Get(r, b.Instance)
		return (b.Incoming() && b.Move.Cancel == "") || (i != nil && i.Epoch == b.Epoch && i.Effective() == model.WantRunning && IncomingMigration(r, i.ID) == nil)
	})
}

// drainStopReason returns the explanation that the user sees for an instance that is stopped because its host is
// draining. why says why the instance cannot migrate.
func drainStopReason(why string) model.Reason {
	out := DrainReason
	out.Message += ", and the instance cannot be migrated: " + strings.TrimPrefix(why, out.Code+": ")
	return out
}
