package lifecycle

import (
	"math"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Spot instances run cheaply on spare capacity. When ordinary (On-Demand) instances need that capacity, Spot instances
// get a notice, and are then interrupted: stopped or terminated. A guest is the virtual machine of an instance, and a
// model.Boot is one run of a guest on a host.

// SpotNoticePeriod is the time between a Spot instance's interruption notice and its interruption.
const SpotNoticePeriod = 2 * time.Minute

// The reasons for a Spot interruption: the capacity is needed, or the Spot price has exceeded the user's maximum. Each
// is the suffix of the Spot request's status code.
const SpotNoCapacity, SpotByPrice = "no-capacity", "by-price"

// amount is a quantity of vCPUs and memory.
type amount struct{ vcpus, mib int }

// plus returns a with the vCPUs and memory of the guest b added the given number of times; -1 subtracts them.
func (a amount) plus(b *model.Boot, times int) amount {
	return amount{a.vcpus + times*b.VCPUs, a.mib + times*b.MemoryMiB}
}

// fractionOf returns the share of all that a uses: its share of the vCPUs or of the memory, whichever is larger.
func (a amount) fractionOf(all amount) float64 {
	return max(float64(a.vcpus)/float64(max(all.vcpus, 1)), float64(a.mib)/float64(max(all.mib, 1)))
}

// SpotCapacity is the capacity and the usage of a set of hosts.
type SpotCapacity struct {
	total     amount        // the capacity of all the hosts
	used      amount        // the usage, without Spot guests that are being interrupted or stopped
	onDemand  amount        // the usage by all guests other than Spot guests
	SpotBoots []*model.Boot // the Spot guests that are not being interrupted or stopped
}

// add adds a host's capacity and usage.
func (z *SpotCapacity) add(r store.Reader, policy scheduler.Policy, row *model.Host) {
	h := toHost(row, new(usage(r, row.ID)))
	z.total = amount{z.total.vcpus + policy.VCPUs(&h), z.total.mib + policy.MemoryMiB(&h)}
	held := &model.Boot{VCPUs: h.UsedVCPUs, MemoryMiB: h.UsedMemoryMiB}
	z.used, z.onDemand = z.used.plus(held, 1), z.onDemand.plus(held, 1)
	for b := range store.BootsBySpot.All(r, row.ID) {
		z.onDemand = z.onDemand.plus(b, -1)
		if isSpotEnding(r, b) {
			z.used = z.used.plus(b, -1)
		} else {
			z.SpotBoots = append(z.SpotBoots, b)
		}
	}
}

// isSpotEnding reports whether a Spot guest has an interruption notice, or is being stopped or terminated.
func isSpotEnding(r store.Reader, b *model.Boot) bool {
	i := store.Instances.Get(r, b.Instance)
	return i == nil || !i.Spot.Ends.IsZero() || i.Effective() != model.WantRunning
}

// SpotCapacityIn returns the capacity and the usage of a zone's hosts that accept instances.
func SpotCapacityIn(r store.Reader, policy scheduler.Policy, region, zone string) *SpotCapacity {
	z := new(SpotCapacity)
	for h := range store.HostsByZone.All(r, store.Key(region, zone)) {
		if h.Up && !h.Cordoned && !h.Draining {
			z.add(r, policy, h)
			z.ignoreSelfTest(r, h.ID)
		}
	}
	return z
}

// Headroom returns how many more Spot instances of a size may start. policy.SpotReserve is the percentage of capacity
// that is kept free for On-Demand launches, by interrupting Spot instances. New Spot instances must leave twice that
// much free. Without this margin, each On-Demand launch would interrupt a Spot instance, only for another to start in
// its place.
func (z *SpotCapacity) Headroom(policy scheduler.Policy, size Size) int {
	percent := 100 - 2*policy.SpotReserve
	return max(0, min((z.total.vcpus*percent/100-z.used.vcpus)/max(size.VCPUs, 1), (z.total.mib*percent/100-z.used.mib)/max(size.MemoryMiB, 1)))
}

// Price returns the Spot price as a fraction of the On-Demand price. It rises from 0.2 to 1 as On-Demand instances fill
// the hosts, so it indicates how likely an interruption is.
func (z *SpotCapacity) Price() float64 {
	return 0.2 + 0.8*math.Pow(min(z.onDemand.fractionOf(z.total), 1), 3)
}

// ToInterrupt returns the Spot guests to interrupt so that the given percentage of the capacity is free. It selects the
// youngest guests, and then spares each guest whose capacity is not needed because a larger guest was also selected.
func (z *SpotCapacity) ToInterrupt(free float64) (out []*model.Boot) {
	used := z.used
	fits := func(a amount) bool { return a.fractionOf(z.total) <= 1-free/100 }

	slices.SortStableFunc(z.SpotBoots, func(a, b *model.Boot) int { return b.Created.Compare(a.Created) })
	taken := 0
	for ; taken < len(z.SpotBoots) && !fits(used); taken++ {
		used = used.plus(z.SpotBoots[taken], -1)
	}

	for _, b := range slices.Backward(z.SpotBoots[:taken]) {
		if fits(used.plus(b, 1)) {
			used = used.plus(b, 1)
		} else {
			out = append(out, b)
		}
	}
	return out
}

// MarkAtRisk tells a Spot instance that an interruption is likely. EC2 calls this a rebalance recommendation.
func MarkAtRisk(tx *store.Tx, instance string) error {
	i := *store.Instances.Get(tx, instance)
	if !i.Spot.AtRisk.IsZero() {
		return nil
	}
	i.Spot.AtRisk = tx.Now()
	return store.Instances.Put(tx, &i)
}

// GiveNotice schedules the interruption of a Spot instance for the reason why, unless one is already scheduled.
func GiveNotice(tx *store.Tx, instance, why string) error {
	i := *store.Instances.Get(tx, instance)
	if !i.Spot.Ends.IsZero() {
		return nil
	}
	i.Spot.Ends, i.Spot.Why = tx.Now().Add(SpotNoticePeriod), why
	return firstError(store.Instances.Put(tx, &i), MarkAtRisk(tx, instance))
}

// Interrupt stops or terminates a Spot instance, whichever its owner chose at launch.
func Interrupt(tx *store.Tx, i *model.Instance) error {
	to, why := model.WantTerminated, model.ReasonFor("Server.SpotInstanceTermination", "Spot instance termination")
	if i.Spot.Action == "stop" {
		to, why = model.WantStopped, model.ReasonFor("Server.SpotInstanceShutdown", "Spot instance shutdown")
	}
	return EndWithReason(tx, i, to, why)
}

// PlaceOverSpot chooses hosts for On-Demand guests that did not fit into the free capacity, by counting the capacity of
// Spot guests as free too. It still uses capacity that is really free first. The caller must then call Reclaim for each
// instance, to interrupt the Spot guests that are in its way.
func PlaceOverSpot(r store.Reader, region string, policy scheduler.Policy, request scheduler.Request) scheduler.Placement {
	// A request for dedicated cores gains nothing: Spot guests have none.
	if !store.SpotRequestsByRegion.Has(r, region) || request.Cores.Count > 0 {
		return scheduler.Placement{}
	}
	if TestedHost(r, request.Account) != "" {
		return scheduler.Placement{}
	}

	// free has the hosts as they are, and lent has the same hosts without their Spot guests.
	free := scheduler.List(slices.Collect(View(r, region, policy).Hosts.All()))
	lent := slices.Clone(free)
	for n := range lent {
		for b := range store.BootsBySpot.All(r, lent[n].ID) {
			lent[n].UsedVCPUs, lent[n].UsedMemoryMiB = lent[n].UsedVCPUs-b.VCPUs, lent[n].UsedMemoryMiB-b.MemoryMiB
		}
	}

	request.Max = request.Min
	all, _ := scheduler.Place(scheduler.View{Hosts: lent, Policy: policy}, request)
	// Keep this placement if it is for a single guest, or if a placement group or a capacity reservation ties the
	// guests to each other: mixing it with a second placement could break their rules.
	if len(all.Assignments) < 2 || request.Group != nil || len(request.Slots) > 0 {
		return all
	}

	request.Zones, request.Min = []string{all.Zone}, 1
	some, _ := scheduler.Place(scheduler.View{Hosts: free, Policy: policy}, request)
	rest := all.Assignments

	// Combine the two placements. Each assignment to free capacity replaces an assignment on the same host if possible,
	// so that no host gets more guests than either placement gave it.
	for _, s := range some.Assignments {
		if n := slices.IndexFunc(rest, func(o scheduler.Assignment) bool { return o.Host == s.Host }); n >= 0 {
			rest = slices.Delete(rest, n, n+1)
		}
	}
	return scheduler.Placement{Zone: all.Zone, Assignments: append(some.Assignments, rest...)[:request.Max]}
}

// Reclaim gives an interruption notice to enough Spot guests to free capacity for a new instance on its host. The
// instance's start waits until those guests have ended.
func Reclaim(tx *store.Tx, policy scheduler.Policy, i *model.Instance) error {
	if !store.SpotRequestsByRegion.Has(tx, i.Region) || i.CPUClass == model.CPUDedicated {
		return nil
	}

	b, z := *Boot(tx, i), new(SpotCapacity)
	z.add(tx, policy, store.Hosts.Get(tx, b.Host))
	if u := usage(tx, b.Host); (amount{u.VCPUs + u.ReservedVCPUs, u.MemoryMiB + u.ReservedMemoryMiB}).fractionOf(z.total) <= 1 {
		return nil
	}

	for _, guest := range z.ToInterrupt(0) {
		if err := GiveNotice(tx, guest.Instance, SpotNoCapacity); err != nil {
			return err
		}
	}
	b.AwaitsRoom, b.Placement = true, b.Placement+"; waiting for Spot instances to be interrupted"
	return store.Boots.Put(tx, &b)
}

// awaitsSpotInterruption reports whether the new guest b must still wait for the end of the Spot guests that are being
// interrupted to make room for it.
func awaitsSpotInterruption(r store.Reader, b *model.Boot) bool {
	for o := range store.BootsBySpot.All(r, b.Host) {
		if i := store.Instances.Get(r, o.Instance); i != nil && isSpotEnding(r, o) && !i.Spot.Ends.After(b.Created.Add(SpotNoticePeriod)) {
			return true
		}
	}
	return false
}
