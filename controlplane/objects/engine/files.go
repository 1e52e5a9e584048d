package engine

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

func isAbsent(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
}

func ignoreAbsent(err error) error {
	if isAbsent(err) {
		return nil
	}
	return err
}

func syncPath(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	return f.Sync()
}

// syncParents makes the creation or removal of a path below root durable. It syncs all parents, because another request
// may have created a parent and not synced it yet.
func syncParents(root, path string) error {
	for dir := filepath.Dir(path); len(dir) >= len(root); dir = filepath.Dir(dir) {
		if err := ignoreAbsent(syncPath(dir)); err != nil {
			return err
		}
	}
	return nil
}

// place renames or links a file to a path below root. It creates the parents, but never root itself.
func (f *folder) place(move func(from, to string) error, from, root, to string) error {
	f.dirs.RLock()
	defer f.dirs.RUnlock()
	if err := move(from, to); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for at := len(root) + 1; ; at++ {
		length := strings.IndexByte(to[at:], '/')
		if length < 0 {
			return move(from, to)
		}
		at += length
		if err := os.Mkdir(to[:at], 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
			return err
		}
	}
}

// remove durably deletes a file, and the parents that become empty.
func (f *folder) remove(root, path string) error {
	if err := syscall.Unlink(path); err != nil {
		return ignoreAbsent(err)
	}
	return f.prune(root, path)
}

// prune removes the empty parents of a path, except those that are objects themselves.
func (f *folder) prune(root, path string) error {
	f.dirs.Lock()
	for dir := filepath.Dir(path); dir != root && attribute(dir, attrETag) == "" && syscall.Rmdir(dir) == nil; {
		dir = filepath.Dir(dir)
	}
	f.dirs.Unlock()
	return syncParents(root, path)
}

// removeEmptyTree removes a directory that contains no object. A crash can leave such a directory. The caller holds dirs.
func removeEmptyTree(dir string) bool {
	for attribute(dir, attrETag) == "" {
		d, err := os.Open(dir)
		if err != nil {
			return isAbsent(err)
		}
		first, _ := d.ReadDir(1) // Rmdir fails if an entry was missed
		d.Close()
		if len(first) == 0 {
			return syscall.Rmdir(dir) == nil
		}
		if !first[0].IsDir() || !removeEmptyTree(filepath.Join(dir, first[0].Name())) {
			break
		}
	}
	return false
}
