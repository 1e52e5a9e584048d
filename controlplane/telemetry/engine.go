// Package telemetry keeps metrics and log events on every server, outside of the Raft log. See DESIGN.md.
package telemetry

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"sync"

	"github.com/VictoriaMetrics/VictoriaMetrics/lib/storage"
	"golang.org/x/sys/unix"
)

// minFree is the room that is left to the engines' merges, and to the Raft log.
const minFree = 256 << 20

var (
	// ErrFull says that nothing is accepted for want of room.
	ErrFull   = fmt.Errorf("the server's disk has less than %d MiB free", minFree>>20)
	errClosed = errors.New("the server is going down")
)

func room(dir string) error {
	var fs unix.Statfs_t
	if err := unix.Statfs(dir, &fs); err != nil {
		return err
	}
	if fs.Bavail*uint64(fs.Bsize) < minFree {
		return ErrFull
	}
	return nil
}

// configure sets what the engines read from the standard library's flags, which Mica does not use.
var configure = sync.OnceValue(func() error {
	storage.SetDedupInterval(1e6) // a millisecond
	err := errors.Join(flag.Set("memory.allowedBytes", "256MiB"), flag.Set("loggerLevel", "WARN"))
	if !flag.Parsed() {
		err = errors.Join(err, flag.CommandLine.Parse(nil))
	}
	return err
})

// lazy is an engine that is opened when it is first needed.
type lazy[E interface{ MustClose() }] struct {
	dir  string
	open func(dir string) E

	mu     sync.RWMutex // closing waits for who uses it
	closed bool
	once   sync.Once
	engine *E
	err    error
}

// read calls f, unless nothing was ever written.
func (l *lazy[E]) read(f func(E) error) error {
	if _, err := os.Stat(l.dir); errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return l.use(f)
}

func (l *lazy[E]) use(f func(E) error) (err error) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	if l.closed {
		return errClosed
	}
	l.once.Do(func() {
		defer l.rescue(&l.err)
		if l.err = configure(); l.err == nil {
			l.engine = new(l.open(l.dir))
		}
	})
	if l.err != nil {
		return l.err
	}
	defer l.rescue(&err)
	return f(*l.engine)
}

// rescue makes an error of a panic, which is how the engines report damaged files.
func (l *lazy[E]) rescue(err *error) {
	if p := recover(); p != nil {
		*err = fmt.Errorf("%s cannot be used (stop the server and remove the folder above it; other servers fill it again): %v", l.dir, p)
	}
}

func (l *lazy[E]) close() (err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	defer l.rescue(&err)
	was := l.closed
	if l.closed = true; l.engine != nil && !was {
		(*l.engine).MustClose()
	}
	return nil
}
