package model

import (
	"maps"
	"time"
)

// HostUsage is the part of a host's capacity that boots and capacity reservations hold. The lifecycle package updates
// it in the transactions that begin and end them.
type HostUsage struct {
	ID        string // the host's ID
	VCPUs     int
	MemoryMiB int
	Boots     int

	// LockedMiB is the part of MemoryMiB that devices keep resident. It cannot be overcommitted.
	LockedMiB int `since:"10,optional"`
	// Devices counts the devices that new boots can take.
	Devices []FreeDevices `since:"10,optional"`

	// The capacity that capacity reservations keep free.
	Reserved          int // slots
	ReservedVCPUs     int
	ReservedMemoryMiB int

	// Dedicated counts the boots and slots with dedicated tenancy. While it is not zero, only Owner's dedicated boots
	// may run on the host.
	Dedicated int
	Owner     string // an account

	// Allocation is the ID of the Dedicated Host, if this host is allocated as one. AllocatedTo is its account.
	Allocation  string
	AllocatedTo string

	Room Room
}

// Room is a host's position in the index of hosts: its capacity when the row was last written. It can be out of date,
// so a caller that finds a host through the index must also check the host itself.
type Room struct {
	Region, Zone, Arch string
	Open               bool // it is up, accepts new boots, has disk space, and is not a Dedicated Host
	VCPUs, MemoryMiB   int  // its total allocatable capacity
	Load               int  // schedule.Load
	LeftMiB            int
}

// RemovedHost is a host that was removed from the cluster. It cannot register again.
type RemovedHost struct {
	ID      string
	Name    string
	Removed time.Time
}

// DedicatedHost is an EC2 Dedicated Host: a host that is allocated to one account.
type DedicatedHost struct {
	ID string // h-...
	Owned
	Zone           string
	Host           string // the ID of the Host row; empty after release
	InstanceType   string // exactly one of InstanceType and InstanceFamily is set
	InstanceFamily string
	AutoPlacement  string // on or off
	HostRecovery   string // on or off; only stored and displayed
	Maintenance    string // on or off; only stored and displayed
	ClientToken    string
	Allocated      time.Time
	Released       time.Time // zero while it is allocated; it stays visible for another hour
	Tags           Tags
}

// PlacementGroup controls how its instances are placed relative to each other.
type PlacementGroup struct {
	ID string // pg-...
	Owned
	Name        string
	Strategy    string // cluster, spread or partition
	Partitions  int    // the number of partitions, for the partition strategy
	SpreadLevel string // rack or host, for the spread strategy
	Created     time.Time
	Tags        Tags
}

// GroupHost counts a placement group's boots on a host. The lifecycle package writes it.
type GroupHost struct {
	ID        string // GroupHostID(group, host)
	Group     string
	Host      string
	Partition int // 0 without partitions
	Boots     int
}

// GroupHostID returns the key of a GroupHost.
func GroupHostID(group, host string) string { return group + "/" + host }

// The states of a capacity reservation.
const (
	ReservationActive    = "active"
	ReservationExpired   = "expired"
	ReservationCancelled = "cancelled"
)

// CapacityReservation reserves capacity for instances of one type in a zone.
type CapacityReservation struct {
	ID string // cr-...
	Owned
	Zone         string
	InstanceType string
	Arch         string
	Accel        string // see Placement.Accel
	Platform     string
	Tenancy      string // default or dedicated
	EBSOptimized bool
	Ephemeral    bool
	Match        string // open or targeted
	VCPUs        int    // for each slot
	MemoryMiB    int
	Total        int       // the number of instances that it reserves capacity for
	End          time.Time // zero means no end date
	State        string
	Created      time.Time
	Ended        time.Time // when it was cancelled or expired
	Tags         Tags

	// Slots counts the free slots by host, and Used counts the boots that occupy a slot. The lifecycle package writes
	// both. They add up to Total, unless hosts were lost and no other host had capacity.
	Slots map[string]int
	Used  int
}

// Available returns how many more instances can start in the reservation.
func (r *CapacityReservation) Available() (n int) {
	for _, free := range r.Slots {
		n += free
	}
	return n
}

// CloneSlots returns a copy of Slots that may be changed.
func (r *CapacityReservation) CloneSlots() map[string]int {
	if r.Slots == nil {
		return map[string]int{}
	}
	return maps.Clone(r.Slots)
}
