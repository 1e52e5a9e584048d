package model

import "time"

// RootTaskState is how far the replacement of a root volume is, in EC2's words.
type RootTaskState string

// The states of a replacement.
const (
	RootTaskPending    RootTaskState = "pending"
	RootTaskInProgress RootTaskState = "in-progress"
	RootTaskSucceeded  RootTaskState = "succeeded"
	RootTaskFailed     RootTaskState = "failed" // the instance has its old root volume
)

// RootTask replaces the root volume of an instance that runs.
type RootTask struct {
	ID string // replacevol-...
	Owned
	Instance string
	// Snapshot or Image is what was asked for; without both the volume is to be as at the instance's launch.
	Snapshot       string
	Image          string
	DeleteReplaced bool
	Tags           Tags
	Created        time.Time

	Old, New string // volumes
	// LaunchDigest and LaunchSnapshot are what the instance's first root volume began as.
	LaunchDigest, LaunchSnapshot string

	// What follows is written by the lifecycle package.
	State RootTaskState
	Ended time.Time
}

// Busy reports whether the instance is still to get its new root volume.
func (t *RootTask) Busy() bool { return t.State == RootTaskInProgress }
