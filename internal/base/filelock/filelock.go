// Package filelock takes locks on files and directories, with flock(2).
//
// Closing a file releases its lock only if no copy of the descriptor is left. A child process has a copy from its fork until
// its exec, so any goroutine that starts a program can prolong the lock. Lock.Close therefore unlocks explicitly.
package filelock

import (
	"errors"
	"os"
)

// Create is the open flag for a lock file that may not exist yet. Only its owner can open the new file.
const Create = os.O_RDWR | os.O_CREATE

// ErrLocked means that another Lock, in this process or another, holds the file.
var ErrLocked = errors.New("the file is locked")

// Lock is an open file that stays locked until Close, or until the process ends.
type Lock struct{ *os.File }

// Try opens a path with a flag of os.OpenFile, and locks it. The error wraps ErrLocked if the lock is taken.
func Try(path string, flag int) (*Lock, error) {
	return open(path, flag, exclusive|nonblocking)
}

// Wait is like Try, but waits until the lock is free.
func Wait(path string, flag int) (*Lock, error) { return open(path, flag, exclusive) }

// Share is like Wait, but excludes only Try and Wait.
func Share(path string, flag int) (*Lock, error) { return open(path, flag, shared) }

func open(path string, flag, how int) (*Lock, error) {
	f, err := os.OpenFile(path, flag, 0o600)
	if err != nil {
		return nil, err
	}
	if err := flock(f, how); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &Lock{f}, nil
}

// Close releases the lock and closes the file. The lock is free when Close returns.
func (l *Lock) Close() error { return errors.Join(flock(l.File, unlock), l.File.Close()) }
