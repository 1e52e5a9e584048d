package overcommit

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

func TestPlan(t *testing.T) {
	now := time.Now()

	// guest has 1 GiB, of which its programs use 224 MiB.
	guest := func(name string, cacheMiB int64, changes ...func(*candidate)) candidate {
		c := candidate{Guest: Guest{Instance: name, MemoryMiB: 1024}}
		c.memory = hypervisor.GuestMemory{AvailableKiB: 800 << 10, CacheKiB: cacheMiB << 10, FreeKiB: (800 - cacheMiB) << 10, At: now}
		for _, change := range changes {
			change(&c)
		}
		return c
	}
	asked := func(ago time.Duration) func(*candidate) { return func(c *candidate) { c.reclaimed = now.Add(-ago) } }
	stale := func(c *candidate) { c.memory.At = now.Add(-time.Minute) }
	boasts := func(c *candidate) { c.memory.AvailableKiB, c.memory.CacheKiB = 1<<50, 1<<50 }
	busy := func(c *candidate) { c.memory.AvailableKiB, c.memory.FreeKiB = 120<<10, 0 }

	for _, x := range []struct {
		reason       string
		availableMiB int64 // of 4,000
		guests       []candidate
		want         string // the guests and their balloons in MiB
	}{
		{"a tenth is available", 400, []candidate{guest("a", 800)}, ""},
		{"the host still reports pressure", 700, []candidate{guest("a", 800)}, "a 400"},
		{"the largest cache goes first", 390, []candidate{guest("a", 600), guest("b", 700), guest("c", 500)}, "b 400, a 400"},
		{"half of the available memory would be only free pages", 390, []candidate{guest("a", 400)}, ""},
		{"an urgent shortage leaves an eighth", 190, []candidate{guest("a", 400)}, "a 672"},
		{"only three at once", 0, []candidate{guest("a", 200), guest("b", 200), guest("c", 200), guest("d", 200)}, "a 672, b 672, c 672"},
		{"a guest rests", 390, []candidate{guest("a", 800, asked(time.Minute)), guest("b", 600, asked(rest))}, "b 400"},
		{"less so in an urgent shortage", 190, []candidate{guest("a", 800, asked(time.Second)), guest("b", 600, asked(time.Minute))}, "b 672"},
		{"an old report", 190, []candidate{guest("a", 800, stale)}, ""},
		{"no balloon driver", 190, []candidate{{Guest: Guest{MemoryMiB: 1024}}}, ""},
		{"the guest needs its memory", 0, []candidate{guest("a", 120, busy)}, ""},
		{"a false report counts only up to the guest's size", 0, []candidate{guest("a", 800, boasts)}, "a 896"},
	} {
		var got []string
		host := hypervisor.Memory{TotalKiB: 4000 << 10, AvailableKiB: x.availableMiB << 10}
		for _, s := range plan(host, shortageOf(host, strings.Contains(x.reason, "pressure")), x.guests, 0, now) {
			got = append(got, fmt.Sprint(s.Instance, " ", s.balloonKiB>>10))
		}
		if strings.Join(got, ", ") != x.want {
			t.Errorf("%s: %q, want %q", x.reason, got, x.want)
		}
	}
}
