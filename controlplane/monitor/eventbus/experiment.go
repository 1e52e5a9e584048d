package eventbus

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

var experimentChange = Declare("aws.fis", "FIS Experiment State Change")

// ofExperiment returns the event for a new status of a fault experiment. before is nil for a new experiment.
func ofExperiment(now time.Time, before, after *model.Experiment) []*model.Event {
	state := func(e *model.Experiment) map[string]string {
		return map[string]string{"status": e.Status, "reason": e.Reason}
	}
	detail := map[string]any{"experiment-id": after.ID, "experiment-template-id": after.Template, "new-state": state(after)}
	if before != nil {
		if before.Status == after.Status {
			return nil
		}
		detail["old-state"] = state(before)
	}
	return []*model.Event{experimentChange.Event(after.Owned, now, []string{after.ARN()}, detail)}
}
