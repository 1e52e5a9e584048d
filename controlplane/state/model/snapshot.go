package model

import "time"

// SnapshotState says where a snapshot is in its life.
type SnapshotState string

// The states of a snapshot.
const (
	SnapshotPending   SnapshotState = "pending"
	SnapshotCompleted SnapshotState = "completed"
	SnapshotError     SnapshotState = "error"
	// SnapshotDeleted is nobody's any more: others may refer to its blocks. The row goes when
	// nothing of it is left in the repository.
	SnapshotDeleted SnapshotState = "deleted"
)

// Snapshot is a volume's content at one moment, in a repository that hosts have.
type Snapshot struct {
	ID string // and its folder's name in the repository
	Owned
	Volume      string // that it was made of
	SizeGiB     int
	Description string
	Created     time.Time
	Tags        Tags

	// Snapshots of one Line share blocks, and Key, which these are sealed with. A line has the
	// id of its first one, and Parent is the one that this was made to follow.
	Line   string
	Parent string
	Key    []byte
	// KMSKey is the ARN of the key that Key is encrypted under; empty: the snapshot is not encrypted, as far as its user
	// knows, and Key is as it is used.
	KMSKey string
	// Source is the snapshot of another line that this is a copy of; empty: it is none, or shares the blocks.
	Source string
	// Moment is the same for snapshots of one instance that are made at one moment; empty: it is by itself.
	Moment string
	// Copied says that it is made of Parent, and of no volume.
	Copied bool
	// Rebooted says that the guest is to reboot for it.
	Rebooted bool
	// Repository is where its blocks are.
	Repository string

	// Users are the accounts that may make volumes of it, sorted; Public has all do so.
	Users  []string
	Public bool
	Lock   SnapshotLock
	Tier   SnapshotTier
	// FastRestores are the zones where it has fast restores, with the time since when.
	FastRestores map[string]time.Time
	Bin          Bin
	// Upload is set of one whose blocks its user sends.
	Upload SnapshotUpload
	// Import is set of one that is made of a disk in a file.
	Import DiskImport `since:"3"`
	// Platform is PlatformWindows for the root disk of a Windows instance or import. RegisterImage passes it on.
	Platform string `since:"10"`
	// Unused says that its volume had not yet been any instance's disk. It then has no TPM state and no UEFI variables.
	Unused bool `since:"15"`

	// Backup is the operator's backup that the snapshot belongs to. Its account cannot delete it.
	Backup string `since:"7"`
	// Verified is when the block that was checked longest ago was read from the repository. Zero is never.
	Verified time.Time `since:"7"`
	// Damage says why a completed snapshot cannot be read. No new snapshot builds on a line that has a damaged one.
	Damage string `since:"7"`

	// What follows is written by the lifecycle package.
	Host      string // which makes it, or removes it
	State     SnapshotState
	Begun     bool   // it has what the volume had until now, whatever is written from here on
	Progress  int    // percent
	Message   string // why it failed, or does not go on
	Completed time.Time
	Stored    int64 // bytes that it put into the repository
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

// Busy reports whether a host has something to do for the snapshot.
func (s *Snapshot) Busy() bool { return s.State == SnapshotPending || s.State == SnapshotDeleted }

// SnapshotUpload is how far a snapshot is whose blocks its user sends. The zero value is any other's.
type SnapshotUpload struct {
	// Patience is how long it waits for the next block, and Written when one came last, to some minutes; that is the
	// lifecycle package's to write.
	Patience time.Duration
	Written  time.Time
	// Sent says that all of it was sent, and how many blocks that were.
	Sent     bool
	Blocks   int64
	Checksum []byte // SHA-256 of their SHA-256s, in their order; empty: not known
}

// Open reports whether a snapshot takes blocks.
func (s *Snapshot) Open() bool {
	return s.State == SnapshotPending && s.Upload.Patience > 0 && !s.Upload.Sent
}

// OwnedBy reports whether a snapshot is an account's to use: one in the recycle bin is not.
func (s *Snapshot) OwnedBy(account, region string) bool {
	return !s.Bin.Holds() && s.Owned.OwnedBy(account, region)
}

// SharedWith returns the accounts with which a snapshot is shared; "all" is every one.
func (s *Snapshot) SharedWith() []string {
	if s.Bin.Holds() || s.State == SnapshotDeleted {
		return nil
	}
	if s.Public {
		return append([]string{"all"}, s.Users...)
	}
	return s.Users
}

// SnapshotLock keeps a snapshot from being deleted. The zero value is none.
type SnapshotLock struct {
	Mode       string // governance or compliance
	Created    time.Time
	Days       int       // for which it lasts, from when the snapshot is completed; 0: until Expires
	Expires    time.Time // zero: see Days
	CoolOff    int       // hours for which a lock in compliance mode can still be undone
	CoolOffEnd time.Time
}

// The states of a lock.
const (
	LockCoolOff = "compliance-cooloff"
	LockExpired = "expired"
	Governance  = "governance"
	Compliance  = "compliance"
)

// LockSpan returns when a snapshot's lock began to last, and when it ends. Both are zero while it
// waits for the snapshot to be completed.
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

// LockState is the state of a snapshot's lock, in EC2's words; empty is none.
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

// SnapshotTier says whether a snapshot is in the archive. Its blocks are where they were: what an archived one
// lacks is that volumes are made of it.
type SnapshotTier struct {
	Archived time.Time // zero: it is in the standard tier
	// Until is the end of a temporary restore, in which an archived snapshot can be used.
	Until time.Time
	// Last is what was last asked for, in EC2's words, and LastAt when.
	Last   string
	LastAt time.Time
}

// Away reports whether a snapshot has to be restored from the archive before it is used.
func (t SnapshotTier) Away(now time.Time) bool {
	return !t.Archived.IsZero() && !now.Before(t.Until)
}

// Snapshots returns those that an image's volumes begin as.
func (i *Image) Snapshots() []string {
	out := []string{i.SnapshotID}
	for _, d := range i.Devices {
		if d.SnapshotID != "" {
			out = append(out, d.SnapshotID)
		}
	}
	return out
}
