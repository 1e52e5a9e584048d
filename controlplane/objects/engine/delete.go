package engine

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/versity/versitygw/backend"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (f *folder) DeleteObject(ctx context.Context, in *s3.DeleteObjectInput) (*s3.DeleteObjectOutput, error) {
	t, o, id := ticketOf(ctx), object{*in.Bucket, *in.Key}, ptr.Val(in.VersionId)
	if err := checkBucket(o.bucket); err != nil {
		return nil, err
	}
	holds := func(v *version) error {
		if !v.exists() {
			return nil
		}
		return backend.EvaluateObjectDeletePreconditions(v.etag, v.modified.Truncate(time.Second), v.size, backend.ObjectDeletePreconditions{
			IfMatch: in.IfMatch, IfMatchLastModTime: in.IfMatchLastModifiedTime, IfMatchSize: in.IfMatchSize,
		})
	}
	if id == "" && t.Versioning != "" && !o.isDirectory() {
		return f.addDeleteMarker(t, o, holds)
	}
	out := &s3.DeleteObjectOutput{VersionId: ptr.NonZero(id)}
	return out, f.keys.write(o, func() error {
		v, err := o.find(cmp.Or(id, objects.NullVersion))
		if v == nil {
			return err
		}
		if err := holds(v); err != nil {
			return err
		}
		out.DeleteMarker = ptr.NonZero(v.marker)
		return f.removeVersion(o, v)
	})
}

// addDeleteMarker does nothing for a key without versions, because a marker at "a" would block the keys below "a/".
func (f *folder) addDeleteMarker(t *objects.Ticket, o object, holds precondition) (*s3.DeleteObjectOutput, error) {
	if current, err := o.current(); current == nil && t.Restore == nil {
		return &s3.DeleteObjectOutput{}, err
	}
	_, staged := f.stage()
	defer os.Remove(staged)
	if err := errors.Join(os.WriteFile(staged, nil, 0o600), setAttribute(staged, attrDeleteMarker, "true")); err != nil {
		return nil, err
	}
	id, err := f.publish(t, staged, o, holds)
	return &s3.DeleteObjectOutput{DeleteMarker: new(true), VersionId: new(cmp.Or(id, objects.NullVersion))}, err
}

// removeVersion deletes a version for good. If it is the current one, one rename replaces it with the next older version.
func (f *folder) removeVersion(o object, v *version) error {
	if o.isDirectory() {
		if err := (attributes{}).DeleteAttribute(v.path, "", attrETag); err != nil {
			return err
		}
		return f.prune(o.bucket, filepath.Join(v.path, "any"))
	}
	if err := f.remove(o.archiveRoot(), o.archived(v.id)); err != nil || v.path != o.path() {
		return err
	}
	all, err := o.history()
	if err != nil {
		return err
	}
	if len(all) < 2 {
		return f.remove(o.bucket, v.path)
	}
	if err := os.Rename(all[1].path, v.path); err != nil {
		return err
	}
	return errors.Join(syncParents(o.bucket, v.path), f.prune(o.archiveRoot(), all[1].path))
}
