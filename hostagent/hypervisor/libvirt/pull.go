package libvirt

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// A block pull is a QEMU job that fills a disk's own file with the data of the images beneath it, while the guest runs.
// Mica uses it to load a disk from an NBD (Network Block Device) server.
//
// When a pull completes, fails or is cancelled, QEMU's list of open disks (block nodes) has a broken entry until
// libvirt dismisses the job. If QEMU gets the command query-named-block-nodes in that interval, it crashes
// (https://gitlab.com/qemu-project/qemu/-/issues/3149). The command lists the nodes of all disks, and a pull can end at
// any moment. So the driver never causes that command while any disk of the guest has a pull.
//
// libvirt sends the command by itself after each pull that completes. It also sends it for a disk's size, for block
// statistics in bulk, and for backups, checkpoints, copies of disks and migrations. Therefore:
//
//   - A guest has one pull at a time, so that the query after one pull cannot hit the end of another.
//   - Call stopPulls before any of those other operations.
//   - Check only the disks that have an NBD server in the guest's definition. No other disk gets a pull, and
//     libvirt removes the server from the definition only after it has dismissed the job.
//
// The driver asks libvirt which pulls exist, so these rules also hold for pulls that began before the agent restarted.

// pullLock returns the lock that controls the start of a guest's pulls and disk copies. Starting one takes the write
// lock, so holding the read lock prevents both. Writers use only TryLock, so a goroutine can safely take the read lock
// twice.
func (d *Driver) pullLock(instance string) *sync.RWMutex {
	lock, _ := d.pullLocks.LoadOrStore(instance, new(sync.RWMutex))
	return lock.(*sync.RWMutex)
}

// startPull starts the pull of the disk named dev, such as vdb. It does nothing if the guest already has a pull, or
// while stopPulls prevents pulls.
func (d *Driver) startPull(ctx context.Context, instance string, dom golibvirt.Domain, dev string) error {
	lock := d.pullLock(instance)
	if !lock.TryLock() {
		return nil
	}
	// If callQEMU times out, the pull may start after this unlock. That is safe, because stopPulls cannot succeed
	// meanwhile: callQEMU refuses the guest's other calls until the late call has returned.
	defer lock.Unlock()

	devs, err := d.loadingDisks(ctx, dom)
	if err != nil || !slices.Contains(devs, dev) { // the disk's pull has completed since the caller read the definition
		return err
	}

	return d.callQEMU(ctx, instance, d.opt.GuestLimit, false, func(l *golibvirt.Libvirt) error {
		for _, other := range devs {
			if found, err := hasPull(l, dom, other); found || err != nil {
				return err
			}
		}
		return l.DomainBlockPull(dom, dev, 0, 0)
	})
}

// stopPulls cancels a guest's pulls, and prevents new pulls until the caller calls allow. The data that was loaded
// stays, and Load starts the pulls again. If no disk is loading, stopPulls does not call QEMU.
func (d *Driver) stopPulls(ctx context.Context, instance string, dom golibvirt.Domain, limit time.Duration) (allow func(), err error) {
	lock := d.pullLock(instance)
	lock.RLock()
	devs, err := d.loadingDisks(ctx, dom)
	if err == nil && len(devs) > 0 {
		deadline := time.Now().Add(limit)
		err = d.callQEMU(ctx, instance, limit, false, func(l *golibvirt.Libvirt) error {
			for _, dev := range devs {
				if err := cancelPull(l, dom, dev, deadline); err != nil {
					return err
				}
			}
			return nil
		})
	}

	if hasCode(err, golibvirt.ErrOperationInvalid) { // the guest has ended
		err = errors.Join(hypervisor.ErrState, err)
	}
	if err != nil {
		lock.RUnlock()
		return nil, mapNoDomain(err)
	}
	return lock.RUnlock, nil
}

// cancelPull returns when libvirt has dismissed the disk's pull. QEMU refuses to cancel a pull that has just ended by
// itself, so cancelPull ignores errors until the deadline.
func cancelPull(l *golibvirt.Libvirt, dom golibvirt.Domain, dev string, deadline time.Time) error {
	for {
		if found, err := hasPull(l, dom, dev); !found || err != nil {
			return err
		}
		if err := l.DomainBlockJobAbort(dom, dev, 0); err == nil || time.Now().After(deadline) {
			return err
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// hasPull reports whether a disk has a pull, including one that has ended and is not dismissed yet.
func hasPull(l *golibvirt.Libvirt, dom golibvirt.Domain, dev string) (bool, error) {
	found, kind, _, _, _, err := l.DomainGetBlockJobInfo(dom, dev, 0)
	if hasCode(err, golibvirt.ErrInvalidArg) { // the disk was detached
		return false, nil
	}
	return found != 0 && golibvirt.DomainBlockJobType(kind) == golibvirt.DomainBlockJobTypePull, err
}

// loadingDisks returns the names, such as vdb, of the disks that still read from an NBD server.
func (d *Driver) loadingDisks(ctx context.Context, dom golibvirt.Domain) (devs []string, err error) {
	def, err := d.liveDomain(ctx, dom)
	if err != nil {
		return nil, err
	}
	for _, disk := range def.Devices.Disks {
		if isLoading(disk) {
			devs = append(devs, disk.Target.Dev)
		}
	}
	return devs, nil
}

// isLoading reports whether a disk still reads its missing blocks from an NBD server.
func isLoading(disk libvirtxml.DomainDisk) bool {
	b := disk.BackingStore
	return b != nil && b.Source != nil && b.Source.Network != nil
}
