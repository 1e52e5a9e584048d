package agent

import (
	"errors"
	"math"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/libvirt"
	"github.com/micacloud/mica/internal/test/require"
)

func TestLoadHistory(t *testing.T) {
	var h loadHistory
	now, c, g := time.Now(), hypervisor.LoadCounters{CPUs: 4, MemoryKiB: 4096, AvailableKiB: 1024}, hypervisor.GuestCounters{ResidentKiB: 2048}
	run := func(samples int, busyCPUs time.Duration) {
		for range samples {
			now, c.Busy, c.Idle = now.Add(sampleEvery), c.Busy+busyCPUs*sampleEvery, c.Idle+(4-busyCPUs)*sampleEvery
			g.Busy, g.Waiting = g.Busy+busyCPUs*sampleEvery, g.Waiting+sampleEvery/2
			c.Guests = map[string]hypervisor.GuestCounters{"i": g}
			h.add(c, nil, now)
		}
	}
	run(500, 1)
	run(2, 3)
	got, err := h.report(25 * time.Second)
	if err != nil || len(got.Samples) != 3 || got.Samples[0].CpuPercent != 25 || got.Samples[2].CpuPercent != 75 || got.Samples[2].MemoryPercent != 75 {
		t.Fatalf("%v, %v", got, err)
	}
	if g := got.Guests[0]; g.Cpus < 1.2 || g.Cpus > 1.4 || math.Abs(g.WaitingCpus-0.5) > 0.001 || g.MemoryMib != 2 {
		t.Errorf("after a short burst, the guest has %v", g)
	}
	if got, _ := h.report(24 * time.Hour); len(got.Samples) != maxSamples {
		t.Errorf("%d samples are kept", len(got.Samples))
	}
	h.add(hypervisor.LoadCounters{}, errors.New("no /proc"), now)
	if _, err := h.report(time.Minute); err == nil {
		t.Error("a host that cannot measure reports a load")
	}
	run(3, 1)
	if got, _ := h.report(time.Hour); len(got.Samples) != 2 {
		t.Errorf("%d samples after a gap", len(got.Samples))
	}
}

// TestLoadOfThisMachine spends CPU time, which the history of the real /proc must contain. Other processes can only add to it.
func TestLoadOfThisMachine(t *testing.T) {
	driver := libvirt.Open(libvirt.Options{Prefix: "mt-load"})
	defer driver.Close()
	var h loadHistory
	read := func() {
		c, err := driver.ReadLoad()
		h.add(c, err, time.Now())
	}
	spent := func() time.Duration {
		var u syscall.Rusage
		require.NoError(t, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	read()
	for until := spent() + time.Second; spent() < until; {
	}
	read()
	got, err := h.report(time.Hour)
	if err != nil || len(got.Samples) != 1 {
		t.Fatalf("%v, %v", got, err)
	}
	t.Log(got)
	s := got.Samples[0]
	if seconds := s.CpuPercent / 100 * float64(got.Cpus) * float64(s.LengthMs) / 1000; seconds < 0.7 {
		t.Errorf("the host was busy for %.2f s, although this process alone was busy for 1 s", seconds)
	}
	meminfo, err := os.ReadFile("/proc/meminfo") // it begins with MemTotal, MemFree and MemAvailable
	require.NoError(t, err)
	total, _ := strconv.ParseInt(strings.Fields(string(meminfo))[1], 10, 64)
	if got.MemoryMib != total>>10 || s.MemoryPercent <= 0 || s.MemoryPercent >= 100 {
		t.Errorf("%d MiB, %.1f%% in use; /proc/meminfo has %d KiB", got.MemoryMib, s.MemoryPercent, total)
	}
}
