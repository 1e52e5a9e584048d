package local

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
)

// revertDir, in a bucket's directory, holds the bucket's trees of plain files until the trees of all buckets are built.
const revertDir = "reverting"

// legacyUploadID is the length of the only upload IDs that an old engine accepts.
const legacyUploadID = 36

// Revert turns all buckets back into plain files, for the rollback of an upgrade. No server may use the store meanwhile. It
// changes nothing if an object has no form as a plain file, and it can be repeated after a crash. Only the objects that were
// written since the conversion are copied. It drops the unfinished uploads that began since then, and returns their number.
func (s *Store) Revert() (dropped int, err error) {
	ids, err := s.IDs("")
	var staged []*Bucket
	for _, id := range ids {
		b := s.Bucket(id)
		if begun, failed := exists(b.dir); !begun || err != nil { // its conversion has not begun
			err = errors.Join(err, failed)
			continue
		}
		r := reverter{Bucket: b}
		if failed := guard(r.stage); failed == nil {
			staged, dropped = append(staged, b), dropped+r.dropped
		} else if !errors.Is(failed, ErrNoBucket) {
			err = fmt.Errorf("bucket %s: %w", id, failed)
		}
		defer os.RemoveAll(b.path(revertDir))
	}
	if err != nil {
		return 0, err
	}

	s.cleaning.Wait()
	for _, b := range staged {
		if err := guard(b.switchToLegacy); err != nil {
			return 0, err
		}
	}
	if err := syncAll(s.dir); err != nil {
		return 0, err
	}
	s.removeDeleted()
	return dropped, objects.Location{Dir: s.dir}.UnmarkFormat()
}

func (b *Bucket) switchToLegacy() error {
	for _, tree := range []string{legacyVersions, legacyCurrent} {
		to := filepath.Join(b.store.dir, tree, b.id)
		must(os.RemoveAll(to)) // of an interrupted attempt
		must(os.MkdirAll(filepath.Dir(to), 0o700))
		must(os.Rename(b.path(revertDir, tree), to))
	}
	must(syncAll(b.store.dir))
	b.closeIndex()
	return os.Rename(b.dir, filepath.Join(filepath.Dir(b.dir), deletedPrefix+rand.Text()))
}

type reverter struct {
	*Bucket
	dropped int
}

func (r *reverter) stage() error {
	return r.View(func(tx *Tx) error {
		must(os.RemoveAll(r.path(revertDir)))
		for _, tree := range []string{legacyCurrent, legacyVersions} {
			must(os.MkdirAll(r.path(revertDir, tree), 0o700))
		}
		setJSONAttribute(r.path(revertDir, legacyCurrent), attrOwner, map[string]string{"Owner": objects.OwnerOf(r.id)})

		for e := range tx.Keys(Range{}) {
			if err := guard(func() error { return r.stageKey(tx, e.Name) }); err != nil {
				return fmt.Errorf("%q cannot become a plain file; delete it with all its versions, and try again: %w", e.Name, err)
			}
		}
		for e := range tx.UploadKeys(Range{}) {
			for u := range tx.Uploads(e.Name, "") {
				r.stageUpload(tx, u)
			}
		}
		return nil
	})
}

func (r *reverter) stageKey(tx *Tx, key string) error {
	history, path := slices.Collect(tx.History(key, math.MaxInt64)), r.path(revertDir, legacyCurrent, key)
	isFolder := strings.HasSuffix(key, "/") // an old engine keeps no versions of it
	switch {
	case !slices.ContainsFunc(history, (*Version).Exists):
		return nil
	case !objects.IsPath(key):
		return errors.New("the key is not a path")
	case slices.ContainsFunc(history, func(v *Version) bool { return v.Encryption != nil || (isFolder && v.Size > 0) }):
		return errors.New("it is encrypted, or is a folder with data")
	case isFolder && history[0].Exists():
		must(os.MkdirAll(path, 0o700))
		describeLegacy(path, history[0], nil)
		return nil
	case isFolder:
		return nil
	}

	for i, v := range history {
		if i > 0 {
			path = filepath.Join(legacyVersionDir(r.path(revertDir, legacyVersions), key), v.ID)
		}
		content := new(Content)
		if !v.Marker {
			content = tx.Content(v)
		}
		r.writeFile(path, content)
		describeLegacy(path, v, content.Parts)
		if v.ID != objects.NullVersion {
			setAttribute(path, attrVersion, v.ID)
		}
	}
	return nil
}

func (r *reverter) stageUpload(tx *Tx, u *Version) {
	if len(u.ID) != legacyUploadID {
		r.dropped++
		return
	}
	dir := r.path(revertDir, legacyCurrent, legacyTemporary, "multipart", legacyHash(u.Key), u.ID)
	must(os.MkdirAll(dir, 0o700))
	setAttribute(filepath.Dir(dir), attrKey, u.Key)
	for p := range tx.Parts(u, 0) {
		path := filepath.Join(dir, strconv.Itoa(p.Part.Number))
		r.writeFile(path, &Content{Blobs: []Blob{p.Blob}})
		describeLegacy(path, &Version{ETag: p.ETag, Millis: p.Millis, Checksum: p.Given}, nil)
		if u.Checksum.Algorithm == "" {
			setAttribute(path, attrPartDefault, p.Part.Checksum.Value)
		}
	}

	sum := u.Checksum
	u.Checksum = checksum.Sum{}
	describeLegacy(dir, u, nil)
	if sum.Algorithm != "" {
		setJSONAttribute(dir, attrChecksums, map[string]string{"Algorithm": string(sum.Algorithm), "Type": sum.Value})
	}
}

// writeFile links a converted file, and copies any other content.
func (r *reverter) writeFile(path string, c *Content) {
	must(os.MkdirAll(filepath.Dir(path), 0o700))
	if len(c.Blobs) == 1 && c.Blobs[0].Converted {
		must(os.Link(r.blobPath(c.Blobs[0].ID), path))
		return
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	must(err)
	d := &Data{Content: c, bucket: r.Bucket, inTransaction: true}
	_, err = io.Copy(f, d.Range(0, d.StoredSize()))
	d.open.close()
	must(errors.Join(err, f.Close()))
}

// describeLegacy is the reverse of readLegacy, apart from the version's ID.
func describeLegacy(path string, v *Version, parts []objects.Part) {
	if v.Marker {
		setAttribute(path, attrMarker, "true")
	}
	setAttribute(path, attrETag, v.ETag)
	setAttribute(path, "content-type", objects.DefaultContentType)
	for attr, name := range headerAttributes {
		setAttribute(path, attr, v.Header[name])
	}

	metadata, tags := map[string]string{}, map[string]string{}
	for name, value := range v.Header {
		if own, ok := strings.CutPrefix(name, objects.MetaPrefix); ok {
			metadata[strings.ToLower(own)] = value
		}
	}
	parsed, _ := url.ParseQuery(v.Tags) // the gateway has encoded them
	for name := range parsed {
		tags[name] = parsed.Get(name)
	}
	setJSONAttribute(path, attrMetadata, metadata)
	setJSONAttribute(path, attrTags, tags)
	if s := v.Checksum; s.Value != "" {
		setJSONAttribute(path, attrChecksums, map[string]string{"Algorithm": string(s.Algorithm), "Type": s.Type(), string(s.Algorithm): s.Value})
	}

	const maxRuns = 32 // more would not fit into ext4's attributes
	runs := legacyParts{Upload: v.Upload}
	for _, p := range parts {
		if last := len(runs.Runs) - 1; last >= 0 && runs.Runs[last][0] == p.Size {
			runs.Runs[last][1]++
		} else {
			runs.Runs = append(runs.Runs, [2]int64{p.Size, 1})
		}
	}
	if len(runs.Runs) > maxRuns {
		runs.Runs = [][2]int64{{v.Size, 1}}
	}
	if len(parts) > 0 {
		setJSONAttribute(path, attrParts, runs)
	}
	must(os.Chtimes(path, time.Time{}, v.Modified()))
}

// setAttribute does nothing for an empty value.
func setAttribute(path, name, value string) {
	if value == "" {
		return
	}
	if err := unix.Setxattr(path, "user."+name, []byte(value), 0); err != nil {
		must(&os.PathError{Op: "set the attribute " + name + " of", Path: path, Err: err})
	}
}

func setJSONAttribute(path, name string, value any) {
	text, err := json.Marshal(value)
	must(err)
	setAttribute(path, name, string(text))
}
