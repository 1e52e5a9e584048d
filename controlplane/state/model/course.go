package model

import "time"

// CourseStep records that an account passed the check of one step of the course.
type CourseStep struct {
	Account   string
	Step      string // the exercise and the step, such as first-instance/launch
	Completed time.Time
}
