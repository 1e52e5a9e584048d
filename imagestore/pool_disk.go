package imagestore

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// A volume's entry is the file volumes/ID.qcow2. It is either the disk itself, or a symbolic link to the disk in a pool
// (an additional directory for disks, usually on another drive). The volume's other files, such as its UEFI variables,
// are always in the same directory as the entry.

// linkPrefix begins the target of every symbolic link to a disk in a pool.
const linkPrefix = "../pools/"

// poolLinkTarget returns the target for a symbolic link to volume id's disk in a pool.
func poolLinkTarget(pool, id string) string { return linkPrefix + pool + "/" + id + extension }

// linkedPool returns the pool into which a link points. It returns "" if the file is not such a link or does not exist.
func linkedPool(link string) string {
	target, _ := os.Readlink(link)
	if rest, ok := strings.CutPrefix(target, linkPrefix); ok {
		return filepath.Dir(rest)
	}
	return ""
}

// PoolOf returns the pool that has a volume's disk, even while the pool's directory is unreachable. For an unknown
// volume, it returns DefaultPool.
func (s *Store) PoolOf(id string) string {
	return cmp.Or(linkedPool(s.volumeFile(id, extension)), DefaultPool)
}

// resolveDisk returns the path of the disk that a link points to. If the file is not a link into a pool, it returns the
// file's own path.
func (s *Store) resolveDisk(id, link string) (string, error) {
	pool := linkedPool(link)
	if pool == "" {
		return link, nil
	}
	dir, err := s.poolDir(pool)
	return filepath.Join(dir, id+extension), err
}

// SetPoolChooser sets the function that chooses the pool for a new disk. Call it before the store is used.
func (s *Store) SetPoolChooser(choose func(volume string) (pool string, err error)) {
	s.choosePool = choose
}

// newDisk is a disk that is being written under a temporary name.
type newDisk struct {
	*os.File
	s             *Store
	id, pool, dir string // the volume's ID, and the disk's pool and directory
	link          string // path of the symbolic link that will point to the disk; empty if the disk is the volume's entry itself
}

// createDisk creates the temporary file for a volume's new disk in the chosen pool. The caller must discard the file.
func (s *Store) createDisk(id string) (*newDisk, error) {
	entry := s.volumeFile(id, extension)
	// The volume may already exist in the unreachable pool.
	if _, err := s.resolveDisk(id, entry); errors.Is(err, ErrPoolOffline) {
		return nil, err
	}
	pool, err := s.choosePool(id)
	if err != nil {
		return nil, err
	}
	if pool == DefaultPool {
		return s.createTempDisk(&newDisk{id: id, dir: s.localVolumeDir()})
	}
	return s.createDiskInPool(pool, id, entry)
}

// createDiskInPool creates the temporary file for a volume's new disk in a pool. link is the path of the symbolic link
// that will point to the finished disk.
func (s *Store) createDiskInPool(pool, id, link string) (*newDisk, error) {
	dir, err := s.poolDir(pool)
	if err == nil && pool == DefaultPool {
		err = makeDurableDir(dir)
	}
	if err != nil {
		return nil, err
	}
	return s.createTempDisk(&newDisk{id: id, pool: pool, dir: dir, link: link})
}

// createTempDisk creates d's temporary file in d.dir, and returns d.
func (s *Store) createTempDisk(d *newDisk) (_ *newDisk, err error) {
	crashpoint("create")
	d.s = s
	if d.File, err = os.CreateTemp(d.dir, s.tempNamePrefix); err != nil {
		return d, wrapNoSpace(d.dir, err)
	}

	overwriteInPlace(d.File)
	return d, nil
}

// commit gives the finished disk its final name. The caller must hold the volume's lock. The error is fs.ErrExist if
// another host that shares the store created the disk first.
func (d *newDisk) commit() error {
	path := filepath.Join(d.dir, d.id+extension)
	if d.link == "" {
		if linkedPool(path) != "" { // a stale link, whose disk does not exist
			if err := remove(path); err != nil {
				return err
			}
		}
		return commitNew(d.File, path, 0o600)
	}

	if dir, err := d.s.poolDir(d.pool); err != nil || dir != d.dir {
		return cmp.Or(err, errors.New("the pool's directory has moved"))
	}

	// A file may already be at this path although the store has no link to it: the store was restored from a backup, or
	// another host used the pool before. Rename that file instead of deleting it, because it may have the only copy of
	// some writes.
	if err := os.Rename(path, path+asideSuffix(time.Now())); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	// Create the link first, so that a crash never leaves a disk without a link.
	if err := d.s.setLink(d.link, poolLinkTarget(d.pool, d.id)); err != nil {
		return err
	}
	return commitNew(d.File, path, 0o600)
}

// removeDisk removes a disk, and then the link that points to it. It fails while the directory of the disk's pool is
// unreachable.
func (s *Store) removeDisk(id, link string) error {
	path, err := s.resolveDisk(id, link)
	if err == nil && path != link {
		err = remove(path)
	}
	if err != nil && !errors.Is(err, errNoPool) {
		return err
	}
	return remove(link)
}
