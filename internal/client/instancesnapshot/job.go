package instancesnapshot

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// Job is a rollback or a clone on the server.
type Job struct {
	ID        string `json:"JobId"`
	Kind      string
	Subject   string // the instance
	Name      string // of the snapshot or the clone
	State     string // running, undoing, succeeded or failed
	Progress  string `json:",omitempty"`
	Error     string `json:",omitempty"`
	Result    string `json:",omitempty"` // the clone's instance ID
	StartedBy string
	Own       bool // the caller has started it
	Created   time.Time
	Ended     time.Time `json:",omitzero"`
}

// Plan is a rollback or a clone that the server has checked, and that has not begun.
type Plan struct {
	// SnapshotName is what a rollback returns to.
	SnapshotName string
	// Effects are sentences for the user to confirm.
	Effects []string

	action  string
	request map[string]any
}

func request(instanceID, snapshotID string) map[string]any {
	in := map[string]any{"InstanceId": instanceID}
	if snapshotID != "" {
		in["SnapshotId"] = snapshotID
	}
	return in
}

// PlanRollback plans a rollback and checks the caller's permissions. An empty snapshotID means the newest snapshot.
func (c Client) PlanRollback(ctx context.Context, instanceID, snapshotID string) (*Plan, error) {
	var out struct {
		Plan
		SnapshotID string `json:"SnapshotId"`
		PlanID     string `json:"PlanId"`
	}
	if err := c.Jobs(ctx, "PlanRollback", request(instanceID, snapshotID), &out); err != nil {
		return nil, err
	}
	out.action, out.request = "StartRollback", request(instanceID, out.SnapshotID)
	out.request["PlanId"] = out.PlanID
	return &out.Plan, nil
}

// PlanClone plans a copy of an instance and checks the caller's permissions. The copy gets the volumes of a snapshot, or their
// present content if snapshotID is empty.
func (c Client) PlanClone(ctx context.Context, instanceID, snapshotID, name string) (*Plan, error) {
	name, err := CheckName(name)
	if err != nil {
		return nil, err
	}
	p := &Plan{action: "StartClone", request: request(instanceID, snapshotID)}
	p.request["Name"] = name
	return p, c.Jobs(ctx, "PlanClone", p.request, p)
}

// Start begins a plan's job.
func (c Client) Start(ctx context.Context, p *Plan) (*Job, error) {
	p.request["ClientToken"] = newToken()
	return c.job(ctx, p.action, p.request)
}

// Run begins a plan's job, and waits for its end. The job continues if ctx ends.
func (c Client) Run(ctx context.Context, p *Plan) (*Job, error) {
	j, err := c.Start(ctx, p)
	if err != nil {
		return nil, err
	}
	return c.Await(ctx, j.ID)
}

// Await waits for a job's end, and returns an error unless it has succeeded.
func (c Client) Await(ctx context.Context, id string) (j *Job, err error) {
	shown := ""
	err = wait(ctx, func() (bool, error) {
		if j, err = c.job(ctx, "GetJob", map[string]any{"JobId": id}); err != nil {
			return false, err
		}
		if j.Progress != shown && j.Progress != "" {
			c.step("%s", j.Progress)
		}
		shown = j.Progress
		return !j.Ended.IsZero(), nil
	})

	switch {
	case err != nil:
		return nil, fmt.Errorf("%w; the job %s continues on the server, and `mica job list` shows its progress", err, id)
	case j.Error != "":
		return j, fmt.Errorf("the %s failed: %s", j.Kind, j.Error)
	}
	return j, nil
}

// serverPatience is how long a call is repeated while no server answers, as during a restart or an election.
const serverPatience = 2 * time.Minute

// job makes a call that is safe to repeat, and returns its job.
func (c Client) job(ctx context.Context, action string, in map[string]any) (*Job, error) {
	var out struct{ Job *Job }
	began := time.Now()
	err := wait(ctx, func() (bool, error) {
		err := c.Jobs(ctx, action, in, &out)
		if refusal, ok := errors.AsType[*apierr.Error](err); ok && refusal.Status < http.StatusInternalServerError || time.Since(began) > serverPatience {
			return true, err
		}
		return err == nil, nil
	})
	return out.Job, err
}

// ListJobs returns the jobs of an instance, or all jobs if instanceID is empty. The newest is first.
func (c Client) ListJobs(ctx context.Context, instanceID string) ([]*Job, error) {
	in, out := map[string]any{}, struct{ Jobs []*Job }{[]*Job{}}
	if instanceID != "" {
		in["Subject"] = instanceID
	}
	err := c.Jobs(ctx, "ListJobs", in, &out)
	return out.Jobs, err
}

// CancelJob gives up a job that is waiting, or skips an undo that is stuck.
func (c Client) CancelJob(ctx context.Context, id string) error {
	return c.Jobs(ctx, "CancelJob", map[string]any{"JobId": id}, nil)
}

// DeleteJob forgets a job that has ended.
func (c Client) DeleteJob(ctx context.Context, id string) error {
	return c.Jobs(ctx, "DeleteJob", map[string]any{"JobId": id}, nil)
}
