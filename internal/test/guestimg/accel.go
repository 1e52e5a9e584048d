package guestimg

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/test/testkit"
)

var measured = sync.OnceValues(func() (accel.Result, error) {
	// Finding that KVM is too slow takes seconds, so test processes share the result.
	file := filepath.Join(os.TempDir(), fmt.Sprint("mica-test-accel-", os.Geteuid()))
	return accel.MeasureCached(context.Background(), file, "", accel.Auto)
})

// Accel returns the acceleration for a test's guests: "kvm" where KVM works, otherwise "tcg". It also marks the test as
// one with real guests, which the test runner repeats once if it fails.
func Accel(t testing.TB) string {
	t.Helper()
	testkit.NeedProgram(t, cpuarch.Native().Emulator())
	result, err := measured()
	if err != nil {
		t.Fatalf("measuring the acceleration: %v", err)
	}
	t.Attr(testkit.AttrGuest, string(result.Accel))
	return string(result.Accel)
}
