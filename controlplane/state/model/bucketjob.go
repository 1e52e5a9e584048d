package model

import "time"

// The values of BucketJob.Stage.
const (
	BucketRestoring = "restoring"
	// The stages of a move. A move that fails or is canceled also passes the last two, with the bucket in its old store.
	BucketCopying  = "copying"
	BucketOpening  = "opening"  // the copy that the bucket's row names begins to accept writes
	BucketCleaning = "cleaning" // the other copy is deleted
	BucketJobEnded = "ended"
)

// BucketJob is the operator's latest move or restore of a bucket. The leader runs it; see controlplane/backup/DESIGN.md.
type BucketJob struct {
	Name string // of the bucket
	// Bucket is the bucket's StableID.
	Bucket string
	Stage  string
	// Epoch grows with each attempt, and with a cancellation. Stores refuse the requests of an earlier attempt.
	Epoch        int64
	Begun, Ended time.Time

	// From and To are the stores of a move.
	From, To string

	// Backup and Archive are the source of a restore, which is limited to the keys with Prefix.
	Backup  string
	Archive BackupBucket
	Prefix  string
	// NewIndex says that the bucket's directory is still to be set aside, because its index is damaged.
	NewIndex bool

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
