package model

import (
	"cmp"
	"slices"
)

// PoolRepository is the repository for replicas in one of a host's pools. Unlike the host's snapshot repository, it never moves.
type PoolRepository struct {
	Pool string
	ID   string
	// Offline says that the host cannot open it now, for example because the pool's disk is not mounted.
	Offline bool
}

// Repositories returns the IDs of the repositories that a host has, including those that are not mounted now.
func (h *Host) Repositories() (ids []string) {
	if own := cmp.Or(h.Repository, h.LastRepository); own != "" {
		ids = append(ids, own)
	}
	for _, r := range h.PoolRepositories {
		ids = append(ids, r.ID)
	}
	return ids
}

// Mounts reports whether a host can read a repository without another host, provided that it is up.
func (h *Host) Mounts(repository string) bool {
	if repository != "" && h.Repository == repository {
		return true
	}
	return slices.ContainsFunc(h.PoolRepositories, func(r PoolRepository) bool { return r.ID == repository && !r.Offline })
}

// MountsSnapshot reports whether a host mounts the repository of a snapshot, or that of its peer copy, or has the
// other site's copy that the snapshot is in.
func (h *Host) MountsSnapshot(s *Snapshot) bool {
	return s.IsIn(h.Repository) || h.Mounts(s.Repository) || (s.AtSite.Site != "" && s.AtSite.Host == h.ID)
}

// PoolWith returns the name of the host's pool that has a repository. It returns "" for the host's snapshot repository.
func (h *Host) PoolWith(repository string) string {
	for _, r := range h.PoolRepositories {
		if r.ID == repository {
			return r.Pool
		}
	}
	return ""
}

// RepositoryIn returns the ID of the repository in one of the host's pools, or "".
func (h *Host) RepositoryIn(pool string) string {
	for _, r := range h.PoolRepositories {
		if r.Pool == pool {
			return r.ID
		}
	}
	return ""
}
