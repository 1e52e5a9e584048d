package lifecycle

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// leftBehind begins the Damage of a snapshot whose repository could not be read when the hosts moved to another one.
const leftBehind = "its repository is out of reach: "

// RepositoryMoved records that a host now uses the repository to, and that the content of the repositories in copied
// is there too. Left says, by repository, why its content could not be copied. Repeating it changes nothing.
func RepositoryMoved(tx *store.Tx, host, to string, copied []string, left map[string]string) error {
	h := store.Hosts.Get(tx, host)
	if h == nil {
		return nil
	}
	if h.Repository != to {
		next := *h
		next.Repository = to
		if err := store.Hosts.Put(tx, &next); err != nil {
			return err
		}
	}
	for _, s := range slices.Collect(store.Snapshots.List(tx)) {
		next := *s
		if s.Repository == to || slices.Contains(copied, s.Repository) {
			if next.Repository = to; strings.HasPrefix(s.Damage, leftBehind) {
				next.Damage = ""
			}
		} else if why := left[s.Repository]; why != "" && s.State == model.SnapshotCompleted && s.Damage == "" {
			next.Damage = clip(leftBehind + why)
		}
		if next.Repository == s.Repository && next.Damage == s.Damage {
			continue
		}
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// AdoptDeleted gives the deleted snapshots of a repository whose host no longer exists to a host that can remove them.
func AdoptDeleted(tx *store.Tx, repository string) error {
	host := reaches(tx, repository, "")
	if host == "" {
		return nil
	}
	for _, s := range slices.Collect(store.Snapshots.List(tx)) {
		if s.State != model.SnapshotDeleted || s.Repository != repository || store.Hosts.Get(tx, s.Host) != nil {
			continue
		}
		next := *s
		next.Host = host
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}
