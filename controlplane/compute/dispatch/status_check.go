package dispatch

import (
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

// toProbeSettings tells a host to make a simulated guest fail its health probes, if the instance's tag asks for that.
// It returns nil for all other instances.
func toProbeSettings(i *model.Instance) *agentpb.ProbeSettings {
	if i.Tags[model.TagSimulate] != model.SimulateHang {
		return nil
	}
	return &agentpb.ProbeSettings{SimulateHang: true}
}

// fromStatusCheck converts a host's report of whether a guest answers its health probes.
func fromStatusCheck(check *agentpb.StatusCheck) lifecycle.ProbeResult {
	if check == nil {
		return lifecycle.NotProbed
	}

	switch check.Result {
	case agentpb.StatusCheck_BOOTING:
		return lifecycle.ProbeBooting
	case agentpb.StatusCheck_ANSWERS:
		return lifecycle.ProbeAnswering
	case agentpb.StatusCheck_FELL_SILENT:
		return lifecycle.ProbeFellSilent
	case agentpb.StatusCheck_NEVER_ANSWERED:
		return lifecycle.ProbeNeverAnswered
	}

	return lifecycle.ProbePending // also for an unknown result from a newer agent
}
