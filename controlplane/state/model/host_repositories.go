package model

import "cmp"

// Repositories returns the IDs of the repositories that a host has, including those that are not mounted now.
func (h *Host) Repositories() []string {
	if own := cmp.Or(h.Repository, h.LastRepository); own != "" {
		return []string{own}
	}
	return nil
}

// Mounts reports whether a host can read a repository without another host, provided that it is up.
func (h *Host) Mounts(repository string) bool {
	return repository != "" && h.Repository == repository
}
