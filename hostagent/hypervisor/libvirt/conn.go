package libvirt

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/digitalocean/go-libvirt/socket/dialers"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
)

// session is one connection to libvirtd. It is closed when a call times out, a ping gets no answer, or the socket
// fails. A closed session is never reopened; the supervisor creates a new session.
type session struct {
	lib  *golibvirt.Libvirt // the client that makes calls over conn
	conn *watchedConn
}

// watchedConn is a net.Conn that closes a channel when the connection ends, and extracts QEMU's events from the data
// that it reads. go-libvirt has such a channel too, but that one cannot be used while go-libvirt is still connecting.
type watchedConn struct {
	net.Conn
	once sync.Once     // closes dead
	dead chan struct{} // closed when the connection has ended

	onEvent atomic.Pointer[func(qemuEvent)] // receives each of QEMU's events; nil until the driver subscribes
	events  eventParser                     // finds QEMU's events in the received bytes
}

// Read passes the received data to the event parser, and marks the connection as dead after an error.
func (w *watchedConn) Read(b []byte) (int, error) {
	n, err := w.Conn.Read(b)
	w.events.read(b[:n], w.report)
	if err != nil {
		w.markDead()
	}
	return n, err
}

// report passes an event to onEvent, if that is set.
func (w *watchedConn) report(e qemuEvent) {
	if hear := w.onEvent.Load(); hear != nil {
		(*hear)(e)
	}
}

// Close ends the connection.
func (w *watchedConn) Close() error {
	w.markDead()
	return w.Conn.Close()
}

func (w *watchedConn) markDead() { w.once.Do(func() { close(w.dead) }) }

// connect opens a session on the first of the Unix sockets that works. uri selects libvirt's driver, such as
// qemu:///system, and limit is the timeout of each step.
func connect(ctx context.Context, sockets []string, uri string, limit time.Duration) (*session, error) {
	var errs []error
	for _, path := range sockets {
		if _, err := os.Stat(path); err != nil {
			errs = append(errs, err)
			continue
		}
		s, err := dialSession(ctx, path, uri, limit)
		if err == nil {
			return s, nil
		}
		errs = append(errs, fmt.Errorf("%s: %w", path, err))
	}
	return nil, errors.Join(errs...)
}

// dialSession opens a session on the Unix socket at path.
func dialSession(ctx context.Context, path, uri string, limit time.Duration) (*session, error) {
	dialer := net.Dialer{Timeout: limit}
	c, err := dialer.DialContext(ctx, "unix", path)
	if err != nil {
		return nil, err
	}

	s := &session{conn: &watchedConn{Conn: c, dead: make(chan struct{})}}
	s.lib = golibvirt.NewWithDialer(dialers.NewAlreadyConnected(s.conn))
	err = s.callWithTimeout(ctx, limit, func(l *golibvirt.Libvirt) error { return l.ConnectToURI(golibvirt.ConnectURI(uri)) })
	if err != nil {
		_ = s.conn.Close()
		return nil, err
	}
	return s, nil
}

// callWithTimeout runs a call with a time limit, because go-libvirt has none. If the limit expires, it closes the whole
// session, because libvirtd is probably stuck. If ctx ends, it returns early, but leaves the session open for other
// callers.
func (s *session) callWithTimeout(ctx context.Context, limit time.Duration, call func(*golibvirt.Libvirt) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	done := make(chan error, 1)
	overdue := time.AfterFunc(limit, func() { _ = s.conn.Close() })
	go func() {
		err := call(s.lib)
		overdue.Stop()
		done <- err
	}()

	select {
	case err := <-done:
		return s.classifyError(err)
	case <-ctx.Done():
		return ctx.Err()
	case <-s.conn.dead:
	}

	select {
	case err := <-done: // the call finished in time, or failed because the connection ended
		return s.classifyError(err)
	case <-time.After(time.Second): // go-libvirt did not notice the closed connection
		return fmt.Errorf("%w: no response", hypervisor.ErrUnavailable)
	}
}

// classifyError returns an error from libvirt unchanged. Any other error is treated as a broken connection:
// classifyError closes the session and returns ErrUnavailable.
func (s *session) classifyError(err error) error {
	if _, ok := errors.AsType[golibvirt.Error](err); err == nil || ok {
		return err
	}
	_ = s.conn.Close()
	return fmt.Errorf("%w: %w", hypervisor.ErrUnavailable, err)
}

// supervisor maintains the driver's main connection to libvirtd, and reconnects when it is lost.
type supervisor struct {
	opt    Options
	log    *slog.Logger
	onOpen func(*session) error // subscribes to events; runs before any caller gets the session

	mu      sync.Mutex
	current *session      // nil while there is no connection
	lastErr error         // why there is no connection
	changed chan struct{} // closed when current or lastErr changes
}

// run connects to libvirtd, and reconnects after each failure, until ctx ends.
func (v *supervisor) run(ctx context.Context) {
	for failures := 1; ctx.Err() == nil; failures++ {
		s, err := connect(ctx, v.opt.Sockets, v.opt.URI, v.opt.CallLimit)
		if err == nil {
			if err = v.onOpen(s); err != nil {
				_ = s.conn.Close()
			}
		}

		if err == nil {
			v.log.Info("connected to libvirt", "uri", v.opt.URI)
			v.removeUnusedProfiles(ctx, s)
			v.setSession(s, nil)
			failures = 1
			v.watch(ctx, s)
			err = errors.New("the connection was lost")
		}
		v.setSession(nil, err)

		pause := v.opt.Backoff.After(failures)
		if ctx.Err() == nil {
			v.log.Warn("no connection to libvirt", "err", err, "retry", pause)
		}
		backoff.Sleep(ctx, pause)
	}
}

// watch pings libvirtd periodically, and returns when the session or ctx has ended. It closes the session if a ping
// fails.
func (v *supervisor) watch(ctx context.Context, s *session) {
	defer s.conn.Close()

	ping := time.NewTicker(v.opt.PingInterval)
	defer ping.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.conn.dead:
			return
		case <-ping.C:
			err := s.callWithTimeout(ctx, v.opt.CallLimit, func(l *golibvirt.Libvirt) error {
				_, err := l.ConnectGetLibVersion()
				return err
			})
			if err != nil {
				return
			}
		}
	}
}

// setSession records the current session, or nil and the reason that there is none. It wakes the calls that wait for a
// session.
func (v *supervisor) setSession(s *session, err error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.current, v.lastErr = s, err
	close(v.changed)
	v.changed = make(chan struct{})
}

// call runs f on the current session, with limit as its timeout. If there is no session, it waits up to
// Options.ConnectWait for one.
func (v *supervisor) call(ctx context.Context, limit time.Duration, f func(*golibvirt.Libvirt) error) error {
	wait := time.NewTimer(v.opt.ConnectWait)
	defer wait.Stop()
	for {
		v.mu.Lock()
		s, lastErr, changed := v.current, v.lastErr, v.changed
		v.mu.Unlock()

		if s != nil {
			return s.callWithTimeout(ctx, limit, f)
		}
		select {
		case <-changed:
		case <-wait.C:
			return fmt.Errorf("%w: %v", hypervisor.ErrUnavailable, lastErr)
		case <-ctx.Done():
			return fmt.Errorf("%w: %v: %w", hypervisor.ErrUnavailable, lastErr, ctx.Err())
		}
	}
}
