package boot

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/host/hostdev"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// deviceWorld is a world whose host has a disk, a GPU and a USB stick. Its boot is assigned all three.
type deviceWorld struct {
	*world
	host           *hostdev.Simulated
	boot           *agentpb.Boot
	disk, gpu, usb string
}

func newDeviceWorld(t *testing.T) *deviceWorld {
	w := &deviceWorld{world: newWorld(t.TempDir()), host: hostdev.NewSimulated("host", 1), boot: boot(1, agentpb.Boot_WANT_RUNNING)}
	w.hookRestart = func() { w.exec.Devices = w.host }
	w.hookRestart()
	all, _ := w.host.List()
	for _, r := range hostdev.Reports(all) {
		w.boot.Devices = append(w.boot.Devices, &agentpb.BootDevice{Kind: r.Kind, Id: r.Id, Identity: r.Identity})
	}
	w.disk, w.gpu, w.usb = all[0].Report.Id, all[1].Report.Id, all[2].Report.Id
	return w
}

func (w *deviceWorld) reach(t *testing.T, phase int32) *agentpb.BootStatus {
	t.Helper()
	s, err := w.settle(w.boot)
	if err != nil || s.GetPhase() != phase {
		t.Fatalf("got %v, %v; want phase %d", s, err, phase)
	}
	return s
}

// other starts a guest of another instance that has a device.
func (w *deviceWorld) other(t *testing.T, device string) {
	t.Helper()
	spec := hypervisor.Spec{Instance: "i-other", Epoch: 1, Disks: []hypervisor.Disk{{}}, HostDevices: []hypervisor.HostDevice{{ID: device}}}
	require.NoError(t, w.hyp.Start(t.Context(), spec))
}

// expectUSB checks that the guest has the stick where the host has it, or not at all if the host does not.
func (w *deviceWorld) expectUSB(t *testing.T) {
	t.Helper()
	addresses, _ := w.host.USBAddresses(w.usb)
	want := hypervisor.AssignedDevice{ID: w.usb, USB: append(addresses, hypervisor.USBAddress{})[0]}
	if has := w.guest().HostDevices; len(has) != 3 || !slices.Contains(has, want) {
		t.Errorf("the guest has %v, want three devices with %v", has, want)
	}
}

func TestAGuestDoesNotStartWithoutItsDevice(t *testing.T) {
	for _, c := range []struct {
		name    string
		prepare func(*testing.T, *deviceWorld)
		want    string
	}{
		{"missing", func(_ *testing.T, w *deviceWorld) { w.host.Unplug(w.gpu) }, "is not connected"},
		{"replaced", func(_ *testing.T, w *deviceWorld) {
			w.host.Change(w.gpu, func(d *hostdev.Device) { d.Report.Identity = "secret" })
		}, "is not the hardware"},
		{"mounted", func(_ *testing.T, w *deviceWorld) {
			w.host.Change(w.disk, func(d *hostdev.Device) { d.Report.Refusal = "it is mounted at /secret" })
		}, "in use by the host"},
		{"another guest has it", func(t *testing.T, w *deviceWorld) { w.other(t, w.gpu) }, "another guest"},
		{"another guest has its controller", func(t *testing.T, w *deviceWorld) {
			w.host.Change(w.disk, func(d *hostdev.Device) { d.Report.Parents = []string{"controller"} })
			w.other(t, "controller")
		}, "another guest"},
		{"another guest has a device behind it", func(t *testing.T, w *deviceWorld) {
			w.boot.Devices = w.boot.Devices[1:]
			w.host.Change(w.disk, func(d *hostdev.Device) { d.Report.Parents = []string{w.gpu} })
			w.other(t, w.disk)
		}, "another guest"},
		{"another guest is starting with it", func(_ *testing.T, w *deviceWorld) { w.exec.deviceClaims.claim("i-other", w.usb, nil) }, "another guest"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newDeviceWorld(t)
			c.prepare(t, w)
			s := w.reach(t, PhaseReleased)
			if s.Cause != CauseFailed || !strings.Contains(s.ReasonMessage, c.want) || len(w.ran) > 0 {
				t.Errorf("got %v, ran %v; want a failure with %q", s, w.ran, c.want)
			}
			if strings.Contains(s.ReasonMessage, "secret") || strings.Contains(s.ReasonMessage, "i-other") {
				t.Errorf("the user learns about the host or another guest: %s", s.ReasonMessage)
			}
		})
	}
}

func TestAStartWaitsForADeviceToBeFreed(t *testing.T) {
	w := newDeviceWorld(t)
	w.other(t, w.gpu)
	for err := error(nil); err == nil; {
		_, _, err = w.step(w.boot)
		if w.guest() != nil {
			t.Fatal("the guest started while another guest had its GPU")
		}
	}
	w.hyp.Crash("i-other")
	w.reach(t, PhaseRunning)
	w.expectUSB(t)
}

// startSpy calls a function while a guest is being started.
type startSpy struct {
	hypervisor.Hypervisor
	during func()
}

func (s startSpy) Start(ctx context.Context, spec hypervisor.Spec) error {
	s.during()
	return s.Hypervisor.Start(ctx, spec)
}

func TestADeviceIsClaimedDuringTheStart(t *testing.T) {
	w := newDeviceWorld(t)
	free := func() bool { return w.exec.deviceClaims.claim("i-other", w.gpu, []string{w.gpu}) }
	w.exec.Hypervisor = startSpy{w.exec.Hypervisor, func() {
		if free() {
			t.Error("another start can claim the GPU before the hypervisor lists this guest")
		}
	}}
	w.reach(t, PhaseRunning)
	if !free() {
		t.Error("the claim outlives the start")
	}
}

func TestAUSBDeviceIsPluggedInAgain(t *testing.T) {
	w := newDeviceWorld(t)
	w.reach(t, PhaseRunning)
	for _, change := range []func(string){w.host.Plug, w.host.Unplug, w.host.Plug} {
		change(w.usb)
		w.reach(t, PhaseRunning)
		w.expectUSB(t)
	}

	// The agent dies between the two steps, and the host mounts the stick meanwhile.
	w.host.Plug(w.usb)
	if _, _, err := w.step(w.boot); err != nil {
		t.Fatal(err)
	}
	w.restart()
	w.hookRestart()
	w.host.Change(w.usb, func(d *hostdev.Device) { d.Report.Refusal = "mounted" })
	for range 3 {
		if _, _, err := w.step(w.boot); err != nil {
			t.Fatal(err)
		}
	}
	if has := w.guest().HostDevices; !slices.Contains(has, hypervisor.AssignedDevice{ID: w.usb}) {
		t.Errorf("the guest has %v, want the stick unplugged while the host uses it", has)
	}
	w.host.Change(w.usb, func(d *hostdev.Device) { d.Report.Refusal = "" })
	w.reach(t, PhaseRunning)
	w.expectUSB(t)
}

func TestAGuestWithDevicesShutsDownInsteadOfHibernating(t *testing.T) {
	w := newDeviceWorld(t)
	w.reach(t, PhaseRunning)
	w.boot.Want, w.boot.Hibernate, w.boot.Memory = agentpb.Boot_WANT_ENDED, true, "saved"
	if s := w.reach(t, PhaseReleased); !strings.Contains(s.ReasonMessage, "has host devices") || w.memory != "" {
		t.Errorf("got %v and the saved memory %q, want a shutdown", s, w.memory)
	}
}
