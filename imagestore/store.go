package imagestore

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/base/longlock"
)

const (
	extension  = ".qcow2" // of images and volumes; qcow2 is QEMU's disk format
	tempPrefix = ".tmp-"  // begins the names of files that are still being written
)

// A Store holds the images and volumes under one data directory. Its methods are safe for concurrent use. Only one
// process can have it open at a time.
type Store struct {
	ceph           atomic.Pointer[cephDriver] // set if volumes are stored in a Ceph cluster; nil if they are files
	dir            string
	tempNamePrefix string         // prefix of this host's temporary file names
	qemu           string         // the qemu-img program
	tools          Tools          // reads and changes the contents of qcow2 files
	lock           *filelock.Lock // keeps other processes from opening the store
	imagesMu       sync.RWMutex   // write-locked while an image is deleted, so that no volume is created from it meanwhile

	choosePool func(volume string) (pool string, err error) // returns the storage pool (a directory) for a new volume's disk
	poolChange sync.Mutex                                   // held while a pool is added, changed or removed

	// locks allows one writer for each volume. Volumes must not share a lock, because a restore holds one until it is complete.
	locks longlock.Keyed
}

// Open opens the store in dir, with images in dir/images and volumes in dir/volumes. It creates missing directories,
// and removes the temporary files of an earlier process. ErrLocked means that another process has the store open.
func Open(dir string) (*Store, error) {
	return openAs(dir, tempPrefix, "imagestore.lock")
}

// OpenShared is Open for a directory that several hosts share. Each host has its own lock file, and removes only its
// own temporary files. The caller must ensure that only one host uses a volume at a time, and that no image is deleted
// while another host may create a volume from it.
func OpenShared(dir, host string) (*Store, error) {
	return openAs(dir, tempPrefix+host+"-", "imagestore-"+host+".lock")
}

// openAs opens the store in dir. temp is the prefix of this host's temporary files, and lock the name of its lock file.
func openAs(dir, temp, lock string) (*Store, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}

	s := &Store{dir: dir, tempNamePrefix: temp, qemu: "qemu-img"}
	s.tools, s.choosePool = qemuTools{s}, func(string) (string, error) { return DefaultPool, nil }

	// QEMU's user must be able to traverse these directories, but need not list them. The images' directory admits only
	// its group, which AllowImageGroup sets to QEMU's.
	for d, mode := range map[string]fs.FileMode{dir: 0o711, s.imageDir(): 0o710, s.volumeDir(): 0o711} {
		if err := makeDir(d, mode); err != nil {
			return nil, err
		}
	}

	if s.lock, err = lockFile(filepath.Join(dir, lock)); err != nil {
		return nil, err
	}

	for _, d := range []string{s.imageDir(), s.volumeDir()} {
		if err := removeTempFiles(d, temp); err != nil {
			s.Close()
			return nil, err
		}
	}
	pools, _ := filepath.Glob(filepath.Join(s.poolsDir(), "*"))
	for _, d := range pools {
		_ = removeTempFiles(d, temp) // a pool that is offline must not stop the host
	}
	return s, nil
}

// Close releases the store's lock, so that another process can open it.
func (s *Store) Close() error { return s.lock.Close() }

// Dir returns the store's directory.
func (s *Store) Dir() string { return s.dir }

func (s *Store) imageDir() string       { return filepath.Join(s.dir, "images") }
func (s *Store) localVolumeDir() string { return filepath.Join(s.dir, "volumes") }
func (s *Store) volumeDir() string      { return cmp.Or(s.sharedDir(), s.localVolumeDir()) }

// makeDir creates a directory with at least the given permissions, regardless of the umask. An existing directory gains
// the permissions that it lacks.
func makeDir(dir string, mode fs.FileMode) error {
	if err := os.MkdirAll(dir, mode); err != nil {
		return err
	}
	info, err := os.Stat(dir)
	if err != nil {
		return err
	}
	if info.Mode().Perm()&mode != mode {
		return os.Chmod(dir, info.Mode().Perm()|mode)
	}
	return nil
}

// makeDurableDir creates a directory two levels below the store's directory, and syncs its parents.
func makeDurableDir(dir string) error {
	parent := filepath.Dir(dir)
	return errors.Join(makeDir(parent, 0o711), makeDir(dir, 0o711), atomicfile.SyncDir(parent), atomicfile.SyncDir(filepath.Dir(parent)))
}

func lockFile(path string) (*filelock.Lock, error) {
	lock, err := filelock.Try(path, filelock.Create)
	if errors.Is(err, filelock.ErrLocked) {
		return nil, fmt.Errorf("%w (%s)", ErrLocked, path)
	}
	return lock, err
}

// removeTempFiles removes the files in dir whose names have the prefix temp. The store's lock guarantees that no
// process is writing them.
func removeTempFiles(dir, temp string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}

	removed := false
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), temp) {
			if err := os.Remove(filepath.Join(dir, e.Name())); err != nil {
				return err
			}
			removed = true
		}
	}
	if removed {
		return atomicfile.SyncDir(dir)
	}
	return nil
}

// crashpoint is called before each step that changes the disk. Tests replace it to end the process there, and check
// that a restart recovers.
var crashpoint = func(step string) {}

// commit syncs and closes a finished temporary file, and renames it to path. A file with its final name is therefore
// complete even after a crash.
func commit(f *os.File, path string, mode fs.FileMode) error {
	return commitAs(os.Rename, f, path, mode)
}

// commitNew is like commit, but returns fs.ErrExist instead of replacing an existing file.
func commitNew(f *os.File, path string, mode fs.FileMode) error {
	return commitAs(linkNoReplace, f, path, mode)
}

// linkNoReplace gives a temporary file its final name, unless that name exists. The caller removes the temporary name.
// It uses a hard link, the only method that also works on NFS, and falls back to RENAME_NOREPLACE on file systems
// without hard links.
func linkNoReplace(old, path string) error {
	err := os.Link(old, path)
	if errors.Is(err, unix.EPERM) || errors.Is(err, errors.ErrUnsupported) {
		err = unix.Renameat2(unix.AT_FDCWD, old, unix.AT_FDCWD, path, unix.RENAME_NOREPLACE)
	}
	return err
}

// commitAs implements commit and commitNew. The function name gives the file its final path.
func commitAs(name func(old, path string) error, f *os.File, path string, mode fs.FileMode) error {
	dir := filepath.Dir(path)
	if err := f.Chmod(mode); err != nil {
		return err
	}

	crashpoint("fsync")
	if err := f.Sync(); err != nil {
		return wrapNoSpace(dir, err)
	}
	if err := f.Close(); err != nil {
		return wrapNoSpace(dir, err)
	}

	crashpoint("rename")
	if err := name(f.Name(), path); err != nil {
		return wrapNoSpace(dir, err)
	}
	crashpoint("fsync dir")
	return atomicfile.SyncDir(dir)
}

// remove durably deletes a file. A missing file is not an error.
func remove(path string) error {
	crashpoint("unlink")
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	crashpoint("fsync dir")
	return atomicfile.SyncDir(filepath.Dir(path))
}
