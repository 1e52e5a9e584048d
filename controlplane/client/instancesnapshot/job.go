package instancesnapshot

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Job is a rollback, a clone, a resize or an import on the server.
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

// Plan is a job that the server has checked, and that has not begun.
type Plan struct {
	// SnapshotName is what a rollback returns to.
	SnapshotName string
	// Effects are sentences for the user to confirm.
	Effects []string

	start func(ctx context.Context, api *client.Client, token *string) (*jobs.Job, error)
}

// PlanRollback plans a rollback and checks the caller's permissions. An empty snapshotID means the newest snapshot.
func (c Client) PlanRollback(ctx context.Context, instanceID, snapshotID string) (*Plan, error) {
	return c.planRollback(ctx, &jobs.PlanRollbackRequest{InstanceId: &instanceID, SnapshotId: ptr.NonZero(snapshotID)})
}

// PlanFailback plans a rollback to the disks that a failover has kept.
func (c Client) PlanFailback(ctx context.Context, instanceID string) (*Plan, error) {
	return c.planRollback(ctx, &jobs.PlanRollbackRequest{InstanceId: &instanceID, KeptDisks: new(true)})
}

func (c Client) planRollback(ctx context.Context, in *jobs.PlanRollbackRequest) (*Plan, error) {
	plan, err := client.Do(ctx, c.API, in)
	if err != nil {
		return nil, err
	}

	start := func(ctx context.Context, api *client.Client, token *string) (*jobs.Job, error) {
		out, err := client.Do(ctx, api, &jobs.StartRollbackRequest{
			InstanceId: in.InstanceId, SnapshotId: ptr.NonZero(ptr.Val(plan.SnapshotId)), KeptDisks: in.KeptDisks,
			PlanId: plan.PlanId, ClientToken: token,
		})
		return out.Job, err
	}
	return &Plan{ptr.Val(plan.SnapshotName), plan.Effects, start}, nil
}

// PlanClone plans a copy of an instance and checks the caller's permissions. The copy gets the volumes of a snapshot, or their
// present content if snapshotID is empty.
func (c Client) PlanClone(ctx context.Context, instanceID, snapshotID, name string) (*Plan, error) {
	name, err := CheckName(name)
	if err != nil {
		return nil, err
	}

	snapshot := ptr.NonZero(snapshotID)
	start := func(ctx context.Context, api *client.Client, token *string) (*jobs.Job, error) {
		out, err := client.Do(ctx, api, &jobs.StartCloneRequest{
			InstanceId: &instanceID, SnapshotId: snapshot, Name: &name, ClientToken: token,
		})
		return out.Job, err
	}
	plan, err := client.Do(ctx, c.API, &jobs.PlanCloneRequest{
		InstanceId: &instanceID, SnapshotId: snapshot, Name: &name,
	})
	return &Plan{Effects: plan.Effects, start: start}, err
}

// PlanResize checks that a running instance can restart with another type.
func (c Client) PlanResize(ctx context.Context, instanceID, instanceType string) (*Plan, error) {
	start := func(ctx context.Context, api *client.Client, token *string) (*jobs.Job, error) {
		out, err := client.Do(ctx, api, &jobs.StartResizeRequest{InstanceId: &instanceID, InstanceType: &instanceType, ClientToken: token})
		return out.Job, err
	}
	plan, err := client.Do(ctx, c.API, &jobs.PlanResizeRequest{InstanceId: &instanceID, InstanceType: &instanceType})
	return &Plan{Effects: plan.Effects, start: start}, err
}

// Start begins a plan's job.
func (c Client) Start(ctx context.Context, p *Plan) (*Job, error) {
	defer c.API.BeginWait("Waiting for the server to start the job")()

	token := strings.ToLower(rand.Text()[:12])
	return patiently(ctx, func() (*jobs.Job, error) { return p.start(ctx, c.API, &token) })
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
	defer c.API.BeginWait("Waiting for the job " + id)()

	get := func() (*jobs.Job, error) {
		out, err := client.Do(ctx, c.API, &jobs.GetJobRequest{JobId: &id})
		return out.Job, err
	}
	shown := ""
	err = backoff.Between(10*time.Millisecond, time.Second).Follow(ctx, func() (bool, error) {
		if j, err = patiently(ctx, get); err != nil {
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

// patiently makes a call that is safe to repeat, and returns its job.
func patiently(ctx context.Context, call func() (*jobs.Job, error)) (j *Job, err error) {
	began := time.Now()
	err = backoff.Quick.Poll(ctx, func() (bool, error) {
		out, err := call()
		if err != nil && !client.Refused(err) && time.Since(began) < serverPatience {
			return false, nil
		}
		return true, cmp.Or(err, client.Convert(out, &j))
	})
	return j, err
}

// ListJobs returns the jobs of an instance, or all jobs if instanceID is empty. The newest is first.
func (c Client) ListJobs(ctx context.Context, instanceID string) ([]*Job, error) {
	out, err := client.Do(ctx, c.API, &jobs.ListJobsRequest{Subject: ptr.NonZero(instanceID)})
	var all []*Job
	err = cmp.Or(err, client.Convert(out.Jobs, &all))
	return all, err
}

// CancelJob gives up a job that is waiting, or skips an undo that is stuck.
func (c Client) CancelJob(ctx context.Context, id string) error {
	return client.Call(ctx, c.API, &jobs.CancelJobRequest{JobId: &id})
}

// DeleteJob forgets a job that has ended.
func (c Client) DeleteJob(ctx context.Context, id string) error {
	return client.Call(ctx, c.API, &jobs.DeleteJobRequest{JobId: &id})
}
