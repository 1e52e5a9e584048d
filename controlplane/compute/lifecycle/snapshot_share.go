package lifecycle

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The values of the EC2 setting "block public access for snapshots", with which an account keeps its snapshots private.
const (
	SharingUnblocked  = "unblocked"         // any account may use the account's public snapshots
	SharingBlockedAll = "block-all-sharing" // even snapshots that are marked public are treated as private
)

// SnapshotSharingState returns the value of "block public access for snapshots" for an account in a region.
func SnapshotSharingState(r store.Reader, of model.Owned) string {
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
	return slices.Contains(s.Users, account) || (s.Public && SnapshotSharingState(r, s.Owned) != SharingBlockedAll)
}
