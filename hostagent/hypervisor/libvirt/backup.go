package libvirt

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/backoff"
)

var _ hypervisor.Backuper = (*Driver)(nil)

// backupSocket returns the path of the socket on which QEMU serves a guest's backup over NBD (Network Block Device).
// The name imitates libvirt's migration sockets, because AppArmor lets QEMU bind few other names.
func (d *Driver) backupSocket(instance string) string {
	return fmt.Sprintf("%s/backup.tunnelmigrate.dest.%s", socketDir, DomainName(d.opt.Prefix, instance))
}

// BeginBackup implements hypervisor.Backuper. It also creates a libvirt checkpoint: from then on, a dirty bitmap in
// each volume's qcow2 file marks the blocks that the guest writes. The next backup needs to read only those blocks.
func (d *Driver) BeginBackup(ctx context.Context, instance string, epoch int64, b hypervisor.Backup) (string, []hypervisor.BackupExport, error) {
	name, views, err := d.beginBackup(ctx, instance, epoch, b)
	if err != nil {
		return "", nil, fmt.Errorf("back up %s/%d: %w", instance, epoch, err)
	}
	return name, views, nil
}

// lockDisks prevents a guest's disks from being attached or detached while a backup begins. libvirt crashes if the two
// overlap, and does not prevent that itself.
func (d *Driver) lockDisks(instance string) (unlock func()) {
	lock, _ := d.diskLocks.LoadOrStore(instance, new(sync.Mutex))
	lock.(*sync.Mutex).Lock()
	return lock.(*sync.Mutex).Unlock
}

// beginBackup does the work of BeginBackup, and returns the backup's name and its exports. epoch is the guest's boot
// number.
func (d *Driver) beginBackup(ctx context.Context, instance string, epoch int64, b hypervisor.Backup) (string, []hypervisor.BackupExport, error) {
	unlock := d.lockDisks(instance)
	defer func() { unlock() }()
	dom, disks, err := d.diskNamesByPath(ctx, instance, epoch)
	if err != nil {
		return "", nil, err
	}

	socket := d.backupSocket(instance)
	running, err := d.activeBackup(ctx, dom)
	if err != nil {
		return "", nil, err
	} else if running != nil {
		return existingExports(running, socket, b)
	}

	if err := d.prepareBackupFiles(ctx, socket, b); err != nil {
		return "", nil, err
	}
	allow, err := d.stopDiskJobs(ctx, instance, dom)
	if err != nil {
		return "", nil, err
	}
	defer allow()

	d.deleteCheckpoint(ctx, dom, b.Name) // one of this name exists if Mica's host agent died during an earlier attempt
	for i, x := range b.Disks {
		if disks[x.Path] == "" {
			return "", nil, fmt.Errorf("the guest does not have the disk %s", x.Path)
		}
		if x.Since != "" && !d.ensureCheckpoint(ctx, dom, x) {
			b.Disks[i].Since = ""
		}
	}

	if micaCreatesScratch(b) {
		defer d.removeUnusedScratch(ctx, dom, b)

		// Release the lock meanwhile. Creating an encrypted scratch file takes seconds on a busy host, and attaching a
		// disk must not wait that long.
		unlock()
		err := d.createScratch(ctx, dom, b, disks)
		unlock = d.lockDisks(instance)
		if err != nil {
			return "", nil, err
		}

		// The disks may have changed while the lock was released.
		if _, disks, err = d.diskNamesByPath(ctx, instance, epoch); err != nil {
			return "", nil, err
		}
		if n := slices.IndexFunc(b.Disks, func(x hypervisor.BackupDisk) bool { return disks[x.Path] == "" }); n >= 0 {
			return "", nil, fmt.Errorf("the guest no longer has the disk %s", b.Disks[n].Path)
		}
	}

	if !b.SkipFreeze {
		defer d.freeze(ctx, instance, dom)()
	}

	err = d.startBackup(ctx, instance, dom, socket, b, disks)
	if err != nil && ctx.Err() == nil && slices.ContainsFunc(b.Disks, func(x hypervisor.BackupDisk) bool { return x.Since != "" }) {
		// A bitmap may be unusable, for example after a crash of QEMU. Fall back to a full backup.
		for i, x := range b.Disks {
			d.deleteCheckpoint(ctx, dom, x.Since)
			b.Disks[i].Since = ""
		}
		err = d.startBackup(ctx, instance, dom, socket, b, disks)
	}
	if err != nil {
		return "", nil, err
	}

	views := make([]hypervisor.BackupExport, len(b.Disks))
	for i, x := range b.Disks {
		views[i] = hypervisor.BackupExport{Socket: socket, Export: exportName(x.Export, b.Name)}
		if x.Since != "" {
			views[i].Bitmap = exportBitmapName(disks[x.Path])
		}
	}
	return b.Name, views, nil
}

// exportBitmapName returns the name under which NBD clients find the dirty bitmap of a disk such as vda.
func exportBitmapName(dev string) string { return "backup-" + dev }

// exportName returns the name of a disk's NBD export. It includes the backup's name, which existingExports reads back,
// because libvirt's definition of a backup has no field for a name.
func exportName(export, backup string) string { return export + "@" + backup }

// prepareBackupFiles creates the socket's directory for QEMU's user. It also removes the socket and the scratch files
// that an earlier backup left behind because its guest ended.
func (d *Driver) prepareBackupFiles(ctx context.Context, socket string, b hypervisor.Backup) error {
	if err := os.MkdirAll(socketDir, 0o700); err != nil {
		return err
	}

	s, err := d.openSession(ctx)
	if err != nil {
		return err
	}
	err = d.chownSocketDir(ctx, s, hypervisor.Route{Memory: socket})
	_ = s.conn.Close()
	if err != nil {
		return err
	}

	stale := []string{socket}
	for _, x := range b.Disks {
		stale = append(stale, x.Scratch)
	}
	for _, path := range stale {
		if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}

// diskNamesByPath returns libvirt's handle of a guest (its domain), and a map from each disk's path to its device name,
// such as vda.
func (d *Driver) diskNamesByPath(ctx context.Context, instance string, epoch int64) (dom golibvirt.Domain, disks map[string]string, err error) {
	dom, have, err := d.activeDevices(ctx, instance, epoch)
	if err != nil {
		return dom, nil, err
	}

	disks = map[string]string{}
	for _, disk := range have.Disks {
		path := "without a file: " + disk.Target.Dev
		if disk.Source != nil && disk.Source.File != nil {
			path = disk.Source.File.File
		} else if disk.Source != nil && disk.Source.Network != nil {
			path = disk.Source.Network.Name
		}
		disks[path] = disk.Target.Dev
	}
	return dom, disks, nil
}

// activeBackup returns the guest's backup that is in progress, or nil.
func (d *Driver) activeBackup(ctx context.Context, dom golibvirt.Domain) (*libvirtxml.DomainBackup, error) {
	var text string
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		text, err = l.DomainBackupGetXMLDesc(dom, 0)
		return err
	})
	if hasCode(err, golibvirt.ErrNoDomainBackup) {
		return nil, nil
	} else if err != nil {
		return nil, mapNoDomain(err)
	}
	b := &libvirtxml.DomainBackup{}
	return b, b.Unmarshal(text)
}

// existingExports returns the name of a backup that is already in progress, and its exports of the disks in b.
func existingExports(running *libvirtxml.DomainBackup, socket string, b hypervisor.Backup) (name string, views []hypervisor.BackupExport, err error) {
	views = make([]hypervisor.BackupExport, len(b.Disks))
	if running.Pull == nil || running.Pull.Disks == nil {
		return "", nil, errForeignBackup
	}

	for _, disk := range running.Pull.Disks.Disks {
		export, of, ok := strings.Cut(disk.ExportName, "@")
		if !ok {
			continue
		}
		name = of
		if i := slices.IndexFunc(b.Disks, func(x hypervisor.BackupDisk) bool { return x.Export == export }); i >= 0 {
			views[i] = hypervisor.BackupExport{Socket: socket, Export: disk.ExportName, Bitmap: disk.ExportBitmap, Resumed: true}
		}
	}

	if name == "" {
		return "", nil, errForeignBackup
	}
	return name, views, nil
}

var errForeignBackup = errors.New("another program is backing up the guest")

// backupXML returns the definitions of a backup and of its checkpoint. disks maps the path of each of the guest's disks
// to its device name. In pull mode, QEMU exports the disks over NBD, and Mica reads them. Before the guest overwrites a
// block, QEMU saves the old content in a scratch file. libvirt includes every disk by default, so the disks that are
// not in b are listed with "no".
func backupXML(socket string, b hypervisor.Backup, disks map[string]string) (*libvirtxml.DomainBackup, *libvirtxml.DomainCheckpoint) {
	backup := &libvirtxml.DomainBackup{Pull: &libvirtxml.DomainBackupPull{
		Server: &libvirtxml.DomainBackupPullServer{UNIX: &libvirtxml.DomainBackupPullServerUNIX{Socket: socket}},
		Disks:  &libvirtxml.DomainBackupPullDisks{},
	}}
	checkpoint := &libvirtxml.DomainCheckpoint{Name: b.Name, Disks: &libvirtxml.DomainCheckpointDisks{}}

	for _, path := range slices.Sorted(maps.Keys(disks)) {
		disk, kind := libvirtxml.DomainBackupPullDisk{Name: disks[path], Backup: "no"}, "no"
		if i := slices.IndexFunc(b.Disks, func(x hypervisor.BackupDisk) bool { return x.Path == path }); i >= 0 {
			x := b.Disks[i]
			if !x.Raw {
				kind = "bitmap"
			}
			disk.Backup, disk.BackupMode, disk.ExportName = "yes", "full", exportName(x.Export, b.Name)
			disk.Driver = &libvirtxml.DomainBackupDiskDriver{Type: "qcow2"}
			disk.Scratch = &libvirtxml.DomainDiskSource{File: &libvirtxml.DomainDiskSourceFile{File: x.Scratch}, Encryption: luksEncryption(x.Scratch, x.Passphrase)}
			if x.Since != "" {
				disk.BackupMode, disk.Incremental, disk.ExportBitmap = "incremental", x.Since, exportBitmapName(disk.Name)
			}
		}

		backup.Pull.Disks.Disks = append(backup.Pull.Disks.Disks, disk)
		checkpoint.Disks.Disks = append(checkpoint.Disks.Disks, libvirtxml.DomainCheckpointDisk{Name: disk.Name, Checkpoint: kind})
	}
	return backup, checkpoint
}

// startBackup has libvirt begin the backup and create its checkpoint in one atomic step. disks maps each disk's path to
// its device name.
func (d *Driver) startBackup(ctx context.Context, instance string, dom golibvirt.Domain, socket string, b hypervisor.Backup, disks map[string]string) error {
	backup, checkpoint := backupXML(socket, b, disks)
	what, err := backup.Marshal()
	if err != nil {
		return err
	}

	// Raw disks cannot store a bitmap, so a backup of only raw disks has no checkpoint.
	var moment golibvirt.OptString
	if slices.ContainsFunc(b.Disks, func(x hypervisor.BackupDisk) bool { return !x.Raw }) {
		text, err := checkpoint.Marshal()
		if err != nil {
			return err
		}
		moment = golibvirt.OptString{text}
	}

	var secrets []secret
	limit := d.opt.CallLimit
	for _, x := range b.Disks {
		if x.Passphrase != "" {
			// Allow the longer timeout, because QEMU may have to create the scratch file's encryption (LUKS) header,
			// which is slow.
			secrets, limit = append(secrets, secret{path: x.Scratch, passphrase: x.Passphrase}), d.opt.StartLimit
		}
	}

	// ReuseExternal makes libvirt open the existing scratch files instead of creating them.
	var flags golibvirt.DomainBackupBeginFlags
	if micaCreatesScratch(b) {
		flags = golibvirt.DomainBackupBeginReuseExternal
	}

	return d.withSecrets(ctx, secrets, func() error {
		// QEMU's creation of a LUKS header can fail spuriously, and FormatLUKS then tries again. That is safe, because
		// libvirt removes the scratch files that it created after a failure.
		return imagestore.FormatLUKS(func() error {
			return d.callQEMU(ctx, instance, limit, false, func(l *golibvirt.Libvirt) error {
				return l.DomainBackupBegin(dom, what, moment, flags)
			})
		})
	})
}

// ensureCheckpoint reports whether the earlier checkpoint b.Since is usable. libvirt forgets a guest's checkpoints when
// the guest's definition is deleted, but their bitmaps stay in the volume's file. So ensureCheckpoint defines a missing
// checkpoint again from its saved XML. The flag Redefine creates no new bitmap, and RedefineValidate checks that the
// existing bitmap is intact.
func (d *Driver) ensureCheckpoint(ctx context.Context, dom golibvirt.Domain, b hypervisor.BackupDisk) bool {
	const again = uint32(golibvirt.DomainCheckpointCreateRedefine | golibvirt.DomainCheckpointCreateRedefineValidate)
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		_, err := l.DomainCheckpointLookupByName(dom, b.Since, 0)
		if hasCode(err, golibvirt.ErrNoDomainCheckpoint) && b.SinceDefinition != "" {
			_, err = l.DomainCheckpointCreateXML(dom, b.SinceDefinition, again)
		}
		return err
	})

	// The bitmap is unusable, and should stop recording. Define its checkpoint without validation, so that libvirt can
	// delete both.
	if err != nil && b.SinceDefinition != "" && ctx.Err() == nil {
		_ = d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
			_, err := l.DomainCheckpointCreateXML(dom, b.SinceDefinition, uint32(golibvirt.DomainCheckpointCreateRedefine))
			return err
		})
		d.deleteCheckpoint(ctx, dom, b.Since)
	}
	return err == nil
}

// deleteCheckpoint deletes a checkpoint and its bitmap. If that fails, for example because the bitmap is missing, it
// deletes only libvirt's metadata. The caller must have called stopPulls, because this can crash a QEMU that is loading
// a disk in the background.
func (d *Driver) deleteCheckpoint(ctx context.Context, dom golibvirt.Domain, name string) {
	if name == "" {
		return
	}

	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		c, err := l.DomainCheckpointLookupByName(dom, name, 0)
		if err != nil {
			return err
		}
		if l.DomainCheckpointDelete(c, 0) != nil {
			return l.DomainCheckpointDelete(c, golibvirt.DomainCheckpointDeleteMetadataOnly)
		}
		return nil
	})
	if err != nil && !hasCode(err, golibvirt.ErrNoDomainCheckpoint) {
		d.opt.Log.Warn("cannot delete a guest's checkpoint", "domain", dom.Name, "checkpoint", name, "err", err)
	}
}

// EndBackup implements hypervisor.Backuper. It ends the named backup. If use is true, it deletes the earlier
// checkpoints and returns the XML of this backup's checkpoint; if false, it deletes this backup's checkpoint.
func (d *Driver) EndBackup(ctx context.Context, instance string, epoch int64, name string, use bool, earlier []string) (moment string, err error) {
	fail := func(err error) error { return fmt.Errorf("end the backup of %s/%d: %w", instance, epoch, err) }
	dom, g, err := d.find(ctx, instance)
	if errors.Is(err, hypervisor.ErrNoGuest) || (err == nil && (g.Epoch != epoch || g.State == hypervisor.Ended)) {
		return "", nil // the backup ended with its guest
	} else if err != nil {
		return "", fail(err)
	}

	running, err := d.activeBackup(ctx, dom)
	if err != nil {
		return "", fail(err)
	}
	if running != nil {
		if of, _, err := existingExports(running, "", hypervisor.Backup{}); err == nil && of == name {
			if err := d.abortBackup(ctx, dom); err != nil {
				return "", fail(err)
			}
		}
	}

	allow, err := d.stopPulls(ctx, instance, dom, d.opt.CallLimit)
	if err != nil {
		return "", fail(err)
	}
	defer allow()

	if !use {
		d.deleteCheckpoint(ctx, dom, name)
		return "", nil
	}

	for _, x := range earlier {
		d.deleteCheckpoint(ctx, dom, x)
	}

	// Return the checkpoint's XML for ensureCheckpoint. NoDomain omits the copy of the domain's definition.
	err = d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		c, err := l.DomainCheckpointLookupByName(dom, name, 0)
		if err == nil {
			moment, err = l.DomainCheckpointGetXMLDesc(c, uint32(golibvirt.DomainCheckpointXMLNoDomain))
		}
		return err
	})
	if err != nil {
		return "", fail(err)
	}
	return parentElement.ReplaceAllString(moment, ""), nil
}

// parentElement matches a checkpoint's reference to its predecessor. EndBackup removes it, so that each checkpoint can
// be redefined without the earlier checkpoints.
var parentElement = regexp.MustCompile(`(?s)\s*<parent>.*</parent>`)

// abortBackup ends a backup, and waits until libvirt has cleaned up. QEMU cannot know when Mica has read all that it
// needs, so aborting is a backup's normal end.
func (d *Driver) abortBackup(ctx context.Context, dom golibvirt.Domain) error {
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error { return l.DomainAbortJob(dom) })
	for err == nil {
		running, look := d.activeBackup(ctx, dom)
		if running == nil || look != nil {
			return look
		}
		if !backoff.Sleep(ctx, 20*time.Millisecond) {
			err = ctx.Err()
		}
	}
	return err
}
