// Code generated from gen/models and gen/members/course.txt; DO NOT EDIT.

package course

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *Block) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Section != nil {
			w.Name("Section")
			w.String(*v.Section)
		}
		if v.Code != nil {
			w.Name("Code")
			w.Bool(*v.Code)
		}
		if v.Text != nil {
			w.Name("Text")
			w.String(*v.Text)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CheckStepResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Passed != nil {
			w.Name("Passed")
			w.Bool(*v.Passed)
		}
		if v.Missing != nil {
			w.Name("Missing")
			w.String(*v.Missing)
		}
		if v.CompletedAt != nil {
			w.Name("CompletedAt")
			w.Time(*v.CompletedAt)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ExerciseSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExerciseId != nil {
			w.Name("ExerciseId")
			w.String(*v.ExerciseId)
		}
		if v.Title != nil {
			w.Name("Title")
			w.String(*v.Title)
		}
		if v.Summary != nil {
			w.Name("Summary")
			w.String(*v.Summary)
		}
		if v.StepCount != nil {
			w.Name("StepCount")
			w.Int(*v.StepCount)
		}
		if v.CompletedCount != nil {
			w.Name("CompletedCount")
			w.Int(*v.CompletedCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetExerciseResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Title != nil {
			w.Name("Title")
			w.String(*v.Title)
		}
		if v.Introduction != nil {
			w.Name("Introduction")
			w.List()
			for _, e := range v.Introduction {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Steps != nil {
			w.Name("Steps")
			w.List()
			for _, e := range v.Steps {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Cleanup != nil {
			w.Name("Cleanup")
			w.List()
			for _, e := range v.Cleanup {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetHostViewResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Panels != nil {
			w.Name("Panels")
			w.List()
			for _, e := range v.Panels {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListExercisesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Exercises != nil {
			w.Name("Exercises")
			w.List()
			for _, e := range v.Exercises {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Panel) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Title != nil {
			w.Name("Title")
			w.String(*v.Title)
		}
		if v.Output != nil {
			w.Name("Output")
			w.String(*v.Output)
		}
		if v.Note != nil {
			w.Name("Note")
			w.String(*v.Note)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Step) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StepId != nil {
			w.Name("StepId")
			w.String(*v.StepId)
		}
		if v.Title != nil {
			w.Name("Title")
			w.String(*v.Title)
		}
		if v.Blocks != nil {
			w.Name("Blocks")
			w.List()
			for _, e := range v.Blocks {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Question != nil {
			w.Name("Question")
			w.String(*v.Question)
		}
		if v.CompletedAt != nil {
			w.Name("CompletedAt")
			w.Time(*v.CompletedAt)
		}
	}
	w.EndMap()
}
