package lifecycle

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var oneGPU = []model.DeviceNeed{{Class: "gpu", Count: 1}}

func foundGPU(name string) model.FoundDevice {
	return model.FoundDevice{DeviceRef: model.DeviceRef{Kind: model.DevicePCI, Name: name, Identity: "10de:1eb8"}}
}

// finds has a host report devices.
func (w *world) finds(host string, found ...model.FoundDevice) {
	w.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, host)
		h.Features = []string{model.FeatureHostDevices}
		return firstError(store.Hosts.Put(tx, &h), ReportDevices(tx, host, found))
	})
}

func (w *world) offer(host string, o DeviceOffer) error {
	return w.try(func(tx *store.Tx) error { _, err := AddDevice(tx, store.Hosts.Get(tx, host), o); return err })
}

// hasGPU gives a host one GPU, named g, of the class gpu.
func (w *world) hasGPU(host string) {
	w.finds(host, foundGPU("g"))
	if err := w.offer(host, DeviceOffer{Name: "g", Class: "gpu"}); err != nil {
		w.t.Fatalf("add the GPU: %v", err)
	}
}

func (w *world) gpu(host string) *model.Device {
	return store.Devices.Get(w.view(), model.DeviceID(host, "g"))
}

// wantFree checks how many instances with a GPU the scheduler would place on a host for an account.
func (w *world) wantFree(host, account string, want int, when string) {
	r := scheduler.Request{Account: account, Hosts: []string{host}, VCPUs: 1, MemoryMiB: 1, Min: 1, Max: 9, Devices: oneGPU}
	if p, why := scheduler.Place(View(w.view(), "r", scheduler.Policy{}), r); len(p.Assignments) != want {
		w.t.Fatalf("%s, account %s can take %d GPUs of %s, want %d: %v", when, account, len(p.Assignments), host, want, why)
	}
}

func withGPU(i *model.Instance, _ *model.Interface, _ *model.Volume) {
	i.Zone, i.Arch, i.Devices = "ra", "x86_64", oneGPU
}

func TestDeviceIsFreeWhenItsGuestIsGone(t *testing.T) {
	w := newWorld(t)
	w.hasGPU("host-1")
	w.launch("i", withGPU)
	w.reported("i", 1, model.PhaseRunning, "")
	w.reported("i", 1, model.PhaseReleased, model.EndCrashed)
	if b := Boot(w.view(), w.instance("i")); b.Epoch != 2 || len(b.Devices) != 1 || usage(w.view(), "host-1").LockedMiB != 1024 {
		t.Fatalf("after a crash the boot is %+v", b)
	}
	w.reported("i", 1, model.PhaseReleased, model.EndCrashed)
	w.wantFree("host-1", "1", 0, "after a crash was reported twice")
	w.stop("i", true)
	w.reported("i", 2, model.PhaseStopping, "")
	w.wantFree("host-1", "1", 0, "while the guest stops")
	if w.try(func(tx *store.Tx) error { return RemoveDevice(tx, w.gpu("host-1")) }) == nil ||
		w.try(func(tx *store.Tx) error { return EnableDevice(tx, w.gpu("host-1"), true, true) }) == nil {
		t.Error("a device in use was removed, or declared wiped")
	}
	w.reported("i", 2, model.PhaseEnded, model.EndAsked)
	w.wantFree("host-1", "1", 1, "after the stop")
	w.wantFree("host-1", "2", 0, "before the wipe")
	w.update(func(tx *store.Tx) error { return EnableDevice(tx, w.gpu("host-1"), false, false) })
	w.wantFree("host-1", "1", 0, "while it is disabled")
	w.update(func(tx *store.Tx) error { return EnableDevice(tx, w.gpu("host-1"), true, true) })
	w.wantFree("host-1", "2", 1, "after the wipe")
	if locked := usage(w.view(), "host-1").LockedMiB; locked != 0 {
		t.Errorf("%d MiB are still locked", locked)
	}
}

// Recovery ends a boot without its host's confirmation. The device stays reserved until the host confirms, whatever the
// instance has done since.
func TestDeviceOfAFencedHost(t *testing.T) {
	w := shared(t, nil)
	w.stop("i", true)
	w.reported("i", 1, model.PhaseReleased, model.EndAsked)
	w.hasGPU("host-1")
	w.update(func(tx *store.Tx) error {
		i := *store.Instances.Get(tx, "i")
		i.Devices = oneGPU
		return store.Instances.Put(tx, &i)
	})
	w.start("i")
	report := func(host string, epoch int64, phase model.Phase, cause model.EndCause) {
		w.update(func(tx *store.Tx) error {
			return ReportBoot(tx, host, BootReport{Instance: "i", Epoch: epoch, Phase: phase, Cause: cause, Guarded: true})
		})
	}
	report("host-1", 2, model.PhaseRunning, "")
	w.hostUp("host-1", false)
	if b := w.recover(true); b.Epoch != 2 {
		t.Fatalf("recovered on %s, which has no GPU", b.Host)
	}
	w.hasGPU("host-2")
	if b := w.recover(true); b.Host != "host-2" || len(b.Devices) != 1 {
		t.Fatalf("recovered as %+v", b)
	}
	report("host-2", 3, model.PhaseReleased, model.EndHost)
	report("host-2", 4, model.PhaseReleased, model.EndHost)
	w.terminate("i")
	report("host-2", 5, model.PhaseReleased, model.EndAsked)
	w.update(func(tx *store.Tx) error {
		_, err := SettleAt(tx, "i", tx.Now().Add(2*TerminatedVisibleFor))
		return err
	})
	w.hostUp("host-1", true)
	w.wantFree("host-2", "1", 1, "after the termination")
	w.wantFree("host-1", "1", 0, "before the fenced host has reported")
	report("host-1", 2, model.PhaseReleased, model.EndFenced)
	w.wantFree("host-1", "1", 1, "after the fenced host has reported")
	w.update(func(tx *store.Tx) error {
		_, err := SettleAt(tx, "i", tx.Now().Add(2*TerminatedVisibleFor))
		return err
	})
	w.wantState("i", "gone")
}

// After a restore of the state, a guest that the state does not know can have a device.
func TestDeviceOfAStray(t *testing.T) {
	w := newWorld(t)
	w.hasGPU("host-1")
	s := &model.Stray{
		ID: model.StrayID("host-1", "s"), Host: "host-1", Instance: "s", Epoch: 1, Phase: model.PhaseRunning,
		Owned: model.Owned{Account: "2", Region: "r"}, Devices: []string{"g"},
	}
	w.launch("i", withGPU) // the backup's state, in which this guest has not ended yet
	w.update(func(tx *store.Tx) error { return RecordStray(tx, s) })
	w.reported("i", 1, model.PhaseReleased, model.EndHost)
	w.wantState("i", "stopped")
	w.wantFree("host-1", "2", 0, "while a stray has it")
	w.update(func(tx *store.Tx) error { return ForgetStray(tx, s.ID) })
	w.wantFree("host-1", "2", 1, "after the stray is gone")
	w.wantFree("host-1", "1", 0, "after another account's stray had it")

	w.update(func(tx *store.Tx) error {
		if err := firstError(RemoveDevice(tx, w.gpu("host-1")), RecordStray(tx, s), store.Accounts.Put(tx, &model.Account{ID: "2"})); err != nil {
			return err
		}
		_, err := Adopt(tx, s, &Adoption{
			Instance: model.Instance{ID: "s", Owned: s.Owned, Desired: model.WantRunning, Epoch: 1}, Volume: model.Volume{ID: "vol-s"},
			Boot: model.Boot{
				ID: "s/1", Instance: "s", Epoch: 1, Host: "host-1", Account: "2", Phase: model.PhaseRunning,
				Devices: []model.DeviceRef{foundGPU("g").DeviceRef},
			},
		})
		return err
	})
	w.hasGPU("host-1")
	w.wantFree("host-1", "2", 0, "after a device of an adopted guest was added")
	w.reported("s", 1, model.PhaseReleased, model.EndPoweroff)
	w.wantFree("host-1", "2", 1, "after the adopted guest has ended")
}

func TestDeviceThatChangesIsOutOfService(t *testing.T) {
	w := newWorld(t)
	w.hasGPU("host-1")
	other, refused := foundGPU("g"), foundGPU("g")
	other.Identity, refused.Refusal = "8086:1521", "it drives the host's screen"
	for fault, found := range map[string][]model.FoundDevice{"no longer finds": nil, "different hardware": {other}, "screen": {refused}} {
		w.finds("host-1", found...)
		w.wantFree("host-1", "1", 0, fault)
		if got := w.gpu("host-1").Fault; !strings.Contains(got, fault) {
			t.Errorf("the fault is %q, want %q", got, fault)
		}
		w.finds("host-1", foundGPU("g"))
		w.wantFree("host-1", "1", 1, "after it has returned")
	}
	w.update(func(tx *store.Tx) error { return firstError(Cordon(tx, "host-1", true), Remove(tx, "host-1")) })
	if w.gpu("host-1") != nil || ReportedDevices(w.view(), "host-1") != nil {
		t.Error("a removed host still has devices")
	}
}

func TestAddDevice(t *testing.T) {
	w := newWorld(t)
	if err := w.offer("host-1", DeviceOffer{Name: "g", Class: "gpu"}); err == nil || !strings.Contains(err.Error(), "upgrade") {
		t.Errorf("on a host of an older release: %v", err)
	}
	found := func(kind, name string, f model.FoundDevice) model.FoundDevice {
		f.Kind, f.Name = kind, name
		return f
	}
	w.finds("host-1",
		found("pci", "0000:0a:00.0", model.FoundDevice{Aliases: []string{"0000:0a:00"}}),
		found("pci", "sata", model.FoundDevice{}), found("disk", "sdb", model.FoundDevice{Parents: []string{"sata"}}),
		found("pci", "hba", model.FoundDevice{}), found("disk", "sdc", model.FoundDevice{Parents: []string{"hba"}}),
		found("disk", "sda", model.FoundDevice{Refusal: "it is mounted at /"}), found("pci", "vf", model.FoundDevice{Network: true}),
		found("usb", "1:2:a", model.FoundDevice{Aliases: []string{"1:2"}}), found("usb", "1:2:b", model.FoundDevice{Aliases: []string{"1:2"}}))
	for _, c := range []struct {
		offer   DeviceOffer
		refusal string
	}{
		{DeviceOffer{Name: "0000:0A:00", Class: "gpu"}, ""},
		{DeviceOffer{Name: "0a:00", Class: "gpu"}, ""},
		{DeviceOffer{Name: "0a:00", Class: "other"}, "already in the class gpu"},
		{DeviceOffer{Name: "sata", Class: "Bad Name"}, "invalid class"},
		{DeviceOffer{Name: "sata", Kind: "usb", Class: "c"}, "reports no usb device"},
		{DeviceOffer{Name: "sda", Class: "c"}, "mounted at /"},
		{DeviceOffer{Name: "sdb", Class: "gpu"}, "has pci devices"},
		{DeviceOffer{Name: "sata", Class: "gpu", Grant: "1"}, "cannot have both"},
		{DeviceOffer{Name: "sdb", Class: "disk"}, ""},
		{DeviceOffer{Name: "sata", Class: "c"}, "sdb is connected through it"},
		{DeviceOffer{Name: "hba", Class: "c"}, ""},
		{DeviceOffer{Name: "sdc", Class: "disk"}, "connected through hba"},
		{DeviceOffer{Name: "vf", Class: "nic"}, "no security group"},
		{DeviceOffer{Name: "vf", Class: "nic", Grant: "1"}, ""},
		{DeviceOffer{Name: "1:2", Class: "stick", Grant: "1"}, "1:2:a, 1:2:b"},
		{DeviceOffer{Name: "1:2:a", Class: "stick", Grant: "1"}, ""},
		{DeviceOffer{Name: "1:2:b", Class: "stick", Grant: "1"}, "already has a device named stick"},
		{DeviceOffer{Name: "1:2:b", Class: "stick", Grant: "2"}, ""},
	} {
		if err := w.offer("host-1", c.offer); (err == nil) != (c.refusal == "") || (err != nil && !strings.Contains(err.Error(), c.refusal)) {
			t.Errorf("%+v: %v, want %q", c.offer, err, c.refusal)
		}
	}
}

func TestDrainStopsAGuestWithDevices(t *testing.T) {
	w := newWorld(t)
	w.hasGPU("host-1")
	w.launch("i", withGPU)
	w.reported("i", 1, model.PhaseRunning, "")
	w.update(func(tx *store.Tx) error {
		did, err := Evacuate(tx, "host-1", scheduler.Policy{})
		if !strings.Contains(did.Stopped["i"], "has a device of its host") {
			t.Errorf("the drain did %+v", did)
		}
		return err
	})
	w.wantState("i", "stopping")
}

// In a large region, placement goes through the indexes. It must find every free device, and visit no other host.
func TestDevicesAreFoundByIndex(t *testing.T) {
	for _, strategy := range []scheduler.Strategy{scheduler.Spread, scheduler.Pack} {
		w, policy := newWorld(t), scheduler.Policy{Strategy: strategy}
		for n := range 3 * maxHostsToScan {
			h := &model.Host{ID: fmt.Sprint("h", n), Region: "r", Zone: "ra", Arch: "x86_64", VCPUs: 8, MemoryMiB: 8192, Up: true}
			w.update(func(tx *store.Tx) error { return firstError(store.Hosts.Put(tx, h), UpdateIndex(tx, policy, h.ID)) })
		}
		for host, usedBy := range map[string]string{"h7": "", "h70": "1", "h170": "2", "h171": ""} {
			w.hasGPU(host)
			d := *w.gpu(host)
			d.UsedBy = usedBy
			w.update(func(tx *store.Tx) error { return firstError(store.Devices.Put(tx, &d), recountDevices(tx, host)) })
		}
		r := scheduler.Request{Account: "1", Zones: []string{"rb", "ra"}, Arch: "x86_64", VCPUs: 1, MemoryMiB: 512, Min: 1, Max: 9, Devices: oneGPU}
		p, why := scheduler.Place(View(w.view(), "r", policy), r)
		if want := []string{"h70", "h171", "h7"}; !slices.Equal(HostsOf(p), want) || why.Hosts != 3 {
			t.Errorf("%s: placed on %v, want %v: %v", strategy, HostsOf(p), want, why)
		}
	}
}
