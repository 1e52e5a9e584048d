package model

import (
	"cmp"
	"slices"
	"time"
)

// VolumeState says where a volume is in its life.
type VolumeState string

// The states of a volume.
const (
	VolumeCreating  VolumeState = "creating" // with the first boot of its instance
	VolumeInUse     VolumeState = "in-use"   // it has an instance
	VolumeAvailable VolumeState = "available"
	VolumeDeleting  VolumeState = "deleting" // the host is to remove its file; the row goes when it has
	VolumeError     VolumeState = "error"    // its file was lost with its host
)

// Volume is an EBS volume: a file of one host, that its instance has as a disk.
type Volume struct {
	ID string
	Owned
	Zone string
	// Host is where its file is, or will be when it has come From another. It is empty until the
	// volume first gets to a guest: then there is no file yet.
	Host                string
	SizeGiB             int
	Type                string // gp3, ...
	ImageDigest         string // of the image that it began as; empty: it began empty
	SnapshotID          string // that stands for that content
	Instance            string
	Device              string
	DeleteOnTermination bool
	Attached            time.Time
	Created             time.Time
	Tags                Tags
	// State is written by the lifecycle package.
	State VolumeState

	// IOPS and ThroughputMiB are what was asked for, 0 if nothing: see Rates.
	IOPS          int  `since:"2"`
	ThroughputMiB int  `since:"2"` // a second
	AutoEnableIO  bool `since:"2"` // kept and shown; nothing turns a volume's I/O off

	// KMSKey is the ARN of the key that the volume is encrypted under; empty: it is not encrypted. DataKey is what
	// it is encrypted with, encrypted under that key. Snapshots that share blocks with the volume have the same.
	KMSKey  string `since:"2"`
	DataKey []byte `since:"2"`

	// What follows is written by the lifecycle package.

	// Attachment names this one time that the volume is attached. A root volume that was never
	// detached has none.
	Attachment string `since:"2"`
	// Detached is when it last left an instance. It is zero if that never happened, or happened before schema 12.
	Detached time.Time `since:"12"`
	// Hotplugged says that it was attached to a guest that had already booted. It is then a virtio disk in every hardware set.
	Hotplugged bool `since:"10"`
	// Arriving and Leaving are as an Interface has them.
	Arriving bool    `since:"2"`
	Leaving  Leaving `since:"2"`
	// Made says that the file is there, with what guests wrote to it: where it is missing it must
	// not be made again. Of a root volume that was never detached its boots tell.
	Made bool `since:"2"`
	// From is the host that has the file while it is copied to Host; empty if Host has it. Moves
	// counts these copies.
	From  string `since:"2"`
	Moves int64  `since:"2"`
	// Leftovers are hosts that are still to delete a copy of before.
	Leftovers []string `since:"2"`
	// Loading says that its host may not have all of the snapshot yet that it begins as: that stays until it has. Loaded is
	// how far it is, in percent.
	Loading bool `since:"3"`
	Loaded  int  `since:"3"`
	// Fault is what its host says is wrong with it; empty if nothing.
	Fault string `since:"2"`
	// Change is the last ModifyVolume.
	Change VolumeChange `since:"2"`
	// Bin is set of one that was deleted and can be restored. For its host it is available, and it counts against quotas.
	Bin Bin `since:"4"`
	// Restore is set while the volume is being restored from SnapshotID, with its UEFI variables and TPM state.
	Restore VolumeRestore `since:"7"`
	// Missing says that the volume was written, and that its host does not find its file. The host's storage may not be mounted.
	Missing bool `since:"13"`
	// Filled is when a rollback, a root replacement or a restore gave the volume the content of SnapshotID. That snapshot
	// then counts as its state of this time. It is zero for other volumes.
	Filled time.Time `since:"13"`
	// Ancestors are the volumes that held this disk before it, the latest first. Their snapshots protect it too.
	Ancestors []string `since:"13"`
}

// OwnedBy reports whether an account has the volume in a region. One in the recycle bin is gone, for all actions but the bin's.
func (v *Volume) OwnedBy(account, region string) bool {
	return !v.Bin.Holds() && v.Owned.OwnedBy(account, region)
}

// Hosts are those that have something of the volume's file, or are to have it.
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

// VolumeShape is what ModifyVolume can change of a volume.
type VolumeShape struct {
	SizeGiB       int
	Type          string
	IOPS          int
	ThroughputMiB int
}

// VolumeChange is a change of a volume's shape. Its zero value is none.
type VolumeChange struct {
	From, To VolumeShape
	Begun    time.Time
	Ended    time.Time // when the host had done it; zero until then
}

// Running reports whether the host is still to do the change.
func (c VolumeChange) Running() bool { return !c.Begun.IsZero() && c.Ended.IsZero() }

// Shape is what the volume is now.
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

// What EC2 gives a gp3 volume that asks for nothing.
const (
	GP3IOPS          = 3000
	GP3ThroughputMiB = 125
)

// Rates are the I/O operations and MiB a second that EC2 shows of a volume; 0 where it shows
// none.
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

// Bounds are the I/O operations and MiB a second that a guest gets of the volume at most; 0 is
// no bound. Types that EC2 gives credit for bursts always have the rate of a burst: credit is
// not counted. The figures are the EBS user guide's, "Amazon EBS volume types".
func (v *Volume) Bounds() (iops, throughputMiB int) {
	iops, throughputMiB = v.Rates()
	switch v.Type {
	case "gp2":
		iops, throughputMiB = max(iops, 3000), 250
		if v.SizeGiB <= 170 {
			throughputMiB = 128
		}
	case "io1": // 256 KiB an operation, or 16 beyond 32,000 of them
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
