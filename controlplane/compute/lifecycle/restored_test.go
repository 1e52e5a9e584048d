package lifecycle

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A host reports that a boot ended on request, but the state was restored from a backup and has no such request. The
// instance follows the user's request, and is not restarted.
func TestEndedByACallThatIsForgotten(t *testing.T) {
	w := newWorld(t)
	for id, deleted := range map[string]bool{"stopped": false, "terminated": true} {
		w.running(id, nil)
		w.update(func(tx *store.Tx) error {
			return ReportBoot(tx, "host-1", BootReport{Instance: id, Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndAsked, DiskDeleted: deleted})
		})
		w.wantState(id, id)
		if why := model.StateReasonOf(w.instance(id)); why.Code != "Client.UserInitiatedShutdown" || !strings.Contains(why.Message, id+" after that backup") {
			t.Errorf("%s because %+v", id, why)
		}
	}
	w.wantUsage()
	if v := store.Interfaces.Get(w.view(), "eni-terminated"); v != nil {
		t.Errorf("it keeps %+v", v)
	}
	w.start("stopped")
	w.wantState("stopped", "pending")
}
