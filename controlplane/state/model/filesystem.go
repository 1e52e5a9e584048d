package model

import "time"

// FileSystem is an EFS file system. Its data is one volume, and its NFS server runs on that volume's host. Its mount targets are
// rows of the table MountTargets.
type FileSystem struct {
	ID string
	Owned
	Volume  string
	Token   string // EFS's CreationToken
	OneZone bool   // mount targets must be in the volume's zone
	Created time.Time
	Tags    Tags

	// Policy is the file system policy. ReadOnly and SquashRoot are what it means for NFS clients.
	Policy               string
	ReadOnly, SquashRoot bool

	// These settings are only stored and displayed. The zero values are EFS's defaults.
	PerformanceMode, ThroughputMode string
	ProvisionedMiB                  float64
	Transitions                     []FileTransition
	Backup, Overwritable            bool

	// ReplicaLate and ReplicaPlan are as in Instance.
	ReplicaLate bool
	ReplicaPlan ReplicaPlan `since:"23" json:",omitzero"`

	// The lifecycle package writes the following fields.

	Deleting bool // the row is removed after its volume
	// MoveTo is the host that gets the volume once the present host has confirmed, with the number Move, that the server has stopped.
	MoveTo string
	Move   int64
	Server FileServer
	Guard  Guard `since:"23,optional" json:",omitzero"`
}

// FileTransition is one of EFS's lifecycle policies.
type FileTransition struct{ ToIA, ToArchive, ToPrimary string }

// FileServer is the last report about a file system's server.
type FileServer struct {
	Host    string
	Serving bool
	Guarded bool // the host's guardian kills the server when the lease expires
	Problem string
	// Ticket identifies the host's request to start the server. Getting it back in the assignment proves that the host
	// still has the volume.
	Ticket    int64
	UsedBytes int64
}

const (
	// FeatureFileSystems is the feature of a host that has NFS-Ganesha, and serves file systems.
	FeatureFileSystems = "file-systems"
	// KindMountTarget is the Kind of a mount target's network interface.
	KindMountTarget = "efs"
	// VolumeTypeEFS is the Type of a file system's volume.
	VolumeTypeEFS = "efs"
	// TagSize on a file system has its capacity, such as 100GiB.
	TagSize = "mica:size"
)

// FileSystemDNSName returns the name under which a VPC resolves a file system's mount targets.
func FileSystemDNSName(id, region string) string { return id + ".efs." + region + ".amazonaws.com" }
