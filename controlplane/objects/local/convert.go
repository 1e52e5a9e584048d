package local

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	bolt "go.etcd.io/bbolt"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/internal/base/filelock"
)

// A conversion turns a bucket of plain files, as releases before schema 16 wrote it, into an indexed bucket:
//
//  1. It moves the bucket's two trees into the new directory, where an engine of an old release does not find them.
//  2. It links each file into dataDir, and builds the index. The trees are not changed, so after a crash this step starts again.
//  3. It renames the index, and then removes the trees.
//
// No data is copied, so a conversion needs space only for the index.

// conversionBatch is the number of keys in one transaction.
const conversionBatch = 2000

// prepareLegacy creates the directory in which a bucket of plain files gets its lock.
func (b *Bucket) prepareLegacy() error {
	if found, err := exists(filepath.Join(b.store.dir, legacyCurrent, b.id)); !found {
		return err
	}
	return os.MkdirAll(b.dir, 0o700)
}

// convertLegacy does the steps that remain. It needs the bucket's lock.
func (b *Bucket) convertLegacy() error {
	indexed, err := exists(b.path(indexFile))
	if err != nil {
		return err
	}
	if !indexed {
		if err := b.moveLegacy(); err != nil {
			return err
		}
		if found, err := exists(b.path(legacyCurrent)); !found {
			return err
		}
		if err := os.RemoveAll(b.path(dataDir)); err != nil { // the links of an interrupted conversion
			return err
		}
		if err := os.Mkdir(b.path(dataDir), 0o700); err != nil {
			return err
		}
		if err := b.buildIndex(b.indexLegacy); err != nil {
			return err
		}
	}

	// The current tree is removed first, so that the remains can never be mistaken for a complete bucket.
	for _, tree := range []string{legacyCurrent, legacyVersions} {
		trash := filepath.Join(filepath.Dir(b.dir), deletedPrefix+tree+"."+b.id)
		if err := os.Rename(b.path(tree), trash); err == nil {
			b.store.cleaning.Go(func() {
				_ = os.RemoveAll(trash) // the next process tries again
				b.store.removeLegacyRemains()
			})
		} else if !isAbsent(err) {
			return err
		}
	}
	return nil
}

func (b *Bucket) moveLegacy() error {
	for _, tree := range []string{legacyCurrent, legacyVersions} {
		if err := ignoreAbsent(os.Rename(filepath.Join(b.store.dir, tree, b.id), b.path(tree))); err != nil {
			return err
		}
	}
	return errors.Join(syncPath(b.dir), syncPath(filepath.Dir(b.dir)))
}

// removeLegacyRemains removes what old engines left, and the old directories once they are empty.
func (s *Store) removeLegacyRemains() {
	entries, _ := os.ReadDir(filepath.Join(s.dir, legacyCurrent)) // none of this affects the buckets
	for _, e := range entries {
		dir := filepath.Join(s.dir, legacyCurrent, e.Name())
		if !isLegacyStaging(e.Name()) {
			continue
		}
		if lock, err := filelock.Try(filepath.Join(dir, legacyStagingLock), filelock.Create); err == nil {
			lock.Close()
			_ = os.RemoveAll(dir)
		}
	}
	if unix.Rmdir(filepath.Join(s.dir, legacyCurrent)) == nil {
		_ = os.RemoveAll(filepath.Join(s.dir, legacyLocks))
	}
	_ = unix.Rmdir(filepath.Join(s.dir, legacyVersions))
}

type converter struct {
	bucket  *Bucket
	db      *bolt.DB
	tx      *Tx
	pending int
}

func (b *Bucket) indexLegacy(db *bolt.DB) error {
	c := &converter{bucket: b, db: db}
	c.begin()
	defer func() { _ = c.tx.bolt.Rollback() }() // after a commit, it does nothing

	root := b.path(legacyCurrent)
	must(filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		key := strings.TrimPrefix(path, root+"/")
		switch {
		case err != nil || path == root:
			return err
		case key == legacyTemporary:
			return fs.SkipDir
		case d.IsDir() && attribute(path, attrETag) != "":
			c.addKey(key+"/", path)
		case d.Type().IsRegular():
			c.addKey(key, path)
		}
		return nil
	}))
	c.addUploads()
	must(c.tx.bolt.Commit())
	return syncAll(b.dir)
}

func (c *converter) begin() {
	tx, err := c.db.Begin(true)
	must(err)
	c.tx, c.pending = &Tx{bolt: tx}, 0
}

func (c *converter) added() {
	c.pending++
	if c.pending == conversionBatch {
		must(c.tx.bolt.Commit())
		c.begin()
	}
}

func (c *converter) addKey(key, path string) {
	var newer *legacyFile
	for _, f := range legacyHistory(c.bucket.path(legacyVersions), key, path) {
		if newer != nil { // a copy of the store may have coarser times
			f.Millis = min(f.Millis, newer.Millis-1)
		}
		var content *Content
		if !f.Marker {
			content = &Content{Blobs: []Blob{c.adopt(f)}, Parts: f.parts}
		}
		c.tx.Insert(&f.Version, content)
		c.added()
		newer = f
	}
}

// adopt links a file into dataDir.
func (c *converter) adopt(f *legacyFile) Blob {
	if f.Size == 0 {
		return Blob{}
	}
	blob := Blob{ID: newBlobID(), Size: f.Size, Converted: true, Expected: f.expected()}
	must(link(f.path, c.bucket.blobPath(blob.ID)))
	return blob
}

func (c *converter) addUploads() {
	root := c.bucket.path(legacyCurrent, legacyTemporary, "multipart")
	for _, hashed := range entriesOf(root) {
		key := attribute(filepath.Join(root, hashed), attrKey)
		for _, id := range entriesOf(filepath.Join(root, hashed)) {
			if key != "" { // without the attribute, no client was told of the upload
				c.addUpload(key, id, filepath.Join(root, hashed, id))
			}
		}
	}
}

func (c *converter) addUpload(key, id, dir string) {
	u := &readLegacy(key, dir).Version
	u.ID, u.ETag, u.Checksum = id, "", legacyUploadChecksum(dir)
	c.tx.AddUpload(u)

	for _, name := range entriesOf(dir) {
		n, err := strconv.Atoi(name)
		if err != nil {
			continue
		}
		f := readLegacy(key, filepath.Join(dir, name))
		p := UploadedPart{Blob: c.adopt(f), ETag: f.ETag, Millis: f.Millis, Given: f.Checksum}
		p.Part.Number, p.Part.Size, p.Part.Checksum = n, f.Size, f.Checksum
		if sum := attribute(f.path, attrPartDefault); sum != "" && u.Checksum.Algorithm == "" {
			p.Part.Checksum = checksum.Sum{Algorithm: checksum.Default, Value: sum}
		}
		c.tx.PutPart(u, p)
		c.added()
	}
}
