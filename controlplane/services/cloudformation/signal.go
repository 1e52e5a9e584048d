package cloudformation

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// maxSignals limits the signals of one operation on a resource.
const maxSignals = 2000

func (s *Service) signalResource(c *action.Call, in *api.SignalResourceInput) (*api.SignalResourceResult, error) {
	stack, row, err := findResource(c, *in.StackName, *in.LogicalResourceId)
	if err != nil {
		return nil, err
	}
	if row.Status != model.StackCreating && row.Status != model.StackUpdating {
		return nil, invalid("Resource %s is in %s state and cannot be signaled", row.Logical, row.Status)
	}
	return &api.SignalResourceResult{}, s.signal(c.Tx, stack, row, model.StackSignal{ID: *in.UniqueId, Success: *in.Status == "SUCCESS"})
}

// signal records a signal for a resource, unless it has arrived before.
func (s *Service) signal(tx *store.Tx, stack *model.Stack, row *model.StackResource, signal model.StackSignal) error {
	if slices.ContainsFunc(row.Signals, func(other model.StackSignal) bool { return other.ID == signal.ID }) {
		return nil
	}
	if len(row.Signals) >= maxSignals {
		return invalid("A resource can receive at most %d signals.", maxSignals)
	}

	e := s.edit(tx, stack)
	for _, a := range argumentsOf(versionOf(tx, stack.Version)) {
		if a.Secret {
			e.secrets.Add(a.Value)
		}
	}
	row.Signals = append(slices.Clip(row.Signals), signal)
	e.put(row)

	status := "FAILURE"
	if signal.Success {
		status = "SUCCESS"
	}
	e.report(row, "Received "+status+" signal with UniqueId "+signal.ID)
	return cmp.Or(job.Wake(tx, stack.Operation.Job), e.save())
}
