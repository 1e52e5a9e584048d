package model

import "time"

// The values of BucketJob.Stage.
const (
	BucketRestoring = "restoring"
	// BucketFilling is the first stage of a failover, which then continues like a move. The bucket's row names no store meanwhile.
	BucketFilling = "filling"
	// The stages of a move. A move that fails or is canceled also passes the last two, with the bucket in its old store.
	BucketCopying  = "copying"
	BucketOpening  = "opening"  // the copy that the bucket's row names begins to accept writes
	BucketCleaning = "cleaning" // the other copy is deleted
	BucketJobEnded = "ended"
)

// BucketJob is the operator's latest move, restore or failover of a bucket. The leader runs it; see controlplane/backup/DESIGN.md.
type BucketJob struct {
	Name string // of the bucket
	// Bucket is the bucket's StableID.
	Bucket string
	Stage  string
	// Epoch grows with each attempt, and with a cancellation. Stores refuse the requests of an earlier attempt.
	Epoch        int64
	Begun, Ended time.Time

	// From and To are the stores of a move or a failover.
	From, To string

	// Backup and Archive are the source of a restore, which is limited to the keys with Prefix.
	Backup  string
	Archive BackupBucket
	Prefix  string
	// NewIndex says that the bucket's directory is still to be set aside, because its index is damaged.
	NewIndex bool
	// AllVersions makes a restore from kept copies also add the versions that are older than KeptBucket.Saved.
	AllVersions bool `since:"23"`

	// Failover is nil unless the job is a failover.
	Failover *BucketFailover `since:"23"`

	// Versions and Bytes count what the attempts have written.
	Versions, Bytes int64
	// Waiting is the error of the last attempt, and Error says why the job has failed.
	Waiting, Error string
	Notes          []string
}

// Active reports whether the job has not ended. j may be nil.
func (j *BucketJob) Active() bool { return j != nil && j.Stage != BucketJobEnded }

// Restores reports whether the job is filling its bucket from a backup. j may be nil.
func (j *BucketJob) Restores() bool { return j != nil && j.Stage == BucketRestoring }

// Fills reports whether the job is a failover whose bucket has no store yet. j may be nil.
func (j *BucketJob) Fills() bool { return j != nil && j.Stage == BucketFilling }

// BucketFailover is what a failover needs besides the fields of a move and a restore.
type BucketFailover struct {
	Server string    // the name of the server that is down
	Saved  time.Time // the time of the copy to which the bucket returns
	// Reopen says that the failover has replaced a move, which may have left the old copy closed.
	Reopen bool
}

// KeptBucket is a copy of a bucket that stayed in its store when the bucket continued in another store. It may have the only
// copy of the last writes. Clients cannot reach it, and it counts against no quota.
type KeptBucket struct {
	// ID is the copy's name in its store once it is set aside.
	ID string
	Owned
	// Name and Bucket are the bucket's name and StableID. The bucket may have been deleted.
	Name, Bucket string
	Store        string
	Server       string // the name of the server that had the store
	Created      time.Time
	// Saved is the time up to which the bucket got this copy's versions. It is zero if that is unknown.
	Saved time.Time
	// Epoch closes the copy's fence. Every job that later writes under the copy's old name has a higher epoch.
	Epoch int64

	// These are the bucket's settings that its objects need.
	Versioning string
	Lock       BucketLock
	Encryption BucketEncryption
	Key        []byte

	// Path is the copy's present name in its store. It is empty until the leader has reached the store and closed the copy.
	// An external store cannot rename the copy to ID.
	Path string
	// Recovered is the time at which a restore last took the missing versions from it.
	Recovered time.Time
	// Discarded asks the leader to delete the copy as soon as its store is reachable.
	Discarded bool
}
