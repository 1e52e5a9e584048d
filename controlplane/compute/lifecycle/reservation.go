package lifecycle

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// AddSlots adds slots to a capacity reservation, one for each host ID in the list on, in which an ID may repeat. A slot
// is the reserved capacity for one instance on one host. The caller must have run the scheduler for the slots in this
// transaction, so that the capacity is still free.
func AddSlots(tx *store.Tx, id string, on ...string) error {
	if len(on) == 0 {
		return nil
	}
	row := *store.CapacityReservations.Get(tx, id)
	row.Slots = row.CloneSlots()
	for _, host := range on {
		row.Slots[host]++
		if err := addReservedUsage(tx, &row, host, 1); err != nil {
			return err
		}
	}
	return store.CapacityReservations.Put(tx, &row)
}

// DropSlots releases up to n free slots of a capacity reservation, and returns the number released. Slots on hosts that
// accept no guests are released first, so that the remaining slots are usable.
func DropSlots(tx *store.Tx, id string, n int) (dropped int, err error) {
	row := *store.CapacityReservations.Get(tx, id)
	row.Slots = row.CloneSlots()
	for _, host := range slotHosts(tx, &row) {
		for ; row.Slots[host] > 0 && dropped < n; dropped++ {
			if err := addReservedUsage(tx, &row, host, -1); err != nil {
				return dropped, err
			}
			row.Slots[host]--
			if row.Slots[host] == 0 {
				delete(row.Slots, host)
			}
		}
	}
	return dropped, store.CapacityReservations.Put(tx, &row)
}

// slotHosts returns the hosts that have slots of a reservation. Hosts that accept no guests come first.
func slotHosts(r store.Reader, row *model.CapacityReservation) []string {
	hosts := slices.Sorted(maps.Keys(row.Slots))
	slices.SortStableFunc(hosts, func(a, b string) int { return availabilityRank(r, a) - availabilityRank(r, b) })
	return hosts
}

// availabilityRank returns 1 for a host that accepts new guests, and otherwise 0.
func availabilityRank(r store.Reader, host string) int {
	if h := store.Hosts.Get(r, host); h == nil || !h.Up || h.Cordoned || h.Draining {
		return 0
	}
	return 1
}

// addReservedUsage counts n more slots of a reservation in a host's used capacity. A negative n frees slots.
func addReservedUsage(tx *store.Tx, r *model.CapacityReservation, host string, n int) error {
	u := usage(tx, host)
	u.Reserved += n
	u.ReservedVCPUs += n * r.VCPUs
	u.ReservedMemoryMiB += n * r.MemoryMiB
	if r.Tenancy == "dedicated" {
		u.Dedicated += n
		u.Owner = r.Account
	}
	if n < 0 && store.Hosts.Get(tx, host) == nil && u.Boots <= 0 && u.Reserved <= 0 {
		return store.HostUsage.Delete(tx, host)
	}
	return putUsage(tx, u)
}

// takeSlot consumes a slot of a reservation for a guest on a host. If that host has no slot, it consumes a slot on
// another host. The guest already has its own capacity, so the reservation needs one slot fewer in either case.
func takeSlot(tx *store.Tx, id, host string) error {
	old := store.CapacityReservations.Get(tx, id)
	if old == nil || old.State != model.ReservationActive || old.Available() == 0 {
		return fmt.Errorf("capacity reservation %s has no free slot", id)
	}

	row := *old
	row.Slots = row.CloneSlots()
	if row.Slots[host] == 0 {
		host = slotHosts(tx, &row)[0]
	}
	row.Slots[host]--
	if row.Slots[host] == 0 {
		delete(row.Slots, host)
	}

	row.Used++
	if err := addReservedUsage(tx, &row, host, -1); err != nil {
		return err
	}
	return store.CapacityReservations.Put(tx, &row)
}

// returnSlot returns the capacity of a guest that has ended to its reservation as a free slot.
func returnSlot(tx *store.Tx, id, host string) error {
	old := store.CapacityReservations.Get(tx, id)
	if old == nil {
		return nil
	}

	row := *old
	row.Used--
	if row.State == model.ReservationActive && row.Used+row.Available() < row.Total && store.Hosts.Get(tx, host) != nil {
		row.Slots = row.CloneSlots()
		row.Slots[host]++
		if err := addReservedUsage(tx, &row, host, 1); err != nil {
			return err
		}
	}
	return store.CapacityReservations.Put(tx, &row)
}

// EndReservation ends a capacity reservation and releases its free slots. Its instances continue to run outside the
// reservation.
func EndReservation(tx *store.Tx, id, state string) error {
	if _, err := DropSlots(tx, id, store.CapacityReservations.Get(tx, id).Available()); err != nil {
		return err
	}
	row := *store.CapacityReservations.Get(tx, id)
	row.State, row.Ended, row.Slots = state, tx.Now(), nil
	return store.CapacityReservations.Put(tx, &row)
}

// ReservationDue returns the time at which ReconcileReservation next has work to do if no row changes. The time may be
// in the past. Zero means never. A reservation that lacks slots is always due.
func ReservationDue(r store.Reader, id string, now time.Time) time.Time {
	row := store.CapacityReservations.Get(r, id)
	switch {
	case row == nil:
		return time.Time{}
	case row.State != model.ReservationActive:
		return row.Ended.Add(ReservationVisibleFor)
	case missingSlots(r, row) > 0:
		return now
	}
	return row.End
}

// ReservationVisibleFor is how long an ended capacity reservation stays visible.
const ReservationVisibleFor = time.Hour

// missingSlots returns how many slots of a reservation are missing or are on hosts that accept no guests.
func missingSlots(r store.Reader, row *model.CapacityReservation) int {
	n := row.Total - row.Used
	for host, slots := range row.Slots {
		if availabilityRank(r, host) > 0 {
			n -= slots
		}
	}
	return n
}

// ReconcileReservation expires a capacity reservation at its end time, and deletes an ended reservation after
// ReservationVisibleFor. It also looks for capacity to replace slots that were lost with their hosts.
func ReconcileReservation(tx *store.Tx, policy scheduler.Policy, id string) error {
	row := store.CapacityReservations.Get(tx, id)
	switch {
	case row == nil:
		return nil
	case row.State != model.ReservationActive:
		if row.Used > 0 || tx.Now().Before(row.Ended.Add(ReservationVisibleFor)) {
			return nil
		}
		return store.CapacityReservations.Delete(tx, id)
	case !row.End.IsZero() && !tx.Now().Before(row.End):
		return EndReservation(tx, id, model.ReservationExpired)
	}

	n := missingSlots(tx, row)
	if n <= 0 {
		return nil
	}

	place, _ := scheduler.Place(View(tx, row.Region, policy), SlotRequest(row, 1, n))
	if lost := n - (row.Total - row.Used - row.Available()); lost > 0 && len(place.Assignments) > 0 {
		if _, err := DropSlots(tx, id, min(lost, len(place.Assignments))); err != nil {
			return err
		}
	}
	return AddSlots(tx, id, HostsOf(place)...)
}

// SlotRequest returns a scheduler request for slots of a capacity reservation.
func SlotRequest(row *model.CapacityReservation, least, most int) scheduler.Request {
	r := scheduler.Request{Account: row.Account, Zones: []string{row.Zone}, Arch: row.Arch, Accel: row.Accel, VCPUs: row.VCPUs, MemoryMiB: row.MemoryMiB, Min: least, Max: most}
	if row.Tenancy == "dedicated" {
		r.Tenancy = scheduler.Dedicated
	}
	return r
}

// HostsOf returns the host of each assignment in a placement.
func HostsOf(p scheduler.Placement) []string {
	out := make([]string, 0, len(p.Assignments))
	for _, s := range p.Assignments {
		out = append(out, s.Host)
	}
	return out
}
