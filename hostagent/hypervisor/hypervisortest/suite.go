// Package hypervisortest is the conformance suite of hypervisor.Hypervisor. The same tests run against the simulation
// and against real guests.
package hypervisortest

import (
	"context"
	"errors"
	"os"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Bench is a hypervisor under test, with the functions that the tests need beyond the Hypervisor interface.
type Bench struct {
	Hypervisor hypervisor.Hypervisor
	// Spec returns the spec of a guest with the given epoch (boot number). Within one test, all specs must name the
	// same instance.
	Spec func(t *testing.T, epoch int64) hypervisor.Spec
	// WaitForBoot waits until the operating system of a resumed guest has booted.
	WaitForBoot func(t *testing.T, s hypervisor.Spec)
	// Kill kills the guest's process. PowerOff and Reboot run the commands poweroff and reboot inside a guest that has
	// booted.
	Kill, PowerOff, Reboot func(t *testing.T, s hypervisor.Spec)
	// ShutDown presses the guest's power button from outside Mica, as an operator's `virsh shutdown` does.
	ShutDown func(t *testing.T, s hypervisor.Spec)
	// NIC returns a new network interface, ready to be given to a guest: its tap device is in the host's network
	// namespace.
	NIC func(t *testing.T) hypervisor.NIC
	// Disk returns an unused disk.
	Disk func(t *testing.T) hypervisor.Disk
	// Timeout limits each wait for a guest.
	Timeout time.Duration
}

// Run runs the conformance tests. It calls open for a new Bench in each test.
func Run(t *testing.T, open func(t *testing.T) *Bench) {
	for _, c := range []struct {
		name string
		test func(*testing.T, *Bench)
	}{
		{"a started guest is paused and has run nothing", testStartsPaused},
		{"start is idempotent for an epoch and refuses another", testStartTwice},
		{"a signal of another epoch touches nothing", testOtherEpoch},
		{"a guest that could not start says so and can be started over", testFailedStart},
		{"a guest that was not resumed can be destroyed and started over", testStartAfterDestroy},
		{"the power button ends a guest, which stays known until forgotten", testPowerButton},
		{"a guest that its host shuts down is distinguished from one that powered off", testHostShutdown},
		{"a guest that is destroyed is distinguished from one that powered off", testDestroy},
		{"a guest whose process is killed has crashed", testKilledProcess},
		{"reboots are counted, whoever asked, and end nothing", testReboots},
		{"interfaces are plugged into a running guest and let go", testPlugNICs},
		{"disks are plugged into a running guest and let go", testPlugDisks},
		{"events hint at changes", testEvents},
		{"a context that has ended stops calls", testCancelledContext},
		{"a guest can be described", testDescribe},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, open(t)) })
	}
}

// start starts a guest, and leaves it paused.
func (b *Bench) start(t *testing.T, s hypervisor.Spec) {
	t.Helper()
	require.NoError(t, b.Hypervisor.Start(t.Context(), s))
}

func (b *Bench) startAndResume(t *testing.T, s hypervisor.Spec) {
	t.Helper()
	b.start(t, s)
	b.signal(t, s, hypervisor.Resume)
}

func (b *Bench) signal(t *testing.T, s hypervisor.Spec, sig hypervisor.Signal) {
	t.Helper()
	require.NoError(t, b.Hypervisor.Signal(t.Context(), s.Instance, s.Epoch, sig))
}

// guest returns the instance's guest, or nil. It also checks that Observe's list of all guests has the guest exactly if
// Observe finds it by instance.
func (b *Bench) guest(t *testing.T, instance string) *hypervisor.Guest {
	t.Helper()
	one, err := b.Hypervisor.Observe(t.Context(), instance)
	require.NoError(t, err)
	all, err := b.Hypervisor.Observe(t.Context(), "")
	require.NoError(t, err)

	listed := 0
	for _, g := range all {
		if g.Instance == instance {
			listed++
		}
	}

	if len(one) > 1 || listed != len(one) {
		t.Fatalf("instance %s: %d guests by name, %d in the list", instance, len(one), listed)
	}
	if len(one) == 0 {
		return nil
	}
	return &one[0]
}

func (b *Bench) requireState(t *testing.T, s hypervisor.Spec, state hypervisor.State, end hypervisor.End) {
	t.Helper()
	g := b.guest(t, s.Instance)
	if g == nil {
		t.Fatalf("no guest, want %v", state)
	}
	if g.Instance != s.Instance || g.Epoch != s.Epoch || g.State != state || g.End != end {
		t.Fatalf("guest %s/%d is %v %q, want %s/%d %v %q", g.Instance, g.Epoch, g.State, g.End, s.Instance, s.Epoch, state, end)
	}
}

// waitForState waits until the guest is in a state, and then checks that its reason for having ended is end.
func (b *Bench) waitForState(t *testing.T, s hypervisor.Spec, state hypervisor.State, end hypervisor.End) {
	t.Helper()
	testkit.Wait(t, b.Timeout, "the guest to be "+state.String(), func() bool {
		g := b.guest(t, s.Instance)
		return g != nil && g.State == state
	})
	b.requireState(t, s, state, end)
}

func (b *Bench) requireSignalError(t *testing.T, s hypervisor.Spec, sig hypervisor.Signal, want error) {
	t.Helper()
	if err := b.Hypervisor.Signal(t.Context(), s.Instance, s.Epoch, sig); !errors.Is(err, want) {
		t.Fatalf("%s: %v, want %v", sig, err, want)
	}
}

func testStartsPaused(t *testing.T, b *Bench) {
	s := b.Spec(t, 3)
	if g := b.guest(t, s.Instance); g != nil {
		t.Fatalf("before the start: %+v", g)
	}
	b.requireSignalError(t, s, hypervisor.Resume, hypervisor.ErrNoGuest)

	b.start(t, s)
	b.requireState(t, s, hypervisor.Paused, hypervisor.EndNone)
	for _, sig := range []hypervisor.Signal{hypervisor.Forget, hypervisor.Shutdown, hypervisor.Reboot, hypervisor.Reset} {
		b.requireSignalError(t, s, sig, hypervisor.ErrState)
	}
	b.requireState(t, s, hypervisor.Paused, hypervisor.EndNone)

	if out, err := os.ReadFile(s.ConsoleLog); err == nil && len(out) > 0 {
		t.Fatalf("a guest that was not resumed said %q", out)
	}

	b.signal(t, s, hypervisor.Resume)
	b.signal(t, s, hypervisor.Resume)
	b.requireState(t, s, hypervisor.Running, hypervisor.EndNone)
	b.requireSignalError(t, s, hypervisor.Forget, hypervisor.ErrState)
}

func testStartTwice(t *testing.T, b *Bench) {
	s := b.Spec(t, 1)
	b.start(t, s)
	b.start(t, s)
	b.requireState(t, s, hypervisor.Paused, hypervisor.EndNone)

	b.signal(t, s, hypervisor.Resume)
	b.start(t, s)
	b.requireState(t, s, hypervisor.Running, hypervisor.EndNone) // the repeated Start did not restart it

	newer := b.Spec(t, 2)
	if err := b.Hypervisor.Start(t.Context(), newer); !errors.Is(err, hypervisor.ErrEpoch) {
		t.Fatalf("start of a newer epoch beside an older: %v", err)
	}
	b.requireState(t, s, hypervisor.Running, hypervisor.EndNone)

	b.signal(t, s, hypervisor.Destroy)
	if err := b.Hypervisor.Start(t.Context(), newer); !errors.Is(err, hypervisor.ErrEpoch) {
		t.Fatalf("start of a newer epoch over one that ended and is still known: %v", err)
	}

	b.signal(t, s, hypervisor.Forget)
	b.start(t, newer)
	b.requireState(t, newer, hypervisor.Paused, hypervisor.EndNone)
}

// testOtherEpoch checks that signals for another boot of the instance are refused.
func testOtherEpoch(t *testing.T, b *Bench) {
	s := b.Spec(t, 5)
	b.startAndResume(t, s)

	for _, epoch := range []int64{4, 6} {
		other := s
		other.Epoch = epoch
		for _, sig := range []hypervisor.Signal{hypervisor.Resume, hypervisor.Shutdown, hypervisor.Reboot, hypervisor.Reset, hypervisor.Destroy, hypervisor.Forget} {
			b.requireSignalError(t, other, sig, hypervisor.ErrEpoch)
		}
	}

	b.requireState(t, s, hypervisor.Running, hypervisor.EndNone)
	if g := b.guest(t, s.Instance); g.Reboots != 0 {
		t.Fatalf("it was rebooted: %+v", g)
	}
}

func testFailedStart(t *testing.T, b *Bench) {
	s := b.Spec(t, 1)
	bad := s
	bad.Disks = []hypervisor.Disk{{Path: s.Disks[0].Path + ".missing", Format: "qcow2"}}
	if err := b.Hypervisor.Start(t.Context(), bad); err == nil {
		t.Fatal("a guest without its disk was started")
	}

	if g := b.guest(t, s.Instance); g != nil && g.State != hypervisor.Ended {
		t.Fatalf("after a failed start: %+v", g)
	}

	b.start(t, s)
	b.requireState(t, s, hypervisor.Paused, hypervisor.EndNone)
}

func testStartAfterDestroy(t *testing.T, b *Bench) {
	s := b.Spec(t, 1)
	b.start(t, s)
	b.signal(t, s, hypervisor.Destroy)
	b.signal(t, s, hypervisor.Destroy)
	b.requireState(t, s, hypervisor.Ended, hypervisor.EndDestroyed)
	b.start(t, s)
	b.requireState(t, s, hypervisor.Paused, hypervisor.EndNone)
}

func testPowerButton(t *testing.T, b *Bench) {
	s := b.Spec(t, 2)
	b.startAndResume(t, s)
	b.WaitForBoot(t, s)
	b.signal(t, s, hypervisor.Shutdown)
	b.waitForState(t, s, hypervisor.Ended, hypervisor.EndPoweroff)

	for _, sig := range []hypervisor.Signal{hypervisor.Resume, hypervisor.Shutdown, hypervisor.Reboot, hypervisor.Reset} {
		b.requireSignalError(t, s, sig, hypervisor.ErrState)
	}
	b.signal(t, s, hypervisor.Destroy) // does nothing, and keeps the reason for the end
	b.requireState(t, s, hypervisor.Ended, hypervisor.EndPoweroff)

	b.signal(t, s, hypervisor.Forget)
	if g := b.guest(t, s.Instance); g != nil {
		t.Fatalf("forgotten, and still there: %+v", g)
	}
	b.requireSignalError(t, s, hypervisor.Forget, hypervisor.ErrNoGuest)
}

func testHostShutdown(t *testing.T, b *Bench) {
	s := b.Spec(t, 1)
	b.startAndResume(t, s)
	b.WaitForBoot(t, s)
	b.ShutDown(t, s)
	b.waitForState(t, s, hypervisor.Ended, hypervisor.EndHostShutdown)
}

func testDestroy(t *testing.T, b *Bench) {
	s := b.Spec(t, 1)
	b.startAndResume(t, s)
	b.signal(t, s, hypervisor.Destroy)
	b.requireState(t, s, hypervisor.Ended, hypervisor.EndDestroyed)
}

func testKilledProcess(t *testing.T, b *Bench) {
	s := b.Spec(t, 1)
	b.startAndResume(t, s)
	b.Kill(t, s)
	b.waitForState(t, s, hypervisor.Ended, hypervisor.EndCrashed)
}

func testReboots(t *testing.T, b *Bench) {
	s := b.Spec(t, 1)
	b.startAndResume(t, s)

	for i, c := range []struct {
		who string
		do  func()
	}{
		{"the guest itself", func() { b.Reboot(t, s) }},
		{"the power button", func() { b.signal(t, s, hypervisor.Reboot) }},
		{"the reset button", func() { b.signal(t, s, hypervisor.Reset) }},
	} {
		b.WaitForBoot(t, s)
		before := time.Now()
		c.do()
		testkit.Wait(t, b.Timeout, "a reboot by "+c.who, func() bool { return b.guest(t, s.Instance).Reboots > i })
		b.waitForState(t, s, hypervisor.Running, hypervisor.EndNone)
		g := b.guest(t, s.Instance)
		if g.Reboots != i+1 || g.LastReboot.Before(before) || g.LastReboot.After(time.Now()) {
			t.Fatalf("%s: %d reboots, the last at %v, want %d, after %v", c.who, g.Reboots, g.LastReboot, i+1, before)
		}
	}

	b.WaitForBoot(t, s)
	b.PowerOff(t, s) // a power-off must not count as a reboot
	b.waitForState(t, s, hypervisor.Ended, hypervisor.EndPoweroff)

	b.signal(t, s, hypervisor.Forget)
	s = b.Spec(t, 2)
	b.start(t, s)
	if g := b.guest(t, s.Instance); g.Reboots != 0 {
		t.Fatalf("the next epoch begins with %d reboots", g.Reboots)
	}
}

func testEvents(t *testing.T, b *Bench) {
	ctx, cancel := context.WithCancel(t.Context())
	ch := b.Hypervisor.Events(ctx)
	s := b.Spec(t, 1)

	hint := func(after string) {
		t.Helper()
		limit := time.After(b.Timeout)
		for {
			select {
			case e, ok := <-ch:
				if !ok {
					t.Fatalf("%s: the events ended", after)
				}
				if e.Instance == s.Instance {
					return
				}
			case <-limit:
				t.Fatalf("%s: no event", after)
			}
		}
	}

	b.start(t, s)
	hint("start")
	b.signal(t, s, hypervisor.Resume)
	hint("resume")
	b.Kill(t, s)
	hint("kill")
	b.waitForState(t, s, hypervisor.Ended, hypervisor.EndCrashed)

	cancel()
	limit := time.After(b.Timeout)
	for {
		select {
		case _, ok := <-ch:
			if !ok {
				return
			}
		case <-limit:
			t.Fatal("the events did not end with their context")
		}
	}
}

func testCancelledContext(t *testing.T, b *Bench) {
	s := b.Spec(t, 1)
	b.start(t, s)

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := b.Hypervisor.Observe(ctx, ""); !errors.Is(err, context.Canceled) {
		t.Errorf("observe: %v", err)
	}
	if err := b.Hypervisor.Signal(ctx, s.Instance, s.Epoch, hypervisor.Resume); !errors.Is(err, context.Canceled) {
		t.Errorf("signal: %v", err)
	}
	if err := b.Hypervisor.Start(ctx, s); !errors.Is(err, context.Canceled) {
		t.Errorf("start: %v", err)
	}
	b.requireState(t, s, hypervisor.Paused, hypervisor.EndNone) // a call with a live context still works
}

func testDescribe(t *testing.T, b *Bench) {
	s := b.Spec(t, 1)
	h, ok := b.Hypervisor.(hypervisor.Describer)
	if !ok {
		t.Fatal("it shows no guests")
	}

	if _, err := h.Describe(t.Context(), s.Instance); !errors.Is(err, hypervisor.ErrNoGuest) {
		t.Fatalf("describe before the start: %v", err)
	}

	b.start(t, s)
	d, err := h.Describe(t.Context(), s.Instance)
	require.NoError(t, err)
	if d.Definition == "" || len(d.Commands) == 0 {
		t.Fatalf("description: %+v", d)
	}
}

// plug attaches, changes or detaches a guest's network interface.
func (b *Bench) plug(t *testing.T, s hypervisor.Spec, nic hypervisor.NIC, want hypervisor.DeviceState) {
	t.Helper()
	require.NoError(t, b.Hypervisor.Plug(t.Context(), s.Instance, s.Epoch, nic, want))
}

func (b *Bench) requireNICState(t *testing.T, s hypervisor.Spec, nic hypervisor.NIC, want hypervisor.DeviceState) {
	t.Helper()
	if got := b.guest(t, s.Instance).NICs[nic.MAC]; got != want {
		t.Fatalf("interface %s is %v, want %v", nic.MAC, got, want)
	}
}

func testPlugNICs(t *testing.T, b *Bench) {
	s := b.Spec(t, 4)
	first, second := b.NIC(t), b.NIC(t)
	s.NICs, s.MaxNICs = []hypervisor.NIC{first}, 2
	refuses := func(epoch int64, want error) {
		t.Helper()
		if err := b.Hypervisor.Plug(t.Context(), s.Instance, epoch, second, hypervisor.Down); !errors.Is(err, want) {
			t.Fatalf("plug: %v, want %v", err, want)
		}
	}

	refuses(4, hypervisor.ErrNoGuest)
	b.startAndResume(t, s)
	b.requireNICState(t, s, first, hypervisor.Up)
	refuses(3, hypervisor.ErrEpoch)

	b.WaitForBoot(t, s)
	for range 2 { // the second round plugs the interface in again after its removal
		b.plug(t, s, second, hypervisor.Gone)
		b.plug(t, s, second, hypervisor.Down)
		b.plug(t, s, second, hypervisor.Down)
		b.requireNICState(t, s, second, hypervisor.Down)
		b.plug(t, s, second, hypervisor.Up)
		b.plug(t, s, second, hypervisor.Up)
		b.requireNICState(t, s, second, hypervisor.Up)
		if err := b.Hypervisor.Plug(t.Context(), s.Instance, 4, b.NIC(t), hypervisor.Down); err == nil {
			t.Fatal("there was a slot for one more than MaxNICs")
		}
		b.plug(t, s, second, hypervisor.Gone)
		b.plug(t, s, second, hypervisor.Gone) // repeated while the removal is in progress
		testkit.Wait(t, b.Timeout, "the guest to let go", func() bool {
			_, there := b.guest(t, s.Instance).NICs[second.MAC]
			return !there
		})
		b.requireNICState(t, s, first, hypervisor.Up)
	}

	b.requireState(t, s, hypervisor.Running, hypervisor.EndNone)
	b.signal(t, s, hypervisor.Destroy)
	refuses(4, hypervisor.ErrState)
}

func testPlugDisks(t *testing.T, b *Bench) {
	s := b.Spec(t, 4)
	first, second, third := b.Disk(t), b.Disk(t), b.Disk(t)
	second.Name = "vdf"
	s.GuestAgent = true // qemu-guest-agent's channel needs a PCI slot, and must not take one that is meant for a disk
	s.Disks, s.MaxDisks = append(s.Disks, first), len(s.Disks)+2
	b.startAndResume(t, s)
	b.WaitForBoot(t, s)

	has := func(d hypervisor.Disk, want hypervisor.DeviceState) {
		t.Helper()
		if got := b.guest(t, s.Instance).Disks[d.Serial]; got != want {
			t.Fatalf("disk %s is %v, want %v", d.Serial, got, want)
		}
	}
	plug := func(d hypervisor.Disk, want hypervisor.DeviceState) {
		t.Helper()
		require.NoError(t, b.Hypervisor.Plug(t.Context(), s.Instance, s.Epoch, d, want))
	}

	has(first, hypervisor.Up)
	for range 2 { // the second round plugs the disk in again after its removal
		plug(second, hypervisor.Gone)
		plug(second, hypervisor.Up)
		plug(second, hypervisor.Up)
		has(second, hypervisor.Up)
		if err := b.Hypervisor.Plug(t.Context(), s.Instance, 4, third, hypervisor.Up); err == nil {
			t.Fatal("there was a slot for one more than MaxDisks")
		}
		plug(second, hypervisor.Gone)
		plug(second, hypervisor.Gone)
		testkit.Wait(t, b.Timeout, "the guest to let go", func() bool {
			_, there := b.guest(t, s.Instance).Disks[second.Serial]
			return !there
		})
		has(first, hypervisor.Up)
	}

	lost := third
	lost.Path += ".missing"
	if err := b.Hypervisor.Plug(t.Context(), s.Instance, 4, lost, hypervisor.Up); err == nil {
		t.Fatal("a disk without its file was plugged")
	}
	b.requireState(t, s, hypervisor.Running, hypervisor.EndNone)
}
