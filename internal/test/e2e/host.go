package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/test/require"
)

// Several tests, also of different processes, run real guests on this machine at once. Each locks its name prefix and its pool
// of public addresses with a file in lockDir.
var lockDir = filepath.Join(os.TempDir(), "mica-e2e-locks")

// maxPools limits how many of these tests run at once.
const maxPools = 64

// claimHost reserves the Mica's prefix and a pool until the test ends. It waits if another run uses the same prefix.
func (m *Mica) claimHost() {
	m.t.Helper()
	require.NoError(m.t, os.MkdirAll(lockDir, 0o700))

	// The lock's file names the Mica's directory until the test has cleaned up.
	own := m.lock(m.opt.Prefix+".prefix", true)
	m.t.Cleanup(func() { _, _ = own.Truncate(0), own.Close() })
	defer m.lock("claim", true).Close() // no pool may be reused before its leftovers are gone
	m.removeLeftovers(own)
	if _, err := own.WriteString(m.Dir); err != nil {
		m.t.Fatal(err)
	}

	others, _ := filepath.Glob(filepath.Join(lockDir, "*.prefix"))
	for _, name := range others {
		if f := m.lock(filepath.Base(name), false); f != nil {
			m.removeLeftovers(f)
			f.Close()
		}
	}

	if !m.opt.DefaultPool {
		m.opt.Flags = append([]string{"--public-pool", m.claimPool()}, m.opt.Flags...)
	}
}

func (m *Mica) claimPool() string {
	m.t.Helper()
	for n := range maxPools {
		if f := m.lock(fmt.Sprint(n, ".pool"), false); f != nil {
			m.t.Cleanup(func() { f.Close() })
			return fmt.Sprintf("198.18.%d.0/24", n)
		}
	}
	m.t.Fatalf("all %d pools of public addresses are in use", maxPools)
	return ""
}

// lock locks a file in lockDir until it is closed. Without wait, it returns nil if the lock is taken.
func (m *Mica) lock(name string, wait bool) *filelock.Lock {
	m.t.Helper()
	take := filelock.Try
	if wait {
		take = filelock.Wait
	}

	lock, err := take(filepath.Join(lockDir, name), filelock.Create)
	if !errors.Is(err, filelock.ErrLocked) {
		require.NoError(m.t, err)
	}
	return lock
}

// removeLeftovers removes the guests, networks and files of an interrupted test that held a prefix's lock.
func (m *Mica) removeLeftovers(lock *filelock.Lock) {
	m.t.Helper()
	dir, _ := os.ReadFile(lock.Name())
	if len(dir) == 0 {
		return
	}

	left := Mica{Bin: m.Bin, Dir: string(dir), opt: Options{Prefix: strings.TrimSuffix(filepath.Base(lock.Name()), ".prefix")}}
	if out, err := left.tryCLI("down"); err != nil {
		m.t.Logf("cannot clean up after the interrupted test with the prefix %s: %v\n%s", left.opt.Prefix, err, out)
		return
	}
	_, _ = os.RemoveAll(left.Dir), lock.Truncate(0)
}
