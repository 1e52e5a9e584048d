package lifetime

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/harness"
)

func (o *Owner) snapshotNamed(name string) *snapshot {
	skipUnless(o.snapshots[name] != nil && !o.snapshots[name].away)
	return o.snapshots[name]
}

func (o *Owner) snapshot(args []string) func() {
	i := o.instanceIn(args[0])
	skipUnless(o.snapshots[args[1]] == nil)
	return func() {
		if id, err := o.client().Create(o.ctx, i.id, args[1]); o.worked(err) {
			o.awaitImage(args[1], &snapshot{moment: i.moment(id), of: i})
		}
	}
}

func (o *Owner) image(args []string) func() {
	i := o.instanceIn(args[0])
	skipUnless(o.snapshots[args[1]] == nil)
	return func() {
		in := &gen.CreateImageRequest{InstanceId: &i.id, Name: new("image-" + args[1]), NoReboot: new(true)}
		if out, err := client.Do(o.ctx, o.api, in); o.worked(err) {
			o.awaitImage(args[1], &snapshot{moment: i.moment(*out.ImageId), of: i, isImage: true})
		}
	}
}

// awaitImage adds a snapshot to the model once it is available.
func (o *Owner) awaitImage(name string, s *snapshot) {
	var state string
	o.await(func() string {
		l, err := o.list()
		if state = l.images[s.id].State; err != nil || state == "pending" {
			return s.id + " is pending"
		}
		return ""
	})
	if state == "available" {
		o.snapshots[name], s.made = s, time.Now()
		s.began, s.step = o.stepBegan, len(o.Played)
	} else {
		o.worked(fmt.Errorf("the snapshot %s is %s", name, state))
	}
}

func (o *Owner) deleteSnapshot(args []string) func() {
	s := o.snapshotNamed(args[0])
	return func() {
		if s.point != "" {
			o.deletePoint(s.point)
		} else {
			o.must(o.ec2("DeregisterImage", "ImageId", s.id, "DeleteAssociatedSnapshots", "true"))
		}
		delete(o.snapshots, args[0])
	}
}

// copyOf returns the model of a new instance that has the disks of a moment.
func copyOf(name string, of *instance, m moment) *instance {
	i := &instance{name: name, uefi: of.uefi, disks: map[string]*disk{}}
	for device, saved := range m.disks {
		i.disks[device] = newDisk(saved.data, saved.sizeGiB)
	}
	return i
}

func (o *Owner) launchFrom(args []string) func() {
	s := o.snapshotNamed(args[0])
	skipUnless(o.instances[args[1]] == nil)
	if s.point != "" {
		return func() { o.restoreInstance(args[1], s) }
	}
	return func() { o.run(copyOf(args[1], s.of, s.moment), s.id) }
}

func (o *Owner) clone(args []string) func() {
	source := o.instanceIn(args[0])
	skipUnless(o.instances[args[1]] == nil)
	return func() {
		var id string
		err := o.patiently(func(ctx context.Context) error {
			plan, err := o.client().PlanClone(ctx, source.id, "", args[1])
			if err != nil {
				return err
			}
			done, err := o.client().Run(ctx, plan)
			if err == nil {
				id = done.Result
			}
			return err
		})
		if o.worked(err) {
			copied := copyOf(args[1], source, source.moment(""))
			copied.hibernates = source.hibernates
			o.adopt(copied, id)
		}
	}
}

// snapshotOfLiving returns an instance snapshot whose instance exists and is not hibernated.
func (o *Owner) snapshotOfLiving(name string) (*snapshot, *instance) {
	s := o.snapshotNamed(name)
	skipUnless(!s.isImage && o.instances[s.of.name] == s.of && !s.of.away && !o.hibernated(s.of))
	return s, s.of
}

func (o *Owner) rollback(args []string) func() {
	s, i := o.snapshotOfLiving(args[0])
	return func() {
		if w, ok := o.w.(Upgradable); ok {
			if done, err := w.RollBackAsBefore(i.id, s.id); done {
				o.must(err)
				i.memory = ""
				o.returnTo(i, s.moment)
				return
			}
		}

		unread := false
		err := o.patiently(func(ctx context.Context) error {
			plan, err := o.client().PlanRollback(ctx, i.id, s.id)
			if err != nil {
				return err
			}
			if _, err = o.client().Run(ctx, plan); err == nil {
				unread = o.rootIsLoading(ctx, i)
			}
			return err
		})
		if unread {
			o.fail(KeepsData, "the rollback of %s has deleted the old disks before it has read the snapshot", i.name)
		}
		i.memory = ""
		if o.worked(err) {
			o.returnTo(i, s.moment)
			o.startsWithoutRepository(i)
		}
	}
}

// startsWithoutRepository checks that a rollback which has succeeded no longer needs its snapshot. The old disks are gone by then.
func (o *Owner) startsWithoutRepository(i *instance) {
	if o.step.Fault != NoRepository || i.state != stopped {
		return
	}
	o.change(i, running, "StartInstances")
	if have := o.look().instances[i.id]; have.State != running {
		o.fail(KeepsData, "the old disks of %s were deleted, and it does not start from the new ones: %s", i.name, have.Reason)
	}
}

// returnTo does to the model what a rollback does. A disk of the moment returns to its device of then. If the instance no
// longer has the disk, it gets a new one. An unrelated disk at that device is detached.
func (o *Owner) returnTo(i *instance, m moment) {
	rest := maps.Clone(i.disks)
	for _, device := range slices.Sorted(maps.Keys(m.disks)) {
		saved, found := m.disks[device], false
		if d := rest[device]; d != nil && d.original() == saved.of.original() {
			saved.of = d
		} else if have := sorted(rest); !slices.Contains(have, saved.of) { // the disk that it stands for may be attached again
			if at := slices.IndexFunc(have, func(d *disk) bool { return d.original() == saved.of.original() }); at >= 0 {
				saved.of = have[at]
			}
		}
		for at, d := range rest {
			if d == saved.of {
				found = true
				delete(rest, at)
				if i.disks[at] == d {
					delete(i.disks, at)
				}
			}
		}
		d := saved.of
		if !found { // later rollbacks to the same moment treat the new disk as the old one
			d = newDisk(saved.data, saved.sizeGiB)
			d.standsFor = saved.of
			o.succeed(i, saved.of, d)
		}
		d.set(saved.data)
		d.replaced = time.Now()
		i.disks[device] = d
	}

	for device, d := range rest {
		if i.disks[device] != d {
			o.detached[fmt.Sprintf("v%d-%s", len(o.Played), device[len(device)-1:])] = d
		}
	}
}

// succeed makes a new disk stand for an old one in the snapshots of an instance. The backups stay with the old disk.
func (o *Owner) succeed(i *instance, old, next *disk) {
	var moments []moment
	for _, s := range o.snapshots {
		if s.of == i {
			moments = append(moments, s.moment)
		}
	}
	for _, m := range moments {
		for device, saved := range m.disks {
			if saved.of == old {
				saved.of = next
				m.disks[device] = saved
			}
		}
	}
}

// replaceRoot restores only the root volume, through EC2's own action.
func (o *Owner) replaceRoot(args []string) func() {
	s, i := o.snapshotOfLiving(args[0])
	skipUnless(i.state == running)
	return func() {
		created, err := harness.Call(o.ctx, o.api, "CreateReplaceRootVolumeTask",
			"InstanceId", i.id, "ImageId", s.id, "DeleteReplacedRootVolume", "true")
		if !o.worked(err) {
			return
		}

		task, state := harness.Member(created, "replaceRootVolumeTaskId"), ""
		o.await(func() string {
			out, err := harness.Call(o.ctx, o.api, "DescribeReplaceRootVolumeTasks", "ReplaceRootVolumeTaskId.1", task)
			if state = harness.Member(out, "taskState"); state != "succeeded" && state != "failed" {
				return fmt.Sprintf("the replacement of the root volume is %s (%v)", state, err)
			}
			return ""
		})
		i.memory = ""
		if state == "failed" {
			o.worked(fmt.Errorf("the replacement of the root volume of %s failed", i.name))
			return
		}
		root := i.disks[rootDevice]
		root.set(s.disks[rootDevice].data)
		root.replaced = time.Now()
		root.sizeGiB = s.disks[rootDevice].sizeGiB
	}
}

// rootIsLoading reports whether an instance's root volume still needs its snapshot. It is false if the server does not answer.
func (o *Owner) rootIsLoading(ctx context.Context, i *instance) bool {
	root, err := client.Do(ctx, o.api, &gen.DescribeVolumesRequest{Filters: []*gen.Filter{
		client.Filter("attachment.instance-id", i.id), client.Filter("attachment.device", rootDevice),
	}})
	if err != nil || len(root.Volumes) == 0 {
		return false
	}
	loading, _ := o.volumeIsLoading(ctx, *root.Volumes[0].VolumeId)
	return loading
}
