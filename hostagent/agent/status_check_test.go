package agent

import (
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestAgentReportsItsProbes(t *testing.T) {
	var agent *Agent
	w := newWorld(t)
	w.prepare = func(a *Agent) { agent = a }
	await := func(want agentpb.StatusCheck_Result) {
		t.Helper()
		testkit.Wait(t, time.Minute, "the result "+want.String(), func() bool {
			w.servers.mu.Lock()
			defer w.servers.mu.Unlock()
			check := w.servers.boots[1].GetStatusCheck()
			return check != nil && check.Result == want
		})
	}

	hung := bootItem(1, agentpb.Boot_WANT_RUNNING)
	hung.GetBoot().ProbeSettings = &agentpb.ProbeSettings{SimulateHang: true}
	w.servers.send(t, 1, true, nil, hung, volumeItem(false))
	await(agentpb.StatusCheck_BOOTING)

	w.stop()
	w.servers.forget()
	w.start()
	await(agentpb.StatusCheck_PENDING)

	w.hyper.RebootItself(instance)
	await(agentpb.StatusCheck_BOOTING)

	w.servers.send(t, 1, true, nil, bootItem(1, agentpb.Boot_WANT_RUNNING), volumeItem(false))
	await(agentpb.StatusCheck_ANSWERS)

	if pace := agent.runnableFraction(hung.GetBoot()); pace != 1 {
		t.Errorf("a running guest has the pace %v", pace)
	}
	if pace := agent.runnableFraction(&agentpb.Boot{InstanceId: instance, To: &agentpb.To{}}); pace != 0 {
		t.Errorf("a migrating guest has the pace %v", pace)
	}
	testkit.Wait(t, time.Minute, "a paused guest's time to stand still", func() bool {
		w.hyper.Stall(instance) // the agent resumes it from time to time
		return agent.runnableFraction(hung.GetBoot()) == 0
	})
}

func TestAGuestThatContinuesHasNotBooted(t *testing.T) {
	for _, step := range []string{boot.StepArrived, boot.StepRestored} {
		status := &agentpb.BootStatus{Steps: []*agentpb.Step{{Name: step, AtUnixNano: 1}, {Name: boot.StepResumed, AtUnixNano: 2}}}
		if got := lastBoot(status); !got.IsZero() {
			t.Errorf("after %s, the guest booted at %v", step, got)
		}

		status.Steps = append(status.Steps, &agentpb.Step{Name: boot.StepReboot, AtUnixNano: 3})
		if got := lastBoot(status); got.UnixNano() != 3 {
			t.Errorf("after %s and a reboot, the guest booted at %v", step, got)
		}
	}
}

func TestShareOfTheCPUThatAGuestIsServed(t *testing.T) {
	h := loadHistory{guests: map[string]guestLoad{
		"halted":  {busy: 0.001, waiting: 0.004},
		"spins":   {busy: 2},
		"starved": {busy: 0.1, waiting: 1.9},
	}}
	for guest, want := range map[string]float64{"halted": 99.6, "spins": 100, "starved": 5, "unknown": 100} {
		if got := percent(h.receivedFraction(guest)); got != want {
			t.Errorf("%s is served %v%%, want %v%%", guest, got, want)
		}
	}
}
