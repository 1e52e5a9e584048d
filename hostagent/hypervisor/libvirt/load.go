package libvirt

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

var _ hypervisor.DiskLoader = (*Driver)(nil)

// diskSocket returns the path of the socket from which a guest's QEMU reads a volume's data. The name imitates
// libvirt's migration tunnels, because libvirt's AppArmor policy lets a QEMU use such sockets if they end in its
// domain's name.
func (d *Driver) diskSocket(instance, volume string) string {
	return fmt.Sprintf("%s/%s.tunnelmigrate.dest.%s", socketDir, volume, DomainName(d.opt.Prefix, instance))
}

// DiskSocket implements hypervisor.DiskLoader. The agent calls it every second for each loading volume, so it must be
// cheap.
func (d *Driver) DiskSocket(ctx context.Context, instance, volume string) (string, error) {
	if err := os.MkdirAll(socketDir, 0o700); err != nil {
		return "", err
	}
	uid, gid, err := d.cachedQEMUUser(ctx)
	if err != nil {
		return "", err
	}
	return d.diskSocket(instance, volume), os.Chown(socketDir, uid, gid)
}

// Load implements hypervisor.DiskLoader. It copies a disk's missing blocks from an NBD (Network Block Device) server
// into the disk's file, using a QEMU job called a block pull. It starts the job if necessary, and returns the progress.
// When the job completes, libvirt removes the server from the running guest's definition.
func (d *Driver) Load(ctx context.Context, instance string, epoch int64, serial string) (percent int, whole bool, err error) {
	fail := func(err error) (int, bool, error) {
		return 0, false, fmt.Errorf("load %s of %s/%d: %w", serial, instance, epoch, err)
	}

	dom, have, err := d.activeDevices(ctx, instance, epoch)
	if err != nil {
		return fail(err)
	}
	at := slices.IndexFunc(have.Disks, func(d libvirtxml.DomainDisk) bool { return d.Serial == serial })
	if at < 0 {
		return fail(errors.New("the disk is not attached to the guest"))
	}
	disk := have.Disks[at]

	var found int32
	var done, all uint64
	err = d.callQEMU(ctx, instance, d.opt.GuestLimit, false, func(l *golibvirt.Libvirt) (err error) {
		found, _, _, done, all, err = l.DomainGetBlockJobInfo(dom, disk.Target.Dev, 0)
		return err
	})
	switch {
	case err != nil:
		return fail(mapNoDomain(err))
	case found != 0 && all > 0:
		return int(min(done*100/all, 99)), false, nil
	case found != 0:
		return 0, false, nil
	case !isLoading(disk):
		if err := d.flush(ctx, instance, dom, disk); err != nil {
			return fail(err)
		}
		return 100, true, nil
	}

	if err := d.startPull(ctx, instance, dom, disk.Target.Dev); err != nil && !isDiskBusy(err) {
		return fail(mapNoDomain(err))
	}
	return 0, false, nil
}

// isDiskBusy reports whether err is libvirt's error for a disk that has another job, such as a backup.
func isDiskBusy(err error) bool { return strings.Contains(err.Error(), "already in active block job") }

// flush has QEMU write a disk's cached qcow2 metadata to its file. Without that, a power failure would lose the loaded
// data. libvirt has no call for it, so flush uses the qemu-io command of QEMU's "human monitor", its text console for
// administrators.
func (d *Driver) flush(ctx context.Context, instance string, dom golibvirt.Domain, disk libvirtxml.DomainDisk) error {
	if disk.Alias == nil {
		return errors.New("the disk has no name in QEMU")
	}

	device := "/machine/peripheral/" + disk.Alias.Name
	if !onSATA(disk) && !onSCSI(disk) {
		device += "/virtio-backend"
	}
	command, err := json.Marshal(map[string]any{"execute": "human-monitor-command", "arguments": map[string]string{
		"command-line": `qemu-io -d ` + device + ` "flush"`,
	}})
	if err != nil {
		return err
	}

	var said string
	err = d.callQEMU(ctx, instance, d.opt.CallLimit, false, func(l *golibvirt.Libvirt) (err error) {
		said, err = l.QEMUDomainMonitorCommand(dom, string(command), 0)
		return err
	})
	if err != nil {
		return err
	}

	var answer struct {
		Return string
		Error  any
	}
	if err := json.Unmarshal([]byte(said), &answer); err != nil || answer.Error != nil || strings.TrimSpace(answer.Return) != "" {
		return fmt.Errorf("QEMU failed to flush the disk: %s", said)
	}
	return nil
}
