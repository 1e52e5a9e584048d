package selftest

// This file has the actions that move a guest's memory: to the disk, and to another host.

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var hibernate = action{title: "hibernating the guest", do: func(a *attempt) error {
	return a.request("StopInstances", &gen.StopInstancesRequest{InstanceIds: []string{a.Section.Guests[mainGuest]}, Hibernate: new(true)})
}}

var awaitHibernation = action{title: "hibernating the guest", do: func(a *attempt) error {
	switch i := a.guest(mainGuest); {
	case i == nil:
		return errors.New("the instance no longer exists")
	case lifecycle.State(a.state, i) == model.StateStopping:
		return notYet("the instance is still stopping")
	case !i.Hibernated():
		return fmt.Errorf("the guest's memory was not saved: %s", model.StateReasonOf(i).Message)
	}
	return nil
}}

var resume = action{title: "resuming the guest", do: func(a *attempt) error {
	if err := a.request("StartInstances", &gen.StartInstancesRequest{InstanceIds: []string{a.Section.Guests[mainGuest]}}); err != nil {
		return a.explainRefusal(err, a.host(firstHost))
	}
	return nil
}}

// noteEpoch names the note with the epoch of the boot that a guest migrates to.
const noteEpoch = "epoch"

var migrate = action{title: "migrating the guest", do: func(a *attempt) error {
	to := a.host(secondHost)
	b, err := lifecycle.Migrate(a.run.Tx, a.Section.Guests[mainGuest], to.ID, Kind, a.Placement)
	if err != nil {
		return a.explainRefusal(err, to)
	}
	a.note(noteEpoch, strconv.FormatInt(b.Epoch, 10))
	return nil
}}

var awaitMigration = action{title: "migrating the guest", do: func(a *attempt) error {
	epoch, _ := strconv.ParseInt(a.At.Notes[noteEpoch], 10, 64) // migrate has written it
	b := store.Boots.Get(a.state, model.BootID(a.Section.Guests[mainGuest], epoch))

	switch {
	case b == nil:
		return errors.New("the instance no longer exists")
	case b.Phase >= model.PhaseEnded:
		return explainMigration(b.Reason.Message, a.host(firstHost), a.host(secondHost))
	case !b.Move.Done || b.Phase < model.PhaseRunning:
		return notYet("the migration has not finished")
	}

	a.addFigure("migration", b.LastChange.Sub(b.Created).Round(100*time.Millisecond).Seconds(), "s")
	return nil
}}

// explainMigration adds the usual cause to a host's report that it could not connect.
func explainMigration(reason string, from, to *model.Host) error {
	if strings.Contains(reason, "dial tcp") {
		return fmt.Errorf("%s cannot connect to the migration port of %s, TCP %s; open that port in the firewall (%s)",
			from.Name, to.Name, to.Migration, reason)
	}
	return errors.New(reason)
}
