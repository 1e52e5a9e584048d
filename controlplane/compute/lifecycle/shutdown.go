package lifecycle

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// `mica cluster shutdown` sets Host.Shutdown on each host before it turns the hosts off. The guests of such a host are not
// recoverable, so they are released from the guardian, and nothing starts them elsewhere. Their restarts wait in the queue
// until the job clears the field.

// MarkShutdown records that a job turns a host off. An empty job means that the host has returned.
func MarkShutdown(tx *store.Tx, host, job string) error {
	h := store.Hosts.Get(tx, host)
	if h == nil || h.Shutdown == job {
		return nil
	}

	next := *h
	next.Shutdown = job
	return store.Hosts.Put(tx, &next)
}

// CloudIsOff reports whether a shutdown of the whole cloud has begun, and not all hosts have returned.
func CloudIsOff(r store.Reader) bool {
	for h := range store.Hosts.List(r) {
		if h.Shutdown != "" {
			return true
		}
	}
	return false
}

// startOrders answers which restarts wait because of model.TagStartOrder. It looks at each account only once.
type startOrders struct {
	r      store.Reader
	now    time.Time
	lowest map[string]int // by account
}

// holds reports whether a queued restart waits for an instance with a lower start order. Only restarts after a host's boot
// wait. A router without the tag does not wait either, because the ordered instances may need it.
func (s *startOrders) holds(i *model.Instance, b *model.Boot) bool {
	if !b.Restart.ByHost {
		return false
	}

	lowest, known := s.lowest[i.Account]
	if !known {
		lowest = s.lowestPending(i.Account)
		if s.lowest == nil {
			s.lowest = map[string]int{}
		}
		s.lowest[i.Account] = lowest
	}

	order, tagged := i.StartOrder()
	return lowest < order && (tagged || !mayBeRouter(s.r, i))
}

// lowestPending returns the lowest start order among an account's instances that are about to restart.
func (s *startOrders) lowestPending(account string) int {
	lowest := model.MaxStartOrder + 1
	for i := range store.InstancesByStartOrder.All(s.r, account) {
		if order, _ := i.StartOrder(); order < lowest && s.isPending(i) {
			lowest = order
		}
	}
	return lowest
}

// isPending reports whether an instance is expected to finish a restart soon. Nothing waits for a host that has failed, or
// for a guest that keeps crashing.
func (s *startOrders) isPending(i *model.Instance) bool {
	b := Boot(s.r, i)
	if b == nil || b.Phase >= model.PhaseEnded || i.Effective() != model.WantRunning {
		return false
	}

	switch h := store.Hosts.Get(s.r, b.Host); {
	case h == nil:
		return false
	case h.Shutdown != "":
		return true
	case !h.Up || !b.Restart.ByHost || b.Restart.Count > 0:
		return false
	}
	return b.Waits() || isStarting(b, s.now)
}
