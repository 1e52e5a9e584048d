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
	extension  = ".qcow2"
	tempPrefix = ".tmp-"
)

// A Store keeps the images and volumes under one data directory. Its methods may be
// called from many goroutines; one process at a time has it open.
type Store struct {
	ceph   atomic.Pointer[cephDriver] // nil: all volumes are files
	dir    string
	temp   string // what our unfinished files' names begin with
	qemu   string // the qemu-img program
	tools  Tools
	lock   *filelock.Lock
	shared sync.RWMutex // held for writing while an image is deleted, so that no volume of it is born meanwhile

	choose     func(volume string) (pool string, err error)
	poolChange sync.Mutex

	// locks allows one writer for each volume. Volumes must not share a lock, because a restore holds one until it is complete.
	locks longlock.Keyed
}

// Open opens the store under dir (images in dir/images, volumes in dir/volumes),
// making the folders when missing and sweeping what an earlier process left half
// done. ErrLocked means that another process has it open.
func Open(dir string) (*Store, error) {
	return openAs(dir, tempPrefix, "imagestore.lock")
}

// OpenShared is Open for a folder that several hosts have, on a file system that they
// share. Each opens it under its own name, and sweeps only what it left half done itself.
// Who may write a volume is not decided here: one host has it at a time. An image must
// not be deleted while another host may begin a volume of it.
func OpenShared(dir, host string) (*Store, error) {
	return openAs(dir, tempPrefix+host+"-", "imagestore-"+host+".lock")
}

func openAs(dir, temp, lock string) (*Store, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	s := &Store{dir: dir, temp: temp, qemu: "qemu-img"}
	s.tools, s.choose = qemuTools{s}, func(string) (string, error) { return DefaultPool, nil }
	// Whoever runs QEMU must pass through these folders, and need not list them. Nobody else
	// has anything to do with images: see AdmitReaders.
	for d, mode := range map[string]fs.FileMode{dir: 0o711, s.imageDir(): 0o710, s.volumeDir(): 0o711} {
		if err := makeDir(d, mode); err != nil {
			return nil, err
		}
	}
	if s.lock, err = lockFile(filepath.Join(dir, lock)); err != nil {
		return nil, err
	}
	for _, d := range []string{s.imageDir(), s.volumeDir()} {
		if err := sweep(d, temp); err != nil {
			s.Close()
			return nil, err
		}
	}
	pools, _ := filepath.Glob(filepath.Join(s.poolsDir(), "*"))
	for _, d := range pools {
		_ = sweep(d, temp) // a pool that is offline must not stop the host
	}
	return s, nil
}

// Close lets another process open the store. Files stay as they are.
func (s *Store) Close() error { return s.lock.Close() }

// Dir returns the folder that images and volumes are under.
func (s *Store) Dir() string { return s.dir }

func (s *Store) imageDir() string     { return filepath.Join(s.dir, "images") }
func (s *Store) ownVolumeDir() string { return filepath.Join(s.dir, "volumes") }
func (s *Store) volumeDir() string    { return cmp.Or(s.sharedDir(), s.ownVolumeDir()) }

// makeDir makes one of the store's folders, with the mode that it needs whatever the
// umask. A folder that was there keeps its mode except the right to pass.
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

// makeDurableDir creates a folder two levels below the store's.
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

// sweep removes our temporary names. Nobody else can be writing them: the lock is ours.
func sweep(dir, temp string) error {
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

// crashpoint is called before each step that changes the disk. Tests end the process
// in it, to see that a restart mends what any step leaves behind.
var crashpoint = func(step string) {}

// commit gives the finished temporary file its name: from here on it is whole,
// whatever crashes. The file is closed.
func commit(f *os.File, path string, mode fs.FileMode) error {
	return commitAs(os.Rename, f, path, mode)
}

// commitNew is commit where no file of the name may be lost: one that is there is
// fs.ErrExist, and stays.
func commitNew(f *os.File, path string, mode fs.FileMode) error {
	return commitAs(nameNew, f, path, mode)
}

// nameNew names a file that has a temporary name, as the caller removes. A link is the one
// way that NFS has too; what has no links can rename so.
func nameNew(old, path string) error {
	err := os.Link(old, path)
	if errors.Is(err, unix.EPERM) || errors.Is(err, errors.ErrUnsupported) {
		err = unix.Renameat2(unix.AT_FDCWD, old, unix.AT_FDCWD, path, unix.RENAME_NOREPLACE)
	}
	return err
}

func commitAs(name func(old, path string) error, f *os.File, path string, mode fs.FileMode) error {
	dir := filepath.Dir(path)
	if err := f.Chmod(mode); err != nil {
		return err
	}
	crashpoint("fsync")
	if err := f.Sync(); err != nil {
		return full(dir, err)
	}
	if err := f.Close(); err != nil {
		return full(dir, err)
	}
	crashpoint("rename")
	if err := name(f.Name(), path); err != nil {
		return full(dir, err)
	}
	crashpoint("fsync dir")
	return atomicfile.SyncDir(dir)
}

// remove unlinks a file and makes that durable. That there is none is fine.
func remove(path string) error {
	crashpoint("unlink")
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	crashpoint("fsync dir")
	return atomicfile.SyncDir(filepath.Dir(path))
}
