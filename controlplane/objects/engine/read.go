package engine

import (
	"context"
	"os"
	"path/filepath"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/valyala/fasthttp"
	"github.com/versity/versitygw/s3err"
	"github.com/versity/versitygw/s3response"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/base/ptr"
)

// shownVersion returns the version ID for the response to a read. A bucket that never had versioning shows none.
func shownVersion(ctx context.Context, id *string) *string {
	if ticketOf(ctx).Versioning == "" {
		return nil
	}
	if ptr.Val(id) == "" {
		return new(objects.NullVersion)
	}
	return id
}

func (f *folder) GetObject(ctx context.Context, in *s3.GetObjectInput) (*s3.GetObjectOutput, error) {
	defer f.keys.read(object{*in.Bucket, *in.Key})()
	out, err := f.Posix.GetObject(ctx, in)
	if err == nil {
		out.VersionId = shownVersion(ctx, out.VersionId)
		offerFile(ctx, in, out)
	}
	return out, err
}

// offerFile sets objects.HeaderFile. Taking the offer costs the server a connection, so small bodies have none.
func offerFile(ctx context.Context, in *s3.GetObjectInput, out *s3.GetObjectOutput) {
	if ptr.Val(out.ContentLength) < 4<<20 {
		return
	}
	if v, _ := (object{*in.Bucket, *in.Key}).find(ptr.Val(in.VersionId)); v != nil && v.etag == ptr.Val(out.ETag) {
		if info, err := os.Stat(v.path); err == nil && info.ModTime().Equal(ptr.Val(out.LastModified)) {
			ctx.(*fasthttp.RequestCtx).Response.Header.Set(objects.HeaderFile, objects.DescribeFile(filepath.Join(currentDir, v.path), info))
		}
	}
}

func (f *folder) HeadObject(ctx context.Context, in *s3.HeadObjectInput) (*s3.HeadObjectOutput, error) {
	defer f.keys.read(object{*in.Bucket, *in.Key})()
	out, err := f.Posix.HeadObject(ctx, in)
	if err == nil {
		out.VersionId = shownVersion(ctx, out.VersionId)
	}
	return out, err
}

func (f *folder) GetObjectAttributes(ctx context.Context, in *s3.GetObjectAttributesInput) (s3response.GetObjectAttributesResponse, error) {
	defer f.keys.read(object{*in.Bucket, *in.Key})()
	return f.Posix.GetObjectAttributes(ctx, in)
}

// findForTags returns a version's path and the ID under which versitygw finds its tags. versitygw misses a current null
// version, and takes any directory for an object.
func (o object) findForTags(id string) (path, engineID string, err error) {
	switch v, err := o.find(id); {
	case err != nil:
		return "", "", err
	case v == nil && id != "":
		return "", "", s3err.GetNoSuchVersionErr(o.key, id)
	case v == nil:
		return "", "", s3err.GetAPIError(s3err.ErrNoSuchKey)
	case v.path == o.path():
		return v.path, "", nil
	default:
		return v.path, id, nil
	}
}

func (f *folder) GetObjectTagging(ctx context.Context, bucket, key, id string) (map[string]string, error) {
	o := object{bucket, key}
	defer f.keys.read(o)()
	path, id, err := o.findForTags(id)
	if err != nil {
		return nil, err
	}
	if tags, err := readAttribute(path, "X-Amz-Tagging"); tags == "" && attribute(path, attrDeleteMarker) == "" {
		return map[string]string{}, err
	}
	return f.Posix.GetObjectTagging(ctx, bucket, key, id)
}

func (f *folder) PutObjectTagging(ctx context.Context, bucket, key, id string, tags map[string]string) error {
	o := object{bucket, key}
	return f.keys.write(o, func() error {
		path, id, err := o.findForTags(id)
		if err != nil {
			return err
		}
		if err := f.Posix.PutObjectTagging(ctx, bucket, key, id, tags); err != nil {
			return err
		}
		return syncPath(path)
	})
}

func (f *folder) DeleteObjectTagging(ctx context.Context, bucket, key, id string) error {
	return f.PutObjectTagging(ctx, bucket, key, id, nil)
}
