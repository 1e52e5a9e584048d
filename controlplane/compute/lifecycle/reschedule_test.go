package lifecycle

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var diskFull = model.Reason{Code: codeDiskFull, Message: codeDiskFull + ": the host's disk is full"}

// several is a world of hosts of one zone; each is a MiB larger than the next, so that the
// scheduler takes them in this order. i is launched on host-1.
func several(t *testing.T, change func(*model.Host)) *world {
	w := newWorld(t)
	for n, id := range []string{"host-1", "host-2", "host-3", "host-4"} {
		w.update(func(tx *store.Tx) error {
			h := &model.Host{ID: id, Name: id, Region: "r", Zone: "ra", Arch: "x86_64", VCPUs: 64, MemoryMiB: 65536 - n, Up: true}
			if change != nil {
				change(h)
			}
			return store.Hosts.Put(tx, h)
		})
	}
	w.launch("i", inZone)
	return w
}

func inZone(i *model.Instance, _ *model.Interface, _ *model.Volume) { i.Zone, i.Arch = "ra", "x86_64" }

// failed reports that the host could not start the instance's boot, and returns the instance's boot after that report.
func (w *world) failed(id string, why model.Reason) *model.Boot {
	w.update(func(tx *store.Tx) error {
		b := Boot(tx, store.Instances.Get(tx, id))
		return ReportBoot(tx, b.Host, BootReport{Instance: id, Epoch: b.Epoch, Phase: model.PhaseReleased, Cause: model.EndFailed, Reason: why})
	})
	return w.again(id)
}

func (w *world) again(id string) *model.Boot {
	w.update(func(tx *store.Tx) error {
		if err := Reschedule(tx, id, scheduler.Policy{}); err != nil {
			return err
		}
		_, err := Settle(tx, id)
		return err
	})
	return Boot(w.view(), w.instance(id))
}

func (w *world) runs(id string) {
	w.update(func(tx *store.Tx) error {
		b := Boot(tx, store.Instances.Get(tx, id))
		return ReportBoot(tx, b.Host, BootReport{Instance: id, Epoch: b.Epoch, Phase: model.PhaseRunning})
	})
}

func (w *world) public(id string) string {
	return store.Interfaces.Get(w.view(), "eni-"+id).PublicIP.String()
}

// TestPlacedAnew: a launch that its host cannot begin stays pending with its addresses, and
// goes to another host, on which its volume is made.
func TestPlacedAnew(t *testing.T) {
	w := several(t, nil)
	address := w.public("i")
	w.update(func(tx *store.Tx) error {
		return ReportVolume(tx, "host-1", VolumeReport{ID: "vol-i", State: VolumeCreated})
	})
	w.update(func(tx *store.Tx) error {
		return ReportBoot(tx, "host-1", BootReport{Instance: "i", Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndFailed, Reason: diskFull})
	})
	w.wantState("i", "pending")
	if u := usage(w.view(), "host-1"); u.Boots != 0 || u.MemoryMiB != 0 {
		t.Errorf("host-1 still holds %+v", u)
	}
	b := w.again("i")
	if b.Host != "host-2" || b.Epoch != 2 || !b.IsFirst() || len(b.Attempts) != 1 || !strings.Contains(b.Placement, "host-1 could not start it") {
		t.Fatalf("placed again as %+v", b)
	}
	w.wantState("i", "pending")
	if now := w.public("i"); now != address || address == "invalid IP" {
		t.Errorf("the address was %s and is %s", address, now)
	}
	if v := store.Volumes.Get(w.view(), "vol-i"); v.Host != "host-2" {
		t.Errorf("the volume is on %s", v.Host)
	}
	if u := usage(w.view(), "host-2"); u.Boots != 1 || u.MemoryMiB != 1024 {
		t.Errorf("host-2 holds %+v", u)
	}
	w.runs("i")
	w.wantState("i", "running")
	if b := w.again("i"); b.Epoch != 2 {
		t.Errorf("one that runs was placed again: %+v", b)
	}
}

// TestNotForEver: a launch that fails on the maximum number of hosts is terminated with the last host's reason, like a
// launch that failed on its first host.
func TestNotForEver(t *testing.T) {
	w := several(t, nil)
	reason := model.Reason{Code: "Server.InternalError", Message: "no good"}
	seen := map[string]bool{}
	for n := range maxLaunchHosts {
		b := Boot(w.view(), w.instance("i"))
		if seen[b.Host] || b.Epoch != int64(n+1) {
			t.Fatalf("try %d: %+v", n, b)
		}
		seen[b.Host] = true
		w.failed("i", reason)
	}
	w.wantState("i", "terminated")
	if r := model.StateReasonOf(w.instance("i")); r.Code != reason.Code || !strings.Contains(r.Message, "no good") {
		t.Errorf("because %+v", r)
	}
	for id := range seen { // it failed everywhere: no host is to blame
		if h := store.Hosts.Get(w.view(), id); h.Failing != (model.Failing{}) {
			t.Errorf("%s: %+v", id, h.Failing)
		}
	}
}

// TestNowhereElse: without capacity on another host, the launch fails, and says both why it failed and why it was not
// rescheduled. It waits for a host that has just gone down.
func TestNowhereElse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := several(t, func(h *model.Host) {
			if h.ID != "host-1" {
				h.MemoryMiB = 100
			}
			if h.ID == "host-3" {
				h.Up, h.UpChanged = false, time.Now()
			}
		})
		w.failed("i", diskFull)
		w.wantState("i", "pending")
		time.Sleep(reconnectGrace)
		w.again("i")
		w.wantState("i", "terminated")
		r := model.StateReasonOf(w.instance("i"))
		if r.Code != codeDiskFull || !strings.HasSuffix(r.Message, "disk is full; no other host can run the instance") {
			t.Errorf("because %+v", r)
		}
		steps := Boot(w.db.Stale(), w.instance("i")).Steps
		if last := steps[len(steps)-1]; last.Detail != "0 of 4 hosts have capacity: 1 down, 1 where the launch already failed, 2 with insufficient memory" {
			t.Errorf("operators see %+v", steps)
		}
	})
}

// TestStartStaysWithItsVolume: a stopped instance can start only on the host that has its disk, unless other hosts
// share that storage.
func TestStartStaysWithItsVolume(t *testing.T) {
	for _, storage := range []string{"", "nfs"} {
		w := several(t, func(h *model.Host) { h.Storage = storage })
		w.runs("i")
		w.stop("i", false)
		w.reported("i", 1, model.PhaseReleased, model.EndAsked)
		w.start("i")
		b := w.failed("i", diskFull)
		if storage == "" {
			w.wantState("i", "stopped")
			if w.public("i") != "invalid IP" {
				t.Error("it keeps its address")
			}
			continue
		}
		w.wantState("i", "pending")
		if b.Host != "host-2" || b.IsFirst() {
			t.Errorf("placed again as %+v", b)
		}
	}
}

// TestStoppedWhileItWaits: stopping or terminating an instance that waits for another host ends the wait and frees the
// address.
func TestStoppedWhileItWaits(t *testing.T) {
	w := several(t, nil)
	w.update(func(tx *store.Tx) error {
		return ReportBoot(tx, "host-1", BootReport{Instance: "i", Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndFailed, Reason: diskFull})
	})
	w.stop("i", false)
	if b := w.again("i"); b.Epoch != 1 {
		t.Errorf("it was placed again: %+v", b)
	}
	w.wantState("i", "stopped")
	if w.public("i") != "invalid IP" {
		t.Error("it keeps its address")
	}
}

// TestFailingHost: a host that fails launches in a row is passed over, for longer each time,
// then tried with one boot at a time, and trusted again once a guest runs there.
func TestFailingHost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := several(t, nil)
		trust := func() scheduler.LaunchHealth {
			return launchHealthOf(w.view(), store.Hosts.Get(w.view(), "host-1"))
		}
		wait := func(d time.Duration) {
			t.Helper()
			time.Sleep(d - time.Second)
			retry := func() { w.update(func(tx *store.Tx) error { return AllowTrialLaunch(tx, "host-1") }) }
			retry()
			if trust() != scheduler.Failing {
				t.Fatalf("tried again before %v", d)
			}
			time.Sleep(time.Second)
			retry()
			if trust() != scheduler.OnTrial {
				t.Fatalf("not tried after %v", d)
			}
		}
		w.failed("i", diskFull)
		if trust() != scheduler.Healthy {
			t.Fatal("passed over after one failure")
		}
		w.launch("j", inZone)
		w.failed("j", diskFull)
		wait(minHostBackoff)
		w.launch("k", inZone) // the trial
		if trust() != scheduler.Failing {
			t.Fatal("given a second boot before the first has run")
		}
		w.failed("k", diskFull)
		wait(2 * minHostBackoff)
		w.launch("l", inZone)
		w.runs("l")
		if h := store.Hosts.Get(w.view(), "host-1"); trust() != scheduler.Healthy || h.Failing != (model.Failing{}) {
			t.Errorf("a guest runs there, and it is %v: %+v", trust(), h.Failing)
		}
	})
}

// TestWhoIsToBlame: a failure that may be the instance's own counts against a host only
// once the same boot runs elsewhere.
func TestWhoIsToBlame(t *testing.T) {
	w := several(t, nil)
	w.failed("i", model.Reason{Code: "Server.InternalError", Message: "the guest could not be started"})
	launches := func() int { return store.Hosts.Get(w.view(), "host-1").Failing.Launches }
	if launches() != 0 {
		t.Error("blamed before it is known")
	}
	w.runs("i")
	if launches() != 1 {
		t.Error("not blamed for what another host could do")
	}
}

func TestSelfTestDoesNotTryAnotherHost(t *testing.T) {
	w := several(t, nil)
	w.update(func(tx *store.Tx) error {
		return store.Accounts.Put(tx, &model.Account{ID: w.instance("i").Account, TestedHost: "host-1"})
	})

	w.failed("i", model.Reason{Code: "Server.InternalError", Message: "no good"})

	w.wantState("i", "terminated")
}
