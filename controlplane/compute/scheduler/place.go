package scheduler

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// These constants limit the work of a search. DESIGN.md explains why Place still refuses a request only if it does not
// fit.
const (
	ahead    = 8    // unused hosts from an index that are compared for each boot
	enough   = 2048 // hosts examined before the search stops, if Request.Min boots are placed
	samples  = 1000 // hosts examined to explain a refusal
	maxRacks = 16   // racks tried for a cluster placement group
)

// Place chooses hosts in one zone for the boots of a request. It places r.Max boots if it can, and otherwise as many as
// fit in the zone with the most capacity. It places none if that is fewer than r.Min.
//
// Among the zones with enough capacity, it prefers zones with reserved slots, and then the zone with the least loaded
// host, so that instances spread over the zones. The same view and request always give the same result.
func Place(v View, r Request) (Placement, Explanation) {
	p := &placer{Hosts: v.Hosts, Policy: v.Policy, r: &r, e: Explanation{Wanted: r.Min, Strategy: cmp.Or(v.Policy.Strategy, Spread)}}
	p.dedicate()
	if r.Group != nil {
		p.group = r.Group.members()
	}

	best := Placement{}
	for _, z := range p.zones() {
		assigned := p.fill(z)
		if len(assigned) > len(best.Assignments) {
			best = Placement{Zone: z.name, Assignments: assigned}
		}
		if len(assigned) == r.Max {
			break
		}
	}

	p.e.Room = len(best.Assignments)
	if p.e.Room < r.Min || p.e.Room == 0 {
		p.survey()
		return Placement{}, p.e
	}

	said := p.e.String()
	for i := range best.Assignments {
		best.Assignments[i].Why += said
	}
	return best, p.e
}

// placer holds the state of one call of Place.
type placer struct {
	Hosts
	Policy
	r       *Request
	group   *members // nil without a placement group
	hugeMiB int      // the memory of each boot of a request with Cores
	indexed bool     // the hosts come from an index, which may be slightly out of date
	e       Explanation
}

// zone is an availability zone in which the boots may be placed.
type zone struct {
	name  string
	slots int            // how many of the boots fit in capacity reservations
	hosts iter.Seq[Host] // best first; each host must still be checked
	head  *Host          // nil if the zone has no such host
}

// candidateZones returns the zones to try, best first. It orders them by their reserved slots, and then by their least
// loaded host.
func (p *placer) zones() []*zone {
	var out []*zone
	if !p.fromIndex() {
		out = p.fromAll()
	} else {
		for _, name := range p.r.Zones {
			out = append(out, &zone{name: name, hosts: p.ordered(name, p.e.Strategy)})
		}
	}

	// Count each zone's reserved slots. A zone whose other capacity is full can still have slots.
	for _, s := range p.r.Slots {
		h, ok := p.Get(s.Host)
		if !ok || p.misplaced(&h) != "" {
			continue
		}
		i := slices.IndexFunc(out, func(z *zone) bool { return z.name == h.Zone })
		if i < 0 {
			i = len(out)
			out = append(out, &zone{name: h.Zone, hosts: func(func(Host) bool) {}})
		}
		out[i].slots = min(p.r.Max, out[i].slots+s.Count)
	}

	if len(out) > 1 && p.indexed {
		for _, z := range out {
			p.findHead(z)
		}
	}

	slices.SortStableFunc(out, func(a, b *zone) int {
		return cmp.Or(cmp.Compare(b.slots, a.slots), p.emptier(a.head, b.head), cmp.Compare(a.name, b.name))
	})
	return out
}

// useIndex reports whether the request's hosts can be looked up in an index, and records that in p.indexed. A request
// for dedicated cores cannot use the index, which leaves out hosts that have free cores but no shared capacity.
func (p *placer) fromIndex() bool {
	if p.r.Hosts == nil && len(p.r.Zones) > 0 && p.r.Cores.Count == 0 {
		_, p.indexed = p.Ordered(Index{Zone: p.r.Zones[0], Arch: p.r.Arch, Strategy: Spread})
	}
	return p.indexed
}

// hostsFromIndex yields the hosts of a zone from the index, best first.
func (p *placer) ordered(zone string, s Strategy) iter.Seq[Host] {
	x := Index{Zone: zone, Arch: p.r.Arch, Strategy: s, MemoryMiB: p.r.MemoryMiB}
	if p.r.Tenancy == Shared {
		hosts, _ := p.fromPools(x)
		return hosts
	}

	// The other tenancies need a host without other accounts' boots. Dedicated tenancy first tries the hosts that the
	// account already uses. Empty hosts follow. Spread lists them first, so the search ends at the first host that is
	// not empty.
	own := x
	own.Owner = p.r.Account
	x.Strategy = Spread
	return func(yield func(Host) bool) {
		if p.r.Tenancy == Dedicated {
			hosts, _ := p.fromPools(own)
			for h := range hosts {
				if !yield(h) {
					return
				}
			}
		}

		hosts, _ := p.fromPools(x)
		for h := range hosts {
			if !h.empty() && p.reuses(&h) { // hosts with the account's own devices come first, so empty hosts may follow
				continue
			}
			if !h.empty() || !yield(h) {
				return
			}
		}
	}
}

// findLeastLoaded sets z.leastLoaded from the index.
func (p *placer) findHead(z *zone) {
	hosts, _ := p.fromPools(Index{Zone: z.name, Arch: p.r.Arch, Strategy: Spread})
	for h := range hosts {
		z.head = &h
		return
	}
}

// scanAllHosts examines every allowed host without an index, and returns the zones that have a suitable host. It counts
// the unsuitable hosts by reason.
func (p *placer) fromAll() []*zone {
	type found struct{ best, head Host }
	zones := map[string]*found{}
	p.e.Named = p.r.Hosts != nil

	for h := range p.source() {
		p.e.Hosts++
		if why := p.unfit(&h); why != "" {
			p.e.reject(why)
			continue
		}
		p.e.Fit++

		f := zones[h.Zone]
		if f == nil {
			zones[h.Zone] = &found{h, h}
			continue
		}
		if p.better(&h, &f.best) < 0 {
			f.best = h
		}
		if p.emptier(&h, &f.head) < 0 {
			f.head = h
		}
	}

	var out []*zone
	for _, name := range slices.Sorted(maps.Keys(zones)) {
		f := zones[name]
		out = append(out, &zone{name: name, hosts: p.sorted(&f.best), head: &f.head})
	}
	return out
}

// sortedHosts yields the suitable hosts of a zone, best first, given the best host. It finds and sorts the other hosts
// only on demand, because most requests need only one host.
func (p *placer) sorted(first *Host) iter.Seq[Host] {
	return func(yield func(Host) bool) {
		if !yield(*first) {
			return
		}

		var rest []Host
		for h := range p.source() {
			if h.Zone == first.Zone && h.ID != first.ID && p.unfit(&h) == "" {
				rest = append(rest, h)
			}
		}
		slices.SortFunc(rest, func(a, b Host) int { return p.better(&a, &b) })
		for _, h := range rest {
			if !yield(h) {
				return
			}
		}
	}
}

// allowedHosts yields the hosts that the request names, or all hosts if it names none.
func (p *placer) source() iter.Seq[Host] {
	if p.r.Hosts == nil {
		return p.All()
	}
	return func(yield func(Host) bool) {
		for _, id := range slices.Compact(slices.Sorted(slices.Values(p.r.Hosts))) {
			if h, ok := p.Get(id); ok && !yield(h) {
				return
			}
		}
	}
}

// explainRefusal examines a sample of all hosts to find out why a request was refused. That is needed after a search of
// an index, which leaves out most unsuitable hosts.
func (p *placer) survey() {
	if !p.indexed {
		return
	}

	room := p.e.Room
	p.e = Explanation{Wanted: p.r.Min, Strategy: p.e.Strategy, Room: room}
	for h := range p.All() {
		if p.e.Hosts == samples {
			p.e.Some = true
			break
		}
		p.e.Hosts++
		if why := p.unfit(&h); why != "" {
			p.e.reject(why)
		} else {
			p.e.Fit++
		}
	}
}

// whyIneligible returns the reason that a host cannot run the request's boots regardless of its free capacity, or "" if
// there is none.
func (p *placer) misplaced(h *Host) string {
	switch {
	case p.r.Hosts != nil && !slices.Contains(p.r.Hosts, h.ID):
		return noHost
	case len(p.r.Zones) > 0 && !slices.Contains(p.r.Zones, h.Zone):
		return noZone
	case !h.Up:
		return noUp
	case h.Closed:
		return noClosed
	case slices.Contains(p.r.Avoid, h.ID):
		return noAvoid
	case h.Unready:
		return noReady
	case h.Trust == Failing:
		return noTrust
	case p.r.Arch != "" && h.Arch != p.r.Arch:
		return noArch
	case p.r.Accel != "" && h.Accel != p.r.Accel:
		return noAccel
	case !p.r.Processor.matches(h):
		return noProcessor
	case h.below(p.r.CPULevel):
		return noCPULevel
	case lacks(h.Firmware, p.r.Firmware):
		return noFirmware
	case lacks(h.LANs, p.r.LANs):
		return noLAN
	case p.lacksDevices(h):
		return noDevices
	case p.lacksNodes(h):
		return noDedicated
	case slices.Contains(p.r.Features, model.FeaturePeripherals) && !slices.Contains(h.Features, model.FeaturePeripherals):
		return noCDDrives
	case slices.Contains(p.r.Features, model.FeatureKeptHardware) && !slices.Contains(h.Features, model.FeatureKeptHardware):
		return noKeptHardware
	case slices.Contains(p.r.Features, model.FeatureAmazonFirmware) && !slices.Contains(h.Features, model.FeatureAmazonFirmware):
		return noKeptHardware
	case slices.Contains(p.r.Features, model.FeatureIPv6) && !slices.Contains(h.Features, model.FeatureIPv6):
		return noIPv6
	case lacks(h.Features, p.r.Features):
		return noFeature
	case p.r.Disks > 0 && h.Disks <= p.r.Disks:
		return noDisks
	case p.group != nil && !p.group.may(h):
		return noGroup
	case h.MemoryPressure:
		return noPressure
	}
	return ""
}

// whyUnfit returns the reason that a host cannot take one more boot of the request, or "" if it can.
func (p *placer) unfit(h *Host) string {
	if why := p.misplaced(h); why != "" {
		return why
	}

	switch t := p.r.Tenancy; {
	case t == OnHost && h.Allocated != p.r.Account, t != OnHost && h.Allocated != "":
		return noAllocated
	case t == Shared && h.Owner != "", t == Dedicated && h.Owner != "" && h.Owner != p.r.Account:
		return noOwner
	case t == Whole && !h.empty(), t == Dedicated && h.Owner == "" && !h.empty():
		return noEmpty
	}
	return p.short(h)
}

// missingCapacity returns the reason that a host has too little capacity for one more boot, or "" if it has enough.
func (p *placer) short(h *Host) string {
	switch {
	case p.r.Cores.Count > 0:
		return p.shortOfCores(h)
	// Overcommit lets many guests share the CPUs, but one guest may not have more vCPUs than its host has CPUs, because
	// its vCPUs would only wait for each other. Two vCPUs are always allowed.
	case p.r.VCPUs > max(h.VCPUs, 2):
		return noCPUs
	case p.MemoryMiB(h)-h.UsedMemoryMiB < p.r.MemoryMiB:
		return noMemory
	case p.lockedShort(h, false):
		return noMemory
	case p.VCPUs(h)-h.UsedVCPUs < p.r.VCPUs:
		return noVCPUs
	case p.fullDisk(h):
		return noDisk
	}
	return ""
}

func (p *placer) load(h *Host) int {
	return Load(h.UsedVCPUs, p.VCPUs(h), h.UsedMemoryMiB, p.MemoryMiB(h))
}

func (p *placer) left(h *Host) int { return p.MemoryMiB(h) - h.UsedMemoryMiB }

// compareLoad is negative if a is less loaded than b, which is the order of Spread. A nil host sorts last.
func (p *placer) emptier(a, b *Host) int {
	if a == nil || b == nil {
		return cmp.Compare(boolInt(a == nil), boolInt(b == nil))
	}
	return cmp.Or(cmp.Compare(p.load(a), p.load(b)), cmp.Compare(a.Boots, b.Boots), cmp.Compare(p.left(b), p.left(a)), cmp.Compare(a.ID, b.ID))
}

func boolInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

// compareHosts is negative if a is a better choice than b. A dedicated-tenancy boot prefers the hosts that its account
// already uses, because each additional host becomes unavailable to all other accounts.
func (p *placer) better(a, b *Host) int {
	if p.r.Tenancy == Dedicated && (a.Owner == "") != (b.Owner == "") {
		return cmp.Compare(boolInt(a.Owner == ""), boolInt(b.Owner == ""))
	}
	if first := p.reuses(a); first != p.reuses(b) {
		return boolInt(!first) - boolInt(first)
	}
	if order := p.compareCores(a, b); order != 0 {
		return order
	}
	if p.e.Strategy == Pack {
		return cmp.Or(cmp.Compare(p.left(a), p.left(b)), cmp.Compare(a.ID, b.ID))
	}
	return p.emptier(a, b)
}
