package dispatch

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestAnAdoptedGuestKeepsItsCPUModel(t *testing.T) {
	h := model.Hardware{Cores: 1, Threads: 2, CPUModel: model.CPUModel{Vendor: "Intel", Name: "Haswell-noTSX", Features: "lahf_lm sse4.2"}}
	if got := fromHardware(toHardware(h)); got != h {
		t.Errorf("%+v", got)
	}
}

func TestInvalidCPUNamesAreDropped(t *testing.T) {
	got := fromProcessor(&agentpb.Processor{Vendor: "\x1b[2J", Models: []string{"<a/>", "EPYC"}, Features: []string{"two words", "", "aes"}})
	if got != (model.Processor{Models: "EPYC", Features: "aes"}) {
		t.Errorf("%+v", got)
	}
}
