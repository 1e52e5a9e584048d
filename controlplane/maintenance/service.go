// Package maintenance has the operator's jobs, which maintain hosts, upgrade Mica and turn the cloud off. See DESIGN.md.
package maintenance

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/upkeep"
	"github.com/micacloud/mica/proto/agentpb"
)

// Config connects the jobs to a server. Its functions are called on the leader.
type Config struct {
	DB        store.DB
	Env       *kit.Env
	Placement scheduler.Policy
	// OtherKinds are the operator's jobs that other packages define. One engine runs, lists and cancels them all.
	OtherKinds []*job.Kind

	Command   func(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
	Servers   func() []Server
	AskServer func(ctx context.Context, server string, in upkeep.Request) (upkeep.Reply, error)
	// SaveState writes the state to a file, reads it back, and says where it is.
	SaveState func(ctx context.Context) (place string, err error)
}

// Service plans and runs the jobs.
type Service struct {
	Config
	engine                         job.Engine
	maintenance, upgrade, shutdown *job.Kind
}

// New returns the service.
func New(c Config) *Service {
	s := &Service{Config: c}
	s.maintenance, s.upgrade = s.define("maintenance", s.hostSteps()), s.define("upgrade", s.upgradeSteps())
	s.shutdown = s.define(KindShutdown, s.shutdownSteps())
	kinds := append([]*job.Kind{s.maintenance, s.upgrade, s.shutdown}, c.OtherKinds...)
	s.engine = job.Engine{Env: c.Env, Kinds: kinds, OfOperator: true}
	return s
}

// Loops returns the leader's loops.
func (s *Service) Loops() []reconcile.Loop { return s.engine.Loops() }

// record is the data of each kind of job. An upgrade's is read and written by two releases.
type record struct {
	Machines []Machine `json:"machines"`
	// Generation changes when the state is restored or recovered.
	Generation int64 `json:"generation"`
	// Ending says that the job was canceled, and only finishes the current machine.
	Ending bool `json:"ending,omitempty"`
	// Log has a line for each result so far.
	Log []string `json:"log,omitempty"`

	Maintain *Request        `json:"maintain,omitempty"`
	Host     hostRecord      `json:"host,omitzero"`
	Upgrade  *UpgradeRequest `json:"upgrade,omitempty"`
	Shutdown *shutdownRecord `json:"shutdown,omitempty"`
}

func (d *record) machine(name string) Machine {
	return d.Machines[slices.IndexFunc(d.Machines, func(m Machine) bool { return m.Name == name })]
}

func (d *record) log(format string, args ...any) { d.Log = append(d.Log, fmt.Sprintf(format, args...)) }

type step = job.Step[record]

var (
	errRestored = errors.New("the servers were restored or recovered while it ran, so it does not continue")
	errCanceled = errors.New(model.JobCanceled)
)

func (s *Service) generation() int64 { return s.DB.Stale().Version().Epoch / store.Generation }

// define adds to each step that it fails in a restored state. The backup before an upgrade contains that upgrade's job.
// Other jobs also pause during a shutdown, because a machine that they reboot would stay on.
func (s *Service) define(name string, steps []step) *job.Kind {
	for n, original := range steps {
		steps[n].Cancelable = true
		steps[n].Ask = func(ctx context.Context, d *record, at job.Place) (any, error) {
			switch {
			case d.Generation != s.generation():
				return nil, errRestored
			case name != KindShutdown && lifecycle.CloudIsOff(at.View):
				return nil, job.Wait("waiting for the hosts to return from the shutdown")
			case original.Ask == nil:
				return nil, nil
			}
			return original.Ask(ctx, d, at)
		}
	}
	return job.Define(name, steps...)
}

// begin starts a job, unless its plan has obstacles.
func (s *Service) begin(ctx context.Context, p *job.Plan, d record, obstacles []string) (out Job, err error) {
	if len(obstacles) > 0 {
		return out, apierr.WithStatus(http.StatusConflict, "IncorrectState", "nothing was changed: %s", strings.Join(obstacles, "; "))
	}
	d.Generation = s.generation()
	p.Data, p.Locks = d, append(p.Locks, model.LockMachines)

	err = s.DB.Update(ctx, store.Meta{Action: "BeginOperatorJob", Actor: "operator"}, func(tx *store.Tx) (err error) {
		out, err = s.beginIn(ctx, tx, p)
		return err
	})
	return out, err
}

func (s *Service) beginIn(ctx context.Context, tx *store.Tx, p *job.Plan) (Job, error) {
	call, err := s.Env.ActFor(ctx, tx, model.Owned{Account: s.Env.Operator}, model.Delegation{}, "operator")
	if err != nil {
		return Job{}, err
	}
	j, err := s.engine.Begin(call, p, "")
	if err != nil {
		return Job{}, err
	}
	return s.view(j), nil
}

// mayBegin returns an error while no job can begin, whatever its plan is.
func mayBegin(v store.View) error {
	if !v.Knows(schema.Maintenance) {
		return store.ErrUpgrading
	}
	if lifecycle.CloudIsOff(v) {
		return apierr.WithStatus(http.StatusConflict, "ConflictException",
			"not all hosts have returned from the shutdown; `mica cluster job wait` follows it, and `mica cluster job cancel` ends it")
	}
	if j := store.JobsByLock.First(v, model.LockMachines); j != nil {
		return apierr.WithStatus(http.StatusConflict, "ConflictException",
			"the %s of %s is in progress; `mica cluster job wait` follows it, and `mica cluster job cancel` ends it", j.Kind, j.Subject)
	}
	return nil
}

// Job is a job as the operator sees it.
type Job struct {
	ID       string         `json:"id"`
	Kind     string         `json:"kind"`
	Subject  string         `json:"subject"`
	State    model.JobState `json:"state"`
	Progress string         `json:"progress,omitempty"`
	// Done counts the finished Steps.
	Done    int       `json:"done"`
	Steps   int       `json:"steps"`
	Ending  bool      `json:"ending,omitempty"` // it ends after the current machine
	Log     []string  `json:"log,omitempty"`
	Error   string    `json:"error,omitempty"`
	Created time.Time `json:"created"`
	Ended   time.Time `json:"ended,omitzero"`
}

func (s *Service) view(j *model.Job) Job {
	var d record
	_ = json.Unmarshal(j.Data, &d) // the job's next step reports the error
	out := Job{
		ID: j.ID, Kind: j.Kind, Subject: j.Subject, State: j.State, Steps: len(j.Steps), Ending: d.Ending && j.Active(), Log: d.Log,
		Error: j.Error, Created: j.Created, Ended: j.Ended,
	}
	if j.State == model.JobRunning {
		out.Progress = s.engine.Progress(j)
	}
	for _, step := range j.Steps {
		if step.Done {
			out.Done++
		}
	}
	return out
}

// Jobs returns the operator's jobs, the newest first.
func (s *Service) Jobs(r store.Reader) []Job {
	all := []Job{}
	for j := range store.JobsByAccount.All(r, s.Env.Operator) {
		if j.OfOperator() {
			all = append(all, s.view(j))
		}
	}
	slices.SortFunc(all, func(a, b Job) int { return b.Created.Compare(a.Created) })
	return all
}

// Cancel ends a job. If its machine is half done, the job finishes that machine first, unless it was canceled before.
func (s *Service) Cancel(ctx context.Context, id string) (out Job, err error) {
	err = s.DB.Update(ctx, store.Meta{Action: "CancelOperatorJob", Actor: "operator"}, func(tx *store.Tx) error {
		j := store.Jobs.Get(tx, id)
		if j == nil || !j.OfOperator() {
			return apierr.WithStatus(http.StatusNotFound, "ResourceNotFoundException", "the job %q does not exist", id)
		}
		err := s.cancel(tx, j)
		out = s.view(store.Jobs.Get(tx, id))
		return err
	})
	return out, err
}

func (s *Service) cancel(tx *store.Tx, j *model.Job) (err error) {
	var d record
	if j.State != model.JobRunning || json.Unmarshal(j.Data, &d) != nil || d.Ending {
		return s.engine.Cancel(tx, j)
	}
	current := j.Steps[slices.IndexFunc(j.Steps, func(s model.JobStep) bool { return !s.Done })]

	// The machines would still turn off, and their instances would then fail over.
	if d.Shutdown != nil && current.Name != stepReturn {
		return apierr.WithStatus(http.StatusConflict, "ConflictException",
			"a shutdown cannot be stopped, because each machine finishes it by itself; you can cancel the job when it waits for the hosts to return")
	}
	if !d.Host.Emptied && current.Name != stepInstall {
		return s.engine.Cancel(tx, j)
	}

	next := *j
	d.Ending = true
	if next.Data, err = json.Marshal(d); err != nil {
		return err
	}
	return store.Jobs.Put(tx, &next)
}
