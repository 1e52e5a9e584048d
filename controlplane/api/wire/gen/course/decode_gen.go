// Code generated from gen/models and gen/members/course.txt; DO NOT EDIT.

package course

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *CheckStepRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StepId":
			v.StepId = d.Text(k)
			d.Length(k, v.StepId, 1, 100)
		case "Answer":
			v.Answer = d.Text(k)
			d.Length(k, v.Answer, 0, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StepId != nil, n, "StepId")
}

// DecodeQuery implements query.Decodable.
func (v *GetExerciseRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ExerciseId":
			v.ExerciseId = d.Text(k)
			d.Length(k, v.ExerciseId, 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ExerciseId != nil, n, "ExerciseId")
}

// DecodeQuery implements query.Decodable.
func (v *GetHostViewRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StepId":
			v.StepId = d.Text(k)
			d.Length(k, v.StepId, 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StepId != nil, n, "StepId")
}

// DecodeQuery implements query.Decodable.
func (v *ListExercisesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CheckStepRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CheckStepRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetExerciseRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetExerciseRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetHostViewRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetHostViewRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListExercisesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListExercisesRequest) Idempotency() (token *string, has bool) { return nil, false }
