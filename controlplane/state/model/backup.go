package model

import "time"

// BackupPlanID is the id of the only BackupPlan.
const BackupPlanID = "plan"

// BackupPlan says where and when the operator's backups are made. Package backup writes it.
type BackupPlan struct {
	ID    string
	Owned // the operator's account, which receives the events about backups

	Enabled    bool
	Since      time.Time // when backups were last turned on, moved or restored
	Hours      int       // the interval between backups
	At         string    // the UTC time of day of one backup, such as 03:00
	Keep       int       // the number of complete backups to keep
	VerifyDays int       // the interval between checks of the same data

	Place      string // a folder's path or a bucket's URL, as hosts reach it
	Repository string // the id of the repository at Place
	// Login has the keys and the CA of the bucket at Place, as package bucketlogin encodes them. CopyLogin is the same for Copy.
	Login     []byte `since:"26" sealed:"own"`
	CopyLogin []byte `since:"26" sealed:"own"`
	// Machine is the ID of the host or the server whose disk has Place. It is empty if Place is outside the cloud's machines.
	Machine string `since:"23,optional"`
	// MachineStated says that the operator has stated Machine. Otherwise Mica derives it from the hosts' reports.
	MachineStated bool `since:"23"`
	// Owner identifies this cloud in the repository's owner file. A restored cloud has a new one, and its earlier one
	// is FormerOwner.
	Owner       string
	FormerOwner string
	Access      RepositoryAccess
	// Key seals the saved states and the images. It is the key that the operator keeps.
	Key []byte `sealed:"own"`

	Due     time.Time // when the next backup begins
	Full    bool      // the next backup stores all blocks again
	Saved   time.Time // when the state was last saved
	Trouble string    // why saving the state or using the repository failed; empty after a success
	// Images are the imported images that the repository holds, by digest.
	Images  map[string]BackupImage
	Copy    BackupCopy
	Restore BackupRestore
	// Problems are the problems that the last backup event reported.
	Problems []string

	// PeerCopies turns peer copies on. They use only Key and Restore, so the plan may have no Place. PeerInterval is the time between the
	// copies of a bucket, and KeyShown says that the operator has asked for the key.
	PeerCopies   bool          `since:"18"`
	PeerInterval time.Duration `since:"18"`
	KeyShown     bool          `since:"18,optional"`
}

// RepositoryAccess says what a cloud may do in its repository.
type RepositoryAccess string

// The kinds of access.
const (
	// AccessOwner allows everything.
	AccessOwner RepositoryAccess = ""
	// AccessWaiting is the access of a restored cloud until the original one is known to be gone. It adds snapshots,
	// deletes nothing and makes no backups.
	AccessWaiting RepositoryAccess = "waiting"
	// AccessTrial only reads.
	AccessTrial RepositoryAccess = "trial"
)

// BackupImage is an imported image in the repository.
type BackupImage struct {
	Verified time.Time // when the whole image was last read
	Damage   string
}

// BackupBucket is the archive of a bucket's objects in one backup.
type BackupBucket struct {
	Name             string
	Folder, Manifest string    // in the repository
	Stored           int64     // the bytes that this backup added
	Verified         time.Time // the oldest read of any of its blobs
	Damage           string
}

// BackupCopy is a second repository that receives every backup. The zero value is none.
type BackupCopy struct {
	Place      string
	Repository string
	Backup     string    // the newest backup that was copied and read back
	Copied     time.Time // when that backup was copied
	Verified   time.Time // when all blocks of a backup were last read there
	Trouble    string
}

// BackupRestore is the restore that this cloud came from. The zero value is none.
type BackupRestore struct {
	Begun, Ended time.Time
	From         string // name of the saved state
	Newest       string // the repository's newest state then; a newer one is from a cloud that still runs
	// Volumes, Instances and Images count the resources that the restore recovers.
	Volumes, Instances, Images int
	ImagesLeft                 []string // digests of the images that are still to be fetched
	// Missing lists what cannot be restored, one line for each item.
	Missing []string

	Buckets int `since:"11"`
	// BucketsLeft are the buckets that are still to be filled, by Bucket.StableID. A bucket that is in no backup has no
	// Manifest.
	BucketsLeft map[string]BackupBucket `since:"11"`
	// BucketStore is the restored cloud's object store, once the first leader has chosen it.
	BucketStore string `since:"11"`
}

// Running reports whether a restore has begun and not ended.
func (r BackupRestore) Running() bool { return !r.Begun.IsZero() && r.Ended.IsZero() }

// BackupState is the progress of a backup.
type BackupState string

// The states of a backup.
const (
	BackupRunning    BackupState = "running"    // its snapshots are being created and read back
	BackupRecording  BackupState = "recording"  // its state is being saved
	BackupComplete   BackupState = "complete"   // everything was read back from the repository
	BackupIncomplete BackupState = "incomplete" // as complete, except for what Missing lists
	BackupFailed     BackupState = "failed"     // it contains nothing
)

// Backup is one run of the plan: a saved state, and the snapshots whose Backup field names it.
type Backup struct {
	ID           string
	State        BackupState
	Repository   string
	Full         bool
	Begun, Ended time.Time
	// Record names its saved state in the repository. Backups of releases before schema 7 have none.
	Record string
	Images []string // digests
	// Missing lists what the backup lacks, or why it failed, one line for each item.
	Missing []string
	// Verified is when the least recently verified part of the backup was read.
	Verified time.Time
	Damage   string
	Damaged  time.Time // when the damage was found

	// The remaining fields are used while the backup runs. It covers the volumes that were created up to Cutoff. Rounds
	// counts how often Cutoff was moved to include new volumes.
	Cutoff   time.Time
	Rounds   int
	Failures map[string]BackupFailure // by volume or Bucket.StableID

	Buckets map[string]BackupBucket `since:"11"` // by Bucket.StableID
}

// Open reports whether the backup is still in progress.
func (b *Backup) Open() bool { return b.State == BackupRunning || b.State == BackupRecording }

// BackupFailure records the failed attempts to back up a volume.
type BackupFailure struct {
	Tries  int
	Reason string
	Full   bool // the next attempt must not build on earlier snapshots
}

// VolumeRestore is the current step of a volume's restore. The zero value means that no restore is in progress.
type VolumeRestore string

// The steps of a volume's restore. The volume cannot be used during the first two.
const (
	// RestoreUnchecked: hosts may hold an earlier file with the volume's name, which must be set aside first.
	RestoreUnchecked VolumeRestore = "unchecked"
	// RestoreClearing: the hosts in Leftovers delete the content that is being replaced.
	RestoreClearing VolumeRestore = "clearing"
	// RestoreLoading: the volume loads while its guest runs.
	RestoreLoading VolumeRestore = "loading"
	// RestoreFetching: the volume has no guest, and its host fetches all of it.
	RestoreFetching VolumeRestore = "fetching"
)

// Blocks reports whether the volume cannot be used yet.
func (r VolumeRestore) Blocks() bool { return r == RestoreUnchecked || r == RestoreClearing }
