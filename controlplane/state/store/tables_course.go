package store

import "github.com/micacloud/mica/controlplane/state/model"

// CourseSteps has the progress of each account in the course. Resetting an account keeps these rows.
var CourseSteps = Define("course_steps", func(r *model.CourseStep) string { return Key(r.Account, r.Step) },
	by("account", func(r *model.CourseStep) string { return r.Account })).Since(12)
