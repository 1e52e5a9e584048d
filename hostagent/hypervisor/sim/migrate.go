package sim

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
)

var _ hypervisor.Migrator = (*Hypervisor)(nil)

// Send implements hypervisor.Migrator. A simulated guest has no memory, so only its spec is transferred.
func (h *Hypervisor) Send(ctx context.Context, instance string, epoch int64, _ hypervisor.Route, to hypervisor.Receiver) (hypervisor.SentGuest, error) {
	fail := func(err error) error { return fmt.Errorf("send %s/%d: %w", instance, epoch, err) }
	spec, err := h.specToSend(ctx, instance, epoch)
	if err != nil {
		return nil, fail(err)
	}

	offer, err := json.Marshal(spec)
	if err != nil {
		return nil, fail(err)
	}
	if _, err := to.Prepare(ctx, hypervisor.Offer{Definition: string(offer)}); err != nil {
		return nil, fail(err)
	}

	if err := h.transition(instance, epoch, hypervisor.Running, hypervisor.Paused); err != nil {
		_ = to.Finish(context.WithoutCancel(ctx), nil, true)
		return nil, fail(err)
	}
	if err := to.Finish(ctx, nil, false); err != nil {
		return nil, fail(errors.Join(err, h.transition(instance, epoch, hypervisor.Paused, hypervisor.Running)))
	}

	return sentGuest{h, instance, epoch}, nil
}

// specToSend returns the spec of a guest, after checking that the guest can be migrated.
func (h *Hypervisor) specToSend(ctx context.Context, instance string, epoch int64) (hypervisor.Spec, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := h.checkAvailable(ctx); err != nil {
		return hypervisor.Spec{}, err
	}

	g := h.guests[instance]
	switch {
	case g == nil:
		return hypervisor.Spec{}, hypervisor.ErrNoGuest
	case g.Guest.Epoch != epoch:
		return hypervisor.Spec{}, fmt.Errorf("%w (%d)", hypervisor.ErrEpoch, g.Guest.Epoch)
	case g.Guest.State != hypervisor.Running:
		return hypervisor.Spec{}, hypervisor.ErrState
	}
	return g.Spec, nil
}

// transition changes a guest's state. It fails with ErrState unless the guest is in the state from.
func (h *Hypervisor) transition(instance string, epoch int64, from, to hypervisor.State) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	g := h.guests[instance]
	if g == nil || g.Guest.Epoch != epoch || g.Guest.State != from {
		return hypervisor.ErrState
	}
	h.setState(g, to, hypervisor.EndNone)
	return nil
}

// sentGuest is a guest that has been transferred to another host, and is still paused on this host.
type sentGuest struct {
	h        *Hypervisor
	instance string
	epoch    int64 // the number of the instance's boot
}

// Release implements hypervisor.SentGuest.
func (s sentGuest) Release(ctx context.Context) error {
	return s.h.Signal(ctx, s.instance, s.epoch, hypervisor.Destroy)
}

// Receive implements hypervisor.Migrator.
func (h *Hypervisor) Receive(ctx context.Context, spec hypervisor.Spec, _ hypervisor.Route, offer hypervisor.Offer) (hypervisor.IncomingGuest, error) {
	fail := func(err error) error { return fmt.Errorf("receive %s/%d: %w", spec.Instance, spec.Epoch, err) }
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := h.checkAvailable(ctx); err != nil {
		return nil, fail(err)
	}

	var theirs hypervisor.Spec
	if err := json.Unmarshal([]byte(offer.Definition), &theirs); err != nil || theirs.Instance != spec.Instance {
		return nil, fail(fmt.Errorf("unexpected guest definition %q", offer.Definition))
	}
	if g := h.guests[spec.Instance]; g != nil {
		return nil, fail(fmt.Errorf("%w (%d)", hypervisor.ErrEpoch, g.Guest.Epoch))
	}
	if err := h.checkCoresFree(spec); err != nil {
		return nil, fail(err)
	}

	g := &guest{Spec: spec, Guest: hypervisor.Guest{Instance: spec.Instance, Epoch: spec.Epoch}}
	g.Guest.NICs, g.Guest.Disks = devicesOf(spec)
	h.guests[spec.Instance] = g
	h.setState(g, hypervisor.Paused, hypervisor.EndNone)
	return &incomingGuest{h: h, spec: spec}, nil
}

// incomingGuest is a guest that is migrating to this host.
type incomingGuest struct {
	h        *Hypervisor
	spec     hypervisor.Spec
	finished bool // Finish has succeeded, so Close keeps the guest
}

// Answer implements hypervisor.IncomingGuest.
func (a *incomingGuest) Answer() hypervisor.Answer { return hypervisor.Answer{} }

// Finish implements hypervisor.IncomingGuest.
func (a *incomingGuest) Finish(ctx context.Context, _ []byte, cancelled bool) error {
	if cancelled {
		a.Close()
		return nil
	}

	a.h.mu.Lock()
	defer a.h.mu.Unlock()
	if err := a.h.checkAvailable(ctx); err != nil {
		return err
	}

	g := a.h.guests[a.spec.Instance]
	if g == nil || g.Guest.Epoch != a.spec.Epoch || g.Guest.State != hypervisor.Paused {
		return hypervisor.ErrNoGuest
	}
	a.finished = true
	return nil
}

// Close implements hypervisor.IncomingGuest.
func (a *incomingGuest) Close() {
	a.h.mu.Lock()
	defer a.h.mu.Unlock()
	if g := a.h.guests[a.spec.Instance]; !a.finished && g != nil && g.Guest.Epoch == a.spec.Epoch {
		delete(a.h.guests, a.spec.Instance)
		_ = a.h.opt.Disk.Remove(simdisk.Guests + a.spec.Instance)
		a.h.report(a.spec.Instance, "undefined")
	}
}
