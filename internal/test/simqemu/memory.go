package simqemu

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// Save implements hypervisor.Saver.
func (m *Machine) Save(ctx context.Context, instance string, _ int64, to io.Writer) error {
	m.mu.Lock()
	g := m.guests[instance]
	m.mu.Unlock()
	if g == nil {
		return hypervisor.ErrNoGuest
	}
	if err := work(ctx); err != nil {
		return err
	}
	_, err := io.WriteString(to, g.memory)
	return err
}

// Restore implements hypervisor.Saver.
func (m *Machine) Restore(ctx context.Context, spec hypervisor.Spec, from io.Reader) error {
	memory, err := io.ReadAll(from)
	if err != nil {
		return err
	}
	return m.start(ctx, spec, string(memory))
}

// SetClock implements hypervisor.Saver.
func (m *Machine) SetClock(context.Context, string, int64) error { return nil }

// cargo is what a live migration carries. Like QEMU, it copies only the top file of each disk, or the changes since a replica.
type cargo struct {
	Disks          map[string]Sectors // by serial
	Variables, TPM []byte
	Memory         string
}

// Send implements hypervisor.Migrator.
func (m *Machine) Send(ctx context.Context, instance string, epoch int64, route hypervisor.Route, to hypervisor.Receiver) (hypervisor.SentGuest, error) {
	if _, err := m.Hypervisor.Send(ctx, instance, epoch, route, &sender{Receiver: to, m: m, instance: instance}); err != nil {
		return nil, err
	}
	return sent{m, instance, epoch}, nil
}

// sender adds the cargo to the last message of a migration.
type sender struct {
	hypervisor.Receiver
	m        *Machine
	instance string
	bitmaps  map[string]string
}

// Prepare implements hypervisor.Receiver.
func (s *sender) Prepare(ctx context.Context, o hypervisor.Offer) (hypervisor.Answer, error) {
	answer, err := s.Receiver.Prepare(ctx, o)
	s.bitmaps = answer.Bitmaps
	return answer, err
}

// Finish implements hypervisor.Receiver.
func (s *sender) Finish(ctx context.Context, _ []byte, cancelled bool) error {
	packed, err := s.m.pack(s.instance, s.bitmaps)
	if err = errors.Join(err, work(ctx)); err != nil {
		return errors.Join(err, s.Receiver.Finish(ctx, nil, true))
	}
	return s.Receiver.Finish(ctx, packed, cancelled)
}

func (m *Machine) pack(instance string, bitmaps map[string]string) (_ []byte, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	g := m.guests[instance]
	if g == nil {
		return nil, hypervisor.ErrNoGuest
	}
	if g.backup != nil {
		return nil, errors.New("the domain has active block jobs")
	}

	out := cargo{Disks: map[string]Sectors{}, Memory: g.memory}
	for serial, d := range g.disks {
		if out.Disks[serial], err = m.sectorsToSend(d, serial, bitmaps); err != nil {
			return nil, err
		}
	}
	if g.spec.UEFI != nil {
		if out.Variables, err = os.ReadFile(g.spec.UEFI.Variables); err == nil {
			out.TPM, err = m.TPMState(instance, g.spec.TPM())
		}
		if err != nil {
			return nil, err
		}
	}
	return json.Marshal(out)
}

type sent struct {
	m        *Machine
	instance string
	epoch    int64
}

// Release implements hypervisor.Sent.
func (s sent) Release(ctx context.Context) error {
	return s.m.Signal(ctx, s.instance, s.epoch, hypervisor.Destroy)
}

// Receive implements hypervisor.Migrator.
func (m *Machine) Receive(ctx context.Context, spec hypervisor.Spec, route hypervisor.Route, offer hypervisor.Offer) (hypervisor.IncomingGuest, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.guests[spec.Instance] != nil {
		return nil, hypervisor.ErrEpoch
	}
	defer m.reap(spec.Instance)
	if err := m.open(spec, ""); err != nil {
		return nil, err
	}
	inner, err := m.Hypervisor.Receive(ctx, spec, route, offer)
	if err != nil {
		return nil, err
	}
	return arriving{inner, m, spec.Instance}, nil
}

type arriving struct {
	hypervisor.IncomingGuest
	m        *Machine
	instance string
}

// Finish implements hypervisor.Arriving.
func (a arriving) Finish(ctx context.Context, packed []byte, cancelled bool) error {
	a.m.mu.Lock()
	defer a.m.mu.Unlock()
	defer a.m.reap(a.instance)
	if cancelled {
		return a.IncomingGuest.Finish(ctx, nil, true)
	}
	if err := unpack(a.m.guests[a.instance], packed); err != nil {
		a.IncomingGuest.Close()
		return err
	}
	return a.IncomingGuest.Finish(ctx, nil, false)
}

// Close implements hypervisor.Arriving.
func (a arriving) Close() {
	a.m.mu.Lock()
	defer a.m.mu.Unlock()
	a.IncomingGuest.Close()
	a.m.reap(a.instance)
}

func unpack(g *guest, packed []byte) error {
	var in cargo
	if err := json.Unmarshal(packed, &in); err != nil || g == nil {
		return errors.Join(err, hypervisor.ErrNoGuest)
	}
	if len(in.Disks) != len(g.disks) {
		return fmt.Errorf("the source has %d disks, and the destination %d", len(in.Disks), len(g.disks))
	}

	for serial, d := range g.disks {
		c, err := d.parse()
		if err != nil {
			return err
		}
		for at, text := range in.Disks[serial] { // whatever else the file has stays, as with QEMU's mirror
			c.Sectors[at] = text
		}
		if err := c.write(d.File); err != nil {
			return err
		}
	}

	g.memory = in.Memory
	if g.spec.UEFI == nil {
		return nil
	}
	if err := overwrite(g.spec.UEFI.Variables, in.Variables); err != nil || in.TPM == nil {
		return err
	}
	return overwrite(g.spec.TPM(), in.TPM)
}
