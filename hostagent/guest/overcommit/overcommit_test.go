package overcommit

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	onDemandPID = 11
	spotPID     = 12
)

// fullHost has little memory left, and two guests of 1 GiB whose caches are always full.
type fullHost struct {
	proc processes
	cfg  Config

	mu       sync.Mutex
	reclaims map[string]int
}

func newFullHost(t *testing.T, memoryMiB int64) *fullHost {
	h := &fullHost{proc: processes(t.TempDir()), reclaims: map[string]int{}}
	h.addProcess(t, os.Getpid(), "/usr/bin/mica", "0")
	h.addProcess(t, onDemandPID, "/usr/bin/qemu-system-x86_64", "0")
	h.addProcess(t, spotPID, "/usr/bin/qemu-system-x86_64", "0")

	guests := []Guest{
		{Instance: "on-demand", Epoch: 1, MemoryMiB: 1024, Reclaimable: true},
		{Instance: "spot", Epoch: 3, MemoryMiB: 1024, Spot: true},
	}
	h.cfg = Config{
		Hypervisor: h, Proc: string(h.proc), File: filepath.Join(t.TempDir(), "processes"), Log: slog.New(slog.DiscardHandler),
		Guests:        func() ([]Guest, int64) { return guests, memoryMiB },
		UnderPressure: func() bool { return false },
		WasKilled:     func(pid int) (bool, error) { return pid == spotPID, nil },
	}
	return h
}

func (h *fullHost) addProcess(t *testing.T, pid int, program, score string) {
	require.NoError(t, os.MkdirAll(h.proc.path(pid, ""), 0o700))
	require.NoError(t, os.Symlink(program, h.proc.path(pid, "exe")))
	require.NoError(t, os.WriteFile(h.proc.path(pid, "oom_score_adj"), []byte(score), 0o600))
}

func (h *fullHost) wantScores(t *testing.T, scores map[int]string) {
	t.Helper()
	for pid, want := range scores {
		if got, _ := os.ReadFile(h.proc.path(pid, "oom_score_adj")); string(got) != want {
			t.Errorf("%s (%d) has the score %s, want %s", h.proc.program(pid), pid, got, want)
		}
	}
}

func (h *fullHost) run(t *testing.T, span time.Duration) {
	ctx, cancel := context.WithTimeout(t.Context(), span)
	defer cancel()
	New(h.cfg).Run(ctx)
}

func (h *fullHost) ReadMemory() hypervisor.Memory {
	return hypervisor.Memory{TotalKiB: 2000 << 10, AvailableKiB: 150 << 10}
}

func (h *fullHost) Processes() map[string]int {
	return map[string]int{"on-demand": onDemandPID, "spot": spotPID}
}

func (h *fullHost) GuestMemory(context.Context, string) (hypervisor.GuestMemory, error) {
	return hypervisor.GuestMemory{AvailableKiB: 800 << 10, CacheKiB: 800 << 10, At: time.Now()}, nil
}

func (h *fullHost) Reclaim(_ context.Context, instance string, _, _ int64) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.reclaims[instance]++
	return nil
}

func TestNothingChangesIfTheGuestsFit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newFullHost(t, 2048)
		h.run(t, time.Minute)

		h.wantScores(t, map[int]string{os.Getpid(): "0", onDemandPID: "0", spotPID: "0"})
		if len(h.reclaims) > 0 {
			t.Errorf("balloons were used: %v", h.reclaims)
		}
	})
}

func TestOvercommittedHost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newFullHost(t, 2047)
		h.addProcess(t, 2, "/usr/bin/ceph-osd", "0")
		h.addProcess(t, 3, "/usr/bin/mica (deleted)", "0")
		h.addProcess(t, 4, "/usr/bin/mica", "-1000")
		h.addProcess(t, 5, "/usr/sbin/libvirtd", "0")
		h.run(t, rest+time.Minute)

		h.wantScores(t, map[int]string{os.Getpid(): "-900", onDemandPID: "100", spotPID: "1000", 2: "-900", 3: "-900", 4: "-1000", 5: "0"})
		if h.reclaims["on-demand"] != 2 || h.reclaims["spot"] != 0 {
			t.Errorf("the balloons were used %v times, want twice for the guest that allows it", h.reclaims)
		}

		restarted := New(h.cfg)
		if !restarted.WasKilled("spot", 3) || restarted.WasKilled("spot", 4) || restarted.WasKilled("on-demand", 1) {
			t.Error("a new agent does not know which boot the kernel has killed")
		}
	})
}
