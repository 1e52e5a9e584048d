// Package scheduler decides which hosts take new boots. Place is a pure function of
// what the hosts have left and what is asked for; it never gives a host more than
// it has, and it explains itself in words that a user can act on.
package scheduler

import (
	"cmp"
	"iter"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Host is what the scheduler knows of one host.
type Host struct {
	ID     string
	Zone   string
	Rack   string // as the operator says; empty is not known
	Arch   string
	Accel  string // kvm, tcg or sim
	CPU    string // the model that guests see under KVM; empty is not known
	Up     bool
	Closed bool // cordoned or draining
	Trust  Trust
	// Unready says that the host itself knows why no boot can begin there.
	Unready bool
	// MemoryPressure says that the host is short of memory now, whatever its boots have reserved.
	MemoryPressure bool
	// Processor says which CPU models the host can run; nil is none.
	Processor *model.Processor
	// Firmware is what guests can have there beside a BIOS.
	Firmware []string
	// Features are what else guests can have there that hosts of older releases lack.
	Features []string
	// LANs are the IDs of the LANs that guests can join there.
	LANs []string
	// Disks is how many disks a guest can have there, its root included; 0 is the root alone.
	Disks int

	VCPUs, MemoryMiB int // physical
	// VCPURatio and MemoryPercent are the host's own overcommit; 0 is the policy's.
	VCPURatio, MemoryPercent int

	// Nodes is what it has left for dedicated guests. If it is nil, Place asks Hosts when a request needs it.
	Nodes []Node

	// Of the storage of its volumes: its size (0 is not known, and no bound), what is free, and
	// by how much the volumes can still grow.
	DiskMiB, FreeMiB, GrowthMiB int
	// Pools are the others besides that default pool. The slice must not be changed.
	Pools []model.StoragePool

	// What boots and reserved capacity hold of it already.
	UsedVCPUs     int
	UsedMemoryMiB int
	Boots         int
	Reserved      int // how many boots it is to keep room for

	Devices   []model.FreeDevices // it must not be changed
	LockedMiB int                 // the part of UsedMemoryMiB that devices keep resident
	placed    int                 // boots of the current request, which have taken some of Devices

	Owner     string // the one account whose dedicated boots may be here; empty if there are none
	Allocated string // the account that has it as a Dedicated Host; empty is none
}

// Trust says how many boots may be placed on a host.
type Trust int

// How far hosts are trusted.
const (
	Trusted Trust = iota
	Failing       // none: boots fail there
	OnTrial       // one, to see whether they still do
)

// empty reports whether nothing is on the host, nor will be.
func (h *Host) empty() bool { return h.Boots == 0 && h.Reserved == 0 && h.Allocated == "" }

// Hosts is where Place finds hosts. Its answers may not change while Place runs.
type Hosts interface {
	// Get returns the host of an id.
	Get(id string) (Host, bool)
	// All yields every host, in the order of ids.
	All() iter.Seq[Host]
	// Ordered yields the hosts of an index, those to be taken first coming first, and
	// ok. Hosts that certainly cannot be taken may be missing. Without an index ok is
	// false, and Place goes through All.
	Ordered(x Index) (hosts iter.Seq[Host], ok bool)
}

// Index names hosts that may be taken alike, and their order.
type Index struct {
	Zone, Arch string
	Owner      string   // of dedicated boots; empty: hosts that are open to all
	Strategy   Strategy // Spread: least Load first; Pack: least memory left first
	MemoryMiB  int      // hosts with less left are not wanted
	// Pool, unless it is zero, leaves out the hosts that have no free device in it.
	Pool model.DevicePool
}

// List is Hosts without an index, in the order of ids.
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

// Ordered implements Hosts: there is no index.
func (List) Ordered(Index) (iter.Seq[Host], bool) { return nil, false }

// View is the state that a decision rests on.
type View struct {
	Hosts  Hosts
	Policy Policy
}

// Strategy says which of several hosts with room is taken.
type Strategy string

// The strategies. Spread takes the emptiest host, so that a host's death hurts few;
// Pack the one with least memory left, so that large instances still find room.
const (
	Spread Strategy = "spread"
	Pack   Strategy = "pack"
)

// What is given out of a host if the operator says nothing: most guests' processors
// idle, their memory does not.
const (
	DefaultVCPURatio     = 16
	DefaultMemoryPercent = 100
	// DefaultDiskPercent is high because a volume takes what its guest has written since it
	// was made of its image, which is mostly a small part of its size.
	DefaultDiskPercent = 1000
)

// Policy is the operator's.
type Policy struct {
	Strategy      Strategy // empty is Spread
	VCPURatio     int      // vCPUs for each processor; 0 is DefaultVCPURatio
	VCPUPercent   int      // VCPURatio in percent, for ratios such as 2.5; it takes precedence unless it is 0
	MemoryPercent int      // of the memory; 0 is DefaultMemoryPercent
	DiskPercent   int      // of what is free on the disk, to volumes as they may grow; 0 is DefaultDiskPercent
	SpotReserve   int      // percent of each zone that Spot instances leave free
}

// VCPUs is how many vCPUs a host gives out.
func (p Policy) VCPUs(h *Host) int {
	return h.VCPUs * cmp.Or(100*h.VCPURatio, p.VCPUPercent, 100*p.VCPURatio, 100*DefaultVCPURatio) / 100
}

// MemoryMiB is how much memory a host gives out.
func (p Policy) MemoryMiB(h *Host) int {
	return h.MemoryMiB * cmp.Or(h.MemoryPercent, p.MemoryPercent, DefaultMemoryPercent) / 100
}

// full is the Load of a host that has nothing left.
const full = 1_000_000

// Load is how full a host is, from 0 (nothing is on it) to a million, rounded up: of
// memory or vCPUs, whichever is scarcer.
func Load(usedVCPUs, vcpus, usedMiB, mib int) int {
	of := func(used, all int) int {
		switch {
		case used <= 0:
			return 0
		case used >= all:
			return full
		}
		return (used*full + all - 1) / all
	}
	return max(of(usedVCPUs, vcpus), of(usedMiB, mib))
}

// Tenancy says with whom boots may share a host.
type Tenancy int

// The tenancies.
const (
	Shared    Tenancy = iota
	Dedicated         // with dedicated boots of the same account
	OnHost            // on a Dedicated Host that the account has: Request.Hosts
	Whole             // with nothing: a host of its own, to become a Dedicated Host
)

// Request asks for between Min and Max boots of one size, all in one zone.
type Request struct {
	Account   string
	Zones     []string // where it may go; empty is any
	Hosts     []string // the only hosts that will do, such as the root volume's; nil is any
	Avoid     []string // hosts that will not do, as they failed the boot before
	Arch      string
	Accel     string   // that the host must have; empty is any
	Firmware  []string // the same
	LANs      []string // the same
	Features  []string // the same
	Disks     int      // that each boot has besides its root
	VCPUs     int
	MemoryMiB int
	DiskMiB   int // that each boot needs in the default pool, besides its Volumes
	Volumes   []Volume
	Min, Max  int
	Cores     Cores
	Tenancy   Tenancy
	Group     *Group
	// Devices are what each boot needs. Hosts are found by the first class, so put the rarest first.
	Devices []model.DeviceNeed
	// Slots are capacity reservations' that the boots may take, in the order in which
	// they are to be taken. SlotsOnly leaves all other room alone.
	Slots     []Slot
	SlotsOnly bool
	// CPULevel is the lowest x86-64 level that the host's processor may have. 0 is any.
	CPULevel int
	// Processor is set for a guest that continues from saved memory.
	Processor Processor
}

// Slot is room on a host that a capacity reservation keeps for a number of boots of the
// request's size.
type Slot struct {
	Reservation string
	Host        string
	Count       int
}

// Assignment is where one boot goes.
type Assignment struct {
	Host        string
	Partition   int      // of the placement group, from 1; 0 is none
	Reservation string   // whose slot it takes; empty is none
	Pinning     *Pinning // nil unless the request has Cores
	Why         string
}

// Placement is where boots go, all in one zone. It has no spots if fewer than the
// request's Min have room.
type Placement struct {
	Zone        string
	Assignments []Assignment
}
