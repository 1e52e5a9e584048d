package lifecycle

import (
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A Departure says what happens to an instance when its host is drained, that is, emptied of guests.
type Departure struct {
	Instance string `json:"instance"`
	Name     string `json:"name,omitempty"` // the instance's Name tag
	Account  string `json:"account"`

	// To is the name of the host to which the instance migrates. It is empty if the instance is stopped instead.
	To string `json:"to,omitempty"`
	// Why is the reason that the instance cannot migrate, if To is empty.
	Why string `json:"why,omitempty"`
	// Erases means that the instance is stopped and thereby loses its instance store, the temporary disks on its host.
	Erases bool `json:"erases,omitempty"`
	// Unprotected means that the instance now has a replica, a copy of its disks for recovery on another host, but has
	// none after the migration until a new replica is complete.
	Unprotected bool `json:"unprotected,omitempty"`
}

// Stops reports whether the drain stops the instance, because it cannot migrate.
func (d Departure) Stops() bool { return d.To == "" }

// RehearseDrain returns what draining the host id would do to each of its running instances. It really starts the
// migrations in tx and marks them as successful, so the caller must discard the transaction. The caller may first
// rehearse further hosts in the same transaction, and their plans then include the guests that migrated to them.
func RehearseDrain(tx *store.Tx, id string, policy scheduler.Policy) ([]Departure, error) {
	plan := []Departure{}
	for _, b := range liveBoots(tx, id) {
		i := store.Instances.Get(tx, b.Instance)
		if i == nil || i.Epoch != b.Epoch || i.Effective() != model.WantRunning {
			continue
		}

		d := Departure{Instance: i.ID, Name: i.Tags["Name"], Account: i.Account}
		wasProtected := RecoveryPoint(tx, i) != nil
		var err error
		if IncomingMigration(tx, i.ID) == nil {
			if d.Why, _, err = startDrainMigration(tx, i, b, policy); err != nil {
				return nil, err
			}
		}

		if next := IncomingMigration(tx, i.ID); next != nil {
			d.To = store.Hosts.Get(tx, next.Host).Name
			err = ReportBoot(tx, id, BootReport{Instance: i.ID, Epoch: b.Epoch, Phase: model.PhaseReleased, Cause: model.EndMoved})
		}
		if err != nil {
			return nil, err
		}

		d.Erases = d.Stops() && i.Store.Disks > 0
		d.Unprotected = wasProtected && RecoveryPoint(tx, i) == nil
		plan = append(plan, d)
	}
	return plan, nil
}
