package lifecycle

import (
	"iter"
	"reflect"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// few is how many hosts a region may have for the scheduler to look at each: up to
// there that is as fast as the index, and the explanation names them all.
const few = 64

// View returns what the scheduler decides on: the hosts of a region, with what they
// have left.
func View(r store.Reader, region string, policy scheduler.Policy) scheduler.View {
	many := store.Hosts.Count(r, "zone", store.Key(region, "")) > few
	return scheduler.View{Hosts: &hosts{r: r, region: region, many: many}, Policy: policy}
}

// hosts is scheduler.Hosts over the store.
type hosts struct {
	r      store.Reader
	region string
	many   bool
}

func (s *hosts) rows() iter.Seq[*model.Host] {
	return store.Hosts.Prefix(s.r, "zone", store.Key(s.region, ""))
}

// Get implements scheduler.Hosts.
func (s *hosts) Get(id string) (scheduler.Host, bool) {
	h := store.Hosts.Get(s.r, id)
	if h == nil || h.Region != s.region {
		return scheduler.Host{}, false
	}
	u := usage(s.r, id)
	return s.toHost(h, &u), true
}

// All implements scheduler.Hosts. The order is that of zones and ids.
func (s *hosts) All() iter.Seq[scheduler.Host] {
	return func(yield func(scheduler.Host) bool) {
		for h := range s.rows() {
			if u := usage(s.r, h.ID); !yield(s.toHost(h, &u)) {
				return
			}
		}
	}
}

// Ordered implements scheduler.Hosts.
func (s *hosts) Ordered(x scheduler.Index) (iter.Seq[scheduler.Host], bool) {
	if !s.many {
		return nil, false
	}
	index, from := "spread", 0
	if x.Strategy == scheduler.Pack {
		index, from = "pack", x.MemoryMiB
	}
	pool := ""
	if x.Pool.Class != "" {
		index, pool, from = index+"-devices", store.PoolKey(x.Pool), store.CoarseMiB(from)
	}
	prefix, start := pool+store.Key(s.region, x.Zone, x.Arch, x.Owner, ""), pool+store.RoomKey(s.region, x.Zone, x.Arch, x.Owner, from)
	return func(yield func(scheduler.Host) bool) {
		for u := range store.HostUsage.Range(s.r, index, prefix, start) {
			if h := store.Hosts.Get(s.r, u.ID); h != nil && !yield(s.toHost(h, u)) {
				return
			}
		}
	}, true
}

// toHost is a host as the scheduler knows it.
func (s *hosts) toHost(h *model.Host, u *model.HostUsage) scheduler.Host {
	out := toHost(h, u)
	out.Trust = trustIn(s.r, h)
	if h.HasCPUModels() {
		out.Processor = &h.Processor
	}
	return out
}

func toHost(h *model.Host, u *model.HostUsage) scheduler.Host {
	return scheduler.Host{
		ID: h.ID, Zone: h.Zone, Rack: h.Rack, Arch: h.Arch, Accel: h.Accel, Up: h.Up, Closed: h.Cordoned || h.Draining,
		VCPUs: h.VCPUs, MemoryMiB: h.MemoryMiB, VCPURatio: h.VCPURatio, MemoryPercent: h.MemoryPercent,
		Devices: u.Devices, LockedMiB: u.LockedMiB,
		UsedVCPUs: u.VCPUs + u.ReservedVCPUs, UsedMemoryMiB: u.MemoryMiB + u.ReservedMemoryMiB, Boots: u.Boots, Reserved: u.Reserved,
		Owner: u.Owner, Allocated: u.AllocatedTo, Unready: h.Unready != "" || misplaced(h) || !h.RunsGuests(), DiskMiB: h.DiskMiB, FreeMiB: h.FreeMiB, GrowthMiB: h.GrowthMiB,
		Firmware: h.Firmware, LANs: h.LANs.Usable, Features: h.Features, Disks: h.Disks, CPU: h.CPU,
	}
}

func usage(r store.Reader, host string) model.HostUsage {
	if u := store.HostUsage.Get(r, host); u != nil {
		return *u
	}
	return model.HostUsage{ID: host}
}

// Size is what a boot takes of its host, and how much of the network it may have.
type Size struct {
	VCPUs, MemoryMiB int
	Network          model.NetworkSize
}

// change writes what is held of a host, and where the index has it.
func change(tx *store.Tx, u model.HostUsage) error {
	if u.Dedicated == 0 {
		u.Owner = ""
	}
	r := &u.Room
	r.LeftMiB = r.MemoryMiB - u.MemoryMiB - u.ReservedMemoryMiB
	r.Load = scheduler.Load(u.VCPUs+u.ReservedVCPUs, r.VCPUs, u.MemoryMiB+u.ReservedMemoryMiB, r.MemoryMiB)
	return store.HostUsage.Put(tx, &u)
}

// Indexed reports whether the index of hosts has a host as it is.
func Indexed(r store.Reader, policy scheduler.Policy, id string) bool {
	u := usage(r, id)
	return u.Room == roomOf(r, policy, &u)
}

// Index brings the index of hosts up to date with a host's row.
func Index(tx *store.Tx, policy scheduler.Policy, id string) error {
	u := usage(tx, id)
	room := roomOf(tx, policy, &u)
	switch {
	case u.Room == room:
		return nil
	case store.Hosts.Get(tx, id) == nil && reflect.DeepEqual(u, model.HostUsage{ID: id, Room: u.Room}):
		return store.HostUsage.Delete(tx, id)
	}
	u.Room = room
	return change(tx, u)
}

func roomOf(r store.Reader, policy scheduler.Policy, u *model.HostUsage) model.Room {
	row := store.Hosts.Get(r, u.ID)
	if row == nil {
		return model.Room{}
	}
	h := toHost(row, u)
	out := model.Room{
		Region: row.Region, Zone: row.Zone, Arch: row.Arch, Open: h.Up && !h.Closed && h.Allocated == "" && !h.Unready && (h.DiskMiB == 0 || policy.DiskMiB(&h) > h.GrowthMiB),
		VCPUs: policy.VCPUs(&h), MemoryMiB: policy.MemoryMiB(&h),
	}
	out.LeftMiB = out.MemoryMiB - h.UsedMemoryMiB
	out.Load = scheduler.Load(h.UsedVCPUs, out.VCPUs, h.UsedMemoryMiB, out.MemoryMiB)
	return out
}

// Allocate makes a host the Dedicated Host of an id, for an account; without an id it
// is everybody's again.
func Allocate(tx *store.Tx, host, id, account string) error {
	if store.Hosts.Get(tx, host) == nil {
		return nil // it is gone
	}
	u := usage(tx, host)
	u.Allocation, u.AllocatedTo = id, account
	if id != "" {
		u.Room.Open = false // from now on; the control loop opens it again
	}
	return change(tx, u)
}

// ReleasedShown is how long a Dedicated Host that was released is shown.
const ReleasedShown = time.Hour

// ForgetReleased deletes the Dedicated Hosts that were released long ago.
func ForgetReleased(tx *store.Tx) error {
	for d := range store.DedicatedHosts.List(tx) {
		if !d.Released.IsZero() && tx.Now().Sub(d.Released) >= ReleasedShown {
			if err := store.DedicatedHosts.Delete(tx, d.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

// hold takes what a boot needs: its host's capacity, or a slot of its reservation, and
// its place in the placement group.
func hold(tx *store.Tx, b *model.Boot) error {
	if b.Reservation != "" {
		if err := takeSlot(tx, b.Reservation, b.Host); err != nil {
			return err
		}
	}
	u := usage(tx, b.Host)
	u.Boots++
	vcpus, memory := b.Shared()
	u.VCPUs += vcpus
	u.MemoryMiB += memory
	if b.Dedicated {
		u.Dedicated++
		u.Owner = b.Account
	}
	if err := holdDevices(tx, b, &u); err != nil {
		return err
	}
	if err := errorsOf(change(tx, u), tryOut(tx, b)); err != nil {
		return err
	}
	return joinGroup(tx, b, 1)
}

// letGoOf gives back what a boot held.
func letGoOf(tx *store.Tx, b *model.Boot) error {
	u := usage(tx, b.Host)
	u.Boots--
	vcpus, memory := b.Shared()
	u.VCPUs -= vcpus
	u.MemoryMiB -= memory
	if b.LocksMemory() { // the devices themselves wait for the host: see freeDevices
		u.LockedMiB -= memory
	}
	if b.Dedicated {
		u.Dedicated--
	}
	if u.Boots <= 0 && store.Hosts.Get(tx, b.Host) == nil {
		if err := store.HostUsage.Delete(tx, b.Host); err != nil {
			return err
		}
	} else if err := change(tx, u); err != nil {
		return err
	}
	if err := joinGroup(tx, b, -1); err != nil || b.Reservation == "" {
		return err
	}
	return giveSlot(tx, b.Reservation, b.Host)
}

// joinGroup counts a boot in its placement group.
func joinGroup(tx *store.Tx, b *model.Boot, n int) error {
	if b.Group == "" {
		return nil
	}
	row := model.GroupHost{ID: model.GroupHostID(b.Group, b.Host), Group: b.Group, Host: b.Host, Partition: b.Partition}
	if old := store.GroupHosts.Get(tx, row.ID); old != nil {
		row = *old
	}
	if row.Boots += n; row.Boots <= 0 {
		return store.GroupHosts.Delete(tx, row.ID)
	}
	return store.GroupHosts.Put(tx, &row)
}

// GroupOf returns a placement group as the scheduler knows it, whatever the partition.
func GroupOf(r store.Reader, g *model.PlacementGroup) *scheduler.Group {
	out := &scheduler.Group{Strategy: scheduler.Cluster, Partitions: g.Partitions, Members: members(r, g.ID)}
	switch {
	case g.Strategy == "partition":
		out.Strategy = scheduler.Partition
	case g.Strategy == "spread" && g.SpreadLevel == "host":
		out.Strategy = scheduler.SpreadHost
	case g.Strategy == "spread":
		out.Strategy = scheduler.SpreadRack
	}
	return out
}

// members returns where the boots of a placement group are.
func members(r store.Reader, group string) []scheduler.Member {
	var out []scheduler.Member
	for g := range store.GroupHosts.By(r, "group", group) {
		m := scheduler.Member{Host: g.Host, Partition: g.Partition, Boots: g.Boots}
		if h := store.Hosts.Get(r, g.Host); h != nil {
			m.Rack, m.Zone = h.Rack, h.Zone
		}
		out = append(out, m)
	}
	return out
}
