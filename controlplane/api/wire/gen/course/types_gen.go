// Code generated from gen/models and gen/members/course.txt; DO NOT EDIT.

// Package course holds the generated types of Mica Course; see package gen.
package course

import "time"

// Block is the structure of that name in the model.
type Block struct {
	Section *string
	Code    *bool
	Text    *string
}

// CheckStepRequest is the structure of that name in the model.
type CheckStepRequest struct {
	StepId *string
	Answer *string
}

// CheckStepResponse is the structure of that name in the model.
type CheckStepResponse struct {
	Passed      *bool
	Missing     *string
	CompletedAt *time.Time
}

// ExerciseSummary is the structure of that name in the model.
type ExerciseSummary struct {
	ExerciseId     *string
	Title          *string
	Summary        *string
	StepCount      *int64
	CompletedCount *int64
}

// GetExerciseRequest is the structure of that name in the model.
type GetExerciseRequest struct {
	ExerciseId *string
}

// GetExerciseResponse is the structure of that name in the model.
type GetExerciseResponse struct {
	Title        *string
	Introduction []*Block
	Steps        []*Step
	Cleanup      []*Block
}

// GetHostViewRequest is the structure of that name in the model.
type GetHostViewRequest struct {
	StepId *string
}

// GetHostViewResponse is the structure of that name in the model.
type GetHostViewResponse struct {
	Panels []*Panel
}

// ListExercisesRequest is the structure of that name in the model.
type ListExercisesRequest struct {
}

// ListExercisesResponse is the structure of that name in the model.
type ListExercisesResponse struct {
	Exercises []*ExerciseSummary
}

// Panel is the structure of that name in the model.
type Panel struct {
	Title  *string
	Output *string
	Note   *string
}

// Step is the structure of that name in the model.
type Step struct {
	StepId      *string
	Title       *string
	Blocks      []*Block
	Question    *string
	CompletedAt *time.Time
}
