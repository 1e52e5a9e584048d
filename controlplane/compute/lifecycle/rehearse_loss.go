package lifecycle

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Loss describes the consequences of a machine's failure. Its fields are the stages of the recovery, and each stage
// starts from the result of the previous stage.
type Loss struct {
	// ByItself lists the resources that are recovered automatically.
	ByItself []copies.Item
	// Waiting lists the instances and file systems on shared storage that no other host can take over, each with the
	// reason.
	Waiting []copies.Item
	// Failover lists the resources that the operator's failover command restores on other hosts by default. FailoverAll
	// lists the additional resources that the command restores if it is told to take everything that has a copy.
	Failover, FailoverAll []copies.Item
	// Removal lists the resources that are restored or lost when the machine is then removed permanently. Each item's
	// field Left says why no failover recovered it.
	Removal []copies.Item
}

// RehearseLoss simulates a machine's failure. It marks the host as down, and then runs the real code for automatic
// recovery, failover and removal. The caller must discard the transaction. hasLeader says whether the remaining servers
// can still elect a leader, the server that makes all changes. Without a leader, nothing on local disks is recovered
// automatically.
func RehearseLoss(tx *store.Tx, m copies.Machine, hasLeader bool, policy scheduler.Policy) (loss Loss, err error) {
	h := store.Hosts.Get(tx, m.Host)
	if h == nil {
		loss.Removal = copies.Without(tx, m)
		return loss, nil
	}

	dead := *h
	dead.Up, dead.UpChanged = false, tx.Now().Add(-FailoverDelay)
	if err := store.Hosts.Put(tx, &dead); err != nil {
		return loss, err
	}
	if hasLeader || h.Storage != "" {
		if err := loss.rehearseRecovery(tx, &dead, policy); err != nil {
			return loss, err
		}
	}
	if h.Storage != "" {
		loss.Removal = copies.Without(tx, m)
		return loss, nil
	}

	request := FailoverRequest{HasStopped: func(bool) bool { return true }, Policy: policy}
	first, err := FailOverHost(tx, h.ID, request)
	if err != nil {
		return loss, err
	}
	request.All = true
	rest, err := FailOverHost(tx, h.ID, request)
	if err != nil {
		return loss, err
	}
	loss.Failover, loss.FailoverAll = first.FailedOver, rest.FailedOver

	loss.Removal, err = restoreLostVolumes(tx, m, policy)
	whyLeft := map[string]string{}
	for _, item := range rest.Left {
		whyLeft[item.ID] = item.Left
	}
	for n, item := range loss.Removal {
		loss.Removal[n].Left = whyLeft[item.ID]
	}
	return loss, err
}

// rehearseRecovery performs the automatic recovery that the leader starts once a host is down and its guests have
// certainly stopped.
func (l *Loss) rehearseRecovery(tx *store.Tx, dead *model.Host, policy scheduler.Policy) error {
	fenced := func(host string) bool { return host == dead.ID }
	instances, fileSystems := ResidentsOf(tx, dead.ID)

	for _, f := range fileSystems {
		before := store.Volumes.Get(tx, f.Volume)
		serverEnded := func(host string) bool { return fenced(host) && !MayServeUnguarded(tx, f.ID, host) }
		if step := FileSystemStep(tx, f.ID, tx.Now(), policy, serverEnded); step != nil {
			if err := step(tx); err != nil {
				return err
			}
		}

		item := copies.ItemOf(before)
		if after := store.Volumes.Get(tx, f.Volume); after.Holder() != dead.ID {
			l.ByItself = append(l.ByItself, withRestoreSource(tx, item, before, after))
		} else if dead.Storage != "" {
			item.Left = "no other host with the same storage can serve it"
			l.Waiting = append(l.Waiting, item)
		}
	}

	for _, i := range instances {
		b := Boot(tx, i)
		if b == nil || b.Host != dead.ID || i.Effective() != model.WantRunning {
			continue
		}
		before := volumesOf(tx, i.ID)
		if err := Recover(tx, i.ID, policy, fenced); err != nil {
			return err
		}

		if next := Boot(tx, store.Instances.Get(tx, i.ID)); next.Epoch != b.Epoch {
			l.ByItself = append(l.ByItself, recoveredItems(tx, i, next, before)...)
		} else if dead.Storage != "" {
			item := copies.InstanceItem(i)
			item.Left = whyNotRecovered(tx, i, b, dead, policy)
			l.Waiting = append(l.Waiting, item)
		}
	}
	return nil
}

// recoveredItems describes an instance that Recover has restarted, and its restored volumes. next is the new run of its
// guest, and before contains the volumes' rows from before the recovery.
func recoveredItems(r store.Reader, i *model.Instance, next *model.Boot, before []*model.Volume) []copies.Item {
	items := []copies.Item{copies.InstanceItem(i)}
	items[0].StartsOn = store.Hosts.Get(r, next.Host).Name
	for _, v := range before {
		item := withRestoreSource(r, copies.ItemOf(v), v, store.Volumes.Get(r, v.ID))
		if item.Snapshot == "" {
			continue
		}
		items = append(items, item)
		if v.ID == i.RootVolume {
			items[0].Saved = item.Saved
		}
	}
	return items
}

// withRestoreSource adds to an item the snapshot from which its volume was restored, if any. before and after are the
// volume's rows before and after the recovery.
func withRestoreSource(r store.Reader, item copies.Item, before, after *model.Volume) copies.Item {
	if after == nil {
		return item
	}
	if after.Loading && (!before.Loading || after.Filled.After(before.Filled)) {
		item.Snapshot, item.Saved = after.SnapshotID, store.Snapshots.Get(r, after.SnapshotID).Created
	}
	if s := heldDiskBeingRestored(r, after); s != nil {
		item.Snapshot, item.Saved = s.ID, s.Created
	}
	return item
}

// whyNotRecovered says why Recover leaves an instance on a dead host with shared storage.
func whyNotRecovered(tx *store.Tx, i *model.Instance, b *model.Boot, dead *model.Host, policy scheduler.Policy) string {
	switch {
	case i.AutoRecovery == "disabled":
		return "its automatic recovery is disabled"
	case !b.Guarded:
		return "its host's guardian does not fence it"
	}
	_, why := scheduler.Place(View(tx, i.Region, policy), sharedStorageRequest(tx, i, b, dead))
	return fmt.Sprintf("no other host has room: %s", why)
}

// FencedWithoutLeader returns the instances and file systems that are stopped if the cluster loses its leader, except
// those on the host with the ID besides. A host that cannot reach a leader must assume that its guests are being
// restarted elsewhere. Its guardian, a watchdog process, therefore kills every guest that could be.
func FencedWithoutLeader(r store.Reader, besides string) (items []copies.Item) {
	for h := range store.Hosts.List(r) {
		if h.ID == besides || !h.Up || (h.Storage == "" && !h.Guardian) {
			continue
		}
		instances, fileSystems := ResidentsOf(r, h.ID)
		for _, i := range instances {
			if b := Boot(r, i); b != nil && b.Host == h.ID && mayBeGuarded(b.Guarded, b.Guard) && b.Phase < model.PhaseEnded {
				items = append(items, copies.InstanceItem(i))
			}
		}
		for _, f := range fileSystems {
			if f.Server.Host == h.ID && mayBeGuarded(f.Server.Guarded, f.Guard) {
				items = append(items, copies.ItemOf(store.Volumes.Get(r, f.Volume)))
			}
		}
	}
	return items
}

// mayBeGuarded reports whether a host's guardian may kill a guest. A guest that the servers have exempted (g.Released)
// stays at risk until its host has confirmed the exemption.
func mayBeGuarded(guarded bool, g model.Guard) bool { return guarded || (g.Released && !g.Confirmed) }
