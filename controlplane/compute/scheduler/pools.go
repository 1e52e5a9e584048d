package scheduler

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Volume is a volume that each boot of a request brings to its host.
type Volume struct {
	Type string
	Pool string // that it prefers; may be empty
	MiB  int
}

const reserveMiB = 4096

// PoolMiB is by how much all volumes of a pool may grow, new ones included. A twentieth of the disk, but not more than
// reserveMiB, is kept for what runs.
func (p Policy) PoolMiB(pool model.StoragePool) int {
	free := pool.FreeMiB - min(pool.DiskMiB/20, reserveMiB)
	return max(free, 0) * cmp.Or(p.DiskPercent, DefaultDiskPercent) / 100
}

// HasRoom reports whether a pool can take more. A pool of unknown size can.
func (p Policy) HasRoom(pool model.StoragePool, mib int) bool {
	return pool.Problem == "" && (pool.DiskMiB == 0 || pool.GrowthMiB+mib <= p.PoolMiB(pool))
}

// ChoosePool returns the index of the pool that gets a volume, or false if none of the volume's pools has room.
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

// HasDiskRoom reports whether any pool of a host can take more.
func (p Policy) HasDiskRoom(h *Host) bool {
	return p.HasRoom(h.defaultPool(), 1) || slices.ContainsFunc(h.Pools, func(pool model.StoragePool) bool { return p.HasRoom(pool, 1) })
}

// afterBoot returns a host's pools as one more boot leaves them, and whether they have room for it. It does not change h.
func (p *placer) afterBoot(h *Host) (growthMiB int, others []model.StoragePool, ok bool) {
	need := p.r.DiskMiB
	if len(h.Pools) == 0 { // this is the usual case, and it allocates nothing
		for _, v := range p.r.Volumes {
			need += v.MiB
		}
		return h.GrowthMiB + need, nil, need == 0 || p.HasRoom(h.defaultPool(), need)
	}

	pools := append([]model.StoragePool{h.defaultPool()}, h.Pools...)
	ok = need == 0 || p.HasRoom(pools[0], need)
	pools[0].GrowthMiB += need
	for _, v := range p.r.Volumes {
		n, found := p.ChoosePool(pools, v)
		pools[n].GrowthMiB += v.MiB
		ok = ok && found
	}
	return pools[0].GrowthMiB, pools[1:], ok
}

// fullDisk reports whether a host has no room for the disks of one more boot.
func (p *placer) fullDisk(h *Host) bool {
	_, _, ok := p.afterBoot(h)
	return !ok
}
