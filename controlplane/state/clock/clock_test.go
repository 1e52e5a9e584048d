package clock

import (
	"testing"
	"testing/synctest"
	"time"
)

// world is a server whose wall clock can be set. time.Now is the true time.
type world struct {
	*testing.T
	*Clock
	skew         time.Duration
	synchronized bool
	uptime       time.Duration // when the test began
	began        time.Time
	hosts        map[string]time.Duration // the skews of the other machines
	stored       time.Time
}

func inWorld(t *testing.T, test func(w *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t, uptime: 24 * time.Hour, began: time.Now(), stored: time.Now()}
		w.restart()
		test(w)
	})
}

func (w *world) restart() {
	w.Clock = New(Machine{
		Name:         "s1",
		HearsOthers:  true,
		Wall:         func() time.Time { return time.Now().Add(w.skew) },
		Synchronized: func() bool { return w.synchronized },
		Uptime:       func() time.Duration { return w.uptime + time.Since(w.began) },
	})
}

func (w *world) hearHosts() {
	for name, skew := range w.hosts {
		w.Hear(name, time.Now().Add(skew))
	}
}

// run lets time pass with a write every ten seconds. It fails if the cloud's time stalls or goes back.
func (w *world) run(d time.Duration) {
	w.Helper()
	w.stored = w.Now(w.stored)

	for end := time.Now().Add(d); time.Now().Before(end); {
		time.Sleep(10 * time.Second)
		w.hearHosts()

		now := w.Now(w.stored)
		if passed := now.Sub(w.stored); passed < 9*time.Second {
			w.Fatalf("the cloud's time advanced by %v in ten seconds", passed)
		}
		w.stored = now
	}
}

func (w *world) wantAhead(want time.Duration) {
	w.Helper()
	if got := time.Until(w.Now(w.stored)); got != want {
		w.Fatalf("the cloud's time is %v ahead, want %v", got, want)
	}
}

func TestAStepThatIsTakenBackChangesNothing(t *testing.T) {
	for _, step := range []time.Duration{8 * time.Hour, -8 * time.Hour, time.Minute, 10 * 365 * 24 * time.Hour} {
		inWorld(t, func(w *world) {
			w.run(time.Minute)
			w.skew = step
			w.run(Patience - time.Minute)
			w.wantAhead(0)

			s := w.Status(w.stored)
			if s.Jump.By != step || len(s.Differences) != 1 || s.Differences[0] != (Difference{"s1", step}) {
				w.Errorf("after a step of %v, the status is %+v", step, s)
			}

			w.skew = 0
			w.run(2 * Patience)
			w.wantAhead(0)
		})
	}
}

func TestOneWrongMachineNeverMovesTheTime(t *testing.T) {
	for _, skew := range []time.Duration{8 * time.Hour, -8 * time.Hour} {
		for _, wrong := range []string{"s1", "h1"} {
			inWorld(t, func(w *world) {
				w.hosts = map[string]time.Duration{"h1": 0}
				w.run(time.Minute)

				if wrong == "s1" {
					w.skew, w.hosts["s1"] = skew, skew // its own agent is no second opinion
				} else {
					w.hosts["h1"] = skew
				}
				w.run(3 * Patience)
				w.wantAhead(0)
			})
		}
	}
}

func TestAClockThatWasBehindIsCorrected(t *testing.T) {
	for _, c := range []struct {
		reason  string
		correct func(w *world)
		within  time.Duration
	}{
		{"a time service sets it", func(w *world) { w.skew, w.synchronized = 0, true }, time.Minute},
		{"the operator sets it", func(w *world) { w.skew = 0 }, Patience + time.Minute},
		{"two hosts outvote it", func(w *world) { w.hosts = map[string]time.Duration{"h1": 0, "h2": 0} }, time.Minute},
	} {
		t.Run(c.reason, func(t *testing.T) {
			inWorld(t, func(w *world) {
				time.Sleep(48 * time.Hour)
				w.skew = -48 * time.Hour
				w.run(time.Minute)
				w.wantAhead(-48 * time.Hour)

				c.correct(w)
				w.run(c.within)
				w.wantAhead(0)
			})
		})
	}
}

func TestATimeThatIsAheadBecomesRight(t *testing.T) {
	inWorld(t, func(w *world) {
		w.skew = 8 * time.Hour
		w.run(time.Minute)

		w.skew, w.synchronized = 0, true
		w.run(time.Minute)
		if left := w.Status(w.stored).CatchUp; left.Round(time.Hour) != 80*time.Hour {
			w.Errorf("the status says that the time is right in %v", left)
		}

		w.run(40 * time.Hour)
		w.restart()
		w.run(41 * time.Hour)
		w.wantAhead(0)
	})
}

func TestASuspensionHasReallyPassed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.run(time.Minute)
		w.skew, w.uptime = 8*time.Hour, w.uptime+8*time.Hour

		w.wantAhead(8 * time.Hour)
		if jump := w.Status(w.stored).Jump; jump != (Jump{}) {
			w.Errorf("the suspension is reported as the jump %+v", jump)
		}
	})
}

func TestTheTimeOfANewLeader(t *testing.T) {
	const day = 24 * time.Hour
	type skews = map[string]time.Duration

	for _, c := range []struct {
		reason             string
		outage, skew, want time.Duration
		hosts              skews
	}{
		{reason: "an outage of one machine", outage: 30 * day},
		{reason: "an outage that a host confirms", outage: 30 * day, hosts: skews{"h1": 0}},
		{reason: "a host has lost its time", outage: 30 * day, hosts: skews{"h1": -3650 * day}},
		{reason: "a host is ahead", outage: day, hosts: skews{"h1": day}},
		{reason: "the leader is ahead of one host", outage: time.Minute, skew: 8 * time.Hour, hosts: skews{"h1": 0}},
		{reason: "the leader is ahead after an outage", outage: day, skew: 8 * time.Hour, hosts: skews{"h1": 0, "h2": 0}},
		{reason: "the leader is behind after an outage", outage: day, skew: -8 * time.Hour, hosts: skews{"h1": 0, "h2": 0}},
		{reason: "nothing contradicts a single machine", skew: 8 * time.Hour, want: 8 * time.Hour},
	} {
		t.Run(c.reason, func(t *testing.T) {
			inWorld(t, func(w *world) {
				time.Sleep(c.outage)
				w.skew, w.hosts = c.skew, c.hosts

				machines := []string{"s1"}
				for name := range c.hosts {
					machines = append(machines, name)
				}
				defer time.AfterFunc(3*time.Second+time.Millisecond, w.hearHosts).Stop()

				w.Lead(w.stored, machines, nil)
				w.wantAhead(c.want)
			})
		})
	}
}

func TestAMachineThatHasJustStartedWaitsForItsTimeService(t *testing.T) {
	inWorld(t, func(w *world) {
		w.uptime, w.skew = 20*time.Second, 8*time.Hour
		set := time.Now().Add(5 * time.Second)
		w.machine.Synchronized = func() bool { return time.Now().After(set) }
		w.machine.Wall = func() time.Time {
			if w.machine.Synchronized() {
				return time.Now()
			}
			return time.Now().Add(w.skew)
		}

		w.Lead(w.stored, nil, nil)
		w.wantAhead(0)
	})
}
