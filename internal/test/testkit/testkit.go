// Package testkit has what tests of all packages share: waiting for a condition, skipping with a reason, the groups of
// long tests, seeds, and real clients and daemons.
package testkit

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"
)

// Keys of the attributes that tests report to internal/test/testrun.
const (
	AttrGroup = "group" // the test was skipped because it belongs to this group
	AttrShort = "short" // the test was skipped because of -short
	AttrGuest = "guest" // the test boots real guests, with this acceleration
)

// RunVariable has a new value in each run of internal/test/testrun.
const RunVariable = "MICA_TEST_RUN"

// uncached keeps Go's test cache from answering for the package in a later run. The cache compares the variables that a test
// reads, but it cannot see other programs or the state of the machine.
func uncached() { _ = os.Getenv(RunVariable) }

// Skip skips a test that cannot run on this machine. Under MICA_TEST_STRICT=1 the test fails instead.
func Skip(t testing.TB, reason string) {
	t.Helper()
	uncached()
	if os.Getenv("MICA_TEST_STRICT") == "1" {
		t.Fatalf("skipped under MICA_TEST_STRICT=1: %s", reason)
	}
	t.Skip(reason)
}

// NotShort skips the test under -short.
func NotShort(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Attr(AttrShort, "true")
		t.Skip("left out by -short")
	}
}

// NeedRoot skips the test under -short, and unless it runs as root.
func NeedRoot(t testing.TB) {
	t.Helper()
	NotShort(t)
	uncached()
	if os.Geteuid() != 0 {
		Skip(t, "needs root")
	}
}

// NeedProgram skips the test unless every program is on the PATH.
func NeedProgram(t testing.TB, names ...string) {
	t.Helper()
	uncached()
	for _, n := range names {
		if _, err := exec.LookPath(n); err != nil {
			Skip(t, "needs the program "+n)
		}
	}
}

// RepositoryFile returns the path of a file of this repository, which it looks for above the test's own folder.
func RepositoryFile(name string) (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for at := dir; ; at = filepath.Dir(at) {
		if path := filepath.Join(at, name); present(path) {
			return path, nil
		}
		if at == filepath.Dir(at) {
			return "", fmt.Errorf("%s is in no folder above %s", name, dir)
		}
	}
}

// Seed returns the seed for a test's random choices, and logs it. It is MICA_SEED if that is set, otherwise the seed that
// `make test` derives from the commit, otherwise 1.
func Seed(t testing.TB) uint64 {
	t.Helper()
	seed := uint64(1)
	for _, name := range []string{"MICA_COMMIT_SEED", "MICA_SEED"} {
		if text := os.Getenv(name); text != "" {
			var err error
			if seed, err = strconv.ParseUint(text, 10, 64); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
		}
	}
	t.Logf("MICA_SEED=%d", seed)
	return seed
}

// Wait polls until ok returns true, or fails the test after limit. what completes the sentence "waited in vain for ...".
// A slow check is repeated less often, so that polling does not take the CPU from whatever the test is waiting for.
func Wait(t testing.TB, limit time.Duration, what string, ok func() bool) {
	t.Helper()
	deadline := time.Now().Add(limit)
	for pause := time.Millisecond; ; pause = min(2*pause, 100*time.Millisecond) {
		began := time.Now()
		if ok() {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("waited %v in vain for %s", limit, what)
		}
		time.Sleep(max(pause, min(2*time.Since(began), 500*time.Millisecond)))
	}
}
