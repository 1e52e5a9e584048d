package model

import (
	"cmp"
	"slices"
	"time"
)

// VolumeState is the lifecycle state of a volume.
type VolumeState string

// The states of a volume.
const (
	VolumeCreating  VolumeState = "creating" // it is being created with its instance's first boot
	VolumeInUse     VolumeState = "in-use"   // it is attached to an instance
	VolumeAvailable VolumeState = "available"
	VolumeDeleting  VolumeState = "deleting" // the row is removed once the host has deleted the file
	VolumeError     VolumeState = "error"    // its file was lost with its host
)

// Volume is an EBS volume: a file in a host's storage that an instance uses as a disk.
type Volume struct {
	ID string
	Owned
	Zone string
	// Host is the host that has the volume's file, or the destination while the file is copied (see From). It is empty
	// until the volume is first attached to a guest, because no file exists before then.
	Host                string
	SizeGiB             int
	Type                string // gp3, ...
	ImageDigest         string // the image that it was created from; empty for a blank volume
	SnapshotID          string // the snapshot that represents its initial content
	Instance            string
	Device              string
	DeleteOnTermination bool
	Attached            time.Time
	Created             time.Time
	Tags                Tags
	// State is written by the lifecycle package.
	State VolumeState

	// IOPS and ThroughputMiB are the requested values, or 0 if none were requested. See Rates.
	IOPS          int  `since:"2,optional"`
	ThroughputMiB int  `since:"2,optional"` // per second
	AutoEnableIO  bool `since:"2"`          // only stored and displayed; Mica never disables a volume's I/O

	// KMSKey is the ARN of the volume's KMS key, or empty if the volume is not encrypted. DataKey is the key that
	// encrypts the volume, and is itself encrypted with the KMS key. Snapshots that share blocks with the volume have
	// the same data key.
	KMSKey  string `since:"2"`
	DataKey []byte `since:"2"`

	// The lifecycle package writes the following fields.

	// Attachment identifies the volume's current attachment. It is empty for a root volume that was never detached.
	Attachment string `since:"2,optional"`
	// Detached is when the volume was last detached. It is zero if that never happened, or happened before schema 12.
	Detached time.Time `since:"12,optional"`
	// Hotplugged says that it was attached to a guest that had already booted. It is then a virtio disk in every hardware set.
	Hotplugged bool `since:"10,optional"`
	// Arriving and Leaving have the same meaning as in Interface.
	Arriving bool    `since:"2,optional"`
	Leaving  Leaving `since:"2,optional"`
	// Made means that the file exists and contains data from guests, so a missing file must not be created again. For a
	// root volume that was never detached, the instance's boots show this instead.
	Made bool `since:"2,optional"`
	// From is the source host while the file is copied to Host. It is empty if Host has the file. Moves counts these
	// copies.
	From  string `since:"2,optional"`
	Moves int64  `since:"2,optional"`
	// Leftovers are the hosts that still have to delete an old copy of the file.
	Leftovers []string `since:"2,optional"`
	// Loading means that the host may not have loaded all of the volume's source snapshot yet. The snapshot is retained
	// until loading is complete. Loaded is the progress in percent.
	Loading bool `since:"3,optional"`
	Loaded  int  `since:"3,optional"`
	// Base is a replica's snapshot that replaces SnapshotID as the source of Loading, because the file overlays it since a live
	// migration. While that migration is in progress, Base is set and Loading is not. A kept disk can have any snapshot as its Base.
	Base string `since:"23,optional" json:",omitempty"`
	// Fault is the problem that the host reports for the volume. It is empty if there is none.
	Fault string `since:"2,optional"`
	// Change is the last modification by ModifyVolume.
	Change VolumeChange `since:"2,optional"`
	// Bin is set while a deleted volume is in the Recycle Bin and can be restored. Its host treats such a volume as
	// available, and it counts against quotas.
	Bin Bin `since:"4"`
	// Restore is set while the volume is being restored from SnapshotID, with its UEFI variables and TPM state.
	Restore VolumeRestore `since:"7,optional"`
	// Missing says that the volume was written, and that its host does not find its file. The host's storage may not be mounted.
	Missing bool `since:"13,optional"`
	// Filled is when a rollback, a root volume replacement or a restore gave the volume the content of SnapshotID. That
	// snapshot then counts as a snapshot of the volume at this time. It is zero for other volumes.
	Filled time.Time `since:"13,optional"`
	// Ancestors are the volumes that held this disk before it, the latest first. Their snapshots protect it too.
	Ancestors []string `since:"13,optional"`
	// Pool is the pool in which a host has last reported the file. It is empty for the default pool.
	Pool     string   `since:"17,optional"`
	PoolMove PoolMove `since:"17,optional"`
	// Renames is the volume whose file on Host is still to become this volume's, after a failover. EncryptedAs is the volume for which
	// that file was encrypted.
	Renames     string `since:"17"`
	EncryptedAs string `since:"17"`

	// FileSystem is the EFS file system whose data the volume holds. A host's kernel mounts such a volume, so its
	// account must never have access to its blocks.
	FileSystem string `since:"18"`
}

// OwnedBy reports whether the volume belongs to an account in a region. It is false for a volume in the Recycle Bin,
// which only the Recycle Bin's actions can see, and for a file system's volume.
func (v *Volume) OwnedBy(account, region string) bool {
	return !v.Bin.Holds() && v.FileSystem == "" && v.Owned.OwnedBy(account, region)
}

// Hosts returns the hosts that have all or part of the volume's file, or that will receive it.
func (v *Volume) Hosts() []string {
	if v.From == "" && len(v.Leftovers) == 0 {
		if v.Host == "" {
			return nil
		}
		return []string{v.Host}
	}
	all := append([]string{v.Host, v.From}, v.Leftovers...)
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(h string) bool { return h == "" })
}

// VolumeShape has the properties of a volume that ModifyVolume can change.
type VolumeShape struct {
	SizeGiB       int
	Type          string
	IOPS          int
	ThroughputMiB int
}

// VolumeChange is a modification of a volume's shape. The zero value means that there was no modification.
type VolumeChange struct {
	From, To VolumeShape
	Begun    time.Time
	Ended    time.Time // when the host finished the modification; zero until then
}

// Running reports whether the host has yet to finish the modification.
func (c VolumeChange) Running() bool { return !c.Begun.IsZero() && c.Ended.IsZero() }

// Shape returns the volume's current size, type and performance.
func (v *Volume) Shape() VolumeShape {
	iops, throughput := v.Rates()
	return VolumeShape{SizeGiB: v.SizeGiB, Type: v.Type, IOPS: iops, ThroughputMiB: throughput}
}

// AttachmentState is the state of a volume's attachment, empty without one.
func (v *Volume) AttachmentState() string {
	switch {
	case v.Instance == "":
		return ""
	case v.Leaving != LeaveNot, v.State == VolumeDeleting:
		return Detaching
	case v.Arriving, v.State == VolumeCreating:
		return Attaching
	}
	return Attached
}

// The default IOPS and throughput of a gp3 volume in EC2.
const (
	GP3IOPS          = 3000
	GP3ThroughputMiB = 125
)

// Rates returns the IOPS and the throughput in MiB/s that EC2 shows for the volume. A value is 0 if EC2 does not show
// it for the volume type.
func (v *Volume) Rates() (iops, throughputMiB int) {
	switch v.Type {
	case "gp3":
		return max(v.IOPS, GP3IOPS), max(v.ThroughputMiB, GP3ThroughputMiB)
	case "gp2":
		return min(16000, max(100, 3*v.SizeGiB)), 0
	case "io1", "io2":
		return v.IOPS, 0
	}
	return 0, 0
}

// Bounds returns the limits on a guest's IOPS and throughput in MiB/s. 0 means no limit. Mica does not track burst
// credits, so volume types that can burst in EC2 always get their burst rate. The figures are from the EBS user guide,
// "Amazon EBS volume types".
func (v *Volume) Bounds() (iops, throughputMiB int) {
	iops, throughputMiB = v.Rates()
	switch v.Type {
	case "gp2":
		iops, throughputMiB = max(iops, 3000), 250
		if v.SizeGiB <= 170 {
			throughputMiB = 128
		}
	case "io1": // 256 KiB per operation, or 16 KiB above 32,000 IOPS
		throughputMiB = max(1, min(500, iops/4), min(1000, iops/64))
	case "io2":
		throughputMiB = max(1, min(4000, iops/4))
	case "st1":
		throughputMiB = min(500, 250*v.SizeGiB/1024)
	case "sc1":
		throughputMiB = min(250, 80*v.SizeGiB/1024)
	case "standard":
		iops, throughputMiB = 200, 90
	}
	return iops, throughputMiB
}

// TagOrigin is on a volume that a rollback created. Its value is the first volume in the line of volumes that it replaces.
const TagOrigin = "mica:origin"

// Holder returns the host that has the volume's data now, or "".
func (v *Volume) Holder() string { return cmp.Or(v.From, v.Host) }

// Shown returns the state that the volume's account sees.
func (v *Volume) Shown() VolumeState {
	if v.Missing && v.State == VolumeAvailable {
		return VolumeError
	}
	return v.State
}
