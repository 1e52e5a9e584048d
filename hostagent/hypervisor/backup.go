package hypervisor

import "context"

// Backuper is a hypervisor that can export a guest's disks as they were at one point in time, while the guest keeps
// running. That point in time is called a checkpoint. A guest can have only one backup at a time.
type Backuper interface {
	// BeginBackup creates the checkpoint and exports the disks over NBD (Network Block Device). It returns the backup's
	// name and an export for each disk. If a backup is already in progress, BeginBackup returns that backup instead,
	// with an empty export for each disk that the earlier backup lacks. epoch is the guest's boot number. A paused
	// guest can be backed up; for a guest that has ended, the error is ErrState.
	BeginBackup(ctx context.Context, instance string, epoch int64, b Backup) (name string, views []BackupExport, err error)

	// EndBackup ends the named backup, and succeeds if there is none. If later incremental backups will start from this
	// one (use is true), it deletes the given earlier checkpoints, and returns the description from which this backup's
	// checkpoint can be recreated. Otherwise, it deletes this backup's checkpoint.
	EndBackup(ctx context.Context, instance string, epoch int64, name string, use bool, earlier []string) (moment string, err error)
}

// Backup is a request to back up some of a guest's disks.
type Backup struct {
	Name  string // also names the backup's checkpoint
	Disks []BackupDisk
	// SkipFreeze lets the guest's file systems keep writing while the checkpoint is created. Freezing them makes the
	// backup consistent, but they would stay frozen if Mica's host agent died before it thawed them.
	SkipFreeze bool
	// InFirmware means that the guest has just been rebooted for the backup. The checkpoint must follow quickly, before
	// the operating system starts again.
	InFirmware bool
}

// BackupDisk is a disk in a backup.
type BackupDisk struct {
	Export          string // the name of the disk's NBD export
	Since           string // the earlier checkpoint that an incremental backup starts from; empty for a full backup
	SinceDefinition string // the definition of that checkpoint, as EndBackup returned it
	Path            string // identifies the guest's disk by its Disk.Path: a file, or an image in Ceph
	Raw             bool   // the disk is in raw format, which cannot store a bitmap of changed blocks
	Scratch         string // a file for the old content of blocks that the guest overwrites; the caller removes it after EndBackup
	// Passphrase is set if the disk is encrypted. The scratch file is then encrypted with it too.
	Passphrase Passphrase
}

// BackupExport says where to read a disk's backup over NBD. Socket is empty if the disk is not exported.
type BackupExport struct {
	Socket string // the path of the NBD server's Unix socket
	Export string // the name to request from that server
	// Bitmap names the dirty bitmap that marks the blocks changed since the earlier checkpoint. It is empty if the
	// changes are unknown.
	Bitmap string
	// Resumed means that the backup was already in progress, so its data is from the time of an earlier BeginBackup.
	Resumed bool
}
