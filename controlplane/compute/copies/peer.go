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

// BucketItem says to what a bucket returns without its store.
func BucketItem(r store.Reader, b *model.Bucket) Item { return bucketItem(r, b, "") }

func bucketItem(r store.Reader, b *model.Bucket, lostHost string) Item {
	item := inBackup(Item{Kind: Bucket, ID: b.Name, Account: b.Account}, BucketBackup(r, b))
	return orOnPeer(r, item, model.PeerBucket, b.StableID(), lostHost)
}

// orOnPeer returns an item with its peer copy, unless its backup is newer.
func orOnPeer(r store.Reader, item Item, kind model.PeerCopyKind, subject, lostHost string) Item {
	if c, h := OnPeer(r, kind, subject); c != nil && h.ID != lostHost && c.Saved.After(item.Saved) {
		item.Saved, item.Peer, item.Backup = c.Saved, h.Name, ""
	}
	return item
}

// SameMachine reports whether a server and a host have the same name or address, and therefore fail together.
func SameMachine(s *model.Server, h *model.Host) bool {
	at, err := netip.ParseAddrPort(s.Address)
	return s.Name == h.Name || err == nil && at.Addr() == h.Underlay
}
