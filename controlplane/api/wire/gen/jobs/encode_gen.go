// Code generated from gen/models and gen/members/jobs.txt; DO NOT EDIT.

package jobs

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *CancelJobResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteJobResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetImportResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SnapshotIds != nil {
			w.Name("SnapshotIds")
			w.List()
			for _, e := range v.SnapshotIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.OpenSnapshotIds != nil {
			w.Name("OpenSnapshotIds")
			w.List()
			for _, e := range v.OpenSnapshotIds {
				w.String(e)
			}
			w.EndList()
		}
		if v.Checkpoint != nil {
			w.Name("Checkpoint")
			w.String(*v.Checkpoint)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetJobResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Job != nil {
			w.Name("Job")
			v.Job.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Job) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.JobId != nil {
			w.Name("JobId")
			w.String(*v.JobId)
		}
		if v.Kind != nil {
			w.Name("Kind")
			w.String(*v.Kind)
		}
		if v.Subject != nil {
			w.Name("Subject")
			w.String(*v.Subject)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.Progress != nil {
			w.Name("Progress")
			w.String(*v.Progress)
		}
		if v.Error != nil {
			w.Name("Error")
			w.String(*v.Error)
		}
		if v.Result != nil {
			w.Name("Result")
			w.String(*v.Result)
		}
		if v.StartedBy != nil {
			w.Name("StartedBy")
			w.String(*v.StartedBy)
		}
		if v.Own != nil {
			w.Name("Own")
			w.Bool(*v.Own)
		}
		if v.Created != nil {
			w.Name("Created")
			w.String(*v.Created)
		}
		if v.Ended != nil {
			w.Name("Ended")
			w.String(*v.Ended)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListJobsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Jobs != nil {
			w.Name("Jobs")
			w.List()
			for _, e := range v.Jobs {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PlanCloneResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Effects != nil {
			w.Name("Effects")
			w.List()
			for _, e := range v.Effects {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PlanImportResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PlanResizeResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Effects != nil {
			w.Name("Effects")
			w.List()
			for _, e := range v.Effects {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PlanRollbackResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SnapshotId != nil {
			w.Name("SnapshotId")
			w.String(*v.SnapshotId)
		}
		if v.SnapshotName != nil {
			w.Name("SnapshotName")
			w.String(*v.SnapshotName)
		}
		if v.Effects != nil {
			w.Name("Effects")
			w.List()
			for _, e := range v.Effects {
				w.String(e)
			}
			w.EndList()
		}
		if v.PlanId != nil {
			w.Name("PlanId")
			w.String(*v.PlanId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartCloneResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Job != nil {
			w.Name("Job")
			v.Job.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartImportResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Job != nil {
			w.Name("Job")
			v.Job.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartResizeResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Job != nil {
			w.Name("Job")
			v.Job.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *StartRollbackResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Job != nil {
			w.Name("Job")
			v.Job.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateImportResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
