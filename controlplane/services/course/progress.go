package course

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// Progress is how far an account is in the course.
type Progress struct {
	Exercises []ExerciseProgress // all exercises, in order
	Finished  int                // the number of exercises whose steps are all completed
	Latest    time.Time          `json:",omitzero"` // when the account last completed a step
}

// ExerciseProgress counts the steps of one exercise.
type ExerciseProgress struct {
	ID, Title        string
	Completed, Steps int
	Next             string `json:",omitempty"` // the title of the first step that is not completed
}

// Summarize returns an account's progress.
func Summarize(r store.Reader, account string) (p Progress) {
	for _, e := range Exercises() {
		sum := ExerciseProgress{ID: e.ID, Title: e.Title, Steps: len(e.Steps)}
		for _, s := range e.Steps {
			if at := completedAt(r, account, s.ID); at != nil {
				sum.Completed++
				if at.After(p.Latest) {
					p.Latest = *at
				}
			} else if sum.Next == "" {
				sum.Next = s.Title
			}
		}
		if sum.Completed == sum.Steps {
			p.Finished++
		}
		p.Exercises = append(p.Exercises, sum)
	}
	return p
}

// completedAt returns when an account first passed a step's check, or nil.
func completedAt(r store.Reader, account, step string) *time.Time {
	if row := store.CourseSteps.Get(r, store.Key(account, step)); row != nil {
		return &row.Completed
	}
	return nil
}
