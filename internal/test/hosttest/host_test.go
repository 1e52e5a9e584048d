package hosttest

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// patience limits every single wait. It only detects a hang: the slowest wait takes about three minutes under emulation.
const patience = 12 * time.Minute

// host is the machine, and what the steps have created in it. Later steps use what earlier steps created.
type host struct {
	machine

	Instance string
	Public   string // the instance's public address
	Balancer string // the public address of the load balancer's node

	Data          string // a small volume
	Encrypted     string // an encrypted volume
	Large         string // a large volume with markers near its end
	LargeSnapshot string
	Loading       string // a volume that is loading from LargeSnapshot

	DeviceInstance string // a second instance, which has devices of the host

	Checked int // the length of the console log that has been searched for AppArmor denials
}

// TestHost follows one host from the installation of Mica's package to its removal.
func TestHost(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "host")
	h.runSteps(t, []step{
		{"boot", h.boot},
		{"install", h.install},
		{"doctor", h.doctor},
		{"first_login", h.firstLogin},
		{"start", h.startService},
		{"support_bundle", h.supportBundle},
		{"launch", h.launch},
		{"confinement", h.confinement},
		{"hardware", h.hardware},
		{"volumes", h.volumes},
		{"snapshot", h.snapshot},
		{"detach_during_snapshot", h.detachDuringSnapshot},
		{"hibernation", h.hibernation},
		{"balancer", h.balancer},
		{"loading", h.loading},
		{"restart", h.restart},
		{"upgrade", h.upgrade},
		{"device_inventory", h.deviceInventory},
		{"device_launch", h.deviceLaunch},
		{"devices", h.devices},
		{"usb_reset", h.usbReset},
		{"reboot", h.reboot},
		{"devices_after_reboot", h.devicesAfterReboot},
		{"devices_freed", h.devicesFreed},
		{"power_cut", h.powerCut},
		{"terminate", h.terminate},
		{"purge", h.purge},
		{"kernel_network", h.kernelNetwork},
	})
}

// step is a subtest that needs the results of the steps before it.
type step struct {
	name string
	run  func(*testing.T)
}

func (h *host) runSteps(t *testing.T, steps []step) {
	t.Helper()
	for _, step := range steps {
		// A run is expensive, so a step that reports errors but reaches its end does not stop the later steps.
		aborted := false
		t.Run(step.name, func(t *testing.T) {
			t.Cleanup(func() { h.afterStep(t) }) // after the step's own cleanups
			aborted = true
			step.run(t)
			aborted = false
		})
		if aborted {
			t.Fatalf("the steps after %s depend on it and were not run", step.name)
		}
	}
}

const stateFile = "state.json"

// openHost returns a new host, or the host that an earlier run kept in the directory MICA_HOST_DIR. disk is a name
// that deploy/guests/cached-guest.sh knows.
func openHost(t *testing.T, disk string) *host {
	t.Helper()
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, qemu, "qemu-img", "mmdebstrap", "mke2fs", "dpkg-deb")
	guestimg.Accel(t) // marks it as a real-guest test

	h := &host{machine: machine{disk: disk}}
	t.Cleanup(h.disconnect)
	dir := os.Getenv("MICA_HOST_DIR")
	if dir == "" {
		h.dir = t.TempDir()
		t.Cleanup(func() { h.cutPower(t) })
		return h
	}
	if !filepath.IsAbs(dir) {
		t.Fatalf("MICA_HOST_DIR is %q: it must be an absolute path", dir)
	}
	h.dir, h.keep = dir, true
	check(t, os.MkdirAll(dir, 0o700))
	if state, err := os.ReadFile(h.path(stateFile)); !errors.Is(err, fs.ErrNotExist) {
		check(t, err)
		check(t, json.Unmarshal(state, h))
	}
	t.Cleanup(func() {
		if h.running() {
			t.Logf("the host keeps running. Log in with %s, and end it with: kill %d", h.path(loginScript), h.PID)
		}
	})
	return h
}

// afterStep fails a step during which AppArmor denied anything, shows the logs of a failed step, and saves the state.
func (h *host) afterStep(t *testing.T) {
	for _, denial := range h.newDenials() {
		t.Errorf("AppArmor: %s", denial)
	}
	state, err := json.Marshal(h)
	check(t, err)
	check(t, os.WriteFile(h.path(stateFile), state, 0o600))
	if !t.Failed() {
		return
	}
	t.Logf("the host's console:\n%s", harness.Tail(h.path(consoleLog), 10000)) // a report of the kernel fits
	if h.ssh != nil {
		logs, err := h.try("journalctl -b -n 25 -o short-monotonic -u mica; journalctl -b -n 10 -o short-monotonic -u libvirtd\n" +
			"tail -n 20 /var/lib/mica/instances/*/console.log 2> /dev/null || true")
		t.Logf("the journal and the guest's console (error: %v):\n%s", err, logs)
	}
}

// wait polls once a second, or less often if a poll is slow. Polls take processor time from the work that the test is waiting for.
func wait(t *testing.T, what string, ok func() bool) {
	t.Helper()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	testkit.Wait(t, patience, what, func() bool {
		began := time.Now()
		if ok() {
			return true
		}
		tick.Reset(min(time.Second+4*time.Since(began), 15*time.Second))
		<-tick.C
		return false
	})
}

func check(t *testing.T, err error) {
	t.Helper()
	require.NoError(t, err)
}

// expect reports an error unless got equals want. The step continues.
func expect[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %#v, want %#v", what, got, want)
	}
}
