package accel

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestARM64Probe(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware) // that group installs the emulator
	qemu := cpuarch.ARM64.Emulator()
	testkit.NeedProgram(t, qemu)
	native, whole := probeArch, arm64Code
	t.Cleanup(func() { probeArch, arm64Code = native, whole })
	probeArch = cpuarch.ARM64

	if _, err := Probe(t.Context(), qemu, TCG, time.Minute); err != nil {
		t.Errorf("the probe fails: %v", err)
	}
	arm64Code = slices.Clone(whole[6:])
	if _, err := Probe(t.Context(), qemu, TCG, time.Minute); err == nil || errors.Is(err, ErrTooSlow) {
		t.Errorf("a guest that only powers off: %v", err)
	}
	arm64Code = slices.Clone(whole[len(whole)-1:])
	if _, err := Probe(t.Context(), qemu, TCG, time.Second); !errors.Is(err, ErrTooSlow) {
		t.Errorf("a guest that never ends: %v", err)
	}
}
