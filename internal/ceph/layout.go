// Package ceph describes the Ceph cluster that Mica sets up, and plans its changes. Servers and hosts share it. See DESIGN.md.
package ceph

import (
	"net/netip"
	"regexp"
	"slices"
)

const (
	// Copies is the number of copies of all data, each on its own host. It is also the number of monitors.
	Copies = 3
	// Pool has the volumes.
	Pool = "mica-volumes"
	// Mount is where each host mounts CephFS.
	Mount = "/run/mica-cephfs"
)

// The TCP ports of the daemons. OSDs, managers and metadata servers take the first free ports from FirstPort.
const MonitorPort, GatewayPort, FirstPort = 3300, 7480, 6800

// Layout is the desired state. The servers and every member store it as JSON, so fields can only be added.
type Layout struct {
	FSID       string
	Secret     []byte // the gateways' credentials are derived from it
	Generation int64  // grows with each change
	Members    []Member

	Founded    bool // the first monitor has had a quorum, so no host may create a new cluster
	Ready      bool // the pools exist
	Buckets    bool // the gateways have answered
	Dissolving bool // the operator is removing the whole cluster

	// These fields need schema.CephKeyRotation.
	Keys     Keys `json:",omitzero"`
	NextKeys Keys `json:",omitzero"` // a rotation has been requested, and the monitors may not have these keys yet
	Rotating bool `json:",omitzero"` // the monitors have Keys, and still have keys of the previous generation
}

// After returns the layout that follows a successful step, and whether the step changes the layout at all.
func (l Layout) After(s Step) (Layout, bool) {
	switch s.Op {
	case CreatePools:
		l.Ready = true
	case ImportKeys:
		l.Keys, l.NextKeys, l.Rotating = l.NextKeys, Keys{}, true
	case RemoveOldKeys:
		l.Rotating = false
	default:
		return l, false
	}

	return l, true
}

// Member is a host that stores its volumes in Ceph, or will do so.
type Member struct {
	Host      string // its ID
	Name      string // its name when it was added
	Address   netip.Addr
	TargetMiB int // the memory for each of its OSDs
	Disks     []Disk

	Monitor     bool // it runs a monitor, a manager, a metadata server and a gateway
	Maintenance bool // Mica has set noout for it
	Leaving     bool
	Lost        bool // it is removed without its cooperation
}

// Disk is the disk of an OSD.
type Disk struct {
	UUID  string // the OSD's
	State DiskState
	Device
}

// DiskState is what the operator wants of a disk.
type DiskState string

// The states of a disk.
const (
	Adding  DiskState = "adding"
	In      DiskState = "in"
	Leaving DiskState = "leaving"
	Lost    DiskState = "lost" // it is removed without waiting for new copies of its data
)

// Device is a disk as the operator saw it when they agreed to erase it.
type Device struct {
	Node     string // such as /dev/sdb, which can change at a reboot
	Path     string // a stable name, if it has one
	Model    string // with the serial number
	SizeMiB  int64
	Contents string // a line for each kind of data; empty if none was found
}

// Stays reports whether the disk is meant to hold data.
func (d Disk) Stays() bool { return d.State == Adding || d.State == In }

// Storage is the members' storage name, and the ID of the store for buckets.
func (l Layout) Storage() string { return "ceph-" + l.FSID[:min(8, len(l.FSID))] }

// Clone returns a copy that shares no members or disks.
func (l Layout) Clone() Layout {
	l.Members = slices.Clone(l.Members)
	for n := range l.Members {
		l.Members[n].Disks = slices.Clone(l.Members[n].Disks)
	}
	return l
}

// Member returns the member with a name or a host ID, or nil.
func (l Layout) Member(name string) *Member {
	if n := slices.IndexFunc(l.Members, func(m Member) bool { return m.Name == name || m.Host == name }); n >= 0 {
		return &l.Members[n]
	}
	return nil
}

// Count returns the number of members that meet a condition.
func (l Layout) Count(is func(Member) bool) (n int) {
	for _, m := range l.Members {
		if is(m) {
			n++
		}
	}
	return n
}

var unsafeInID = regexp.MustCompile(`[^A-Za-z0-9-]`)

// ID names the member's daemons and its CRUSH bucket. A metadata server's name must not begin with a digit.
func (m Member) ID() string {
	id := unsafeInID.ReplaceAllString(m.Name, "-")
	if id < "A" || id == "default" {
		return "host-" + id
	}
	return id
}

// Stores reports whether the member has a disk that stays.
func (m Member) Stores() bool { return slices.ContainsFunc(m.Disks, Disk.Stays) }

// Gone reports whether Ceph has forgotten a lost member. The entry remains so that the host is cleaned up if it returns.
func (m Member) Gone() bool { return m.Lost && !m.Monitor && len(m.Disks) == 0 }

// MemoryTarget returns Member.TargetMiB for a host: Ceph's default of 4 GiB, or less on a small host.
func MemoryTarget(hostMiB int) int { return min(max(hostMiB/8, 1024), 4096) }

// MemoryMiB is the memory that guests cannot have on the member. A monitor with its services counts like one OSD.
func (m Member) MemoryMiB() int {
	const mountMiB = 256
	switch {
	case m.Gone():
		return 0
	case m.Monitor:
		return mountMiB + (len(m.Disks)+1)*m.TargetMiB
	}
	return mountMiB + len(m.Disks)*m.TargetMiB
}
