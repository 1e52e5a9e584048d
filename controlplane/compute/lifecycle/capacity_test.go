package lifecycle

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// fleet is a store with hosts of two zones, indexed.
func fleet(t fataler, n int, policy scheduler.Policy) *store.Memory {
	db := store.NewMemory()
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		for i := range n {
			h := &model.Host{
				ID: fmt.Sprintf("host-%04d", i), Name: fmt.Sprint(i), Region: "r", Zone: []string{"ra", "rb"}[i%2], Rack: fmt.Sprint("rack-", i%5),
				Arch: "x86_64", Up: true, VCPUs: 4 + i%3*4, MemoryMiB: 4096 + i%4*2048,
			}
			if err := store.Hosts.Put(tx, h); err != nil {
				return err
			}
			if err := UpdateIndex(tx, policy, h.ID); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatalf("%v", err)
	}
	return db
}

// TestIndexIsWhatHostsAre changes hosts and their boots at random. After the changed hosts are reindexed, the index has
// exactly the hosts with free capacity, each once and in order. Boots never reserve more than a host offers.
func TestIndexIsWhatHostsAre(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		policy := scheduler.Policy{VCPURatio: 2, Strategy: rapid.SampledFrom([]scheduler.Strategy{scheduler.Spread, scheduler.Pack}).Draw(t, "strategy")}
		db := fleet(t, maxHostsToScan+6, policy)
		update := func(fn func(*store.Tx) error) {
			if err := db.Update(context.Background(), store.Meta{}, fn); err != nil {
				t.Fatalf("%v", err)
			}
		}
		for n := range rapid.IntRange(1, 25).Draw(t, "steps") {
			size := Size{VCPUs: rapid.SampledFrom([]int{1, 2, 8}).Draw(t, "vcpus"), MemoryMiB: rapid.SampledFrom([]int{512, 2048, 7000}).Draw(t, "mib")}
			switch rapid.IntRange(0, 3).Draw(t, "op") {
			case 0: // an operator
				id := fmt.Sprintf("host-%04d", rapid.IntRange(0, maxHostsToScan+5).Draw(t, "host"))
				update(func(tx *store.Tx) error {
					h := *store.Hosts.Get(tx, id)
					h.Cordoned = !h.Cordoned
					if err := store.Hosts.Put(tx, &h); err != nil {
						return err
					}
					return UpdateIndex(tx, policy, id)
				})
			case 1: // the end of a boot
				update(func(tx *store.Tx) error {
					for b := range store.Boots.List(tx) {
						if err := releaseUsage(tx, b); err != nil {
							return err
						}
						return store.Boots.Delete(tx, b.ID)
					}
					return nil
				})
			default:
				update(func(tx *store.Tx) error {
					p, _ := scheduler.Place(View(tx, "r", policy), scheduler.Request{Zones: []string{"ra", "rb"}, Arch: "x86_64", VCPUs: size.VCPUs, MemoryMiB: size.MemoryMiB, Min: 1, Max: 5})
					for k, s := range p.Assignments {
						if err := BeginIn(tx, &model.Instance{ID: fmt.Sprint("i-", n, "-", k), Epoch: 1}, size, s); err != nil {
							return err
						}
					}
					return nil
				})
			}
			checkIndex(t, db.Stale(), policy)
		}
	})
}

func checkIndex(t *rapid.T, v store.View, policy scheduler.Policy) {
	all := View(v, "r", policy)
	for _, zone := range []string{"ra", "rb"} {
		for _, s := range []scheduler.Strategy{scheduler.Spread, scheduler.Pack} {
			hosts, ok := all.Hosts.Ordered(scheduler.IndexQuery{Zone: zone, Arch: "x86_64", Strategy: s, MemoryMiB: 512})
			if !ok {
				t.Fatalf("no index of %d hosts", maxHostsToScan+6)
			}
			last, seen := -1, map[string]bool{}
			for h := range hosts {
				figure := scheduler.Load(h.UsedVCPUs, policy.VCPUs(&h), h.UsedMemoryMiB, policy.MemoryMiB(&h))
				if s == scheduler.Pack {
					figure = policy.MemoryMiB(&h) - h.UsedMemoryMiB
				}
				if figure < last || seen[h.ID] || h.Zone != zone || h.Cordoned {
					t.Fatalf("%s by %s: %+v after %d", zone, s, h, last)
				}
				last, seen[h.ID] = figure, true
			}
			for h := range all.Hosts.All() {
				left := policy.MemoryMiB(&h) - h.UsedMemoryMiB
				if left < 0 || h.UsedVCPUs > policy.VCPUs(&h) {
					t.Fatalf("over capacity: %+v", h)
				}
				// A host without free memory can be in the index for spreading, and is skipped.
				if want := h.Zone == zone && !h.Cordoned && left >= 512 && h.UsedVCPUs < policy.VCPUs(&h); want && !seen[h.ID] {
					t.Fatalf("%s by %s lacks %+v", zone, s, h)
				}
			}
		}
	}
}

// TestARefusalCountsAllHosts also covers clouds that are large enough to use the index.
func TestARefusalCountsAllHosts(t *testing.T) {
	for n, want := range map[int]string{
		maxHostsToScan:     "0 of 64 hosts have capacity: 32 in other zones, 32 with insufficient memory",
		maxHostsToScan + 1: "0 of 65 hosts have capacity: 32 in other zones, 33 with insufficient memory",
		1500:               "0 of 1500 hosts have capacity: 750 in other zones, 750 with insufficient memory",
	} {
		v := View(fleet(t, n, scheduler.Policy{}).Stale(), "r", scheduler.Policy{})
		_, e := scheduler.Place(v, scheduler.Request{Zones: []string{"ra"}, Arch: "x86_64", VCPUs: 1, MemoryMiB: 1 << 20, Min: 1, Max: 1})
		if e.String() != want {
			t.Errorf("%d hosts: %s; want %s", n, e, want)
		}
	}
}

// TestSlots: reserved capacity is usable only by eligible instances, is returned after use, and moves when its host
// closes.
func TestSlots(t *testing.T) {
	policy := scheduler.Policy{}
	db := fleet(t, 4, policy) // 4, 6, 8, 10 GiB
	ctx := context.Background()
	update := func(fn func(*store.Tx) error) {
		t.Helper()
		require.NoError(t, db.Update(ctx, store.Meta{}, fn))
	}
	row := func() *model.CapacityReservation { return store.CapacityReservations.Get(db.Stale(), "cr-1") }
	total := func() (n int) {
		for u := range store.HostUsage.List(db.Stale()) {
			n += u.ReservedMemoryMiB
		}
		return n
	}
	update(func(tx *store.Tx) error {
		r := &model.CapacityReservation{ID: "cr-1", Owned: model.Owned{Account: "a", Region: "r"}, Zone: "ra", Arch: "x86_64", VCPUs: 2, MemoryMiB: 1024, Total: 3, State: model.ReservationActive, Created: tx.Now()}
		if err := store.CapacityReservations.Put(tx, r); err != nil {
			return err
		}
		return ReconcileReservation(tx, policy, "cr-1")
	})
	if row().Available() != 3 || total() != 3*1024 {
		t.Fatalf("%+v holds %d MiB", row(), total())
	}
	host := slices.Sorted(func(yield func(string) bool) {
		for h := range row().Slots {
			if !yield(h) {
				return
			}
		}
	})[0]
	i := &model.Instance{ID: "i-1", Epoch: 1}
	update(func(tx *store.Tx) error {
		return BeginIn(tx, i, Size{VCPUs: 2, MemoryMiB: 1024}, scheduler.Assignment{Host: host, Reservation: "cr-1"})
	})
	if r := row(); r.Used != 1 || r.Available() != 2 || total() != 2*1024 {
		t.Fatalf("with one instance: %+v holds %d MiB", r, total())
	}
	// The host closes: its free slots go elsewhere, the instance stays.
	update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, host)
		h.Draining = true
		if err := store.Hosts.Put(tx, &h); err != nil {
			return err
		}
		return ReconcileReservation(tx, policy, "cr-1")
	})
	if r := row(); r.Slots[host] != 0 || r.Available() != 2 || r.Used != 1 || total() != 2*1024 {
		t.Fatalf("after the host closed: %+v holds %d MiB", r, total())
	}
	update(func(tx *store.Tx) error { return releaseUsage(tx, store.Boots.Get(tx, "i-1/1")) })
	if r := row(); r.Used != 0 || r.Available() != 3 || total() != 3*1024 {
		t.Fatalf("without instances: %+v holds %d MiB", r, total())
	}
	update(func(tx *store.Tx) error { return EndReservation(tx, "cr-1", model.ReservationExpired) })
	if r := row(); r.State != model.ReservationExpired || r.Available() != 0 || total() != 0 {
		t.Fatalf("ended: %+v holds %d MiB", r, total())
	}
}

// A loop adds new hosts to the index, up to two seconds after they have registered.
func TestHostsTakeGuestsBeforeTheyAreIndexed(t *testing.T) {
	const hosts = maxHostsToScan + 6
	db := fleet(t, 2, scheduler.Policy{})
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		for n := range hosts {
			h := &model.Host{ID: fmt.Sprint("new-", n), Region: "r", Zone: "ra", Arch: "x86_64", Up: true, VCPUs: 4, MemoryMiB: 4096}
			if err := store.Hosts.Put(tx, h); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	request := scheduler.Request{Zones: []string{"ra"}, Arch: "x86_64", VCPUs: 1, MemoryMiB: 2048, Min: hosts, Max: hosts}
	if p, why := scheduler.Place(View(db.Stale(), "r", scheduler.Policy{}), request); len(p.Assignments) != hosts {
		t.Errorf("the launch was refused: %s", why)
	}
}
