package labtest

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/internal/test/require"
)

// leases measures the time between each host's lease renewals.
type leases struct {
	cancel context.CancelFunc
	done   chan struct{}

	mu    sync.Mutex
	hosts map[string]*held
}

// held has the observations of one host's lease.
type held struct {
	until   time.Duration // of guardian.Now's clock
	since   time.Duration // when that was first seen
	longest time.Duration // the longest time between two leases
	least   time.Duration // the least time that was left of a lease
}

// watchLeases watches the hosts' leases until the test ends, and fails the test if one ran out.
func (c *cluster) watchLeases(t *testing.T) *leases {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	l := &leases{cancel: cancel, done: make(chan struct{}), hosts: map[string]*held{}}
	for _, n := range c.Spec.Nodes() {
		if n.Host {
			l.hosts[n.Name] = &held{}
		}
	}
	go func() {
		defer close(l.done)
		for ctx.Err() == nil {
			for host, h := range l.hosts {
				l.look(h, c.guardianFile(host, "lease"))
			}
			select {
			case <-ctx.Done():
			case <-time.After(20 * time.Millisecond):
			}
		}
	}()
	t.Cleanup(func() {
		cancel()
		<-l.done
		for _, host := range slices.Sorted(maps.Keys(l.hosts)) {
			h := l.hosts[host]
			t.Logf("%s: %v at most between two leases, %v at least left of %v", host, h.longest.Round(10*time.Millisecond), h.least.Round(10*time.Millisecond), c.Spec.Lease)
			if h.least <= 0 {
				t.Errorf("the lease of %s ran out, or was never seen", host)
			}
		}
	})
	return l
}

// guardianFile is a file that a host's guardian and agent share, as this machine sees it.
func (c *cluster) guardianFile(host, name string) string {
	init, _ := os.ReadFile(filepath.Join(c.Dir, host, "init.pid"))
	pid, _ := strconv.Atoi(strings.TrimSpace(string(init)))
	return fmt.Sprintf("/proc/%d/root/run/mica/guardian/%s", pid, name)
}

// leaseEnd reads the end of a lease, on the guardian's clock.
func leaseEnd(file string) (time.Duration, error) {
	var at struct {
		Until time.Duration `json:"until"`
	}
	b, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(b, &at)
	}
	return at.Until, err
}

// leaseLeft returns how much of a host's lease remains.
func (c *cluster) leaseLeft(t *testing.T, host string) time.Duration {
	t.Helper()
	until, err := leaseEnd(c.guardianFile(host, "lease"))
	require.NoError(t, err)
	return until - guardian.Now()
}

func (l *leases) look(h *held, file string) {
	until, err := leaseEnd(file)
	if err != nil {
		return
	}
	now := guardian.Now()
	l.mu.Lock()
	defer l.mu.Unlock()
	if h.since == 0 {
		h.least = until - now
	}
	h.least = min(h.least, until-now)
	if h.since != 0 {
		h.longest = max(h.longest, now-h.since)
	}
	if until != h.until {
		h.until, h.since = until, now
	}
}
