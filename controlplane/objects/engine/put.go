package engine

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"strings"

	"github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/gofiber/fiber/v3"
	"github.com/valyala/fasthttp"
	"github.com/versity/versitygw/s3err"
	"github.com/versity/versitygw/s3response"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (f *folder) PutObject(ctx context.Context, in s3response.PutObjectInput) (out s3response.PutObjectOutput, err error) {
	o, holds, size := object{*in.Bucket, *in.Key}, ifMatches(in.IfMatch, in.IfNoneMatch), ptr.Val(in.ContentLength)
	if err := f.checkWrite(o, size, holds); err != nil {
		return out, err
	}
	if o.isDirectory() {
		return f.putDirectory(ctx, in)
	}
	key, staged := f.stage()
	defer os.Remove(staged)
	in.Bucket, in.Key, in.IfMatch, in.IfNoneMatch = &f.staging, &key, nil, nil
	if out, err = f.Posix.PutObject(ctx, in); err != nil {
		return out, err
	}
	if ptr.Val(out.Size) != size {
		return s3response.PutObjectOutput{}, errIncomplete
	}
	if out.VersionID, err = f.publish(ticketOf(ctx), staged, o, holds); err != nil {
		return s3response.PutObjectOutput{}, err
	}
	return out, nil
}

func (f *folder) putDirectory(ctx context.Context, in s3response.PutObjectInput) (s3response.PutObjectOutput, error) {
	f.dirs.RLock()
	out, err := f.Posix.PutObject(ctx, in)
	f.dirs.RUnlock()
	if err != nil {
		return out, err
	}
	path := object{*in.Bucket, *in.Key}.path()
	return out, errors.Join(ignoreAbsent(syncPath(path)), syncParents(*in.Bucket, path))
}

func (f *folder) CopyObject(ctx context.Context, in s3response.CopyObjectInput) (out s3response.CopyObjectOutput, err error) {
	t, o, holds := ticketOf(ctx), object{*in.Bucket, *in.Key}, ifMatches(writeConditions(ctx))
	source, err := f.pin(t.Source)
	if err != nil {
		return out, err
	}
	defer os.Remove(source.path)
	if *t.Source == (objects.Source{BucketID: o.bucket, Key: o.key}) && in.MetadataDirective != types.MetadataDirectiveReplace {
		return out, s3err.GetAPIError(s3err.ErrInvalidCopyDest)
	}
	if err := f.checkWrite(o, source.size, holds); err != nil {
		return out, err
	}
	if o.isDirectory() {
		put, err := f.putDirectory(ctx, s3response.PutObjectInput{
			Bucket: in.Bucket, Key: in.Key, ContentLength: &source.size, Metadata: in.Metadata, Body: io.MultiReader(),
		})
		return s3response.CopyObjectOutput{CopyObjectResult: &s3response.CopyObjectResult{ETag: &put.ETag, LastModified: &source.modified}}, err
	}
	key, staged := f.stage()
	defer os.Remove(staged)
	in.Bucket, in.Key, in.CopySource = &f.staging, &key, &source.path
	if out, err = f.Posix.CopyObject(ctx, in); err != nil {
		return out, err
	}
	id, err := f.publish(t, staged, o, holds)
	out.VersionId, out.CopySourceVersionId = &id, new(source.shownID())
	return out, err
}

// writeConditions returns If-Match and If-None-Match, which versitygw ignores in a copy.
func writeConditions(ctx context.Context) (ifMatch, ifNoneMatch *string) {
	get := func(name string) *string {
		return ptr.NonZero(strings.Trim(string(ctx.(*fasthttp.RequestCtx).Request.Header.Peek(name)), `"`))
	}
	return get(fiber.HeaderIfMatch), get(fiber.HeaderIfNoneMatch)
}

// shownID returns the version's ID as the responses to writes have it.
func (v *version) shownID() string {
	if v.id == objects.NullVersion {
		return ""
	}
	return v.id
}

// pin links the source of a copy into the staging bucket, where no other request can replace it. The caller must remove
// the result's path.
func (f *folder) pin(s *objects.Source) (*version, error) {
	o := object{s.BucketID, s.Key}
	defer f.keys.read(o)()
	v, err := o.find(s.Version)
	switch {
	case err != nil:
		return nil, err
	case s.Version == "" && !v.exists():
		return nil, s3err.GetAPIError(s3err.ErrNoSuchKey)
	case v == nil:
		return nil, s3err.GetNoSuchVersionErr(s.Key, s.Version)
	case v.marker:
		return nil, refusal(http.StatusBadRequest, "InvalidRequest", "The source of a copy must not be a delete marker.")
	}
	from := v.path
	_, v.path = f.stage()
	if o.isDirectory() {
		return v, errors.Join(os.WriteFile(v.path, nil, 0o600), copyAttributes(from, v.path))
	}
	return v, os.Link(from, v.path)
}
