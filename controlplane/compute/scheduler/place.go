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
	indexCandidates = 8    // unused hosts from an index that are compared for each boot
	searchLimit     = 2048 // hosts examined before the search stops, if Request.Min boots are placed
	maxRacks        = 16   // racks tried for a cluster placement group
)

// Place chooses hosts in one zone for the boots of a request. It places r.Max boots if it can, and otherwise as many as
// fit in the zone with the most capacity. It places none if that is fewer than r.Min.
//
// Among the zones with enough capacity, it prefers zones with reserved slots, and then the zone with the least loaded
// host, so that instances spread over the zones. The same view and request always give the same result.
func Place(v View, r Request) (Placement, Explanation) {
	p := newPlacer(v, r)
	placement, why := p.place()
	if len(placement.Assignments) > 0 || !p.indexed {
		return placement, why
	}

	// The index lacks the hosts that have become usable in the last few seconds, so only the hosts' rows can justify a refusal.
	// They also explain it, whereas the index leaves out most unsuitable hosts.
	p = newPlacer(v, r)
	p.mustScan = true
	return p.place()
}

func newPlacer(v View, r Request) *placer {
	p := &placer{Hosts: v.Hosts, Policy: v.Policy, request: &r, explanation: Explanation{Wanted: r.Min, Strategy: cmp.Or(v.Policy.Strategy, Spread)}}
	p.prepareDedicatedCores()
	if r.Group != nil {
		p.group = r.Group.usage()
	}
	return p
}

func (p *placer) place() (Placement, Explanation) {
	r := p.request
	best := Placement{}
	for _, z := range p.candidateZones() {
		assigned := p.placeInZone(z)
		if len(assigned) > len(best.Assignments) {
			best = Placement{Zone: z.name, Assignments: assigned}
		}
		if len(assigned) == r.Max {
			break
		}
	}

	p.explanation.Placeable = len(best.Assignments)
	if p.explanation.Placeable < r.Min || p.explanation.Placeable == 0 {
		return Placement{}, p.explanation
	}

	summary := p.explanation.String()
	for i := range best.Assignments {
		best.Assignments[i].Why += summary
	}
	return best, p.explanation
}

// placer holds the state of one call of Place.
type placer struct {
	Hosts
	Policy
	request      *Request
	group        *groupUsage // nil without a placement group
	hugePagesMiB int         // the memory of each boot of a request with Cores
	indexed      bool        // the hosts come from an index, which may be slightly out of date
	mustScan     bool        // the index must not be used
	explanation  Explanation
}

// zone is an availability zone in which the boots may be placed.
type zone struct {
	name        string
	slots       int            // how many of the boots fit in capacity reservations
	hosts       iter.Seq[Host] // best first; each host must still be checked
	leastLoaded *Host          // nil if the zone has no such host
}

// candidateZones returns the zones to try, best first. It orders them by their reserved slots, and then by their least
// loaded host.
func (p *placer) candidateZones() []*zone {
	var out []*zone
	if !p.useIndex() {
		out = p.scanAllHosts()
	} else {
		for _, name := range p.request.Zones {
			out = append(out, &zone{name: name, hosts: p.hostsFromIndex(name, p.explanation.Strategy)})
		}
	}

	// Count each zone's reserved slots. A zone whose other capacity is full can still have slots.
	for _, s := range p.request.Slots {
		h, ok := p.Get(s.Host)
		if !ok || p.whyIneligible(&h) != "" {
			continue
		}
		i := slices.IndexFunc(out, func(z *zone) bool { return z.name == h.Zone })
		if i < 0 {
			i = len(out)
			out = append(out, &zone{name: h.Zone, hosts: func(func(Host) bool) {}})
		}
		out[i].slots = min(p.request.Max, out[i].slots+s.Count)
	}

	if len(out) > 1 && p.indexed {
		for _, z := range out {
			p.findLeastLoaded(z)
		}
	}

	slices.SortStableFunc(out, func(a, b *zone) int {
		return cmp.Or(cmp.Compare(b.slots, a.slots), p.compareLoad(a.leastLoaded, b.leastLoaded), cmp.Compare(a.name, b.name))
	})
	return out
}

// useIndex reports whether the request's hosts can be looked up in an index, and records that in p.indexed. A request
// for dedicated cores cannot use the index, which leaves out hosts that have free cores but no shared capacity.
func (p *placer) useIndex() bool {
	if !p.mustScan && p.request.Hosts == nil && len(p.request.Zones) > 0 && p.request.Cores.Count == 0 {
		_, p.indexed = p.Ordered(IndexQuery{Zone: p.request.Zones[0], Arch: p.request.Arch, Strategy: Spread})
	}
	return p.indexed
}

// hostsFromIndex yields the hosts of a zone from the index, best first.
func (p *placer) hostsFromIndex(zone string, s Strategy) iter.Seq[Host] {
	x := IndexQuery{Zone: zone, Arch: p.request.Arch, Strategy: s, MemoryMiB: p.request.MemoryMiB}
	if p.request.Tenancy == Shared {
		hosts, _ := p.queryIndex(x)
		return hosts
	}

	// The other tenancies need a host without other accounts' boots. Dedicated tenancy first tries the hosts that the
	// account already uses. Empty hosts follow. Spread lists them first, so the search ends at the first host that is
	// not empty.
	own := x
	own.Owner = p.request.Account
	x.Strategy = Spread
	return func(yield func(Host) bool) {
		if p.request.Tenancy == Dedicated {
			hosts, _ := p.queryIndex(own)
			for h := range hosts {
				if !yield(h) {
					return
				}
			}
		}

		hosts, _ := p.queryIndex(x)
		for h := range hosts {
			if !h.empty() && p.hasAccountDevice(&h) { // hosts with the account's own devices come first, so empty hosts may follow
				continue
			}
			if !h.empty() || !yield(h) {
				return
			}
		}
	}
}

// findLeastLoaded sets z.leastLoaded from the index.
func (p *placer) findLeastLoaded(z *zone) {
	hosts, _ := p.queryIndex(IndexQuery{Zone: z.name, Arch: p.request.Arch, Strategy: Spread})
	for h := range hosts {
		z.leastLoaded = &h
		return
	}
}

// scanAllHosts examines every allowed host without an index, and returns the zones that have a suitable host. It counts
// the unsuitable hosts by reason.
func (p *placer) scanAllHosts() []*zone {
	type found struct{ best, head Host }
	zones := map[string]*found{}
	p.explanation.NamedOnly = p.request.Hosts != nil

	for h := range p.allowedHosts() {
		p.explanation.Hosts++
		if why := p.whyUnfit(&h); why != "" {
			p.explanation.reject(why)
			continue
		}
		p.explanation.Fit++

		f := zones[h.Zone]
		if f == nil {
			zones[h.Zone] = &found{h, h}
			continue
		}
		if p.compareHosts(&h, &f.best) < 0 {
			f.best = h
		}
		if p.compareLoad(&h, &f.head) < 0 {
			f.head = h
		}
	}

	var out []*zone
	for _, name := range slices.Sorted(maps.Keys(zones)) {
		f := zones[name]
		out = append(out, &zone{name: name, hosts: p.sortedHosts(&f.best), leastLoaded: &f.head})
	}
	return out
}

// sortedHosts yields the suitable hosts of a zone, best first, given the best host. It finds and sorts the other hosts
// only on demand, because most requests need only one host.
func (p *placer) sortedHosts(first *Host) iter.Seq[Host] {
	return func(yield func(Host) bool) {
		if !yield(*first) {
			return
		}

		var rest []Host
		for h := range p.allowedHosts() {
			if h.Zone == first.Zone && h.ID != first.ID && p.whyUnfit(&h) == "" {
				rest = append(rest, h)
			}
		}
		slices.SortFunc(rest, func(a, b Host) int { return p.compareHosts(&a, &b) })
		for _, h := range rest {
			if !yield(h) {
				return
			}
		}
	}
}

// allowedHosts yields the hosts that the request names, or all hosts if it names none.
func (p *placer) allowedHosts() iter.Seq[Host] {
	if p.request.Hosts == nil {
		return p.All()
	}
	return func(yield func(Host) bool) {
		for _, id := range slices.Compact(slices.Sorted(slices.Values(p.request.Hosts))) {
			if h, ok := p.Get(id); ok && !yield(h) {
				return
			}
		}
	}
}

// whyIneligible returns the reason that a host cannot run the request's boots regardless of its free capacity, or "" if
// there is none.
func (p *placer) whyIneligible(h *Host) string {
	switch {
	case p.request.Hosts != nil && !slices.Contains(p.request.Hosts, h.ID):
		return hostNotAllowed
	case len(p.request.Zones) > 0 && !slices.Contains(p.request.Zones, h.Zone):
		return wrongZone
	case !h.Up:
		return hostDown
	case h.Cordoned:
		return hostCordoned
	case slices.Contains(p.request.Avoid, h.ID):
		return hostAvoided
	case h.Unready:
		return hostNotReady
	case h.LaunchHealth == Failing:
		return hostFailing
	case p.request.Arch != "" && h.Arch != p.request.Arch:
		return wrongArch
	case p.request.Accel != "" && h.Accel != p.request.Accel:
		return noAccel
	case !p.request.Processor.matches(h):
		return noProcessor
	case h.belowCPULevel(p.request.CPULevel):
		return noCPULevel
	case lacks(h.Firmware, p.request.Firmware):
		return noFirmware
	case lacks(h.LANs, p.request.LANs):
		return noLAN
	case p.lacksDevices(h):
		return noDevices
	case p.lacksNodes(h):
		return noDedicated
	case slices.Contains(p.request.Features, model.FeaturePeripherals) && !slices.Contains(h.Features, model.FeaturePeripherals):
		return noCDDrives
	case slices.Contains(p.request.Features, model.FeatureKeptHardware) && !slices.Contains(h.Features, model.FeatureKeptHardware):
		return noKeptHardware
	case slices.Contains(p.request.Features, model.FeatureAmazonFirmware) && !slices.Contains(h.Features, model.FeatureAmazonFirmware):
		return noKeptHardware
	case slices.Contains(p.request.Features, model.FeatureIPv6) && !slices.Contains(h.Features, model.FeatureIPv6):
		return noIPv6
	case lacks(h.Features, p.request.Features):
		return noFeature
	case p.request.Disks > 0 && h.MaxDisks <= p.request.Disks:
		return tooManyDisks
	case p.group != nil && !p.group.allowsAnyPartition(h):
		return excludedByGroup
	case h.MemoryPressure:
		return underMemoryPressure
	}
	return ""
}

// whyUnfit returns the reason that a host cannot take one more boot of the request, or "" if it can.
func (p *placer) whyUnfit(h *Host) string {
	if why := p.whyIneligible(h); why != "" {
		return why
	}

	switch t := p.request.Tenancy; {
	case t == OnDedicatedHost && h.AllocatedTo != p.request.Account, t != OnDedicatedHost && h.AllocatedTo != "":
		return allocatedHost
	case t == Shared && h.Owner != "", t == Dedicated && h.Owner != "" && h.Owner != p.request.Account:
		return dedicatedToOthers
	case t == WholeHost && !h.empty(), t == Dedicated && h.Owner == "" && !h.empty():
		return hostNotEmpty
	}
	return p.missingCapacity(h)
}

// missingCapacity returns the reason that a host has too little capacity for one more boot, or "" if it has enough.
func (p *placer) missingCapacity(h *Host) string {
	switch {
	case p.request.Cores.Count > 0:
		return p.missingDedicatedCapacity(h)
	// Overcommit lets many guests share the CPUs, but one guest may not have more vCPUs than its host has CPUs, because
	// its vCPUs would only wait for each other. Two vCPUs are always allowed.
	case p.request.VCPUs > max(h.VCPUs, 2):
		return noCPUs
	case p.MemoryMiB(h)-h.UsedMemoryMiB < p.request.MemoryMiB:
		return noMemory
	case p.lacksMemoryForLocking(h, false):
		return noMemory
	case p.VCPUs(h)-h.UsedVCPUs < p.request.VCPUs:
		return noVCPUs
	case p.lacksDiskSpace(h):
		return noDiskSpace
	}
	return ""
}

func (p *placer) load(h *Host) int {
	return Load(h.UsedVCPUs, p.VCPUs(h), h.UsedMemoryMiB, p.MemoryMiB(h))
}

func (p *placer) freeMemoryMiB(h *Host) int { return p.MemoryMiB(h) - h.UsedMemoryMiB }

// compareLoad is negative if a is less loaded than b, which is the order of Spread. A nil host sorts last.
func (p *placer) compareLoad(a, b *Host) int {
	if a == nil || b == nil {
		return cmp.Compare(boolInt(a == nil), boolInt(b == nil))
	}
	return cmp.Or(cmp.Compare(p.load(a), p.load(b)), cmp.Compare(a.Boots, b.Boots), cmp.Compare(p.freeMemoryMiB(b), p.freeMemoryMiB(a)), cmp.Compare(a.ID, b.ID))
}

func boolInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

// compareHosts is negative if a is a better choice than b. A dedicated-tenancy boot prefers the hosts that its account
// already uses, because each additional host becomes unavailable to all other accounts.
func (p *placer) compareHosts(a, b *Host) int {
	if p.request.Tenancy == Dedicated && (a.Owner == "") != (b.Owner == "") {
		return cmp.Compare(boolInt(a.Owner == ""), boolInt(b.Owner == ""))
	}
	if first := p.hasAccountDevice(a); first != p.hasAccountDevice(b) {
		return boolInt(!first) - boolInt(first)
	}
	if order := p.compareCores(a, b); order != 0 {
		return order
	}
	if p.explanation.Strategy == Pack {
		return cmp.Or(cmp.Compare(p.freeMemoryMiB(a), p.freeMemoryMiB(b)), cmp.Compare(a.ID, b.ID))
	}
	return p.compareLoad(a, b)
}
