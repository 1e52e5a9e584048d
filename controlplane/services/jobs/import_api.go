package jobs

import (
	"encoding/json"
	"fmt"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (s *service) planImport(c *action.Call, in *api.PlanImportRequest) (*api.PlanImportResponse, error) {
	if err := s.mayLook(c); err != nil {
		return nil, err
	}
	err := onCopy(c, func(c *action.Call) error {
		_, err := s.importPlan(c, &machineImport{Machine: in.Machine})
		return err
	})
	return &api.PlanImportResponse{}, err
}

func (s *service) startImport(c *action.Call, in *api.StartImportRequest) (*api.StartImportResponse, error) {
	started, err := s.begin(c, in.ClientToken, func() (*job.Plan, error) {
		return s.importPlan(c, &machineImport{Machine: in.Machine, Checkpoint: ptr.Val(in.Checkpoint)})
	})
	return &api.StartImportResponse{Job: started}, err
}

// importPlan plans an import, and checks that it would succeed now. It leaves the transaction unchanged.
func (s *service) importPlan(c *action.Call, p *machineImport) (*job.Plan, error) {
	if !c.Knows(schema.MachineImports) {
		return nil, store.ErrUpgrading
	}
	name, err := instancesnapshot.CheckName(*p.Machine.Name)
	if err != nil {
		return nil, apierr.New("ValidationException", "%v", err)
	}
	plan := &job.Plan{
		Kind: importKind, Subject: name, Name: name, Data: p, Locks: []string{nameLock(c, name)},
		Steps: []string{"open", "upload", "launch", "await-volumes", "clean"},
	}
	if err := job.Admit(c, plan); err != nil {
		return nil, err
	}

	before := c.Savepoint()
	refusal := rehearseImport(&job.Run{Call: c, Env: s.Env, Job: &model.Job{ID: "job-rehearsal", Name: name}}, *p)
	if err := c.RollBack(before); err != nil {
		return nil, err
	}
	return plan, refusal
}

// rehearseImport runs the job's own steps, so that a missing permission, a quota, a taken MAC address or a lack of capacity is
// found before hours of uploading.
func rehearseImport(r *job.Run, p machineImport) error {
	if err := p.open(r); err != nil {
		return err
	}
	for _, id := range p.Snapshots {
		if err := r.Env.Check(r.Call, "ebs:PutSnapshotBlock", &ebs.PutSnapshotBlockRequest{SnapshotId: &id}); err != nil {
			return err
		}
		if err := r.Env.Check(r.Call, "ebs:CompleteSnapshot", &ebs.CompleteSnapshotRequest{SnapshotId: &id}); err != nil {
			return err
		}
		if err := changeSnapshot(r.Tx, id, func(x *model.Snapshot) { x.State = model.SnapshotCompleted }); err != nil {
			return err
		}
	}
	return p.launch(r)
}

// findImport returns an import that the caller may continue.
func (s *service) findImport(c *action.Call, id string) (*model.Job, *machineImport, error) {
	j, err := s.findOwn(c, id)
	switch {
	case err != nil:
		return nil, nil, err
	case j.Kind != importName:
		return nil, nil, refuse("the job %s is not an import", id)
	case j.Error != "":
		return nil, nil, refuse("the import has failed: %s", j.Error)
	}
	p := new(machineImport)
	return j, p, json.Unmarshal(j.Data, p)
}

func (s *service) getImport(c *action.Call, in *api.GetImportRequest) (*api.GetImportResponse, error) {
	_, p, err := s.findImport(c, *in.JobId)
	if err != nil {
		return nil, err
	}
	return &api.GetImportResponse{SnapshotIds: p.Snapshots, OpenSnapshotIds: p.openSnapshots(c), Checkpoint: &p.Checkpoint}, nil
}

func (s *service) updateImport(c *action.Call, in *api.UpdateImportRequest) (*api.UpdateImportResponse, error) {
	j, p, err := s.findImport(c, *in.JobId)
	if err != nil {
		return nil, err
	}
	for _, id := range p.openSnapshots(c) { // a later disk must not time out while an earlier disk is uploaded
		if err := changeSnapshot(c.Tx, id, func(x *model.Snapshot) { x.Upload.Written = c.Now() }); err != nil {
			return nil, err
		}
	}

	next := *j
	p.Checkpoint, p.Percent = *in.Checkpoint, *in.Percent
	if next.Data, err = json.Marshal(p); err != nil {
		return nil, fmt.Errorf("encode the import: %w", err)
	}
	return &api.UpdateImportResponse{}, store.Jobs.Put(c.Tx, &next)
}

// nameLock is the lock of a job that creates an instance with a name.
func nameLock(c *action.Call, name string) string {
	return fmt.Sprintf("clone %s %s %s", c.Account, c.Region, name)
}

func nameIsFree(c *action.Call, name string) error {
	for other := range store.InstancesByAccount.All(c, c.Account) {
		if other.Region == c.Region && other.Tags["Name"] == name && other.Effective() != model.WantTerminated {
			return refuse("an instance named %q already exists; choose another name", name)
		}
	}
	return nil
}
