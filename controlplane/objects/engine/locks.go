package engine

import (
	"hash/crc32"
	"os"
	"path/filepath"
	"strconv"
	"sync"

	"golang.org/x/sys/unix"
)

// keyLocks guard the versions of keys. They are never held while a body is transferred.
type keyLocks [256]sync.RWMutex

func (l *keyLocks) shard(o object) int {
	return int(crc32.ChecksumIEEE([]byte(o.bucket+"/"+o.key)) % uint32(len(l)))
}

// read keeps a key's data and attributes together, which versitygw reads by path in several steps.
func (l *keyLocks) read(o object) (unlock func()) {
	m := &l[l.shard(o)]
	m.RLock()
	return m.RUnlock
}

// write runs a change. It also excludes the engine of a former leader that is still finishing requests in a shared directory.
func (l *keyLocks) write(o object, change func() error) error {
	n := l.shard(o)
	l[n].Lock()
	defer l[n].Unlock()
	file, err := lockFile(filepath.Join(locksDir, strconv.Itoa(n)), unix.LOCK_EX)
	if err != nil {
		return err
	}
	defer file.Close()
	return change()
}

func lockFile(path string, how int) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	for err = unix.EINTR; err == unix.EINTR; {
		err = unix.Flock(int(f.Fd()), how)
	}
	if err != nil {
		f.Close()
		return nil, &os.PathError{Op: "lock", Path: path, Err: err}
	}
	return f, nil
}

// nameLocks has a separate lock for each name, for work that takes long.
type nameLocks struct{ held sync.Map }

func (l *nameLocks) lock(name string) (unlock func()) {
	own := make(chan struct{})
	for {
		other, taken := l.held.LoadOrStore(name, own)
		if !taken {
			return func() {
				l.held.Delete(name)
				close(own)
			}
		}
		<-other.(chan struct{})
	}
}
