package agent

import (
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestMemoryPressure(t *testing.T) {
	var p memoryPressure
	now, reported, reports := time.Now(), &agentpb.HostStatus{}, 0
	for _, step := range []struct {
		reason       string
		availableMiB int64 // of 32,000
		stalled      float64
		readings     int
		want         bool
	}{
		{"a full host that does not stall", 1000, 0, 20, false},
		{"a container that stalls at its own limit", 9000, 80, 20, false},
		{"a short peak", 100, 0, 2, false},
		{"the peak has passed", 1000, 0, 1, false},
		{"another short peak", 100, 0, 2, false},
		{"the shortage lasts, on a kernel without PSI", 100, 0, 1, true},
		{"a little above the limit", 1000, 0, 20, true},
		{"enough memory, but not for long", 2000, 0, 6, true},
		{"enough memory for a minute", 2000, 0, 1, false},
		{"thrashing", 2000, 25, 3, true},
		{"a little below the limit for stalls", 2000, 8, 20, true},
		{"the stalls have ended", 2000, 1, 7, false},
	} {
		for range step.readings {
			now = now.Add(statusInterval)
			m := hypervisor.Memory{TotalKiB: 32000 << 10, AvailableKiB: step.availableMiB << 10, StalledPercent: step.stalled}
			if status := (&agentpb.HostStatus{MemoryPressure: p.observe(m, now)}); worthReporting(reported, status) {
				reported, reports = status, reports+1
			}
		}
		if (reported.MemoryPressure != "") != step.want {
			t.Fatalf("%s: the host reports %q", step.reason, reported.MemoryPressure)
		}
	}

	if reports != 4 {
		t.Errorf("two periods of pressure caused %d reports", reports)
	}
	if got := describeShortage(hypervisor.Memory{}, 1); got != "" {
		t.Errorf("without a measurement: %q", got)
	}
}

func TestPressureAfterAKill(t *testing.T) {
	var p memoryPressure
	now := time.Now()
	observe := func(availableMiB int64, span time.Duration) (reason string) {
		for end := now.Add(span); !now.After(end); now = now.Add(statusInterval) {
			reason = p.observe(hypervisor.Memory{TotalKiB: 32000 << 10, AvailableKiB: availableMiB << 10}, now)
		}
		return reason
	}

	p.noteKill()
	if observe(16000, 0) == "" || observe(5000, time.Hour) == "" {
		t.Error("the pressure has ended too early")
	}
	if reason := observe(7000, reliefAfter); reason != "" {
		t.Errorf("with a fifth of the memory: %s", reason)
	}
}
