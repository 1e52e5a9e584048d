package telemetry

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestMain can act as a server for TestAKilledServerLeavesNoChild: it writes a round, stops its child, prints the
// child's process ID and waits.
func TestMain(m *testing.M) {
	if dir := os.Getenv("TELEMETRY_TEST_SERVER"); dir != "" {
		s := openUnmanaged(eventsName, dir, slog.Default())
		if err := errors.Join(s.put(0), s.engines[0].child.Signal(syscall.SIGSTOP)); err != nil {
			panic(err)
		}
		fmt.Println(s.engines[0].child.Pid)
		_, _ = os.Stdin.Read(make([]byte, 1))
		return
	}
	m.Run()
}

// child returns the running child of the store's first engine.
func (s testStore) child(t *testing.T) *connection {
	t.Helper()
	c, err := s.engines[0].await(t.Context(), nil, false)
	require.NoError(t, err)
	return c
}

func TestAKilledChildLosesNothing(t *testing.T) {
	for _, engine := range bothEngines {
		a, b, q := openStore(t, engine, t.TempDir()), openStore(t, engine, t.TempDir()), new(Question)
		require.NoError(t, a.put(0))
		for w := range a.marks.Written {
			a.marks.Written[w] -= 3600
		}
		require.NoError(t, b.copyFrom(t.Context(), "a", a.Answer, q))
		for round := 1; round < 3; round++ {
			require.NoError(t, b.put(round))
			require.NoError(t, b.child(t).Kill())
		}
		require.NoError(t, b.put(3))
		require.NoError(t, b.copyFrom(t.Context(), "a", a.Answer, q))
		b.hasRounds(t, 4)
		b.hasSetAside(t)
	}
}

func TestAHungChildIsReplaced(t *testing.T) {
	s := openStore(t, eventsName, t.TempDir())
	require.NoError(t, s.put(0))
	c := s.child(t)
	require.NoError(t, c.Signal(syscall.SIGSTOP))
	var info unix.Siginfo
	require.NoError(t, unix.Waitid(unix.P_PID, c.Pid, &info, unix.WSTOPPED|unix.WNOWAIT, nil))
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if _, err := s.engines[0].read(ctx, request{Op: opExtents, Text: "*"}); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("a caller with a deadline got %v", err)
	}
	c.watchdog.Reset(time.Millisecond)
	s.hasRounds(t, 1)
	s.hasSetAside(t)
}

func TestAKilledServerLeavesNoChild(t *testing.T) {
	dir := t.TempDir()
	server := exec.CommandContext(t.Context(), os.Args[0])
	server.Env, server.Stderr = append(os.Environ(), "TELEMETRY_TEST_SERVER="+dir), t.Output()
	_, err := server.StdinPipe()
	require.NoError(t, err)
	out, err := server.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, server.Start())
	pid, err := bufio.NewReader(out).ReadString('\n')
	require.NoError(t, errors.Join(err, server.Process.Kill()))
	_ = server.Wait() // it reports the signal
	testkit.Wait(t, time.Minute, "the child to end", func() bool {
		line, _ := os.ReadFile("/proc/" + strings.TrimSpace(pid) + "/cmdline")
		return len(line) == 0
	})
	s := openStore(t, eventsName, dir)
	s.hasRounds(t, 1)
	s.hasSetAside(t)
}

// TestFailedWritesAreNotDamage forbids the child to write, which stands in for a full disk.
func TestFailedWritesAreNotDamage(t *testing.T) {
	for _, engine := range bothEngines {
		dir := t.TempDir()
		s := openUnmanaged(engine, dir, slog.New(slog.DiscardHandler))
		require.NoError(t, s.put(0))
		require.NoError(t, unix.Prlimit(s.child(t).Pid, unix.RLIMIT_FSIZE, &unix.Rlimit{}, nil))
		require.NoError(t, s.put(1))
		err := s.Close()
		if _, crashed := errors.AsType[*crash](err); crashed || err == nil {
			t.Fatalf("closing gave %#v", err)
		}
		s = openStore(t, engine, dir)
		s.hasRounds(t, 2)
		s.hasSetAside(t)
	}
}

// TestAnEngineThatCannotStartIsReported also checks that the journal is kept for as long as the engine is down.
func TestAnEngineThatCannotStartIsReported(t *testing.T) {
	s := openStore(t, eventsName, t.TempDir())
	require.NoError(t, s.put(0))
	lock := filepath.Join(s.dir, eventsName, lockFile)
	require.NoError(t, errors.Join(os.Remove(lock), os.Symlink(lockFile, lock), s.child(t).Kill()))
	testkit.Wait(t, time.Minute, "the report", func() bool { return len(s.health(t).Failures) == 1 })
	if err := s.put(1); err == nil || !strings.Contains(err.Error(), lockFile) {
		t.Errorf("a write gave %v", err)
	}
	require.NoError(t, errors.Join(s.turn(), s.turn(), os.Remove(lock)))
	testkit.Wait(t, time.Minute, "the engine to start", func() bool { _, err := s.count(); return err == nil })
	s.hasRounds(t, 1)
	require.NoError(t, s.Close())
	if h := s.health(t); len(h.Failures)+len(h.Damaged) > 0 {
		t.Errorf("%+v", h)
	}
}

func TestACrashAloneSetsNothingAside(t *testing.T) {
	s := openStore(t, eventsName, twoRounds(t, eventsName))
	part := first(t, s.dir, "events/partitions/DATE/datadb/[0-9]*")
	if found, err := s.engines[0].inspect(t.Context(), "panic: cannot read "+part, true); found || err != nil {
		t.Errorf("found %v, error %v", found, err)
	}
	s.hasRounds(t, 2)
}

// TestOnlyAnAbsurdAllocationSuggestsDamage uses lines that Go 1.26 printed when an allocation failed.
func TestOnlyAnAbsurdAllocationSuggestsDamage(t *testing.T) {
	const trace = `fatal error: runtime: out of memory

goroutine 1 gp=0x17ebaa9321e0 m=0 mp=0x557260 [running]:
runtime.mallocgcLarge(0x17ebaa968670?, 0x49b760, 0x1)
runtime.mallocgc(%#x, 0x49b760, 0x1)
runtime.growslice(0x0, 0x0?, 0x70?, 0x0?, 0x49b760)
`
	exit := exec.Command("sh", "-c", "exit 2").Run()
	for size, want := range map[int]bool{64 << 20: false, 128 << 30: true} {
		err := exitError(exit, readStderr(strings.NewReader(fmt.Sprintf(trace, size)), slog.Default()))
		if _, crashed := errors.AsType[*crash](err); crashed != want {
			t.Errorf("%d bytes: %#v", size, err)
		}
	}
}
