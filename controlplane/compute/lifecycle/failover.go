package lifecycle

import (
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// FailoverDelay is how long a host must be down before its instances fail over by themselves. A host that only restarts should
// keep its instances, because it has their last writes.
const FailoverDelay = 5 * time.Minute

// failsOverByItself reports whether the guardian must fence an instance's guests on a host with local disks.
func failsOverByItself(r store.Reader, i *model.Instance, h *model.Host) bool {
	return h.Guardian && ReplicaInterval(r, i) > 0 && ReplicationSettings(r).Automatic
}

// FailOverHost gives the replicated instances and file systems of a host that is down their replicas, and starts those that were running. It returns
// them and their volumes. ended reports whether a guest or a file server has certainly ended.
func FailOverHost(tx *store.Tx, host string, ended func(guarded bool) bool, policy scheduler.Policy) (items []copies.Item, err error) {
	h := store.Hosts.Get(tx, host)
	if h.Up {
		return nil, apierr.New("IncorrectState", "host %s is up; use `mica host drain` to move its instances without losing writes", h.Name)
	}

	for _, v := range slices.Collect(store.VolumesByHost.All(tx, host)) {
		if f := FileSystemOf(tx, v); f != nil && v.Host == host && failoverSnapshot(tx, f) != nil {
			if !ended(f.Server.Host == host && f.Server.Guarded) {
				return nil, apierr.New("IncorrectState", "%s may still serve the file system %s; "+
					"turn that machine off, and repeat the command with --host-is-off", h.Name, f.ID)
			}
			item, err := failOverFiles(tx, f)
			if items = append(items, item); err != nil {
				return nil, err
			}
		}

		i := store.Instances.Get(tx, v.Instance)
		if i == nil || i.RootVolume != v.ID || !canFailOver(tx, i, host) {
			continue
		}
		if b := Boot(tx, i); b != nil && b.Phase < model.PhaseEnded && !ended(b.Guarded) {
			return nil, apierr.New("IncorrectState", "the guest of %s may still run on %s, and would then run twice; "+
				"turn that machine off, and repeat the command with --host-is-off", i.ID, h.Name)
		}
		more, err := failOver(tx, i, policy)
		if items = append(items, more...); err != nil {
			return nil, err
		}
	}
	if len(items) == 0 {
		return nil, apierr.New("IncorrectState", "no instance of %s has a replica that another host can read now; see `mica replication status`", h.Name)
	}
	return items, nil
}

// canFailOver reports whether all of an instance is on a host, and another host that is up has its replica.
func canFailOver(r store.Reader, i *model.Instance, host string) bool {
	replica, b := RecoveryPoint(r, i), Boot(r, i)
	return replica != nil && ReplicaInterval(r, i) > 0 && reaches(r, replica[0].Repository, host) != "" &&
		(b == nil || b.Host == host || b.Phase >= model.PhaseEnded) &&
		!slices.ContainsFunc(ReplicatedVolumes(r, i.ID), func(v *model.Volume) bool { return v.Host != host || v.From != "" })
}

// failOverLost is the automatic failover of an instance whose guest has certainly ended. It does nothing unless a host has room.
func failOverLost(tx *store.Tx, i *model.Instance, was *model.Host, policy scheduler.Policy) error {
	if tx.Now().Sub(was.UpChanged) < FailoverDelay || !Recoverable(tx, i, Boot(tx, i)) || !canFailOver(tx, i, was.ID) {
		return nil
	}
	replica := RecoveryPoint(tx, i)
	readers := slices.DeleteFunc(slices.Collect(store.Hosts.List(tx)), func(h *model.Host) bool { return !CanRead(tx, replica[0], h) })
	if HostWithRoom(tx, i, readers, policy) == "" {
		return nil
	}
	_, err := failOver(tx, i, policy)
	return err
}

// failOver ends an instance's boot, and replaces its disks with those of its replica. The caller has checked canFailOver.
func failOver(tx *store.Tx, i *model.Instance, policy scheduler.Policy) ([]copies.Item, error) {
	host, replica := HomeOf(tx, i).ID, RecoveryPoint(tx, i)
	items := []copies.Item{{Kind: copies.Instance, ID: i.ID, Name: i.Tags["Name"], Account: i.Account, Saved: replica[0].Created}}
	next := *i
	if i.Memory != "" {
		dropMemory(&next, "The saved memory stayed on the host that failed")
	}
	err := errorsOf(store.Instances.Put(tx, &next), cancelReplica(tx, i.ID), endFenced(tx, i.ID, fmt.Sprintf("host %s failed", host)))
	if err != nil {
		return nil, err
	}

	for _, v := range volumesOf(tx, i.ID) {
		if s := replica.Of(v); s != nil {
			items = append(items, copies.Item{
				Kind: copies.Volume, ID: v.ID, Name: v.Tags["Name"], Account: v.Account, Instance: i.ID, Saved: s.Created, Snapshot: s.ID,
			})
			step := model.RestoreLoading
			if len(v.Leftovers) > 0 { // an old copy must not be mistaken for the replica
				step = model.RestoreClearing
			}
			err = errorsOf(store.Volumes.Put(tx, keptDisk(tx, v)), reviveVolume(tx, v, s, step, v.Leftovers))
		} else if v.IsCD() {
			err = volumeDetached(tx, v)
		}
		if err != nil {
			return nil, err
		}
	}

	if err := startAnew(tx, i.ID, host, "", policy); err != nil {
		return nil, err
	}
	_, err = Settle(tx, i.ID)
	return items, err
}

// keptDisk returns a detached volume for the disk that a volume leaves on a failed host. That disk has the last writes.
func keptDisk(tx *store.Tx, v *model.Volume) *model.Volume {
	kept := &model.Volume{
		ID: ids.New(ids.Volume), Owned: v.Owned, Zone: v.Zone, Host: v.Host, Pool: v.Pool, State: model.VolumeAvailable, Made: true,
		SizeGiB: v.SizeGiB, Type: v.Type, IOPS: v.IOPS, ThroughputMiB: v.ThroughputMiB, ImageDigest: v.ImageDigest,
		KMSKey: v.KMSKey, DataKey: v.DataKey, Created: tx.Now(), Detached: tx.Now(), Renames: v.ID,
		Tags: model.Tags{"Name": fmt.Sprintf("%s %s before the failover", v.Instance, v.Device), model.TagKeptFrom: v.ID},
	}
	if v.KMSKey != "" {
		kept.EncryptedAs = v.PassphraseID()
	}
	return kept
}

// RecoversByItself reports whether an instance starts elsewhere without a command if its boot's host dies now. It does not check
// that another host has room.
func RecoversByItself(r store.Reader, i *model.Instance, b *model.Boot) bool {
	if b == nil || !b.Guarded || b.Phase >= model.PhaseEnded || !Recoverable(r, i, b) {
		return false
	}
	storage := store.Hosts.Get(r, b.Host).Storage
	if storage == "" {
		return canFailOver(r, i, b.Host)
	}
	for h := range store.HostsByZone.All(r, store.Key(i.Region, i.Zone)) {
		if h.Up && h.ID != b.Host && h.Storage == storage {
			return true
		}
	}
	return false
}
