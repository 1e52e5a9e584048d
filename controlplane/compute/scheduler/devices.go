package scheduler

import (
	"cmp"
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

const noDevices = "without the required free devices"

// lacksDevices reports whether a host has too few free devices for one more boot of the request.
func (p *placer) lacksDevices(h *Host) bool {
	for _, need := range p.request.Devices {
		free := 0
		for _, d := range h.Devices {
			if d.Serves(p.request.Account, need) {
				free += d.Count
			}
		}
		if free < need.Count*(h.placed+1) {
			return true
		}
	}
	return false
}

// locksMemory reports whether the devices that a boot gets on a host require its memory to be locked in RAM. A PCI
// device that is passed through accesses guest memory directly (DMA), so that memory cannot be swapped out.
func (p *placer) locksMemory(h *Host) bool {
	for _, need := range p.request.Devices {
		for _, d := range h.Devices {
			if d.LocksMemory && d.Serves(p.request.Account, need) {
				return true
			}
		}
	}
	return false
}

// lacksMemoryForLocking reports whether a host lacks memory for one more boot because locked memory cannot be
// overcommitted. Locked memory is multiplied by the overcommit ratio, so only the rest of the host's memory is
// overcommitted. counted is set for a boot in a reserved slot, whose memory is already in UsedMemoryMiB.
func (p *placer) lacksMemoryForLocking(h *Host, counted bool) bool {
	locked, used := h.LockedMiB, h.UsedMemoryMiB
	if p.locksMemory(h) {
		locked += p.request.MemoryMiB
	} else if counted || locked == 0 {
		return false
	}
	if !counted {
		used += p.request.MemoryMiB
	}

	over := max(cmp.Or(h.MemoryPercent, p.MemoryPercent, DefaultMemoryPercent)-100, 0)
	return used+locked*over/100 > p.MemoryMiB(h)
}

// hasAccountDevice reports whether a host has a suitable free device that only the request's account may use. Such
// hosts are preferred, so that an account does not leave its data in more devices than it needs.
func (p *placer) hasAccountDevice(h *Host) bool {
	if len(p.request.Devices) == 0 || p.request.Account == "" {
		return false
	}
	return slices.ContainsFunc(h.Devices, func(d model.FreeDevices) bool {
		return d.Account != "" && d.Serves(p.request.Account, p.request.Devices[0])
	})
}

// candidateCount returns how many unused hosts from an index are compared for each boot. The indexes for devices use
// rounded values, so their first hosts are nearly equal, and comparing many would gain little.
func (p *placer) candidateCount() int {
	if len(p.request.Devices) > 0 {
		return 2
	}
	return indexCandidates
}

// queryIndex is like Hosts.Ordered. If the request needs devices, it yields only hosts with a free device of the first
// class, starting with the hosts that have a device reserved for the account.
func (p *placer) queryIndex(x IndexQuery) (iter.Seq[Host], bool) {
	if len(p.request.Devices) == 0 {
		return p.Ordered(x)
	}

	need := p.request.Devices[0]
	return func(yield func(Host) bool) {
		if p.request.Account != "" {
			x.Pool = model.DevicePool{Class: need.Class, Granted: need.Granted, Account: p.request.Account}
			own, _ := p.Ordered(x)
			for h := range own {
				if !yield(h) {
					return
				}
			}
		}

		x.Pool = model.DevicePool{Class: need.Class, Granted: need.Granted}
		open, _ := p.Ordered(x)
		for h := range open {
			if !p.hasAccountDevice(&h) && !yield(h) {
				return
			}
		}
	}, true
}
