package engine

import (
	"context"
	"encoding/json"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/gofiber/fiber/v3"
	"github.com/oklog/ulid/v2"
	"github.com/versity/versitygw/backend"
	"github.com/versity/versitygw/s3api/controllers"
	"github.com/versity/versitygw/s3response"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/base/ptr"
)

var skippedDirs = []string{objects.ReservedSegment}

// isReserved reports whether a prefix leads into the directory of uploads, whose parts versitygw would list.
func isReserved(prefix string) bool { return strings.HasPrefix(prefix, objects.ReservedSegment+"/") }

func (f *folder) ListObjects(ctx context.Context, in *s3.ListObjectsInput) (s3response.ListObjectsResult, error) {
	if isReserved(ptr.Val(in.Prefix)) {
		in.MaxKeys = new(int32(0))
	}
	out, err := f.Posix.ListObjects(ctx, in)
	out.CommonPrefixes = f.withoutDeleted(ctx, *in.Bucket, out.CommonPrefixes)
	return out, err
}

func (f *folder) ListObjectsV2(ctx context.Context, in *s3.ListObjectsV2Input) (s3response.ListObjectsV2Result, error) {
	if isReserved(ptr.Val(in.Prefix)) {
		in.MaxKeys = new(int32(0))
	}
	out, err := f.Posix.ListObjectsV2(ctx, in)
	out.CommonPrefixes = f.withoutDeleted(ctx, *in.Bucket, out.CommonPrefixes)
	out.KeyCount = new(int32(len(out.Contents) + len(out.CommonPrefixes)))
	return out, err
}

// withoutDeleted drops the prefixes that have only delete markers below them.
func (f *folder) withoutDeleted(ctx context.Context, bucket string, all []types.CommonPrefix) []types.CommonPrefix {
	if ticketOf(ctx).Versioning == "" {
		return all
	}
	return slices.DeleteFunc(all, func(p types.CommonPrefix) bool {
		below, err := backend.Walk(ctx, os.DirFS(bucket), *p.Prefix, "", "", 1, f.FileToObj(bucket, false), skippedDirs)
		return err == nil && len(below.Objects) == 0
	})
}

// walkKeys lists the keys that have a version or a delete marker.
func walkKeys(ctx context.Context, bucket, prefix, delimiter, after string, limit int32) (backend.WalkResults, error) {
	if err := checkBucket(bucket); err != nil || isReserved(prefix) {
		return backend.WalkResults{}, err
	}
	return backend.Walk(ctx, os.DirFS(bucket), prefix, delimiter, after, limit, func(key string, d fs.DirEntry) (s3response.Object, error) {
		if d.IsDir() && attribute(object{bucket, key}.path(), attrETag) == "" {
			return s3response.Object{}, backend.ErrSkipObj
		}
		return s3response.Object{Key: &key}, nil
	}, skippedDirs)
}

// ListObjectVersions replaces versitygw's, which repeats versions between pages, and omits all further keys if the version
// at which a page ended has been deleted.
func (f *folder) ListObjectVersions(ctx context.Context, in *s3.ListObjectVersionsInput) (s3response.ListVersionsResult, error) {
	page := versionPage{room: ptr.Val(in.MaxKeys), ListVersionsResult: s3response.ListVersionsResult{
		Name: in.Bucket, Prefix: in.Prefix, Delimiter: in.Delimiter, KeyMarker: in.KeyMarker, VersionIdMarker: in.VersionIdMarker,
		MaxKeys: in.MaxKeys, IsTruncated: new(false),
	}}
	prefix, after, afterVersion := ptr.Val(in.Prefix), ptr.Val(in.KeyMarker), ptr.Val(in.VersionIdMarker)
	found, err := walkKeys(ctx, *in.Bucket, prefix, ptr.Val(in.Delimiter), after, page.room+1)
	if err != nil || page.room == 0 {
		return page.ListVersionsResult, err
	}
	var names []string
	if afterVersion != "" && strings.HasPrefix(after, prefix) && objects.CheckKey(after) == nil {
		names = append(names, after)
	}
	isPrefix := map[string]bool{}
	for _, p := range found.CommonPrefixes {
		names, isPrefix[*p.Prefix] = append(names, *p.Prefix), true
	}
	for _, o := range found.Objects {
		names = append(names, *o.Key)
	}
	slices.Sort(names)
	for _, name := range names {
		if isPrefix[name] {
			page.addPrefix(name)
		} else if err := f.addHistory(&page, object{*in.Bucket, name}); err != nil {
			return page.ListVersionsResult, err
		}
		if *page.IsTruncated {
			return page.ListVersionsResult, nil
		}
	}
	page.IsTruncated, page.NextKeyMarker, page.NextVersionIdMarker = &found.Truncated, ptr.NonZero(found.NextMarker), nil
	return page.ListVersionsResult, nil
}

type versionPage struct {
	s3response.ListVersionsResult
	room int32
}

// take reports whether the page has room for an entry, and notes where the next page would begin.
func (p *versionPage) take(key, id string) bool {
	if *p.IsTruncated = p.room == 0; *p.IsTruncated {
		return false
	}
	p.room, p.NextKeyMarker, p.NextVersionIdMarker = p.room-1, &key, ptr.NonZero(id)
	return true
}

func (p *versionPage) addPrefix(prefix string) {
	if p.take(prefix, "") {
		p.CommonPrefixes = append(p.CommonPrefixes, types.CommonPrefix{Prefix: &prefix})
	}
}

func (f *folder) addHistory(p *versionPage, o object) error {
	defer f.keys.read(o)()
	all, err := o.history()
	if o.key == ptr.Val(p.KeyMarker) {
		all = olderThan(all, ptr.Val(p.VersionIdMarker))
	}
	for _, v := range all {
		if !p.take(o.key, v.id) {
			break
		}
		latest := new(v.path == o.path())
		if v.marker {
			p.DeleteMarkers = append(p.DeleteMarkers, types.DeleteMarkerEntry{Key: &o.key, VersionId: &v.id, IsLatest: latest, LastModified: &v.modified})
			continue
		}
		entry := s3response.ObjectVersion{
			Key: &o.key, VersionId: &v.id, IsLatest: latest, LastModified: &v.modified, ETag: &v.etag, Size: &v.size,
			StorageClass: types.ObjectVersionStorageClassStandard,
		}
		var sum s3response.Checksum
		if json.Unmarshal([]byte(attribute(v.path, attrChecksums)), &sum) == nil {
			entry.ChecksumAlgorithm, entry.ChecksumType = []types.ChecksumAlgorithm{sum.Algorithm}, sum.Type
		}
		p.Versions = append(p.Versions, entry)
	}
	return err
}

// olderThan returns the versions after id. If that version has been deleted, its ID still tells its time.
func olderThan(all []*version, id string) []*version {
	if at := slices.IndexFunc(all, func(v *version) bool { return v.id == id }); at >= 0 {
		return all[at+1:]
	}
	parsed, err := ulid.ParseStrict(id)
	return slices.DeleteFunc(all, func(v *version) bool { return err == nil && v.modified.After(parsed.Timestamp()) })
}

// withMilliseconds keeps the fractions of seconds in a list of versions. Only the times tell clients the order of
// versions and delete markers.
func withMilliseconds(list controllers.Controller) controllers.Controller {
	type version s3response.ObjectVersion // without its MarshalXML
	return func(c fiber.Ctx) (*controllers.Response, error) {
		resp, err := list(c)
		if page, ok := resp.Data.(s3response.ListVersionsResult); ok {
			precise := struct {
				s3response.ListVersionsResult
				Versions []version `xml:"Version"`
			}{ListVersionsResult: page}
			for _, v := range page.Versions {
				precise.Versions = append(precise.Versions, version(v))
			}
			resp.Data = precise
		}
		return resp, err
	}
}
