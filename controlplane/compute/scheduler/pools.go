package scheduler

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Volume describes a volume for which each boot of a request needs space on its host.
type Volume struct {
	Type string
	Pool string // the preferred storage pool; may be empty
	MiB  int
}

// maxDiskReserveMiB is the most free space that PoolMiB holds back in a storage pool.
const maxDiskReserveMiB = 4096

// PoolMiB returns how much all volumes in a storage pool may grow in total, including new volumes. It holds back 5% of
// the disk, but at most maxDiskReserveMiB, for the guests that are already running.
func (p Policy) PoolMiB(pool model.StoragePool) int {
	free := pool.FreeMiB - min(pool.DiskMiB/20, maxDiskReserveMiB)
	return max(free, 0) * cmp.Or(p.DiskPercent, DefaultDiskPercent) / 100
}

// HasRoom reports whether a storage pool works and has room for mib more MiB of volumes. A pool of unknown size has no
// limit.
func (p Policy) HasRoom(pool model.StoragePool, mib int) bool {
	return pool.Problem == "" && (pool.DiskMiB == 0 || pool.GrowthMiB+mib <= p.PoolMiB(pool))
}

// ChoosePool returns the index of the suitable storage pool with the most uncommitted space for a volume, or false if
// no suitable pool has room.
func (p Policy) ChoosePool(pools []model.StoragePool, v Volume) (int, bool) {
	found := slices.DeleteFunc(model.PoolsFor(pools, v.Type, v.Pool), func(n int) bool { return !p.HasRoom(pools[n], v.MiB) })
	if len(found) == 0 {
		return 0, false
	}
	return slices.MaxFunc(found, func(a, b int) int {
		return cmp.Compare(pools[a].FreeMiB-pools[a].GrowthMiB, pools[b].FreeMiB-pools[b].GrowthMiB)
	}), true
}

// defaultPool returns a host's default pool.
func (h *Host) defaultPool() model.StoragePool {
	return model.StoragePool{Name: model.DefaultPool, DiskMiB: h.DiskMiB, FreeMiB: h.FreeMiB, GrowthMiB: h.GrowthMiB}
}

// HasDiskRoom reports whether any storage pool of a host has room for more volumes.
func (p Policy) HasDiskRoom(h *Host) bool {
	return p.HasRoom(h.defaultPool(), 1) || slices.ContainsFunc(h.Pools, func(pool model.StoragePool) bool { return p.HasRoom(pool, 1) })
}

// poolsAfterBoot returns the Host.GrowthMiB and Host.Pools that a host would have with one more boot, and whether that
// boot's disks fit. It does not change h.
func (p *placer) poolsAfterBoot(h *Host) (growthMiB int, others []model.StoragePool, ok bool) {
	need := p.request.DiskMiB
	if len(h.Pools) == 0 { // this is the usual case, and it allocates nothing
		for _, v := range p.request.Volumes {
			need += v.MiB
		}
		return h.GrowthMiB + need, nil, need == 0 || p.HasRoom(h.defaultPool(), need)
	}

	pools := append([]model.StoragePool{h.defaultPool()}, h.Pools...)
	ok = need == 0 || p.HasRoom(pools[0], need)
	pools[0].GrowthMiB += need
	for _, v := range p.request.Volumes {
		n, found := p.ChoosePool(pools, v)
		pools[n].GrowthMiB += v.MiB
		ok = ok && found
	}
	return pools[0].GrowthMiB, pools[1:], ok
}

// lacksDiskSpace reports whether a host has no room for the disks of one more boot.
func (p *placer) lacksDiskSpace(h *Host) bool {
	_, _, ok := p.poolsAfterBoot(h)
	return !ok
}
