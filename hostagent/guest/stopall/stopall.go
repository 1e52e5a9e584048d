// Package stopall shuts all guests of a host down at the same time, because the host is about to be turned off.
//
// It must run outside the agent. The agent takes a guest that obeys its own press of the power button for one that has turned
// itself off, and that would stop or terminate the instance.
package stopall

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/units"
)

const (
	// pressInterval is the time between presses of a power button. A guest that is still booting misses the first press.
	pressInterval = 10 * time.Second
	pollInterval  = 250 * time.Millisecond
	// callLimit keeps one guest whose QEMU hangs from delaying the others.
	callLimit = 5 * time.Second
)

// Result says what happened to the guests.
type Result struct {
	Stopped int
	Killed  []string // instances that had not shut down in time
}

// String describes the result for the operator.
func (r Result) String() string {
	text := units.Count(r.Stopped, "guest") + " shut down"
	if len(r.Killed) > 0 {
		text += fmt.Sprintf("; killed at the time limit: %s", strings.Join(r.Killed, ", "))
	}
	return text
}

// Run asks all guests to shut down, and kills those that still run after a time.
func Run(ctx context.Context, h hypervisor.Hypervisor, within time.Duration) (out Result, err error) {
	end := time.Now().Add(within)
	pressed := map[string]time.Time{}
	for {
		// Each round lists the guests again, because a start or a migration may have been under way.
		guests, err := h.Observe(ctx, "")
		if err != nil && !time.Now().Before(end) {
			return out, err
		}
		guests = slices.DeleteFunc(guests, func(g hypervisor.Guest) bool { return g.State == hypervisor.Ended })

		var due []hypervisor.Guest
		for _, g := range guests {
			if time.Since(pressed[g.Instance]) >= pressInterval {
				pressed[g.Instance] = time.Now()
				due = append(due, g)
			}
		}

		if err == nil && (len(guests) == 0 || !time.Now().Before(end)) {
			out.Stopped = len(pressed) - len(guests)
			for _, g := range guests {
				out.Killed = append(out.Killed, g.Instance)
			}
			slices.Sort(out.Killed)
			return out, signalAll(ctx, h, guests, hypervisor.Destroy)
		}

		_ = signalAll(ctx, h, due, hypervisor.Shutdown) // a paused guest has no button, and is killed at the end
		if !backoff.Sleep(ctx, pollInterval) {
			return out, ctx.Err()
		}
	}
}

func signalAll(ctx context.Context, h hypervisor.Hypervisor, guests []hypervisor.Guest, s hypervisor.Signal) error {
	ctx, cancel := context.WithTimeout(ctx, callLimit)
	defer cancel()

	failures := make([]error, len(guests))
	var all sync.WaitGroup
	for n, g := range guests {
		all.Go(func() {
			if err := h.Signal(ctx, g.Instance, g.Epoch, s); !errors.Is(err, hypervisor.ErrNoGuest) {
				failures[n] = err
			}
		})
	}
	all.Wait()
	return errors.Join(failures...)
}
