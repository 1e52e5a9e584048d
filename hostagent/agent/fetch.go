package agent

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
)

// fetchPatience is for how long an image may fail to come before its boots are given up
// here: another host may have it, or reach who has.
const fetchPatience = 2 * time.Minute

// nowherePatience is the same for an image that all servers say they lack. A server may have
// just begun.
const nowherePatience = 10 * time.Second

// fetches are images and volumes on their way here: one at a time for all that wait for it, and
// for as long as it takes, which may be longer than a boot's step.
type fetches struct {
	ctx     context.Context // of the agent
	running sync.WaitGroup

	mu  sync.Mutex
	all map[string]*fetch // by digest, or by volume and move
}

// fetch is the latest attempt.
type fetch struct {
	done  chan struct{} // closed at its end
	err   error
	since time.Time // when the first of all attempts that failed in a row did
}

func (f *fetches) begin(ctx context.Context) { f.ctx, f.all = ctx, map[string]*fetch{} }

// image waits for an image to be here. It is boot.ErrNotYet when ctx ends before that.
func (f *fetches) image(ctx context.Context, digest string, get func(context.Context, string) error) error {
	now := f.wait(ctx, digest, get)
	if now == nil {
		return boot.ErrNotYet
	}
	if errors.Is(now.err, fs.ErrNotExist) && time.Since(now.since) >= nowherePatience {
		const code = "Client.InvalidSnapshot.NotFound"
		return &boot.Failure{Code: code, Message: "the image file was not found on this host or on any server: " +
			"the operator can restore it by importing the same file again"}
	}
	if now.err != nil && time.Since(now.since) >= fetchPatience {
		return &boot.Failure{Code: "Server.InternalError", Message: fmt.Sprintf("cannot download the image to this host: %v", now.err)}
	}
	return now.err
}

// wait returns an attempt that is over; nil if ctx ends before that.
func (f *fetches) wait(ctx context.Context, digest string, get func(context.Context, string) error) *fetch {
	f.mu.Lock()
	now := f.all[digest]
	if now == nil || now.over() {
		next := &fetch{done: make(chan struct{})}
		if now != nil {
			next.since = now.since
		}
		now, f.all[digest] = next, next
		f.running.Go(func() { f.run(next, digest, get) })
	}
	f.mu.Unlock()
	select {
	case <-now.done:
	case <-ctx.Done():
		return nil
	}
	return now
}

// problem returns why an image has not come, if the latest attempt failed.
func (f *fetches) problem(digest string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if now := f.all[digest]; now != nil && now.over() {
		return fmt.Errorf("cannot download the image to this host: %w", now.err)
	}
	return nil
}

func (f *fetch) over() bool {
	select {
	case <-f.done:
		return true
	default:
		return false
	}
}

func (f *fetches) run(now *fetch, digest string, get func(context.Context, string) error) {
	err := get(f.ctx, digest)
	f.mu.Lock()
	defer f.mu.Unlock()
	defer close(now.done)
	if now.err = err; err == nil {
		delete(f.all, digest)
	} else if now.since.IsZero() {
		now.since = time.Now()
	}
}
