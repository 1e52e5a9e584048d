// Code generated from gen/models and gen/members/course.txt; DO NOT EDIT.

package course

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Mica Course.
var Service = &protocol.Service{
	Name: "course", Signs: "course", Policy: "course", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2026-12-28", Namespace: "", Target: "MicaCourse", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid:   "ValidationException",
	Sensitive: map[string][]string{},
}

// The methods Operation implement client.Request.

func (*ListExercisesRequest) Operation() (*protocol.Service, string, *ListExercisesResponse) {
	return Service, "ListExercises", new(ListExercisesResponse)
}
func (*GetExerciseRequest) Operation() (*protocol.Service, string, *GetExerciseResponse) {
	return Service, "GetExercise", new(GetExerciseResponse)
}
func (*CheckStepRequest) Operation() (*protocol.Service, string, *CheckStepResponse) {
	return Service, "CheckStep", new(CheckStepResponse)
}
func (*GetHostViewRequest) Operation() (*protocol.Service, string, *GetHostViewResponse) {
	return Service, "GetHostView", new(GetHostViewResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"CheckStep",
	"GetExercise",
	"GetHostView",
	"ListExercises",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"ListExercises",
	"GetExercise",
	"CheckStep",
	"GetHostView",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"ListExercises": "{}",
	"GetExercise":   "{\"ExerciseId\":\"x\"}",
	"CheckStep":     "{\"StepId\":\"x\"}",
	"GetHostView":   "{\"StepId\":\"x\"}",
}
