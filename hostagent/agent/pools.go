package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/proto/agentpb"
)

// A storage pool is a directory for volumes, usually on its own drive. The list of pools is stored on the host, which
// reports it to the servers. A server that was restored from an old backup therefore cannot make the host forget a
// pool.

// poolsFor returns the pools in which a new volume may be created: the pool that the volume names, or else the pools
// that accept its volume type (such as gp3). An empty result means the default pool. The servers' scheduler follows the
// same rule, in model.PoolsFor.
func poolsFor(all []imagestore.Pool, want *agentpb.Volume) (found []imagestore.Pool) {
	if want.GetPool() == imagestore.DefaultPool {
		return nil
	}
	for _, p := range all {
		if p.Name == want.GetPool() {
			return []imagestore.Pool{p}
		}
		if slices.Contains(p.Types, want.GetLabel().GetType()) {
			found = append(found, p)
		}
	}
	return found
}

// choosePool returns the suitable pool with the most room for a new volume. If all suitable pools are offline, it fails
// instead of filling the default pool.
func (a *Agent) choosePool(volume string) (string, error) {
	all, err := a.cfg.Images.Pools()
	pools := poolsFor(all, a.assignments.Volume(volume))
	if err != nil || len(pools) == 0 {
		return imagestore.DefaultPool, err
	}

	best := pools[0]
	if len(pools) > 1 {
		growth := a.remainingGrowth(all)
		room := func(p imagestore.Pool) int64 {
			_, free, err := diskSpace(p.Dir)
			if err != nil {
				return -1 << 62
			}
			return free - growth[p.Name]
		}
		best = slices.MaxFunc(pools, func(p, q imagestore.Pool) int { return cmp.Compare(room(p), room(q)) })
	}
	return best.Name, best.Err
}

// remainingGrowth returns how much more disk space this host's volumes would use if they were written in full, in MiB,
// by pool name. A volume's file is sparse, and grows as the guest writes.
func (a *Agent) remainingGrowth(pools []imagestore.Pool) map[string]int64 {
	var volumes []*agentpb.Volume
	a.assignments.Each("volume/", func(i *agentpb.Item) { volumes = append(volumes, i.GetVolume()) })

	mib := map[string]int64{}
	for _, v := range volumes {
		if v.Deleted {
			continue
		}
		pool := a.cfg.Images.PoolOf(v.Id)
		have, err := a.cfg.Images.Volume(v.Id)
		if future := poolsFor(pools, v); err != nil && len(future) > 0 && (!v.Exists || v.Incoming || v.From != nil) {
			pool = future[0].Name
		}
		mib[pool] += max(int64(v.SizeGib)<<10-have.Allocated>>20, 0)
	}
	return mib
}

// addStorageStatus adds the space of all pools to the host's status.
func (a *Agent) addStorageStatus(s *agentpb.HostStatus) {
	pools, err := a.cfg.Images.Pools()
	if err != nil {
		s.Unready = "cannot read the host's pools: " + err.Error()
	}

	growth := a.remainingGrowth(pools)
	if size, free, err := diskSpace(a.cfg.Images.Dir()); err == nil {
		s.DiskMib, s.FreeMib, s.GrowthMib = size, free, growth[imagestore.DefaultPool]
	}

	measured := []string{a.cfg.Images.Dir()}
	for _, p := range pools {
		status := &agentpb.Pool{Name: p.Name, Path: p.Dir, Types: p.Types, GrowthMib: growth[p.Name]}
		if p.Err == nil {
			status.DiskMib, status.FreeMib, p.Err = diskSpace(p.Dir)
			status.SharesDisk = slices.ContainsFunc(measured, func(dir string) bool { return sameFileSystem(dir, p.Dir) })
			measured = append(measured, p.Dir)
		}
		if p.Err == nil && isReadOnly(p.Dir) {
			p.Err = fmt.Errorf("the file system of the pool %s is read-only; check its disk", p.Name)
		}
		if p.Err != nil {
			status.Problem = p.Err.Error()
		}
		s.Pools = append(s.Pools, status)
	}

	// Check all volumes again if a pool has changed, because a volume counts as missing while its pool is offline.
	had := a.status.pools
	a.status.pools = s.Pools
	if !slices.EqualFunc(had, s.Pools, samePoolState) {
		a.volumeLoop.HintAll()
	}
}

func isReadOnly(dir string) bool {
	const writable = 2 // W_OK of access(2)
	return errors.Is(syscall.Access(dir, writable), syscall.EROFS)
}

// samePoolState reports whether two pools are equal, ignoring their free space.
func samePoolState(p, q *agentpb.Pool) bool {
	return p.Name == q.Name && p.Path == q.Path && p.Problem == q.Problem && p.DiskMib == q.DiskMib && slices.Equal(p.Types, q.Types)
}

// changePool adds, changes or removes a pool, and replies with the pool's new state.
func (a *Agent) changePool(ctx context.Context, c *agentpb.ChangePool) ([]byte, error) {
	images := a.cfg.Images
	if images == nil {
		return nil, errors.New("a simulated host has no disks")
	}

	if c.Path != "" {
		if err := a.checkQEMUAccess(ctx, c.Path); err != nil {
			return nil, err
		}
	}
	defer a.status.hint()

	var err error
	switch c.Kind {
	case agentpb.ChangePool_ADD:
		err = images.AddPool(c.Name, c.Path, c.Types)
	case agentpb.ChangePool_SET_TYPES:
		err = images.SetPoolTypes(c.Name, c.Types)
	case agentpb.ChangePool_RELOCATE:
		if err = a.checkUnused(c.Name); err == nil {
			err = images.RelocatePool(c.Name, c.Path)
		}
	case agentpb.ChangePool_REMOVE:
		err = a.removePool(c.Name)
	case agentpb.ChangePool_REMOVE_LOST:
		if err = a.checkUnused(c.Name); err == nil {
			err = images.RemovePool(c.Name, true)
		}
	default:
		err = errors.New("unknown change of a pool: this agent is older than the server")
	}
	if err != nil {
		return nil, err
	}

	changed := &agentpb.PoolChanged{OnDefaultDisk: sameFileSystem(c.Path, images.Dir())}
	all, err := images.Pools()
	if err != nil {
		return nil, err
	}
	if n := slices.IndexFunc(all, func(p imagestore.Pool) bool { return p.Name == c.Name }); n >= 0 {
		changed.Path, changed.Types = all[n].Dir, all[n].Types
	}
	return proto.Marshal(changed)
}

// checkUnused returns an error if a guest has any of a pool's volumes open.
func (a *Agent) checkUnused(pool string) error {
	volumes, err := a.cfg.Images.PoolVolumes(pool)
	for _, id := range volumes {
		if guest, err := a.openedBy(id); err != nil || guest != "" {
			return cmp.Or(err, fmt.Errorf("%s uses the volume %s in the pool %s; stop the instance first", guest, id, pool))
		}
	}
	return err
}

// checkQEMUAccess returns an error if the unprivileged user that runs QEMU cannot enter a directory or one of its
// parents. A directory with an ACL is assumed to be accessible.
func (a *Agent) checkQEMUAccess(ctx context.Context, path string) error {
	h, ok := a.cfg.Hypervisor.(hypervisor.GroupProvider)
	path, err := filepath.EvalSymlinks(path)
	if !ok || err != nil || !filepath.IsAbs(path) { // the image store reports an invalid path later
		return nil
	}

	group, err := h.Group(ctx)
	if err != nil || group == 0 {
		return err
	}

	for dir := path; dir != "/"; dir = filepath.Dir(dir) {
		info, err := os.Stat(dir)
		if err != nil {
			return err
		}
		mode, ofGroup := info.Mode(), int(info.Sys().(*syscall.Stat_t).Gid) == group
		_, noACL := syscall.Getxattr(dir, "system.posix_acl_access", nil)
		if info.IsDir() && noACL != nil && mode&0o001 == 0 && (!ofGroup || mode&0o010 == 0) {
			return fmt.Errorf("QEMU's user cannot enter %s, so guests could not open their volumes; run chmod o+x on that directory", dir)
		}
	}
	return nil
}

func sameFileSystem(one, other string) bool {
	var a, b syscall.Stat_t
	return syscall.Stat(one, &a) == nil && syscall.Stat(other, &b) == nil && a.Dev == b.Dev
}
