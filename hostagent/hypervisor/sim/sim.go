// Package sim is a simulated hypervisor. Its guests go through the same states as real guests, but instantly and
// without a process. It is used by the tests of the layers above the hypervisor, by scale tests, and by
// `--hypervisor=sim`, with which people try their API clients against Mica without booting anything.
//
// Faults are injected per instance: see Fault.
package sim

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
)

// Options say how the simulation behaves.
type Options struct {
	// Disk is the simulated host's storage. It keeps the guests, so that they survive a restart of this process as real
	// guests do. If it is nil, they are only in memory.
	Disk *simdisk.Disk
	// BootText is written to the console when a guest is resumed. Empty selects a default text.
	BootText string
	// Processor is the simulated host's processor, with the CPU models that it supports. ProcessorNamed creates one.
	Processor hypervisor.Processor
	// Now supplies the time of reboots. The default is time.Now.
	Now func() time.Time
}

// Fault is a failure to simulate for an instance's guests.
type Fault struct {
	Start      error // the error that Start returns
	StartTimes int   // how many starts fail; 0 means all
	// Unresponsive guests ignore the power button and requests to release a device, like a guest whose kernel hangs.
	Unresponsive bool
}

// Hypervisor is a simulated hypervisor. Create it with New.
type Hypervisor struct {
	opt Options

	mu          sync.Mutex
	guests      map[string]*guest                  // by instance
	faults      map[string]*Fault                  // by instance; the key "" applies to all instances
	subscribers map[chan hypervisor.Event]struct{} // the channels that Events has returned
	outageErr   error                              // if set, every call returns it
	starts      map[string]int                     // attempts to start, by instance; for Fault.StartTimes
}

// guest is a simulated virtual machine. It is stored as JSON in Options.Disk.
type guest struct {
	Spec  hypervisor.Spec  // the configuration that it was started with
	Guest hypervisor.Guest // its current state, as Observe reports it
	// Shapes has the size and I/O limits that Plug last applied to each disk, by serial number.
	Shapes map[string]hypervisor.Shape
}

var (
	_ hypervisor.Hypervisor = (*Hypervisor)(nil)
	_ hypervisor.Describer  = (*Hypervisor)(nil)
)

// New returns a simulated hypervisor with the guests that are stored in opt.Disk.
func New(opt Options) (*Hypervisor, error) {
	if opt.Now == nil {
		opt.Now = time.Now
	}
	h := &Hypervisor{
		opt:         opt,
		guests:      map[string]*guest{},
		faults:      map[string]*Fault{},
		subscribers: map[chan hypervisor.Event]struct{}{},
		starts:      map[string]int{},
	}
	if opt.Disk == nil {
		h.opt.Disk, _ = simdisk.Open("")
	}

	for _, id := range h.opt.Disk.Names(simdisk.Guests) {
		f, _ := h.opt.Disk.Read(simdisk.Guests + id)
		g := &guest{}
		if err := json.Unmarshal(f.Content, g); err != nil {
			return nil, fmt.Errorf("simulated guest %s: %w", id, err)
		}
		g.Guest.Reboots, g.Guest.LastReboot = 0, time.Time{}
		h.guests[g.Guest.Instance] = g
	}
	return h, nil
}

// Start implements hypervisor.Hypervisor. A disk without a path is assumed to exist.
func (h *Hypervisor) Start(ctx context.Context, spec hypervisor.Spec) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := h.checkAvailable(ctx); err != nil {
		return err
	}
	if len(spec.Disks) == 0 {
		return errors.New("a guest needs a disk")
	}

	g := h.guests[spec.Instance]
	if g != nil {
		if g.Guest.Epoch != spec.Epoch {
			return fmt.Errorf("start %s/%d: %w (%d)", spec.Instance, spec.Epoch, hypervisor.ErrEpoch, g.Guest.Epoch)
		}
		if g.Guest.State == hypervisor.Paused || g.Guest.State == hypervisor.Running {
			return nil
		}
	}
	if err := h.checkCoresFree(spec); err != nil {
		return fmt.Errorf("start %s/%d: %w", spec.Instance, spec.Epoch, err)
	}

	g = &guest{Spec: spec, Guest: hypervisor.Guest{Instance: spec.Instance, Epoch: spec.Epoch}}
	h.guests[spec.Instance] = g
	h.starts[spec.Instance]++
	if err := h.checkDisksExist(spec); err != nil {
		h.setState(g, hypervisor.Ended, hypervisor.EndFailed)
		return fmt.Errorf("start %s/%d: %w", spec.Instance, spec.Epoch, err)
	}

	if f := h.faults[""]; f != nil && f.Start != nil {
		h.setState(g, hypervisor.Ended, hypervisor.EndFailed)
		return f.Start
	}
	if f := h.faults[spec.Instance]; f != nil && f.Start != nil && (f.StartTimes == 0 || h.starts[spec.Instance] <= f.StartTimes) {
		h.setState(g, hypervisor.Ended, hypervisor.EndFailed)
		return f.Start
	}

	g.Guest.NICs, g.Guest.Disks = devicesOf(spec)
	g.Guest.HostDevices = hostDevicesOf(spec)
	h.setState(g, hypervisor.Paused, hypervisor.EndNone)
	return nil
}

// checkDisksExist fails if a disk's file is missing, as QEMU would.
func (h *Hypervisor) checkDisksExist(spec hypervisor.Spec) error {
	for _, d := range spec.Disks {
		if err := checkDiskExists(d); err != nil {
			return err
		}
	}
	return nil
}

func checkDiskExists(d hypervisor.Disk) error {
	if d.Path == "" {
		return nil
	}
	_, err := os.Stat(d.Path)
	return err
}

// Observe implements hypervisor.Hypervisor.
func (h *Hypervisor) Observe(ctx context.Context, instance string) ([]hypervisor.Guest, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := h.checkAvailable(ctx); err != nil {
		return nil, err
	}

	if instance != "" {
		if g := h.guests[instance]; g != nil {
			return []hypervisor.Guest{g.snapshot()}, nil
		}
		return nil, nil
	}

	all := make([]hypervisor.Guest, 0, len(h.guests))
	for _, id := range slices.Sorted(maps.Keys(h.guests)) {
		all = append(all, h.guests[id].snapshot())
	}
	return all, nil
}

// devicesOf returns the states of the interfaces and disks that a guest starts with.
func devicesOf(spec hypervisor.Spec) (nics, disks map[string]hypervisor.DeviceState) {
	nics, disks = map[string]hypervisor.DeviceState{}, map[string]hypervisor.DeviceState{}
	for _, n := range spec.NICs {
		nics[n.Key()] = hypervisor.Up
	}
	for _, d := range spec.Disks {
		disks[d.Key()] = hypervisor.Up
	}
	return nics, disks
}

// snapshot returns a deep copy of the guest's state, which callers may keep.
func (g *guest) snapshot() hypervisor.Guest {
	out := g.Guest
	out.NICs, out.Disks = maps.Clone(out.NICs), maps.Clone(out.Disks)
	out.HostDevices = slices.Clone(out.HostDevices)
	return out
}

// Plug implements hypervisor.Hypervisor.
func (h *Hypervisor) Plug(ctx context.Context, instance string, epoch int64, d hypervisor.Device, want hypervisor.DeviceState) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := h.checkAvailable(ctx); err != nil {
		return err
	}

	fail := func(err error) error { return fmt.Errorf("plug %s of %s/%d: %w", d.Key(), instance, epoch, err) }
	g, err := h.guest(instance, epoch)
	if err == nil && g.Guest.State == hypervisor.Ended {
		err = hypervisor.ErrState
	}
	if err != nil {
		return fail(err)
	}

	if usb, ok := d.(hypervisor.HostDevice); ok {
		return h.plugUSB(g, usb, want)
	}

	all, slots := g.Guest.NICs, max(g.Spec.MaxNICs, len(g.Spec.NICs))
	if disk, ok := d.(hypervisor.Disk); ok {
		if g.Guest.Disks == nil { // stored by an older release, which did not track disks
			_, g.Guest.Disks = devicesOf(g.Spec)
		}
		all, slots = g.Guest.Disks, max(g.Spec.MaxDisks, len(g.Spec.Disks))
		if err := checkDiskExists(disk); want == hypervisor.Up && err != nil {
			return fail(err)
		}
	}

	have := all[d.Key()]
	if disk, ok := d.(hypervisor.Disk); ok && want == hypervisor.Up {
		if g.Shapes == nil {
			g.Shapes = map[string]hypervisor.Shape{}
		}
		g.Shapes[d.Key()] = disk.Shape
	}

	deaf := h.faults[instance] != nil && h.faults[instance].Unresponsive
	switch {
	case want == have, want == hypervisor.Gone && (deaf || g.Guest.State != hypervisor.Running):
		return nil // only a running, responsive guest can release a device
	case want == hypervisor.Gone:
		delete(all, d.Key())
	case have == hypervisor.Gone && len(all) >= slots:
		return fail(errors.New("no slot is free"))
	default:
		all[d.Key()] = want
	}

	h.save(g)
	h.report(instance, "device "+d.Key()+" "+want.String())
	return nil
}

// guest returns the instance's guest, and fails if that has another epoch (boot number). The caller holds mu.
func (h *Hypervisor) guest(instance string, epoch int64) (*guest, error) {
	g := h.guests[instance]
	switch {
	case g == nil:
		return nil, hypervisor.ErrNoGuest
	case g.Guest.Epoch != epoch:
		return nil, fmt.Errorf("%w (%d)", hypervisor.ErrEpoch, g.Guest.Epoch)
	}
	return g, nil
}

// Signal implements hypervisor.Hypervisor.
func (h *Hypervisor) Signal(ctx context.Context, instance string, epoch int64, s hypervisor.Signal) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := h.checkAvailable(ctx); err != nil {
		return err
	}

	g, err := h.guest(instance, epoch)
	if err == nil {
		err = h.signal(g, s)
	}
	if err != nil {
		return fmt.Errorf("%s %s/%d: %w", s, instance, epoch, err)
	}
	return nil
}

// signal applies a signal to a guest. The caller holds mu.
func (h *Hypervisor) signal(g *guest, s hypervisor.Signal) error {
	active := g.Guest.State == hypervisor.Paused || g.Guest.State == hypervisor.Running
	switch s {
	case hypervisor.Destroy:
		if active {
			h.setState(g, hypervisor.Ended, hypervisor.EndDestroyed)
		}
		return nil
	case hypervisor.Forget:
		if active {
			return hypervisor.ErrState
		}
		delete(h.guests, g.Guest.Instance)
		_ = h.opt.Disk.Remove(simdisk.Guests + g.Guest.Instance)
		h.report(g.Guest.Instance, "undefined")
		return nil
	case hypervisor.Resume:
		if !active {
			return hypervisor.ErrState
		}
		if g.Guest.State == hypervisor.Paused {
			g.Guest.Stalled = false
			h.setState(g, hypervisor.Running, hypervisor.EndNone)
			h.writeConsole(g, h.bootText(g))
		}
		return nil
	}

	if g.Guest.State != hypervisor.Running {
		return hypervisor.ErrState
	}
	deaf := h.faults[g.Guest.Instance] != nil && h.faults[g.Guest.Instance].Unresponsive
	switch s {
	case hypervisor.Shutdown:
		if !deaf {
			h.writeConsole(g, "reboot: Power down\n")
			h.setState(g, hypervisor.Ended, hypervisor.EndPoweroff)
		}
	case hypervisor.Reboot:
		if !deaf {
			h.recordReboot(g)
		}
	case hypervisor.Reset:
		h.recordReboot(g)
	default:
		return fmt.Errorf("unknown signal %q", s)
	}
	return nil
}

// Events implements hypervisor.Hypervisor.
func (h *Hypervisor) Events(ctx context.Context) <-chan hypervisor.Event {
	ch := make(chan hypervisor.Event, 64)
	h.mu.Lock()
	h.subscribers[ch] = struct{}{}
	h.mu.Unlock()
	context.AfterFunc(ctx, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.subscribers, ch)
		close(ch)
	})
	return ch
}

// Describe implements hypervisor.Describer.
func (h *Hypervisor) Describe(ctx context.Context, instance string) (hypervisor.Description, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if err := h.checkAvailable(ctx); err != nil {
		return hypervisor.Description{}, err
	}

	g := h.guests[instance]
	if g == nil {
		return hypervisor.Description{}, fmt.Errorf("describe %s: %w", instance, hypervisor.ErrNoGuest)
	}
	b, err := json.MarshalIndent(g.Spec, "", "  ")
	if err != nil {
		return hypervisor.Description{}, fmt.Errorf("describe %s: %w", instance, err)
	}
	return hypervisor.Description{Definition: string(b) + "\n", Commands: []string{"# simulated guest: it has no resources on the host"}}, nil
}

// checkAvailable returns an error if ctx has ended, or during an outage that Hypervisor.Fail simulates. The caller
// holds mu.
func (h *Hypervisor) checkAvailable(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	return h.outageErr
}

// setState changes a guest's state, stores the guest and sends an event. The caller holds mu.
func (h *Hypervisor) setState(g *guest, s hypervisor.State, end hypervisor.End) {
	g.Guest.State, g.Guest.End = s, end
	if s == hypervisor.Ended {
		g.Guest.NICs, g.Guest.Disks = nil, nil
		g.Guest.HostDevices = nil
	}
	h.save(g)
	h.report(g.Guest.Instance, strings.TrimSpace(s.String()+" "+string(end)))
}

// recordReboot counts a reboot, prints it on the guest's console and sends an event. The caller holds mu.
func (h *Hypervisor) recordReboot(g *guest) {
	g.Guest.Reboots++
	g.Guest.LastReboot = h.opt.Now()
	h.writeConsole(g, "reboot: Restarting system\n"+h.bootText(g))
	h.report(g.Guest.Instance, "rebooted")
}

// report sends an event to every subscriber. A subscriber whose channel is full loses the event, as with the real
// hypervisor.
func (h *Hypervisor) report(instance, what string) {
	for ch := range h.subscribers {
		select {
		case ch <- hypervisor.Event{Instance: instance, What: what}:
		default:
		}
	}
}

// save stores a guest, so that it survives a restart of this process. It ignores errors, because losing a simulated
// guest is harmless.
func (h *Hypervisor) save(g *guest) {
	if b, err := json.Marshal(g); err == nil {
		_ = h.opt.Disk.Write(simdisk.Guests+g.Guest.Instance, b)
	}
}
