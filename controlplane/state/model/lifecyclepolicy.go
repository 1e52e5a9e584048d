package model

import "time"

// LifecyclePolicy is a Data Lifecycle Manager policy. It creates snapshots or images on schedules, and deletes old
// ones.
type LifecyclePolicy struct {
	ID          string
	Owned       // without an account, it is the operator's policy for the volumes of all accounts
	Description string
	Role        string // the execution role's ARN; empty for the operator's policy
	Enabled     bool
	Message     string // the most recent error
	Details     []byte // the API's PolicyDetails, in JSON
	// Default is VOLUME or INSTANCE for a default policy, which covers all such resources without a recent backup. It
	// is empty for a policy that selects resources by tags.
	Default  string
	Created  time.Time
	Modified time.Time
	Tags     Tags
	Runs     []PolicyRun // one for each schedule, in the same order
	// Place, Key and Saved belong to the operator's backups before schema 7, which turns that policy into a BackupPlan.
	Place string
	Key   []byte
	Saved time.Time
	// ActsFor is the user or role whose permissions the policy uses to create and delete snapshots and images.
	ActsFor Delegation `since:"8,optional"`
}

// PolicyRun is the progress of a schedule.
type PolicyRun struct {
	Due   time.Time // when the schedule next runs
	After string    // the last target that the current run has processed; empty if there is none
}
