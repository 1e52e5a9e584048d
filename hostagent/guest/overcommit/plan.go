package overcommit

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

const (
	// rest is how long a guest may keep its cache after it has given some back. urgentRest applies in an urgent shortage.
	rest       = 3 * time.Minute
	urgentRest = 20 * time.Second
	// staleAfter is the age from which a guest's report says nothing about its present use of memory.
	staleAfter = 30 * time.Second

	// minGainKiB is the least cache that is worth disturbing a guest.
	minGainKiB = 16 << 10
	// minLeftKiB stays available in every guest. Kubernetes evicts pods below 100 MiB.
	minLeftKiB = 128 << 10
	// maxAtOnce limits the balloons that move together, because each keeps a processor busy.
	maxAtOnce = 3
)

// A shortage says how scarce the host's memory is.
type shortage int

const (
	none   shortage = iota
	mild            // less than a tenth is available, or the host reports pressure
	urgent          // less than a twentieth is available, so the host swaps or is about to
)

// shortageOf rates the host's memory. Restarts wait while the host reports pressure, so caches must not prolong it.
func shortageOf(host hypervisor.Memory, pressure bool) shortage {
	switch {
	case host.AvailableKiB < host.TotalKiB/20:
		return urgent
	case host.AvailableKiB < host.TotalKiB/10, pressure:
		return mild
	}
	return none
}

// A candidate is a guest whose balloon may be used.
type candidate struct {
	Guest
	memory    hypervisor.GuestMemory
	reclaimed time.Time // when it was last asked for its cache, or zero
}

// rests reports whether a guest that was last asked at a time must be left alone.
func (s shortage) rests(reclaimed, now time.Time) bool {
	if s == urgent {
		return now.Sub(reclaimed) < urgentRest
	}
	return now.Sub(reclaimed) < rest
}

// A step inflates one guest's balloon.
type step struct {
	Guest
	balloonKiB int64
	gainKiB    int64 // the cache that the guest is expected to drop
}

// plan chooses the guests that give their cache back, until a fifth of the host's memory is available. It begins with
// the guest that can give the most. moving is the number of balloons that are in use already.
func plan(host hypervisor.Memory, level shortage, candidates []candidate, moving int, now time.Time) []step {
	if level == none {
		return nil
	}

	var steps []step
	for _, c := range candidates {
		if level.rests(c.reclaimed, now) || now.Sub(c.memory.At) > staleAfter {
			continue
		}

		// The balloon takes free pages first, which cost the host nothing. Only the rest comes from the cache.
		balloon := balloonFor(c, level)
		if gain := min(balloon-c.memory.FreeKiB, c.memory.CacheKiB); gain >= minGainKiB {
			steps = append(steps, step{c.Guest, balloon, gain})
		}
	}

	// A guest can report anything. It then wastes one turn, and rests like the others.
	slices.SortStableFunc(steps, func(a, b step) int { return cmp.Compare(b.gainKiB, a.gainKiB) })
	lacking := host.TotalKiB/5 - host.AvailableKiB
	for n, s := range steps {
		if lacking <= 0 || moving+n >= maxAtOnce {
			return steps[:n]
		}
		lacking -= s.gainKiB
	}
	return steps
}

// balloonFor returns the size of a guest's balloon. Programs in the guest see the balloon as used memory, so it takes
// only half of the available memory, unless the shortage is urgent.
func balloonFor(c candidate, level shortage) int64 {
	size := c.MemoryMiB << 10
	available := min(c.memory.AvailableKiB, size)

	left := max(size/8, minLeftKiB)
	if level != urgent {
		left = max(left, available/2)
	}
	return available - left
}
