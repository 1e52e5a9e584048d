package lifecycle

import (
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A Departure says what a drain does with an instance.
type Departure struct {
	Instance string `json:"instance"`
	Name     string `json:"name,omitempty"`
	Account  string `json:"account"`

	// To is the name of the host to which it migrates. Otherwise it stops, and Why is the reason.
	To  string `json:"to,omitempty"`
	Why string `json:"why,omitempty"`
	// Erases says that the stop erases an instance store.
	Erases bool `json:"erases,omitempty"`
	// Unprotected says that the instance is recoverable now, but not after the migration until a new replica is complete.
	Unprotected bool `json:"unprotected,omitempty"`
}

// Stops reports whether the instance cannot migrate.
func (d Departure) Stops() bool { return d.To == "" }

// RehearseDrain makes Evacuate's decisions for all instances of a host, as if each migration succeeded at once. The transaction
// must be discarded. It may first rehearse further hosts, which then have the guests that came to them.
func RehearseDrain(tx *store.Tx, id string, policy scheduler.Policy) ([]Departure, error) {
	plan := []Departure{}
	for _, b := range live(tx, id) {
		i := store.Instances.Get(tx, b.Instance)
		if i == nil || i.Epoch != b.Epoch || i.Effective() != model.WantRunning {
			continue
		}

		d := Departure{Instance: i.ID, Name: i.Tags["Name"], Account: i.Account}
		wasProtected := RecoveryPoint(tx, i) != nil
		var err error
		if IncomingMigration(tx, i.ID) == nil {
			if d.Why, _, err = leave(tx, i, b, policy); err != nil {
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
