package agent

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/proto/agentpb"
)

// guarding implements boot.Guardian with the folder that the guardian watches.
type guarding struct {
	guardian.Folder
	domain         func(instance string) string
	mayMarkRunning func() bool
}

// MayMarkRunning implements boot.Guardian.
func (g guarding) MayMarkRunning() bool { return g.mayMarkRunning() }

// Mark implements boot.Guardian.
func (g guarding) Mark(instance string, epoch int64) error {
	return g.Folder.Mark(guardian.Mark{Instance: instance, Epoch: epoch, Domain: g.domain(instance)})
}

// Ended implements boot.Guardian.
func (g guarding) Ended(instance string, epoch int64) bool {
	e, err := g.EndedGuest(instance)
	return err == nil && e.Epoch == epoch
}

// hostLease tracks when the heartbeats that request the host's lease were sent.
type hostLease struct {
	ttl      atomic.Int64 // the length of the last lease, as a time.Duration
	stopping atomic.Bool  // the agent is about to exit, and has asked for the release of its guests

	mu   sync.Mutex
	last uint64
	sent map[uint64]time.Duration // by heartbeat number, on the clock of guardian.Now
	// answered is called when a lease arrives. It is nil if nothing is waiting for a lease.
	answered func()
}

// heartbeat builds the next heartbeat. It requests a lease if this host has shared storage, or a guardian that runs.
func (a *Agent) heartbeat() *agentpb.Heartbeat {
	beat := &agentpb.Heartbeat{Stopping: a.lease.stopping.Load(), ClockUnixNano: time.Now().UnixNano()}
	if a.cfg.Guardian == "" || (a.storage() == "" && !a.guardianRuns()) {
		return beat
	}

	l := &a.lease
	l.mu.Lock()
	defer l.mu.Unlock()
	l.last++
	l.sent[l.last] = guardian.Now() // before it is sent: the lease counts from here
	beat.Number = l.last
	return beat
}

// guardianRuns reports whether a host with local disks has a guardian. It allows for a restart of the guardian.
func (a *Agent) guardianRuns() bool {
	return a.cfg.Guardian != "" && a.storage() == "" && a.cfg.Guardian.Alive(time.Minute)
}

// reset forgets the heartbeats of the previous session.
func (l *hostLease) reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.sent = map[uint64]time.Duration{}
}

// silence returns how long the oldest unanswered heartbeat has been waiting, or zero if all were answered.
func (l *hostLease) silence() (longest time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := guardian.Now()
	for _, sent := range l.sent {
		longest = max(longest, now-sent)
	}
	return longest
}

// whenAnswered calls fn once the next answer comes.
func (l *hostLease) whenAnswered(fn func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.answered = fn
}

// leased extends the host's lease when a server has answered a heartbeat.
func (a *Agent) leased(in *agentpb.Lease) {
	a.lease.mu.Lock()
	sent, ok := a.lease.sent[in.Number]
	for n := range a.lease.sent {
		if n <= in.Number { // only the newest is answered
			delete(a.lease.sent, n)
		}
	}
	answered := a.lease.answered
	a.lease.answered = nil
	a.lease.mu.Unlock()
	if answered != nil {
		answered()
	}
	if !ok {
		return // it belongs to a previous session
	}

	ttl := time.Duration(in.TtlMs) * time.Millisecond
	a.lease.ttl.Store(int64(ttl))
	until := sent + ttl
	if until <= a.cfg.Guardian.Until() {
		return
	}
	if err := a.cfg.Guardian.Extend(until); err != nil {
		a.cfg.Log.Error("cannot extend the lease", "host_id", a.cfg.HostID, "err", err)
	}
}
