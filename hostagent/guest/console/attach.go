package console

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"sync"
	"syscall"
	"time"
)

// ErrNotRunning means that the console cannot be opened because the guest is not running.
var ErrNotRunning = errors.New("cannot open the console because the guest is not running; its last output can still be read")

// ErrTooSlow ends a session whose reader did not keep up with the guest's output. A slow reader never blocks the guest.
var ErrTooSlow = errors.New("the client is reading the console output too slowly")

// maxBacklog is how many bytes of output are buffered for a slow reader.
const maxBacklog = 256 << 10

// serialConns has this process's open console connections, by socket path, and serialConnsMu guards it. QEMU serves
// only one client at a time, so all sessions of a guest share one connection.
var (
	serialConnsMu sync.Mutex
	serialConns   = map[string]*serialConn{}
)

// Attach opens a session on a guest's serial port, given the paths of QEMU's console socket and of the console log. The
// session returns the end of the log first, and then live output. All sessions of a guest see the same output, and all
// can send input. ctx applies only to opening the session.
func Attach(ctx context.Context, socket, log string) (*Session, error) {
	s := &Session{wake: make(chan struct{}, 1)}
	if !s.join(socket, nil) {
		conn, err := dial(ctx, socket)
		if err != nil {
			return nil, err
		}
		s.join(socket, conn)
	}

	// The session joins before the log is read, so that no output is lost. prepend removes the overlap.
	scroll, _, err := Tail(log)
	if err != nil {
		_ = s.Close()
		return nil, err
	}
	s.prepend(scroll)
	return s, nil
}

// join adds the session to the socket's shared connection. conn is a newly dialled connection, or nil. It becomes the
// shared connection if there is none, and is closed if there is one. join returns false if there is no shared
// connection and conn is nil.
func (s *Session) join(socket string, conn net.Conn) bool {
	serialConnsMu.Lock()
	defer serialConnsMu.Unlock()

	l := serialConns[socket]
	switch {
	case l != nil && conn != nil:
		_ = conn.Close()
	case l == nil && conn == nil:
		return false
	case l == nil:
		l = &serialConn{socket: socket, conn: conn, sessions: map[*Session]struct{}{}}
		serialConns[socket] = l
		go l.broadcast()
	}

	l.sessions[s] = struct{}{}
	s.serial = l
	return true
}

// dial connects to QEMU's console socket. It returns ErrNotRunning if nothing listens there.
func dial(ctx context.Context, socket string) (net.Conn, error) {
	d := net.Dialer{Timeout: 5 * time.Second}
	conn, err := d.DialContext(ctx, "unix", socket)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ECONNREFUSED) {
		return nil, fmt.Errorf("%w (%w)", ErrNotRunning, err)
	}
	if err != nil {
		return nil, fmt.Errorf("console: %w", err)
	}
	return conn, nil
}

// serialConn is the shared connection to a guest's serial port. serialConnsMu guards its sessions.
type serialConn struct {
	socket   string // the path of QEMU's console socket
	conn     net.Conn
	sessions map[*Session]struct{}
	writeMu  sync.Mutex // keeps the writes of different sessions from interleaving
}

// broadcast copies the guest's output to every session until the connection ends.
func (l *serialConn) broadcast() {
	buf := make([]byte, 16<<10)
	for {
		n, err := l.conn.Read(buf)
		serialConnsMu.Lock()
		for s := range l.sessions {
			s.add(buf[:n])
		}
		if err != nil {
			for s := range l.sessions {
				s.end(io.EOF)
			}
			l.drop()
			serialConnsMu.Unlock()
			return
		}
		serialConnsMu.Unlock()
	}
}

// drop closes the connection and removes it from serialConns. The caller holds serialConnsMu.
func (l *serialConn) drop() {
	_ = l.conn.Close()
	if serialConns[l.socket] == l {
		delete(serialConns, l.socket)
	}
	clear(l.sessions)
}

// Session is one client's attachment to a console. One goroutine may read while another writes.
type Session struct {
	serial *serialConn
	wake   chan struct{} // tells a blocked Read that there is output or an error

	mu    sync.Mutex
	ready bool   // Read may return out, because the log's end was inserted before it or the session has ended
	out   []byte // output that has not been read yet
	err   error  // why the session has ended; nil while it is open
}

// Read returns the end of the console log, and then live output. It returns io.EOF once the guest has ended, ErrTooSlow
// if the reader did not keep up, and net.ErrClosed after Close.
func (s *Session) Read(b []byte) (int, error) {
	for {
		s.mu.Lock()
		if s.ready && len(s.out) > 0 {
			n := copy(b, s.out)
			s.out = s.out[n:]
			s.mu.Unlock()
			return n, nil
		}
		err := s.err
		s.mu.Unlock()
		if err != nil {
			return 0, err
		}
		<-s.wake
	}
}

// Write sends input to the guest's console.
func (s *Session) Write(b []byte) (int, error) {
	s.mu.Lock()
	err := s.err
	s.mu.Unlock()
	if err != nil {
		return 0, err
	}

	s.serial.writeMu.Lock()
	defer s.serial.writeMu.Unlock()
	n, err := s.serial.conn.Write(b)
	if err != nil {
		return n, fmt.Errorf("console: %w", err)
	}
	return n, nil
}

// Close ends the session. Closing a guest's last session also closes the connection to QEMU.
func (s *Session) Close() error {
	serialConnsMu.Lock()
	defer serialConnsMu.Unlock()
	if _, open := s.serial.sessions[s]; open {
		delete(s.serial.sessions, s)
		if len(s.serial.sessions) == 0 {
			s.serial.drop()
		}
	}
	s.end(net.ErrClosed)
	return nil
}

// add queues output for Read, or fails the session if more than maxBacklog bytes would be unread.
func (s *Session) add(b []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err != nil {
		return
	}
	if len(s.out)+len(b) > maxBacklog {
		s.err = ErrTooSlow
	} else {
		s.out = append(s.out, b...)
	}
	s.wakeReader()
}

// prepend inserts the output from the log before the live output that has arrived so far, and removes their overlap.
func (s *Session) prepend(scroll []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := min(len(scroll), len(s.out))
	for n > 0 && !bytes.HasSuffix(scroll, s.out[:n]) {
		n--
	}
	s.out = append(scroll, s.out[n:]...)
	s.ready = true
	s.wakeReader()
}

// end ends the session. Read returns err after the buffered output, unless the session had already ended.
func (s *Session) end(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err == nil {
		s.err = err
	}
	s.ready = true
	s.wakeReader()
}

// wakeReader wakes a blocked Read. The caller holds mu.
func (s *Session) wakeReader() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}
