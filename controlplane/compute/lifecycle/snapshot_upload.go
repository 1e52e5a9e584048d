package lifecycle

import (
	"crypto/rand"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// OpenSnapshot stores s as a pending snapshot whose blocks the user will upload. If parent is not nil, s builds on that
// snapshot and inherits its encryption. The caller must have filled in s with its account and region, its size, the
// details that the user supplied, the timeout (Upload.Patience) and, without a parent, the encryption.
func OpenSnapshot(tx *store.Tx, parent *model.Snapshot, s model.Snapshot) (*model.Snapshot, error) {
	s.ID, s.Volume, s.Created, s.State, s.Begun = ids.New(ids.Snapshot), UnknownVolume, tx.Now(), model.SnapshotPending, true
	s.Upload.Written = tx.Now()
	if parent != nil {
		s.Parent, s.Line, s.Key, s.KMSKey, s.Repository = parent.ID, parent.Line, parent.Key, parent.KMSKey, parent.Repository
		if h := store.Hosts.Get(tx, repositoryHostFor(tx, parent)); h != nil && h.Up && h.Repository == parent.Repository {
			s.Host = h.ID
		}
	} else {
		s.Line = s.ID
		if s.KMSKey == "" {
			s.Key = make([]byte, 32)
			_, _ = rand.Read(s.Key)
		}
		for h := range store.Hosts.List(tx) {
			if h.Up && h.Repository != "" && h.Region == s.Region {
				s.Host, s.Repository = h.ID, h.Repository
				break
			}
		}
	}

	if s.Host == "" {
		return nil, fmt.Errorf("%w: no host that is up has a suitable repository", ErrNoRepository)
	}
	return &s, store.Snapshots.Put(tx, &s)
}

// CloseSnapshot ends the upload of a snapshot, and has a host complete it. blocks and checksum are the number and the
// checksum of the uploaded blocks, according to the user.
func CloseSnapshot(tx *store.Tx, s *model.Snapshot, blocks int64, checksum []byte) error {
	next := *s
	next.Host = SnapshotReaderHost(tx, s)
	next.Upload.Sent, next.Upload.Blocks, next.Upload.Checksum = true, blocks, checksum
	return store.Snapshots.Put(tx, &next)
}

// SnapshotReaderHost returns the ID of a host that is up and can access the repository in which a snapshot is stored.
// It prefers the snapshot's own host, and also falls back to it if no host is suitable.
func SnapshotReaderHost(r store.Reader, s *model.Snapshot) string { return repositoryHostFor(r, s) }

// UploadDue returns the time at which a snapshot's upload times out, or zero if the snapshot is not waiting for blocks.
func UploadDue(r store.Reader, id string) time.Time {
	if s := store.Snapshots.Get(r, id); s != nil && s.Open() {
		return s.Upload.Written.Add(s.Upload.Patience)
	}
	return time.Time{}
}

// AbandonUpload fails a snapshot whose upload has timed out.
func AbandonUpload(tx *store.Tx, id string, now time.Time) error {
	if due := UploadDue(tx, id); due.IsZero() || now.Before(due) {
		return nil
	}
	next := *store.Snapshots.Get(tx, id)
	next.State, next.Message = model.SnapshotError, "no blocks were received for "+next.Upload.Patience.String()
	return putSnapshot(tx, &next)
}
