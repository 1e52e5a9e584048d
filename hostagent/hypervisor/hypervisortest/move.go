package hypervisortest

import (
	"context"
	"errors"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Pair is the hypervisors of a migration's source and destination hosts.
type Pair struct {
	From, To *Bench // the source and the destination
	// Route returns the migration sockets of both hosts, connected to each other.
	Route func(t *testing.T) (from, to hypervisor.Route)
}

// RunMigrations runs the migration tests. It calls open for a new Pair in each test.
func RunMigrations(t *testing.T, open func(t *testing.T) *Pair) {
	for _, c := range []struct {
		name string
		test func(*testing.T, *Pair)
	}{
		{"a guest that was sent is paused on both hosts until it is released and resumed", testMigration},
		{"a guest whose receiver refuses runs on", testRefusedMigration},
		{"a guest whose receiver is lost at the end runs on, and nothing of it is there", testFailedFinish},
		{"a guest of another epoch, or that does not run, is not sent", testUnsendableGuest},
		{"a guest is not received over another", testOccupiedDestination},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, open(t)) })
	}
}

// receiver is a hypervisor.Receiver that calls the destination's hypervisor directly, without a network.
type receiver struct {
	m          hypervisor.Migrator      // the destination's hypervisor
	spec       hypervisor.Spec          // the guest as the destination will run it
	route      hypervisor.Route         // the destination's migration sockets
	guest      hypervisor.IncomingGuest // set by Prepare
	prepareErr error                    // if set, Prepare returns it
	finishErr  error                    // if set, Finish discards the guest and returns it
}

// Prepare implements hypervisor.Receiver. It has the destination wait for the offered guest.
func (r *receiver) Prepare(ctx context.Context, o hypervisor.Offer) (hypervisor.Answer, error) {
	if r.prepareErr != nil {
		return hypervisor.Answer{}, r.prepareErr
	}
	var err error
	if r.guest, err = r.m.Receive(ctx, r.spec, r.route, o); err != nil {
		return hypervisor.Answer{}, err
	}
	return r.guest.Answer(), nil
}

// Finish implements hypervisor.Receiver. It completes or cancels the migration on the destination.
func (r *receiver) Finish(ctx context.Context, cookie []byte, cancelled bool) error {
	if r.finishErr != nil {
		r.guest.Close()
		return r.finishErr
	}
	return r.guest.Finish(ctx, cookie, cancelled)
}

// runOnSource boots a guest with epoch (boot number) 1 on the source. It returns the guest's spec, a receiver that
// accepts the guest as epoch 2, and the source's migration sockets.
func (p *Pair) runOnSource(t *testing.T) (spec hypervisor.Spec, to *receiver, route hypervisor.Route) {
	t.Helper()
	spec = p.From.Spec(t, 1)
	p.From.startAndResume(t, spec)
	p.From.WaitForBoot(t, spec)
	there := p.To.Spec(t, 2)
	from, at := p.Route(t)
	return spec, &receiver{m: p.To.Hypervisor.(hypervisor.Migrator), spec: there, route: at}, from
}

// send migrates the source's guest to the receiver.
func (p *Pair) send(t *testing.T, spec hypervisor.Spec, route hypervisor.Route, to hypervisor.Receiver) (hypervisor.SentGuest, error) {
	t.Helper()
	return p.From.Hypervisor.(hypervisor.Migrator).Send(t.Context(), spec.Instance, spec.Epoch, route, to)
}

// stateOf returns the name of a guest's state, or "none" if the host has no such guest.
func (b *Bench) stateOf(t *testing.T, instance string) string {
	t.Helper()
	if g := b.guest(t, instance); g != nil {
		return g.State.String()
	}
	return "none"
}

// waitForStates waits until stateOf returns from on the source, and to on the destination.
func (p *Pair) waitForStates(t *testing.T, instance, from, to string) {
	t.Helper()
	testkit.Wait(t, p.From.Timeout, "the guest to be "+from+" here and "+to+" there", func() bool {
		return p.From.stateOf(t, instance) == from && p.To.stateOf(t, instance) == to
	})
}

func testMigration(t *testing.T, p *Pair) {
	spec, to, route := p.runOnSource(t)
	s, err := p.send(t, spec, route, to)
	require.NoError(t, err)
	p.waitForStates(t, spec.Instance, "paused", "paused")

	to.guest.Close() // Close does nothing after a successful Finish
	p.waitForStates(t, spec.Instance, "paused", "paused")

	require.NoError(t, s.Release(t.Context()))
	p.waitForStates(t, spec.Instance, "ended", "paused")

	p.To.signal(t, to.spec, hypervisor.Resume)
	p.waitForStates(t, spec.Instance, "ended", "running")
	if g := p.To.guest(t, spec.Instance); g.Epoch != 2 {
		t.Errorf("it is boot %d there", g.Epoch)
	}

	p.From.signal(t, spec, hypervisor.Forget)
	p.waitForStates(t, spec.Instance, "none", "running")
}

func testRefusedMigration(t *testing.T, p *Pair) {
	spec, to, route := p.runOnSource(t)
	to.prepareErr = errors.New("no room")
	if _, err := p.send(t, spec, route, to); !errors.Is(err, to.prepareErr) {
		t.Errorf("%v", err)
	}
	p.waitForStates(t, spec.Instance, "running", "none")
}

func testFailedFinish(t *testing.T, p *Pair) {
	spec, to, route := p.runOnSource(t)
	to.finishErr = errors.New("no wire")
	if _, err := p.send(t, spec, route, to); !errors.Is(err, to.finishErr) {
		t.Errorf("%v", err)
	}
	p.waitForStates(t, spec.Instance, "running", "none")
}

func testUnsendableGuest(t *testing.T, p *Pair) {
	spec, to, route := p.runOnSource(t)
	other := spec
	other.Epoch = 7
	if _, err := p.send(t, other, route, to); !errors.Is(err, hypervisor.ErrEpoch) {
		t.Errorf("another epoch: %v", err)
	}

	p.From.signal(t, spec, hypervisor.Destroy)
	p.waitForStates(t, spec.Instance, "ended", "none")
	if _, err := p.send(t, spec, route, to); !errors.Is(err, hypervisor.ErrState) {
		t.Errorf("one that has ended: %v", err)
	}
}

func testOccupiedDestination(t *testing.T, p *Pair) {
	spec, to, route := p.runOnSource(t)
	older := p.To.Spec(t, 1)
	p.To.start(t, older)
	if _, err := p.send(t, spec, route, to); !errors.Is(err, hypervisor.ErrEpoch) {
		t.Errorf("%v", err)
	}
	p.waitForStates(t, spec.Instance, "running", "paused")
}
