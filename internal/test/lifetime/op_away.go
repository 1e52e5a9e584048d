package lifetime

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/internal/test/harness"
)

// absence is a host that is off for several steps. Meanwhile it is not in Owner.hosts.
type absence struct {
	host    string
	powerOn func()
	// keptFiles is what the file system had there before it failed over, or nil.
	keptFiles *Content
}

// absenceOf returns the absence of a host, or nil.
func (o *Owner) absenceOf(host string) *absence {
	for _, a := range o.absent {
		if a.host == host {
			return a
		}
	}
	return nil
}

// someAbsence returns the oldest absence, or the newest with the option "last". Without one, it skips the step.
func (o *Owner) someAbsence(args []string) *absence {
	skipUnless(len(o.absent) > 0)
	if slices.Contains(args, "last") {
		return o.absent[len(o.absent)-1]
	}
	return o.absent[0]
}

// markAway notes which instances and disks need an absent host. Steps and checks skip them.
func (o *Owner) markAway() {
	isAway := func(d *disk, runs bool) bool {
		place, err := o.placeOf(d)
		o.must(err)
		return o.absenceOf(place.HostName) != nil || (len(o.absent) > 0 && !runs && (place.From != "" || d.unread))
	}

	l := o.look()
	for _, i := range o.instances {
		have := l.instances[i.id]
		o.learnVolumes(i, have)
		i.away = slices.ContainsFunc(sorted(i.disks), func(d *disk) bool { return isAway(d, have.State != stopped) })
	}
	for _, d := range o.detached {
		d.away = isAway(d, false)
	}
	if o.files != nil {
		o.files.away = isAway(o.files, true)
	}
	for _, s := range o.snapshots {
		s.away = s.away && len(o.absent) > 0
	}
}

// isAway reports whether an instance or a volume of the model needs an absent host.
func (o *Owner) isAway(id string) (away bool) {
	for _, i := range o.instances {
		hasIt := i.id == id || slices.ContainsFunc(sorted(i.disks), func(d *disk) bool { return d.volume == id })
		away = away || (i.away && hasIt)
	}
	for _, d := range o.detached {
		away = away || (d.away && d.volume == id)
	}
	return away
}

// goAway turns a host off until a later step. It reads `mica status` before the server has noticed, and holds Mica to that promise.
//
// With "automatic", failover is automatic meanwhile. With "busy", the host dies in the middle of other work. With "crowded", the
// other hosts have no room. With "now", the owner fails the host over at once. A script can add "migrating" to a
// host that it names by an instance, which then has just begun to migrate.
func (o *Owner) goAway(args []string) func() {
	h := o.host(args[0])
	has := func(option string) bool { return slices.Contains(args[1:], option) }
	skipUnless(len(o.hosts) > 1 && o.makesPromises())

	return func() {
		if has("automatic") && len(o.absent) == 0 { // it would also apply to the hosts that are absent already
			o.setAutomatic(true)
		}
		if has("crowded") {
			defer o.crowd()()
		}
		if has("busy") {
			o.beginWorkOn(h)
		}
		if has("migrating") {
			o.must(o.admin("POST /v1/instances/" + o.instances[args[0][1:]].id + "/migrate"))
		}

		a := o.turnOff(h)
		time.Sleep(time.Second) // for the host's last messages
		promise := o.promiseFor(h)
		o.awaitHost(h, "down", func(d adminapi.HostDetail) bool { return !d.Up })
		o.expectEveryInstance(promise)
		o.expectNewestCopies(promise)
		if o.automatic {
			o.expectByItself(a, promise)
		}
		if has("now") {
			o.followFailover(a, promise, false)
		}
		o.markAway()
	}
}

// turnOff cuts a host's power, and notes its absence.
func (o *Owner) turnOff(h string) *absence {
	a := &absence{host: h, powerOn: o.w.Begin(Power, h)}
	o.absent = append(o.absent, a)
	o.hosts = slices.DeleteFunc(slices.Clone(o.hosts), func(other string) bool { return other == h })
	o.disturbed = true
	for _, s := range o.snapshots {
		s.away = !o.backupsOn
	}
	o.eachDisk(func(d *disk) { d.unread = o.isLoading(d) })
	return a
}

// makesPromises reports whether the world's release lists what becomes of each item.
func (o *Owner) makesPromises() bool {
	var all []adminapi.Outlook
	err := o.w.Admin(o.ctx, "GET "+adminapi.PathOutlook+"?machine="+o.hosts[0], nil, &all)
	return err == nil && len(all) == 1 // an earlier release ignores the parameter
}

// setAutomatic turns automatic failover on or off, in a world with guardians.
func (o *Owner) setAutomatic(on bool) {
	w, ok := o.w.(Guardians)
	if !ok || o.automatic == on {
		return
	}
	if on {
		w.RunGuardians()
	}
	o.must(o.w.Admin(o.ctx, "PATCH "+adminapi.PathReplication, adminapi.ReplicationChange{Automatic: &on}, nil))
	o.automatic = on

	// A restore of an earlier state would undo this.
	o.swapped = time.Now()

	time.Sleep(time.Minute) // the hosts report their guardians, and mark or release their guests
}

// crowd reserves the free memory of all hosts, and returns the function that releases it.
func (o *Owner) crowd() (release func()) {
	var reservations []string
	for _, instanceType := range []string{"r5.xlarge", "r5.large", "t3.large", "t3.small", "t3.nano"} {
		for {
			out, err := harness.Call(o.ctx, o.api, "CreateCapacityReservation", "InstanceType", instanceType, "InstanceCount", "1",
				"InstancePlatform", "Linux/UNIX", "InstanceMatchCriteria", "targeted", "AvailabilityZone", o.hostList()[0].Zone)
			if err != nil {
				break
			}
			reservations = append(reservations, harness.Member(out, "capacityReservationId"))
		}
	}

	return func() {
		// An instance that waits for room must not fail over behind the model's back.
		o.setAutomatic(false)
		for _, id := range reservations {
			o.must(o.ec2("CancelCapacityReservation", "CapacityReservationId", id))
		}
		o.swapped = time.Now() // a restore of an earlier state would bring the reservations back
	}
}

// beginWorkOn starts a snapshot, a resize or a migration of each running instance of a host, and returns in the middle of them.
func (o *Owner) beginWorkOn(host string) {
	for n, i := range sorted(o.instances) {
		if i.away || i.state != running || o.hostOf(i) != host {
			continue
		}
		root := i.disks[rootDevice]
		var err error
		switch (len(o.Played) + n) % 3 {
		case 0:
			err = o.ec2("CreateSnapshot", "VolumeId", root.volume)
		case 1:
			err = o.admin("POST /v1/instances/" + i.id + "/migrate")
		default:
			out, _ := client.Do(o.ctx, o.api, &gen.DescribeVolumesRequest{VolumeIds: []string{root.volume}})
			err = o.ec2("ModifyVolume", "VolumeId", root.volume, "Size", fmt.Sprint(*out.Volumes[0].Size+1))
		}
		o.logf("work on %s: %v", i.name, err)
	}
	time.Sleep(time.Duration(len(o.Played)%8) * 150 * time.Millisecond)
}

// snapshotAbsent asks for snapshots of the instances of absent hosts, as a nightly schedule would.
func (o *Owner) snapshotAbsent([]string) func() {
	waiting := slices.DeleteFunc(sorted(o.instances), func(i *instance) bool { return !i.away })
	skipUnless(len(waiting) > 0)
	return func() {
		for _, i := range waiting {
			o.logf("a snapshot of %s: %v", i.name, o.ec2("CreateSnapshot", "VolumeId", i.disks[rootDevice].volume))
		}
	}
}

// failOverAbsent runs the failover that `mica status` names for an absent host. With "all", it also runs the second one.
func (o *Owner) failOverAbsent(args []string) func() {
	a := o.someAbsence(args)
	promise := o.promiseFor(a.host)
	all := slices.Contains(args, "all")
	skipUnless(slices.ContainsFunc(promise.Items, func(p adminapi.Promise) bool {
		return isFailover(p.Command, false) || (all && isFailover(p.Command, true))
	}))
	return func() {
		o.disturbed = true
		o.followFailover(a, promise, all)
		o.markAway()
	}
}

// comeBack turns an absent host on again.
func (o *Owner) comeBack(args []string) func() {
	a := o.someAbsence(args)
	return func() {
		o.setAutomatic(false) // its copies and its room could let another absent host fail over behind the model's back
		a.powerOn()
		o.endAbsence(a)
		o.awaitHost(a.host, "ready", o.isReady)
		o.markAway()
		if a.keptFiles != nil && o.files != nil && len(o.absent) == 0 && len(o.fileSystems()) == 2 {
			o.expectKept(*a.keptFiles)
		}
	}
}

// giveUp runs all commands that `mica status` names for an absent host, which never returns. A new machine replaces it.
func (o *Owner) giveUp(args []string) func() {
	a := o.someAbsence(args)
	skipUnless(len(o.absent) == 1) // the removal may choose a copy on the other absent host, and then waits for it
	return func() {
		o.w.Wipe(a.host)
		promise := o.promiseFor(a.host)
		o.followFailover(a, promise, true)

		done := o.accept("GET /v1/hosts/"+a.host+"/removal?lost=true", "DELETE /v1/hosts/"+a.host+"?lost=true")
		for _, p := range promise.Items {
			if p.Command == "mica host remove "+a.host+" --lost" {
				o.expectPromise(p, done)
			}
		}
		o.expectNoOtherLoss(promise, done)
		o.endAbsence(a)
		o.replace(a.host)
		o.markAway()
	}
}

func (o *Owner) endAbsence(a *absence) {
	o.absent = slices.DeleteFunc(o.absent, func(other *absence) bool { return other == a })
	o.hosts = append(slices.Clone(o.hosts), a.host)
	slices.Sort(o.hosts)
	o.disturbed = true
	if len(o.absent) == 0 {
		o.setAutomatic(false)
	}
}

// wait lets the deadlines pass that Mica has for a host that is down. With real guests, the owner has less patience.
func (o *Owner) wait([]string) func() {
	skipUnless(len(o.absent) > 0)
	return func() { time.Sleep(min(4*lifecycle.FailoverDelay, o.Patience/2)) }
}

// recoverCluster restarts the server from its own state with a new log, as `mica cluster recover` does.
func (o *Owner) recoverCluster([]string) func() {
	w, ok := o.w.(Recoverable)
	skipUnless(ok && len(o.absent) > 0)
	return func() {
		o.disturbed = true
		w.RecoverServer()
	}
}
