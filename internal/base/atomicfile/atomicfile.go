// Package atomicfile replaces files so that a crash leaves either the complete old content or the complete new content.
package atomicfile

import (
	"errors"
	"os"
	"path/filepath"
)

// Write replaces path by data with the given mode: a temporary file beside it, fsync,
// rename, fsync of the directory.
func Write(path string, data []byte, mode os.FileMode) error {
	if err := write(path, data, mode, (*os.File).Sync); err != nil {
		return err
	}
	return SyncDir(filepath.Dir(path))
}

// Replace is like Write, but does not sync, so the change may not survive a power cut.
func Replace(path string, data []byte, mode os.FileMode) error {
	return write(path, data, mode, func(*os.File) error { return nil })
}

func write(path string, data []byte, mode os.FileMode, sync func(*os.File) error) error {
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+".*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name()) // gone already if all went well
	if err = Chmod(f, mode); err == nil {
		_, err = f.Write(data)
	}
	err = errors.Join(err, sync(f), f.Close())
	if err != nil {
		return err
	}
	return os.Rename(f.Name(), path)
}
