package agent

import (
	"math"
	"slices"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// offlineStartDelay is how long a restarted host waits for a server before it starts its guests by itself.
	offlineStartDelay = 30 * time.Second
	// offlineBatchInterval is the time between two batches of guests that are started without a server. A batch has as
	// many guests as the host has CPUs.
	offlineBatchInterval = 15 * time.Second
)

// offlineStarts is the state of starting guests without a server.
type offlineStarts struct {
	agentStartedAt time.Time
	waiting        atomic.Bool // a guest's start is waiting for a server
}

// offlinePolicy decides whether and when a guest that was ended by the host's reboot may start again without a server.
func (a *Agent) offlinePolicy(b *agentpb.Boot) boot.Offline {
	if !a.selfContained(b) {
		return boot.Offline{}
	}
	a.offlineStarts.waiting.Store(true)
	if a.controlConn.Load() != nil || a.removed.Load() {
		return boot.Offline{Allowed: true, ServerAnswers: true}
	}

	var all []*agentpb.Boot
	a.assignments.Each("boot/", func(i *agentpb.Item) {
		if other := i.GetBoot(); a.selfContained(other) {
			all = append(all, other)
		}
	})
	delay := offlineStartDelay + time.Duration(offlineBatch(b, all, a.cfg.VCPUs))*offlineBatchInterval
	return boot.Offline{Allowed: true, Wait: delay - time.Since(a.offlineStarts.agentStartedAt)}
}

// offlineBatch returns the number of batches that start before a guest. A batch has at most one guest for each CPU, and each
// start order of the guest's account that is lower than its own adds a batch.
func offlineBatch(b *agentpb.Boot, all []*agentpb.Boot, cpus int) int {
	ahead, lowerOrders := 0, map[int32]bool{}
	for _, other := range all {
		if !startsBefore(other, b) {
			continue
		}
		ahead++
		if other.StartOrder != nil && startRank(other) < startRank(b) && other.GetMetadata().GetAccount() == b.GetMetadata().GetAccount() {
			lowerOrders[*other.StartOrder] = true
		}
	}
	return ahead/max(cpus, 1) + len(lowerOrders)
}

// wakeOfflineStarts is called when a server has answered. It has the guests that were waiting to start without a server
// reconciled again, because the server now decides about them.
func (a *Agent) wakeOfflineStarts() {
	if a.offlineStarts.waiting.Swap(false) {
		a.assignments.Each("boot/", func(i *agentpb.Item) { a.bootLoop.Hint(i.GetBoot().GetInstanceId()) })
	}
}

// selfContained reports whether a guest can start without a server: no other host can be running it, and this host has
// everything that it needs.
func (a *Agent) selfContained(b *agentpb.Boot) bool {
	if a.cfg.Images == nil || a.storageName() != "" || b.Want != agentpb.Boot_WANT_RUNNING || b.From != nil || b.To != nil || b.Memory != "" || b.Replicated {
		return false
	}
	return !slices.ContainsFunc(assigned.VolumesOf(b), func(id string) bool {
		v := a.assignments.Volume(id)
		return !v.GetExists() || v.Encrypted || v.From != nil
	})
}

// startsBefore orders guests: routers without a start order first, then by start order, then the oldest.
func startsBefore(a, b *agentpb.Boot) bool {
	if startRank(a) != startRank(b) {
		return startRank(a) < startRank(b)
	}
	if a.AcceptedUnixNano != b.AcceptedUnixNano {
		return a.AcceptedUnixNano < b.AcceptedUnixNano
	}
	return a.InstanceId < b.InstanceId
}

func startRank(b *agentpb.Boot) int32 {
	switch {
	case b.StartOrder != nil:
		return *b.StartOrder
	case isRouter(b):
		return -1
	}
	return math.MaxInt32
}

// isRouter reports whether a guest may forward traffic for others. Such a guest has an interface on which EC2's
// source/destination check, which drops packets that are not from or to the guest's own addresses, is turned off.
func isRouter(b *agentpb.Boot) bool {
	return slices.ContainsFunc(b.Interfaces, func(n *agentpb.Interface) bool { return !n.SourceDestCheck })
}
