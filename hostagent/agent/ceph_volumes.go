package agent

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	cephSpaceEvery = 30 * time.Second // how often the Ceph pool's free space is measured
	// markLifetime is how long a mark is kept. A mark is a snapshot inside Ceph that preserves a volume as it was at
	// its last Mica snapshot, so that the next Mica snapshot need copy only the changes. Eight days allow for weekly
	// snapshots. Marks expire because Ceph retains overwritten data while they exist.
	markLifetime = 8 * 24 * time.Hour
)

// cephVolumes is what the agent remembers about its volumes in Ceph.
type cephVolumes struct {
	clientsRecorded sync.Map                  // volume ID -> the value of usageKey when the volume's Ceph clients were last recorded
	marksExpired    sync.Map                  // volume ID -> when its marks older than markLifetime were last removed
	space           atomic.Pointer[cephSpace] // the last measurement by watchCephSpace; nil before the first
}

// cephSpace is the size and free space of the Ceph pool that stores the volumes.
type cephSpace struct{ sizeMiB, freeMiB int64 }

func (a *Agent) hasCeph() bool { return a.cfg.Images != nil && a.cfg.Images.HasCeph() }

// fence makes Ceph block the clients through which a volume's previous host had it open, so that two guests never write
// to the volume. leased must return an error if this host has lost its lease, the time-limited right to run its guests;
// nothing is blocked then.
func (a *Agent) fence(ctx context.Context, volume string, leased func() error) error {
	if !a.hasCeph() {
		return nil
	}
	return a.cfg.Images.Fence(ctx, volume, func() error {
		if a.assignments.Volume(volume) == nil {
			return boot.ErrNotYet
		}
		return leased()
	})
}

// usageKey returns a string that identifies the current use of a volume by a guest, and changes when the guest restarts
// or the volume is attached again. It returns "" if no running guest has the volume open.
func (a *Agent) usageKey(volume string) string {
	b := a.assignments.Boot(a.assignments.Volume(volume).GetInstanceId())
	if b == nil || a.reports.phase(b.InstanceId, b.Epoch) != boot.PhaseRunning {
		return ""
	}
	if b.RootVolume == volume {
		return fmt.Sprint(b.InstanceId, "/", b.Epoch)
	}
	for _, d := range b.Disks {
		if d.VolumeId == volume && a.executor.HasVolume(b.InstanceId, volume) {
			return fmt.Sprint(d.Attachment, "/", b.Epoch)
		}
	}
	return ""
}

// prepareRecovery saves what another host needs to restart a guest if this host fails: the Ceph clients to cut off, and
// the state of the guest's virtual TPM.
func (a *Agent) prepareRecovery(b *agentpb.Boot) {
	if a.cfg.Images == nil || a.storageName() == "" {
		return
	}

	for _, id := range assigned.VolumesOf(b) {
		if was, _ := a.cephVolumes.clientsRecorded.Load(id); a.hasCeph() && was != a.usageKey(id) {
			a.volumeLoop.Hint(id)
		}
	}

	if tpms, ok := a.cfg.Hypervisor.(hypervisor.TPMSaver); ok && slices.Contains(b.Firmware, firmware.TPM) {
		path, err := a.cfg.Images.TPMPath(b.RootVolume)
		if err == nil {
			err = tpms.SaveTPM(b.InstanceId, b.Epoch, path)
		}
		if err != nil {
			a.cfg.Log.Warn("cannot save a TPM's state in the shared directory", "instance_id", b.InstanceId, "err", err)
		}
	}
}

// maintainCephImage records which Ceph clients have a volume open, so that another host can block them after a failure.
// Once a day it also removes marks older than markLifetime. It returns no errors, because it is called again
// periodically.
func (a *Agent) maintainCephImage(ctx context.Context, id string) {
	if !a.hasCeph() {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	if err := a.recordClients(ctx, id); err != nil {
		a.cfg.Log.Warn("cannot record a volume's Ceph clients", "volume", id, "err", err)
	}

	want := a.assignments.Volume(id)
	if want == nil {
		a.cephVolumes.clientsRecorded.Delete(id)
		a.cephVolumes.marksExpired.Delete(id)
		return
	}

	last, ok := a.cephVolumes.marksExpired.Load(id)
	if (ok && time.Since(last.(time.Time)) < 24*time.Hour) || !want.Exists || want.Incoming || want.Deleted || a.snapshots.hasPending(id) {
		return
	}
	if have, err := a.describeVolume(ctx, want); err == nil && (have.Marks() == nil || have.Marks().Expire(ctx, time.Now().Add(-markLifetime)) == nil) {
		a.cephVolumes.marksExpired.Store(id, time.Now())
	}
}

// recordClients records a volume's Ceph clients when a guest has opened it, and deletes the record when no guest has it
// open any more.
func (a *Agent) recordClients(ctx context.Context, id string) error {
	was, recorded := a.cephVolumes.clientsRecorded.Load(id)
	if now := a.usageKey(id); now != "" && now != was {
		err := a.cfg.Images.RecordClients(ctx, id)
		if err == nil {
			a.cephVolumes.clientsRecorded.Store(id, now)
		}
		return err
	}

	if guest, err := a.executor.Holder(id); err != nil || guest != "" || !recorded || a.assignments.Volume(id).GetDeleted() {
		return err
	}
	a.cephVolumes.clientsRecorded.Delete(id)
	return a.cfg.Images.ForgetClients(ctx, id)
}

// watchCephSpace measures the size and free space of the Ceph pool until ctx ends. It has its own goroutine, because
// calls to Ceph hang while most of Ceph's monitor daemons are down.
func (a *Agent) watchCephSpace(ctx context.Context) {
	for a.cfg.Images != nil {
		limited, cancel := context.WithTimeout(ctx, time.Minute)
		size, free, err := a.cfg.Images.CephSpace(limited)
		cancel()

		if err != nil && ctx.Err() == nil {
			a.cfg.Log.Warn("placement uses the last known free space", "err", err)
		} else if size > 0 {
			// Ignore changes in size below 2%. Ceph's estimate fluctuates, and the servers write each change to their
			// Raft log.
			now := &cephSpace{max(size>>20, 1), free >> 20}
			if old := a.cephVolumes.space.Load(); old != nil && now.freeMiB <= old.sizeMiB && max(old.sizeMiB-now.sizeMiB, now.sizeMiB-old.sizeMiB) < old.sizeMiB/50 {
				now.sizeMiB = old.sizeMiB
			}
			a.cephVolumes.space.Store(now)
			a.status.hint()
		}

		if !backoff.Sleep(ctx, cephSpaceEvery) {
			return
		}
	}
}
