package cluster

import (
	"testing"
	"time"
)

func TestClocksAreComparedWithMost(t *testing.T) {
	const m = time.Minute
	for _, c := range []struct {
		reason       string
		ahead, wants []time.Duration // of the asking server's clock, and of most
	}{
		{"one is wrong", []time.Duration{0, 10 * m, time.Second}, []time.Duration{-time.Second, 10*m - time.Second, 0}},
		{"the asking one is wrong", []time.Duration{0, 10 * m, 10 * m}, []time.Duration{-10 * m, 0, 0}},
		{"of two the asking one counts", []time.Duration{0, -10 * m}, []time.Duration{0, -10 * m}},
		{"four", []time.Duration{0, 0, 0, -10 * m}, []time.Duration{0, 0, 0, -10 * m}},
	} {
		// An old server does not report its time, and an unresponsive server's report is stale.
		servers := []Seen{{Healthy: true, mute: true}, {Clock: 99 * m}}
		for _, a := range c.ahead {
			servers = append(servers, Seen{Healthy: true, Clock: a})
		}
		compareClocks(servers)
		for i, want := range c.wants {
			if got := servers[i+2].Clock; got != want {
				t.Errorf("%s: clock %d is %v ahead, want %v", c.reason, i, got, want)
			}
		}
		if servers[0].Clock != 0 {
			t.Errorf("%s: a server that says nothing is %v ahead", c.reason, servers[0].Clock)
		}
	}
}
