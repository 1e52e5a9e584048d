package model

import "time"

// Job is an operation with several steps that the leader carries out. See package job.
type Job struct {
	ID string // job-...
	Owned
	Kind string
	Name string // of what it restores or creates, for people
	// Subject is the resource that it is about. No other job can begin on a resource in Locks until this job has ended.
	Subject string
	Locks   []string
	// Delegation is whom its steps act for. User is that caller's ARN.
	Delegation Delegation
	User       string
	// Token is the client token of the request that began it.
	Token   string
	Created time.Time

	// Data is the kind's plan and what its steps have recorded, as JSON.
	Data  []byte
	Steps []JobStep
	State JobState
	// Error says why it is being undone or has failed. Result is the ID of what it has created.
	Error  string
	Result string
	Ended  time.Time
}

// JobStep is one step of a Job.
type JobStep struct {
	Name string // stable, because a later release must continue the job
	Done bool   // and not undone
	// Waiting says what it waits for. Troubled is since when that has been something that should not last.
	Waiting  string
	Troubled time.Time
}

// JobState is how far a Job is.
type JobState string

// The states of a job.
const (
	JobRunning   JobState = "running"
	JobUndoing   JobState = "undoing"
	JobSucceeded JobState = "succeeded"
	JobFailed    JobState = "failed"
)

// Active reports whether the job has not ended.
func (j *Job) Active() bool { return j.Ended.IsZero() }
