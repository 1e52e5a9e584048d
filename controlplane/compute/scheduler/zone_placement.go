package scheduler

import (
	"container/heap"
	"fmt"
	"iter"
	"slices"
)

// placeInZone places as many boots in a zone as fit, up to Request.Max.
func (p *placer) fill(z *zone) []Assignment {
	if p.group == nil || p.group.Strategy != Cluster || len(p.group.domains) > 0 {
		return p.try(z, nil)
	}

	// A new cluster placement group must fit in one rack, so look for the rack that takes the most boots.
	var best []Assignment
	tried := map[string]bool{}
	for range maxRacks {
		assignments := p.try(z, tried)
		if len(assignments) > len(best) {
			best = assignments
		}
		if len(assignments) == 0 || len(assignments) == p.r.Max {
			break
		}
		h, _ := p.Get(assignments[0].Host)
		tried[h.Rack] = true
	}
	return best
}

// zoneAttempt holds the state of one attempt to place a request's boots in a zone.
type filling struct {
	*placer
	zone        string
	group       *members            // a copy that includes this attempt's boots
	slots       []Slot              // a copy, with the slots that are still unused
	hand        []*inHand           // a heap, with the best host first
	held        map[string]*Host    // by ID; their usage includes this attempt's boots
	next        func() (Host, bool) // returns the zone's next host
	fresh       int                 // the number of candidates without a boot of this request
	seen        int                 // the number of hosts that nextHost has returned
	assignments []Assignment
	avoid       map[string]bool // the racks that earlier attempts have tried
}

// candidate is a host that may get the next boot.
type inHand struct {
	*Host
	used bool // the host already has a boot of this request
}

// Len, Less, Swap, Push and Pop implement heap.Interface.
func (f *filling) Len() int           { return len(f.hand) }
func (f *filling) Less(i, j int) bool { return f.better(f.hand[i].Host, f.hand[j].Host) < 0 }
func (f *filling) Swap(i, j int)      { f.hand[i], f.hand[j] = f.hand[j], f.hand[i] }
func (f *filling) Push(x any)         { f.hand = append(f.hand, x.(*inHand)) }

// Pop implements heap.Interface.
func (f *filling) Pop() any {
	last := f.hand[len(f.hand)-1]
	f.hand = f.hand[:len(f.hand)-1]
	return last
}

// attempt places boots in a zone one at a time, outside the racks in avoid. It uses reserved slots before other
// capacity.
func (p *placer) try(z *zone, avoid map[string]bool) []Assignment {
	f := &filling{placer: p, zone: z.name, slots: slices.Clone(p.r.Slots), held: map[string]*Host{}, avoid: avoid}
	if p.group != nil {
		f.group = p.group.clone()
	}

	next, stop := iter.Pull(z.hosts)
	defer stop()
	f.next = next

	for len(f.assignments) < p.r.Max && (f.reserved() || (!p.r.SlotsOnly && f.room())) {
		continue
	}
	return f.assignments
}

// placeInSlot places the next boot in a slot of a capacity reservation, and reports whether a slot was suitable.
func (f *filling) reserved() bool {
	for i := range f.slots {
		s := &f.slots[i]
		if s.Count == 0 {
			continue
		}
		h, ok := f.host(s.Host)
		if !ok || h.Zone != f.zone || f.avoid[h.Rack] || f.misplaced(h) != "" || f.fullDisk(h) || f.lockedShort(h, true) {
			s.Count = 0
			continue
		}

		for _, partition := range f.partitions() {
			if f.group == nil || f.group.takes(h, partition) {
				s.Count--
				f.put(h, Assignment{Host: h.ID, Partition: partition, Reservation: s.Reservation, Why: "a slot in " + s.Reservation + "; "}, false)
				return true
			}
		}
	}
	return false
}

// host returns a host whose usage includes the boots placed so far.
func (f *filling) host(id string) (*Host, bool) {
	if h := f.held[id]; h != nil {
		return h, true
	}
	h, ok := f.Get(id)
	if ok {
		f.held[id] = &h
	}
	return &h, ok
}

// partitions returns the placement group's partitions for the next boot, best first. It returns only 0 if there are no
// partitions.
func (f *filling) partitions() []int {
	if f.group == nil {
		return []int{0}
	}
	return f.group.order(f.zone)
}

// placeOnBestHost places the next boot on the best host with free capacity, and reports whether there was such a host.
func (f *filling) room() bool {
	// Hosts that the placement group rules out are set aside, and return to the heap for the next boot.
	var aside []*inHand
	defer func() {
		for _, h := range aside {
			heap.Push(f, h)
		}
	}()

	order := f.partitions()
	for {
		f.pull(len(aside))
		if len(f.hand) == 0 {
			// No host suits the preferred partition, so try the other partitions on the hosts that were set aside.
			i, partition := f.other(aside, order)
			if i < 0 {
				return false
			}
			h := aside[i]
			aside = slices.Delete(aside, i, i+1)
			f.take(h, partition)
			return true
		}

		h := heap.Pop(f).(*inHand)
		switch {
		case f.unfit(h.Host) != "": // this request's earlier boots have made the host unsuitable
			if !h.used {
				f.fresh--
			}
		case f.group != nil && !f.group.takes(h.Host, order[0]):
			aside = append(aside, h)
		default:
			f.take(h, order[0])
			return true
		}
	}
}

// findOtherPartition tries the partitions in order, except the first. It returns the first partition that one of the
// hosts can take, with that host's index. The index is -1 if there is none.
func (f *filling) other(hosts []*inHand, order []int) (index, partition int) {
	for _, partition := range order[1:] {
		if i := slices.IndexFunc(hosts, func(h *inHand) bool { return f.group.takes(h.Host, partition) }); i >= 0 {
			return i, partition
		}
	}
	return -1, 0
}

// addCandidates adds hosts to the heap until it has enough unused hosts to choose from. aside is the number of
// candidates that the caller has temporarily removed from the heap.
func (f *filling) pull(aside int) {
	wanted := 1 // without an index, the hosts arrive in exact order, so one is enough
	if f.indexed {
		wanted = f.choices()
	}

	for f.fresh-aside < wanted {
		if f.indexed && f.seen >= enough && len(f.assignments) >= f.r.Min {
			return
		}

		found, ok := f.next()
		if !ok {
			return
		}
		f.seen++
		if f.avoid[found.Rack] {
			continue
		}

		h := &found
		known := f.held[h.ID]
		if known != nil {
			h = known
		}

		why := f.unfit(h)
		if f.indexed {
			f.e.Hosts, f.e.Some = f.e.Hosts+1, true
			if why != "" {
				f.e.reject(why)
			} else {
				f.e.Fit++
			}
		}

		if why == "" {
			f.held[h.ID] = h
			// A host with boots in reserved slots may no longer be the best, so another candidate is needed for
			// comparison.
			used := known != nil && !f.indexed
			if !used {
				f.fresh++
			}
			heap.Push(f, &inHand{h, used})
		}
	}
}

// placeOn places the next boot on a candidate that was removed from the heap, and returns the candidate to the heap.
func (f *filling) take(h *inHand, partition int) {
	why := fmt.Sprintf("%s: %d of %d MiB and %d of %d vCPUs were in use; ", f.e.Strategy, h.UsedMemoryMiB, f.MemoryMiB(h.Host), h.UsedVCPUs, f.VCPUs(h.Host))
	if !h.used {
		h.used = true
		f.fresh--
	}

	pin := f.pin(h.Host)
	if pin != nil {
		why = fmt.Sprintf("%s: dedicated CPUs %v of NUMA node %d; ", f.e.Strategy, pin.VCPUs, pin.Node)
	}

	f.put(h.Host, Assignment{Host: h.ID, Partition: partition, Pinning: pin, Why: why}, true)
	heap.Push(f, h)
}

// recordAssignment adds a boot to the result and to its host's usage. takesRoom is false for a boot in a reserved slot,
// whose vCPUs and memory are already counted.
func (f *filling) put(h *Host, s Assignment, takesRoom bool) {
	f.assignments = append(f.assignments, s)

	h.Boots++
	h.placed++
	if f.locksMemory(h) {
		h.LockedMiB += f.r.MemoryMiB
	}
	if h.Trust == OnTrial {
		h.Trust = Failing // no more boots until the result of this trial is known
	}

	h.GrowthMiB, h.Pools, _ = f.afterBoot(h)
	if takesRoom {
		h.UsedVCPUs += f.r.VCPUs
		h.UsedMemoryMiB += f.r.MemoryMiB
	} else {
		h.Reserved--
	}

	if f.r.Tenancy == Dedicated {
		h.Owner = f.r.Account
	}
	if f.group != nil {
		f.group.add(Member{Host: h.ID, Rack: h.Rack, Zone: h.Zone, Partition: s.Partition, Boots: 1})
	}
}
