package boot

import (
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

func TestRunTime(t *testing.T) {
	for name, c := range map[string]struct {
		hostRun string
		later   time.Duration // from the last sighting until a new agent looks
		running bool
		want    time.Duration
	}{
		"the guest has just ended":      {"first", 3 * time.Second, false, time.Hour + 3*time.Second},
		"it ended while no agent ran":   {"first", time.Hour, false, time.Hour},
		"it ran on while no agent ran":  {"first", time.Hour, true, 2 * time.Hour},
		"the host lost power":           {"second", 3 * time.Second, false, time.Hour},
		"it survived the host's reboot": {"second", time.Hour, true, 0},
	} {
		dir, uptime := t.TempDir(), time.Minute
		agent := func(hostRun string) *Executor {
			return &Executor{DataDir: dir, HostRun: func() string { return hostRun }, Uptime: func() time.Duration { return uptime }}
		}
		e := agent("first")
		r := &Record{Instance: "i-1", Epoch: 1, Stopwatch: e.startStopwatch()}
		uptime += time.Hour
		e.sampleRunTime(r)
		require.NoError(t, e.saveSamples())
		uptime += c.later
		e = agent(c.hostRun)
		if c.running {
			e.sampleRunTime(r)
		}
		if got := e.runTime(r); got != c.want {
			t.Errorf("%s: the run time is %v, want %v", name, got, c.want)
		}
	}
}

// Without a run time, the servers would charge from the handover until the boot's end.
func TestRunTimeOfAMigratedGuestThatNeverResumed(t *testing.T) {
	e := &Executor{DataDir: t.TempDir()}
	if got := e.runTime(&Record{Instance: "i-1", Epoch: 2, Incoming: new(IncomingMigration)}); got != time.Nanosecond {
		t.Errorf("the run time is %v, want the least that counts as measured", got)
	}
}
