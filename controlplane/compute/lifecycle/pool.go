package lifecycle

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// PoolMoveReport is a host's report about a volume's move to another storage pool. A pool is one of the places, such as
// a disk, in which a host keeps volumes.
type PoolMoveReport struct {
	Number  int64  // identifies the move; 0 if the host reports no move
	Percent int    // the move's progress
	Arrived bool   // the file is now in the new pool
	Failure string // why the move failed, if it did
}

// schedulerVolume describes a volume to the scheduler.
func schedulerVolume(v *model.Volume) scheduler.Volume {
	return scheduler.Volume{Type: v.Type, Pool: v.PreferredPool(), MiB: v.SizeGiB << 10}
}

// volumesToPlace returns the volumes that an instance brings to a new host.
func volumesToPlace(r store.Reader, instance string) (all []scheduler.Volume) {
	for v := range store.VolumesByInstance.All(r, instance) {
		all = append(all, schedulerVolume(v))
	}
	return all
}

// poolFreeMiB returns the most free space in any of a host's pools that may hold a volume. It returns -1 if all those
// pools are offline.
func poolFreeMiB(h *model.Host, v *model.Volume) int {
	pools, mib := h.AllPools(), -1
	for _, n := range model.PoolsFor(pools, v.Type, v.PreferredPool()) {
		if pools[n].Problem == "" {
			mib = max(mib, pools[n].FreeMiB)
		}
	}
	return mib
}

// MoveToPool begins to move a volume's file to another pool of its host. Naming the pool that has the file cancels a
// move.
func MoveToPool(tx *store.Tx, v *model.Volume, pool string, policy scheduler.Policy) error {
	h := store.Hosts.Get(tx, v.Host)
	switch {
	case !tx.Knows(schema.StoragePools):
		return store.ErrUpgrading
	case h == nil || !copies.Written(tx, v):
		return apierr.New("IncorrectState", "volume %s has no file yet; give it the tag %s to choose its pool", v.ID, model.TagPool)
	case h.Pool(pool) == nil:
		return apierr.New("InvalidParameterValue", "host %s has no pool %q; see `mica storage list`", h.Name, apierr.Clip(pool))
	case v.IsCD():
		return apierr.New("IncorrectState", "volume %s is in a CD drive; detach it first", v.ID)
	case pool == poolOf(v) && !v.PoolMove.Running:
		return nil
	}

	next := *v
	if err := beginPoolMove(tx, &next, h, pool, policy); err != nil {
		return err
	}
	return store.Volumes.Put(tx, &next)
}

// poolOf returns the name of the pool that has a volume's file.
func poolOf(v *model.Volume) string { return cmp.Or(v.Pool, model.DefaultPool) }

// beginPoolMove sets a volume's PoolMove, which tells its host to move the file to the pool named preferred. If
// preferred is empty, the volume's type selects the pool.
func beginPoolMove(tx *store.Tx, v *model.Volume, h *model.Host, preferred string, policy scheduler.Policy) error {
	if err := CheckVolumeUsable(v); err != nil {
		return err
	}

	pools, to := h.AllPools(), preferred
	if preferred != poolOf(v) {
		n, found := policy.ChoosePool(pools, scheduler.Volume{Type: v.Type, Pool: preferred, MiB: v.SizeGiB << 10})
		if !found {
			p := pools[model.PoolsFor(pools, v.Type, preferred)[0]]
			return apierr.New("InsufficientVolumeCapacity", "Volume %s cannot move to the pool %s of its host, because that pool is %s.",
				v.ID, p.Name, map[bool]string{true: "too full", false: "not available"}[p.Problem == ""])
		}
		to = pools[n].Name
	}

	// The host remembers the numbers and results of earlier moves, so a number must never be reused. Basing it on the
	// time ensures that, even after the cluster state was restored from a backup.
	v.PoolMove = model.PoolMove{Number: max(v.PoolMove.Number+1, tx.Now().UnixMilli()), To: to, Running: true}
	return nil
}

// movePoolIfNeeded starts to move a modified volume if its new type, or the tag that names its pool, requires another
// pool. v and next are the volume's rows before and after the modification. Other modifications do not undo a move that
// the operator has made.
func movePoolIfNeeded(tx *store.Tx, v, next *model.Volume, policy scheduler.Policy) error {
	next.PoolMove.OfChange = false
	h := store.Hosts.Get(tx, v.Host)
	if h == nil || len(h.Pools) == 0 || !copies.Written(tx, v) {
		return nil
	}

	pools, tag := h.AllPools(), v.Tags[model.TagPool]
	wanted := model.PoolsFor(pools, next.Type, tag)
	sameAsBefore := slices.Equal(wanted, model.PoolsFor(pools, v.Type, tag)) && h.Pool(tag) == nil && v.PoolMove.Failure == ""
	if sameAsBefore || slices.ContainsFunc(wanted, func(n int) bool { return pools[n].Name == poolOf(v) }) {
		return nil
	}

	err := beginPoolMove(tx, next, h, tag, policy)
	next.PoolMove.OfChange = true
	return err
}

// reportPool records in next the pool that a host reports for a volume, and the progress of a move between pools.
func reportPool(tx *store.Tx, next *model.Volume, r VolumeReport) {
	if !tx.Knows(schema.StoragePools) || r.State != VolumeCreated || next.From != "" || r.SizeGiB == 0 {
		return
	}
	next.Pool = clip(r.Pool)
	if r.Pool == model.DefaultPool {
		next.Pool = ""
	}

	m, h := &next.PoolMove, store.Hosts.Get(tx, next.Host)
	switch {
	case !m.Running:
	case h == nil || (len(h.Pools) == 0 && next.Pool == "") || h.Pool(m.To) == nil: // the volume is on another host now
		endPoolMove(tx, next, "")
	case r.PoolMove.Number != m.Number:
	case r.PoolMove.Arrived || r.PoolMove.Failure != "":
		endPoolMove(tx, next, r.PoolMove.Failure)
	default:
		m.Percent = r.PoolMove.Percent
	}
}

// endPoolMove ends a volume's move, if it has one. failure is empty for success.
func endPoolMove(tx *store.Tx, v *model.Volume, failure string) {
	if !v.PoolMove.Running {
		return
	}
	v.PoolMove.Running, v.PoolMove.Percent, v.PoolMove.Failure = false, 0, clip(failure)
	if v.PoolMove.OfChange && !v.Change.Running() {
		v.Change.Ended = tx.Now()
	}
}
