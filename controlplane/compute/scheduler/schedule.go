// Package scheduler chooses the hosts for new boots. A boot is one run of an instance on a host.
//
// Place is a pure function of the hosts' free capacity and the request. It never exceeds a host's capacity, and it
// explains its decision in words that a user can act on.
package scheduler

import (
	"cmp"
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Host contains the properties and the capacity of one host.
type Host struct {
	ID           string
	Zone         string
	Rack         string // set by the operator; empty if unknown
	Arch         string
	Accel        string // kvm (hardware virtualization), tcg (QEMU's emulation) or sim (no real guests)
	CPU          string // the processor model that guests see under KVM; empty if unknown
	Up           bool
	Cordoned     bool // cordoned or draining
	LaunchHealth LaunchHealth
	// Unready is true if the host has reported a problem that prevents it from starting guests.
	Unready bool
	// MemoryPressure is true if the host is short of memory now, regardless of how much its boots have reserved.
	MemoryPressure bool
	// Processor lists the CPU models that the host can give to guests. It is nil if there are none.
	Processor *model.Processor
	// Firmware lists the firmware options that the host supports besides BIOS, such as UEFI.
	Firmware []string
	// Features lists the optional features that the host's agent supports. Older releases support fewer.
	Features []string
	// LANs are the IDs of the physical networks that guests on this host can join.
	LANs []string
	// MaxDisks is how many disks a guest can have, including its root disk. 0 allows only the root disk.
	MaxDisks int

	VCPUs, MemoryMiB int // physical
	// VCPURatio and MemoryPercent override the Policy's overcommit limits for this host, unless they are 0.
	VCPURatio, MemoryPercent int

	// Nodes contains the free resources for guests with dedicated cores, by NUMA node. If it is nil, Place loads it
	// from a NodeSource when a request needs it.
	Nodes []Node

	// These fields describe the default storage pool: its size, its free space, and how much its volumes can still
	// grow. A size of 0 is unknown, and sets no limit.
	DiskMiB, FreeMiB, GrowthMiB int
	// Pools contains the host's other storage pools. The slice must not be changed.
	Pools []model.StoragePool

	// These fields count the capacity that boots and capacity reservations already use.
	UsedVCPUs     int
	UsedMemoryMiB int
	Boots         int
	ReservedSlots int // the number of unused slots of capacity reservations

	Devices   []model.FreeDevices // free passthrough devices, such as GPUs; must not be changed
	LockedMiB int                 // the part of UsedMemoryMiB that is locked in RAM for passthrough devices
	placed    int                 // the current request's boots on this host, whose devices are still in Devices

	Owner       string // the account whose dedicated-tenancy boots run here; empty if there are none
	AllocatedTo string // the account that has allocated this Dedicated Host; empty for other hosts
}

// LaunchHealth says whether launches have recently failed on a host, which limits the boots that it gets.
type LaunchHealth int

// The values of LaunchHealth.
const (
	Healthy LaunchHealth = iota // no limit
	Failing                     // launches fail repeatedly, so the host gets no boots
	OnTrial                     // the host gets one boot, to test whether launches work again
)

// empty reports whether the host has no boots or reservations, and is not allocated as a Dedicated Host.
func (h *Host) empty() bool { return h.Boots == 0 && h.ReservedSlots == 0 && h.AllocatedTo == "" }

// Hosts provides the hosts from which Place chooses. Its results must not change while Place runs.
type Hosts interface {
	// Get returns the host with an ID.
	Get(id string) (Host, bool)
	// All yields every host, ordered by ID.
	All() iter.Seq[Host]
	// Ordered yields the hosts that match x, best first. It may leave out hosts that are certainly unsuitable. If the
	// implementation has no index, ok is false, and Place uses All instead.
	Ordered(x IndexQuery) (hosts iter.Seq[Host], ok bool)
}

// IndexQuery selects hosts from an index, and sets their order.
type IndexQuery struct {
	Zone, Arch string
	Owner      string   // the account of dedicated-tenancy boots; empty selects hosts that any account can use
	Strategy   Strategy // Spread: lowest Load first; Pack: least free memory first
	MemoryMiB  int      // the minimum free memory
	// Pool, unless it is zero, selects only the hosts with a free device in that pool.
	Pool model.DevicePool
}

// List implements Hosts without an index. It must be ordered by ID.
type List []Host

// Get implements Hosts.
func (l List) Get(id string) (Host, bool) {
	i := slices.IndexFunc(l, func(h Host) bool { return h.ID == id })
	if i < 0 {
		return Host{}, false
	}
	return l[i], true
}

// All implements Hosts.
func (l List) All() iter.Seq[Host] { return slices.Values(l) }

// Ordered implements Hosts. It returns false, because a List has no index.
func (List) Ordered(IndexQuery) (iter.Seq[Host], bool) { return nil, false }

// View contains the hosts and the policy on which a placement is based.
type View struct {
	Hosts  Hosts
	Policy Policy
}

// Strategy says how to choose among several hosts with enough capacity.
type Strategy string

// Spread chooses the least loaded host, so that the failure of a host affects few guests. Pack chooses the host with
// the least free memory, so that other hosts keep room for large instances.
const (
	Spread Strategy = "spread"
	Pack   Strategy = "pack"
)

// These are the default overcommit limits. CPUs are overcommitted, because most guests are idle most of the time.
// Memory is not overcommitted, because an idle guest still occupies its memory.
const (
	DefaultVCPURatio     = 16
	DefaultMemoryPercent = 100
	// DefaultDiskPercent is high because volumes are thin provisioned. A volume occupies only the blocks that its guest
	// has written, which are usually a small part of its size.
	DefaultDiskPercent = 1000
)

// Policy contains the operator's settings for placement and overcommit.
type Policy struct {
	Strategy      Strategy // empty means Spread
	VCPURatio     int      // vCPUs for each host CPU; 0 means DefaultVCPURatio
	VCPUPercent   int      // VCPURatio in percent, for ratios such as 2.5; it takes precedence unless it is 0
	MemoryPercent int      // guests' total memory in percent of the host's; 0 means DefaultMemoryPercent
	DiskPercent   int      // volumes' possible growth in percent of the free space; 0 means DefaultDiskPercent
	SpotReserve   int      // percent of each zone that Spot instances leave free
}

// VCPUs returns how many vCPUs a host's guests may have in total.
func (p Policy) VCPUs(h *Host) int {
	return h.VCPUs * cmp.Or(100*h.VCPURatio, p.VCPUPercent, 100*p.VCPURatio, 100*DefaultVCPURatio) / 100
}

// MemoryMiB returns how much memory a host's guests may have in total.
func (p Policy) MemoryMiB(h *Host) int {
	return h.MemoryMiB * cmp.Or(h.MemoryPercent, p.MemoryPercent, DefaultMemoryPercent) / 100
}

// fullLoad is the Load of a host without free capacity.
const fullLoad = 1_000_000

// Load returns the used fraction of a host's vCPUs or of its memory, whichever is greater. The result is in millionths,
// rounded up, so it is 0 only if nothing is used.
func Load(usedVCPUs, vcpus, usedMiB, mib int) int {
	of := func(used, all int) int {
		switch {
		case used <= 0:
			return 0
		case used >= all:
			return fullLoad
		}
		return (used*fullLoad + all - 1) / all
	}
	return max(of(usedVCPUs, vcpus), of(usedMiB, mib))
}

// Tenancy says which other boots may share a host with a request's boots.
type Tenancy int

// The tenancies.
const (
	Shared          Tenancy = iota // any account's boots of shared tenancy
	Dedicated                      // only the same account's dedicated boots
	OnDedicatedHost                // the boots run on one of the account's Dedicated Hosts, listed in Request.Hosts
	WholeHost                      // none: the request allocates an empty host as a Dedicated Host
)

// Request asks for between Min and Max boots of one size, all in one zone.
type Request struct {
	Account   string
	Zones     []string // the allowed zones; empty allows all
	Hosts     []string // the allowed hosts, such as the host of the root volume; nil allows all
	Avoid     []string // excluded hosts, on which the launch has already failed
	Arch      string
	Accel     string   // the required Host.Accel; empty allows all
	Firmware  []string // the required firmware options
	LANs      []string // the physical networks that the host must be connected to
	Features  []string // the required features of the host's agent
	Disks     int      // the number of disks of each boot, besides its root disk
	VCPUs     int
	MemoryMiB int
	DiskMiB   int // the space that each boot needs in the default pool, besides its Volumes
	Volumes   []Volume
	Min, Max  int
	Cores     Cores
	Tenancy   Tenancy
	Group     *Group // the placement group, or nil
	// Devices lists the passthrough devices that each boot needs. Hosts are looked up by the first entry, so put the
	// rarest class first.
	Devices []model.DeviceNeed
	// Slots lists the capacity reservations that the boots may use, in order of preference. If SlotsOnly is set, the
	// boots may use no other capacity.
	Slots     []Slot
	SlotsOnly bool
	// CPULevel is the minimum x86-64 microarchitecture level of the host's processor, such as 3 for x86-64-v3. 0 allows
	// all.
	CPULevel int
	// Processor is set for a guest that resumes from saved memory, and so needs the same kind of processor as before.
	Processor Processor
}

// Slot is the capacity that a capacity reservation holds on one host, for Count boots of the request's size.
type Slot struct {
	Reservation string
	Host        string
	Count       int
}

// Assignment is the host and the resources that were chosen for one boot.
type Assignment struct {
	Host        string
	Partition   int      // the placement group's partition, from 1; 0 if there are no partitions
	Reservation string   // the capacity reservation that the boot uses, or empty
	Pinning     *Pinning // nil unless the request has Cores
	Why         string   // explains the choice to the operator
}

// Placement is the result of Place. All its boots are in one zone. It has no assignments if there is capacity for fewer
// than Request.Min boots.
type Placement struct {
	Zone        string
	Assignments []Assignment
}
