package lifecycle

import (
	"math"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Spot instances run in the room that others leave, and give it back after a notice.

// SpotNotice is how long a guest knows of its interruption beforehand.
const SpotNotice = 2 * time.Minute

// Why a Spot instance is interrupted, as its request's status code ends.
const SpotNoCapacity, SpotByPrice = "no-capacity", "by-price"

// amount is vCPUs and memory.
type amount struct{ vcpus, mib int }

func (a amount) plus(b *model.Boot, times int) amount {
	return amount{a.vcpus + times*b.VCPUs, a.mib + times*b.MemoryMiB}
}

// of returns the share of another amount that it is, by what is scarcer.
func (a amount) of(all amount) float64 {
	return max(float64(a.vcpus)/float64(max(all.vcpus, 1)), float64(a.mib)/float64(max(all.mib, 1)))
}

// Room is how full some hosts are.
type Room struct {
	all      amount
	used     amount // without Spot guests that are on their way out
	onDemand amount
	Lent     []*model.Boot // Spot guests that stay
}

func (z *Room) add(r store.Reader, policy scheduler.Policy, row *model.Host) {
	h := toHost(row, new(usage(r, row.ID)))
	z.all = amount{z.all.vcpus + policy.VCPUs(&h), z.all.mib + policy.MemoryMiB(&h)}
	held := &model.Boot{VCPUs: h.UsedVCPUs, MemoryMiB: h.UsedMemoryMiB}
	z.used, z.onDemand = z.used.plus(held, 1), z.onDemand.plus(held, 1)
	for b := range store.Boots.By(r, "spot", row.ID) {
		if z.onDemand = z.onDemand.plus(b, -1); leaving(r, b) {
			z.used = z.used.plus(b, -1)
		} else {
			z.Lent = append(z.Lent, b)
		}
	}
}

func leaving(r store.Reader, b *model.Boot) bool {
	i := store.Instances.Get(r, b.Instance)
	return i == nil || !i.Spot.Ends.IsZero() || i.Effective() != model.WantRunning
}

// RoomIn returns that of a zone's hosts that take instances.
func RoomIn(r store.Reader, policy scheduler.Policy, region, zone string) *Room {
	z := new(Room)
	for h := range store.Hosts.By(r, "zone", store.Key(region, zone)) {
		if h.Up && !h.Cordoned && !h.Draining {
			z.add(r, policy, h)
		}
	}
	return z
}

// Takes returns how many more Spot instances of a size may start. They leave twice the reserve free: without that gap
// each launch on demand would end one, and the next would start as soon as it is gone.
func (z *Room) Takes(policy scheduler.Policy, size Size) int {
	percent := 100 - 2*policy.SpotReserve
	return max(0, min((z.all.vcpus*percent/100-z.used.vcpus)/max(size.VCPUs, 1), (z.all.mib*percent/100-z.used.mib)/max(size.MemoryMiB, 1)))
}

// Price is that of Spot instances as a share of the price on demand. It says how likely an interruption is.
func (z *Room) Price() float64 { return 0.2 + 0.8*math.Pow(min(z.onDemand.of(z.all), 1), 3) }

// Over returns the Spot guests that have to go for some percent to be free. The youngest are taken, and of those the ones
// spared that turn out not to be needed because a larger one goes too.
func (z *Room) Over(free float64) (out []*model.Boot) {
	used := z.used
	fits := func(a amount) bool { return a.of(z.all) <= 1-free/100 }
	slices.SortStableFunc(z.Lent, func(a, b *model.Boot) int { return b.Created.Compare(a.Created) })
	taken := 0
	for ; taken < len(z.Lent) && !fits(used); taken++ {
		used = used.plus(z.Lent[taken], -1)
	}
	for _, b := range slices.Backward(z.Lent[:taken]) {
		if fits(used.plus(b, 1)) {
			used = used.plus(b, 1)
		} else {
			out = append(out, b)
		}
	}
	return out
}

// Warn tells a Spot instance that an interruption is likely.
func Warn(tx *store.Tx, instance string) error {
	i := *store.Instances.Get(tx, instance)
	if !i.Spot.AtRisk.IsZero() {
		return nil
	}
	i.Spot.AtRisk = tx.Now()
	return store.Instances.Put(tx, &i)
}

// GiveNotice tells it when it will be interrupted.
func GiveNotice(tx *store.Tx, instance, why string) error {
	i := *store.Instances.Get(tx, instance)
	if !i.Spot.Ends.IsZero() {
		return nil
	}
	i.Spot.Ends, i.Spot.Why = tx.Now().Add(SpotNotice), why
	return errorsOf(store.Instances.Put(tx, &i), Warn(tx, instance))
}

// Interrupt stops or terminates it.
func Interrupt(tx *store.Tx, i *model.Instance) error {
	to, why := model.WantTerminated, model.ReasonFor("Server.SpotInstanceTermination", "Spot instance termination")
	if i.Spot.Action == "stop" {
		to, why = model.WantStopped, model.ReasonFor("Server.SpotInstanceShutdown", "Spot instance shutdown")
	}
	return EndBecause(tx, i, to, why)
}

// PlaceOverSpot places boots on demand that found too little room, as if no Spot guest ran. It takes the room that is free first.
// Each of them then needs Reclaim.
func PlaceOverSpot(r store.Reader, region string, policy scheduler.Policy, request scheduler.Request) scheduler.Placement {
	if !store.SpotRequests.Has(r, "region", region) || request.Cores.Count > 0 { // Spot guests hold no dedicated cores
		return scheduler.Placement{}
	}
	free := scheduler.List(slices.Collect(View(r, region, policy).Hosts.All()))
	lent := slices.Clone(free)
	for n := range lent {
		for b := range store.Boots.By(r, "spot", lent[n].ID) {
			lent[n].UsedVCPUs, lent[n].UsedMemoryMiB = lent[n].UsedVCPUs-b.VCPUs, lent[n].UsedMemoryMiB-b.MemoryMiB
		}
	}
	request.Max = request.Min
	all, _ := scheduler.Place(scheduler.View{Hosts: lent, Policy: policy}, request)
	if len(all.Assignments) < 2 || request.Group != nil || len(request.Slots) > 0 { // those tie the boots to each other
		return all
	}
	request.Zones, request.Min = []string{all.Zone}, 1
	some, _ := scheduler.Place(scheduler.View{Hosts: free, Policy: policy}, request)
	rest := all.Assignments
	for _, s := range some.Assignments { // each takes the place of one on its own host if it can, so that no host gets more than either answer gave it
		if n := slices.IndexFunc(rest, func(o scheduler.Assignment) bool { return o.Host == s.Host }); n >= 0 {
			rest = slices.Delete(rest, n, n+1)
		}
	}
	return scheduler.Placement{Zone: all.Zone, Assignments: append(some.Assignments, rest...)[:request.Max]}
}

// Reclaim gives notice to as many Spot guests as an instance's new boot needs gone from its host, and has the boot wait for them.
func Reclaim(tx *store.Tx, policy scheduler.Policy, i *model.Instance) error {
	if !store.SpotRequests.Has(tx, "region", i.Region) || i.CPUClass == model.CPUDedicated {
		return nil
	}
	b, z := *Boot(tx, i), new(Room)
	z.add(tx, policy, store.Hosts.Get(tx, b.Host))
	if u := usage(tx, b.Host); (amount{u.VCPUs + u.ReservedVCPUs, u.MemoryMiB + u.ReservedMemoryMiB}).of(z.all) <= 1 {
		return nil
	}
	for _, guest := range z.Over(0) {
		if err := GiveNotice(tx, guest.Instance, SpotNoCapacity); err != nil {
			return err
		}
	}
	b.AwaitsRoom, b.Placement = true, b.Placement+"; waiting for Spot instances to be interrupted"
	return store.Boots.Put(tx, &b)
}

// roomHeld reports whether a Spot guest is still there that had to leave when a boot was placed.
func roomHeld(r store.Reader, b *model.Boot) bool {
	for o := range store.Boots.By(r, "spot", b.Host) {
		if i := store.Instances.Get(r, o.Instance); i != nil && leaving(r, o) && !i.Spot.Ends.After(b.Created.Add(SpotNotice)) {
			return true
		}
	}
	return false
}
