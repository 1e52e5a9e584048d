package consensus

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/micacloud/mica/controlplane/state/store"
)

// errAgain means that a call had no effect, and must be queued again.
var errAgain = errors.New("again")

// call is an Update in progress.
type call struct {
	meta  store.Meta
	fn    func(*store.Tx) error
	err   error      // fn's result
	done  chan error // has a buffer for one result
	mu    sync.Mutex // held while fn runs, so that fn never runs after Update has returned
	taken bool       // set by the loop when it runs the call, or by the caller when it gives up
}

func (c *call) take() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	was := c.taken
	c.taken = true
	return !was
}

// riders are calls that wrote nothing. Their results may depend on uncommitted writes, or come from a leader that has
// been deposed. The results are therefore valid only if an entry that is sent later is applied.
type riders []*call

// batch is an entry in flight, with the calls that wait for it.
type batch struct {
	*store.Batch
	calls  []*call // each has one change set
	riders riders
	known  bool // the outcome is known and the callers are answered; guarded by Node.mu
	gone   bool // the line was told that the batch is no longer in flight; guarded by Node.mu
	ended  chan<- landing
	// Only the line's goroutine uses the following fields.
	future  raft.ApplyFuture
	watched bool
	seen    bool // it was already in flight at the last call of watch
}

// Update implements store.DB. It works only on the leader.
func (n *Node) Update(ctx context.Context, m store.Meta, fn func(*store.Tx) error) error {
	err := store.RunUpdate(fn, func(fn func(*store.Tx) error) error { return n.update(ctx, m, fn) })
	noteOutcome(ctx, err)
	return err
}

func (n *Node) update(ctx context.Context, m store.Meta, fn func(*store.Tx) error) error {
	for {
		if err := ctx.Err(); err != nil { // otherwise the select could still queue the call
			return errors.Join(store.ErrNotLeader, err)
		}
		c := &call{meta: m, fn: fn, done: make(chan error, 1)}
		select {
		case n.queue <- c:
		case <-ctx.Done():
		case <-n.stop:
		}
		select {
		case err := <-c.done:
			if err != errAgain {
				return err
			}
			continue
		case <-ctx.Done():
		case <-n.stop:
		}
		if c.take() {
			return errors.Join(store.ErrNotLeader, ctx.Err()) // nobody will run it
		}
		return errors.Join(store.ErrUnknownOutcome, ctx.Err())
	}
}

// run serves the queue of updates until the node is closed.
func (n *Node) run() {
	for {
		select {
		case <-n.stop:
			return
		case c := <-n.queue:
			c.done <- store.ErrNotLeader
		case lead := <-n.raft.LeaderCh():
			for lead && n.openEpoch() && n.serve() {
			}
		}
	}
}

// openEpoch commits the entry that opens an epoch. That entry is the new leader's barrier, and makes all servers refuse
// further entries from earlier epochs.
func (n *Node) openEpoch() bool {
	for n.raft.State() == raft.Leader && n.dead.Load() == nil {
		open := store.ReopenEntry
		if n.begins && n.replica.Version() == (store.Version{}) { // no older release shares this log
			open = store.OpenEntry
		}
		f := n.raft.Apply(open(n.timeOfNewEpoch()), 0)
		if f.Error() == nil && n.replica.Version().Epoch == int64(f.Index()) {
			return true
		}
		select {
		case <-time.After(10 * time.Millisecond):
		case <-n.stop:
			return false
		}
	}
	return false
}

// landing reports that a batch is no longer in flight, with its result from Raft or the state machine.
type landing struct {
	*batch
	err error
}

// line is the leader's working state with the calls whose writes are in it.
type line struct {
	*Node
	work   *store.Line
	calls  []*call // of the batch being filled
	riders riders
	flight []*batch
	ended  chan landing // has a buffer for all batches in flight
	look   *time.Timer  // triggers the next watch of the batches in flight; due is true while it is set
	due    bool
}

// lookAfter is how long the state machine has to report an entry's outcome before the line also waits for Raft's
// future. The state machine nearly always reports at once. Always waiting for the future would cost each update a
// goroutine, which would delay the waiting callers.
const lookAfter = 50 * time.Millisecond

// serve runs calls until leadership changes or a batch fails. It returns false if the node is closing.
func (n *Node) serve() bool {
	l := &line{Node: n, work: n.replica.NewLine(), ended: make(chan landing, n.cfg.Depth), look: time.NewTimer(lookAfter), due: true}
	defer l.look.Stop()
	n.setLeads(true)
	defer n.setLeads(false)
	for broken := false; !broken || len(l.flight) > 0; {
		queue := n.queue
		if broken || l.full() {
			queue = nil
		}
		select {
		case c := <-queue:
			l.exec(c)
			continue
		default:
		}
		if !broken && len(l.calls)+len(l.riders) > 0 && len(l.flight) < n.cfg.Depth {
			l.send()
			continue
		}
		select {
		case c := <-queue:
			l.exec(c)
		case b := <-l.ended:
			l.flight = slices.DeleteFunc(l.flight, func(f *batch) bool { return f == b.batch })
			broken = broken || b.err != nil
		case <-l.look.C:
			l.due = false
			l.watch(false)
		case <-n.raft.LeaderCh(): // leadership was lost, and perhaps won again
			broken = true
		case <-n.stop:
			return false
		}
		if broken {
			n.setLeads(false)
			l.watch(true)
		}
	}
	answer(l.calls, errAgain)
	answer(l.riders, errAgain)
	return true
}

func (l *line) full() bool {
	return len(l.calls)+len(l.riders) >= l.cfg.MaxSets || l.work.Size() >= l.cfg.MaxBytes
}

// exec runs one update on the working state.
func (l *line) exec(c *call) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.taken {
		return
	}
	c.taken = true
	defer l.timed(c.meta, time.Now())
	// Reading the clock takes its lock, and all updates wait for this goroutine.
	var now time.Time
	if !l.work.HasTime() {
		now = l.replica.View().Now()
	}
	wrote, err := l.work.Exec(now, c.meta, c.fn)
	c.err = err
	if wrote {
		l.calls = append(l.calls, c)
	} else {
		l.riders = append(l.riders, c)
	}
}

// send submits the current batch to Raft. The state machine decides its outcome from the committed log, unless Raft
// returns an error which proves that the entry never entered the log.
func (l *line) send() {
	b := &batch{Batch: l.work.Cut(), calls: l.calls, riders: l.riders, ended: l.ended}
	l.calls, l.riders = nil, nil
	l.flight = append(l.flight, b)
	l.mu.Lock()
	l.own[b.Version] = b
	l.mu.Unlock()
	b.future = l.raft.Apply(b.Data, 0)
	l.lookLater()
}

func (l *line) lookLater() {
	if !l.due {
		l.due = true
		l.look.Reset(lookAfter)
	}
}

// watch starts to wait for the futures of the batches that were already in flight at its last call. If all is true, it
// does so for every batch in flight.
func (l *line) watch(all bool) {
	for _, b := range l.flight {
		if (all || b.seen) && !b.watched {
			b.watched = true
			l.wg.Go(func() { l.await(b) })
		}
		b.seen = true
	}
	if len(l.flight) > 0 {
		l.lookLater()
	}
}

// await waits for a batch's future, and handles the outcomes that the state machine does not report.
func (n *Node) await(b *batch) {
	err := b.future.Error()
	if err == nil {
		err, _ = b.future.Response().(error)
	}
	switch {
	case err == nil: // the state machine has reported the outcome
	case err == store.ErrRefused, err == raft.ErrNotLeader, err == raft.ErrLeadershipTransferInProgress:
		n.decide(b, errAgain)
	default:
		n.doubt(b)
	}
	n.leave(b, err)
}

// leave tells the line, once, that a batch is no longer in flight.
func (n *Node) leave(b *batch, err error) {
	n.mu.Lock()
	was := b.gone
	b.gone = true
	n.mu.Unlock()
	if !was {
		b.ended <- landing{b, err}
	}
}

// doubt handles a batch whose outcome is unknown. Its riders do not need the outcome, and are retried at once. The
// other calls wait up to Config.Verdict for the log to decide it.
func (n *Node) doubt(b *batch) {
	n.mu.Lock()
	var free riders
	if !b.known {
		free, b.riders = b.riders, nil
	}
	n.mu.Unlock()
	answer(free, errAgain)
	time.AfterFunc(n.cfg.Verdict, func() { n.decide(b, store.ErrUnknownOutcome) })
}

// decide reports a batch's outcome to its callers, unless they have already been answered.
func (n *Node) decide(b *batch, fate error) {
	n.mu.Lock()
	was, free := b.known, b.riders
	b.known = true
	delete(n.own, b.Version)
	n.mu.Unlock()
	if was {
		return
	}
	n.leave(b, fate) // wake the line before the callers, so that the scheduler runs the callers first
	answer(b.calls, fate)
	if fate != nil {
		answer(free, errAgain)
		return
	}
	for _, c := range free {
		c.done <- c.err
	}
}

func answer(calls []*call, err error) {
	for _, c := range calls {
		c.done <- err
	}
}
