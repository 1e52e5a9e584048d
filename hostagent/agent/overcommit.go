package agent

import (
	"os"
	"path/filepath"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/overcommit"
	"github.com/micacloud/mica/hostagent/host/kernellog"
	"github.com/micacloud/mica/hostagent/host/swap"
	"github.com/micacloud/mica/proto/agentpb"
)

// setUpOvercommit prepares the host for guests that were promised more memory than it has. Simulated guests use none.
func (a *Agent) setUpOvercommit() {
	h, ok := a.cfg.Hypervisor.(overcommit.Hypervisor)
	if !ok {
		return
	}

	a.overcommit = overcommit.New(overcommit.Config{
		Hypervisor: h, Guests: a.promisedMemory, UnderPressure: a.reports.memoryPressure, WasKilled: kernellog.WasKilled,
		File: filepath.Join(a.cfg.RunDir, "guest-processes.json"), Proc: "/proc", Log: a.cfg.Log,
	})
	a.executor.KilledForMemory = a.killedForMemory
}

// promisedMemory returns the guests that share the host's ordinary memory, and the size of that memory.
func (a *Agent) promisedMemory() (guests []overcommit.Guest, memoryMiB int64) {
	var assigned []*agentpb.Boot
	a.assignments.Each("boot/", func(i *agentpb.Item) { assigned = append(assigned, i.GetBoot()) })

	for _, b := range assigned {
		phase := a.reports.phase(b.InstanceId, b.Epoch)
		if phase >= boot.PhaseEnded || b.Pinning != nil { // dedicated cores come with huge pages
			continue
		}

		// A device locks all memory of its guest. Windows may not shrink its balloon when it runs out of memory.
		plain := len(b.Devices) == 0 && b.Platform == ""
		guests = append(guests, overcommit.Guest{
			Instance: b.InstanceId, Epoch: b.Epoch, MemoryMiB: b.MemoryMib, Spot: b.Spot,
			Reclaimable: plain && phase == boot.PhaseRunning && b.To == nil,
		})
	}

	// The guest that boots for a fast launch template was promised nothing, and nobody misses it.
	a.assignments.Each("template/", func(i *agentpb.Item) {
		guests = append(guests, overcommit.Guest{Instance: i.GetTemplate().GetId(), Spot: true})
	})

	memoryMiB = a.cfg.MemoryMiB
	if a.cfg.Ceph != nil {
		memoryMiB -= int64(a.cfg.Ceph.MemoryMiB())
	}
	return guests, memoryMiB
}

// killedForMemory reports whether the kernel has killed a guest. If so, the host reports memory pressure at once, which
// keeps the servers from restarting that guest into the same shortage.
func (a *Agent) killedForMemory(instance string, epoch int64) bool {
	if !a.overcommit.WasKilled(instance, epoch) {
		return false
	}

	a.status.guestKilled.Store(true)
	a.status.hint()
	return true
}

// swapStatus describes the host's swap space.
func swapStatus() *agentpb.Swap {
	s := swap.Read(os.DirFS("/"))
	return &agentpb.Swap{SizeMib: s.MiB, Unencrypted: s.Unencrypted, Compressed: s.Compressed}
}
