package lifetime

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/sitecopy"
)

// The paths under which the two clouds know each other.
const (
	officePath = "/v1/sites/office"
	homePath   = "/v1/sites/home"
)

// siteCopy is a backup at the office.
type siteCopy struct {
	root      string
	instances map[string]*instance // as they were, by their IDs
}

// needsOffice skips the step in a world with one cloud. Otherwise it connects the two clouds, unless they are connected.
func (o *Owner) needsOffice() {
	w, ok := o.w.(OtherSite)
	skipUnless(ok)
	if o.office == nil {
		o.office = NewOwner(o.ctx, w.Office(), 2, o.logf)
		o.office.settle()
	}
	o.office.step, o.office.disturbed = o.step, false

	// A restored server may have lost the site, or have an older secret.
	var known site.Status
	if o.w.Admin(o.ctx, "GET "+officePath, nil, &known) == nil && !known.Contact.IsZero() {
		return
	}
	var invitation site.Invitation
	o.must(o.office.w.Admin(o.ctx, "POST "+homePath+"/invitation", site.Settings{StorageMiB: 1 << 20}, &invitation))
	o.must(o.w.Admin(o.ctx, "PUT "+officePath, site.Settings{Token: invitation.Token}, nil))
}

// twin returns the model of an instance at the other site.
func (i *instance) twin() *instance {
	other := &instance{name: i.name, state: i.state, uefi: i.uefi, tpm: i.tpm, sharesTPM: true, disks: map[string]*disk{}}
	for device, d := range i.disks {
		other.disks[device] = newDisk(d.now(), d.sizeGiB)
	}
	return other
}

// copyToSite makes a backup while the link is cut, so that the step's fault meets the copy. The copy must then finish by itself.
func (o *Owner) copyToSite([]string) func() {
	o.needsOffice()
	func() {
		defer o.w.Begin(Cut, Link)()
		o.backUp(nil)()
	}()

	return func() {
		o.worked(o.patiently(func(ctx context.Context) error { return o.w.Admin(ctx, "POST "+officePath+"/copy", nil, nil) }))
		o.settle()
		o.awaitSiteCopy()
	}
}

// awaitSiteCopy waits until the office has the last backup, and notes what it must contain.
func (o *Owner) awaitSiteCopy() {
	var status site.Status
	o.await(func() string {
		o.must(o.w.Admin(o.ctx, "GET "+officePath, nil, &status))
		if status.Sends.Made.Before(o.stepBegan) || !status.Sends.Made.Equal(o.backupStatus().LastGood) {
			return fmt.Sprintf("the office has the backup of %v: %q", status.Sends.Made, status.Problems)
		}
		return ""
	})

	if status.Sends.Instances != len(o.instances) {
		o.fail(KeepsPromises, "the copy has %d of %d instances: %q", status.Sends.Instances, len(o.instances), status.Sends.Omitted)
	}
	o.atOffice = &siteCopy{root: status.Sends.Storage.Newest, instances: map[string]*instance{}}
	for _, i := range o.instances {
		o.atOffice.instances[i.id] = i.twin()
	}
}

// recoverAtSite runs all instances of the noted copy at the office, whatever has happened at home since, and ends them again.
func (o *Owner) recoverAtSite(args []string) func() {
	skipUnless(o.atOffice != nil && len(o.atOffice.instances) > 0)
	o.needsOffice()
	in := site.Request{Key: o.backupStatus().Key, Choice: site.Choice{Copy: o.atOffice.root}, Drill: slices.Contains(args, "drill")}

	return func() {
		office := o.office
		office.disturbed = o.disturbed
		j, err := office.runSiteJob(homePath, "recover", in)
		if !o.worked(err) { // the same command completes an interrupted recovery
			o.settle()
			office.settle()
			j, err = office.runSiteJob(homePath, "recover", in)
			o.must(err)
		}
		o.settle()
		if len(j.Results) != len(o.atOffice.instances) {
			o.fail(KeepsPromises, "%d of %d instances were recovered", len(j.Results), len(o.atOffice.instances))
		}

		for _, result := range j.Results {
			if !in.Drill {
				office.welcome(o.atOffice.instances[result.ID].twin(), result.Instance)
			}
		}
		office.dismissAll()
	}
}

// runSiteJob begins a job, and returns it when it has ended.
func (o *Owner) runSiteJob(path, verb string, in any) (site.Job, error) {
	var plan site.Plan
	err := o.w.Admin(o.ctx, "POST "+path+"/"+verb, in, &plan)
	j := o.awaitSiteJob(path, func() {}) // an interrupted request may have begun it
	if err == nil && j.State != model.JobSucceeded {
		err = fmt.Errorf("the %s has failed: %s: %+v", j.Kind, j.Error, j.Results)
	}
	return j, err
}

// awaitSiteJob waits for the end of a site's newest job, and returns it. It returns no job if there is none.
func (o *Owner) awaitSiteJob(path string, meanwhile func()) (j site.Job) {
	o.await(func() string {
		var status site.Status
		o.must(o.w.Admin(o.ctx, "GET "+path, nil, &status))
		if len(status.Jobs) == 0 {
			return ""
		}
		j = site.Job{}
		o.must(o.w.Admin(o.ctx, "GET "+path+"/jobs/"+status.Jobs[0].ID, nil, &j))
		if j.State == model.JobSucceeded || j.State == model.JobFailed {
			return ""
		}
		meanwhile()
		return fmt.Sprintf("the %s is %s: %s", j.Kind, j.State, j.Progress)
	})
	return j
}

// welcome adds an instance that has arrived to the model, starts it if necessary, and checks it.
func (o *Owner) welcome(i *instance, id string) {
	i.id, o.instances[i.name] = id, i
	o.settle()
	o.check()
	if i.state == stopped {
		o.change(i, running, "StartInstances")
		o.settle()
		o.check()
	}
}

// dismissAll terminates the office's instances. Nothing of a recovery, a drill or a move may remain then.
func (o *Owner) dismissAll() {
	for _, i := range sorted(o.instances) {
		o.must(o.ec2("TerminateInstances", "InstanceId.1", i.id))
		o.forget(i)
	}
	o.settle()
	l := o.look()
	for _, v := range l.volumes {
		o.must(o.ec2("DeleteVolume", "VolumeId", v.ID)) // it was attached after its instance's launch
	}
	for _, i := range l.instances {
		if i.State != "terminated" {
			o.fail(Settles, "the office still has %s, which is %s", i.ID, i.State)
		}
	}
}

// visitSite moves an instance to the office, lets it write there, and moves it back onto its original. With the option back,
// the step's fault meets the way back.
func (o *Owner) visitSite(args []string) func() {
	i := o.instanceIn(args[0], running)
	skipUnless(i.stack == nil && !o.automatic) // a failover during a move is beyond the model
	o.needsOffice()
	office, guest := o.office, i.twin()

	leave := func() {
		office.disturbed = o.disturbed
		i.memory = ""
		id := o.moveTo(office, officePath, homePath, i)
		i.state = stopped
		office.welcome(guest, id)
		office.writes = o.writes // no two writes have the same text
		office.writeNow(guest)
		o.writes = office.writes
	}
	comeBack := func() {
		office.disturbed = o.disturbed
		if id := office.moveTo(o, homePath, officePath, guest); id != i.id {
			o.fail(Usable, "%s has returned as %s instead of %s", i.name, id, i.id)
		}
		for device, d := range i.disks {
			d.set(guest.disks[device].now())
			d.replaced = time.Now()
		}
		i.state = running
		office.dismissAll()
		o.awaitLoaded(i)
	}

	if slices.Contains(args, "back") {
		leave()
		return comeBack
	}
	return func() {
		leave()
		comeBack()
	}
}

// moveTo moves an instance to the other cloud, and returns its ID there. A move may fail under a fault, and is then repeated.
func (o *Owner) moveTo(other *Owner, otherPath, ownPath string, i *instance) string {
	settle := func() {
		o.heal()
		other.heal()
		o.settle()
		other.settle()
	}
	id, err := o.tryMove(other, otherPath, ownPath, i)
	settle()
	if id == "" && !o.worked(err) {
		if o.look().instances[i.id].State != running {
			o.change(i, running, "StartInstances")
		}
		settle()
		id, err = o.tryMove(other, otherPath, ownPath, i)
		o.must(err)
		settle()
	}

	if state := o.look().instances[i.id].State; state != stopped {
		o.fail(KeepsData, "%s has moved, and is %s at the site that it has left", i.name, state)
	}
	return id
}

// tryMove returns the instance's ID in the other cloud if it has arrived, and the error of the move.
func (o *Owner) tryMove(other *Owner, otherPath, ownPath string, i *instance) (id string, err error) {
	began := time.Now()
	refused := o.w.Admin(o.ctx, "POST "+otherPath+"/move", site.MoveRequest{Instances: []string{i.id}}, nil)
	accepted := false
	j := o.awaitSiteJob(otherPath, func() {
		if !accepted { // it fails until the offer has arrived
			err := other.w.Admin(o.ctx, "POST "+ownPath+"/recover", site.Request{Replace: true}, nil)
			o.logf("accept: %v", err)
			accepted = err == nil
		}
	})

	// A job's time is the cloud's, which may be a little behind.
	if j.Kind != site.KindMove || j.Created.Before(began.Add(-time.Second)) {
		return "", errors.Join(errors.New("the move has not begun"), refused)
	}
	if j.State != model.JobSucceeded {
		err = errors.New("the move has failed: " + j.Error)
	}
	theirs := other.awaitSiteJob(ownPath, func() {})
	if j.Results[0].Arrived {
		id = theirs.Results[0].Instance
	}
	return id, err
}

// restoreFromSite loses the server and the backups, and restores the whole cloud from the office's copy.
func (o *Owner) restoreFromSite([]string) func() {
	o.needsRestore()
	o.needsOffice()
	return func() {
		o.backUp(nil)()
		o.awaitSiteCopy()
		status := o.backupStatus()
		root, err := sitecopy.ParseDigest(o.atOffice.root)
		o.must(err)

		o.writeToAll()
		o.must(o.w.(OtherSite).ReplaceBackups("home", root))
		o.returnToBackup(status)
	}
}
