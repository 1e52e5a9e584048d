package lifecycle

import (
	"iter"
	"reflect"
	"time"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// maxHostsToScan is the largest number of hosts in a region for which the scheduler examines every host. Larger regions
// use the scheduler's index, which keeps the hosts sorted by load and by free memory. Up to this number, a scan is as
// fast as the index, and the scheduler can explain its decision for every host.
const maxHostsToScan = 64

// View returns the scheduler's input: the hosts of a region and their remaining capacity.
func View(r store.Reader, region string, policy scheduler.Policy) scheduler.View {
	many := store.HostsByZone.Count(r, store.Key(region, "")) > maxHostsToScan
	return scheduler.View{Hosts: &storeHosts{r: r, region: region, useIndex: many}, Policy: policy}
}

// storeHosts gives the scheduler the hosts of one region, read from the cluster's database. It implements
// scheduler.Hosts.
type storeHosts struct {
	r        store.Reader
	region   string
	useIndex bool // the region has more than maxHostsToScan hosts
}

// rows yields the database rows of the region's hosts.
func (s *storeHosts) rows() iter.Seq[*model.Host] {
	return store.HostsByZone.Prefix(s.r, store.Key(s.region, ""))
}

// Get returns the host with the given ID, and whether it exists in the region.
func (s *storeHosts) Get(id string) (scheduler.Host, bool) {
	h := store.Hosts.Get(s.r, id)
	if h == nil || h.Region != s.region {
		return scheduler.Host{}, false
	}
	u := usage(s.r, id)
	return s.toHost(h, &u), true
}

// All yields the region's hosts, sorted by zone and then by ID.
func (s *storeHosts) All() iter.Seq[scheduler.Host] {
	return func(yield func(scheduler.Host) bool) {
		for h := range s.rows() {
			if u := usage(s.r, h.ID); !yield(s.toHost(h, &u)) {
				return
			}
		}
	}
}

// Ordered yields the hosts that match x from a database index, with the best candidates for x's placement strategy
// first. It returns false if the region is small enough for the scheduler to examine every host.
func (s *storeHosts) Ordered(x scheduler.IndexQuery) (iter.Seq[scheduler.Host], bool) {
	if !s.useIndex {
		return nil, false
	}

	index, byDevices, from := store.HostUsageBySpread, store.HostUsageBySpreadDevices, 0
	if x.Strategy == scheduler.Pack {
		index, byDevices, from = store.HostUsageByPack, store.HostUsageByPackDevices, x.MemoryMiB
	}
	pool := ""
	if x.Pool.Class != "" {
		index, pool, from = byDevices, store.PoolKey(x.Pool), store.CoarseMiB(from)
	}

	prefix, start := pool+store.Key(s.region, x.Zone, x.Arch, x.Owner, ""), pool+store.RoomKey(s.region, x.Zone, x.Arch, x.Owner, from)
	return func(yield func(scheduler.Host) bool) {
		for u := range index.Range(s.r, prefix, start) {
			if h := store.Hosts.Get(s.r, u.ID); h != nil && !yield(s.toHost(h, u)) {
				return
			}
		}
	}, true
}

// toHost converts a host to the scheduler's representation, including its recent launch failures and its processor.
func (s *storeHosts) toHost(h *model.Host, u *model.HostUsage) scheduler.Host {
	out := toHost(h, u)
	out.LaunchHealth = launchHealthOf(s.r, h)
	if h.HasCPUModels() {
		out.Processor = &h.Processor
	}
	return out
}

// toHost converts a host and its usage to the scheduler's representation, without launch failures or processor.
func toHost(h *model.Host, u *model.HostUsage) scheduler.Host {
	return scheduler.Host{
		ID: h.ID, Zone: h.Zone, Rack: h.Rack, Arch: h.Arch, Accel: h.Accel, Up: h.Up, Cordoned: h.Cordoned || h.Draining,
		VCPUs: h.VCPUs, MemoryMiB: max(h.MemoryMiB-h.CephMiB, 0), VCPURatio: h.VCPURatio, MemoryPercent: h.MemoryPercent,
		Devices: u.Devices, LockedMiB: u.LockedMiB,
		UsedVCPUs: u.VCPUs + u.ReservedVCPUs, UsedMemoryMiB: u.MemoryMiB + u.ReservedMemoryMiB, Boots: u.Boots, ReservedSlots: u.Reserved,
		Owner: u.Owner, AllocatedTo: u.AllocatedTo, Unready: h.Unready != "" || hasUnapprovedLocation(h) || !h.RunsGuests(), DiskMiB: h.DiskMiB, FreeMiB: h.FreeMiB, GrowthMiB: h.GrowthMiB,
		Pools: h.Pools, MemoryPressure: h.MemoryPressure != "",
		Firmware: h.Firmware, LANs: h.LANs.Usable, Features: h.Features, MaxDisks: h.Disks, CPU: h.CPU,
	}
}

// usage returns the resources in use on a host. They are zero if the host has no usage row.
func usage(r store.Reader, host string) model.HostUsage {
	if u := store.HostUsage.Get(r, host); u != nil {
		return *u
	}
	return model.HostUsage{ID: host}
}

// Size is the host capacity that an instance's guest reserves, and the guest's network limits.
type Size struct {
	VCPUs, MemoryMiB int
	Network          model.NetworkSize
}

// putUsage writes a host's usage. It first recomputes the host's free memory and load, by which the scheduler's index
// sorts the hosts.
func putUsage(tx *store.Tx, u model.HostUsage) error {
	if u.Dedicated == 0 {
		u.Owner = ""
	}
	r := &u.Room
	r.LeftMiB = r.MemoryMiB - u.MemoryMiB - u.ReservedMemoryMiB
	r.Load = scheduler.Load(u.VCPUs+u.ReservedVCPUs, r.VCPUs, u.MemoryMiB+u.ReservedMemoryMiB, r.MemoryMiB)
	return store.HostUsage.Put(tx, &u)
}

// IsIndexCurrent reports whether a host's entry in the scheduler's index is up to date.
func IsIndexCurrent(r store.Reader, policy scheduler.Policy, id string) bool {
	u := usage(r, id)
	return u.Room == indexEntryOf(r, policy, &u)
}

// UpdateIndex updates a host's entry in the scheduler's index from the host's row.
func UpdateIndex(tx *store.Tx, policy scheduler.Policy, id string) error {
	u := usage(tx, id)
	room := indexEntryOf(tx, policy, &u)
	switch {
	case u.Room == room:
		return nil
	case store.Hosts.Get(tx, id) == nil && reflect.DeepEqual(u, model.HostUsage{ID: id, Room: u.Room}):
		return store.HostUsage.Delete(tx, id)
	}
	u.Room = room
	return putUsage(tx, u)
}

// indexEntryOf computes a host's entry in the scheduler's index: its location, its capacity, and whether it accepts
// guests.
func indexEntryOf(r store.Reader, policy scheduler.Policy, u *model.HostUsage) model.Room {
	row := store.Hosts.Get(r, u.ID)
	if row == nil {
		return model.Room{}
	}

	h := toHost(row, u)
	out := model.Room{
		Region: row.Region, Zone: row.Zone, Arch: row.Arch,
		Open:  h.Up && !h.Cordoned && h.AllocatedTo == "" && !h.Unready && !h.MemoryPressure && policy.HasDiskRoom(&h),
		VCPUs: policy.VCPUs(&h), MemoryMiB: policy.MemoryMiB(&h),
	}
	out.LeftMiB = out.MemoryMiB - h.UsedMemoryMiB
	out.Load = scheduler.Load(h.UsedVCPUs, out.VCPUs, h.UsedMemoryMiB, out.MemoryMiB)
	return out
}

// Allocate reserves a whole host for one account, which EC2 calls a Dedicated Host. id is the Dedicated Host's ID. An
// empty id makes the host available to all accounts again.
func Allocate(tx *store.Tx, host, id, account string) error {
	if store.Hosts.Get(tx, host) == nil {
		return nil // the host was removed
	}
	u := usage(tx, host)
	u.Allocation, u.AllocatedTo = id, account
	if id != "" {
		// Stop placing other guests here at once; if the Dedicated Host is given up, UpdateIndex sets Open again.
		u.Room.Open = false
	}
	return putUsage(tx, u)
}

// ReleasedHostVisibleFor is how long the API still lists a Dedicated Host after its account has given it up.
const ReleasedHostVisibleFor = time.Hour

// ForgetReleased deletes the Dedicated Hosts that were released at least ReleasedHostVisibleFor ago.
func ForgetReleased(tx *store.Tx) error {
	for d := range store.DedicatedHosts.List(tx) {
		if !d.Released.IsZero() && tx.Now().Sub(d.Released) >= ReleasedHostVisibleFor {
			if err := store.DedicatedHosts.Delete(tx, d.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

// reserveResources reserves what a boot (one run of an instance's guest) needs on its host: vCPUs and memory, which may
// come from a capacity reservation, and passthrough devices. It also counts the boot in its placement group.
func reserveResources(tx *store.Tx, b *model.Boot) error {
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
	if err := firstError(putUsage(tx, u), recordTrialLaunch(tx, b)); err != nil {
		return err
	}
	return addGroupBoots(tx, b, 1)
}

// releaseUsage releases the resources that reserveResources reserved for a boot, except its devices.
func releaseUsage(tx *store.Tx, b *model.Boot) error {
	u := usage(tx, b.Host)
	u.Boots--
	vcpus, memory := b.Shared()
	u.VCPUs -= vcpus
	u.MemoryMiB -= memory
	if b.LocksMemory() { // a guest with a passthrough device has its memory locked in RAM; releaseDevices frees the devices later
		u.LockedMiB -= memory
	}
	if b.Dedicated {
		u.Dedicated--
	}

	if u.Boots <= 0 && store.Hosts.Get(tx, b.Host) == nil {
		if err := store.HostUsage.Delete(tx, b.Host); err != nil {
			return err
		}
	} else if err := putUsage(tx, u); err != nil {
		return err
	}

	if err := addGroupBoots(tx, b, -1); err != nil || b.Reservation == "" {
		return err
	}
	return returnSlot(tx, b.Reservation, b.Host)
}

// addGroupBoots adds n to the count of guests that b's placement group has on b's host. A placement group is a set of
// instances that the scheduler keeps together or apart.
func addGroupBoots(tx *store.Tx, b *model.Boot, n int) error {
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

// GroupOf converts a placement group to the scheduler's representation. For a group that is divided into partitions,
// which share no rack, the caller still has to select the partition.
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

// members returns the hosts that run guests of a placement group.
func members(r store.Reader, group string) []scheduler.Member {
	var out []scheduler.Member
	for g := range store.GroupHostsByGroup.All(r, group) {
		m := scheduler.Member{Host: g.Host, Partition: g.Partition, Boots: g.Boots}
		if h := store.Hosts.Get(r, g.Host); h != nil {
			m.Rack, m.Zone = h.Rack, h.Zone
		}
		out = append(out, m)
	}
	return out
}
