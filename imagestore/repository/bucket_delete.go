package repository

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"
	"golang.org/x/sync/errgroup"
)

// deleteBatch is the most keys that S3 takes in one DeleteObjects request.
const deleteBatch = 1000

// objectVersion names an object by its full key. Without an id it is the current version.
type objectVersion struct{ key, id string }

// Delete removes an object.
func (b *Bucket) Delete(ctx context.Context, name string) error {
	if err := b.deleteOne(ctx, objectVersion{key: b.prefix + name}); err != nil {
		return err
	}
	return b.purge(ctx, b.prefix+name)
}

// deleteOne deletes an object or one of its versions. A missing object is not an error.
func (b *Bucket) deleteOne(ctx context.Context, o objectVersion) error {
	err := b.retry(ctx, func(ctx context.Context) error {
		return b.client.RemoveObject(ctx, b.bucket, o.key, minio.RemoveObjectOptions{VersionID: o.id})
	})
	if errors.Is(err, ErrNotFound) || s3Error(err).Code == minio.NoSuchVersion {
		return nil
	}
	return err
}

// deleteMany deletes up to deleteBatch objects, whose names are relative to the bucket's prefix.
func (b *Bucket) deleteMany(ctx context.Context, names []string) error {
	objects := make([]objectVersion, len(names))
	for i, name := range names {
		objects[i].key = b.prefix + name
	}
	return b.deleteVersions(ctx, objects)
}

// deleteVersions deletes up to deleteBatch objects with one DeleteObjects request. Each object whose deletion the
// server does not confirm is then deleted with its own request. That covers servers without DeleteObjects, failures of
// single keys, and outages.
func (b *Bucket) deleteVersions(ctx context.Context, objects []objectVersion) error {
	left := map[objectVersion]bool{}
	for _, o := range objects {
		left[o] = true
	}

	// Make only three attempts. A server without DeleteObjects may close the connection instead of returning an error,
	// which looks like an outage and would be retried for a long time.
	attempts := 0
	err := b.retry(ctx, func(ctx context.Context) error {
		err := b.requestDeletes(ctx, left)
		attempts++
		if attempts < 3 && err != nil && b.temporary(err) {
			return err
		}
		return nil
	})
	if ctx.Err() != nil {
		return b.interruptedError(ctx, err)
	}

	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(bucketRequests / parallelDeleteBatches)
	for o := range left {
		g.Go(func() error { return b.deleteOne(ctx, o) })
	}
	return g.Wait()
}

// requestDeletes sends one DeleteObjects request, and takes the objects that were deleted out of left.
func (b *Bucket) requestDeletes(ctx context.Context, left map[objectVersion]bool) error {
	var request []minio.ObjectInfo
	for o := range maps.Keys(left) {
		request = append(request, minio.ObjectInfo{Key: o.key, VersionID: o.id})
	}
	results, err := b.client.RemoveObjectsWithIter(ctx, b.bucket, slices.Values(request), minio.RemoveObjectsOptions{})
	if err != nil {
		return err
	}

	for r := range results {
		if r.Err != nil {
			err = r.Err
			continue
		}
		if r.DeleteMarker {
			b.transport.versioned.Store(true)
		}
		delete(left, objectVersion{r.ObjectName, r.ObjectVersionID})
	}
	return err
}

// tidy frees the space of a folder's deleted objects, if the bucket keeps old versions.
func (b *Bucket) tidy(ctx context.Context, folder string) error {
	return b.purge(ctx, b.prefix+folder+"/")
}

// purge frees the space of deleted objects in a versioned bucket, where a delete only hides an object behind a delete
// marker. The target is a key, or a prefix that ends in a slash.
//
// It is not an error if the store's policy or an object lock keeps the versions. The markers are deleted only after all
// old versions, because an old version would become current again without its marker.
func (b *Bucket) purge(ctx context.Context, target string) error {
	if !b.deleteOldVersions || !b.transport.versioned.Load() {
		return nil
	}
	err := b.purgeMatching(ctx, target, func(o minio.ObjectInfo) bool { return !o.IsDeleteMarker && !o.IsLatest })
	if err == nil {
		err = b.purgeMatching(ctx, target, func(o minio.ObjectInfo) bool { return o.IsDeleteMarker })
	}
	if errors.Is(err, ErrAbsent) || ctx.Err() != nil {
		return err
	}
	return nil
}

// errVersionsRemain stops a purge that makes no progress, because deleted versions are listed again.
var errVersionsRemain = errors.New("the object store still lists deleted versions")

// purgeMatching deletes the versions for which match is true. target is a key, or a prefix that ends in a slash.
func (b *Bucket) purgeMatching(ctx context.Context, target string, match func(minio.ObjectInfo) bool) error {
	var after string
	var first objectVersion
	for {
		var batch []objectVersion
		err := b.retry(ctx, func(ctx context.Context) (err error) {
			batch, err = b.listVersions(ctx, target, after, match)
			return err
		})
		switch {
		case err != nil || len(batch) == 0:
			return err
		case batch[0] == first:
			return errVersionsRemain
		}
		if err := b.deleteVersions(ctx, batch); err != nil || len(batch) < deleteBatch {
			return err
		}

		// The batch's last key may have more versions, so start the next listing after the key before it.
		first = batch[0]
		for _, o := range batch {
			if o.key != batch[len(batch)-1].key {
				after = o.key
			}
		}
	}
}

// listVersions returns up to deleteBatch versions of the key or prefix target for which match is true. It skips the
// keys up to and including after.
func (b *Bucket) listVersions(ctx context.Context, target, after string, match func(minio.ObjectInfo) bool) ([]objectVersion, error) {
	var found []objectVersion
	options := minio.ListObjectsOptions{Prefix: target, StartAfter: after, Recursive: true, WithVersions: true}
	for o := range b.client.ListObjectsIter(ctx, b.bucket, options) {
		if o.Err != nil {
			return nil, o.Err
		}
		if o.VersionID == "" || !match(o) || (o.Key != target && !strings.HasSuffix(target, "/")) {
			continue
		}
		if found = append(found, objectVersion{o.Key, o.VersionID}); len(found) == deleteBatch {
			break
		}
	}
	return found, ctx.Err() // the client ends a canceled listing without an error
}
