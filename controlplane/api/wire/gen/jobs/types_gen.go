// Code generated from gen/models and gen/members/jobs.txt; DO NOT EDIT.

// Package jobs holds the generated types of Mica Jobs; see package gen.
package jobs

// CancelJobRequest is the structure of that name in the model.
type CancelJobRequest struct {
	JobId *string
}

// CancelJobResponse is the structure of that name in the model.
type CancelJobResponse struct {
}

// DeleteJobRequest is the structure of that name in the model.
type DeleteJobRequest struct {
	JobId *string
}

// DeleteJobResponse is the structure of that name in the model.
type DeleteJobResponse struct {
}

// GetJobRequest is the structure of that name in the model.
type GetJobRequest struct {
	JobId *string
}

// GetJobResponse is the structure of that name in the model.
type GetJobResponse struct {
	Job *Job
}

// Job is the structure of that name in the model.
type Job struct {
	JobId     *string
	Kind      *string
	Subject   *string
	Name      *string
	State     *string
	Progress  *string
	Error     *string
	Result    *string
	StartedBy *string
	Own       *bool
	Created   *string
	Ended     *string
}

// ListJobsRequest is the structure of that name in the model.
type ListJobsRequest struct {
	Subject *string
}

// ListJobsResponse is the structure of that name in the model.
type ListJobsResponse struct {
	Jobs []*Job
}

// PlanCloneRequest is the structure of that name in the model.
type PlanCloneRequest struct {
	InstanceId *string
	SnapshotId *string
	Name       *string
}

// PlanCloneResponse is the structure of that name in the model.
type PlanCloneResponse struct {
	Effects []string
}

// PlanRollbackRequest is the structure of that name in the model.
type PlanRollbackRequest struct {
	InstanceId *string
	SnapshotId *string
}

// PlanRollbackResponse is the structure of that name in the model.
type PlanRollbackResponse struct {
	SnapshotId   *string
	SnapshotName *string
	Effects      []string
	PlanId       *string
}

// StartCloneRequest is the structure of that name in the model.
type StartCloneRequest struct {
	InstanceId  *string
	SnapshotId  *string
	Name        *string
	ClientToken *string
}

// StartCloneResponse is the structure of that name in the model.
type StartCloneResponse struct {
	Job *Job
}

// StartRollbackRequest is the structure of that name in the model.
type StartRollbackRequest struct {
	InstanceId  *string
	SnapshotId  *string
	PlanId      *string
	ClientToken *string
}

// StartRollbackResponse is the structure of that name in the model.
type StartRollbackResponse struct {
	Job *Job
}
