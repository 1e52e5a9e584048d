package agent

import (
	"slices"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// serverPatience is how long a restarted host waits for a server before it starts its guests by itself.
	serverPatience = 30 * time.Second
	// offlineRound is the time between two rounds of such starts. A round starts one guest per CPU.
	offlineRound = 15 * time.Second
)

// offlineStarts is the state of starting guests without a server.
type offlineStarts struct {
	since   time.Time   // when the agent started
	waiting atomic.Bool // a boot waits for a server
}

// offline tells the executor what to do about a guest that the host's restart has ended.
func (a *Agent) offline(b *agentpb.Boot) boot.Offline {
	if !a.selfContained(b) {
		return boot.Offline{}
	}
	a.offlineStarts.waiting.Store(true)
	if a.control.Load() != nil || a.removed.Load() {
		return boot.Offline{Allowed: true, ServerAnswers: true}
	}

	ahead := 0
	a.set.Each("boot/", func(i *agentpb.Item) {
		if other := i.GetBoot(); startsBefore(other, b) && a.selfContained(other) {
			ahead++
		}
	})
	delay := serverPatience + time.Duration(ahead/max(a.cfg.VCPUs, 1))*offlineRound
	return boot.Offline{Allowed: true, Wait: delay - time.Since(a.offlineStarts.since)}
}

// serverAnswered ends the wait of the guests that would otherwise start without a server.
func (a *Agent) serverAnswered() {
	if a.offlineStarts.waiting.Swap(false) {
		a.set.Each("boot/", func(i *agentpb.Item) { a.boots.Hint(i.GetBoot().GetInstanceId()) })
	}
}

// selfContained reports whether a boot's guest can run only on this host, and the host has everything that the guest
// needs.
func (a *Agent) selfContained(b *agentpb.Boot) bool {
	if a.cfg.Images == nil || a.storage() != "" || b.Want != agentpb.Boot_WANT_RUNNING || b.From != nil || b.To != nil || b.Memory != "" || b.Replicated {
		return false
	}
	return !slices.ContainsFunc(assigned.VolumesOf(b), func(id string) bool {
		v := a.set.Volume(id)
		return !v.GetExists() || v.Encrypted || v.From != nil
	})
}

// startsBefore orders guests: routers first, then the oldest.
func startsBefore(a, b *agentpb.Boot) bool {
	if routes(a) != routes(b) {
		return routes(a)
	}
	if a.AcceptedUnixNano != b.AcceptedUnixNano {
		return a.AcceptedUnixNano < b.AcceptedUnixNano
	}
	return a.InstanceId < b.InstanceId
}

func routes(b *agentpb.Boot) bool {
	return slices.ContainsFunc(b.Interfaces, func(n *agentpb.Interface) bool { return !n.SourceDestCheck })
}
