package jobs

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/services/relaunch"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// clone is the plan and the record of a clone. It is stored as JSON.
type clone struct {
	Source, Name string
	// Image is the snapshot to copy. For a copy of the present content, it is the temporary image once that exists.
	Image  string
	Groups []string // that were created for the clone
}

var cloneKind = job.Define("clone",
	job.Step[clone]{Name: "snapshot", Title: "Beginning a snapshot", Do: (*clone).snapshot, Undo: (*clone).deleteSnapshot, Cancelable: true},
	job.Step[clone]{Name: "await-snapshot", Title: "Saving the volumes", Do: (*clone).awaitSnapshot, Cancelable: true},
	job.Step[clone]{Name: "groups", Title: "Copying the security groups", Do: (*clone).copyGroups, Undo: (*clone).deleteGroups},
	job.Step[clone]{Name: "launch", Title: "Launching the clone", Do: (*clone).launch, Undo: (*clone).terminate},
	job.Step[clone]{Name: "await-start", Title: "Starting the clone", Do: (*clone).awaitStart, Cancelable: true},
	job.Step[clone]{Name: "delete-snapshot", Title: "Deleting the temporary snapshot", Do: (*clone).deleteSnapshot, Final: true},
)

func (s *service) planClone(c *action.Call, in *api.PlanCloneRequest) (*api.PlanCloneResponse, error) {
	if _, err := s.clonePlan(c, *in.InstanceId, ptr.Val(in.SnapshotId), *in.Name); err != nil {
		return nil, err
	}
	return &api.PlanCloneResponse{Effects: omissions(c, store.Instances.Get(c, *in.InstanceId))}, nil
}

func (s *service) startClone(c *action.Call, in *api.StartCloneRequest) (*api.StartCloneResponse, error) {
	started, err := s.begin(c, in.ClientToken, func() (*job.Plan, error) { return s.clonePlan(c, *in.InstanceId, ptr.Val(in.SnapshotId), *in.Name) })
	return &api.StartCloneResponse{Job: started}, err
}

// clonePlan plans a copy of an instance, and checks the caller's permissions.
func (s *service) clonePlan(c *action.Call, source, image, name string) (*job.Plan, error) {
	err := s.permitted(c, call{"DescribeInstances", &gen.DescribeInstancesRequest{}}, call{"DescribeVolumes", &gen.DescribeVolumesRequest{}},
		call{"DescribeInstanceAttribute", &gen.DescribeInstanceAttributeRequest{InstanceId: &source, Attribute: new("userData")}})
	if err != nil {
		return nil, err
	}
	if name, err = instancesnapshot.CheckName(name); err != nil {
		return nil, apierr.New("ValidationException", "%v", err)
	}
	i, err := living(c, source)
	if err != nil {
		return nil, err
	}
	if err := nameIsFree(c, name); err != nil {
		return nil, err
	}

	p := &clone{Source: i.ID, Name: name, Image: image}
	plan := &job.Plan{Kind: cloneKind, Subject: i.ID, Name: name, Data: p, Steps: []string{"groups", "launch", "await-start"}}
	plan.Locks = []string{nameLock(c, name)}
	if err := job.Admit(c, plan); err != nil {
		return nil, err
	}

	// The source's image and groups stand in for those that do not exist yet.
	calls := []call{{"RunInstances", p.request(c, s.Env.Operator, i, cmp.Or(image, i.ImageID))}}
	if image == "" {
		plan.Steps = slices.Concat([]string{"snapshot", "await-snapshot"}, plan.Steps, []string{"delete-snapshot"})
		calls = append(calls, p.imageCall("dry-run"), deregisterCall(i.ImageID))
	} else if _, err := s.findSnapshot(c, i, image); err != nil {
		return nil, err
	}
	if len(groupsOfLaunch(c, i)) > 0 {
		calls = append(calls, call{"CreateSecurityGroup", &gen.CreateSecurityGroupRequest{GroupName: &name, Description: &name, VpcId: &i.VPCID}})
	}
	return plan, s.permitted(c, calls...)
}

// omissions says what an instance has that its clone will not have.
func omissions(r store.Reader, i *model.Instance) (out []string) {
	for _, id := range i.Interfaces[1:] {
		if n := store.Interfaces.Get(r, id); n != nil && n.LAN == "" {
			out = append(out, fmt.Sprintf("The clone will have no copy of the secondary network interface %s.", id))
		}
	}
	if names := i.Tags[model.TagDevices]; names != "" {
		out = append(out, fmt.Sprintf("The clone will not have the host devices %s.", names))
	}
	if i.Tags[model.TagUUID] != "" {
		out = append(out, "The clone will have its own UUID.")
	}
	if i.Peripherals().NoEC2Identity {
		out = append(out, "The clone will have no EC2 identity, so it keeps the host name and the SSH host keys of the original.")
	}
	if i.Spot.Request != "" {
		out = append(out, "The clone will not be a Spot Instance.")
	}
	return out
}

// request returns the clone's launch, with the source's groups.
func (p *clone) request(r store.Reader, operator string, i *model.Instance, image string) *gen.RunInstancesRequest {
	in := relaunch.Request(r, i)
	in.ImageId = &image
	for n, id := range i.Interfaces {
		if nic := store.Interfaces.Get(r, id); nic != nil && (n == 0 || nic.LAN != "") {
			in.NetworkInterfaces = append(in.NetworkInterfaces, relaunch.Interface(nic))
		}
	}
	if primary := in.NetworkInterfaces[0]; len(in.NetworkInterfaces) > 1 && *primary.AssociatePublicIpAddress {
		primary.AssociatePublicIpAddress = nil // a launch with several interfaces cannot ask for one, so the subnet decides
	}

	// The source keeps its devices and its UUID, and its time may have passed.
	tags := userTags(i.Tags, model.TagDevices, model.TagUUID, model.TagExpiresAt)
	tags["Name"] = p.Name
	if user := publisher.User(r, operator, store.Images.Get(r, i.ImageID)); user != "" { // the clone's own image may be deleted
		tags[model.TagLoginUser] = cmp.Or(tags[model.TagLoginUser], user)
	}
	in.TagSpecifications = tagSpec("instance", tags)
	return in
}

func (p *clone) imageCall(name string) call {
	return call{"CreateImage", &gen.CreateImageRequest{InstanceId: &p.Source, NoReboot: new(true), Name: &name}}
}

func deregisterCall(image string) call {
	return call{"DeregisterImage", &gen.DeregisterImageRequest{ImageId: &image, DeleteAssociatedSnapshots: new(true)}}
}

func (p *clone) snapshot(r *job.Run) error {
	if other := store.JobsByLock.First(r, p.Source); other != nil {
		return job.Wait("waiting for the %s %s", other.Kind, other.ID)
	}
	if _, _, err := settled(r, p.Source); err != nil {
		return err
	}
	made, err := kit.Do[gen.CreateImageResult](r.Env, r.Call, "ec2:CreateImage", p.imageCall("temporary-for-"+r.Job.ID).in)
	if err == nil {
		p.Image = *made.ImageId
	}
	return err
}

func (p *clone) awaitSnapshot(r *job.Run) error {
	image := store.Images.Get(r, p.Image)
	if image == nil || image.State == lifecycle.ImageDeregistered {
		return errors.New("the temporary snapshot was deleted")
	}
	percent, failure := progressOf(r, image)
	switch {
	case failure != "":
		return fmt.Errorf("the snapshot failed: %s", failure)
	case image.State == lifecycle.ImageAvailable:
		return nil
	}

	if root := store.Snapshots.Get(r, image.SnapshotID); root != nil && hostUp(r, root.Host) != nil {
		return hostUp(r, root.Host)
	}
	return job.Wait("%d%%", percent)
}

func (p *clone) deleteSnapshot(r *job.Run) error {
	if image := store.Images.Get(r, p.Image); image == nil || image.State == lifecycle.ImageDeregistered {
		return nil
	}
	return run(r, deregisterCall(p.Image))
}

func (p *clone) launch(r *job.Run) error {
	source, err := living(r.Call, p.Source)
	if err != nil {
		return err
	}
	in := p.request(r, r.Env.Operator, source, p.Image)
	primary := in.NetworkInterfaces[0]
	originals := groupsOfLaunch(r, source)
	primary.Groups = slices.DeleteFunc(slices.Clone(primary.Groups), func(id string) bool {
		return slices.ContainsFunc(originals, func(g *model.SecurityGroup) bool { return g.ID == id })
	})
	primary.Groups = append(primary.Groups, p.Groups...)

	// An image does not record the type of its root volume.
	if root, image := store.Volumes.Get(r, source.RootVolume), store.Images.Get(r, p.Image); root != nil && image != nil {
		size := max(root.SizeGiB, int(image.VirtualBytes>>30))
		ebs := &gen.EbsBlockDevice{VolumeType: &root.Type, VolumeSize: new(int64(size)), DeleteOnTermination: &root.DeleteOnTermination}
		ebs.Iops, ebs.Throughput = relaunch.Rates(root.Shape())
		in.BlockDeviceMappings = append(in.BlockDeviceMappings, &gen.BlockDeviceMapping{DeviceName: &image.RootDevice, Ebs: ebs})
	}

	made, err := kit.Do[gen.Reservation](r.Env, r.Call, "ec2:RunInstances", in)
	if err != nil {
		return err
	}
	r.Job.Result = *made.Instances[0].InstanceId
	return run(r, laterSettings(r, source, store.Instances.Get(r, r.Job.Result))...)
}

// laterSettings returns the calls for the settings that a launch cannot carry.
func laterSettings(r store.Reader, source, copied *model.Instance) (calls []call) {
	tag := func(id string, tags model.Tags) {
		if len(tags) > 0 {
			calls = append(calls, call{"CreateTags", &gen.CreateTagsRequest{Resources: []string{id}, Tags: toTags(tags)}})
		}
	}
	for _, v := range attachedTo(r, source.ID) { // such as the tags that select volumes for scheduled snapshots
		if to := find(attachedTo(r, copied.ID), func(x *model.Volume) bool { return x.Device == v.Device }); to != nil {
			tag(to.ID, userTags(v.Tags, "Name", model.TagOrigin))
		}
	}

	primary := store.Interfaces.Get(r, source.Interfaces[0])
	tag(copied.Interfaces[0], userTags(primary.Tags, "Name", model.TagMAC))
	if !primary.SourceDestCheck && primary.LAN == "" {
		calls = append(calls, call{"ModifyInstanceAttribute", &gen.ModifyInstanceAttributeRequest{
			InstanceId: &copied.ID, SourceDestCheck: &gen.AttributeBooleanValue{Value: new(false)},
		}})
	}
	return calls
}

func (p *clone) awaitStart(r *job.Run) error {
	i := store.Instances.Get(r, r.Job.Result)
	if i == nil {
		return errors.New("the clone no longer exists")
	}
	switch b := lifecycle.Boot(r, i); {
	case i.Effective() == model.WantTerminated: // the removal of a lost host also ends boots that never ran
		return fmt.Errorf("%s did not start: %s", p.Name, model.StateReasonOf(i).Message)
	case b != nil && b.Phase >= model.PhaseRunning && b.Cause != model.EndFailed:
		return nil
	case i.Effective() != model.WantRunning:
		return fmt.Errorf("%s did not start: %s", p.Name, model.StateReasonOf(i).Message)
	}
	return job.Wait("the guest has not started yet")
}

func (p *clone) terminate(r *job.Run) error { return terminateResult(r) }

// terminateResult removes the instance that a job has created, with all its volumes, whatever protection it has inherited.
func terminateResult(r *job.Run) error {
	i := store.Instances.Get(r, r.Job.Result)
	r.Job.Result = ""
	if i == nil {
		return nil
	}
	for _, v := range attachedTo(r, i.ID) {
		doomed := *v
		doomed.DeleteOnTermination = v.DeleteOnTermination || v.Created.Equal(i.Created)
		if err := store.Volumes.Put(r.Tx, &doomed); err != nil {
			return err
		}
	}
	shown := &gen.TerminateInstancesRequest{InstanceIds: []string{i.ID}}
	return r.Env.RunAs(r.Call, "ec2:TerminateInstances", shown, func() (wire.Output, error) { return nil, lifecycle.Terminate(r.Tx, i, true) })
}
