package libvirt

import (
	"context"
	"fmt"
	"sync"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
)

// maxStuck is how many calls may wait for QEMUs that do not answer. libvirtd has 20 workers by
// default for all of its clients, and each of these calls keeps one until its QEMU is back or
// has ended.
const maxStuck = 10

// maxIdle connections are kept for the next calls.
const maxIdle = 4

// lanes are connections for calls that a guest's QEMU has to answer. QEMU stands still while
// its storage does, and libvirtd serves a client five calls at a time: on the connection by
// which we look at guests, five such guests would hide all others.
type lanes struct {
	mu    sync.Mutex
	idle  []*session
	open  map[*session]bool
	stuck map[string]stuck // by instance
	ended bool
}

// stuck is a guest whose QEMU does not answer.
type stuck struct {
	since   time.Time
	calls   int  // that wait for it
	killing bool // one of them is to end it
}

// reach runs a call that has to be answered by an instance's QEMU. A call that is not answered
// within the limit goes on by itself; until it returns, which is reported as an event, the guest gets
// no further one, except one that kills it.
func (d *Driver) reach(ctx context.Context, instance string, limit time.Duration, kill bool, call func(*golibvirt.Libvirt) error) error {
	if err := d.lanes.refuse(instance, kill); err != nil {
		return fmt.Errorf("%w: %s", err, whySlow(instance))
	}
	s, err := d.lane(ctx)
	if err != nil {
		return err
	}
	done := make(chan error, 1)
	go func() {
		err := s.within(context.Background(), sendLimit, call)
		d.lanes.back(s)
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
	d.lanes.wait(instance, kill, 1)
	go func() {
		<-done
		d.lanes.wait(instance, kill, -1)
		d.report(instance, "QEMU is responding again or has exited")
	}()
	return fmt.Errorf("%w: libvirt has not finished a call for the guest: %s", hypervisor.ErrUnavailable, whySlow(instance))
}

// lane returns a connection that nobody uses.
func (d *Driver) lane(ctx context.Context) (*session, error) {
	if s := d.lanes.take(); s != nil {
		return s, nil
	}
	s, err := d.own(ctx)
	if err != nil {
		return nil, err
	}
	d.lanes.mu.Lock()
	defer d.lanes.mu.Unlock()
	if d.lanes.ended {
		_ = s.conn.Close()
		return nil, fmt.Errorf("%w: the driver is closed", hypervisor.ErrUnavailable)
	}
	d.lanes.open[s] = true
	return s, nil
}

func (l *lanes) take() *session {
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

// back keeps a connection whose call has returned, if it is of use.
func (l *lanes) back(s *session) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ended || !s.alive() || len(l.idle) >= maxIdle {
		l.drop(s)
		return
	}
	l.idle = append(l.idle, s)
}

// drop closes a connection; the caller holds mu.
func (l *lanes) drop(s *session) {
	delete(l.open, s)
	_ = s.conn.Close()
}

// refuse says why a guest is not called.
func (l *lanes) refuse(instance string, kill bool) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if s, is := l.stuck[instance]; is && (s.killing || !kill) {
		return fmt.Errorf("%w: libvirt has not responded since %s for this guest", hypervisor.ErrUnavailable, s.since.Format(time.TimeOnly))
	}
	if len(l.stuck) >= maxStuck && !kill {
		return fmt.Errorf("%w: calls for %d guests are waiting, and more could block libvirtd", hypervisor.ErrUnavailable, len(l.stuck))
	}
	return nil
}

// wait counts the calls that wait for a guest's QEMU.
func (l *lanes) wait(instance string, kill bool, n int) {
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

// close ends all connections, and with them the calls that still wait.
func (l *lanes) close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ended = true
	for s := range l.open {
		l.drop(s)
	}
	l.idle = nil
}

func (s *session) alive() bool {
	select {
	case <-s.conn.dead:
		return false
	default:
		return true
	}
}
