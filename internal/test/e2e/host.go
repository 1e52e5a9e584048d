package e2e

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/test/require"
)

// Several tests, also of different processes, run real guests on this machine at once, and so may the machine's own Mica.
// Each test takes a slot, which has a name prefix and a pool of public addresses. A file in lockDir locks the slot.
const (
	lockDir  = "/run/mica-e2e-slots"
	maxSlots = 64
)

// All prefixes have the same length, because Mica takes every name that begins with its prefix for its own.
// They have four characters, because the names of devices contain only a hash of a longer prefix.
func slotPrefix(slot int) string { return fmt.Sprintf("mt%02d", slot) }

func slotPool(slot int) string { return fmt.Sprintf("198.18.%d.0/24", slot) }

// harnessSettings are the settings that keep a test away from other clouds. A test cannot change them.
var harnessSettings = []string{"name-prefix", "data-dir", "run-dir", "public-pool", "listen", "listen-http"}

// refuseHarnessSettings fails the test if its flags contain one of harnessSettings.
func (m *Mica) refuseHarnessSettings(flags []string) {
	m.t.Helper()
	for _, flag := range flags {
		name, _, _ := strings.Cut(flag, "=")
		if name, isFlag := strings.CutPrefix(name, "--"); isFlag && slices.Contains(harnessSettings, name) {
			m.t.Fatalf("the harness chooses --%s, so that the test cannot touch another cloud", name)
		}
	}
}

// claimHost gives the Mica its prefix and its pool until the test ends.
func (m *Mica) claimHost() {
	m.t.Helper()
	if m.opt.Sim { // simulated hosts create nothing on the machine, so they need no lock and no root
		m.Prefix = fmt.Sprintf("mts%05x", rand.N(1<<20))
		return
	}
	require.NoError(m.t, os.MkdirAll(lockDir, 0o700))

	// Every free slot is visited, so that no guest of an interrupted run stays for long.
	for slot := range maxSlots {
		lock := m.lockSlot(slot)
		if lock == nil {
			continue
		}
		if !m.removeLeftovers(slot, lock) || m.Prefix != "" {
			lock.Close()
			continue
		}

		// The lock's file names the Mica's directory until the test has cleaned up.
		m.t.Cleanup(func() { _, _ = lock.Truncate(0), lock.Close() })
		_, err := lock.WriteString(m.Dir)
		require.NoError(m.t, err)
		m.Prefix = slotPrefix(slot)
		m.pool = slotPool(slot)
	}

	if m.Prefix == "" {
		m.t.Fatalf("all %d slots for tests with real guests are in use", maxSlots)
	}
}

// lockSlot locks a slot until the lock is closed. It returns nil if the slot is taken.
func (m *Mica) lockSlot(slot int) *filelock.Lock {
	m.t.Helper()
	lock, err := filelock.Try(filepath.Join(lockDir, slotPrefix(slot)), filelock.Create)
	if errors.Is(err, filelock.ErrLocked) {
		return nil
	}
	require.NoError(m.t, err)
	return lock
}

// removeLeftovers removes the guests, networks and files of an interrupted test. It reports whether the slot is clean.
func (m *Mica) removeLeftovers(slot int, lock *filelock.Lock) bool {
	m.t.Helper()
	dir, _ := os.ReadFile(lock.Name())
	if len(dir) == 0 {
		return true
	}

	left := Mica{Bin: m.Bin, Dir: string(dir), Prefix: slotPrefix(slot)}
	if out, err := left.tryCLI("down", "--other-clouds"); err != nil {
		m.t.Logf("cannot clean up after the interrupted test with the prefix %s: %v\n%s", left.Prefix, err, out)
		return false
	}
	_ = os.RemoveAll(left.Dir)
	return lock.Truncate(0) == nil
}
