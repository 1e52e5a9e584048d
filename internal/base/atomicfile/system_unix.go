//go:build unix

package atomicfile

import (
	"errors"
	"os"
)

// Chmod sets a file's mode. On Windows, it closes a private file to other users with an ACL.
func Chmod(f *os.File, mode os.FileMode) error { return f.Chmod(mode) }

// SyncDir makes the names in a directory durable.
func SyncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
