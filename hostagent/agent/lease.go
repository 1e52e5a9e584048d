package agent

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/proto/agentpb"
)

// guardianAdapter implements boot.Guardian with the folder that the guardian watches. The guardian is a separate
// process. It kills the guests that are marked (listed) in that folder when the host's lease (hostLease) expires, so
// that the servers can safely restart them on another host.
type guardianAdapter struct {
	guardian.Folder
	domainName     func(instance string) string // returns libvirt's name for an instance's virtual machine
	mayMarkRunning func() bool
}

// MayMarkRunning reports whether enough of the lease is left to mark a running guest without getting it killed at once.
func (g guardianAdapter) MayMarkRunning() bool { return g.mayMarkRunning() }

// Mark registers a guest to be killed when the lease expires. epoch is the number of the instance's start.
func (g guardianAdapter) Mark(instance string, epoch int64) error {
	return g.Folder.Mark(guardian.Mark{Instance: instance, Epoch: epoch, Domain: g.domainName(instance)})
}

// Ended reports whether the guardian has killed the guest of an instance's start number epoch.
func (g guardianAdapter) Ended(instance string, epoch int64) bool {
	e, err := g.EndedGuest(instance)
	return err == nil && e.Epoch == epoch
}

// hostLease tracks the heartbeats that request the host's lease. The lease is the servers' promise not to restart this
// host's guests elsewhere before it expires. Each answer to a heartbeat extends it.
type hostLease struct {
	ttl      atomic.Int64 // the length of the last lease, as a time.Duration
	stopping atomic.Bool  // the agent is about to exit, and has asked the servers to let its guests keep running without a lease

	mu         sync.Mutex
	lastNumber uint64                   // the number of the last heartbeat
	sent       map[uint64]time.Duration // the send time of each unanswered heartbeat by its number, on the clock of guardian.Now
	// onAnswer is called when a server next answers a heartbeat. It may be nil.
	onAnswer func()
}

// nextHeartbeat builds the next heartbeat. A heartbeat with a number requests a lease. A host requests a lease only if
// it has a guardian to enforce it. If the host's volumes are on local disks, the guardian must also be running.
func (a *Agent) nextHeartbeat() *agentpb.Heartbeat {
	beat := &agentpb.Heartbeat{Stopping: a.lease.stopping.Load(), ClockUnixNano: time.Now().UnixNano()}
	if a.cfg.Guardian == "" || (a.storageName() == "" && !a.guardianRuns()) {
		return beat
	}

	l := &a.lease
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lastNumber++
	l.sent[l.lastNumber] = guardian.Now() // the lease counts from before the send, so it expires here no later than on the server
	beat.Number = l.lastNumber
	return beat
}

// guardianRuns reports whether the guardian has been alive within the last minute, which allows for its restart. It is
// always false on a host with shared storage.
func (a *Agent) guardianRuns() bool {
	return a.cfg.Guardian != "" && a.storageName() == "" && a.cfg.Guardian.Alive(time.Minute)
}

// reset forgets the heartbeats of the previous session.
func (l *hostLease) reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.sent = map[uint64]time.Duration{}
}

// longestUnanswered returns how long the oldest unanswered heartbeat has been waiting, or zero if all were answered.
func (l *hostLease) longestUnanswered() (longest time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := guardian.Now()
	for _, sent := range l.sent {
		longest = max(longest, now-sent)
	}
	return longest
}

// whenAnswered arranges for fn to be called once, when a server next answers a heartbeat.
func (l *hostLease) whenAnswered(fn func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.onAnswer = fn
}

// extendLease extends the host's lease when a server has answered a heartbeat.
func (a *Agent) extendLease(in *agentpb.Lease) {
	a.lease.mu.Lock()
	sent, ok := a.lease.sent[in.Number]
	for n := range a.lease.sent {
		if n <= in.Number { // the server answers only the newest heartbeat, which covers the earlier ones
			delete(a.lease.sent, n)
		}
	}
	answered := a.lease.onAnswer
	a.lease.onAnswer = nil
	a.lease.mu.Unlock()

	if answered != nil {
		answered()
	}
	if !ok {
		return // the heartbeat was sent in a previous session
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
