package engine

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strconv"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/versity/versitygw/backend"
	"github.com/versity/versitygw/backend/posix"
	"github.com/versity/versitygw/s3err"
	"github.com/versity/versitygw/s3response"

	"github.com/micacloud/mica/internal/base/ptr"
)

// uploadIDForm must be checked before an ID reaches versitygw, which uses it as a path.
var uploadIDForm = regexp.MustCompile(`^[0-9a-f-]{36}$`)

func (o object) uploadDir(id string) string {
	return filepath.Join(o.bucket, posix.MetaTmpMultipartDir, o.hash(), id)
}

// findUpload returns the directory of an upload.
func (o object) findUpload(id *string) (string, error) {
	if uploadIDForm.MatchString(ptr.Val(id)) {
		if _, err := os.Stat(o.uploadDir(*id)); !isAbsent(err) {
			return o.uploadDir(*id), err
		}
	}
	return "", s3err.GetNoSuchUploadErr(ptr.Val(id))
}

func (f *folder) CreateMultipartUpload(ctx context.Context, in s3response.CreateMultipartUploadInput) (
	out s3response.InitiateMultipartUploadResult, err error,
) {
	o := object{*in.Bucket, *in.Key}
	if err := f.checkWrite(o, 0, ifMatches(nil, nil)); err != nil {
		return out, err
	}
	f.dirs.RLock()
	out, err = f.Posix.CreateMultipartUpload(ctx, in)
	f.dirs.RUnlock()
	if err != nil {
		return out, err
	}
	dir := o.uploadDir(out.UploadId)
	return out, errors.Join(syncPath(dir), syncParents(o.bucket, dir))
}

func (f *folder) UploadPart(ctx context.Context, in *s3.UploadPartInput) (*s3.UploadPartOutput, error) {
	dir, err := object{*in.Bucket, *in.Key}.findUpload(in.UploadId)
	if err := errors.Join(err, checkSpace(ptr.Val(in.ContentLength))); err != nil {
		return nil, err
	}
	out, err := f.Posix.UploadPartWithPostFunc(ctx, in, func(*os.File) error {
		_, err := object{*in.Bucket, *in.Key}.findUpload(in.UploadId) // versitygw would recreate an upload that was aborted meanwhile
		return err
	})
	if err != nil {
		return nil, err
	}
	return out, syncPart(dir, in.PartNumber)
}

func (f *folder) UploadPartCopy(ctx context.Context, in *s3.UploadPartCopyInput) (out s3response.CopyPartResult, err error) {
	dir, err := object{*in.Bucket, *in.Key}.findUpload(in.UploadId)
	if err != nil {
		return out, err
	}
	source, err := f.pin(ticketOf(ctx).Source)
	if err != nil {
		return out, err
	}
	defer os.Remove(source.path)
	_, size, err := backend.ParseCopySourceRange(source.size, ptr.Val(in.CopySourceRange))
	if err := errors.Join(err, checkSpace(size)); err != nil {
		return out, err
	}
	in.CopySource = &source.path
	if out, err = f.Posix.UploadPartCopy(ctx, in); err != nil {
		return out, err
	}
	out.CopySourceVersionId = source.shownID()
	return out, syncPart(dir, in.PartNumber)
}

func syncPart(dir string, number *int32) error {
	return errors.Join(syncPath(filepath.Join(dir, strconv.Itoa(int(*number)))), syncPath(dir))
}

func (f *folder) ListParts(ctx context.Context, in *s3.ListPartsInput) (s3response.ListPartsResult, error) {
	if _, err := (object{*in.Bucket, *in.Key}).findUpload(in.UploadId); err != nil {
		return s3response.ListPartsResult{}, err
	}
	return f.Posix.ListParts(ctx, in)
}

func (f *folder) AbortMultipartUpload(ctx context.Context, in *s3.AbortMultipartUploadInput) error {
	o := object{*in.Bucket, *in.Key}
	defer f.uploads.lock(o.uploadDir(ptr.Val(in.UploadId)))()
	dir, err := o.findUpload(in.UploadId)
	if err != nil {
		return err
	}
	if err := f.Posix.AbortMultipartUpload(ctx, in); err != nil {
		return err
	}
	return f.prune(o.bucket, filepath.Dir(dir))
}

// CompleteMultipartUpload lets versitygw complete a linked copy of the upload in the staging bucket. The upload itself
// stays untouched until the object is published, so the client can try again after any failure.
func (f *folder) CompleteMultipartUpload(ctx context.Context, in *s3.CompleteMultipartUploadInput) (
	out s3response.CompleteMultipartUploadResult, id string, err error,
) {
	o, holds := object{*in.Bucket, *in.Key}, ifMatches(in.IfMatch, in.IfNoneMatch)
	defer f.uploads.lock(o.uploadDir(ptr.Val(in.UploadId)))()
	dir, err := o.findUpload(in.UploadId)
	if v := f.completedAs(o, ptr.Val(in.UploadId)); v != nil {
		return s3response.CompleteMultipartUploadResult{Bucket: in.Bucket, Key: in.Key, ETag: &v.etag}, v.shownID(), f.removeUpload(o, dir)
	}
	if err != nil {
		return out, "", err
	}
	key, staged := f.stage()
	linked := object{f.staging, key}.uploadDir(*in.UploadId)
	defer os.Remove(staged)
	defer os.RemoveAll(filepath.Dir(linked))
	size, err := linkUpload(dir, linked)
	if err := errors.Join(err, f.checkWrite(o, size, holds)); err != nil {
		return out, "", err
	}
	inner := *in
	inner.Bucket, inner.Key, inner.IfMatch, inner.IfNoneMatch = &f.staging, &key, nil, nil
	if out, _, err = f.Posix.CompleteMultipartUpload(ctx, &inner); err != nil {
		return out, "", err
	}
	out.Bucket, out.Key = in.Bucket, in.Key
	if id, err = f.publish(ticketOf(ctx), staged, o, holds); err != nil {
		return out, "", err
	}
	return out, id, f.removeUpload(o, dir)
}

// completedAs returns the current version if it is the result of an upload.
func (f *folder) completedAs(o object, upload string) *version {
	defer f.keys.read(o)()
	var parts partRuns
	if json.Unmarshal([]byte(attribute(o.path(), attrPartRuns)), &parts) != nil || parts.Upload != upload {
		return nil
	}
	v, _ := o.current() // the caller then reports that the upload does not exist
	return v
}

func (f *folder) removeUpload(o object, dir string) error {
	if dir == "" {
		return nil
	}
	return errors.Join(os.RemoveAll(dir), f.prune(o.bucket, dir))
}

// linkUpload returns the size of all parts.
func linkUpload(from, to string) (size int64, err error) {
	parts, err := os.ReadDir(from)
	if err := errors.Join(err, os.MkdirAll(to, 0o700)); err != nil {
		return 0, err
	}
	for _, part := range parts {
		info, err := part.Info()
		if err == nil {
			size += info.Size()
			err = os.Link(filepath.Join(from, part.Name()), filepath.Join(to, part.Name()))
		}
		if ignoreAbsent(err) != nil {
			return 0, err
		}
	}
	return size, copyAttributes(from, to)
}
