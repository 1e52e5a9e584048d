package nemesis

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
)

// sampleEvery is the precision of the timekeeper for each boot.
const sampleEvery = 100 * time.Millisecond

// A timekeeper counts how long guests really run. It looks only at the hypervisors, and uses the true time.
type timekeeper struct {
	c    *cluster
	stop func()

	ran   map[string]time.Duration // by boot
	alive map[string]*machine
	// unseen counts the guests that ended with their host, or while it could not look at them.
	unseen int
	// unwatched is how long guests ran without an agent before they ended. They are charged until the agent last saw them.
	unwatched time.Duration
}

func startTimekeeper(c *cluster) *timekeeper {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	k := &timekeeper{c: c, ran: map[string]time.Duration{}, stop: func() { cancel(); <-done }}
	go func() {
		defer close(done)
		for ; ctx.Err() == nil; time.Sleep(sampleEvery) {
			k.sample()
		}
	}()
	return k
}

func (k *timekeeper) sample() {
	alive := map[string]*machine{}
	for _, h := range k.c.hosts {
		m := h.on()
		for _, g := range h.guests() {
			if id := model.BootID(g.Instance, g.Epoch); m != nil && k.c.witness.hasRun(id) {
				k.ran[id] += sampleEvery
				alive[id] = m
			}
		}
	}
	for id, m := range k.alive {
		if alive[id] != nil {
			continue
		}

		stopped := m.h.withoutAgent()
		k.unwatched += stopped
		if m.away.Load() || stopped > 0 {
			k.unseen++
		}
	}
	k.alive = alive
}

func (w *witness) hasRun(boot string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.ran[boot] != nil
}

// boots counts the boots that ran, including those that began and ended between two samples.
func (w *witness) boots() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.ran)
}

// checkLedger terminates the instances of a settled cloud, and compares the ledger with the timekeeper. They may differ
// by a sample for each boot, and by a lease for each guest that ended in a failure of its host.
func (c *cluster) checkLedger() {
	leader := c.leading()
	if leader == nil || c.t.Failed() {
		return
	}
	c.must(ledger.Wrap(leader.node()).Update(context.Background(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		for i := range store.Instances.List(tx) {
			if err := lifecycle.Terminate(tx, i, true); err != nil {
				return err
			}
		}
		return nil
	}))
	c.settle(nil)
	k := c.timekeeper
	k.stop()
	var ran, charged time.Duration
	for _, d := range k.ran {
		ran += d
	}
	tx := c.leader().node().Stale().ReadOnly()
	for _, d := range ledger.Read(tx, account, time.Time{}, tx.Now().AddDate(0, 0, 1), tx.Now()) {
		for _, l := range d.Lines {
			if l.Kind == model.UsageInstance {
				charged += time.Duration(l.Quantity * float64(time.Hour))
			}
		}
	}
	boots := c.witness.boots()
	allowed := time.Duration(boots+1)*sampleEvery + time.Duration(k.unseen)*hostLease + k.unwatched
	c.t.Logf("%d guests ran for %v, of which %d ended in a host failure; the ledger has %v", boots, ran, k.unseen, charged.Round(time.Millisecond))
	if (charged - ran).Abs() > allowed {
		for b := range store.Boots.List(tx) {
			c.note("boot %s ended (%s) after %v, and has %+v", b.ID, b.Cause, k.ran[b.ID], b.RunTime)
		}
		c.fail("guests ran for %v, but the ledger has %v; they may differ by %v", ran, charged, allowed)
	}
}
