package telemetry

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// waitLimit is how long after an engine became unavailable calls still wait for it. Later calls fail at once.
	waitLimit = 30 * time.Second
	// maxAttempts is how many children get to try one request.
	maxAttempts = 3
	// settleTime is ample for an engine to write to disk what it was given, which it does every five seconds.
	settleTime = 30 * time.Second
	// maxPause is the longest pause between two starts.
	maxPause = 5 * time.Second
	// Failures count as repeated if they are less than failureMemory apart.
	failureMemory = 10 * time.Minute
)

// supervisor runs one engine in a child process from the first call on. It restarts the child when it ends, and has the
// folder inspected after a crash.
type supervisor struct {
	folder
	// lost is called when a child has ended that may not have written everything to disk.
	lost func()

	ctx     context.Context // ends at close
	cancel  context.CancelFunc
	running sync.WaitGroup
	suspect chan error // a read error that may come from damaged data

	mu        sync.Mutex
	started   bool
	child     *connection   // nil while the engine is unavailable
	since     time.Time     // when child last changed
	failure   error         // why the engine cannot start
	changed   chan struct{} // closed when child or failure changes
	lastWrite time.Time
	unsettled bool      // the journal has batches that may not be on the engine's disk
	trusted   time.Time // until then a read error causes no inspection, because the last one found nothing
	closeErr  error
}

func newSupervisor(f folder, lost func()) *supervisor {
	s := &supervisor{folder: f, lost: lost, suspect: make(chan error, 1), changed: make(chan struct{})}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	return s
}

// read is call for a request that needs no engine if nothing was ever written.
func (s *supervisor) read(ctx context.Context, q request) (reply, error) {
	s.mu.Lock()
	started := s.started
	s.mu.Unlock()
	if !started {
		if _, err := os.Stat(s.dir()); errors.Is(err, os.ErrNotExist) {
			return reply{}, nil
		}
	}
	r, _, err := s.call(ctx, q)
	return r, err
}

// write stores a batch, and returns the child that now has it in memory.
func (s *supervisor) write(batch []byte, again bool) (*connection, error) {
	_, c, err := s.call(context.Background(), request{Op: opWrite, Batch: batch, Again: again})
	return c, err
}

// call sends a request to the engine. If the child fails, it repeats the request with the next child.
func (s *supervisor) call(ctx context.Context, q request) (r reply, c *connection, err error) {
	for range maxAttempts {
		if c, err = s.await(ctx, c, q.Op == opWrite); err != nil {
			return reply{}, nil, err
		}
		r, err = c.call(ctx, q)
		if !errors.Is(err, errChildGone) && !(errors.Is(err, errSuspect) && s.distrust(c, err)) {
			return r, c, err
		}
		q.Again = true
	}
	return reply{}, nil, s.unavailable(err)
}

func (s *supervisor) unavailable(why error) error {
	return fmt.Errorf("the storage in %s is unavailable (run mica doctor on this server): %w", s.dir(), why)
}

// await returns a child that is ready, other than the one that has just failed.
func (s *supervisor) await(ctx context.Context, failed *connection, writing bool) (*connection, error) {
	for {
		s.mu.Lock()
		s.startLocked()
		c, failure, changed, left := s.child, s.failure, s.changed, waitLimit-time.Since(s.since)
		if c != nil && writing {
			s.lastWrite = time.Now()
		}
		s.mu.Unlock()
		switch {
		case s.ctx.Err() != nil:
			return nil, errClosed
		case c != nil && c != failed:
			return c, nil
		case c != nil:
			left = waitLimit
		case failure != nil:
			return nil, s.unavailable(failure)
		}
		select {
		case <-changed:
		case <-s.ctx.Done():
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(left):
			return nil, s.unavailable(errors.New("it is still being opened or inspected"))
		}
	}
}

// distrust asks for a restart and an inspection after a read error. It returns false if there will be none.
func (s *supervisor) distrust(c *connection, err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.child != c {
		return true
	}
	if time.Now().Before(s.trusted) {
		return false
	}
	select {
	case s.suspect <- err:
	default: // another caller has asked
	}
	return true
}

// startLocked starts the loop, unless it runs or the supervisor is closed.
func (s *supervisor) startLocked() {
	if !s.started && s.ctx.Err() == nil {
		s.started, s.since = true, time.Now()
		s.running.Go(s.run)
	}
}

// startReplay starts the engine in the background, because the journal of an earlier run has batches for it.
func (s *supervisor) startReplay() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unsettled = true
	s.startLocked()
}

// publish tells callers about a new child, or that there is none.
func (s *supervisor) publish(c *connection, failure error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c != s.child {
		s.since = time.Now()
	}
	s.child, s.failure = c, failure
	close(s.changed)
	s.changed = make(chan struct{})
	select {
	case <-s.suspect: // it was about the previous child
	default:
	}
}

// settled reports whether the journal's batches that are older than settleTime are all on the engine's disk.
func (s *supervisor) settled() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.child != nil && time.Since(s.since) > settleTime {
		s.unsettled = false
	}
	return !s.unsettled
}

// run starts one child after another until the supervisor is closed.
func (s *supervisor) run() {
	var failures int
	var lastFailure, lastFullInspection time.Time
	for {
		opened, err := s.runChild(failures)
		if s.ctx.Err() != nil {
			return
		}
		if time.Since(lastFailure) > failureMemory {
			failures = 0
		}
		failures++
		if failures&(failures-1) == 0 { // less and less often
			s.log.Error("a telemetry engine failed and will be restarted", "failures", failures, "err", err)
		}
		if cause, ok := errors.AsType[*crash](err); ok {
			full := failures > 1 && time.Since(lastFullInspection) > failureMemory
			if s.inspectAfter(cause, full) {
				failures = 0
				s.publish(nil, nil)
				continue
			}
			if full {
				lastFullInspection = time.Now()
			}
		}
		lastFailure = time.Now()
		if failures == 1 {
			continue
		}
		s.reportFailure(err)
		if !opened {
			s.publish(nil, err)
		}
		if !backoff.Sleep(s.ctx, backoff.Between(50*time.Millisecond, maxPause).After(failures)) {
			return
		}
	}
}

// inspectAfter inspects the folder, and reports whether anything was set aside.
func (s *supervisor) inspectAfter(cause *crash, full bool) bool {
	found, err := s.inspect(s.ctx, cause.cause, full)
	if found || s.ctx.Err() != nil {
		return found
	}
	if err != nil {
		s.log.Warn("cannot finish the search for damaged telemetry data", "err", err)
	}
	if full {
		s.mu.Lock()
		s.trusted = time.Now().Add(failureMemory)
		s.mu.Unlock()
	}
	return false
}

// runChild runs one child until it fails or the supervisor is closed. failures is the number of recent failures.
func (s *supervisor) runChild(failures int) (opened bool, err error) {
	c, err := s.open()
	if err != nil {
		return false, err
	}
	// An engine that keeps failing soon after it opens stays reported.
	healthy := time.AfterFunc(min(time.Duration(max(failures-1, 0))*time.Second, settleTime), s.clearFailure)
	defer healthy.Stop()
	s.publish(c, nil)
	var suspicion error
	select {
	case <-c.gone:
	case <-s.ctx.Done():
	case suspicion = <-s.suspect:
	}
	s.settled()
	s.publish(nil, nil)
	err = c.close()

	s.mu.Lock()
	s.unsettled = err != nil && (s.unsettled || time.Since(s.lastWrite) < callLimit+settleTime)
	lost := s.unsettled
	if s.ctx.Err() != nil {
		s.closeErr = err
	}
	s.mu.Unlock()
	if lost {
		s.lost()
	}
	if suspicion != nil {
		return true, &crash{suspicion.Error()}
	}
	return true, err
}

// open repairs the folder's layout, starts a child and waits until it is ready.
func (s *supervisor) open() (*connection, error) {
	if err := s.checkLayout(s.ctx); err != nil {
		return nil, err
	}
	c, err := startChild(s.log, s.name, s.dir(), s.store)
	if err != nil {
		return nil, err
	}
	select {
	case <-c.ready:
		return c, nil
	case <-c.gone:
	case <-s.ctx.Done():
		c.kill(errClosed)
	case <-time.After(openLimit):
		c.kill(fmt.Errorf("it did not open its folder within %v", openLimit))
	}
	return nil, c.wait()
}

// close ends the child. It returns an error if the child could not write everything to disk.
func (s *supervisor) close() error {
	s.mu.Lock()
	s.cancel()
	s.mu.Unlock()
	s.running.Wait()
	s.clearFailure()
	return s.closeErr
}
