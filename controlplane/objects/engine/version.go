package engine

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/oklog/ulid/v2"
	"github.com/versity/versitygw/s3err"

	"github.com/micacloud/mica/controlplane/objects"
)

// object is a key in a bucket. Its paths are those of versitygw's layout.
type object struct{ bucket, key string }

func (o object) path() string { return filepath.Join(o.bucket, o.key) }

// isDirectory reports whether the object is stored as a directory. Such an object is empty and has no versions.
func (o object) isDirectory() bool { return strings.HasSuffix(o.key, "/") }

func (o object) hash() string {
	sum := sha256.Sum256([]byte(o.key))
	return hex.EncodeToString(sum[:])
}

func (o object) archiveRoot() string { return filepath.Join(versionsDir, o.bucket) }

// archived returns the path of a noncurrent version.
func (o object) archived(id string) string {
	h := o.hash()
	return filepath.Join(o.archiveRoot(), h[:2], h[2:4], h[4:6], h, id)
}

// version is a version of an object, or a delete marker. The versions of a key have strictly increasing times.
type version struct {
	path, id, etag string
	size           int64
	modified       time.Time
	marker         bool
}

// exists reports whether there is a version that can be read. v may be nil.
func (v *version) exists() bool { return v != nil && !v.marker }

// readVersion returns nil if the path has no object of the expected kind.
func readVersion(path string, directory bool) (*version, error) {
	info, err := os.Stat(path)
	if err != nil || info.IsDir() != directory {
		return nil, ignoreAbsent(err)
	}
	id, err1 := readAttribute(path, attrVersion)
	etag, err2 := readAttribute(path, attrETag)
	marker, err3 := readAttribute(path, attrDeleteMarker)
	if err := errors.Join(err1, err2, err3); err != nil || directory && etag == "" {
		return nil, ignoreAbsent(err)
	}
	v := &version{path: path, id: cmp.Or(id, objects.NullVersion), etag: etag, modified: info.ModTime().UTC(), marker: marker != ""}
	if !directory {
		v.size = info.Size()
	}
	return v, nil
}

func (o object) current() (*version, error) { return readVersion(o.path(), o.isDirectory()) }

// find returns a version, or nil. An empty id is the current version.
func (o object) find(id string) (*version, error) {
	if _, err := ulid.ParseStrict(id); err != nil && id != "" && id != objects.NullVersion {
		return nil, s3err.GetInvalidArgumentErr(s3err.InvalidArgVersionId, id)
	}
	v, err := o.current()
	if v == nil || id == "" || id == v.id {
		return v, err
	}
	return readVersion(o.archived(id), false)
}

// history returns all versions, the newest first. After a crash the archive can also have the current version's ID.
func (o object) history() ([]*version, error) {
	current, err := o.current()
	if current == nil {
		return nil, err
	}
	entries, err := os.ReadDir(o.archived(""))
	if ignoreAbsent(err) != nil {
		return nil, err
	}
	all := []*version{current}
	for _, e := range entries {
		v, err := readVersion(o.archived(e.Name()), false)
		if err != nil {
			return nil, err
		}
		if v != nil && v.id != current.id {
			all = append(all, v)
		}
	}
	slices.SortFunc(all[1:], func(a, b *version) int { return cmp.Or(b.modified.Compare(a.modified), strings.Compare(b.id, a.id)) })
	return all, nil
}
