package console

import (
	"errors"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
)

// jobShown is how long an instance's page shows the result of a job that the user does not dismiss.
const jobShown = 24 * time.Hour

// InstanceJob is a job as an instance's page shows it.
type InstanceJob struct {
	ID     string `json:"id"`
	Kind   string `json:"kind"` // rollback, clone or resize
	Name   string `json:"name"` // of the rollback's snapshot, the clone or the new type
	Step   string `json:"step"`
	Done   bool   `json:"done"`
	Error  string `json:"error"`
	Result string `json:"result"` // the clone's instance ID
}

func startRollback(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
	if in.Snapshot == "" && !in.KeptDisks {
		return nil, errors.New("a snapshot is required")
	}
	plan, err := planRollback(r, client, in)
	if err == nil {
		_, err = client.Start(r.Context(), plan)
	}
	return nil, err
}

func planRollback(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (*instancesnapshot.Plan, error) {
	if in.KeptDisks {
		return client.PlanFailback(r.Context(), in.Instance)
	}
	return client.PlanRollback(r.Context(), in.Instance, in.Snapshot)
}

func startClone(r *http.Request, client instancesnapshot.Client, in snapshotRequest) (any, error) {
	plan, err := client.PlanClone(r.Context(), in.Instance, in.Snapshot, in.Name)
	if err == nil {
		_, err = client.Start(r.Context(), plan)
	}
	return nil, err
}

// shownJobs picks from an instance's jobs, which come newest first: all that are running, and the user's latest result of each
// kind. The oldest is first in the result.
func shownJobs(all []*instancesnapshot.Job, now time.Time) []InstanceJob {
	out, superseded := []InstanceJob{}, map[string]bool{}
	for _, j := range all {
		if j.Kind == "migration" { // it has its own notice
			continue
		}

		done := !j.Ended.IsZero()
		if !done || (j.Own && !superseded[j.Kind] && now.Sub(j.Ended) <= jobShown) {
			out = append([]InstanceJob{{j.ID, j.Kind, j.Name, j.Progress, done, j.Error, j.Result}}, out...)
		}
		superseded[j.Kind] = superseded[j.Kind] || j.Own
	}
	return out
}

// dismissJob forgets a job that has ended, and the user's earlier jobs that would be shown in its place.
func dismissJob(r *http.Request, client instancesnapshot.Client, _ snapshotRequest) (any, error) {
	all, err := client.ListJobs(r.Context(), "")
	var dismissed *instancesnapshot.Job
	for _, j := range all {
		if j.ID == r.URL.Query().Get("id") {
			dismissed = j
		}
		if dismissed != nil && j.Own && !j.Ended.IsZero() && j.Subject == dismissed.Subject && j.Kind == dismissed.Kind {
			err = errors.Join(err, client.DeleteJob(r.Context(), j.ID))
		}
	}
	return nil, err
}
