package copies

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// isInAny reports whether one of some repositories has a snapshot or its peer copy.
func isInAny(s *model.Snapshot, repositories map[string]bool) bool {
	return s.Damage != model.DamageNotCopied && (repositories[s.Repository] || repositories[s.PeerCopy])
}

// Holder returns a host that has a peer copy, or nil. It prefers a host that is up.
func Holder(r store.Reader, c *model.PeerCopy) (found *model.Host) {
	for h := range store.Hosts.List(r) {
		if (h.PeerCopies == c.Repository || repositoryOf(h) == c.Repository) && (found == nil || !found.Up) {
			found = h
		}
	}
	return found
}

// OnPeer returns the newest complete peer copy of something, and its host. Both are nil if there is none.
func OnPeer(r store.Reader, kind model.PeerCopyKind, subject string) (newest *model.PeerCopy, on *model.Host) {
	for c := range store.PeerCopiesOf.All(r, kind.Key(subject)) {
		if h := Holder(r, c); h != nil && c.Saved.After(ptr.Val(newest).Saved) {
			newest, on = c, h
		}
	}
	return newest, on
}

// BucketItem returns a bucket's item, with the copy that it would be restored from if its store were lost.
func BucketItem(r store.Reader, b *model.Bucket) Item { return bucketItem(r, b, Machine{}) }

// ReachableBucketItem is like BucketItem, but counts neither the copies on a machine nor a peer copy on a host that is down.
func ReachableBucketItem(r store.Reader, b *model.Bucket, lost Machine) Item {
	if _, peer := OnPeer(r, model.PeerBucket, b.StableID()); peer == nil || peer.Up {
		return bucketItem(r, b, lost)
	}

	item := Item{Kind: Bucket, ID: b.Name, Account: b.Account}
	if backup := BucketBackup(r, b); backup != nil && backupsCount(r, lost, true) {
		item.Backup, item.Saved = backup.ID, backup.Begun
	}
	return item
}

func bucketItem(r store.Reader, b *model.Bucket, lost Machine) Item {
	item := Item{Kind: Bucket, ID: b.Name, Account: b.Account}
	return withNewest(r, item, BucketBackup(r, b), model.PeerBucket, b.StableID(), lost)
}

// withNewest returns an item with its backup or its peer copy, whichever is newer and survives a machine. The backup may be nil.
func withNewest(r store.Reader, item Item, backup *model.Backup, kind model.PeerCopyKind, subject string, lost Machine) Item {
	c, h := OnPeer(r, kind, subject)
	onPeer := c != nil && h.ID != lost.Host

	if backup != nil && backupsCount(r, lost, onPeer) {
		item.Backup, item.Saved = backup.ID, backup.Begun
	}
	if onPeer && c.Saved.After(item.Saved) {
		item.Saved, item.Peer, item.Backup = c.Saved, h.Name, ""
	}
	return item
}

// SameMachine reports whether a server and a host have the same name or address, and therefore fail together.
func SameMachine(s *model.Server, h *model.Host) bool {
	at, err := netip.ParseAddrPort(s.Address)
	return s.Name == h.Name || (err == nil && at.Addr() == h.Underlay)
}
