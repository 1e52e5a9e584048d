package lifecycle

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// unreachablePrefix starts the Damage message of a snapshot whose repository, the store that holds its blocks, can no
// longer be read.
const unreachablePrefix = "its repository is out of reach: "

// RepositoryMoved records that a host has switched to a new snapshot repository, whose ID is to. copied lists the
// repositories whose contents were copied into the new one. left maps each repository that could not be copied to the
// reason. Repeating the call changes nothing.
func RepositoryMoved(tx *store.Tx, host, to string, copied []string, left map[string]string) error {
	h := store.Hosts.Get(tx, host)
	if h == nil {
		return nil
	}
	if h.Repository != to {
		next := *h
		next.Repository = to
		if tx.Knows(schema.Copies) {
			next.LastRepository = to
		}
		if err := store.Hosts.Put(tx, &next); err != nil {
			return err
		}
	}

	for _, s := range slices.Collect(store.Snapshots.List(tx)) {
		next := *s
		if s.Repository == to || slices.Contains(copied, s.Repository) {
			next.Repository = to
			if strings.HasPrefix(s.Damage, unreachablePrefix) {
				next.Damage = ""
			}
		} else if why := left[s.Repository]; why != "" && s.State == model.SnapshotCompleted && s.Damage == "" {
			next.Damage = clip(unreachablePrefix + why)
		}

		if next.Repository == to {
			next.PeerCopy = ""
		} else if slices.Contains(copied, s.PeerCopy) {
			next.PeerCopy = to
		}
		if next.Repository == s.Repository && next.Damage == s.Damage && next.PeerCopy == s.PeerCopy {
			continue
		}
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return err
		}
	}

	for repository := range left {
		if err := promoteCopies(tx, repository, ""); err != nil {
			return err
		}
	}
	return nil
}

// AdoptDeleted reassigns the deleted snapshots of a repository to a host that can remove their blocks, if their own
// host no longer exists.
func AdoptDeleted(tx *store.Tx, repository string) error {
	if err := forgetLostReplicas(tx); err != nil {
		return err
	}
	host := hostMounting(tx, repository, "")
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

// markUnreachable marks the snapshots whose repository no longer exists as damaged, and clears that mark if the
// repository has returned.
func markUnreachable(tx *store.Tx) error {
	return markUnreachableIn(tx, func(string) bool { return true })
}

// markUnreachableIn is like markUnreachable, but only for the repositories for which concerned returns true.
func markUnreachableIn(tx *store.Tx, concerned func(repository string) bool) error {
	exists := copies.Repositories(tx, "")
	for _, s := range slices.Collect(store.Snapshots.List(tx)) {
		next := *s
		switch {
		case !concerned(s.Repository):
			continue
		case exists[s.Repository] && strings.HasPrefix(s.Damage, unreachablePrefix+noHostReason):
			next.Damage = ""
		case !exists[s.Repository] && s.Usable():
			next.Damage = unreachablePrefix + noHostReason
		default:
			continue
		}
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return err
		}
	}
	return forgetLostReplicas(tx)
}

// noHostReason follows unreachablePrefix in the Damage message if no host has the repository.
const noHostReason = "no host has it any more"

// supportsPeerStorage reports whether a host can exchange volumes and snapshots with other hosts over the network.
func supportsPeerStorage(h *model.Host) bool {
	return h != nil && h.Migration != "" && slices.Contains(h.Features, model.FeaturePeerStorage)
}

// HostServing returns a host that serves a snapshot's repository to other hosts, or nil. The host may be down.
func HostServing(r store.Reader, s *model.Snapshot) *model.Host {
	if s.AtSite.Site != "" {
		return store.Hosts.Get(r, s.AtSite.Host)
	}

	serves := func(h *model.Host) bool { return supportsPeerStorage(h) && h.Mounts(s.Repository) }
	if h := store.Hosts.Get(r, s.Host); serves(h) {
		return h
	}
	for h := range store.Hosts.List(r) {
		if serves(h) {
			return h
		}
	}
	return nil
}

// CanRead reports whether a host can create a volume from a snapshot now, from its own repository or from another
// host's.
func CanRead(r store.Reader, s *model.Snapshot, h *model.Host) bool {
	if h == nil || h.MountsSnapshot(s) {
		return h != nil
	}
	if !supportsPeerStorage(h) || (s.AtSite.Site != "" && !slices.Contains(h.Features, model.FeatureSites)) {
		return false
	}
	peer := HostServing(r, s)
	return supportsPeerStorage(peer) && peer.Up
}

// fetchesFromPeer reports whether a volume is loading from a snapshot that its host cannot read directly, and so must
// fetch completely from another host.
func fetchesFromPeer(r store.Reader, v *model.Volume) bool {
	if !v.Loading {
		return false
	}
	s, h := store.Snapshots.Get(r, v.Source()), store.Hosts.Get(r, v.Host)
	return s != nil && h != nil && !h.MountsSnapshot(s)
}
