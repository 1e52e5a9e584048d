package imagestore

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

// DefaultPool is the name of the store's own directory when it is used as a Pool, a place for the disks of volumes.
const DefaultPool = "default"

// poolPrefix begins the name of a pool's directory. The rest is random, and only AddPool creates such a directory. If
// the pool's drive is not mounted, or another drive is, the directory is therefore missing, and the pool counts as
// offline.
const poolPrefix = "mica-pool-"

const (
	typesExtension = ".types" // of the file that lists a pool's volume types
	maxPools       = 16       // per host, not counting DefaultPool
)

// poolNamePattern matches the valid names of pools.
var poolNamePattern = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,19}$`)

var (
	// ErrPoolOffline says that a pool's directory cannot be reached.
	ErrPoolOffline = errors.New("is not available")
	// errNoPool says that no pool has the name.
	errNoPool = errors.New("does not exist on this host")
)

// Pool is an additional directory for the disks of volumes, usually on another physical disk.
type Pool struct {
	Name  string
	Dir   string   // absolute
	Types []string // the volume types (AWS's names, such as gp3) whose new volumes go here
	Err   error    // ErrPoolOffline with its cause, or nil
}

// poolsDir returns the directory that holds a symbolic link to each pool's directory.
func (s *Store) poolsDir() string { return filepath.Join(s.dir, "pools") }

// poolDir returns the directory of a pool's disks. With ErrPoolOffline, it returns where that directory should be.
func (s *Store) poolDir(name string) (string, error) {
	link := filepath.Join(s.poolsDir(), name)
	if name == DefaultPool { // a real directory and not a link; it holds disks that moved here from other pools
		return link, nil
	}
	dir, err := os.Readlink(link)
	if errors.Is(err, fs.ErrNotExist) || !poolNamePattern.MatchString(name) {
		return "", fmt.Errorf("the pool %s %w", name, errNoPool)
	} else if err != nil {
		return "", err
	}

	if _, err = os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return dir, fmt.Errorf("the pool %s %w: %s does not exist; mount its disk", name, ErrPoolOffline, dir)
	} else if err != nil {
		return dir, fmt.Errorf("the pool %s %w: %v", name, ErrPoolOffline, err)
	}
	return dir, nil
}

// Pools returns the pools other than the default one, sorted by name.
func (s *Store) Pools() (all []Pool, err error) {
	entries, err := os.ReadDir(s.poolsDir())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}

	for _, e := range entries {
		if e.Type() != fs.ModeSymlink || !poolNamePattern.MatchString(e.Name()) {
			continue
		}
		types, err := os.ReadFile(filepath.Join(s.poolsDir(), e.Name()+typesExtension))
		if err != nil {
			return nil, err
		}
		p := Pool{Name: e.Name(), Types: strings.Fields(string(types))}
		p.Dir, p.Err = s.poolDir(p.Name)
		all = append(all, p)
	}
	return all, err
}

// AddPool creates a pool inside the existing directory path, for new volumes of the given types. If path is the
// directory of an earlier pool, AddPool uses that pool's disks again.
func (s *Store) AddPool(name, path string, types []string) error {
	s.poolChange.Lock()
	defer s.poolChange.Unlock()

	path = filepath.Clean(path)
	all, err := s.Pools()
	switch {
	case err != nil:
		return err
	case s.tempNamePrefix != tempPrefix || s.HasCeph():
		return errors.New("a host with shared storage cannot have pools, because other hosts could not reach their volumes")
	case !poolNamePattern.MatchString(name) || name == DefaultPool:
		return fmt.Errorf("a pool's name must have 1 to 20 lowercase letters, digits and hyphens, and must not be %q", DefaultPool)
	case slices.ContainsFunc(all, func(p Pool) bool { return p.Name == name }):
		return fmt.Errorf("the pool %s already exists; change it with `mica storage set`", name)
	case len(all) >= maxPools:
		return fmt.Errorf("a host can have at most %d pools", maxPools)
	}

	dir, err := createPoolDir(path, all)
	if err != nil {
		return err
	}
	if err := makeDir(s.poolsDir(), 0o711); err != nil {
		return err
	}
	if err := errors.Join(atomicfile.SyncDir(s.dir), s.setTypes(name, types), s.linkDisks(name, dir)); err != nil {
		return err
	}
	return s.setLink(filepath.Join(s.poolsDir(), name), dir)
}

// createPoolDir creates a pool directory in path. If path is itself the directory of an earlier pool, it returns path.
// It refuses a path that already holds one of others, the current pools.
func createPoolDir(path string, others []Pool) (string, error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() || !filepath.IsAbs(path) {
		return "", fmt.Errorf("%s is not the absolute path of a directory on this host; mount the disk first", path)
	}

	found := []string{path}
	if !strings.HasPrefix(filepath.Base(path), poolPrefix) {
		entries, err := os.ReadDir(path)
		if err != nil {
			return "", err
		}
		found = nil
		for _, e := range entries {
			if strings.HasPrefix(e.Name(), poolPrefix) {
				found = append(found, filepath.Join(path, e.Name()))
			}
		}
	}

	for _, p := range others {
		if slices.ContainsFunc(found, func(dir string) bool { return filepath.Base(dir) == filepath.Base(p.Dir) }) {
			return "", fmt.Errorf("%s already has the pool %s", path, p.Name)
		}
	}
	switch {
	case len(found) == 0:
		dir := filepath.Join(path, poolPrefix+strings.ToLower(rand.Text()[:10]))
		if err := makeDir(dir, 0o711); err != nil {
			return "", err
		}
		return dir, atomicfile.SyncDir(path)
	case found[0] != path:
		return "", fmt.Errorf("%s has an earlier pool. To use its volumes again, and if no other host uses it, give the path %s. "+
			"For a new pool, give an empty subdirectory", path, found[0])
	}
	return path, nil
}

// linkDisks registers each disk in a pool's directory as a volume, unless the store already has a volume with that ID.
func (s *Store) linkDisks(name, dir string) error {
	disks, err := volumesIn(dir)
	for _, id := range disks {
		unlock := s.lockVolume(id)
		if _, missing := s.readVolume(id); errors.Is(missing, ErrNotFound) && !errors.Is(missing, ErrPoolOffline) {
			err = errors.Join(err, s.setLink(s.volumeFile(id, extension), poolLinkTarget(name, id)))
		}
		unlock()
	}
	return err
}

// volumesIn returns the IDs of the disks, or links to disks, in a directory.
func volumesIn(dir string) (found []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if id, ok := strings.CutSuffix(e.Name(), extension); ok && ids.Valid(ids.Volume, id) {
			found = append(found, id)
		}
	}
	return found, err
}

// PoolVolumes returns the volumes whose disks are in a pool, or are moving to it. It also works while the pool is offline.
func (s *Store) PoolVolumes(name string) ([]string, error) {
	all, err := volumesIn(s.volumeDir())
	return slices.DeleteFunc(all, func(id string) bool {
		return s.PoolOf(id) != name && linkedPool(s.volumeFile(id, nextExtension)) != name
	}), err
}

// SetPoolTypes sets the volume types that are created in a pool.
func (s *Store) SetPoolTypes(name string, types []string) error {
	s.poolChange.Lock()
	defer s.poolChange.Unlock()
	if _, err := s.addedPool(name); err != nil {
		return err
	}
	return s.setTypes(name, types)
}

// setTypes writes the file that lists a pool's volume types.
func (s *Store) setTypes(name string, types []string) error {
	return atomicfile.Write(filepath.Join(s.poolsDir(), name+typesExtension), []byte(strings.Join(types, " ")+"\n"), 0o644)
}

// addedPool returns a pool that AddPool created, even if it is offline. The result has no Types.
func (s *Store) addedPool(name string) (Pool, error) {
	if name == DefaultPool {
		return Pool{}, errors.New("the default pool is the host's setting storage-dir, and gets the types that no other pool has")
	}
	dir, err := s.poolDir(name)
	if err != nil && !errors.Is(err, ErrPoolOffline) {
		return Pool{}, err
	}
	return Pool{Name: name, Dir: dir, Err: err}, nil
}

// RelocatePool records that a pool's directory has been moved or copied to path. No guest may be using the pool's
// volumes.
func (s *Store) RelocatePool(name, path string) error {
	s.poolChange.Lock()
	defer s.poolChange.Unlock()

	p, err := s.addedPool(name)
	if err != nil {
		return err
	}

	dir := filepath.Clean(path)
	if filepath.Base(dir) != filepath.Base(p.Dir) {
		dir = filepath.Join(dir, filepath.Base(p.Dir))
	}
	have, err := volumesIn(dir)
	if err != nil || !filepath.IsAbs(dir) {
		return fmt.Errorf("%s is not the absolute path of a directory on this host; move the pool's directory there first", dir)
	}

	volumes, err := s.PoolVolumes(name)
	if err != nil {
		return err
	}
	for _, id := range volumes {
		old, missing := os.Stat(filepath.Join(p.Dir, id+extension))
		now, _ := os.Stat(filepath.Join(dir, id+extension))
		switch {
		case s.PoolOf(id) != name || (p.Err == nil && missing != nil):
		case !slices.Contains(have, id) || now == nil:
			return fmt.Errorf("%s lacks the volume %s; copy the whole directory", dir, id)
		case missing == nil && (now.Size() != old.Size() || now.ModTime().Unix() < old.ModTime().Unix()):
			return fmt.Errorf("the copy of %s in %s is older than the original, or has another size; copy the directory again", id, dir)
		}
	}
	return s.setLink(filepath.Join(s.poolsDir(), name), dir)
}

// RemovePool removes a pool that has no volumes, and deletes its directory if it is empty. If lost is true, the pool
// must be offline, and is removed even if it has volumes, which are then missing.
func (s *Store) RemovePool(name string, lost bool) error {
	s.poolChange.Lock()
	defer s.poolChange.Unlock()

	p, err := s.addedPool(name)
	if err != nil {
		return err
	}
	volumes, err := s.PoolVolumes(name)
	switch {
	case err != nil:
		return err
	case lost && p.Err == nil:
		return fmt.Errorf("the pool %s is not lost: %s is available", name, p.Dir)
	case !lost && len(volumes) > 0:
		return fmt.Errorf("the pool %s has %d volumes, such as %s; move them with `mica volume move --pool`, or use --lost if its disk is gone",
			name, len(volumes), volumes[0])
	}

	// Remove the link to the pool, and its directory only if that is empty. A disk that is being created there keeps
	// the directory in place, but cannot become a volume: its last step looks the pool up again, and fails.
	link := filepath.Join(s.poolsDir(), name)
	if err := errors.Join(remove(link), remove(link+typesExtension)); err != nil {
		return err
	}
	_ = os.Remove(p.Dir)
	return nil
}

// setLink durably creates or replaces a symbolic link. The file system stores a short link in its inode, so this works
// even when no space is free.
func (s *Store) setLink(link, target string) error {
	tmp := filepath.Join(s.volumeDir(), s.tempNamePrefix+rand.Text())
	crashpoint("symlink")
	if err := os.Symlink(target, tmp); err != nil {
		return wrapNoSpace(s.volumeDir(), err)
	}
	crashpoint("rename")
	if err := os.Rename(tmp, link); err != nil {
		return errors.Join(err, os.Remove(tmp))
	}
	crashpoint("fsync dir")
	return atomicfile.SyncDir(filepath.Dir(link))
}
