package accel

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// Stand-ins for QEMU that hang need not be waited for as long as a real one.
func init() { attemptTimeouts = []time.Duration{time.Second, CPUTimeLimit} }

// host is a machine whose /dev/kvm opens, and whose QEMU runs a script that the test can change.
type host struct {
	t           *testing.T
	qemu, cache string
}

func newHost(t *testing.T) *host {
	was := kvmDevice
	kvmDevice = os.DevNull
	t.Cleanup(func() { kvmDevice = was })
	return &host{t: t, qemu: stub(t, `. "$0.script"`), cache: filepath.Join(t.TempDir(), "accel")}
}

// start is a start of Mica while QEMU behaves as script says.
func (h *host) start(script string, want Mode, degraded bool) {
	h.t.Helper()
	require.NoError(h.t, os.WriteFile(h.qemu+".script", []byte(script), 0o600))
	r, err := MeasureCached(h.t.Context(), h.cache, h.qemu, Auto)
	if err != nil || r.Accel != want || r.Degraded != degraded {
		h.t.Fatalf("with %q: %+v, %v; want %s, degraded: %t", script, r, err, want, degraded)
	}
}

const works, hangs, fails, spins = "exit 33", "exec sleep 600", "exit 1", "while :; do :; done"

func TestOneSlowProbeDoesNotDecide(t *testing.T) {
	newHost(t).start(`[ -e "$0.warm" ] || { : >"$0.warm"; `+hangs+"; }; "+works, KVM, false)
}

func TestAHostThatHadKVMNeverFallsBackQuietly(t *testing.T) {
	h := newHost(t)
	h.start(hangs, TCG, false) // a stall is not remembered
	h.start(works, KVM, false)
	h.start(hangs, KVM, true)
	h.start(fails, TCG, true)
	h.start(works, KVM, false)
}

func TestAProbeThatUsesUpItsCPUTimeIsRemembered(t *testing.T) {
	was := attemptTimeouts
	attemptTimeouts = []time.Duration{10 * time.Minute} // only the CPU time can end it
	t.Cleanup(func() { attemptTimeouts = was })
	h := newHost(t)
	h.start(spins, TCG, false)
	h.start(works, TCG, false)
	if r, err := Measure(t.Context(), h.qemu, Auto); r.Accel != KVM || errors.Join(err, r.probeErr) != nil {
		t.Errorf("measured again: %+v, %v", r, err)
	}
}

func TestQEMUIsFoundOutsideOfPATH(t *testing.T) {
	newHost(t)
	was := rhelQEMU
	rhelQEMU = stub(t, works)
	t.Cleanup(func() { rhelQEMU = was })
	t.Setenv("PATH", t.TempDir())
	if r, err := Measure(t.Context(), "", Auto); err != nil || r.Accel != KVM {
		t.Errorf("%+v, %v", r, err)
	}
	if got := Program(probeArch, "qemu-of-the-operator"); got != "qemu-of-the-operator" {
		t.Errorf("the operator's choice became %s", got)
	}
}
