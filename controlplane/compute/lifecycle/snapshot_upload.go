package lifecycle

import (
	"crypto/rand"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// OpenSnapshot begins a snapshot whose blocks its user sends. The caller has filled in whose it is, its size, what its
// user says of it, how patient it is, and how it is encrypted unless there is a parent.
func OpenSnapshot(tx *store.Tx, parent *model.Snapshot, s model.Snapshot) (*model.Snapshot, error) {
	s.ID, s.Volume, s.Created, s.State, s.Begun = ids.New(ids.Snapshot), UnknownVolume, tx.Now(), model.SnapshotPending, true
	s.Upload.Written = tx.Now()
	if parent != nil {
		s.Parent, s.Line, s.Key, s.KMSKey, s.Repository = parent.ID, parent.Line, parent.Key, parent.KMSKey, parent.Repository
		if h := store.Hosts.Get(tx, collector(tx, parent)); h != nil && h.Up && h.Repository == parent.Repository {
			s.Host = h.ID
		}
	} else {
		if s.Line = s.ID; s.KMSKey == "" {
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

// CloseSnapshot has a host make a snapshot of the blocks that were sent.
func CloseSnapshot(tx *store.Tx, s *model.Snapshot, blocks int64, checksum []byte) error {
	next := *s
	next.Host = Reader(tx, s)
	next.Upload.Sent, next.Upload.Blocks, next.Upload.Checksum = true, blocks, checksum
	return store.Snapshots.Put(tx, &next)
}

// Reader is a host that is up and reaches a snapshot's repository, its own before others; if there is none, it is its own.
func Reader(r store.Reader, s *model.Snapshot) string { return collector(r, s) }

// UploadDue returns when a snapshot that waits for blocks is given up; zero: it does not wait.
func UploadDue(r store.Reader, id string) time.Time {
	if s := store.Snapshots.Get(r, id); s != nil && s.Open() {
		return s.Upload.Written.Add(s.Upload.Patience)
	}
	return time.Time{}
}

// AbandonUpload ends a snapshot for which no blocks come any more.
func AbandonUpload(tx *store.Tx, id string, now time.Time) error {
	if due := UploadDue(tx, id); due.IsZero() || now.Before(due) {
		return nil
	}
	next := *store.Snapshots.Get(tx, id)
	next.State, next.Message = model.SnapshotError, "no blocks were received for "+next.Upload.Patience.String()
	return putSnapshot(tx, &next)
}
