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

// A volume's entry in the directory "volumes" is either its disk, or a link to its disk in a pool. All other files of the volume
// are beside that entry.

const linkPrefix = "../pools/"

func linkTo(pool, id string) string { return linkPrefix + pool + "/" + id + extension }

// linkedPool returns the pool into which a link points. It returns "" for any other file, or if there is none.
func linkedPool(link string) string {
	target, _ := os.Readlink(link)
	if rest, ok := strings.CutPrefix(target, linkPrefix); ok {
		return filepath.Dir(rest)
	}
	return ""
}

// PoolOf returns the pool that has a volume's disk, also while the pool is offline. For an unknown volume, it returns DefaultPool.
func (s *Store) PoolOf(id string) string {
	return cmp.Or(linkedPool(s.beside(id, extension)), DefaultPool)
}

// follow returns the path of the disk that a volume's entry, or another link to a disk, stands for.
func (s *Store) follow(id, link string) (string, error) {
	pool := linkedPool(link)
	if pool == "" {
		return link, nil
	}
	dir, err := s.poolDir(pool)
	return filepath.Join(dir, id+extension), err
}

// ChoosePools sets the function that names the pool for a new disk. Call it before the store is used.
func (s *Store) ChoosePools(choose func(volume string) (pool string, err error)) { s.choose = choose }

// newDisk is a disk that is being written under a temporary name.
type newDisk struct {
	*os.File
	s             *Store
	id, pool, dir string
	link          string // commit points it at the disk; empty if the disk is the entry itself
}

// createDisk begins the disk of a volume that has none, or that gets a new one. The caller must discard its file.
func (s *Store) createDisk(id string) (*newDisk, error) {
	entry := s.beside(id, extension)
	if _, err := s.follow(id, entry); errors.Is(err, ErrPoolOffline) { // the volume may have data there
		return nil, err
	}
	pool, err := s.choose(id)
	if err != nil {
		return nil, err
	}
	if pool == DefaultPool {
		return s.beginDisk(&newDisk{id: id, dir: s.ownVolumeDir()})
	}
	return s.createIn(pool, id, entry)
}

func (s *Store) createIn(pool, id, link string) (*newDisk, error) {
	dir, err := s.poolDir(pool)
	if err == nil && pool == DefaultPool {
		err = makeDurableDir(dir)
	}
	if err != nil {
		return nil, err
	}
	return s.beginDisk(&newDisk{id: id, pool: pool, dir: dir, link: link})
}

func (s *Store) beginDisk(d *newDisk) (_ *newDisk, err error) {
	crashpoint("create")
	d.s = s
	if d.File, err = os.CreateTemp(d.dir, s.temp); err != nil {
		return d, full(d.dir, err)
	}

	overwriteInPlace(d.File)
	return d, nil
}

// commit gives the finished disk its name. The caller has locked the volume. The error is fs.ErrExist if a host that shares the
// store was faster.
func (d *newDisk) commit() error {
	path := filepath.Join(d.dir, d.id+extension)
	if d.link == "" {
		if linkedPool(path) != "" { // its disk does not exist
			if err := remove(path); err != nil {
				return err
			}
		}
		return commitNew(d.File, path, 0o600)
	}

	if dir, err := d.s.poolDir(d.pool); err != nil || dir != d.dir {
		return cmp.Or(err, errors.New("the pool's directory has moved"))
	}
	// A disk without a link is from before a restore, or from an earlier host. It may have the only copy of some writes.
	if err := os.Rename(path, path+asideSuffix(time.Now())); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := d.s.setLink(d.link, linkTo(d.pool, d.id)); err != nil { // first, so that no crash leaves a disk without a link
		return err
	}
	return commitNew(d.File, path, 0o600)
}

// removeDisk removes a volume's entry, or another link to a disk, after that disk. It fails while the disk's pool is offline.
func (s *Store) removeDisk(id, link string) error {
	path, err := s.follow(id, link)
	if err == nil && path != link {
		err = remove(path)
	}
	if err != nil && !errors.Is(err, errNoPool) {
		return err
	}
	return remove(link)
}
