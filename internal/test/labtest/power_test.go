package labtest

import (
	"fmt"
	"regexp"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

var countedBoots = regexp.MustCompile(`MICA-TINY: disk boots=(\d+) `)

// TestPowerCuts cuts the power of nodes, and cuts it again while they boot. Every guest that was running must restart
// automatically, exactly once, with its address and its disk.
//
//testrun:covers hostagent/agent/assigned internal/base/atomicfile
func TestPowerCuts(t *testing.T) {
	c := shared(t)
	hosts := []string{"h1", "h2"}
	all := slices.Concat(c.servers(), hosts)
	cuts := []struct {
		name  string
		nodes []string
		again []string // nodes that lose power again while they boot
		long  bool
	}{
		{"one host", []string{"h1"}, nil, true},
		{"all hosts", hosts, nil, true},
		{"the whole cluster, and a host again", all, []string{"h1"}, false},
		{"the whole cluster twice", all, all, true},
	}
	for _, cut := range cuts {
		t.Run(cut.name, func(t *testing.T) {
			if cut.long {
				testkit.Long(t, testkit.GroupLab)
			}
			require.NoError(t, c.begin(t))
			before := slices.Clone(c.Guests)
			boots := map[string]int{}
			for _, g := range before {
				boots[g.ID] = c.counted(g)
			}
			once := c.onceAtMost(t, before)
			c.cut(t, cut.nodes)
			if cut.again != nil {
				testkit.Wait(t, deadline, "a guest to start", func() bool {
					return slices.ContainsFunc(before, func(g guest) bool { return len(c.processes(t, g.ID)) > 0 })
				})
				c.cut(t, cut.again)
			}
			c.whole(t)
			for _, g := range before {
				if slices.Contains(cut.nodes, g.Host) {
					c.runsAgain(t, g, boots[g.ID])
				}
			}
			once()
		})
	}
	require.NoError(t, c.begin(t))
}

// cut turns all the given nodes off, and on again.
func (c *cluster) cut(t *testing.T, nodes []string) {
	t.Helper()
	for _, off := range []bool{true, false} {
		var wg sync.WaitGroup
		for _, n := range nodes {
			wg.Go(func() {
				do := c.PowerOn
				if off {
					do = c.PowerOff
				}
				if err := do(t.Context(), n); err != nil {
					t.Error(err)
				}
			})
		}
		wg.Wait()
	}
}

// counted returns the boot count that a guest keeps on its disk.
func (c *cluster) counted(g guest) (n int) {
	for _, m := range countedBoots.FindAllStringSubmatch(c.consoleOf(g), -1) {
		_, _ = fmt.Sscan(m[1], &n) // the last match is the current count
	}
	return n
}

// runsAgain waits until a guest that ended runs again at its old address, with the disk on which it had counted the
// given boots.
func (c *cluster) runsAgain(t *testing.T, was guest, boots int) {
	t.Helper()
	var now guest
	testkit.Wait(t, deadline, was.ID+" to run again", func() bool {
		now = c.settled(t, was.ID)
		return now.Pid != was.Pid && c.counted(now) > boots
	})
	if now.Address != was.Address {
		t.Errorf("%s had the address %s, and has %s", was.ID, was.Address, now.Address)
	}
}

// onceAtMost continuously checks that no instance has two processes.
func (c *cluster) onceAtMost(t *testing.T, guests []guest) (stop func()) {
	done := make(chan struct{})
	var wg sync.WaitGroup
	wg.Go(func() {
		for {
			on := map[string][]string{}
			for _, n := range c.Spec.Nodes() {
				all, _ := c.Processes(n.Name) // a node that has just lost power has no processes
				for _, p := range all {
					if !p.Killed {
						on[p.Guest] = append(on[p.Guest], n.Name)
					}
				}
			}
			for _, g := range guests {
				if len(on[g.ID]) > 1 {
					t.Errorf("%s runs on %v", g.ID, on[g.ID])
					return
				}
			}
			select {
			case <-done:
				return
			case <-time.After(200 * time.Millisecond):
			}
		}
	})
	stop = sync.OnceFunc(func() { close(done); wg.Wait() })
	t.Cleanup(stop)
	return stop
}
