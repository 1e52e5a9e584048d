package libvirt

import (
	"io"
	"os"
	"strings"
	"testing"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func (r *rig) residentMiB(t *testing.T) int64 {
	load, err := r.ReadLoad()
	require.NoError(t, err)
	return load.Guests[r.instance].ResidentKiB >> 10
}

// remainingMiB returns the memory that the balloon leaves to the guest, or 0 while that cannot be read.
func (r *rig) remainingMiB(t *testing.T) int64 {
	stats, _ := r.memoryStatistics(t.Context(), r.instance)
	return stats[golibvirt.DomainMemoryStatActualBalloon] >> 10
}

func TestReclaim(t *testing.T) {
	const sizeMiB, fileMiB = 512, 300
	r := newRig(t, Options{})
	s := r.spec(1)
	s.MemoryMiB = sizeMiB
	require.NoError(t, r.Start(t.Context(), s))
	require.NoError(t, r.Signal(t.Context(), s.Instance, 1, hypervisor.Resume))
	r.ready(t, s)

	r.shell(t, s, "truncate -s 300M /disk/f; cat /disk/f >/dev/null")
	var memory hypervisor.GuestMemory
	testkit.Wait(t, time.Minute, "the guest to report its cache", func() bool {
		memory, _ = r.GuestMemory(t.Context(), s.Instance)
		return memory.CacheKiB > fileMiB<<10
	})
	if memory.AvailableKiB <= memory.FreeKiB || time.Since(memory.At).Abs() > time.Hour {
		t.Errorf("the report: %+v", memory)
	}

	before := r.residentMiB(t)
	require.NoError(t, r.Reclaim(t.Context(), s.Instance, 1, memory.AvailableKiB-64<<10))
	if after := r.residentMiB(t); after > before-fileMiB/2 {
		t.Errorf("the guest had %d MiB on the host, and still has %d", before, after)
	}
	testkit.Wait(t, time.Minute, "the guest to have its full size", func() bool { return r.remainingMiB(t) == sizeMiB })
	if usage, err := r.Usage(t.Context(), s.Instance); err != nil || (r.distortsStatistics(s.Instance) && usage.MemoryKiB != 0) {
		t.Errorf("the usage includes the balloon: %+v, %v", usage, err)
	}

	// leaveInflated does what an agent has done that dies in the middle.
	dom, _, err := r.find(t.Context(), s.Instance)
	require.NoError(t, err)
	leaveInflated := func() {
		require.NoError(t, os.MkdirAll(r.inflatedMarker(s.Instance), 0o700))
		require.NoError(t, r.moveBalloon(t.Context(), s.Instance, dom, 100<<10))
		testkit.Wait(t, time.Minute, "the balloon", func() bool { return r.remainingMiB(t) == sizeMiB-100 })
	}

	leaveInflated()
	testkit.Wait(t, time.Minute, "the next agent to release the balloon", func() bool {
		r.guest(t)
		return !r.mayBeInflated(s.Instance) && r.remainingMiB(t) == sizeMiB
	})

	leaveInflated()
	require.NoError(t, r.Save(t.Context(), s.Instance, 1, io.Discard))
	testkit.Wait(t, time.Minute, "the saved guest to have its full size", func() bool { return r.remainingMiB(t) == sizeMiB })
	if strings.Contains(r.log(t), "Out of memory") {
		t.Errorf("the guest ran out of memory:\n%s", r.log(t))
	}
}

func TestMigrationInterruptsReclaiming(t *testing.T) {
	var d Driver
	interrupted := make(chan struct{})
	endReclaim, _ := d.balloons.tryUse("i-1", func() { close(interrupted) })
	go func() {
		<-interrupted
		endReclaim()
	}()

	end, err := d.keepBalloonReleased(t.Context(), "i-1", golibvirt.Domain{})
	require.NoError(t, err)
	defer end()
	if err := d.reclaim(t.Context(), "i-1", 1, 1024); err != errBalloonBusy {
		t.Errorf("during the migration: %v", err)
	}
}
