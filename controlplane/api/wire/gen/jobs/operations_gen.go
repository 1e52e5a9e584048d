// Code generated from gen/models and gen/members/jobs.txt; DO NOT EDIT.

package jobs

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Mica Jobs.
var Service = &protocol.Service{
	Name: "jobs", Signs: "jobs", Policy: "jobs", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2026-12-29", Namespace: "", Target: "MicaJobs", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationException",
	Sensitive: map[string][]string{
		"PlanImport":  {"UefiData"},
		"StartImport": {"UefiData"},
	},
}

// The methods Operation implement client.Request.

func (*PlanRollbackRequest) Operation() (*protocol.Service, string, *PlanRollbackResponse) {
	return Service, "PlanRollback", new(PlanRollbackResponse)
}
func (*StartRollbackRequest) Operation() (*protocol.Service, string, *StartRollbackResponse) {
	return Service, "StartRollback", new(StartRollbackResponse)
}
func (*PlanCloneRequest) Operation() (*protocol.Service, string, *PlanCloneResponse) {
	return Service, "PlanClone", new(PlanCloneResponse)
}
func (*StartCloneRequest) Operation() (*protocol.Service, string, *StartCloneResponse) {
	return Service, "StartClone", new(StartCloneResponse)
}
func (*PlanResizeRequest) Operation() (*protocol.Service, string, *PlanResizeResponse) {
	return Service, "PlanResize", new(PlanResizeResponse)
}
func (*StartResizeRequest) Operation() (*protocol.Service, string, *StartResizeResponse) {
	return Service, "StartResize", new(StartResizeResponse)
}
func (*PlanImportRequest) Operation() (*protocol.Service, string, *PlanImportResponse) {
	return Service, "PlanImport", new(PlanImportResponse)
}
func (*StartImportRequest) Operation() (*protocol.Service, string, *StartImportResponse) {
	return Service, "StartImport", new(StartImportResponse)
}
func (*GetImportRequest) Operation() (*protocol.Service, string, *GetImportResponse) {
	return Service, "GetImport", new(GetImportResponse)
}
func (*UpdateImportRequest) Operation() (*protocol.Service, string, *UpdateImportResponse) {
	return Service, "UpdateImport", new(UpdateImportResponse)
}
func (*ListJobsRequest) Operation() (*protocol.Service, string, *ListJobsResponse) {
	return Service, "ListJobs", new(ListJobsResponse)
}
func (*GetJobRequest) Operation() (*protocol.Service, string, *GetJobResponse) {
	return Service, "GetJob", new(GetJobResponse)
}
func (*CancelJobRequest) Operation() (*protocol.Service, string, *CancelJobResponse) {
	return Service, "CancelJob", new(CancelJobResponse)
}
func (*DeleteJobRequest) Operation() (*protocol.Service, string, *DeleteJobResponse) {
	return Service, "DeleteJob", new(DeleteJobResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"CancelJob",
	"DeleteJob",
	"GetImport",
	"GetJob",
	"ListJobs",
	"PlanClone",
	"PlanImport",
	"PlanResize",
	"PlanRollback",
	"StartClone",
	"StartImport",
	"StartResize",
	"StartRollback",
	"UpdateImport",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"PlanRollback",
	"StartRollback",
	"PlanClone",
	"StartClone",
	"PlanResize",
	"StartResize",
	"PlanImport",
	"StartImport",
	"GetImport",
	"UpdateImport",
	"ListJobs",
	"GetJob",
	"CancelJob",
	"DeleteJob",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"PlanRollback":  "{\"InstanceId\":\"x\"}",
	"StartRollback": "{\"InstanceId\":\"x\"}",
	"PlanClone":     "{\"InstanceId\":\"x\",\"Name\":\"x\"}",
	"StartClone":    "{\"InstanceId\":\"x\",\"Name\":\"x\"}",
	"PlanResize":    "{\"InstanceId\":\"x\",\"InstanceType\":\"x\"}",
	"StartResize":   "{\"InstanceId\":\"x\",\"InstanceType\":\"x\"}",
	"PlanImport":    "{\"Machine\":{\"Architecture\":\"x86_64\",\"DiskSizes\":[1],\"InstanceType\":\"x\",\"Interfaces\":[{\"SubnetId\":\"x\"}],\"Name\":\"x\"}}",
	"StartImport":   "{\"Machine\":{\"Architecture\":\"x86_64\",\"DiskSizes\":[1],\"InstanceType\":\"x\",\"Interfaces\":[{\"SubnetId\":\"x\"}],\"Name\":\"x\"}}",
	"GetImport":     "{\"JobId\":\"x\"}",
	"UpdateImport":  "{\"Checkpoint\":\"x\",\"JobId\":\"x\",\"Percent\":1}",
	"ListJobs":      "{}",
	"GetJob":        "{\"JobId\":\"x\"}",
	"CancelJob":     "{\"JobId\":\"x\"}",
	"DeleteJob":     "{\"JobId\":\"x\"}",
}
