package model

import "time"

// An Operation is a row that describes work in several steps, which continues after the request that began it. A row type
// declares that with these methods. Every restore then interrupts its unfinished rows, and package operation can run them.
type Operation interface {
	// Unfinished reports whether the work has not ended.
	Unfinished() bool
	// Interrupt tells unfinished work to begin no further step. Call it on a copy of the row. It sets only fields that every
	// schema with the table has, because a restore may not raise the schema.
	Interrupt(reason string, now time.Time)
	// Ending reports whether the work only cleans up or waits for its outcome. Such work is not interrupted.
	Ending() bool
}

// Unfinished implements Operation.
func (j *Job) Unfinished() bool { return j.Active() }

// Interrupt implements Operation. It undoes nothing, because the steps may have gone further than the row says.
func (j *Job) Interrupt(reason string, now time.Time) {
	j.State = JobFailed
	j.Error = reason
	j.Ended = now
}

// Ending implements Operation. A job that is being undone still changes resources. The operator's jobs notice a restore by
// themselves, and then undo their steps: see package maintenance.
func (j *Job) Ending() bool { return j.OfOperator() }

// Unfinished implements Operation.
func (s *Stack) Unfinished() bool { return s.Status.Busy() }

// Interrupt implements Operation. The user can then roll the stack back, or delete it.
func (s *Stack) Interrupt(reason string, _ time.Time) {
	s.Status = s.Status.Stopped()
	s.Reason = reason
	s.Operation.Cause = reason
}

// Ending implements Operation. A rollback still deletes resources.
func (s *Stack) Ending() bool { return false }

// Unfinished implements Operation.
func (a *Automation) Unfinished() bool { return a.Ended.IsZero() }

// Interrupt implements Operation.
func (a *Automation) Interrupt(reason string, _ time.Time) { a.Abandon = reason }

// Ending implements Operation.
func (a *Automation) Ending() bool { return a.Abandon != "" }

// Unfinished implements Operation.
func (o *WindowOpening) Unfinished() bool { return o.Ended.IsZero() }

// Interrupt implements Operation.
func (o *WindowOpening) Interrupt(reason string, _ time.Time) { o.Abandon = reason }

// Ending implements Operation.
func (o *WindowOpening) Ending() bool { return o.Abandon != "" }

// Unfinished implements Operation.
func (i *Invocation) Unfinished() bool { return i.Status == RunPending || i.Status == RunInProgress }

// Interrupt implements Operation.
func (i *Invocation) Interrupt(string, time.Time) { i.Cancel = true }

// Ending implements Operation.
func (i *Invocation) Ending() bool { return i.Cancel }

// Unfinished implements Operation.
func (b *ImageBuild) Unfinished() bool { return b.Ended.IsZero() }

// Interrupt implements Operation. The build then terminates its instance.
func (b *ImageBuild) Interrupt(reason string, _ time.Time) { b.Abandon = reason }

// Ending implements Operation.
func (b *ImageBuild) Ending() bool { return b.Abandon != "" }

// Unfinished implements Operation.
func (e *Experiment) Unfinished() bool { return e.Active() }

// Interrupt implements Operation. The experiment then undoes its faults.
func (e *Experiment) Interrupt(reason string, _ time.Time) {
	e.Status = ExperimentStopping
	e.Reason = reason
}

// Ending implements Operation.
func (e *Experiment) Ending() bool { return e.Status == ExperimentStopping }

// The states of a VaultJob that has not begun, and of one that was given up.
const (
	VaultJobCreated = "CREATED"
	VaultJobAborted = "ABORTED"
)

// Unfinished implements Operation.
func (j *VaultJob) Unfinished() bool { return j.Ended.IsZero() }

// Interrupt implements Operation.
func (j *VaultJob) Interrupt(reason string, now time.Time) {
	j.State = VaultJobAborted
	j.Message = reason
	j.Ended = now
	j.ActsFor = Delegation{}
}

// Ending implements Operation. A job makes all its calls when it begins. After that it only watches its snapshots or volumes.
func (j *VaultJob) Ending() bool { return j.State != VaultJobCreated }

// Unfinished implements Operation.
func (t *RootTask) Unfinished() bool { return t.Busy() }

// Interrupt implements Operation. The instance keeps its root volume.
func (t *RootTask) Interrupt(_ string, now time.Time) {
	t.State = RootTaskFailed
	t.Ended = now
}

// Ending implements Operation.
func (t *RootTask) Ending() bool { return false }

// Unfinished implements Operation.
func (j *BucketJob) Unfinished() bool { return j.Active() }

// Interrupt implements Operation.
func (j *BucketJob) Interrupt(reason string, now time.Time) {
	j.Epoch++
	j.Stage = BucketJobEnded
	j.Error = reason
	j.Waiting = ""
	j.Ended = now
}

// Ending implements Operation. A move or a failover cannot stop halfway, because the bucket may be closed to writes. A
// store refuses the job's requests once it has seen a later attempt.
func (j *BucketJob) Ending() bool { return !j.Restores() }
