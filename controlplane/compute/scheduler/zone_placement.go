package scheduler

import (
	"container/heap"
	"fmt"
	"iter"
	"slices"
)

// placeInZone places as many boots in a zone as fit, up to Request.Max.
func (p *placer) placeInZone(z *zone) []Assignment {
	if p.group == nil || p.group.Strategy != Cluster || len(p.group.domains) > 0 {
		return p.attempt(z, nil)
	}

	// A new cluster placement group must fit in one rack, so look for the rack that takes the most boots.
	var best []Assignment
	tried := map[string]bool{}
	for range maxRacks {
		assignments := p.attempt(z, tried)
		if len(assignments) > len(best) {
			best = assignments
		}
		if len(assignments) == 0 || len(assignments) == p.request.Max {
			break
		}
		h, _ := p.Get(assignments[0].Host)
		tried[h.Rack] = true
	}
	return best
}

// zoneAttempt holds the state of one attempt to place a request's boots in a zone.
type zoneAttempt struct {
	*placer
	zone             string
	group            *groupUsage         // a copy that includes this attempt's boots
	slots            []Slot              // a copy, with the slots that are still unused
	candidates       []*candidate        // a heap, with the best host first
	updatedHosts     map[string]*Host    // by ID; their usage includes this attempt's boots
	nextHost         func() (Host, bool) // returns the zone's next host
	unusedCandidates int                 // the number of candidates without a boot of this request
	examined         int                 // the number of hosts that nextHost has returned
	assignments      []Assignment
	avoidRacks       map[string]bool // the racks that earlier attempts have tried
}

// candidate is a host that may get the next boot.
type candidate struct {
	*Host
	used bool // the host already has a boot of this request
}

// Len, Less, Swap, Push and Pop implement heap.Interface.
func (f *zoneAttempt) Len() int { return len(f.candidates) }
func (f *zoneAttempt) Less(i, j int) bool {
	return f.compareHosts(f.candidates[i].Host, f.candidates[j].Host) < 0
}
func (f *zoneAttempt) Swap(i, j int) {
	f.candidates[i], f.candidates[j] = f.candidates[j], f.candidates[i]
}
func (f *zoneAttempt) Push(x any) { f.candidates = append(f.candidates, x.(*candidate)) }

// Pop implements heap.Interface.
func (f *zoneAttempt) Pop() any {
	last := f.candidates[len(f.candidates)-1]
	f.candidates = f.candidates[:len(f.candidates)-1]
	return last
}

// attempt places boots in a zone one at a time, outside the racks in avoid. It uses reserved slots before other
// capacity.
func (p *placer) attempt(z *zone, avoid map[string]bool) []Assignment {
	f := &zoneAttempt{placer: p, zone: z.name, slots: slices.Clone(p.request.Slots), updatedHosts: map[string]*Host{}, avoidRacks: avoid}
	if p.group != nil {
		f.group = p.group.clone()
	}

	next, stop := iter.Pull(z.hosts)
	defer stop()
	f.nextHost = next

	for len(f.assignments) < p.request.Max && (f.placeInSlot() || (!p.request.SlotsOnly && f.placeOnBestHost())) {
		continue
	}
	return f.assignments
}

// placeInSlot places the next boot in a slot of a capacity reservation, and reports whether a slot was suitable.
func (f *zoneAttempt) placeInSlot() bool {
	for i := range f.slots {
		s := &f.slots[i]
		if s.Count == 0 {
			continue
		}
		h, ok := f.host(s.Host)
		if !ok || h.Zone != f.zone || f.avoidRacks[h.Rack] || f.whyIneligible(h) != "" || f.lacksDiskSpace(h) || f.lacksMemoryForLocking(h, true) {
			s.Count = 0
			continue
		}

		for _, partition := range f.partitions() {
			if f.group == nil || f.group.allows(h, partition) {
				s.Count--
				f.recordAssignment(h, Assignment{Host: h.ID, Partition: partition, Reservation: s.Reservation, Why: "a slot in " + s.Reservation + "; "}, false)
				return true
			}
		}
	}
	return false
}

// host returns a host whose usage includes the boots placed so far.
func (f *zoneAttempt) host(id string) (*Host, bool) {
	if h := f.updatedHosts[id]; h != nil {
		return h, true
	}
	h, ok := f.Get(id)
	if ok {
		f.updatedHosts[id] = &h
	}
	return &h, ok
}

// partitions returns the placement group's partitions for the next boot, best first. It returns only 0 if there are no
// partitions.
func (f *zoneAttempt) partitions() []int {
	if f.group == nil {
		return []int{0}
	}
	return f.group.partitionOrder(f.zone)
}

// placeOnBestHost places the next boot on the best host with free capacity, and reports whether there was such a host.
func (f *zoneAttempt) placeOnBestHost() bool {
	// Hosts that the placement group rules out are set aside, and return to the heap for the next boot.
	var aside []*candidate
	defer func() {
		for _, h := range aside {
			heap.Push(f, h)
		}
	}()

	order := f.partitions()
	for {
		f.addCandidates(len(aside))
		if len(f.candidates) == 0 {
			// No host suits the preferred partition, so try the other partitions on the hosts that were set aside.
			i, partition := f.findOtherPartition(aside, order)
			if i < 0 {
				return false
			}
			h := aside[i]
			aside = slices.Delete(aside, i, i+1)
			f.placeOn(h, partition)
			return true
		}

		h := heap.Pop(f).(*candidate)
		switch {
		case f.whyUnfit(h.Host) != "": // this request's earlier boots have made the host unsuitable
			if !h.used {
				f.unusedCandidates--
			}
		case f.group != nil && !f.group.allows(h.Host, order[0]):
			aside = append(aside, h)
		default:
			f.placeOn(h, order[0])
			return true
		}
	}
}

// findOtherPartition tries the partitions in order, except the first. It returns the first partition that one of the
// hosts can take, with that host's index. The index is -1 if there is none.
func (f *zoneAttempt) findOtherPartition(hosts []*candidate, order []int) (index, partition int) {
	for _, partition := range order[1:] {
		if i := slices.IndexFunc(hosts, func(h *candidate) bool { return f.group.allows(h.Host, partition) }); i >= 0 {
			return i, partition
		}
	}
	return -1, 0
}

// addCandidates adds hosts to the heap until it has enough unused hosts to choose from. aside is the number of
// candidates that the caller has temporarily removed from the heap.
func (f *zoneAttempt) addCandidates(aside int) {
	wanted := 1 // without an index, the hosts arrive in exact order, so one is enough
	if f.indexed {
		wanted = f.candidateCount()
	}

	for f.unusedCandidates-aside < wanted {
		if f.indexed && f.examined >= searchLimit && len(f.assignments) >= f.request.Min {
			return
		}

		found, ok := f.nextHost()
		if !ok {
			return
		}
		f.examined++
		if f.avoidRacks[found.Rack] {
			continue
		}

		h := &found
		known := f.updatedHosts[h.ID]
		if known != nil {
			h = known
		}

		why := f.whyUnfit(h)
		if f.indexed {
			f.explanation.Hosts, f.explanation.Partial = f.explanation.Hosts+1, true
			if why != "" {
				f.explanation.reject(why)
			} else {
				f.explanation.Fit++
			}
		}

		if why == "" {
			f.updatedHosts[h.ID] = h
			// A host with boots in reserved slots may no longer be the best, so another candidate is needed for
			// comparison.
			used := known != nil && !f.indexed
			if !used {
				f.unusedCandidates++
			}
			heap.Push(f, &candidate{h, used})
		}
	}
}

// placeOn places the next boot on a candidate that was removed from the heap, and returns the candidate to the heap.
func (f *zoneAttempt) placeOn(h *candidate, partition int) {
	why := fmt.Sprintf("%s: %d of %d MiB and %d of %d vCPUs were in use; ", f.explanation.Strategy, h.UsedMemoryMiB, f.MemoryMiB(h.Host), h.UsedVCPUs, f.VCPUs(h.Host))
	if !h.used {
		h.used = true
		f.unusedCandidates--
	}

	pin := f.allocateCores(h.Host)
	if pin != nil {
		why = fmt.Sprintf("%s: dedicated CPUs %v of NUMA node %d; ", f.explanation.Strategy, pin.VCPUs, pin.Node)
	}

	f.recordAssignment(h.Host, Assignment{Host: h.ID, Partition: partition, Pinning: pin, Why: why}, true)
	heap.Push(f, h)
}

// recordAssignment adds a boot to the result and to its host's usage. takesRoom is false for a boot in a reserved slot,
// whose vCPUs and memory are already counted.
func (f *zoneAttempt) recordAssignment(h *Host, s Assignment, takesRoom bool) {
	f.assignments = append(f.assignments, s)

	h.Boots++
	h.placed++
	if f.locksMemory(h) {
		h.LockedMiB += f.request.MemoryMiB
	}
	if h.LaunchHealth == OnTrial {
		h.LaunchHealth = Failing // no more boots until the result of this trial is known
	}

	h.GrowthMiB, h.Pools, _ = f.poolsAfterBoot(h)
	if takesRoom {
		h.UsedVCPUs += f.request.VCPUs
		h.UsedMemoryMiB += f.request.MemoryMiB
	} else {
		h.ReservedSlots--
	}

	if f.request.Tenancy == Dedicated {
		h.Owner = f.request.Account
	}
	if f.group != nil {
		f.group.add(Member{Host: h.ID, Rack: h.Rack, Zone: h.Zone, Partition: s.Partition, Boots: 1})
	}
}
