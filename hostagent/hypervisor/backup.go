package hypervisor

import "context"

// Backuper is a hypervisor that shows disks of a guest as they all were at one moment. The guest runs on
// meanwhile. There is one backup a guest at a time.
type Backuper interface {
	// BeginBackup fixes the moment, and serves the disks by NBD. If a backup is under way already, it
	// goes on: its name and its moment are those of then, and disks that it lacks have no view. A guest
	// may be paused; ErrState: it has ended.
	BeginBackup(ctx context.Context, instance string, epoch int64, b Backup) (name string, views []View, err error)

	// EndBackup ends it. That there is none is no error. If use is set, it returns the moment, for
	// backups that follow this one, and forgets earlier ones.
	EndBackup(ctx context.Context, instance string, epoch int64, name string, use bool, earlier []string) (moment string, err error)
}

// Backup is one of some disks.
type Backup struct {
	Name  string // of its moment
	Disks []BackupDisk
	// Unfrozen skips freezing the guest's file systems, which would stay frozen if the agent died before the thaw.
	Unfrozen bool
	// InFirmware says that the guest has just rebooted for the backup, and should get no time to run before the moment.
	InFirmware bool
}

// BackupDisk is a disk in a backup.
type BackupDisk struct {
	Export  string // the name that it is served under
	Since   string // the name of an earlier moment; empty: none
	Moment  string // what EndBackup returned of that
	Path    string // as the guest's Disk has it
	Raw     bool   // it cannot note what changes
	Scratch string // path for a file of what the guest overwrites meanwhile; the caller removes it after EndBackup
	// Passphrase is the disk's, if that is encrypted: the scratch file is then, too.
	Passphrase Passphrase
}

// View is where a disk is to be read. Without a Socket it is nowhere.
type View struct {
	Socket string
	Export string
	// Bitmap has what changed since the earlier moment; empty: that is not known any more.
	Bitmap string
	// Resumed says that the moment is that of an earlier call.
	Resumed bool
}
