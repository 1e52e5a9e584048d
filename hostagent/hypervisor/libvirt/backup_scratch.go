package libvirt

import (
	"context"
	"fmt"
	"os"
	"slices"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
)

// micaCreatesScratch reports whether Mica, instead of QEMU, creates a backup's scratch files (see createScratch). Mica
// does so if a disk is encrypted, because QEMU would stall the guest for seconds to create each encryption header. Mica
// must then create and remove the files of all disks, because libvirt accepts no mixture. For a guest that was just
// rebooted (InFirmware), the stall is better than giving the operating system time to start.
func micaCreatesScratch(b hypervisor.Backup) bool {
	return !b.InFirmware && slices.ContainsFunc(b.Disks, func(x hypervisor.BackupDisk) bool { return x.Passphrase != "" })
}

// createScratch creates a scratch file for each disk of the backup. QEMU saves the old content of a block there before
// the guest overwrites it. disks maps each disk's path to its device name.
func (d *Driver) createScratch(ctx context.Context, dom golibvirt.Domain, b hypervisor.Backup, disks map[string]string) error {
	for _, x := range b.Disks {
		var size uint64
		err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
			_, size, _, err = l.DomainGetBlockInfo(dom, disks[x.Path], 0)
			return err
		})
		if err == nil {
			err = imagestore.CreateScratch(ctx, x.Scratch, int64(size), string(x.Passphrase))
		}
		if err != nil {
			return fmt.Errorf("create the scratch file of %s: %w", disks[x.Path], mapNoDomain(err))
		}
	}
	return nil
}

// removeUnusedScratch removes the scratch files if libvirt confirms that no backup is running, as after a failed start.
func (d *Driver) removeUnusedScratch(ctx context.Context, dom golibvirt.Domain, b hypervisor.Backup) {
	if running, err := d.activeBackup(ctx, dom); err == nil && running == nil {
		for _, x := range b.Disks {
			_ = os.Remove(x.Scratch) // the next backup tries again
		}
	}
}
