package libvirt

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
)

// In a live migration, libvirt can only copy a disk's whole file. If the destination has an older copy of a disk, the
// driver therefore sends the changes itself, to the disks that the destination's QEMU exports over NBD (Network Block
// Device). libvirt then migrates the guest as if the storage were shared:
//
//  1. A QEMU mirror job repeats each new write of the guest on the destination, and copies nothing else.
//  2. The driver copies the blocks that changed earlier. A dirty bitmap, QEMU's record of writes, lists them.
//  3. libvirt sends the memory and pauses the guest.
//  4. The jobs end. The destination gets the guest only if no job has failed.
//
// mirrorLink keeps step 2 from overwriting newer data from step 1. The guest writes to its files on the source
// throughout, so an interruption at any step loses nothing.

var _ hypervisor.ChangeSender = (*Driver)(nil)

// mirrorPrefix begins the names of all jobs, block nodes (QEMU's objects for open disks), exports and bitmaps that this
// file creates in QEMU.
const mirrorPrefix = "mica-move-"

// minActiveMirrorQEMU is the first QEMU version (7.2) that can safely start an active mirror while the guest writes.
// With an active mirror, each write waits until the destination has it too.
const minActiveMirrorQEMU = 7_002_000

// mirrorSocket returns the socket to which QEMU's mirror jobs connect. The socket's file exists as long as QEMU may
// have mirror jobs or block nodes to clean up, so EndSending checks for it.
func (d *Driver) mirrorSocket(instance string) string {
	return d.MigrationSocket(instance, 0, "mirror")
}

// changesSocket returns the socket on which QEMU exports the guest's disks with their dirty bitmaps.
func (d *Driver) changesSocket(instance string) string {
	return d.MigrationSocket(instance, 0, "dirty")
}

// SendsChanges implements hypervisor.ChangeSender.
func (d *Driver) SendsChanges(ctx context.Context) bool {
	var version uint64
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		version, err = l.ConnectGetVersion()
		return err
	})
	return err == nil && version >= minActiveMirrorQEMU
}

// mirroredDisk is a disk whose data the driver, instead of libvirt, sends to the destination.
type mirroredDisk struct {
	name   string // the name of every object that the migration creates in QEMU for this disk
	node   string // QEMU's block node for the disk's qcow2 file
	export string // the name of its NBD export on the destination
	// What the mirror job copies besides new writes: "none", "top" (the disk's own file) or "full" (also its backing
	// files).
	sync   string
	bitmap string // if sync is "none", the dirty bitmap of the changes that the destination lacks
}

// runQMP runs commands of QEMU's control protocol (QMP) on the migration's connection. It takes no context, because
// returning on cancellation would leave a command running with an unknown outcome.
func (m *outgoingMigration) runQMP(call func(qmp) error) error {
	return m.s.callWithTimeout(context.Background(), m.d.opt.CallLimit, func(l *golibvirt.Libvirt) error { return call(qmp{l, m.dom}) })
}

// performWithChanges transfers the guest's disks and then its memory, and leaves the guest paused. It is used if the
// destination has older copies of some disks.
func (m *outgoingMigration) performWithChanges(ctx context.Context, route hypervisor.Route, answer hypervisor.Answer) (err error) {
	disks, err := m.planMirrors(ctx, answer.Bitmaps)
	if err != nil {
		return err
	}

	link, err := openMirrorLink(ctx, m.d.mirrorSocket(m.instance), route.Disks, disks[0].export)
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			err = errors.Join(context.Cause(link.ctx), err)
		}
		link.close()
	}()

	if err := m.startMirrors(link.ctx, disks); err != nil {
		return err
	}
	failpoint.Hit("move.before.changes")
	if err := m.copyChanges(link, disks); err != nil {
		return err
	}
	if err := m.awaitMirrors(link.ctx, disks, "ready"); err != nil {
		return err
	}

	// The mirrors keep the disks in sync, so libvirt transfers only the memory.
	route.Disks = ""
	m.flags = migrateFlags(route)
	if err := m.perform(link.ctx, route, answer); err != nil {
		return err
	}
	failpoint.Hit("move.after.memory")
	return m.finishMirrors(link.ctx, disks)
}

// planMirrors decides for each writable disk what must be copied. bitmaps has the serial number of each disk of which
// the destination has an older copy, with the name of the dirty bitmap that marks the changes since.
func (m *outgoingMigration) planMirrors(ctx context.Context, bitmaps map[string]string) (disks []mirroredDisk, _ error) {
	def, err := m.d.liveDomain(ctx, m.dom)
	if err != nil {
		return nil, err
	}

	for _, disk := range def.Devices.Disks {
		if disk.ReadOnly != nil || disk.Source == nil {
			continue
		}
		if disk.Alias == nil {
			return nil, fmt.Errorf("disk %s has no name in QEMU", disk.Serial)
		}

		next := mirroredDisk{name: mirrorPrefix + disk.Target.Dev, export: "drive-" + disk.Alias.Name, sync: "top"}
		bitmap, hasBase := bitmaps[disk.Serial]
		var usable bool
		err := m.runQMP(func(q qmp) (err error) {
			if next.node, err = q.nodeOf(disk.Alias.Name); err != nil {
				return err
			}
			usable, err = q.isRecording(next.node, bitmap)
			return err
		})
		if err != nil {
			return nil, err
		}

		switch {
		case usable:
			next.sync, next.bitmap = "none", bitmap
		case hasBase: // overwrite every block, so that nothing of the destination's older copy remains visible
			next.sync = "full"
			m.d.opt.Log.Warn("the changes since a disk's replica are unknown; sending the whole disk", "instance_id", m.instance, "disk", disk.Serial)
		}
		disks = append(disks, next)
	}
	if len(disks) == 0 {
		return nil, errors.New("the guest has no writable disk")
	}
	return disks, nil
}

// startMirrors starts a mirror job for each disk. In write-blocking mode, a guest's write completes only when the
// destination has it too. A mirror that lagged behind could not catch up, because QEMU cannot write to any disk after
// it has sent the memory. With auto-dismiss off, a job that has ended stays listed, so that its error can be read.
func (m *outgoingMigration) startMirrors(ctx context.Context, disks []mirroredDisk) error {
	server := map[string]any{"type": "unix", "path": m.d.mirrorSocket(m.instance)}
	for _, disk := range disks {
		if err := ctx.Err(); err != nil {
			return err
		}
		err := m.runQMP(func(q qmp) error {
			target := map[string]any{"driver": "nbd", "node-name": disk.name, "server": server, "export": disk.export, "discard": "unmap"}
			if err := q.execute("blockdev-add", target, nil); err != nil {
				return err
			}
			return q.execute("blockdev-mirror", map[string]any{
				"job-id": disk.name, "device": disk.node, "target": disk.name, "sync": disk.sync,
				"copy-mode": "write-blocking", "auto-dismiss": false,
			}, nil)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// copyChanges copies what the guest had changed before the mirrors started.
func (m *outgoingMigration) copyChanges(link *mirrorLink, disks []mirroredDisk) error {
	disks = slices.DeleteFunc(slices.Clone(disks), func(disk mirroredDisk) bool { return disk.bitmap == "" })
	if err := m.awaitMirrors(link.ctx, disks, "ready"); err != nil {
		return err
	}

	socket := m.d.changesSocket(m.instance)
	if err := m.runQMP(func(q qmp) error { return q.serveChanges(socket, disks) }); err != nil {
		return err
	}
	for _, disk := range disks {
		if err := link.copyChanges(socket, disk); err != nil {
			return fmt.Errorf("send the changes of %s: %w", disk.export, err)
		}
		failpoint.Hit("move.amid.changes")
	}
	return m.runQMP(func(q qmp) error { return q.stopServingChanges(socket) })
}

// awaitMirrors waits until all jobs have reached the given status. It fails if a job has failed, is missing or has
// ended early.
func (m *outgoingMigration) awaitMirrors(ctx context.Context, disks []mirroredDisk, status string) error {
	for _, disk := range disks {
		for pause := time.Millisecond; ; pause = min(2*pause, 200*time.Millisecond) {
			var jobs map[string]qemuJob
			if err := m.runQMP(func(q qmp) (err error) { jobs, err = q.mirrorJobs(); return err }); err != nil {
				return err
			}

			job, found := jobs[disk.name]
			if !found || job.Error != "" || (job.Status == "concluded" && status != job.Status) {
				return fmt.Errorf("the copy of %s to the other host has failed: %s", disk.export, job.Error)
			}
			if job.Status == status {
				break
			}
			if !backoff.Sleep(ctx, pause) {
				return ctx.Err()
			}
		}
	}
	return nil
}

// finishMirrors ends the mirror jobs of the paused guest. A job is "ready" when the destination's disk is in sync.
// Cancelling such a job is QEMU's way to end it successfully: QEMU flushes the destination's disk, and keeps using the
// local file.
func (m *outgoingMigration) finishMirrors(ctx context.Context, disks []mirroredDisk) error {
	if err := m.awaitMirrors(ctx, disks, "ready"); err != nil {
		return err
	}
	for _, disk := range disks {
		if err := m.runQMP(func(q qmp) error { return q.execute("block-job-cancel", map[string]any{"device": disk.name}, nil) }); err != nil {
			return err
		}
	}
	return m.awaitMirrors(ctx, disks, "concluded")
}

// EndSending implements hypervisor.ChangeSender.
func (d *Driver) EndSending(ctx context.Context, instance string, epoch int64) error {
	marker := d.mirrorSocket(instance)
	if _, err := os.Lstat(marker); errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	err := d.removeMirrors(ctx, instance, epoch)
	if err != nil && !errors.Is(err, hypervisor.ErrNoGuest) && !errors.Is(err, hypervisor.ErrState) {
		return fmt.Errorf("clean up after the migration of %s/%d: %w", instance, epoch, err)
	}
	return errors.Join(removeSocket(d.changesSocket(instance)), removeSocket(marker))
}

// removeMirrors removes the jobs, exports, bitmap copies and block nodes that a migration has left in a guest's QEMU.
func (d *Driver) removeMirrors(ctx context.Context, instance string, epoch int64) error {
	dom, _, err := d.activeDomain(ctx, instance, epoch)
	if err != nil {
		return err
	}
	allow, err := d.stopPulls(ctx, instance, dom, d.opt.CallLimit)
	if err != nil {
		return err
	}
	defer allow()

	deadline := time.Now().Add(d.opt.CallLimit)
	return mapNoDomain(d.callQEMU(ctx, instance, d.opt.CallLimit, false, func(l *golibvirt.Libvirt) error {
		q := qmp{l, dom}
		if err := q.dismissMirrors(deadline); err != nil {
			return err
		}
		if err := q.stopServingChanges(d.changesSocket(instance)); err != nil {
			return err
		}
		return q.removeMirrorTargets()
	}))
}

// removeSocket removes a socket's file, if it exists.
func removeSocket(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// qemuJob is a background job of QEMU, as the command query-jobs reports it. Error is empty unless the job has failed.
type qemuJob struct{ ID, Status, Error string }

// mirrorJobs returns the migration's mirror jobs by name.
func (q qmp) mirrorJobs() (map[string]qemuJob, error) {
	var all []qemuJob
	if err := q.execute("query-jobs", map[string]any{}, &all); err != nil {
		return nil, err
	}

	ours := map[string]qemuJob{}
	for _, job := range all {
		if strings.HasPrefix(job.ID, mirrorPrefix) {
			ours[job.ID] = job
		}
	}
	return ours, nil
}

// dismissMirrors aborts the jobs of a migration, and returns when QEMU has forgotten them.
func (q qmp) dismissMirrors(deadline time.Time) error {
	for {
		jobs, err := q.mirrorJobs()
		if err != nil || len(jobs) == 0 {
			return err
		}

		// A job can end by itself at any moment, so a refused command is an error only if the job still exists at the
		// deadline.
		for _, job := range jobs {
			command := "job-cancel"
			if job.Status == "concluded" {
				command = "job-dismiss"
			}
			err = errors.Join(err, q.execute(command, map[string]any{"id": job.ID}, nil))
		}
		if time.Now().After(deadline) {
			return errors.Join(errors.New("QEMU's mirror jobs do not end"), err)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// blockNode is an open disk, or one layer of it, as QEMU's command query-named-block-nodes reports it.
type blockNode struct {
	Name    string `json:"node-name"`
	Bitmaps []struct {
		Name string
		// Whether the bitmap tracks new writes, is in use by another operation, or has missed writes.
		Recording, Busy, Inconsistent bool
	} `json:"dirty-bitmaps"`
}

// blockNodes lists QEMU's block nodes. The query can crash QEMU while a disk is being loaded by a block pull, so the
// caller must have called stopPulls.
func (q qmp) blockNodes() (nodes []blockNode, err error) {
	err = q.execute("query-named-block-nodes", map[string]any{"flat": true}, &nodes)
	return nodes, err
}

// isRecording reports whether a block node has the named dirty bitmap, and the bitmap has recorded every write. A
// bitmap is inconsistent after a crash of QEMU.
func (q qmp) isRecording(node, bitmap string) (bool, error) {
	nodes, err := q.blockNodes()
	for _, n := range nodes {
		for _, b := range n.Bitmaps {
			if n.Name == node && b.Name == bitmap && bitmap != "" {
				return b.Recording && !b.Busy && !b.Inconsistent, nil
			}
		}
	}
	return false, err
}

// serveChanges exports the disks read-only over NBD at socket, with their dirty bitmaps. QEMU exports only a bitmap
// that no longer changes, so each export gets a copy of its bitmap that does not record new writes.
func (q qmp) serveChanges(socket string, disks []mirroredDisk) error {
	address := map[string]any{"type": "unix", "data": map[string]any{"path": socket}}
	if err := q.execute("nbd-server-start", map[string]any{"addr": address}, nil); err != nil {
		return err
	}

	for _, disk := range disks {
		if err := q.execute("block-dirty-bitmap-add", map[string]any{"node": disk.node, "name": disk.name, "disabled": true}, nil); err != nil {
			return err
		}
		merge := map[string]any{"node": disk.node, "target": disk.name, "bitmaps": []string{disk.bitmap}}
		if err := q.execute("block-dirty-bitmap-merge", merge, nil); err != nil {
			return err
		}
		export := map[string]any{"type": "nbd", "id": disk.name, "name": disk.name, "node-name": disk.node, "bitmaps": []string{disk.name}}
		if err := q.execute("block-export-add", export, nil); err != nil {
			return err
		}
	}
	return nil
}

// stopNBDServer stops QEMU's NBD server if it runs. A QEMU can run only one such server, so leaving it running would
// make the next backup fail.
func (q qmp) stopNBDServer() error {
	err := q.execute("nbd-server-stop", map[string]any{}, nil)
	if err != nil && strings.Contains(err.Error(), "not running") {
		return nil
	}
	return err
}

// stopServingChanges undoes serveChanges, even if that failed halfway.
func (q qmp) stopServingChanges(socket string) error {
	if _, err := os.Lstat(socket); err == nil {
		if err := q.stopNBDServer(); err != nil {
			return err
		}
	}
	if err := removeSocket(socket); err != nil {
		return err
	}

	nodes, err := q.blockNodes()
	for _, n := range nodes {
		for _, b := range n.Bitmaps {
			if strings.HasPrefix(b.Name, mirrorPrefix) {
				err = errors.Join(err, q.execute("block-dirty-bitmap-remove", map[string]any{"node": n.Name, "name": b.Name}, nil))
			}
		}
	}
	return err
}

// removeMirrorTargets removes the block nodes through which the mirror jobs wrote to the destination.
func (q qmp) removeMirrorTargets() error {
	nodes, err := q.blockNodes()
	for _, n := range nodes {
		if strings.HasPrefix(n.Name, mirrorPrefix) {
			err = errors.Join(err, q.execute("blockdev-del", map[string]any{"node-name": n.Name}, nil))
		}
	}
	return err
}
