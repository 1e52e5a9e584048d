package model

import "time"

// SnapshotState is the lifecycle state of a snapshot.
type SnapshotState string

// The states of a snapshot.
const (
	SnapshotPending   SnapshotState = "pending"
	SnapshotCompleted SnapshotState = "completed"
	SnapshotError     SnapshotState = "error"
	// SnapshotDeleted means that the snapshot no longer has an owner, but other snapshots may still refer to its
	// blocks. The row is removed when none of its data is left in the repository.
	SnapshotDeleted SnapshotState = "deleted"
)

// Snapshot is a point-in-time copy of a volume. It is stored in a repository that hosts access.
type Snapshot struct {
	ID string // also the name of its folder in the repository
	Owned
	Volume      string // the source volume
	SizeGiB     int
	Description string
	Created     time.Time
	Tags        Tags

	// Snapshots with the same Line share blocks, and the Key that seals those blocks. Line is the ID of the first
	// snapshot in the line. Parent is the snapshot that this one is based on.
	Line   string
	Parent string
	Key    []byte
	// KMSKey is the ARN of the KMS key that encrypts Key. If it is empty, the API shows the snapshot as unencrypted,
	// and Key is stored in plain text.
	KMSKey string
	// Source is the snapshot in another line that this snapshot was copied from. It is empty if this snapshot is not a
	// copy, or if the copy shares its source's blocks.
	Source string
	// OfRegion is the region of the snapshot that this one was copied from.
	OfRegion string `since:"26,optional"`
	// Moment is equal for snapshots of one instance that are taken at the same point in time. It is empty for a single
	// snapshot.
	Moment string
	// Copied means that the snapshot is created from Parent or another source, and not from a volume.
	Copied bool
	// Rebooted means that the guest is rebooted, and that the snapshot is taken between its shutdown and its start.
	Rebooted bool
	// Repository is the ID of the repository that stores its blocks.
	Repository string
	// PeerCopy is another host's repository that also has all its blocks. All snapshots of a line that have a peer copy
	// use the same repository.
	PeerCopy string `since:"18"`

	// Users are the accounts that may create volumes from the snapshot, sorted. Public allows all accounts.
	Users  []string
	Public bool
	Lock   SnapshotLock
	Tier   SnapshotTier
	// FastRestores has the time at which fast snapshot restore was enabled, by zone.
	FastRestores map[string]time.Time
	Bin          Bin
	// Upload is set if the user uploads the snapshot's blocks.
	Upload SnapshotUpload
	// Import is set if the snapshot is imported from a disk file.
	Import DiskImport `since:"3"`
	// Platform is PlatformWindows for the root disk of a Windows instance or import. RegisterImage passes it on.
	Platform string `since:"10,optional"`
	// Unused says that its volume had not yet been any instance's disk. It then has no TPM state and no UEFI variables.
	Unused bool `since:"15,optional"`

	// Replica is the instance or file system whose replica the snapshot is part of. Such a snapshot has no owner, and shares blocks only with other
	// replicas. Peer is the host that receives it while it is pending, unless its own host has the repository.
	Replica string `since:"17"`
	Peer    string `since:"17"`
	// Transfer describes how a replica's snapshot is copied.
	Transfer ReplicaTransfer `since:"23,optional" json:",omitzero"`
	// Held is set if a replica's snapshot is created from the disk that its volume has left on Host.
	Held HeldDisk `since:"23,optional" json:",omitzero"`

	// AtSite is set if the snapshot is in another site's copy.
	AtSite SiteSnapshot `since:"26" json:",omitzero"`

	// FileSystem is the file system of the source volume. Like the volume, such a snapshot is hidden from its account.
	FileSystem string `since:"18"`

	// Backup is the operator's backup that the snapshot belongs to. Its account cannot delete it.
	Backup string `since:"7"`
	// Verified is when the least recently verified block was read from the repository. Zero means never.
	Verified time.Time `since:"7,optional"`
	// Damage says why a completed snapshot cannot be read. No new snapshot builds on a line that has a damaged one.
	Damage string `since:"7,optional"`

	// The lifecycle package writes the following fields.
	Host      string // the host that creates or removes the snapshot
	State     SnapshotState
	Begun     bool   // its point in time is fixed: later writes to the volume are not included
	Progress  int    // percent
	Message   string // why it failed or makes no progress
	Completed time.Time
	Stored    int64 // the bytes that it added to the repository
}

// Usable reports whether the snapshot is completed and not known to be damaged.
func (s *Snapshot) Usable() bool { return s.State == SnapshotCompleted && s.Damage == "" }

// Shown returns the state and the message that the snapshot's account sees.
func (s *Snapshot) Shown() (SnapshotState, string) {
	if s.State == SnapshotCompleted && s.Damage != "" {
		return SnapshotError, s.Damage
	}
	return s.State, s.Message
}

// Busy reports whether a host still has to create or remove the snapshot.
func (s *Snapshot) Busy() bool { return s.State == SnapshotPending || s.State == SnapshotDeleted }

// BusyHosts returns the hosts that have work to do for the snapshot.
func (s *Snapshot) BusyHosts() []string {
	switch {
	case !s.Busy() || s.Host == "":
		return nil
	case s.State == SnapshotPending && s.Peer != "":
		return []string{s.Host, s.Peer}
	}
	return []string{s.Host}
}

// SnapshotUpload is the progress of a snapshot whose blocks the user uploads. It is zero for other snapshots.
type SnapshotUpload struct {
	// Patience is the timeout for the next block. Written is when the last block arrived, accurate to a few minutes.
	// The lifecycle package updates Written.
	Patience time.Duration
	Written  time.Time
	// Sent means that the user has completed the upload. Blocks is the number of uploaded blocks.
	Sent     bool
	Blocks   int64
	Checksum []byte // SHA-256 of the blocks' SHA-256 digests, in order; empty if unknown
	// Temporary means that the snapshot only carries a disk of an imported machine to its volume.
	Temporary bool `since:"19,optional"`
}

// Open reports whether the snapshot accepts uploaded blocks.
func (s *Snapshot) Open() bool {
	return s.State == SnapshotPending && s.Upload.Patience > 0 && !s.Upload.Sent
}

// OwnedBy reports whether the snapshot belongs to an account in a region. It is false for a snapshot in the Recycle
// Bin, and for a file system's snapshot.
func (s *Snapshot) OwnedBy(account, region string) bool {
	return !s.Bin.Holds() && s.FileSystem == "" && s.Owned.OwnedBy(account, region)
}

// SharedWith returns the accounts that the snapshot is shared with. "all" stands for every account.
func (s *Snapshot) SharedWith() []string {
	if s.Bin.Holds() || s.State == SnapshotDeleted {
		return nil
	}
	if s.Public {
		return append([]string{"all"}, s.Users...)
	}
	return s.Users
}

// SnapshotLock prevents the deletion of a snapshot. The zero value means that there is no lock.
type SnapshotLock struct {
	Mode       string // governance or compliance
	Created    time.Time
	Days       int       // the duration, counted from the snapshot's completion; 0 means until Expires
	Expires    time.Time // zero if Days is used
	CoolOff    int       // the hours during which a lock in compliance mode can still be removed
	CoolOffEnd time.Time
}

// The states of a lock.
const (
	LockCoolOff = "compliance-cooloff"
	LockExpired = "expired"
	Governance  = "governance"
	Compliance  = "compliance"
)

// LockSpan returns the start and end of a snapshot's lock. Until the snapshot is completed, the start is zero, and the
// end is zero unless the lock has an expiration date.
func (s *Snapshot) LockSpan() (begins, ends time.Time) {
	l := s.Lock
	switch {
	case s.State != SnapshotCompleted:
		return time.Time{}, l.Expires
	case s.Completed.After(l.Created):
		begins = s.Completed
	default:
		begins = l.Created
	}
	if l.Days == 0 {
		return begins, l.Expires
	}
	return begins, begins.AddDate(0, 0, l.Days)
}

// LockState returns the state of a snapshot's lock as EC2 names it, or "" if there is no lock.
func (s *Snapshot) LockState(now time.Time) string {
	_, ends := s.LockSpan()
	switch {
	case s.Lock.Mode == "":
		return ""
	case !ends.IsZero() && !now.Before(ends):
		return LockExpired
	case now.Before(s.Lock.CoolOffEnd):
		return LockCoolOff
	}
	return s.Lock.Mode
}

// Locked reports whether a snapshot cannot be deleted.
func (s *Snapshot) Locked(now time.Time) bool {
	state := s.LockState(now)
	return state != "" && state != LockExpired
}

// SnapshotTier says whether a snapshot is in the archive tier. Archiving does not move the blocks. It only prevents
// creating volumes from the snapshot.
type SnapshotTier struct {
	Archived time.Time // zero in the standard tier
	// Until is the end of a temporary restore, during which an archived snapshot can be used.
	Until time.Time
	// Last is the last tiering operation, as EC2 names it. LastAt is its time.
	Last   string
	LastAt time.Time
}

// Away reports whether a snapshot has to be restored from the archive before it is used.
func (t SnapshotTier) Away(now time.Time) bool {
	return !t.Archived.IsZero() && !now.Before(t.Until)
}

// Snapshots returns the IDs of the snapshots that the image's volumes are created from.
func (i *Image) Snapshots() []string {
	out := []string{i.SnapshotID}
	for _, d := range i.Devices {
		if d.SnapshotID != "" {
			out = append(out, d.SnapshotID)
		}
	}
	return out
}
