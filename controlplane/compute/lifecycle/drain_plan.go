package lifecycle

import (
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A Departure says what happens to an instance when its host is drained.
type Departure struct {
	Instance string `json:"instance"`
	Name     string `json:"name,omitempty"`
	Account  string `json:"account"`

	// To is the name of the host to which the instance migrates. If To is empty, the instance stops, and Why is the
	// reason.
	To  string `json:"to,omitempty"`
	Why string `json:"why,omitempty"`
	// Erases means that stopping the instance erases its instance store.
	Erases bool `json:"erases,omitempty"`
	// Unprotected means that the instance has a usable replica now, but has none after the migration until a new
	// replica is complete.
	Unprotected bool `json:"unprotected,omitempty"`
}

// Stops reports whether the instance cannot migrate.
func (d Departure) Stops() bool { return d.To == "" }

// RehearseDrain is a dry run of Evacuate for all instances of a host. It assumes that each migration succeeds at once.
// The caller must discard the transaction. Before that, it may rehearse the drain of further hosts, which then include
// the guests that migrated to them.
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
