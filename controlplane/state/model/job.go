package model

import "time"

// Job is an operation with several steps that the leader carries out. See package job.
type Job struct {
	ID string // job-...
	Owned
	Kind string
	Name string // the display name of the resource that the job restores or creates
	// Subject is the resource that the job works on. No other job can begin on a resource in Locks until this job has
	// ended.
	Subject string
	Locks   []string
	// Delegation is the caller whose permissions the steps use. User is that caller's ARN.
	Delegation Delegation
	User       string
	// Token is the client token of the request that began it.
	Token   string
	Created time.Time

	// Data is the job's plan and the values that its steps have recorded, as JSON. Its format depends on Kind.
	Data  []byte
	Steps []JobStep
	State JobState
	// Error says why the job is being undone or has failed. Result is the ID of the resource that it created.
	Error  string
	Result string
	Ended  time.Time
}

// JobCanceled is the Error of a job that a user has canceled.
const JobCanceled = "it was canceled"

// JobStep is one step of a Job.
type JobStep struct {
	Name string // stable, because a later release must continue the job
	Done bool   // the step has finished and has not been undone
	// Waiting describes what the step waits for. Troubled is when it began to wait for a condition that has a time
	// limit.
	Waiting  string
	Troubled time.Time
	// Target is the name of the machine that the step works on, in a job that repeats its steps for several machines.
	Target string `since:"19"`
}

// JobState is the progress of a Job.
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

// OfOperator reports whether the job works on the cloud's machines. Such a job has no region, so no account's API shows it.
func (j *Job) OfOperator() bool { return j.Region == "" }

// The locks of the operator's jobs. All of them hold LockMachines, so only one runs at a time.
const (
	LockMachines = "machines"
	LockSchema   = "schema" // no newer schema is put in force, because a server may still be rolled back
)
