package model

import "time"

// RootTaskState is the state of a root volume replacement, as EC2 names it.
type RootTaskState string

// The states of a replacement.
const (
	RootTaskPending    RootTaskState = "pending"
	RootTaskInProgress RootTaskState = "in-progress"
	RootTaskSucceeded  RootTaskState = "succeeded"
	RootTaskFailed     RootTaskState = "failed" // the instance keeps its old root volume
)

// RootTask replaces the root volume of a running instance.
type RootTask struct {
	ID string // replacevol-...
	Owned
	Instance string
	// Snapshot or Image is the requested source. If both are empty, the volume is restored to its state at launch.
	Snapshot       string
	Image          string
	DeleteReplaced bool
	Tags           Tags
	Created        time.Time

	Old, New string // volume IDs
	// LaunchDigest and LaunchSnapshot identify the initial content of the instance's first root volume.
	LaunchDigest, LaunchSnapshot string

	// The lifecycle package writes the following fields.
	State RootTaskState
	Ended time.Time
}

// Busy reports whether the replacement is in progress.
func (t *RootTask) Busy() bool { return t.State == RootTaskInProgress }
