package backup

import (
	"context"
	"errors"
	"strings"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/backupkey"
)

// neededArchives returns the manifests of all backups and of a running restore, by folder.
func neededArchives(r store.Reader) map[string][]string {
	out := map[string][]string{}
	add := func(all map[string]model.BackupBucket) {
		for _, a := range all {
			if a.Manifest != "" {
				out[a.Folder] = append(out[a.Folder], a.Manifest)
			}
		}
	}
	add(Plan(r).Restore.BucketsLeft)
	for j := range store.BucketJobs.List(r) {
		if j.Restores() || j.Fills() {
			add(map[string]model.BackupBucket{j.Bucket: j.Archive})
		}
	}
	for b := range store.Backups.List(r) {
		add(b.Buckets)
	}
	return out
}

// pruneBuckets deletes this cloud's blobs that no archive needs.
func (s *Service) pruneBuckets(ctx context.Context, in repository, key backupkey.Key) error {
	folders, err := in.folder(key, "").List(ctx)
	if errors.Is(err, errOldAgents) { // backups report that, if there are buckets
		return nil
	}
	for name := range folders {
		if err == nil && strings.HasPrefix(name, key.BucketPrefix()) {
			err = s.pruneFolder(ctx, in.folder(key, name))
		}
	}
	return err
}

// pruneFolder lists the blobs before it reads the cluster's current state. A deposed leader thus cannot delete blobs that
// its successor is writing.
func (s *Service) pruneFolder(ctx context.Context, f *bucketFolder) error {
	unused, err := f.List(ctx)
	if err != nil {
		return err
	}
	v, err := s.DB.Read(ctx)
	if err != nil || open(v) != nil {
		return err
	}
	for _, name := range neededArchives(v)[f.name] {
		m, err := archive.Open(ctx, f, name)
		if archive.IsDamage(err) { // any blob may belong to it, and the operator may put the file back
			return nil
		} else if err != nil {
			return err
		}
		for _, blob := range append(m.Blobs(), name) {
			delete(unused, blob)
		}
	}
	return f.deleteBlobs(ctx, unused)
}
