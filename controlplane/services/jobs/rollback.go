package jobs

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/services/relaunch"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A rollback reads all of the snapshot into new volumes while the instance still has its old ones. The old volumes are deleted
// only when the instance has the new ones, and runs if it is to run.
var rollbackKind = job.Define("rollback",
	job.Step[rollback]{Name: "create", Title: "Creating volumes from the snapshot", Do: (*rollback).create, Undo: (*rollback).deleteNew},
	job.Step[rollback]{Name: "load", Title: "Reading the snapshot", Do: (*rollback).load, Cancelable: true},

	job.Step[rollback]{Name: "replace-root", Title: "Replacing the root volume", Do: (*rollback).replaceRoot, Cancelable: true},
	job.Step[rollback]{Name: "await-root", Title: "Restarting with the restored root volume", Do: (*rollback).awaitRoot},

	job.Step[rollback]{Name: "stop", Title: "Stopping the instance", Do: (*rollback).stop, Undo: (*rollback).restart, Cancelable: true},
	job.Step[rollback]{Name: "swap", Title: "Replacing the volumes", Do: (*rollback).swap, Undo: (*rollback).swapBack, Cancelable: true},
	job.Step[rollback]{Name: "fail-back", Title: "Attaching the kept disks", Do: (*rollback).failBack, Undo: (*rollback).undoFailBack, Cancelable: true},
	job.Step[rollback]{Name: "start", Title: "Starting the instance", Do: (*rollback).start},
	job.Step[rollback]{Name: "await-start", Title: "Starting the instance", Do: (*rollback).awaitStart},

	job.Step[rollback]{Name: "delete-old", Title: "Deleting the old volumes", Do: (*rollback).deleteOld, Final: true},
)

func (p *rollback) steps() []string {
	switch {
	case p.InPlace:
		return []string{"create", "load", "replace-root", "await-root", "delete-old"}
	case p.Start:
		return []string{"create", "load", "stop", "swap", "start", "await-start", "delete-old"}
	}
	return []string{"create", "load", "swap", "delete-old"}
}

func (p *rollback) createCall(w swap) call {
	in := &gen.CreateVolumeRequest{
		SnapshotId: &w.Snapshot, AvailabilityZone: &p.Zone, VolumeType: &w.Shape.Type, Size: new(int64(w.Shape.SizeGiB)),
		Encrypted: ptr.NonZero(w.KMSKey != ""), KmsKeyId: ptr.NonZero(w.KMSKey), TagSpecifications: tagSpec("volume", w.Tags),
	}
	in.Iops, in.Throughput = relaunch.Rates(w.Shape)
	return call{"CreateVolume", in}
}

func (p *rollback) replaceRootCall() call {
	return call{"CreateReplaceRootVolumeTask", &gen.CreateReplaceRootVolumeTaskRequest{InstanceId: &p.Instance, ImageId: &p.Image}}
}

func (p *rollback) detachCall(v placed) call {
	return call{"DetachVolume", &gen.DetachVolumeRequest{VolumeId: &v.ID, InstanceId: &p.Instance}}
}

func (p *rollback) attachCalls(v placed) []call {
	mapping := &gen.InstanceBlockDeviceMappingSpecification{
		DeviceName: &v.Device, Ebs: &gen.EbsInstanceBlockDeviceSpecification{DeleteOnTermination: &v.DeleteOnTermination},
	}
	return []call{
		{"AttachVolume", &gen.AttachVolumeRequest{VolumeId: &v.ID, InstanceId: &p.Instance, Device: &v.Device}},
		{"ModifyInstanceAttribute", &gen.ModifyInstanceAttributeRequest{
			InstanceId: &p.Instance, BlockDeviceMappings: []*gen.InstanceBlockDeviceMappingSpecification{mapping},
		}},
	}
}

func deleteCall(id string) call { return call{"DeleteVolume", &gen.DeleteVolumeRequest{VolumeId: &id}} }

// create creates the new volumes, and has the instance's host fetch them with their UEFI variables and TPM state.
func (p *rollback) create(r *job.Run) error {
	i, err := living(r.Call, p.Instance)
	if err != nil {
		return err
	}
	host := ""
	if root := store.Volumes.Get(r, i.RootVolume); root != nil {
		host = root.Host
	}

	for n, w := range p.Swaps {
		made, err := kit.Do[gen.Volume](r.Env, r.Call, "ec2:CreateVolume", p.createCall(w).in)
		if err != nil {
			return err
		}
		p.Swaps[n].ID = *made.VolumeId
		if host, err = lifecycle.Prefetch(r.Tx, *made.VolumeId, store.Volumes.Get(r, w.Old.ID), host); err != nil {
			return err
		}
	}
	return nil
}

// deleteNew deletes the new volumes, unless somebody has attached them.
func (p *rollback) deleteNew(r *job.Run) error {
	for _, w := range p.Swaps {
		if v := store.Volumes.Get(r, w.ID); v != nil {
			if err := lifecycle.DiscardUnused(r.Tx, v); err != nil {
				return err
			}
		}
	}
	return nil
}

// readPatience is how long reading the snapshot may keep failing. It covers the restart of an agent.
const readPatience = 75 * time.Second

// load waits until the hosts have read every block. A volume is "available" before that, so its state proves nothing.
func (p *rollback) load(r *job.Run) error {
	if _, err := living(r.Call, p.Instance); err != nil {
		return err
	}
	var waiting error
	for _, w := range p.Swaps {
		switch v := store.Volumes.Get(r, w.ID); {
		case v == nil || v.State != model.VolumeAvailable || v.Bin.Holds():
			return fmt.Errorf("the new volume %s was deleted, attached or lost", w.ID)
		case hostUp(r, v.Host) != nil:
			return hostUp(r, v.Host)
		case v.Fault != "":
			return job.Trouble(readPatience, "the snapshot of %s cannot be read: %s", w.Device, v.Fault)
		case v.Loading && v.Base == "" && waiting == nil: // a kept disk continues to load when a guest has it
			waiting = job.Wait("%s", w.Device)
		}
	}
	return waiting
}

// unchanged fails if the instance no longer has the volumes that the plan replaces, or the new volumes are not ready.
func (p *rollback) unchanged(r *job.Run) error {
	for _, was := range p.leaving() {
		if v := store.Volumes.Get(r, was.ID); v == nil || v.Instance != p.Instance || v.Device != was.Device {
			return fmt.Errorf("%s is no longer attached at %s", was.ID, was.Device)
		}
	}
	return p.load(r)
}

// leaving returns the volumes that the rollback detaches.
func (p *rollback) leaving() []placed {
	all := slices.Clone(p.Displaced)
	for _, w := range p.Swaps {
		if w.Old.ID != "" {
			all = append(all, w.Old)
		}
	}
	return all
}

func (p *rollback) arriving() []placed {
	return kit.Map(p.Swaps, func(w swap) placed { return w.placed })
}

func (p *rollback) replaceRoot(r *job.Run) error {
	i, running, err := settled(r, p.Instance)
	if err != nil {
		return err
	}
	if !running { // it was stopped while the snapshot was read
		return p.swap(r)
	}
	request := p.replaceRootCall()
	if err := errors.Join(p.unchanged(r), r.Env.Check(r.Call, "ec2:"+request.action, request.in)); err != nil {
		return err
	}

	p.Task = ids.New(ids.RootTask)
	_, err = lifecycle.ReplaceRootWith(r.Tx, model.RootTask{ID: p.Task, Owned: i.Owned, Instance: i.ID, Image: p.Image, Old: i.RootVolume}, p.Swaps[0].ID)
	return err
}

func (p *rollback) awaitRoot(r *job.Run) error {
	switch task := store.RootTasks.Get(r, p.Task); {
	case p.Task == "" || (task != nil && task.State == model.RootTaskSucceeded):
		return nil
	case task != nil && task.Busy():
		return job.Wait("the guest has not started yet")
	}
	return errors.New("the instance did not start with the restored root volume, and has its old one again")
}

func (p *rollback) stop(r *job.Run) error {
	_, running, err := settled(r, p.Instance)
	if err != nil || !running {
		return err
	}
	if err := p.unchanged(r); err != nil {
		return err
	}
	p.Stopped = true
	return run(r, stopCall(p.Instance))
}

func (p *rollback) restart(r *job.Run) error { return undoStop(r, p.Instance, p.Stopped) }

// swap exchanges all volumes in one transaction, so the instance never has a part of them.
func (p *rollback) swap(r *job.Run) error {
	i, running, err := settled(r, p.Instance)
	switch {
	case err != nil:
		return err
	case running:
		return fmt.Errorf("%s was started during the rollback", nameOf(i))
	case i.Hibernated():
		return fmt.Errorf("%s was hibernated during the rollback", nameOf(i))
	}
	if err := p.unchanged(r); err != nil {
		return err
	}
	return p.exchange(r, p.leaving(), p.arriving())
}

func (p *rollback) swapBack(r *job.Run) error {
	if _, err := living(r.Call, p.Instance); err != nil { // the old volumes stay, detached
		return nil
	}
	if i, running, err := settled(r, p.Instance); err != nil {
		return err
	} else if running {
		return job.Wait("%s runs with the restored volumes", nameOf(i))
	}
	return p.exchange(r, p.arriving(), p.leaving())
}

func (p *rollback) exchange(r *job.Run, detach, attach []placed) error {
	calls := kit.Map(detach, p.detachCall)
	for _, v := range attach {
		calls = append(calls, p.attachCalls(v)...)
	}
	return run(r, calls...)
}

func (p *rollback) start(r *job.Run) error { return startPatiently(r, p.Instance) }

func (p *rollback) awaitStart(r *job.Run) error {
	return awaitBoot(r, p.Instance, "the restored volumes")
}

// deleteOld deletes the replaced volumes, and the traces of an earlier release's unfinished rollback.
func (p *rollback) deleteOld(r *job.Run) error {
	var calls []call
	for _, id := range append(kit.Map(p.Swaps, func(w swap) string { return w.Old.ID }), p.Leftovers...) {
		if v := store.Volumes.Get(r, id); v != nil && v.Instance == "" && v.State != model.VolumeDeleting && !v.Bin.Holds() {
			calls = append(calls, deleteCall(id))
		}
	}

	var marked []string
	if i := store.Instances.Get(r, p.Instance); i != nil && i.Tags[tagRollback] != "" {
		marked = append(marked, i.ID)
	}
	for _, id := range append(kit.Map(p.Displaced, func(v placed) string { return v.ID }), kit.Map(attachedTo(r, p.Instance), idOf)...) {
		if v := store.Volumes.Get(r, id); v != nil && v.Tags[tagRollback] != "" {
			marked = append(marked, id)
		}
	}
	if marked != nil {
		calls = append(calls, call{"DeleteTags", &gen.DeleteTagsRequest{Resources: marked, Tags: []*gen.Tag{{Key: new(tagRollback)}}}})
	}
	return run(r, calls...)
}

func idOf(v *model.Volume) string { return v.ID }
