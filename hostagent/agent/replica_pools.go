package agent

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// replicaFolder is the name of the repository (store of snapshots) in a storage pool. A pool is a directory for
// volumes, usually on its own drive.
const replicaFolder = "replicas"

// poolRepositories caches the repositories in which this host receives replicas, the snapshots that other hosts send
// for failover. Each storage pool has its own repository.
type poolRepositories struct {
	mu      sync.Mutex
	scanned bool // all has been filled at least once
	all     []poolRepository
}

// poolRepository is a storage pool's name and its repository.
type poolRepository struct {
	pool string
	repo *repository.Repository // nil if it cannot be opened now
}

// openPoolRepositories opens the repository of each storage pool, creates those that do not exist, and caches the
// result.
func (s *snapshots) openPoolRepositories(ctx context.Context) []poolRepository {
	// A host with shared storage receives no replicas, because other hosts may use the same directory.
	if s.maker == nil || s.a.storageName() != "" {
		return nil
	}

	known := &s.replicas.pools
	known.mu.Lock()
	before := known.all
	known.mu.Unlock()

	pools, err := s.a.cfg.Images.Pools()
	if err != nil { // return the last result, so that the servers do not conclude that the pools were removed
		return before
	}

	var all []poolRepository
	for _, p := range slices.Insert(pools, 0, imagestore.Pool{Name: imagestore.DefaultPool, Dir: s.a.cfg.Images.Dir()}) {
		all = append(all, poolRepository{p.Name, s.openPoolRepository(ctx, p, before)})
	}

	known.mu.Lock()
	defer known.mu.Unlock()
	known.all, known.scanned = all, true
	return all
}

// openPoolRepository returns a pool's repository, or nil if it cannot be opened. before lists the repositories that are
// already open; the pool's entry is reused if it is still reachable.
func (s *snapshots) openPoolRepository(ctx context.Context, p imagestore.Pool, before []poolRepository) *repository.Repository {
	if p.Err != nil {
		return nil
	}
	dir := filepath.Join(p.Dir, replicaFolder)
	for _, r := range before {
		if r.repo != nil && r.repo.String() == dir && r.repo.Reach(ctx) == nil {
			return r.repo
		}
	}

	r, err := repository.Open(ctx, repository.Folder(dir), "")
	if err != nil {
		s.a.cfg.Log.Debug("a pool cannot receive replicas", "pool", p.Name, "err", err)
		return nil
	}
	return r
}

// reportPoolRepositories returns the pools' repositories for the host's status.
func (s *snapshots) reportPoolRepositories(ctx context.Context) (out []*agentpb.PoolRepository) {
	for _, r := range s.openPoolRepositories(ctx) {
		status := &agentpb.PoolRepository{Pool: r.pool}
		if r.repo != nil {
			status.Id = r.repo.ID
		}
		out = append(out, status)
	}
	return out
}

// findInPools returns the pool repository with the given ID. If there is none, r is nil, and offline is the name of an
// unavailable pool that may contain the repository, or "".
func (s *snapshots) findInPools(ctx context.Context, id string) (r *repository.Repository, offline string) {
	if id == "" {
		return nil, ""
	}

	known := &s.replicas.pools
	known.mu.Lock()
	all, looked := known.all, known.scanned
	known.mu.Unlock()
	if !looked {
		all = s.openPoolRepositories(ctx)
	}

	for _, p := range all {
		switch {
		case p.repo == nil:
			offline = p.pool
		case p.repo.ID == id:
			return p.repo, ""
		}
	}
	return nil, offline
}

// repositoryFor returns the pool repository or the site's copy with the given ID, or else the host's main snapshot repository. The main
// repository is returned even if its ID differs: id may be empty, or may be outdated because that repository has just
// moved.
func (s *snapshots) repositoryFor(ctx context.Context, id string) (*repository.Repository, error) {
	if isSiteCopy(id) {
		return s.sites.Repository(ctx, id)
	}
	r, offline := s.findInPools(ctx, id)
	if r != nil {
		return r, nil
	}

	r, err := s.place.Repository(ctx)
	if offline != "" && (err != nil || r.ID != id) {
		return nil, fmt.Errorf("%w: %s may be in the pool %s, which is not available; mount its disk", repository.ErrAbsent, id, offline)
	}
	return r, err
}

// removePool removes a pool that has no volumes, and deletes its repository of replicas. The servers have checked that
// no replica needs it.
func (a *Agent) removePool(name string) error {
	pools, err := a.cfg.Images.Pools()
	if err != nil {
		return err
	}
	if err := a.cfg.Images.RemovePool(name, false); err != nil {
		return err
	}

	n := slices.IndexFunc(pools, func(p imagestore.Pool) bool { return p.Name == name })
	if n < 0 || pools[n].Err != nil {
		return nil
	}
	if err := os.RemoveAll(filepath.Join(pools[n].Dir, replicaFolder)); err != nil {
		return err
	}
	_ = os.Remove(pools[n].Dir) // fails, as intended, if the directory contains other files
	return nil
}
