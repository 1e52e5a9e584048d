package lifetime

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/harness"
)

func (o *Owner) backupStatus() (status backup.Status) {
	o.must(o.w.Admin(o.ctx, "GET /v1/backups", nil, &status))
	return status
}

// loseServer destroys the only server, and restores it while the hosts keep their guests. In a cluster, it replaces one server.
func (o *Owner) loseServer([]string) func() {
	if c, ok := o.w.(Cluster); ok {
		return func() { o.replaceServer(c, true) }
	}
	skipUnless(o.lastBackup != "")
	status := o.backupStatus()
	skipUnless(status.Saved.After(o.hostReplaced)) // otherwise the state has a host of the same name, which the owner must remove
	skipUnless(status.Saved.After(o.swapped))
	return func() { o.restoreServer(status, "") }
}

// loseMachine destroys the only server together with a host, as when `mica up` runs both.
func (o *Owner) loseMachine(args []string) func() {
	h := o.host(args[0])
	o.needsRestore()
	o.skipIfPeerOfServer(h)
	return func() {
		status := o.backUpAndWrite()
		o.restoreServer(status, h)
	}
}

// restoreCloud destroys the only server, and returns everything to the last backup. The old hosts join again with their disks.
func (o *Owner) restoreCloud([]string) func() {
	o.needsRestore()
	return func() { o.returnToBackup(o.backUpAndWrite()) }
}

func (o *Owner) returnToBackup(status backup.Status) {
	saved := o.w.RestoreServer(status.Key, "", false)
	o.hostReplaced = time.Now()
	for _, h := range o.hosts {
		o.w.Rejoin(h)
		o.awaitHost(h, "ready", o.isReady)
		o.awaitRestore("") // so that the other hosts come late
	}

	for _, i := range o.instances {
		for _, d := range i.disks {
			if i.state == running && !o.w.HasSetAside(d.volume) {
				o.fail(NamesFirst, "the file of %s was newer than the backup, and was not set aside", d.volume)
			}
		}
		i.memory = ""
	}
	o.eachDisk(func(d *disk) { d.set(d.at(status.LastGood)) })
	o.objectsReturnTo(status.LastGood)
	o.vaultReturnsTo(status.LastGood, saved)
	o.backUp(nil)()
}

// needsRestore skips the loss of the only server in a cluster, or in a cloud without instances.
func (o *Owner) needsRestore() {
	_, isCluster := o.w.(Cluster)
	skipUnless(!isCluster && len(o.instances) > 0)
}

// backUpAndWrite makes a backup, and then gives the running guests data that it lacks.
func (o *Owner) backUpAndWrite() backup.Status {
	o.backUp(nil)()
	o.writeToAll()
	return o.backupStatus()
}

func (o *Owner) writeToAll() {
	time.Sleep(time.Second)
	for _, i := range sorted(o.instances) {
		if i.state == running {
			o.write([]string{i.name})()
		}
	}
}

// restoreServer does what the manual says after the loss of the only server. The lost host may be empty.
func (o *Owner) restoreServer(status backup.Status, lostHost string) {
	onPeers, objectsSaved := o.peerStatus().Enabled && (o.objects != nil || o.vault != nil), status.LastGood
	if onPeers { // the model does not know when each bucket was copied
		o.awaitPeerCopies()
		objectsSaved = time.Now()
		// A restored state must know a copy to use it. It is saved within five minutes, unless it knows all copies already.
		for o.backupStatus().Saved.Before(objectsSaved) && time.Since(objectsSaved) < 6*time.Minute {
			time.Sleep(5 * time.Second)
		}
	}
	if lostHost != "" {
		o.w.Wipe(lostHost)
	}

	saved := o.w.RestoreServer(status.Key, "", true)
	if o.bucketSince.After(saved) {
		o.objects = nil
		defer func() { _ = o.s3(http.MethodDelete, "", "") }() // a save that began just before may have the empty bucket
	}
	o.finishRestore(saved, lostHost)

	if !onPeers {
		o.objectsReturnToABackup(status)
	}
	o.vaultReturnsTo(objectsSaved, saved)
	o.learnRestored(saved)
	o.settle()
	o.backUp(nil)()
}

// finishRestore follows the advice of `mica backup progress` on a restored server.
func (o *Owner) finishRestore(saved time.Time, lostHost string) {
	maps.DeleteFunc(o.snapshots, func(_ string, s *snapshot) bool { return s.made.After(saved) })

	o.awaitRestore(lostHost)
	other := slices.IndexFunc(o.hosts, func(h string) bool { return h != lostHost })
	if lostHost != "" {
		if o.admin("POST /v1/hosts/"+o.hosts[other]+"/restore") == nil {
			o.fail(NamesFirst, "volumes can be restored while %s may still have them", lostHost)
		}
	}
	for _, h := range o.hostList() { // the state may be from the middle of a step
		if h.Cordoned {
			o.must(o.admin("POST /v1/hosts/" + h.Name + "/uncordon"))
		}
	}
	var strays []adminapi.StrayView
	time.Sleep(5 * time.Second) // hosts report them after their first assignments
	o.must(o.w.Admin(o.ctx, "GET /v1/strays", nil, &strays))
	for _, s := range strays {
		o.await(func() string { // a guest's volume may have to finish loading
			if err := o.admin("POST /v1/strays/" + s.Instance + "/adopt"); err != nil {
				return err.Error()
			}
			return ""
		})
	}
	if lostHost != "" {
		o.accept("GET /v1/hosts/"+lostHost+"/removal?lost=true", "DELETE /v1/hosts/"+lostHost+"?lost=true")
		o.replace(lostHost)
		o.awaitRestore("")
	}
}

// awaitRestore waits until a restore has ended, or waits only for a lost host. It restores the volumes that hosts lack.
func (o *Owner) awaitRestore(lostHost string) {
	o.await(func() string {
		var p backup.Progress
		if err := o.w.Admin(o.ctx, "GET /v1/backups/progress", nil, &p); err != nil {
			return err.Error()
		}
		for _, h := range o.hosts {
			advice := strings.Join(p.Waiting, "\n")
			if strings.Contains(advice, "`mica host restore "+h+"`") {
				o.restoreDeleted(h)
			}
			if h == lostHost && p.HostsLeft == 1 && strings.Contains(advice, "`mica host remove "+h+" --lost`") && !o.hostIsUp(h) {
				return ""
			}
		}
		if !p.Done {
			return fmt.Sprintf("the restore waits: %+v", p)
		}
		return ""
	})
}

func (o *Owner) hostIsUp(name string) bool {
	return slices.ContainsFunc(o.hostList(), func(h adminapi.HostView) bool { return h.Name == name && h.Up })
}

// restoreDeleted answers a host that lacks volumes. No disk was lost, so they must be ones that the owner had deleted.
func (o *Owner) restoreDeleted(host string) {
	var done adminapi.HostChange
	o.must(o.w.Admin(o.ctx, "POST /v1/hosts/"+host+"/restore", nil, &done))
	for _, item := range done.Loss {
		o.logf("named: %+v", item)
		o.eachDisk(func(d *disk) {
			if d.volume == item.ID {
				o.fail(KeepsData, "%s returns to a backup, although its host was not harmed", d.volume)
			}
		})
	}
}

// learnRestored applies to the model what a restored server cannot know, because it happened after the state was saved. No written
// disk is among that.
func (o *Owner) learnRestored(saved time.Time) {
	l := o.look()
	maps.DeleteFunc(o.detached, func(_ string, d *disk) bool { return d.isBlank() && l.volumes[d.volume].State != "available" })
	known := map[string]bool{}
	for _, i := range sorted(o.instances) {
		have, exists := l.instances[i.id]
		known[i.id] = true
		if i.state == stopped {
			i.memory = ""
		}
		if i.launched.After(saved) {
			i.hibernates = false
		}

		if exists {
			o.learnBlankDisks(i, have)
			continue
		}
		if i.state == running || !i.launched.After(saved) {
			o.fail(KeepsData, "%s is gone", i.name)
		}
		for device, d := range i.disks {
			if !d.isBlank() {
				o.detached[fmt.Sprintf("v%d-%s-%s", len(o.Played), i.name, device[len(device)-1:])] = d
			}
		}
		o.forget(i)
	}
	o.eachDisk(func(d *disk) {
		if d.isBlank() {
			d.sizeGiB = 1
		}
	})

	for _, have := range l.instances { // the owner had terminated it
		if !known[have.ID] && have.State != "terminated" {
			o.must(o.ec2("TerminateInstances", "InstanceId.1", have.ID))
		}
	}
}

// learnBlankDisks accepts that a volume which was never on a host is attached as it was in the saved state.
func (o *Owner) learnBlankDisks(i *instance, have harness.Instance) {
	listed := map[string]string{}
	for _, d := range have.Disks {
		listed[d.Device] = d.Volume
		if i.disks[d.Device] == nil {
			i.disks[d.Device] = newDisk(data{}, 1)
		}
	}
	maps.DeleteFunc(i.disks, func(device string, d *disk) bool { return d.isBlank() && listed[device] == "" && device != rootDevice })
}

// readdressServer gives the server another address, and tells the hosts.
func (o *Owner) readdressServer([]string) func() {
	return func() {
		o.w.Readdress(Server)
		time.Sleep(shortOutage)
	}
}

// removeServer replaces a healthy server of a cluster.
func (o *Owner) removeServer([]string) func() {
	c, ok := o.w.(Cluster)
	skipUnless(ok)
	return func() { o.replaceServer(c, false) }
}

// replaceServer removes the server that has the objects, or another one, and adds a new server.
func (o *Owner) replaceServer(c Cluster, lost bool) {
	if o.peerStatus().Enabled { // a copy must not follow the preview
		o.awaitPeerCopies()
	}
	var id string
	var named cluster.Removal
	o.await(func() string {
		for _, id = range c.Servers() {
			if named = get[cluster.Removal](o, "GET /v1/members/"+id+"/removal"); len(named.Loss) > 0 {
				break
			}
		}
		if hasBucket := len(named.Loss) == 1 && named.Loss[0].ID == bucket; (o.objects != nil && hasBucket) || (o.objects == nil && len(named.Loss) == 0) {
			return ""
		}
		return fmt.Sprintf("only %s has %+v", id, named.Loss) // the servers fetch images from each other
	})
	if lost {
		c.WipeServer(id)
	}

	if o.objects != nil {
		if err := o.admin("DELETE /v1/members/" + id + "?force=true"); err == nil {
			o.fail(NamesFirst, "the server with the objects was removed without --lost")
		}
		o.objectsReturnTo(named.Loss[0].Saved)
	}
	o.await(func() string { // a leader first lets another server lead
		if err := o.admin("DELETE /v1/members/" + id + "?lost=true"); err != nil {
			return err.Error()
		}
		return ""
	})
	c.WipeServer(id)
	c.JoinServer()

	o.awaitRestore("")
	o.await(func() string {
		if status, _, err := o.w.S3(o.ctx, http.MethodGet, "/"+bucket, ""); o.objects != nil && status != http.StatusOK {
			return fmt.Sprintf("the bucket answers %d (%v)", status, err)
		}
		return ""
	})
	o.awaitRestore("")
}

func (o *Owner) upgrade([]string) func() {
	w, ok := o.w.(Upgradable)
	skipUnless(ok)
	return w.Upgrade
}
