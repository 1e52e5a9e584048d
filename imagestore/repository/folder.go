package repository

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// tempPrefix begins the name of a file that is still being written.
const tempPrefix = ".tmp-"

// Folder stores blobs (the named parts of a repository) as files in a directory, which may be on a network file system.
type Folder string

// String is the folder's path.
func (f Folder) String() string { return string(f) }

func (f Folder) path(name string) string { return filepath.Join(string(f), filepath.FromSlash(name)) }

// Put writes a blob under a temporary name and then renames it, so that readers never see a partial blob.
func (f Folder) Put(_ context.Context, name string, b []byte) error {
	return f.write("", name, b, os.Rename)
}

// putBeside is like Put, but fails with ErrAbsent unless the file named required exists in the folder. That prevents
// writes into the empty mount point of a file system that is not mounted.
func (f Folder) putBeside(required, name string, b []byte) error {
	return f.write(required, name, b, os.Rename)
}

// Create writes a blob unless it already exists.
func (f Folder) Create(_ context.Context, name string, b []byte) error {
	return f.write("", name, b, func(from, to string) error {
		if err := os.Link(from, to); err != nil && !errors.Is(err, fs.ErrExist) {
			return err
		}
		return os.Remove(from)
	})
}

// write writes b to a temporary file, and calls rename to give it its name. It fails with ErrAbsent if the file named
// required is missing; an empty name requires only the folder itself.
func (f Folder) write(required, name string, b []byte, rename func(from, to string) error) error {
	path := f.path(name)
	dir := filepath.Dir(path)
	if _, err := os.Stat(f.path(required)); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w: %w; is it mounted?", ErrAbsent, err)
	} else if err != nil {
		return f.translateError(err)
	}

	t, err := os.CreateTemp(dir, tempPrefix)
	if errors.Is(err, fs.ErrNotExist) {
		if err = os.MkdirAll(dir, 0o700); err == nil {
			t, err = os.CreateTemp(dir, tempPrefix)
		}
	}
	if err != nil {
		return f.translateError(err)
	}

	if err = errors.Join(writeOut(t, b), t.Close()); err == nil {
		err = rename(t.Name(), path)
	}
	if err != nil {
		_ = os.Remove(t.Name())
	}
	return f.translateError(err)
}

// writeOut fills a new file, and starts writing it to the disk without waiting for Sync. A blob with the size of an
// uncompressed block bypasses the page cache if possible. That saves a copy, and leaves the host's memory to its
// guests.
func writeOut(file *os.File, b []byte) error {
	if len(b) == len(buffer{}) {
		if _, err := unix.FcntlInt(file.Fd(), unix.F_SETFL, unix.O_DIRECT); err == nil {
			// EINVAL means that the file system needs another alignment.
			if _, err := file.WriteAt(b, 0); !errors.Is(err, syscall.EINVAL) {
				return err
			}
			if _, err := unix.FcntlInt(file.Fd(), unix.F_SETFL, 0); err != nil {
				return err
			}
		}
	}

	_, err := file.WriteAt(b, 0)
	_ = unix.SyncFileRange(int(file.Fd()), 0, 0, unix.SYNC_FILE_RANGE_WRITE) // only a hint
	return err
}

// Get reads a blob.
func (f Folder) Get(ctx context.Context, name string) ([]byte, error) {
	return f.read(ctx, name, nil, false)
}

// read reads a blob, into buf if it fits. With uncached, it reads from the disk and not from the page cache.
func (f Folder) read(_ context.Context, name string, buf []byte, uncached bool) (b []byte, err error) {
	if uncached {
		// EINVAL says that the file system has no O_DIRECT, or wants another alignment.
		if b, err = readFile(f.path(name), unix.O_DIRECT, buf, false); !errors.Is(err, syscall.EINVAL) {
			return b, f.translateError(err)
		}
	}
	b, err = readFile(f.path(name), 0, buf, uncached)
	return b, f.translateError(err)
}

// readFile reads a whole file, into buf if it fits. With evict it first drops the file from the page cache.
func readFile(path string, flag int, buf []byte, evict bool) ([]byte, error) {
	file, err := os.OpenFile(path, os.O_RDONLY|flag, 0)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}

	if evict {
		// FADV_DONTNEED drops only clean pages, so sync first. Errors are ignored, because there is no other way to
		// evict a file.
		_ = unix.Fdatasync(int(file.Fd()))
		_ = unix.Fadvise(int(file.Fd()), 0, 0, unix.FADV_DONTNEED)
	}

	size := int(info.Size())
	pages := (size/pageSize + 1) * pageSize
	if pages > cap(buf) {
		buf = alignedBytes(pages)
	}
	n, err := io.ReadAtLeast(file, buf[:pages], size)
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) { // the file was truncated after Stat
		err = nil
	}
	return buf[:n], err
}

// isEmpty reports whether a blob exists and has no content.
func (f Folder) isEmpty(name string) bool {
	info, err := os.Stat(f.path(name))
	return err == nil && info.Size() == 0
}

// Delete removes a blob, and any parent directories that become empty.
func (f Folder) Delete(_ context.Context, name string) error {
	path := f.path(name)
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return f.translateError(err)
	}
	for dir := filepath.Dir(path); dir != filepath.Clean(string(f)) && len(dir) > len(string(f)); dir = filepath.Dir(dir) {
		if os.Remove(dir) != nil { // the directory is not empty
			break
		}
	}
	return nil
}

// tidy removes the empty directories in a folder. A write that fails, or whose process dies, can leave them.
func (f Folder) tidy(_ context.Context, folder string) error {
	var dirs []string
	err := filepath.WalkDir(f.path(folder), func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() {
			dirs = append(dirs, path)
		} else if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})

	for _, dir := range slices.Backward(dirs) {
		_ = syscall.Rmdir(dir) // fails if the directory still has files
	}
	return f.translateError(err)
}

// List yields the blobs in a folder. It includes unfinished blobs, so that they can be deleted.
func (f Folder) List(ctx context.Context, folder string) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		err := filepath.WalkDir(f.path(folder), func(path string, d fs.DirEntry, err error) error {
			switch {
			case errors.Is(err, fs.ErrNotExist):
				return nil
			case err != nil:
				return err
			case ctx.Err() != nil:
				return ctx.Err()
			case d.IsDir():
				return nil
			}
			rel, err := filepath.Rel(string(f), path)
			if err == nil && !yield(filepath.ToSlash(rel), nil) {
				return fs.SkipAll
			}
			return err
		})
		if err != nil {
			yield("", f.translateError(err))
		}
	}
}

// Folders returns the names of the top-level directories, except hidden ones.
func (f Folder) Folders(context.Context) ([]string, error) {
	entries, err := os.ReadDir(string(f))
	if err != nil {
		return nil, f.translateError(err)
	}
	var out []string
	for _, e := range entries {
		if e.IsDir() && !strings.HasPrefix(e.Name(), ".") {
			out = append(out, e.Name())
		}
	}
	return out, nil
}

// Sync makes all completed writes durable. One syncfs call does that for all blocks of a snapshot, which is faster than
// an fsync for each block.
func (f Folder) Sync(context.Context) error {
	d, err := os.Open(string(f))
	if err != nil {
		return f.translateError(err)
	}
	defer func() { _ = d.Close() }()
	if err := unix.Syncfs(int(d.Fd())); err != nil {
		return f.translateError(fmt.Errorf("syncfs %s: %w", f, err))
	}
	return nil
}

// translateError maps a file system error to ErrFull, ErrAbsent or ErrNotFound where one applies.
func (f Folder) translateError(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return fmt.Errorf("%w: %s has no space left", ErrFull, f)
	case errors.Is(err, fs.ErrNotExist):
		if _, e := os.Stat(string(f)); e != nil {
			return fmt.Errorf("%w: %w", ErrAbsent, e)
		}
		return ErrNotFound
	case errors.Is(err, syscall.ESTALE), errors.Is(err, syscall.EIO), errors.Is(err, syscall.ENOTCONN), errors.Is(err, syscall.EROFS):
		return fmt.Errorf("%w: %w", ErrAbsent, err)
	}
	return err
}
