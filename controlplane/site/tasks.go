package site

import (
	"context"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/job"
)

// tasks runs the work of a job's step that takes longer than the step may wait, such as a transfer. The work must be safe to
// repeat, because a new leader begins it again.
type tasks struct {
	mu      sync.Mutex
	running map[string]*task // by the job's ID
}

type task struct {
	name    string
	cancel  context.CancelFunc
	abandon *time.Timer
	done    chan struct{}
	result  any
	err     error
}

const (
	// abandonedAfter is how long a task continues after its job has last asked for it. A canceled job asks no more.
	abandonedAfter = 30 * time.Second
	// taskPatience is how long a step waits for its task before it reports progress.
	taskPatience = time.Second
)

// run begins a job's task unless it is running, and returns its result. Until then, the error is a job.Wait with the text of
// progress. A job has one task at a time, and a task with another name replaces it.
func (t *tasks) run(ctx context.Context, jobID, name string, progress func() string, work func(context.Context) (any, error)) (any, error) {
	current := t.begin(jobID, name, work)
	select {
	case <-current.done:
	case <-time.After(taskPatience):
		return nil, job.Wait("%s", progress())
	case <-ctx.Done():
		return nil, job.Wait("%s", progress())
	}

	// A result stays until it is abandoned, because the step's transaction may fail. An error is tried again.
	if current.err != nil {
		t.end(jobID, current)
	}
	return current.result, current.err
}

func (t *tasks) begin(jobID, name string, work func(context.Context) (any, error)) *task {
	t.mu.Lock()
	defer t.mu.Unlock()
	old := t.running[jobID]
	if old != nil && old.name == name {
		old.abandon.Reset(abandonedAfter)
		return old
	}
	if old != nil {
		old.abandon.Stop()
		old.cancel()
	}

	ctx, cancel := context.WithCancel(context.Background())
	next := &task{name: name, cancel: cancel, done: make(chan struct{})}
	next.abandon = time.AfterFunc(abandonedAfter, func() { t.end(jobID, next) })
	if t.running == nil {
		t.running = map[string]*task{}
	}
	t.running[jobID] = next

	go func() {
		defer close(next.done)
		next.result, next.err = work(ctx)
		if ctx.Err() != nil {
			next.err = job.Wait("it was interrupted, and begins again")
		}
	}()
	return next
}

func (t *tasks) end(jobID string, ended *task) {
	t.mu.Lock()
	defer t.mu.Unlock()
	ended.abandon.Stop()
	ended.cancel()
	if t.running[jobID] == ended {
		delete(t.running, jobID)
	}
}

// cancelAll ends all tasks at the end of a leader's term.
func (t *tasks) cancelAll() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, running := range t.running {
		running.abandon.Stop()
		running.cancel()
	}
	t.running = nil
}
