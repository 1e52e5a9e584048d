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

// GetImportRequest is the structure of that name in the model.
type GetImportRequest struct {
	JobId *string
}

// GetImportResponse is the structure of that name in the model.
type GetImportResponse struct {
	SnapshotIds     []string
	OpenSnapshotIds []string
	Checkpoint      *string
}

// GetJobRequest is the structure of that name in the model.
type GetJobRequest struct {
	JobId *string
}

// GetJobResponse is the structure of that name in the model.
type GetJobResponse struct {
	Job *Job
}

// Interface is the structure of that name in the model.
type Interface struct {
	SubnetId   *string
	MacAddress *string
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

// Machine is the structure of that name in the model.
type Machine struct {
	Name             *string
	Architecture     *string
	InstanceType     *string
	Windows          *bool
	Uefi             *bool
	UefiData         *string
	SecureBoot       *bool
	Tpm              *bool
	DiskSizes        []int64
	VolumeType       *string
	Interfaces       []*Interface
	SecurityGroupIds []string
	InstanceTags     map[string]string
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

// PlanImportRequest is the structure of that name in the model.
type PlanImportRequest struct {
	Machine *Machine
}

// PlanImportResponse is the structure of that name in the model.
type PlanImportResponse struct {
}

// PlanResizeRequest is the structure of that name in the model.
type PlanResizeRequest struct {
	InstanceId   *string
	InstanceType *string
}

// PlanResizeResponse is the structure of that name in the model.
type PlanResizeResponse struct {
	Effects []string
}

// PlanRollbackRequest is the structure of that name in the model.
type PlanRollbackRequest struct {
	InstanceId *string
	SnapshotId *string
	KeptDisks  *bool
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

// StartImportRequest is the structure of that name in the model.
type StartImportRequest struct {
	Machine     *Machine
	Checkpoint  *string
	ClientToken *string
}

// StartImportResponse is the structure of that name in the model.
type StartImportResponse struct {
	Job *Job
}

// StartResizeRequest is the structure of that name in the model.
type StartResizeRequest struct {
	InstanceId   *string
	InstanceType *string
	ClientToken  *string
}

// StartResizeResponse is the structure of that name in the model.
type StartResizeResponse struct {
	Job *Job
}

// StartRollbackRequest is the structure of that name in the model.
type StartRollbackRequest struct {
	InstanceId  *string
	SnapshotId  *string
	KeptDisks   *bool
	PlanId      *string
	ClientToken *string
}

// StartRollbackResponse is the structure of that name in the model.
type StartRollbackResponse struct {
	Job *Job
}

// UpdateImportRequest is the structure of that name in the model.
type UpdateImportRequest struct {
	JobId      *string
	Checkpoint *string
	Percent    *int64
}

// UpdateImportResponse is the structure of that name in the model.
type UpdateImportResponse struct {
}
