// Code generated from gen/models and gen/members/course.txt; DO NOT EDIT.

package course_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/course"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, course.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, course.Service, table) }

var table = wiretest.Table{
	"ListExercises": func() (query.Decodable, protocol.Output) {
		return new(course.ListExercisesRequest), new(course.ListExercisesResponse)
	},
	"GetExercise": func() (query.Decodable, protocol.Output) {
		return new(course.GetExerciseRequest), new(course.GetExerciseResponse)
	},
	"CheckStep": func() (query.Decodable, protocol.Output) {
		return new(course.CheckStepRequest), new(course.CheckStepResponse)
	},
	"GetHostView": func() (query.Decodable, protocol.Output) {
		return new(course.GetHostViewRequest), new(course.GetHostViewResponse)
	},
}
