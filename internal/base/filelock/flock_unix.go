//go:build unix

package filelock

import (
	"errors"
	"os"
	"syscall"
)

const exclusive, shared, nonblocking, unlock = syscall.LOCK_EX, syscall.LOCK_SH, syscall.LOCK_NB, syscall.LOCK_UN

func flock(f *os.File, how int) error {
	err := syscall.Flock(int(f.Fd()), how)
	if err == nil {
		return nil
	}
	if errors.Is(err, syscall.EWOULDBLOCK) {
		err = ErrLocked
	}
	return &os.PathError{Op: "flock", Path: f.Name(), Err: err}
}
