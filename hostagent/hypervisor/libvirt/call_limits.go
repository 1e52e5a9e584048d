package libvirt

import (
	"context"
	"fmt"
	"sync"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// maxStuckGuests is how many guests may have calls that wait for an unresponsive QEMU. By default, libvirtd has 20 worker
// threads for all of its clients, and each such call occupies a worker until QEMU responds or exits.
const maxStuckGuests = 10

// maxIdleConns is how many unused connections the pool keeps open for later calls.
const maxIdleConns = 4

// connPool holds the libvirtd connections for calls that a guest's QEMU must answer. QEMU hangs while its storage
// hangs, and libvirtd serves only five calls at a time on each connection. On the main connection, five hung guests
// would therefore block the calls for all others.
type connPool struct {
	mu     sync.Mutex
	idle   []*session            // the connections that no call is using
	open   map[*session]bool     // all connections, idle or in use
	stuck  map[string]stuckGuest // by instance
	closed bool                  // close has been called
}

// stuckGuest is a guest whose QEMU does not respond.
type stuckGuest struct {
	since   time.Time // when Mica gave up waiting for the first of the calls
	calls   int       // calls that are still waiting for QEMU
	killing bool      // one of those calls destroys the guest
}

// callQEMU runs a libvirt call that the instance's QEMU must answer. If the call takes longer than limit, callQEMU
// returns ErrUnavailable, and the call continues in the background. Until it returns, further calls for the guest are
// refused, except for one with kill set, which means that it destroys the guest. When the late call returns, the
// subscribers of Driver.Events are told.
func (d *Driver) callQEMU(ctx context.Context, instance string, limit time.Duration, kill bool, call func(*golibvirt.Libvirt) error) error {
	if err := d.pool.checkCallAllowed(instance, kill); err != nil {
		return fmt.Errorf("%w: %s", err, explainSlowCall(instance))
	}
	s, err := d.pooledSession(ctx)
	if err != nil {
		return err
	}

	done := make(chan error, 1)
	go func() {
		err := s.callWithTimeout(context.Background(), longCallTimeout, call)
		d.pool.put(s)
		done <- err
	}()

	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case err := <-done:
		return err
	case <-timer.C:
	case <-ctx.Done():
	}

	// libvirt cannot cancel a call. Count the guest as stuck until the call returns.
	d.pool.addStuckCalls(instance, kill, 1)
	go func() {
		<-done
		d.pool.addStuckCalls(instance, kill, -1)
		d.report(instance, "QEMU is responding again or has exited")
	}()
	return fmt.Errorf("%w: libvirt has not finished a call for the guest: %s", hypervisor.ErrUnavailable, explainSlowCall(instance))
}

// pooledSession takes an idle connection from the pool, or opens a new connection.
func (d *Driver) pooledSession(ctx context.Context) (*session, error) {
	if s := d.pool.take(); s != nil {
		return s, nil
	}

	s, err := d.openSession(ctx)
	if err != nil {
		return nil, err
	}

	d.pool.mu.Lock()
	defer d.pool.mu.Unlock()
	if d.pool.closed {
		_ = s.conn.Close()
		return nil, fmt.Errorf("%w: the driver is closed", hypervisor.ErrUnavailable)
	}
	d.pool.open[s] = true
	return s, nil
}

// take removes a live connection from the idle list. It returns nil if there is none.
func (l *connPool) take() *session {
	l.mu.Lock()
	defer l.mu.Unlock()
	for len(l.idle) > 0 {
		s := l.idle[len(l.idle)-1]
		l.idle = l.idle[:len(l.idle)-1]
		if s.alive() {
			return s
		}
		l.drop(s)
	}
	return nil
}

// put returns a connection to the pool. It closes the connection instead if it is dead, or if the pool is full or
// closed.
func (l *connPool) put(s *session) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed || !s.alive() || len(l.idle) >= maxIdleConns {
		l.drop(s)
		return
	}
	l.idle = append(l.idle, s)
}

// drop closes a connection; the caller holds mu.
func (l *connPool) drop(s *session) {
	delete(l.open, s)
	_ = s.conn.Close()
}

// checkCallAllowed returns an error if the guest's QEMU is stuck, or if the QEMUs of too many other guests are. A call
// that destroys the guest (kill) is refused only if another such call is waiting.
func (l *connPool) checkCallAllowed(instance string, kill bool) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if s, is := l.stuck[instance]; is && (s.killing || !kill) {
		return fmt.Errorf("%w: libvirt has not responded since %s for this guest", hypervisor.ErrUnavailable, s.since.Format(time.TimeOnly))
	}
	if len(l.stuck) >= maxStuckGuests && !kill {
		return fmt.Errorf("%w: calls for %d guests are waiting, and more could block libvirtd", hypervisor.ErrUnavailable, len(l.stuck))
	}
	return nil
}

// addStuckCalls adds n, which is 1 or -1, to the number of calls that wait for a guest's QEMU.
func (l *connPool) addStuckCalls(instance string, kill bool, n int) {
	l.mu.Lock()
	defer l.mu.Unlock()

	s := l.stuck[instance]
	if s.calls == 0 {
		s.since = time.Now()
	}
	if s.calls += n; s.calls == 0 {
		delete(l.stuck, instance)
		return
	}
	if kill {
		s.killing = n > 0
	}
	l.stuck[instance] = s
}

// close closes all connections, which also ends the calls that are still waiting.
func (l *connPool) close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closed = true
	for s := range l.open {
		l.drop(s)
	}
	l.idle = nil
}

// alive reports whether the connection to libvirtd is still open.
func (s *session) alive() bool {
	select {
	case <-s.conn.dead:
		return false
	default:
		return true
	}
}
