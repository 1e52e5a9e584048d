package nemesis

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// quitAgent stops an agent on purpose, as systemd does. It stays stopped until the hosts are powered on.
func (n *nemesis) quitAgent(h *host) {
	h.mu.Lock()
	a, runs := h.agent, h.stop != nil
	h.mu.Unlock()

	if runs {
		a.ReleaseGuests(context.Background())
		h.stopAgent()

		h.mu.Lock()
		defer h.mu.Unlock()
		h.quit, h.resumed = time.Now(), time.Time{}
	}
}

// withoutAgent returns how long ago the host's agent was stopped on purpose. It is 0 once the next agent has looked at the guests.
func (h *host) withoutAgent() time.Duration {
	h.mu.Lock()
	defer h.mu.Unlock()

	const firstLook = 10 * time.Second
	if h.quit.IsZero() || (!h.resumed.IsZero() && time.Since(h.resumed) > firstLook) {
		return 0
	}
	return time.Since(h.quit)
}

// resumeAgent starts an agent that was stopped on purpose.
func (h *host) resumeAgent() {
	h.mu.Lock()
	stopped := h.stop == nil
	h.mu.Unlock()

	if stopped {
		h.startAgent()
	}
}

// quitServers stops all servers on purpose. The leader first releases the guests, as for a server that the quorum needs.
func (n *nemesis) quitServers() {
	if p := n.leader().process(); p != nil {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		n.c.note("release: %v", p.hosts.ReleaseAll(ctx))
	}

	for _, s := range n.c.servers {
		n.down[s] = true
		s.stop()
	}
}

// setRecovery turns the automatic recovery of instances on or off.
func (n *nemesis) setRecovery(on bool, instances ...string) error {
	p := n.leader().process()
	if p == nil {
		return store.ErrNotLeader
	}

	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	return p.node.Update(ctx, store.Meta{Action: "SetRecovery"}, func(tx *store.Tx) error {
		for _, id := range instances {
			i := store.Instances.Get(tx, id)
			if i == nil {
				continue
			}

			next := *i
			next.AutoRecovery = "disabled"
			if on {
				next.AutoRecovery = "default"
			}
			if err := store.Instances.Put(tx, &next); err != nil {
				return err
			}
		}
		return nil
	})
}

// switchRecovery turns a guest's recovery off, and soon on again, so that other faults meet both changes.
func (n *nemesis) switchRecovery() {
	m, instance := n.guest()
	pause := time.Duration(n.rng.Int64N(int64(time.Second)))
	if m == nil {
		return
	}

	n.c.killed.Store(instance, true) // a crash in between is not followed by a restart
	if n.setRecovery(false, instance) == nil {
		time.Sleep(pause)
		n.c.note("recovery is on again: %v", n.setRecovery(true, instance))
	}
}

// recovery: recovery web off.
func (s *script) recovery(a words) error {
	if err := s.n.setRecovery(a.word(1) == "on", s.w.of(a.word(0)).ids...); err != nil {
		return err
	}
	return a.err
}

// whyNotGuarded returns "" if the state and the hosts agree that the guests of a launch are guarded, or are not.
func (s *script) whyNotGuarded(token string, want bool) string {
	v := s.c.leader().node().Stale()
	for _, id := range s.w.of(token).ids {
		b := lifecycle.Boot(v, store.Instances.Get(v, id))
		h := s.c.hosts[slices.IndexFunc(s.c.hosts, func(h *host) bool { return h.id == b.Host })]

		if marked := h.guardian().IsMarked(id); b.Guarded != want || marked != want {
			return fmt.Sprintf("%s is guarded in the state: %t, marked on %s: %t", id, b.Guarded, h.name, marked)
		}
	}
	return ""
}

// whyNotUnharmed returns "" if the first guests of a launch still run.
func (s *script) whyNotUnharmed(token string) string {
	var all []hypervisor.Guest
	for _, h := range s.c.hosts {
		all = append(all, h.guests()...)
	}

	for _, id := range s.w.of(token).ids {
		if !slices.ContainsFunc(all, func(g hypervisor.Guest) bool { return g.Instance == id && g.Epoch == 1 }) {
			return "the first guest of " + id + " has ended"
		}
	}
	return ""
}
