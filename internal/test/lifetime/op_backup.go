package lifetime

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
)

// backupsKept is small, so that backups expire during a script.
const backupsKept = 2

// backUp turns backups on if necessary, and makes one.
func (o *Owner) backUp([]string) func() {
	skipUnless(len(o.absent) == 0 || o.backupsOn) // an absent host could not move its snapshots
	return func() {
		if made, ok := o.tryBackup(); ok && made.State != "complete" && len(o.absent) == 0 {
			o.worked(fmt.Errorf("the backup is %s: %v", made.State, made.Reasons))
		}
	}
}

func (o *Owner) tryBackup() (made backup.View, ok bool) {
	began := time.Now()
	err := o.patiently(func(ctx context.Context) error {
		if !o.backupsOn {
			if err := o.w.Admin(ctx, "PUT /v1/backups", backup.Settings{Place: o.w.BackupPlace(), Keep: backupsKept}, nil); err != nil {
				return err
			}
			o.backupsOn = true
		}
		return o.w.Admin(ctx, "POST /v1/backups/now", nil, &made)
	})
	ok = o.worked(err)

	// Turning backups on begins one too, and an interrupted command leaves its backup running.
	o.settle()
	o.learnBackups(began)
	return made, ok
}

// learnBackups waits for the backups that have begun since a time, and notes what they must contain.
func (o *Owner) learnBackups(began time.Time) {
	var status backup.Status
	o.await(func() string {
		status = backup.Status{}
		err := o.w.Admin(o.ctx, "GET /v1/backups", nil, &status)
		if o.backupsOn {
			o.must(err)
		}
		for _, b := range status.Backups {
			if b.State == "running" || b.State == "recording" {
				return "the backup " + b.ID + " is " + b.State
			}
		}
		return ""
	})
	for _, b := range slices.Backward(status.Backups) {
		if b.Begun.Before(began) {
			continue
		}
		for _, i := range o.instances {
			i.backups = append(i.backups, i.moment(b.ID))
		}
		if b.State == "complete" {
			o.lastBackup = b.ID
			o.eachDisk(func(d *disk) { d.saved = b.Begun })
		}
	}
}

func (o *Owner) eachDisk(do func(*disk)) {
	if o.files != nil {
		do(o.files)
	}
	for _, i := range o.instances {
		for _, d := range i.disks {
			do(d)
		}
	}
	for _, d := range o.detached {
		do(d)
	}
}

// restore returns a stopped instance to its newest backup.
func (o *Owner) restore(args []string) func() {
	i := o.instanceIn(args[0], stopped)
	skipUnless(len(i.backups) > 0 && !i.disks[rootDevice].saved.IsZero())
	for _, m := range i.backups { // a restore in place refuses an instance whose disks were detached
		for device, saved := range m.disks {
			skipUnless(i.disks[device] == saved.of)
		}
	}

	return func() {
		var out backup.Restored
		request := backup.Request{ID: i.id, InPlace: true, DryRun: true}
		call := func(ctx context.Context) error { return o.w.Admin(ctx, "POST /v1/backups/restore", request, &out) }
		if !o.worked(o.patiently(call)) {
			return
		}
		request.DryRun, request.From, i.memory = false, out.Backup, ""
		if !o.worked(o.patiently(call)) && o.unchanged(i) {
			return
		}
		for _, m := range i.backups {
			if m.id == request.From {
				o.returnTo(i, m)
				return
			}
		}
		o.fail(KeepsData, "%s was restored from %s, which was made before the instance existed", i.name, request.From)
	}
}

// unchanged starts an instance after an interrupted command, and reports whether it still has all that it had.
func (o *Owner) unchanged(i *instance) bool {
	o.settle()
	o.must(o.ec2("StartInstances", "InstanceId.1", i.id))
	i.state = running
	o.settle()
	have := o.look().instances[i.id]
	if have.State != running {
		o.fail(Usable, "%s does not start after the interrupted command: %s", i.name, have.Reason)
	}
	o.learnVolumes(i, have)
	return o.compare(i) == ""
}
