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

// fetchPatience is how long an image's download may keep failing before its boots fail on this host. Another host may
// have the image, or may be able to download it.
const fetchPatience = 2 * time.Minute

// nowherePatience is like fetchPatience, for an image that all servers report as missing. A server may have only just
// started.
const nowherePatience = 10 * time.Second

// fetches tracks the images and volumes that are being copied to this host. All callers that wait for one item share
// one fetch, which has no time limit and may outlast a boot's step.
type fetches struct {
	ctx     context.Context // the agent's context
	running sync.WaitGroup

	mu  sync.Mutex
	all map[string]*fetch // by digest, or by volume and move
}

// fetch is the latest attempt to fetch an item.
type fetch struct {
	done  chan struct{} // closed when the attempt ends
	err   error
	since time.Time // when the first of the consecutive failures occurred
}

func (f *fetches) begin(ctx context.Context) { f.ctx, f.all = ctx, map[string]*fetch{} }

// image waits until an image is on this host. It returns boot.ErrNotYet if ctx ends first.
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

// wait starts or joins a fetch, and returns the finished attempt. It returns nil if ctx ends first.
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

// problem returns the error of the latest attempt to fetch an image, if that attempt failed.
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
	now.err = err
	if err == nil {
		delete(f.all, digest)
	} else if now.since.IsZero() {
		now.since = time.Now()
	}
}
