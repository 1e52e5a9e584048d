package sim

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/hypervisortest"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/internal/test/require"
)

func spec(dir string, epoch int64) hypervisor.Spec {
	return hypervisor.Spec{
		Instance: "i-0123456789abcdef0", Epoch: epoch, VCPUs: 1, MemoryMiB: 128,
		Disks:      []hypervisor.Disk{{Path: filepath.Join(dir, "root.qcow2"), Format: "qcow2"}},
		ConsoleLog: filepath.Join(dir, "console.log"),
	}
}

// newNIC returns a function that creates interfaces with distinct MAC addresses.
func newNIC() func(*testing.T) hypervisor.NIC {
	n := 0
	return func(*testing.T) hypervisor.NIC {
		n++
		return hypervisor.NIC{Tap: fmt.Sprintf("tap%d", n), MAC: fmt.Sprintf("02:00:00:00:00:%02x", n)}
	}
}

// newDisk returns a function that creates disks with distinct serials.
func newDisk(dir string) func(*testing.T) hypervisor.Disk {
	n := 0
	return func(t *testing.T) hypervisor.Disk {
		n++
		path := filepath.Join(dir, fmt.Sprintf("disk%d", n))
		require.NoError(t, os.WriteFile(path, nil, 0o600))
		return hypervisor.Disk{Path: path, Format: "qcow2", Serial: fmt.Sprintf("vol%d", n)}
	}
}

func TestConformance(t *testing.T) {
	hypervisortest.Run(t, bench)
	hypervisortest.RunMigrations(t, func(t *testing.T) *hypervisortest.Pair {
		return &hypervisortest.Pair{From: bench(t), To: bench(t), Route: func(*testing.T) (from, to hypervisor.Route) { return from, to }}
	})
}

func bench(t *testing.T) *hypervisortest.Bench {
	h, err := New(Options{Disk: disk(t, filepath.Join(t.TempDir(), "disk"))})
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "root.qcow2"), nil, 0o600))
	must := func(do func(string) bool) func(*testing.T, hypervisor.Spec) {
		return func(t *testing.T, s hypervisor.Spec) {
			if !do(s.Instance) {
				t.Fatal("the guest does not run")
			}
		}
	}
	return &hypervisortest.Bench{
		Hypervisor:  h,
		Spec:        func(_ *testing.T, epoch int64) hypervisor.Spec { return spec(dir, epoch) },
		ShutDown:    must(h.ShutDown),
		WaitForBoot: func(*testing.T, hypervisor.Spec) {},
		Kill:        must(h.Crash),
		PowerOff:    must(h.PowerOff),
		Reboot:      must(h.RebootItself),
		NIC:         newNIC(),
		Disk:        newDisk(dir),
		Timeout:     time.Second,
	}
}

func disk(t *testing.T, path string) *simdisk.Disk {
	t.Helper()
	d, err := simdisk.Open(path)
	require.NoError(t, err)
	return d
}

func TestGuestsOutliveTheProcess(t *testing.T) {
	path := filepath.Join(t.TempDir(), "disk")
	h, _ := New(Options{Disk: disk(t, path)})
	s := spec(t.TempDir(), 7)
	s.Disks[0].Path = ""
	require.NoError(t, h.Start(t.Context(), s))
	require.NoError(t, h.Signal(t.Context(), s.Instance, 7, hypervisor.Resume))
	h.RebootItself(s.Instance)
	again, err := New(Options{Disk: disk(t, path)})
	require.NoError(t, err)
	got, err := again.Observe(t.Context(), s.Instance)
	require.NoError(t, err)
	if want := (hypervisor.Guest{Instance: s.Instance, Epoch: 7, State: hypervisor.Running, NICs: map[string]hypervisor.DeviceState{}, Disks: map[string]hypervisor.DeviceState{"": hypervisor.Up}}); len(got) != 1 || !reflect.DeepEqual(got[0], want) {
		t.Fatalf("after a restart: %+v, want %+v", got, want)
	}
	require.NoError(t, again.Signal(t.Context(), s.Instance, 7, hypervisor.Destroy))
	require.NoError(t, again.Signal(t.Context(), s.Instance, 7, hypervisor.Forget))
	third, _ := New(Options{Disk: disk(t, path)})
	if got, _ := third.Observe(t.Context(), ""); len(got) != 0 {
		t.Fatalf("a forgotten guest came back: %+v", got)
	}
}

func TestFaults(t *testing.T) {
	h, _ := New(Options{})
	s := spec(t.TempDir(), 1)
	s.Disks[0].Path = ""
	boom := errors.New("boom")
	h.Inject(s.Instance, Fault{Start: boom, StartTimes: 1, Unresponsive: true})
	if err := h.Start(t.Context(), s); !errors.Is(err, boom) {
		t.Fatalf("first start: %v", err)
	}
	if g, _ := h.Observe(t.Context(), s.Instance); len(g) != 1 || g[0].End != hypervisor.EndFailed {
		t.Fatalf("after a failed start: %+v", g)
	}
	require.NoError(t, h.Start(t.Context(), s))
	signal := func(sig hypervisor.Signal) {
		t.Helper()
		require.NoError(t, h.Signal(t.Context(), s.Instance, 1, sig))
	}
	signal(hypervisor.Resume)
	signal(hypervisor.Shutdown)
	signal(hypervisor.Reboot)
	if g, _ := h.Observe(t.Context(), s.Instance); g[0].State != hypervisor.Running || g[0].Reboots != 0 {
		t.Fatalf("a deaf guest heard: %+v", g)
	}
	signal(hypervisor.Reset)
	if g, _ := h.Observe(t.Context(), s.Instance); g[0].Reboots != 1 {
		t.Fatalf("a deaf guest was not reset: %+v", g)
	}
	h.Stall(s.Instance)
	if g, _ := h.Observe(t.Context(), s.Instance); g[0].State != hypervisor.Paused || !g[0].Stalled {
		t.Fatalf("stalled: %+v", g)
	}
	h.Fail(hypervisor.ErrUnavailable)
	if _, err := h.Observe(t.Context(), ""); !errors.Is(err, hypervisor.ErrUnavailable) {
		t.Fatalf("while failing: %v", err)
	}
}

func TestConsoleSaysWhatHappened(t *testing.T) {
	disk := disk(t, "")
	h, _ := New(Options{BootText: "hello\n", Disk: disk})
	s := spec(t.TempDir(), 1)
	s.Disks[0].Path = ""
	require.NoError(t, h.Start(t.Context(), s))
	if f, ok := disk.Read(simdisk.Consoles + s.Instance); ok {
		t.Errorf("a guest that was not resumed said %q", f.Content)
	}
	for _, sig := range []hypervisor.Signal{hypervisor.Resume, hypervisor.Reset, hypervisor.Shutdown} {
		require.NoError(t, h.Signal(t.Context(), s.Instance, 1, sig))
	}
	f, _ := disk.Read(simdisk.Consoles + s.Instance)
	if got := string(f.Content); strings.Count(got, "hello\n") != 2 || !strings.HasSuffix(got, "Power down\n") {
		t.Fatalf("console: %q", got)
	}
}
