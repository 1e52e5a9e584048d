package lifetime

import (
	"fmt"
	"slices"
	"time"
)

// swapVolume restores one disk of an instance by hand, as EC2's manual describes it, and leaves the instance stopped. With
// "early", the old volume is deleted before the new one is attached. With "backed-up", a backup gives the new one a file first.
func (o *Owner) swapVolume(args []string) func() {
	s, i := o.snapshotOfLiving(args[0])
	device := rootDevice
	if slices.Contains(args[1:], "data") {
		device = dataDevices[0]
	}
	d, saved := i.disks[device], s.disks[device]
	skipUnless(d != nil && saved.of == d && d.standsFor == nil) // a disk that a rollback created again has no ancestors

	return func() {
		restored := o.newVolume("SnapshotId", o.look().images[s.id].Snapshots[device])

		if slices.Contains(args[1:], "backed-up") {
			o.backUp(nil)()
		}
		early := slices.Contains(args[1:], "early")
		o.takeOut(i, d)
		if early {
			o.deleteVolume(d.volume)
		}
		o.putIn(i, restored, device)
		if !early {
			o.deleteVolume(d.volume)
		}
		d.volume, d.sizeGiB, o.swapped = restored, saved.sizeGiB, time.Now()
		d.set(saved.data)
		d.replaced = time.Now()
	}
}

// tradeRoots lets two instances boot once from each other's root volume. Each must keep its TPM.
func (o *Owner) tradeRoots(args []string) func() {
	a, b := o.instanceIn(args[0]), o.instanceIn(args[1])
	skipUnless(a != b && a.uefi && b.uefi)

	trade := func() {
		ofA, ofB := a.disks[rootDevice], b.disks[rootDevice]
		o.takeOut(a, ofA)
		o.takeOut(b, ofB)
		o.putIn(a, ofB.volume, rootDevice)
		o.putIn(b, ofA.volume, rootDevice)
		a.disks[rootDevice], b.disks[rootDevice] = ofB, ofA
	}
	return func() {
		trade()
		o.change(a, running, "StartInstances")
		o.change(b, running, "StartInstances")
		o.settle()
		o.check()
		trade()
		o.swapped = time.Now()
	}
}

// noteUnread is called before a disk is attached, detached or resized. If its volume is still only a snapshot, no host will know of that.
func (o *Owner) noteUnread(d *disk) {
	if o.isLoading(d) {
		o.swapped = time.Now()
	}
}

// takeOut stops an instance, and detaches a disk.
func (o *Owner) takeOut(i *instance, d *disk) {
	i.memory = ""
	if i.state == running {
		o.change(i, stopped, "StopInstances")
	}
	o.must(o.ec2("DetachVolume", "VolumeId", d.volume))
}

// putIn attaches a volume to a stopped instance, like one from its launch.
func (o *Owner) putIn(i *instance, volume, device string) {
	o.must(o.ec2("AttachVolume", "VolumeId", volume, "InstanceId", i.id, "Device", device))
	o.must(o.ec2("ModifyInstanceAttribute", "InstanceId", i.id,
		"BlockDeviceMapping.1.DeviceName", device, "BlockDeviceMapping.1.Ebs.DeleteOnTermination", "true"))
}

// deleteVolume waits until a volume's files are gone.
func (o *Owner) deleteVolume(id string) {
	o.must(o.ec2("DeleteVolume", "VolumeId", id))
	o.await(func() string {
		if l, err := o.list(); err != nil || l.volumes[id].State != "" {
			return fmt.Sprintf("%s is not deleted (%v)", id, err)
		}
		return ""
	})
}
