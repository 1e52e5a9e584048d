package nodes

import (
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The history of an account in a region is limited by age, as at AWS, and also by size.
const (
	keepFor             = 30 * 24 * time.Hour
	keptCommands        = 1000
	keptInvocations     = 10_000
	keptSessions        = 1000
	keptAutomations     = 1000
	keptAutomationBytes = 16 << 20
	keptOpenings        = 100 // of each window
)

// unfinished returns an owner's prefix in the indexes "ended".
func unfinished(o model.Owned) string {
	return store.Key(operation.Unfinished, o.Account, o.Region, "")
}

var commandHistory = &operation.History[*model.Command]{
	Table: store.Commands, ByEnded: store.CommandsByEnded, For: keepFor, Count: keptCommands, DeleteParts: deleteInvocations,
	End: func(cmd *model.Command) (model.Owned, time.Time) { return cmd.Owned, cmd.Ended },
	Full: func(r store.Reader, o model.Owned) bool {
		return store.InvocationsByOwner.Count(r, ownerKey(o)) > keptInvocations
	},
}

var sessionHistory = &operation.History[*model.SSMSession]{
	Table: store.SSMSessions, ByEnded: store.SSMSessionsByEnded, For: keepFor, Count: keptSessions,
	End: func(s *model.SSMSession) (model.Owned, time.Time) { return s.Owned, s.Ended },
}

var automationHistory = &operation.History[*model.Automation]{
	Table: store.Automations, ByEnded: store.AutomationsByEnded, For: keepFor, Count: keptAutomations,
	End: func(a *model.Automation) (model.Owned, time.Time) { return a.Owned, a.Ended },
	Full: func(r store.Reader, o model.Owned) bool {
		return store.Automations.Bytes(r, o.Account) > keptAutomationBytes
	},
}

func deleteInvocations(tx *store.Tx, cmd *model.Command) error {
	for inv := range invocations(tx, cmd.ID) {
		for _, step := range inv.Steps {
			if err := store.StepOutputs.Delete(tx, store.Key(inv.ID, step.Name)); err != nil {
				return err
			}
		}
		if err := store.Invocations.Delete(tx, inv.ID); err != nil {
			return err
		}
	}
	return nil
}
