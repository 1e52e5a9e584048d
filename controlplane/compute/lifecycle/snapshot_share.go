package lifecycle

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The states of an account's block public access setting for snapshots, as EC2 names them.
const (
	SharingUnblocked  = "unblocked"
	SharingBlockedAll = "block-all-sharing"
)

// SharingBlocked returns the state of an account's block public access setting for snapshots in a region.
func SharingBlocked(r store.Reader, of model.Owned) string {
	if a := store.Accounts.Get(r, of.Account); a != nil {
		return cmp.Or(a.SnapshotSharing[of.Region], SharingUnblocked)
	}
	return SharingUnblocked
}

// MayUse reports whether an account may read a snapshot in a region, copy it, and create volumes from it.
func MayUse(r store.Reader, s *model.Snapshot, account, region string) bool {
	if s.OwnedBy(account, region) {
		return true
	}
	if s.Region != region || s.Bin.Holds() {
		return false
	}
	return slices.Contains(s.Users, account) || (s.Public && SharingBlocked(r, s.Owned) != SharingBlockedAll)
}
