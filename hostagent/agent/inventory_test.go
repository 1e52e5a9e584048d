package agent

import (
	"testing"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestAVolumeThatFinishesLoadingWithoutAServerIsListedAsComplete(t *testing.T) {
	a := &Agent{reports: newReports()}
	assigned := &agentpb.Volume{Id: "vol-1", Loading: true, Restored: true}
	for _, loading := range []bool{true, false} {
		a.reports.setVolume(&agentpb.VolumeStatus{Id: assigned.Id, State: agentpb.VolumeStatus_CREATED, Loading: loading})
		if got := a.withLoadingState(assigned); got.Loading != loading || got.Restored != loading || got.Exists == loading {
			t.Errorf("with the status Loading=%t, the volume is listed as %v", loading, got)
		}
	}
}
