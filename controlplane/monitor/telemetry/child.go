package telemetry

import (
	"bufio"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/child"
)

// A child that exceeds one of these limits is killed.
const (
	maxMissedHeartbeats = 15
	openLimit           = 15 * time.Minute
	callLimit           = 2 * queryLimit
	closeLimit          = 20 * time.Second
)

// errChildGone says that a child ended before it answered. The request may or may not have been carried out.
var errChildGone = errors.New("the engine process exited")

// connection is the server's connection to a process that serves an engine.
type connection struct {
	*child.Worker
	conn     net.Conn
	ready    chan struct{}         // closed when the engine is open
	gone     chan struct{}         // closed when no more replies can come
	killed   atomic.Pointer[error] // why the server killed it
	watchdog *time.Ticker
	missed   atomic.Int32 // ticks of the watchdog since the last message

	sending sync.Mutex
	out     *gob.Encoder
	calls   atomic.Uint64
	waiting sync.Map // chan reply by request ID
}

func startChild(log *slog.Logger, name, dir, journalDir string) (*connection, error) {
	fds, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	ours, theirs := os.NewFile(uintptr(fds[0]), "engine"), os.NewFile(uintptr(fds[1]), "server")
	defer ours.Close()
	defer theirs.Close()
	conn, err := net.FileConn(ours)
	if err != nil {
		return nil, err
	}
	p, err := startProcess(log, []string{modeServe, name, dir, journalDir}, theirs)
	if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	c := &connection{
		Worker: p, conn: conn, out: gob.NewEncoder(conn),
		ready: make(chan struct{}), gone: make(chan struct{}), watchdog: time.NewTicker(heartbeatEvery),
	}
	go c.receive()
	go c.watch()
	return c, nil
}

// receive passes replies to their callers until the connection ends.
func (c *connection) receive() {
	defer close(c.gone)
	defer c.conn.Close()
	for in := gob.NewDecoder(bufio.NewReader(c.conn)); ; {
		var r reply
		if in.Decode(&r) != nil {
			return
		}
		c.missed.Store(0)
		if r.ID == idReady {
			close(c.ready)
		} else if caller, ok := c.waiting.LoadAndDelete(r.ID); ok {
			caller.(chan reply) <- r
		}
	}
}

// watch kills a child that has gone silent. It counts ticks and not time, so that a pause of the whole machine is harmless.
func (c *connection) watch() {
	defer c.watchdog.Stop()
	for c.missed.Add(1) <= maxMissedHeartbeats {
		select {
		case <-c.Exited:
			return
		case <-c.watchdog.C:
		}
	}
	c.kill(errors.New("it stopped responding"))
}

// kill ends the process. Callers are released at once, even if the process is stuck in the kernel.
func (c *connection) kill(why error) {
	c.killed.CompareAndSwap(nil, &why)
	_ = c.Kill()       // it may have exited already
	_ = c.conn.Close() // receive may have closed it already
}

// wait returns why the process exited, or nil if it closed its engine.
func (c *connection) wait() error {
	select {
	case <-c.Exited:
	case <-time.After(closeLimit):
		c.kill(fmt.Errorf("it did not exit within %v", closeLimit))
		return fmt.Errorf("killed the process because %w", *c.killed.Load())
	}
	if why := c.killed.Load(); why != nil && c.Err != nil {
		return fmt.Errorf("killed the process because %w", *why)
	}
	return c.Err
}

// close makes the engine write everything to disk and exit.
func (c *connection) close() error {
	go c.send(&request{Op: opClose})
	return c.wait()
}

// ended reports whether the connection has ended. The next child starts only after that.
func (c *connection) ended() bool {
	select {
	case <-c.gone:
		return true
	default:
		return false
	}
}

func (c *connection) send(q *request) {
	c.sending.Lock()
	defer c.sending.Unlock()
	_ = c.out.Encode(q) // if the connection is broken, receive closes gone
}

// call sends a request and waits for its reply.
func (c *connection) call(ctx context.Context, q request) (reply, error) {
	q.ID = idFirstRequest + c.calls.Add(1)
	answer := make(chan reply, 1)
	c.waiting.Store(q.ID, answer)
	defer c.waiting.Delete(q.ID)
	overdue := time.AfterFunc(callLimit, func() { c.kill(fmt.Errorf("it did not answer a request within %v", callLimit)) })
	defer overdue.Stop()
	c.send(&q)
	select {
	case r := <-answer:
		if r.Err != nil {
			return reply{}, r.Err
		}
		return r, nil
	case <-c.gone:
		return reply{}, errChildGone
	case <-ctx.Done():
		go c.send(&request{ID: q.ID, Op: opCancel})
		return reply{}, ctx.Err()
	}
}
