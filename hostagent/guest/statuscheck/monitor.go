package statuscheck

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// Interval is the time between two probes of a guest. A probe is a network request that checks whether the guest is
	// alive.
	Interval = 10 * time.Second
	// bootInterval replaces Interval until a guest first answers. It is short because users' scripts wait for the
	// status check to pass after a launch.
	bootInterval = time.Second
	// maxConcurrentCloses limits how many probes are closed at once. Closing a probe's socket blocks a thread for
	// milliseconds.
	maxConcurrentCloses = 64
)

// A Probe checks whether one guest responds on the network. One goroutine uses it at a time.
type Probe interface {
	// Ask returns the outcome of the earlier requests, and sends another request. It does not wait for a reply.
	Ask(b *agentpb.Boot) Reply
	// Close releases the probe's sockets.
	Close()
}

// Guest describes a running guest.
type Guest struct {
	Boot *agentpb.Boot // the control plane's description of this run of the instance
	// Booted is when the guest last started or rebooted on this host, or zero.
	Booted time.Time
	HasCD  bool // a guest with a CD may be running an installer, and may stay silent for longer
}

// Config connects a Monitor to its host.
type Config struct {
	// NewProbe returns a probe for a guest. If it is nil, guests are simulated.
	NewProbe func() Probe
	// RunnableShare returns the fraction of the time in which a guest is allowed to run, from 0 for a paused guest to
	// 1.
	RunnableShare func(b *agentpb.Boot) float64
	// Changed is called when an instance's result has changed. Track returns the new result.
	Changed func(instance string)
}

// Monitor probes the running guests of a host.
type Monitor struct {
	cfg     Config
	created time.Time     // when the monitor was created
	wake    chan struct{} // ends Run's wait for the next interval

	mu     sync.Mutex
	guests map[string]*trackedGuest // by instance
	ended  []*trackedGuest          // forgotten guests whose probes still have to be closed
}

// trackedGuest is the monitor's state for one guest.
type trackedGuest struct {
	// Monitor.mu guards these fields.
	Guest
	verdict verdict // the result of the status check so far
	stale   bool    // the next reply may be from before a reboot

	// Only Run uses these fields.
	probe Probe
	asked time.Time // when the last request was sent
}

// NewMonitor returns a monitor without guests.
func NewMonitor(cfg Config) *Monitor {
	return &Monitor{cfg: cfg, created: time.Now(), wake: make(chan struct{}, 1), guests: map[string]*trackedGuest{}}
}

// Track begins or continues to probe a guest, and returns its current result.
func (m *Monitor) Track(g Guest) *agentpb.StatusCheck {
	m.mu.Lock()
	defer m.mu.Unlock()

	t := m.guests[g.Boot.InstanceId]
	if t == nil || t.Boot.Epoch != g.Boot.Epoch {
		m.forget(g.Boot.InstanceId)
		t = &trackedGuest{}
		if g.Booted.Before(m.created) {
			t.Booted = g.Booted // the guest booted before this agent started, so this is not a new boot
		}
		m.guests[g.Boot.InstanceId] = t
	}

	if !g.Booted.Equal(t.Booted) {
		t.verdict.recordBoot()
		t.stale = true
	}
	t.Guest = g

	// A simulated guest boots at once, so it passes the check in its first report. A later change of the result would
	// cost a write to the cluster's database for each launch.
	if m.cfg.NewProbe == nil && (simulatedProbe{}).Ask(g.Boot) == Answered {
		t.verdict.add(Answered, 0, g.HasCD)
	}
	if t.verdict.awaitsFirstAnswer() {
		m.wakeUp()
	}

	return &agentpb.StatusCheck{Result: t.verdict.result}
}

// Forget stops probing an instance's guest.
func (m *Monitor) Forget(instance string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.forget(instance)
}

// forget stops probing an instance's guest, and leaves its probe for Run to close. The caller holds mu.
func (m *Monitor) forget(instance string) {
	t := m.guests[instance]
	if t == nil {
		return
	}

	delete(m.guests, instance)
	m.ended = append(m.ended, t)
	m.wakeUp() // close the probe soon: its open socket would keep the network namespace of a deleted VPC alive
}

// wakeUp makes Run continue without waiting for the next interval.
func (m *Monitor) wakeUp() {
	select {
	case m.wake <- struct{}{}:
	default:
	}
}

// Run probes the guests until ctx ends. All guests share one timer, because waking up costs more than a probe.
func (m *Monitor) Run(ctx context.Context) {
	defer m.closeAll()

	for next := time.Now(); ; {
		all := !time.Now().Before(next)
		if all {
			next = time.Now().Add(Interval)
		}

		m.closeEnded()
		waiting := m.probeGuests(all)

		if !backoff.Sleep(ctx, bootInterval) {
			return
		}
		if waiting {
			continue
		}
		select {
		case <-ctx.Done():
			return
		case <-m.wake:
		case <-time.After(time.Until(next)):
		}
	}
}

// probeGuests probes every guest if all is set, and else only the guests whose first answer is still expected. It
// reports whether any first answer is still expected.
func (m *Monitor) probeGuests(all bool) (waiting bool) {
	m.mu.Lock()
	guests := slices.Collect(maps.Values(m.guests))
	m.mu.Unlock()

	for _, t := range guests {
		if m.probeIfDue(t, all) {
			waiting = true
		}
	}
	return waiting
}

// probeIfDue probes a guest if all is set or the guest's first answer is still expected. It reports whether that answer
// is still expected afterwards.
func (m *Monitor) probeIfDue(t *trackedGuest, all bool) (waits bool) {
	m.mu.Lock()
	b, stale, due := t.Boot, t.stale, all || t.verdict.awaitsFirstAnswer()
	if due {
		t.stale = false
	}
	m.mu.Unlock()
	if !due {
		return false
	}

	if t.probe == nil {
		t.probe, t.asked = m.newProbe(), time.Now()
	}
	reply := t.probe.Ask(b)

	// Count only the time in which the guest could have answered. The cap leaves out a stall of this process, during
	// which the guest got no requests.
	ran := min(time.Since(t.asked), Interval+bootInterval)
	t.asked = time.Now()
	if reply != Answered {
		ran = time.Duration(float64(ran) * m.cfg.RunnableShare(b))
	}

	m.mu.Lock()
	was := t.verdict.result
	if !stale && !t.stale {
		t.verdict.add(reply, ran, t.HasCD)
	}
	changed, waits := t.verdict.result != was, t.verdict.awaitsFirstAnswer()
	m.mu.Unlock()

	if changed {
		m.cfg.Changed(b.InstanceId)
	}
	return waits
}

func (m *Monitor) newProbe() Probe {
	if m.cfg.NewProbe == nil {
		return simulatedProbe{}
	}
	return m.cfg.NewProbe()
}

// closeEnded closes the probes of the guests that were forgotten.
func (m *Monitor) closeEnded() {
	m.mu.Lock()
	ended := m.ended
	m.ended = nil
	m.mu.Unlock()

	var closing errgroup.Group
	closing.SetLimit(maxConcurrentCloses)
	for _, t := range ended {
		if t.probe != nil {
			closing.Go(func() error {
				t.probe.Close()
				return nil
			})
		}
	}
	_ = closing.Wait() // no function fails
}

// closeAll forgets all guests and closes their probes.
func (m *Monitor) closeAll() {
	m.mu.Lock()
	for instance := range m.guests {
		m.forget(instance)
	}
	m.mu.Unlock()

	m.closeEnded()
}

// simulatedProbe is the probe of a simulated guest, which has no network. The guest answers unless the control plane
// has told it to simulate a hang.
type simulatedProbe struct{}

// Ask implements Probe.
func (simulatedProbe) Ask(b *agentpb.Boot) Reply {
	if b.GetProbeSettings().GetSimulateHang() {
		return Silent
	}
	return Answered
}

// Close implements Probe.
func (simulatedProbe) Close() {}
