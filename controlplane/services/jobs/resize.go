package jobs

import (
	"cmp"
	"fmt"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// A resize restarts a running instance with another type, or with its old type if that fails. A stopped instance needs no job.
var resizeKind = job.Define("resize",
	job.Step[resize]{Name: "stop", Title: "Stopping the instance", Do: (*resize).stop, Undo: (*resize).restart, Cancelable: true},
	job.Step[resize]{Name: "modify", Title: "Changing the type", Do: (*resize).modify, Undo: (*resize).modifyBack, Cancelable: true},
	job.Step[resize]{Name: "start", Title: "Starting the instance", Do: (*resize).start, Cancelable: true},
	job.Step[resize]{Name: "await-start", Title: "Starting the instance", Do: (*resize).awaitStart},
)

// resize is the plan of a resize. It is stored as JSON.
type resize struct {
	Instance string
	Old, New string // instance types
}

func (s *service) planResize(c *action.Call, in *api.PlanResizeRequest) (*api.PlanResizeResponse, error) {
	if err := s.mayLook(c); err != nil {
		return nil, err
	}
	err := onCopy(c, func(c *action.Call) error {
		_, err := s.resizePlan(c, *in.InstanceId, *in.InstanceType)
		return err
	})
	if err != nil {
		return nil, err
	}
	return &api.PlanResizeResponse{Effects: restartEffects(store.Instances.Get(c, *in.InstanceId))}, nil
}

func (s *service) startResize(c *action.Call, in *api.StartResizeRequest) (*api.StartResizeResponse, error) {
	started, err := s.begin(c, in.ClientToken, func() (*job.Plan, error) { return s.resizePlan(c, *in.InstanceId, *in.InstanceType) })
	return &api.StartResizeResponse{Job: started}, err
}

// resizePlan plans a resize, and checks that it would succeed now. It leaves the transaction unchanged.
func (s *service) resizePlan(c *action.Call, instance, newType string) (*job.Plan, error) {
	if !c.Knows(schema.ResizeJobs) { // the usual code is also that of a refused stop, and the console must tell them apart
		return nil, apierr.New("UpgradeInProgress", "A running instance cannot be resized until `mica cluster upgrade` has finished. Stop it first.")
	}
	i, err := living(c, instance)
	if err != nil {
		return nil, err
	}
	p := &resize{Instance: i.ID, Old: i.Type, New: newType}
	plan := &job.Plan{
		Kind: resizeKind, Subject: i.ID, Name: newType, Data: p, Locks: []string{i.ID}, Steps: []string{"stop", "modify", "start", "await-start"},
	}
	if err := job.Admit(c, plan); err != nil {
		return nil, err
	}

	before := c.Savepoint()
	refusal := p.rehearse(&job.Run{Call: c, Env: s.Env})
	return plan, cmp.Or(c.RollBack(before), refusal)
}

// rehearse makes the job's calls as if the guest stopped at once. It therefore finds whatever would refuse them, such as a
// policy, a quota, the architecture or a lack of capacity.
func (p *resize) rehearse(r *job.Run) error {
	i, running, err := settled(r, p.Instance)
	switch {
	case err != nil:
		return refuse("%v; try again later", err)
	case !running:
		return refuse("%s is stopped, so its type can be changed without a restart", nameOf(i))
	case p.Old == p.New:
		return refuse("%s already has the type %s", nameOf(i), p.New)
	}

	host := lifecycle.Boot(r, i).Host
	if err := p.stop(r); err != nil {
		return err
	}
	ended := lifecycle.BootReport{Instance: i.ID, Epoch: i.Epoch, Phase: model.PhaseReleased, Cause: model.EndAsked}
	if err := lifecycle.ReportBoot(r.Tx, host, ended); err != nil {
		return err
	}
	return run(r, p.typeCall(p.New), startCall(i.ID))
}

func (p *resize) typeCall(name string) call {
	return call{"ModifyInstanceAttribute", &gen.ModifyInstanceAttributeRequest{InstanceId: &p.Instance, InstanceType: &gen.AttributeValue{Value: &name}}}
}

func (p *resize) stop(r *job.Run) error {
	if i, running, err := settled(r, p.Instance); err != nil {
		return err
	} else if !running { // the job must not start what somebody else has stopped
		return fmt.Errorf("%s was stopped before the resize began", nameOf(i))
	}
	return run(r, stopCall(p.Instance))
}

func (p *resize) restart(r *job.Run) error { return undoStop(r, p.Instance, true) }

func (p *resize) modify(r *job.Run) error {
	if i, running, err := settled(r, p.Instance); err != nil {
		return err
	} else if running {
		return fmt.Errorf("%s was started during the resize", nameOf(i))
	}
	return run(r, p.typeCall(p.New))
}

func (p *resize) modifyBack(r *job.Run) error {
	if _, err := living(r.Call, p.Instance); err != nil {
		return nil
	}
	if _, running, err := settled(r, p.Instance); err != nil || running { // somebody else has started it with the new type
		return err
	}
	return run(r, p.typeCall(p.Old))
}

func (p *resize) start(r *job.Run) error { return startPatiently(r, p.Instance) }

func (p *resize) awaitStart(r *job.Run) error { return awaitBoot(r, p.Instance, "the type "+p.New) }
