package lifetime

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/retire"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/internal/base/ptr"
)

// host returns the name of the host that a word names. Otherwise it skips the step.
func (o *Owner) host(word string) string {
	name := o.machine(word)
	skipUnless(name != "" && name != Server)
	return name
}

// leavesAHost skips a step that empties a host while its fault cordons the only other host.
func (o *Owner) leavesAHost(emptied string) {
	skipUnless(o.step.Fault != cordon || len(o.hosts) > 2 || o.machine(o.step.Machine) == emptied)
}

func (o *Owner) admin(route string) error { return o.w.Admin(o.ctx, route, nil, nil) }

// migrate moves a running or stopped instance. It must also work from a full disk, because it is how an owner makes room.
func (o *Owner) migrate(args []string) func() {
	i := o.instanceIn(args[0])
	from := o.hostOf(i)
	skipUnless(from != "")
	o.leavesAHost(from)
	o.awaitLoaded(i)

	return func() {
		defer o.watchProtection()()
		fromFull := o.step.Fault == Full && o.machine(o.step.Machine) == from && o.loadingDisk(i) == nil // loading needs space
		err := o.admin("POST /v1/instances/" + i.id + "/migrate")
		if fromFull {
			o.must(err)
		} else if !o.worked(err) {
			return
		}

		moved := func() { o.await(func() string { return o.moving(i) }) }
		if fromFull {
			o.despiteFullDisk("the migration", moved)
		} else {
			moved()
		}
		if o.hostOf(i) == from && (fromFull || !o.disturbed) {
			o.fail(Usable, "%s did not leave %s", i.name, from)
		}
	}
}

// awaitLoaded waits until a running instance's volumes no longer need their snapshots, which a migration requires.
func (o *Owner) awaitLoaded(i *instance) {
	o.await(func() string {
		if i.state != running {
			return ""
		}
		if d := o.loadingDisk(i); d != nil {
			return d.volume + " is loading"
		}
		return ""
	})
}

// loadingDisk returns a disk of an instance that isLoading, or nil.
func (o *Owner) loadingDisk(i *instance) *disk {
	for _, d := range i.disks {
		if o.isLoading(d) {
			return d
		}
	}
	return nil
}

// isLoading reports whether a disk's volume still needs its snapshot.
func (o *Owner) isLoading(d *disk) bool {
	if d == o.files {
		return false
	}
	loading, err := o.volumeIsLoading(o.ctx, d.volume)
	o.must(err)
	return loading
}

func (o *Owner) volumeIsLoading(ctx context.Context, id string) (bool, error) {
	out, err := client.Do(ctx, o.api, &gen.DescribeVolumeStatusRequest{VolumeIds: []string{id}})
	return slices.ContainsFunc(out.VolumeStatuses, func(s *gen.VolumeStatusItem) bool {
		return ptr.Or(ptr.Val(s.InitializationStatusDetails).Progress, 100) < 100
	}), err
}

// moving says why an instance has not arrived, or returns "".
func (o *Owner) moving(i *instance) string {
	var e adminapi.Explanation
	if err := o.w.Admin(o.ctx, "GET /v1/instances/"+i.id, nil, &e); err != nil {
		return err.Error()
	}
	for _, b := range e.Boots {
		if b.Incoming() {
			return i.name + " is migrating"
		}
	}
	if e.Volume.From != "" {
		return "the root volume of " + i.name + " is being copied"
	}
	return ""
}

// awaitHost waits until a host's details satisfy a condition.
func (o *Owner) awaitHost(name, what string, done func(adminapi.HostDetail) bool) {
	o.await(func() string {
		var h adminapi.HostDetail
		if err := o.w.Admin(o.ctx, "GET /v1/hosts/"+name, nil, &h); err != nil || !done(h) {
			return fmt.Sprintf("%s is not %s (%v)", name, what, err)
		}
		return ""
	})
}

func (o *Owner) drain(args []string) func() {
	h := o.host(args[0])
	o.leavesAHost(h)
	return func() {
		defer o.watchProtection()()
		o.must(o.admin("POST /v1/hosts/" + h + "/drain"))
		o.awaitHost(h, "empty", func(d adminapi.HostDetail) bool { return d.Guests == 0 && len(d.FileSystems) == 0 })
		o.settle()
		o.must(o.admin("POST /v1/hosts/" + h + "/uncordon"))
	}
}

// maintain may stop and restart instances. The hosts have no hook, and do not reboot.
func (o *Owner) maintain(args []string) func() {
	h := o.host(args[0])
	var jobs []maintenance.Job
	skipUnless(o.step.Fault != cordon && o.w.Admin(o.ctx, "GET "+adminapi.PathMaintenancePlan+"?all=true", nil, nil) == nil) // an earlier release has none
	return func() {
		defer o.watchProtection()()
		for _, a := range o.absent { // the job goes on without a host only if that is cordoned
			o.must(o.admin("POST /v1/hosts/" + a.host + "/cordon"))
			defer func() { o.must(o.admin("POST /v1/hosts/" + a.host + "/uncordon")) }()
		}
		started := o.worked(o.w.Admin(o.ctx, "POST "+adminapi.PathMaintenance, maintenance.Request{Hosts: []string{h}, AllowStop: true}, nil))
		o.await(func() string {
			jobs = nil
			if err := o.w.Admin(o.ctx, "GET "+adminapi.PathJobs, nil, &jobs); err != nil || (len(jobs) > 0 && jobs[0].Ended.IsZero()) {
				return fmt.Sprintf("the maintenance has not ended: %+v %v", jobs, err)
			}
			return ""
		})
		if started && jobs[0].Error != "" && !o.worked(errors.New(jobs[0].Error)) {
			o.settle()
			o.must(o.admin("POST /v1/hosts/" + h + "/uncordon"))
		}
	}
}

// retire replaces a healthy host with a new machine. Nothing may be lost.
func (o *Owner) retire(args []string) func() {
	h := o.host(args[0])
	skipUnless(o.step.Fault != cordon)
	return func() {
		o.must(o.admin("POST /v1/hosts/" + h + "/retire"))
		o.await(func() string {
			var left retire.Status
			if err := o.w.Admin(o.ctx, "GET /v1/hosts/"+h+"/retire", nil, &left); err != nil || !left.Done {
				return fmt.Sprintf("%s is not empty: %+v %v", h, left, err)
			}
			return ""
		})
		o.settle()
		o.must(o.admin("DELETE /v1/hosts/" + h))
		o.w.Wipe(h)
		o.replace(h)
	}
}

// replace puts a new machine in the place of a host that was removed and wiped.
func (o *Owner) replace(h string) {
	o.doubtPeerCopies()
	o.w.Install(h, false)
	o.awaitHost(h, "ready", o.isReady)
	o.hostReplaced = time.Now()
}

func (o *Owner) isReady(d adminapi.HostDetail) bool {
	return d.Up && d.Repository != "" && (!o.backupsOn || d.RepositoryPlace == o.w.BackupPlace())
}

// lose destroys a host, removes it as lost, and adds a new machine.
func (o *Owner) lose(args []string) func() {
	h := o.host(args[0])
	return func() {
		o.w.Wipe(h)
		o.awaitHost(h, "down", func(d adminapi.HostDetail) bool { return !d.Up })
		o.accept("GET /v1/hosts/"+h+"/removal?lost=true", "DELETE /v1/hosts/"+h+"?lost=true")
		o.replace(h)
	}
}

// mislay removes a host as lost, and then finds it again. Its disks that had no other copy return, and the others are set aside.
func (o *Owner) mislay(args []string) func() {
	h := o.host(args[0])
	return func() {
		had := o.completeDisks()
		o.w.Begin(Power, h)
		o.awaitHost(h, "down", func(d adminapi.HostDetail) bool { return !d.Up })
		o.removeAndRejoin(h, had)
	}
}

// mislayAbsent is mislay for a host that is absent, and may have failed over.
func (o *Owner) mislayAbsent([]string) func() {
	skipUnless(len(o.absent) == 1) // the removal may choose a copy on the other absent host, and then waits for it
	a := o.absent[0]
	return func() {
		o.setAutomatic(false)
		o.removeAndRejoin(a.host, o.completeDisks())
		o.endAbsence(a)
		o.markAway()
	}
}

// completeDisks leaves out the disks whose files are incomplete. Their snapshots may be deleted while their host is removed.
func (o *Owner) completeDisks() (all []*disk) {
	o.eachDisk(func(d *disk) { all = append(all, d) })
	return slices.DeleteFunc(all, o.isLoading)
}

// removeAndRejoin removes a host that is down as lost, and joins it again. Some disks that it may have had must then be usable.
func (o *Owner) removeAndRejoin(h string, had []*disk) {
	named := o.accept("GET /v1/hosts/"+h+"/removal?lost=true", "DELETE /v1/hosts/"+h+"?lost=true")
	o.w.Rejoin(h)
	o.awaitHost(h, "ready", o.isReady)
	o.hostReplaced = time.Now()

	for _, d := range had {
		switch item, ok := named[d.volume]; {
		case !ok || (d.isBlank() && d.keptFrom == ""):
		case item.Lost() && item.Kind == copies.FileSystem:
			o.files = d
		case item.Lost():
			o.noteDetached(d)
		case d.everWritten() && !o.w.HasSetAside(item.VolumeID()):
			o.fail(NamesFirst, "the file of %s was newer than its snapshot, and was not set aside", d.volume)
		}
	}
}

// reinstall erases a host, which then joins with its old ID.
func (o *Owner) reinstall(args []string) func() {
	h := o.host(args[0])
	return func() {
		ran := slices.DeleteFunc(sorted(o.instances), func(i *instance) bool { return i.state != running || o.hostOf(i) != h })
		var shown adminapi.HostDetail
		o.must(o.w.Admin(o.ctx, "GET /v1/hosts/"+h, nil, &shown))
		o.forgetSnapshots(shown.Only)
		o.w.Wipe(h)
		o.w.Install(h, true)
		o.disturbed = true
		time.Sleep(20 * time.Second)
		o.awaitHost(h, "ready", o.isReady)

		// Until the owner acts, no guest may have a wrong disk, and no backup may replace the good backups.
		for _, i := range ran {
			if _, err := o.w.Firmware(i.id); err == nil {
				i.memory = ""
				o.fail(KeepsData, "%s runs without its disks: %s", i.name, o.compare(i))
			}
			o.await(func() string {
				out, err := client.Do(o.ctx, o.api, &gen.DescribeInstanceStatusRequest{InstanceIds: []string{i.id}})
				o.must(err)
				for _, s := range out.InstanceStatuses {
					if status := ptr.Val(ptr.Val(s.InstanceStatus).Status); status != "" && status != "impaired" {
						return i.name + " has no guest, but its status is " + status
					}
				}
				if have := o.look().instances[i.id]; have.State != stopped || !strings.Contains(have.Reason, "mica host restore") {
					return i.name + " is " + have.State + ": " + have.Reason
				}
				return ""
			})
			i.state, i.memory = stopped, ""
		}
		if o.backupsOn {
			began := time.Now()
			for range backupsKept {
				o.worked(o.admin("POST /v1/backups/now"))
			}
			o.learnBackups(began)
		}

		o.accept("GET /v1/hosts/"+h+"/restore", "POST /v1/hosts/"+h+"/restore")
	}
}

// accept previews a destructive command, runs it, and applies to the model what it has named. It returns that, by ID.
func (o *Owner) accept(preview, command string) map[string]copies.Item {
	var named, done adminapi.HostChange
	o.must(o.w.Admin(o.ctx, preview, nil, &named))
	o.must(o.w.Admin(o.ctx, command, nil, &done))
	if !reflect.DeepEqual(named.Loss, done.Loss) {
		o.fail(NamesFirst, "the preview named %+v, but the command reports %+v", named.Loss, done.Loss)
	}

	items := map[string]copies.Item{}
	for _, item := range done.Loss {
		o.logf("named: %+v", item)
		items[item.ID] = item
	}
	o.forgetSnapshots(done.Loss)
	o.apply(items)
	return items
}

// apply changes the model as Mica has said that its data changes. The items are by ID.
func (o *Owner) apply(items map[string]copies.Item) {
	if o.files != nil && !o.acceptVolume(o.files, items) {
		o.files = nil
	}
	for name, d := range o.detached {
		if !o.acceptVolume(d, items) {
			delete(o.detached, name)
		}
	}
	for _, i := range sorted(o.instances) {
		o.acceptInstance(i, items)
	}
}

// forgetSnapshots removes from the model the snapshots that Mica has named as lost with a host.
func (o *Owner) forgetSnapshots(named []copies.Item) {
	for name, s := range o.snapshots {
		if !slices.ContainsFunc(named, func(item copies.Item) bool { return item.ID == s.id }) {
			continue
		}
		if o.backupsOn || s.copied {
			o.fail(KeepsData, "the snapshot %s is lost, although it had a second copy", name)
		}
		delete(o.snapshots, name)
	}
	o.doubtPeerCopies()
}

func (o *Owner) acceptInstance(i *instance, items map[string]copies.Item) {
	together := o.savedTogether(i)
	var times []time.Time
	for device, d := range i.disks {
		if item := items[d.volume]; item.Snapshot != "" {
			times, i.memory = append(times, item.Saved), ""
		}
		if o.acceptVolume(d, items) {
			continue
		}
		delete(i.disks, device)
		if device == rootDevice {
			if _, named := items[i.id]; !named {
				o.fail(NamesFirst, "the root volume of %s is lost, but the instance was not named", i.name)
			}
			defer o.forget(i)
		} else if _, restored := items[i.id]; restored {
			i.state = stopped
		}
	}
	if together && len(slices.CompactFunc(times, time.Time.Equal)) > 1 {
		o.fail(KeepsData, "the volumes of %s return to different times: %v", i.name, times)
	}
}

// savedTogether reports whether the newest complete backup has all disks that an instance has now.
func (o *Owner) savedTogether(i *instance) bool {
	for _, m := range i.backups {
		all := m.id == o.lastBackup
		for device, d := range i.disks {
			all = all && m.disks[device].of == d
		}
		if all {
			return true
		}
	}
	return false
}

// acceptVolume applies what the owner was told about a disk, and reports whether the disk still exists.
func (o *Owner) acceptVolume(d *disk, items map[string]copies.Item) bool {
	item, named := items[d.volume]
	switch {
	case !named:
		return true
	case item.Snapshot == "" && !d.saved.IsZero():
		o.fail(KeepsData, "%s is lost, although a complete backup has it", d.volume)
	case item.Snapshot == "":
		return false
	}

	// A replica, which accounts do not see, can be made between a rollback and the end of its step. It must not undo the rollback.
	if item.Saved.Before(d.replaced) && !o.listsSnapshot(item.Snapshot) {
		item.Saved = d.replaced
	}
	d.set(d.at(item.Saved))
	d.sizeGiB, d.unread = 1, false
	return true
}

func (o *Owner) listsSnapshot(id string) bool {
	return o.ec2("DescribeSnapshots", "SnapshotId.1", id) == nil
}

func (o *Owner) readdress(args []string) func() {
	h := o.host(args[0])
	return func() {
		o.w.Readdress(h)
		time.Sleep(time.Minute)
	}
}

// powerCut turns all machines off, and on again. With "late", the server stays off until the guests that need none run.
func (o *Owner) powerCut(args []string) func() {
	return func() {
		local := slices.DeleteFunc(sorted(o.instances), func(i *instance) bool { return len(args) == 0 || !o.needsNoServer(i) })
		serverOn := sync.OnceFunc(o.w.Begin(Power, Server))
		o.heal = serverOn
		var hostsOn []func()
		for _, h := range o.hosts {
			hostsOn = append(hostsOn, o.w.Begin(Power, h))
		}
		time.Sleep(shortOutage)
		for _, on := range hostsOn {
			on()
		}
		for _, i := range o.instances {
			if i.state == running {
				i.memory = ""
			}
		}

		for _, i := range local {
			o.await(func() string {
				if _, err := o.w.Firmware(i.id); err != nil {
					return i.name + " does not run without a server"
				}
				return ""
			})
			if difference := o.compare(i); difference != "" { // it also notes the boot, which must outlast the server's return
				o.fail(KeepsData, "%s", difference)
			}
		}
		serverOn()
		time.Sleep(15 * time.Second)
	}
}

// needsNoServer reports whether a host can start a running instance's guest by itself.
func (o *Owner) needsNoServer(i *instance) bool {
	volumes := o.look().volumes
	return i.state == running && o.replicaOf(i).Instance == "" && // a clone inherits the tag
		!slices.ContainsFunc(sorted(i.disks), func(d *disk) bool { return volumes[d.volume].Encrypted })
}
