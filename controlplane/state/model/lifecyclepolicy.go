package model

import "time"

// LifecyclePolicy makes snapshots or images by schedules, and deletes old ones.
type LifecyclePolicy struct {
	ID          string
	Owned       // no account: the operator's, on the volumes of all
	Description string
	Role        string // ARN of whom it acts as; the operator's has none
	Enabled     bool
	Message     string // why something could not be done last
	Details     []byte // what it does, as the API has it, in JSON
	// Default is VOLUME or INSTANCE of a policy on all that lack newer backups; empty: it goes by tags.
	Default  string
	Created  time.Time
	Modified time.Time
	Tags     Tags
	Runs     []PolicyRun // of its schedules, in their order
	// Place, Key and Saved belong to the operator's backups before schema 7, which turns that policy into a BackupPlan.
	Place string
	Key   []byte
	Saved time.Time
	// ActsFor is the user or role with whose permissions it creates and deletes its snapshots and images.
	ActsFor Delegation `since:"8"`
}

// PolicyRun is how far a schedule is.
type PolicyRun struct {
	Due   time.Time // when it makes the next
	After string    // the last target that was done since then; empty: none
}
