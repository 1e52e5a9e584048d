package cloudformation

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The limits on the signals of one operation on a resource, or of a handle. They are all in one row.
const (
	maxSignals     = 2000
	maxSignalBytes = 128 << 10
)

func (s *Service) signalResource(c *action.Call, in *api.SignalResourceInput) (*api.SignalResourceResult, error) {
	stack, row, err := findResource(c, *in.StackName, *in.LogicalResourceId)
	if err != nil {
		return nil, err
	}
	caller := ptr.Val(c.Identity.Stack)
	toHandle := caller.Handle == row.ID
	if !toHandle && (caller.Handle != "" || (row.Status != model.StackCreating && row.Status != model.StackUpdating)) {
		return nil, invalid("Resource %s is in %s state and cannot be signaled", row.Logical, row.Status)
	}

	out := &api.SignalResourceResult{}
	signal := model.StackSignal{ID: *in.UniqueId, Success: *in.Status == "SUCCESS", Reason: caller.Reason, Data: caller.Data}
	if hasSignal(row, signal.ID) {
		return out, nil
	}
	if err := addSignal(row, signal); err != nil {
		return nil, err
	}
	if !toHandle { // clients would take an event of a handle for another completed resource
		e := s.edit(c.Tx, stack)
		e.report(row, "Received "+*in.Status+" signal with UniqueId "+signal.ID)
		if err := e.save(); err != nil {
			return nil, err
		}
	}
	if err := store.StackResources.Put(c.Tx, row); err != nil {
		return nil, err
	}
	return out, job.Wake(c.Tx, stack.Operation.Job)
}

func hasSignal(row *model.StackResource, id string) bool {
	return slices.ContainsFunc(row.Signals, func(s model.StackSignal) bool { return s.ID == id })
}

// addSignal adds a signal to a copy of a row.
func addSignal(row *model.StackResource, signal model.StackSignal) error {
	// The attribute Data can become a property. A reference in it would be resolved with the stack's permissions.
	if strings.Contains(signal.ID+signal.Data, "{{resolve:") {
		return invalid("A signal must not contain a dynamic reference.")
	}

	row.Signals = append(slices.Clip(row.Signals), signal)
	size := 0
	for _, s := range row.Signals {
		size += len(s.ID) + len(s.Reason) + len(s.Data)
	}
	if len(row.Signals) > maxSignals || size > maxSignalBytes {
		return invalid("A resource can receive at most %d signals, with %d KiB in all.", maxSignals, maxSignalBytes>>10)
	}
	return nil
}
