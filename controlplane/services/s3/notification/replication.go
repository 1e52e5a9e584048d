package notification

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// maxPendingBytes limits an account's pending replicas. It has room for about 50,000 with short keys.
const maxPendingBytes = 16 << 20

func isTagging(c objects.Change) bool { return strings.HasPrefix(c.Event, "ObjectTagging:") }

// isEdit reports whether a change leaves a version's data as it is.
func isEdit(c objects.Change) bool { return isTagging(c) || c.Event == objects.EventLock }

// destinations returns the buckets that may need a change. Filters for tags are applied later, when the version is read.
func destinations(b *model.Bucket, c objects.Change) (names []string) {
	marker := c.Event == objects.EventDeleteMarker
	if c.Replica || c.Version == "" || c.Version == objects.NullVersion || (!marker && !isEdit(c) && !strings.HasPrefix(c.Event, "ObjectCreated:")) {
		return nil
	}
	for _, r := range b.Replication.Rules {
		if r.Enabled && strings.HasPrefix(c.Key, r.Prefix) && (r.DeleteMarkers || !marker) && !slices.Contains(names, r.Destination) {
			names = append(names, r.Destination)
		}
	}
	return names
}

// addReplicas stores a change's pending replicas. If there is no room, it notes that in the bucket, for mica doctor.
func addReplicas(tx *store.Tx, b *model.Bucket, c objects.Change) error {
	names := destinations(b, c)
	if len(names) > 0 && store.PendingReplicas.Bytes(tx, b.Account) >= maxPendingBytes {
		if !b.Replication.Missed.IsZero() {
			return nil
		}
		next := *b
		next.Replication.Missed = tx.Now()
		return store.Buckets.Put(tx, &next)
	}

	for _, name := range names {
		err := store.PendingReplicas.Put(tx, &model.PendingReplica{
			ID: ids.UUID(), Owned: b.Owned, Bucket: b.Name, StableID: c.StableID, Destination: name,
			Key: c.Key, Version: c.Version, TagsOnly: isEdit(c), Next: tx.Now(),
		})
		if err != nil {
			return err
		}
	}
	return nil
}
