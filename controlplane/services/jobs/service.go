// Package jobs is Mica's own API for rollbacks, clones, resizes and imports, which run as durable jobs on the server (see package job).
// It has no permissions of its own: a job calls EC2's actions for the user who started it.
package jobs

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

type service struct{ job.Engine }

// With returns the service's constructor. The service also runs some kinds of job that other services begin.
func With(others ...*job.Kind) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service { return newService(env, others) }
}

func ownKinds() []*job.Kind {
	return []*job.Kind{rollbackKind, cloneKind, resizeKind, importKind, migrationJob}
}

func newService(env *kit.Env, others []*job.Kind) kit.Service {
	s := &service{job.Engine{Env: env, Kinds: append(ownKinds(), others...)}}
	spec := func(name string, mutates bool) wire.Spec {
		return wire.Spec{Service: api.Service.Name, Name: name, Resource: "job", Mutates: mutates}
	}
	return kit.Service{API: api.Service, Loops: s.Loops(), Problems: problems, Register: func(r *kit.Registry) {
		r.ResourcesOf(api.Service.Name, func(*action.Call, string, wire.Input) []wire.Resource { return []wire.Resource{{ARN: "*"}} })
		wire.Handle(r, spec("PlanRollback", false), s.planRollback)
		wire.Handle(r, spec("StartRollback", true), s.startRollback)
		wire.Handle(r, spec("PlanClone", false), s.planClone)
		wire.Handle(r, spec("StartClone", true), s.startClone)
		wire.Handle(r, spec("PlanResize", false), s.planResize)
		wire.Handle(r, spec("StartResize", true), s.startResize)
		wire.Handle(r, spec("PlanImport", false), s.planImport)
		wire.Handle(r, spec("StartImport", true), s.startImport)
		wire.Handle(r, spec("GetImport", false), s.getImport)
		wire.Handle(r, spec("UpdateImport", true), s.updateImport)
		wire.Handle(r, spec("ListJobs", false), s.listJobs)
		wire.Handle(r, spec("GetJob", false), s.getJob)
		wire.Handle(r, spec("CancelJob", true), s.cancelJob)
		wire.Handle(r, spec("DeleteJob", true), s.deleteJob)
	}}
}

// mayLook refuses a caller who may not see instances, which jobs are about.
func (s *service) mayLook(c *action.Call) error {
	return s.Env.Check(c, "ec2:DescribeInstances", &gen.DescribeInstancesRequest{})
}

// stackKind is the kind of CloudFormation's jobs, whose subject is the ARN of a stack.
const stackKind = "stack"

// hides reports whether a job is about a stack that the caller may not see.
func (s *service) hides(c *action.Call, j *model.Job) bool {
	return j.Kind == stackKind && s.Env.Require(c, wire.Resource{ARN: j.Subject, Action: "cloudformation:DescribeStacks"}) != nil
}

func (s *service) listJobs(c *action.Call, in *api.ListJobsRequest) (*api.ListJobsResponse, error) {
	if err := s.mayLook(c); err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(slices.Collect(store.JobsByAccount.All(c, c.Account)), func(j *model.Job) bool {
		return j.Region != c.Region || (in.Subject != nil && *in.Subject != j.Subject) || s.hides(c, j)
	})
	slices.SortFunc(all, func(a, b *model.Job) int { return b.Created.Compare(a.Created) })
	return &api.ListJobsResponse{Jobs: kit.Map(all, func(j *model.Job) *api.Job { return s.toJob(c, j) })}, nil
}

func (s *service) find(c *action.Call, id string) (*model.Job, error) {
	if err := s.mayLook(c); err != nil {
		return nil, err
	}
	j := store.Jobs.Get(c, id)
	if j == nil || j.Owned != c.Owner() || s.hides(c, j) {
		return nil, apierr.New("ResourceNotFoundException", "The job '%s' does not exist.", id)
	}
	return j, nil
}

// findOwn is find for a change, which only the job's user and the account's root may make.
func (s *service) findOwn(c *action.Call, id string) (*model.Job, error) {
	j, err := s.find(c, id)
	if err == nil && j.Kind == migrationKind {
		return nil, apierr.WithStatus(403, "AccessDeniedException", "Only the cloud's operator can change the migration %s.", j.ID)
	}
	if err == nil && j.User != c.Identity.ARN() && !c.Identity.IsRoot() {
		return nil, apierr.WithStatus(403, "AccessDeniedException", "Only %s and the account's root user can change the job %s.", j.User, j.ID)
	}
	return j, err
}

func (s *service) getJob(c *action.Call, in *api.GetJobRequest) (*api.GetJobResponse, error) {
	j, err := s.find(c, *in.JobId)
	if err != nil {
		return nil, err
	}
	return &api.GetJobResponse{Job: s.toJob(c, j)}, nil
}

func (s *service) cancelJob(c *action.Call, in *api.CancelJobRequest) (*api.CancelJobResponse, error) {
	j, err := s.findOwn(c, *in.JobId)
	if err != nil {
		return nil, err
	}
	return &api.CancelJobResponse{}, cancel(&s.Engine, c.Tx, j)
}

func cancel(e *job.Engine, tx *store.Tx, j *model.Job) error {
	switch j.Kind {
	case stackKind:
		return refuse("To stop the stack %s, use aws cloudformation cancel-update-stack or delete-stack.", j.Name)
	case migrationKind:
		return cancelMigration(tx, j)
	}
	return e.Cancel(tx, j)
}

func (s *service) deleteJob(c *action.Call, in *api.DeleteJobRequest) (*api.DeleteJobResponse, error) {
	j, err := s.findOwn(c, *in.JobId)
	if err != nil {
		return nil, err
	}
	if j.Active() {
		return nil, apierr.New("ConflictException", "The job %s has not ended.", j.ID)
	}
	return &api.DeleteJobResponse{}, store.Jobs.Delete(c.Tx, j.ID)
}

// onCopy lets a read-only action run fn with a transaction, whose changes are discarded.
func onCopy(c *action.Call, fn func(*action.Call) error) error {
	_, err := store.Rehearse(c.View, func(tx *store.Tx) error {
		rehearsal := *c
		rehearsal.Tx = tx
		return fn(&rehearsal)
	})
	return err
}

// begin starts the job that plan returns, unless a request with the same token has started one.
func (s *service) begin(c *action.Call, token *string, plan func() (*job.Plan, error)) (*api.Job, error) {
	if err := s.mayLook(c); err != nil {
		return nil, err
	}
	if j := job.WithToken(c, ptr.Val(token)); j != nil {
		return s.toJob(c, j), nil
	}
	p, err := plan()
	if err != nil {
		return nil, err
	}
	j, err := s.Begin(c, p, ptr.Val(token))
	if err != nil {
		return nil, err
	}
	return s.toJob(c, j), nil
}

func (s *service) toJob(c *action.Call, j *model.Job) *api.Job {
	out := &api.Job{
		JobId: &j.ID, Kind: &j.Kind, Subject: &j.Subject, Name: &j.Name, State: new(string(j.State)), Progress: ptr.NonZero(s.Progress(j)),
		Error: ptr.NonZero(j.Error), Result: ptr.NonZero(j.Result), StartedBy: &j.User, Own: new(j.User == c.Identity.ARN()),
		Created: new(j.Created.UTC().Format(time.RFC3339Nano)),
	}
	if !j.Active() {
		out.Ended = new(j.Ended.UTC().Format(time.RFC3339Nano))
	}
	return out
}
