package lifetime

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/internal/test/harness"
)

// instanceIn returns an instance that is in one of some states, or in any state. Otherwise it skips the step.
func (o *Owner) instanceIn(name string, states ...string) *instance {
	i := o.instances[name]
	skipUnless(i != nil && !i.away && (len(states) == 0 || slices.Contains(states, i.state)))
	return i
}

// hibernated reports whether a stopped instance has saved memory.
func (o *Owner) hibernated(i *instance) bool {
	return i.state == stopped && o.explain(i).Record.Memory != ""
}

func (o *Owner) launch(args []string) func() {
	skipUnless(o.instances[args[0]] == nil)
	has := func(option string) bool { return slices.Contains(args[1:], option) }
	i := &instance{name: args[0], uefi: has("uefi"), disks: map[string]*disk{rootDevice: newDisk(data{}, 1)}}
	i.hibernates = has("encrypted") && !i.uefi
	if has("data") {
		i.disks[dataDevices[0]] = newDisk(data{}, 1)
	}

	params := []string{"HibernationOptions.Configured", strconv.FormatBool(i.hibernates)}
	for n, device := range slices.Sorted(maps.Keys(i.disks)) {
		at := fmt.Sprint("BlockDeviceMapping.", n+1)
		params = append(params, at+".DeviceName", device, at+".Ebs.VolumeSize", "1", at+".Ebs.Encrypted", strconv.FormatBool(has("encrypted")))
	}
	return func() { o.run(i, o.w.Image(i.uefi), params...) }
}

// run launches an instance.
func (o *Owner) run(i *instance, image string, params ...string) {
	launched, err := harness.Launch(o.ctx, o.api, image, append(params, "TagSpecification.1.ResourceType", "instance",
		"TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", i.name)...)
	if o.worked(err) {
		o.adopt(i, launched.Instances[0])
	}
}

// adopt adds a new instance to the model, unless a fault has made its launch fail.
func (o *Owner) adopt(i *instance, id string) {
	i.id, i.state, i.launched = id, running, time.Now()
	o.awaitState(i)
	o.settle()
	if have := o.look().instances[id]; have.State == "terminated" {
		o.worked(fmt.Errorf("the launch of %s failed: %s", i.name, have.Reason))
		return
	}
	o.instances[i.name] = i
}

// awaitState waits until an instance has left its transitional state. A fault that began before the operation lasts meanwhile.
func (o *Owner) awaitState(i *instance) {
	o.await(func() string {
		l, err := o.list()
		if state := l.instances[i.id].State; err != nil || (state != running && state != stopped && state != "terminated") {
			return fmt.Sprintf("%s is %s (%v)", i.name, state, err)
		}
		return ""
	})
}

// write changes one slot of every disk, and the UEFI variable.
func (o *Owner) write(args []string) func() {
	i := o.instanceIn(args[0], running)
	return func() {
		if i.replicated { // the model cannot know whether a replica that is just beginning has the write
			o.awaitReplica(i, func(s replication.Status) bool { return !s.Copying })
		}
		o.writeNow(i)
	}
}

func (o *Owner) writeNow(i *instance) {
	o.writes++
	for device, d := range i.disks {
		next, slot := d.now(), o.writes%Slots
		next.Content[slot] = fmt.Sprintf("write %d to %s%s", o.writes, i.name, device)
		o.must(o.w.Write(i.id, d.volume, slot, next.Content[slot]))
		if i.uefi && device == rootDevice {
			next.variable = fmt.Sprint("write ", o.writes)
			o.must(o.w.SetVariable(i.id, next.variable))
		}
		d.set(next)
	}
}

// change asks for another state, and waits for the outcome.
func (o *Owner) change(i *instance, state, action string, params ...string) {
	if o.worked(o.ec2(action, append(params, "InstanceId.1", i.id)...)) {
		i.state = state
		o.awaitState(i)
	}
}

func (o *Owner) stop(args []string) func() {
	i := o.instanceIn(args[0], running)
	return func() {
		i.memory = ""
		o.change(i, stopped, "StopInstances")
	}
}

func (o *Owner) hibernate(args []string) func() {
	i := o.instanceIn(args[0], running)
	skipUnless(i.hibernates)
	return func() { o.change(i, stopped, "StopInstances", "Hibernate", "true") }
}

func (o *Owner) start(args []string) func() {
	i := o.instanceIn(args[0], stopped)
	// Saved memory stays beside the root volume, so a cordon can leave no host.
	skipUnless(o.step.Fault != cordon || !o.hibernated(i))
	return func() { o.change(i, running, "StartInstances") }
}

// terminate must also work on a full disk, because it is how an owner makes room.
func (o *Owner) terminate(args []string) func() {
	i := o.instanceIn(args[0])
	return func() {
		o.must(o.ec2("TerminateInstances", "InstanceId.1", i.id))
		o.forget(i)
		if len(o.absent) > 0 { // an absent host may still have to delete an old copy
			return
		}
		o.despiteFullDisk("the termination", func() {
			o.await(func() string {
				if l, err := o.list(); err != nil || l.volumes[i.disks[rootDevice].volume].State != "" {
					return "the root volume of " + i.name + " still exists"
				}
				return ""
			})
		})
	}
}

// forget removes a terminated instance from the model. Volumes that survive it are not followed any further.
func (o *Owner) forget(i *instance) { delete(o.instances, i.name) }

func (o *Owner) resize(args []string) func() {
	i, d := o.diskOf(args)
	skipUnless(!o.hibernated(i))
	return func() {
		out, err := client.Do(o.ctx, o.api, &gen.DescribeVolumesRequest{VolumeIds: []string{d.volume}})
		o.must(err)
		size := int(*out.Volumes[0].Size) + 1
		o.noteUnread(d)
		if !o.worked(o.ec2("ModifyVolume", "VolumeId", d.volume, "Size", strconv.Itoa(size))) {
			return
		}

		d.sizeGiB = size
		o.await(func() string {
			out, err := harness.Call(o.ctx, o.api, "DescribeVolumesModifications", "VolumeId.1", d.volume)
			if state := harness.Member(out, "modificationState"); state != "completed" {
				return fmt.Sprintf("the modification of %s is %s (%v)", d.volume, state, err)
			}
			return ""
		})
	}
}

func (o *Owner) createVolume(args []string) func() {
	skipUnless(o.detached[args[0]] == nil)
	return func() {
		d := newDisk(data{}, 1)
		d.volume = o.newVolume("Size", "1", "Encrypted", strconv.FormatBool(len(args) > 1))
		o.detached[args[0]] = d
	}
}

func (o *Owner) attach(args []string) func() {
	i, d := o.instanceIn(args[0]), o.detached[args[1]]
	free := slices.IndexFunc(dataDevices, func(device string) bool { return i.disks[device] == nil })
	skipUnless(d != nil && !d.away && free >= 0)
	o.noteUnread(d)
	return func() {
		if o.worked(o.ec2("AttachVolume", "VolumeId", d.volume, "InstanceId", i.id, "Device", dataDevices[free])) {
			i.disks[dataDevices[free]] = d
			delete(o.detached, args[1])
		}
	}
}

func (o *Owner) detach(args []string) func() {
	i := o.instanceIn(args[0])
	used := slices.IndexFunc(dataDevices, func(device string) bool { return i.disks[device] != nil })
	skipUnless(used >= 0 && o.detached[args[1]] == nil && !o.hibernated(i))
	o.noteUnread(i.disks[dataDevices[used]])
	return func() {
		if d := i.disks[dataDevices[used]]; o.worked(o.ec2("DetachVolume", "VolumeId", d.volume)) {
			o.detached[args[1]] = d
			delete(i.disks, dataDevices[used])
		}
	}
}
