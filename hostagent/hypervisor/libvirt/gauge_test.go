package libvirt

import (
	"os"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestReadLoadOfFiles(t *testing.T) {
	file := func(text string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(text)} }
	got, err := readLoad(fstest.MapFS{
		"proc/stat":                          file("cpu  100 20 30 1000 50 4 5 6 70 0\ncpu0 1 2 3\ncpu1 1 2 3\nintr 9\n"),
		"proc/meminfo":                       file("MemTotal:        8000 kB\nMemFree:  100 kB\nMemAvailable:    2000 kB\n"),
		"proc/spl/kstat/zfs/arcstats":        file("c_min                           4    1024000\nsize                            4    4096000\n"),
		"run/libvirt/qemu/mica-i-1.pid":      file("7"),
		"run/libvirt/qemu/mica-i-ended.pid":  file("8"),
		"run/libvirt/qemu/mica-i-empty.pid":  file(""),
		"run/libvirt/qemu/mica-test-i-2.pid": file("7"),
		"proc/7/stat":                        file("7 (qemu) x) S 1 7 7 0 -1 0 9 0 0 0 300 50 0 0 20 0 5 0 1 99999 256" + strings.Repeat(" 0", 28)),
		"proc/7/task/7/schedstat":            file("5 1000 3\n"),
		"proc/7/task/9/schedstat":            file("5 2000 3\n"),
	}, "mica")
	g := got.Guests["i-1"]
	if err != nil || got.CPUs != 2 || got.Busy != 1650*time.Millisecond || got.Idle != 10500*time.Millisecond || got.MemoryKiB != 8000 ||
		got.AvailableKiB != 5000 || len(got.Guests) != 1 || g.Busy != 3500*time.Millisecond || g.Waiting != 3000 ||
		g.ResidentKiB != int64(os.Getpagesize())/4 {
		t.Errorf("%+v, %v", got, err)
	}
}

// TestReadLoadOfRealGuest reads the real /proc while a guest boots, and compares its CPU time with libvirt's.
func TestReadLoadOfRealGuest(t *testing.T) {
	r := newRig(t, Options{})
	before, err := r.ReadLoad()
	require.NoError(t, err)
	s := r.run(t, 1)
	var least time.Duration
	testkit.Wait(t, 2*time.Minute, "the guest to use a second of CPU time", func() bool {
		least, _ = r.CPUTime(t.Context(), s.Instance)
		return least > time.Second
	})
	after, err := r.ReadLoad()
	require.NoError(t, err)
	most, err := r.CPUTime(t.Context(), s.Instance)
	require.NoError(t, err)
	g := after.Guests[s.Instance]
	t.Logf("before %+v\nafter %+v", before, after)
	if g.Busy < least-2*clockTick || g.Busy > most+2*clockTick {
		t.Errorf("the guest was busy for %v, but libvirt says between %v and %v", g.Busy, least, most)
	}
	if g.ResidentKiB < 16<<10 || g.ResidentKiB > 2<<20 {
		t.Errorf("a guest of %d MiB has %d KiB", s.MemoryMiB, g.ResidentKiB)
	}
	if after.Busy-before.Busy < g.Busy/2 || after.CPUs < runtime.NumCPU() || after.AvailableKiB <= 0 || after.AvailableKiB >= after.MemoryKiB {
		t.Errorf("the host's counters do not include the guest")
	}
}
